package org.farkas.emit.cpp.values;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.source.tree.Expression;

/** What recorder.cpp has printed about one test. Only what its runs agree on is reliable. */
public final class CppRecording {
  /** A test of which nothing is known. */
  public static final CppRecording NONE = new CppRecording();

  private static final String MARK = "@farkas";
  private static final int FIELDS = 6;

  /** A value; the kind of an enumeration is a text that names its type. */
  public record Value(Expression path, String kind, String hex) {
    public byte[] bytes() {
      return HexFormat.of().parseHex(hex);
    }
  }

  /** An argument of a stub: a floating-point number, or the text that stubs.cpp makes of it. */
  public record Argument(boolean real, String hex) {
    public String text() {
      return new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
    }
  }

  /** One process. */
  private static final class Run {
    final Map<String, Map<Expression, Value>> values = new HashMap<>();
    final Map<String, Integer> calls = new HashMap<>();
    final Map<String, Integer> earlier = new HashMap<>();
    final Map<String, List<List<Argument>>> arguments = new HashMap<>();
    final Map<String, String> releases = new LinkedHashMap<>();
    Map<Expression, Value> root = new HashMap<>();
    Optional<String> undefined = Optional.empty();
    int leaks = -1;

    boolean ended() {
      return leaks >= 0;
    }

    Map<Expression, Value> of(String name) {
      return values.getOrDefault(name, Map.of());
    }

    void add(String kind, String path, String value) {
      switch (kind) {
        case "root" -> root = values.computeIfAbsent(path, _ -> new LinkedHashMap<>());
        case "undefined" -> undefined = Optional.of(value);
        case "end" -> leaks = Integer.parseInt(value);
        case "release" -> releases.put(path, value.replace("@", path));
        case "calls" -> calls.put(path, Integer.valueOf(value));
        case "earlier" -> earlier.put(path, Integer.valueOf(value));
        case "arguments" ->
            arguments
                .computeIfAbsent(path, _ -> new ArrayList<>())
                .add(
                    List.of(value.split(" ", -1)).stream()
                        .filter(each -> !each.isEmpty())
                        .map(each -> new Argument(each.startsWith("r"), each.substring(1)))
                        .toList());
        default -> {
          Expression part = PathNotation.read(path);
          root.put(part, new Value(part, kind, value));
        }
      }
    }
  }

  private final Run first = new Run();
  private final Run second = new Run();
  private final Run before = new Run();
  private final Run releasing = new Run();

  private CppRecording() {}

  /** Reads the output of a recorder; the keys are the numbers of the tests, from 1. */
  public static Map<Integer, CppRecording> parse(String output) {
    Map<Integer, CppRecording> tests = new HashMap<>();
    for (String line : output.lines().toList()) {
      String[] fields = line.split("\t", -1);
      if (fields.length == FIELDS && line.matches(MARK + "\t\\d{1,6}\t[0-3]\t.*")) {
        CppRecording test =
            tests.computeIfAbsent(Integer.valueOf(fields[1]), _ -> new CppRecording());
        List.of(test.first, test.second, test.before, test.releasing)
            .get(Integer.parseInt(fields[2]))
            .add(fields[3], fields[4], fields[5]);
      }
    }
    return tests;
  }

  /** The undefined behaviour that the test performs, if any. */
  public Optional<String> undefinedBehaviour() {
    return first.undefined.or(() -> second.undefined);
  }

  /** Whether the test has run to its end, so that its values are known. */
  public boolean complete() {
    return first.ended() && second.ended();
  }

  /** The same without the values and arguments: what is left does not depend on the compiler. */
  public CppRecording withoutValues() {
    CppRecording rest = new CppRecording();
    rest.first.leaks = leaks();
    rest.releasing.leaks = leaks();
    rest.releasing.releases.putAll(releases());
    return rest;
  }

  /** The parts of a variable or expression, in order. */
  public List<Value> values(String root) {
    return complete() ? List.copyOf(first.of(root).values()) : List.of();
  }

  public boolean isStable(String root, Value value) {
    return value.equals(second.of(root).get(value.path()));
  }

  boolean isChanged(String root, Value value) {
    return !value.equals(before.of(root).get(value.path()));
  }

  /** How often a stub was called after the set-up. */
  public Optional<Integer> calls(String stub) {
    return Optional.ofNullable(first.calls.get(stub))
        .filter(count -> complete() && count.equals(second.calls.get(stub)));
  }

  /** How often the set-up has called it. */
  public int earlierCalls(String stub) {
    return first.earlier.getOrDefault(stub, 0);
  }

  /** The arguments of the first calls after the set-up; empty where the runs differ. */
  public List<List<Optional<Argument>>> arguments(String stub) {
    List<List<Argument>> one = first.arguments.getOrDefault(stub, List.of());
    List<List<Argument>> other = second.arguments.getOrDefault(stub, List.of());
    return IntStream.range(0, calls(stub).isPresent() ? one.size() : 0)
        .mapToObj(
            call ->
                IntStream.range(0, one.get(call).size())
                    .mapToObj(
                        i ->
                            Optional.of(one.get(call).get(i))
                                .filter(other.get(call).get(i)::equals))
                    .toList())
        .toList();
  }

  /** The statements that free what the test owns, by the paths of the pointers. */
  public Map<String, String> releases() {
    return releasing.ended() ? releasing.releases : Map.of();
  }

  /** How many blocks remain allocated and unreachable after these statements. */
  public int leaks() {
    return Math.max(0, releasing.ended() ? releasing.leaks : first.leaks);
  }
}
