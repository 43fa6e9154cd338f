package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.benchmarks.field.LlvmCoverage.Region;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the bodies of covered public C or C++ functions by a plain return, one at a time, and
 * counts those for which a suite fails.
 */
@NullMarked
public final class PlainReturns {
  private static final Pattern WITHOUT_EFFECT =
      Pattern.compile(
          "(\\(void\\)\\w+;)*(return(0|NULL|nullptr|false|\\*this|\\{}|\"\"|std::string\\(\\))?;)?");
  private static final Pattern NAME = Pattern.compile("(~ )?\\b(operator\\b|\\w+(?= \\())");

  /** A macro or an attribute around a type or a name. */
  private static final Pattern MACRO_CALL =
      Pattern.compile("\\b(?:[A-Z][A-Z_\\d]+|__\\w+) \\( ((?:[^()]|\\([^()]*\\))*)\\)");

  /** Builds all programs with some arguments of make, and leaves its output in {@code make.txt}. */
  public interface Builder {
    Path build(List<String> programs, List<String> settings) throws IOException;
  }

  /** A covered function, with the programs that run it. */
  private record Covered(MeasuredFile file, String name, Mutant mutant, List<String> programs) {
    String place() {
      return "%s:%d %s"
          .formatted(file.path().getFileName(), file.source().line(mutant.start()), name);
    }
  }

  private final Path root;
  private final Set<String> sources;
  private final boolean cpp;
  private final PublicNames publicNames;
  private final Map<String, Covered> covered = new TreeMap<>();

  /** {@code sources} are paths from the root. */
  public PlainReturns(Path root, Set<String> sources, boolean cpp) throws IOException {
    this.root = root;
    this.sources = sources;
    this.cpp = cpp;
    this.publicNames = new PublicNames(root);
  }

  /** Notes the public functions that a program has run. */
  public void add(String program, LlvmCoverage coverage) throws IOException {
    for (Path path : coverage.files()) {
      if (!path.startsWith(root) || !sources.contains(root.relativize(path).toString())) {
        continue;
      }
      MeasuredFile file = MeasuredFile.of(path, coverage);
      List<MatchResult> tokens = file.source().tokens();
      Map<Integer, String> symbols = executedSymbols(file, coverage);
      for (Region body : file.functions()) {
        String key = root.relativize(path) + " " + body.start();
        String symbol = symbols.get(body.start());
        if (symbol != null && !covered.containsKey(key)) {
          candidate(file, tokens, body, symbol).ifPresent(it -> covered.put(key, it));
        }
        if (symbol != null && covered.containsKey(key)) {
          covered.get(key).programs.add(program);
        }
      }
    }
  }

  /** By the starts of their bodies. Static functions of a source have its name as a prefix. */
  private static Map<Integer, String> executedSymbols(MeasuredFile file, LlvmCoverage coverage) {
    Map<Integer, String> symbols = new HashMap<>();
    for (JsonNode function : coverage.exported(file.path())) {
      if (function.path("count").asLong() > 0) {
        function
            .path("regions")
            .forEach(
                it ->
                    symbols.putIfAbsent(
                        file.source().offset(it.path(0).asInt(), it.path(1).asInt()),
                        function.path("name").asText()));
      }
    }
    return symbols;
  }

  private Optional<Covered> candidate(
      MeasuredFile file, List<MatchResult> tokens, Region body, String symbol) {
    List<String> before =
        tokens.stream().filter(it -> it.start() < body.start()).map(MatchResult::group).toList();
    String head =
        MACRO_CALL
            .matcher(
                String.join(
                    " ",
                    before.reversed().stream()
                        .takeWhile(it -> !it.matches("[{};]"))
                        .toList()
                        .reversed()))
            .replaceAll(
                it ->
                    Matcher.quoteReplacement(it.group(1).contains("(") ? "" : it.group(1).strip()));
    String inside =
        tokens.stream()
            .filter(it -> it.start() > body.start() && it.end() < body.end())
            .map(MatchResult::group)
            .collect(Collectors.joining());
    Matcher name = NAME.matcher(head);
    if (!file.source().text().startsWith("{", body.start())
        || !name.find()
        || name.group(1) != null
        || WITHOUT_EFFECT.matcher(inside).matches()
        || (symbol.matches(".*[:;].*") && !file.path().toString().matches(".*\\.h\\w*"))) {
      return Optional.empty();
    }
    Set<String> types = scopesIn(symbol);
    String result = head.substring(0, name.start()).replaceFirst("(\\w+ (<.*> )?:: )+$", "");
    String statement =
        (types.contains(name.group(2)) && symbol.matches(".*C[12][EI].*"))
                || result.matches("(.*\\s)?void( \\w+)* ")
            ? "return;"
            : !cpp ? "return 0;" : result.endsWith("& ") ? "return *this;" : "return {};";
    return Optional.of(
            new Covered(
                file,
                name.group(2),
                new Mutant(body.start() + 1, body.end() - 1, statement),
                new ArrayList<>()))
        .filter(it -> publicNames.has(it.name, types));
  }

  /** The names in a mangled symbol. */
  private static Set<String> scopesIn(String symbol) {
    Set<String> names = new HashSet<>();
    Matcher length = Pattern.compile("\\d{1,3}").matcher(symbol);
    for (int at = 0; symbol.contains("_Z") && length.find(at); ) {
      at = Math.min(symbol.length(), length.end() + Integer.parseInt(length.group()));
      names.add(symbol.substring(length.end(), at));
    }
    return names;
  }

  /**
   * Tries a seeded sample. Functions whose plain return does not compile are replaced by others.
   */
  public Share caught(int count, Path scratch, Builder builder) throws IOException {
    List<Covered> all = new ArrayList<>(covered.values());
    Collections.shuffle(all, new Random(1));
    Map<Integer, Covered> sample = new LinkedHashMap<>();
    all.stream().limit(count + count / 2).forEach(it -> sample.put(sample.size() + 1, it));
    while (!sample.isEmpty()) {
      Path folder = builder.build(programsOf(sample), Suite.settingsFor(copies(sample, scratch)));
      if (!sample
          .keySet()
          .removeAll(MutatedFiles.blamedIn(Files.readString(folder.resolve("make.txt"))))) {
        sample.keySet().retainAll(sample.keySet().stream().limit(count).toList());
        return run(sample, folder);
      }
    }
    return Share.NONE;
  }

  private static List<String> programsOf(Map<Integer, Covered> sample) {
    return sample.values().stream().flatMap(it -> it.programs.stream()).distinct().toList();
  }

  private MutatedFiles copies(Map<Integer, Covered> sample, Path scratch) throws IOException {
    MutatedFiles copies = new MutatedFiles(scratch, cpp);
    for (List<Covered> ofFile :
        sample.values().stream().collect(Collectors.groupingBy(it -> it.file.path())).values()) {
      Map<Integer, Mutant> mutants = new TreeMap<>();
      sample.forEach(
          (number, it) -> {
            if (ofFile.contains(it)) {
              mutants.put(number, it.mutant);
            }
          });
      MeasuredFile first = ofFile.getFirst().file;
      copies.write(
          new MeasuredFile(
              first.path(),
              first.source(),
              ofFile.stream().flatMap(it -> it.file.bodies().stream()).toList()),
          mutants,
          true);
    }
    return copies;
  }

  private static Share run(Map<Integer, Covered> sample, Path folder) throws IOException {
    Map<Integer, Covered> alive = new TreeMap<>(sample);
    for (String program : programsOf(sample)) {
      List<Integer> reached =
          alive.entrySet().stream()
              .filter(it -> it.getValue().programs.contains(program))
              .map(Map.Entry::getKey)
              .toList();
      if (!Files.exists(folder.resolve(program))) {
        System.err.println(program + " was not built; see " + folder.resolve("make.txt"));
      } else if (!reached.isEmpty()) {
        List<Integer> survivors = Suite.survivors(folder.resolve(program), reached);
        alive.keySet().removeIf(it -> reached.contains(it) && !survivors.contains(it));
      }
    }
    alive.values().forEach(it -> System.err.println("A plain return survives: " + it.place()));
    return new Share(sample.size() - alive.size(), sample.size());
  }
}
