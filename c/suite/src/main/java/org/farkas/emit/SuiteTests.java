package org.farkas.emit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.model.RunEnd;

/**
 * The tests of a suite as a style sees them.
 *
 * @param name a C identifier for the suite, such as {@code test_classify}
 * @param entries those that are written
 * @param keepsState whether something that no test sets, a static local for example, can keep what
 *     a test before has left in it
 */
public record SuiteTests(
    EmissionRequest request, String name, List<Entry> entries, boolean keepsState) {
  public SuiteTests {
    entries = List.copyOf(entries);
  }

  /**
   * A test.
   *
   * @param unit names the suite
   * @param id unique in the suite
   * @param function the C function that is the test
   * @param alone whether it needs a process of its own: its call ends it, or it would see what a
   *     test before has left
   */
  public record Entry(
      String unit, String id, String title, String function, RunEnd end, boolean alone) {
    /** A name for it in the suite. */
    public String label() {
      return Character.isDigit(id.charAt(0)) ? "test_" + id : id;
    }

    /** The C function with its body, if the test is one that runs this in a process. */
    public String body() {
      return alone ? function + "_call" : function;
    }

    public boolean returns() {
      return end.kind() == RunEnd.Kind.RETURNED;
    }

    /** How its call ends, as arguments of the C machinery. */
    public String ending() {
      return switch (end.kind()) {
        case RETURNED, TIMEOUT, STOPPED -> OwnNames.mark("FARKAS_RETURNS, 0");
        case EXITED -> OwnNames.mark("FARKAS_EXITS, ") + status();
        case ABORTED, CRASHED -> OwnNames.mark("FARKAS_IS_KILLED, ") + end.code();
      };
    }

    /** The exit status as the parent process sees it. */
    public int status() {
      return end.code() & 0xff;
    }

    /** The title as a C string. */
    public String quotedTitle() {
      return CharacterText.string(title);
    }
  }

  /**
   * The tests that return, but are skipped if all run in one process: an earlier test may have
   * changed a variable that they cannot set.
   */
  public Set<Entry> stale() {
    if (request.tests().isEmpty()) { // see LinkedSuite
      return entries.stream().dropWhile(it -> !it.alone()).skip(1).collect(Collectors.toSet());
    }
    Map<EmissionTest, Entry> returning = new IdentityHashMap<>();
    List<EmissionTest> order = new ArrayList<>();
    Map<String, EmissionTest> tests = new HashMap<>();
    request.tests().forEach(test -> tests.put(test.id().replaceAll("\\W", "_"), test));
    for (Entry entry : entries) {
      if (entry.returns()) {
        order.add(tests.get(entry.id()));
        returning.put(order.getLast(), entry);
      }
    }
    return KeptVariables.stale(request, order).stream()
        .map(returning::get)
        .collect(Collectors.toSet());
  }

  /**
   * The tests that follow one of another function. An empty line before them lets Git merge lists.
   */
  public Set<Entry> firstOfFunctions() {
    Map<String, String> units = new HashMap<>();
    request
        .tests()
        .forEach(it -> units.put(it.id().replaceAll("\\W", "_"), it.inputs().kind().unit()));
    return IntStream.range(1, entries.size())
        .filter(
            i ->
                !Objects.equals(units.get(entries.get(i).id()), units.get(entries.get(i - 1).id())))
        .mapToObj(entries::get)
        .collect(Collectors.toSet());
  }

  /** Those that need a process of their own. */
  public List<Entry> alone() {
    return entries.stream().filter(Entry::alone).toList();
  }

  /**
   * C text that tells whether processes can be made, as a macro.
   *
   * @param library the functions that they need
   */
  public String processes(Set<String> library) {
    return new CodeText()
        .raw(oneProcess(library))
        .raw(Helper.read("processes.c"))
        .blank()
        .toString();
  }

  String oneProcess(Set<String> library) {
    CodeText out = new CodeText();
    if (definesOneOf(library)) {
      out.line(
          "/* The source redefines a function that is needed to run tests in separate processes."
              + " */");
      out.line("#define FARKAS_ONE_PROCESS").blank();
    }
    return out.toString();
  }

  /** Whether the source, or the suite in its place, defines a function of the library. */
  boolean definesOneOf(Set<String> library) {
    return request.source().functions().stream()
        .filter(f -> f.defined() || request.stubs().contains(f.name()))
        .anyMatch(f -> !f.fromSystemHeader() && library.contains(f.name()));
  }
}
