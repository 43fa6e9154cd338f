package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.emit.syntax.WordsOfText;
import org.jspecify.annotations.NullMarked;

/**
 * Moves the assignments that many tests make into functions. Each test then sets only the members
 * and variables in which it differs.
 */
@NullMarked
final class SharedAssignments {
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?s)( *)((?:FARKAS_FILL\\()?(::|\\w+(?=[.\\[]))[\\w:.\\[\\]]+)(?: = |, )(.*);");

  /** The lines of a function beside its assignments. */
  private static final int OVERHEAD = 3;

  /**
   * The statements of a test.
   *
   * @param locals the names of its variables
   * @param ordered whether its assignments may overlap, and must therefore stay as they are
   */
  record Body(List<String> lines, Set<String> locals, boolean ordered) {}

  /** Consecutive assignments to one variable, or to the global ones. */
  private record Block(int test, int start, String root, String indent, List<String> targets) {}

  private final List<Body> tests;
  private final List<Map<Integer, List<String>>> replaced = new ArrayList<>();
  private final Map<String, Integer> names = new HashMap<>();
  private final StringBuilder functions = new StringBuilder();

  SharedAssignments(List<Body> tests) {
    this.tests = tests;
    Map<List<String>, List<Block>> alike = new LinkedHashMap<>();
    for (int test = 0; test < tests.size(); test++) {
      replaced.add(new HashMap<>());
      if (!tests.get(test).ordered()) {
        blocks(test)
            .forEach(it -> alike.computeIfAbsent(it.targets(), _ -> new ArrayList<>()).add(it));
      }
    }
    alike.values().forEach(this::share);
  }

  /** Their definitions. */
  String functions() {
    return functions.toString();
  }

  /** The statements of a test that calls them. */
  List<String> lines(int test) {
    List<String> lines = tests.get(test).lines();
    List<String> rest = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      rest.addAll(replaced.get(test).getOrDefault(i, List.of(lines.get(i))));
    }
    return rest;
  }

  private List<Block> blocks(int test) {
    List<Block> blocks = new ArrayList<>();
    List<String> lines = tests.get(test).lines();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = ASSIGNMENT.matcher(lines.get(i));
      if (line.matches()) {
        if (blocks.isEmpty()
            || !blocks.getLast().root().equals(line.group(3))
            || blocks.getLast().start() + blocks.getLast().targets().size() != i) {
          blocks.add(new Block(test, i, line.group(3), line.group(1), new ArrayList<>()));
        }
        blocks.getLast().targets().add(general(line.group(2), line.group(3)));
      }
    }
    return blocks;
  }

  /** Variables that differ only in their numbers, such as {@code driver_2}, share a function. */
  private static String general(String text, String root) {
    return text.replaceFirst(Pattern.quote(root), root.replaceFirst("_\\d+$", ""));
  }

  private String original(Block block, int index) {
    return tests.get(block.test()).lines().get(block.start() + index);
  }

  private String line(Block block, int index) {
    return general(original(block, index).strip(), block.root());
  }

  private void share(List<Block> blocks) {
    Block first = blocks.getFirst();
    Map<Integer, String> usual = new LinkedHashMap<>();
    long saved = -OVERHEAD - (long) blocks.size();
    for (int i = 0; i < first.targets().size(); i++) {
      int index = i;
      Map<String, Long> counts =
          blocks.stream()
              .filter(each -> isConstant(each, line(each, index)))
              .map(each -> line(each, index))
              .collect(
                  Collectors.groupingBy(
                      Function.identity(), LinkedHashMap::new, Collectors.counting()));
      long most = counts.values().stream().reduce(0L, Math::max);
      if (most > 1) {
        usual.put(i, Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey());
        saved += most - 1;
      }
    }
    if (saved > 0) {
      String name = define(general(first.root(), first.root()), List.copyOf(usual.values()));
      blocks.forEach(each -> replace(each, name, usual));
    }
  }

  private boolean isConstant(Block block, String line) {
    String value = line.replaceFirst("(?s)^.*?( = |, )", "");
    return Collections.disjoint(WordsOfText.of(value), tests.get(block.test()).locals());
  }

  /** Returns its name. */
  private String define(String root, List<String> assignments) {
    boolean global = root.equals("::");
    String stem = "farkas_set_up_" + (global ? "variables" : root);
    int number = names.merge(stem, 1, Integer::sum);
    String name = number == 1 ? stem : stem + number;
    functions.append(
        global
            ? "\nstatic void %s() {\n".formatted(name)
            : "\ntemplate <typename Object> void %s(Object &%s) {\n".formatted(name, root));
    assignments.forEach(each -> functions.append("  ").append(each).append('\n'));
    functions.append("}\n");
    return name;
  }

  private void replace(Block block, String function, Map<Integer, String> usual) {
    String call = "%s(%s);".formatted(function, block.root().equals("::") ? "" : block.root());
    for (int i = 0; i < block.targets().size(); i++) {
      List<String> lines = new ArrayList<>(i == 0 ? List.of(block.indent() + call) : List.of());
      if (!line(block, i).equals(usual.get(i))) {
        lines.add(original(block, i));
      }
      replaced.get(block.test()).put(block.start() + i, lines);
    }
  }
}
