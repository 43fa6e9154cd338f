package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.emit.cpp.values.CatchChecks;
import org.farkas.emit.cpp.values.PrivateAccess;
import org.farkas.emit.cpp.values.TableCells;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.PinnedValues;
import org.farkas.emit.request.PinnedValues.Pin;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.request.Workarounds;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.TestTables;
import org.farkas.emit.syntax.WordsOfText;
import org.farkas.source.CppEntry;
import org.farkas.source.CppStub;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.cpp.CppMock;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;

/**
 * The test program of a C++ file. It includes the unchanged source.
 *
 * @param doubles what it must define in place of the program's other files
 * @param variables those of its stubs
 */
public record CppSuite(
    Subject subject,
    Build build,
    CppDoubles doubles,
    StubVariables variables,
    Workarounds workarounds,
    PinnedValues pinned,
    List<CppTestBody> tests) {
  /** The macros of a suite that the source may define, too. */
  public static final Pattern OWN_MACRO =
      Pattern.compile("TEST|(EXPECT|ASSERT)_(TRUE|FALSE|EQ|NEAR|STREQ|THROW|ANY_THROW)");

  /** The part of a suite that lets tests read private members. */
  public static final String ACCESSORS = "accessors";

  /** The header with the classes that the stubs of all suites of a project use. */
  public static final String SHARED_STUBS = "farkas_stubs.h";

  private static final int EARLY_TESTS = 4;
  private static final String WAIT = "#include <sys/wait.h>\n";

  /** The files that define what only some suites use. */
  private static final Map<String, String> HELPERS =
      Map.of(
          "EXPECT_ELEMENTS",
          "elements.cpp",
          "EXPECT_THROW_MESSAGE",
          "message.cpp",
          "FARKAS_FILL",
          "fill.cpp",
          "FARKAS_UNTIL_EXIT",
          "exit.cpp",
          "farkas_near",
          "near.cpp",
          "farkas_heap",
          "heap.cpp",
          "FarkasPointsTo",
          "points_to.cpp",
          "FARKAS_PRIVATE",
          "private.cpp",
          "farkas_registers",
          "registers.cpp",
          "farkas_ignore_leaks",
          "leaks.cpp");

  /**
   * What is tested.
   *
   * @param unit an identifier, which names the file
   * @param title for readers
   * @param stateful its functions that use variables which outlive a test
   * @param include the source, as seen from the suite's folder
   * @param macros those that the user's files define
   */
  public record Subject(
      String unit, String title, Set<String> stateful, String include, Set<String> macros) {}

  /**
   * How the program is built.
   *
   * @param quiet the warnings that the source causes in its lines, such as {@code
   *     -Wdeprecated-declarations}
   * @param renamed names that the source has its own use for, and system headers must not declare
   * @param others for each linked file, its flags and its path
   * @param gccRefusal why g++ rejects the source, if it does
   */
  public record Build(
      List<String> flags,
      List<String> linkFlags,
      List<String> quiet,
      List<String> renamed,
      List<List<String>> others,
      Optional<String> gccRefusal) {}

  private String name() {
    return "test_" + subject.unit() + ".cpp";
  }

  /** The program without a framework. */
  public CppProgram plain() {
    Map<String, String> parts = new HashMap<>();
    Bodies bodies = bodies(CppSuite::function, (_, it) -> it, Map.of(), parts);
    StringBuilder out = new StringBuilder(bodies.text()).append(startOfMain());
    // Only trials number their tests. In a delivered list, a new test changes no other line.
    boolean numbered = tests.stream().allMatch(it -> Character.isDigit(it.test().id().charAt(0)));
    out.append("  int failed = 0;\n")
        .append(
            numbered
                ? "  std::printf(\"1..%d\\n\");\n".formatted(tests.size())
                : "  int count = 0;\n");
    for (int i = 0; i < tests.size(); i++) {
      boolean first =
          i == 0 || !tests.get(i).function.name().equals(tests.get(i - 1).function.name());
      out.append(first && !numbered ? "\n" : "");
      out.append(
          "  failed += farkas_run(%s, \"%s\", %2$s);\n"
              .formatted(numbered ? i + 1 : "++count", name(tests.get(i))));
    }
    out.append(numbered ? "" : "\n  std::printf(\"1..%d\\n\", count);\n");
    out.append("  return failed == 0 ? 0 : 1;\n}\n");
    String helpers = resource("plain.cpp") + helpersOf(bodies.text());
    return program(new Frame(List.of(), WAIT, helpers), bodies.doubles(), out, parts);
  }

  private String startOfMain() {
    return parametersOfOpenMain().isEmpty()
        ? "\nint main() {\n"
        : "\nint farkas_main() __asm__(\"main\");\nint farkas_main() {\n";
  }

  /**
   * The program for GoogleTest.
   *
   * @param mocks whether fakes are mocks of gMock where that is possible
   */
  public CppProgram googleTest(boolean mocks) {
    Predicate<CppTestBody> alone = test -> subject.stateful().contains(test.function.name());
    Map<String, String> parts = new HashMap<>();
    BiFunction<CppTestBody, String, String> frame =
        (test, body) ->
            (alone.test(test) ? "TEST(%s, %s) { farkas_alone([] {%s}); }\n" : "TEST(%s, %s) {%s}\n")
                .formatted(test.function.name(), behaviour(test), body);
    Bodies bodies = bodies(frame, (_, it) -> it, mocks ? availableMocks() : Map.of(), parts);
    String helpers =
        (tests.stream().anyMatch(alone) ? resource("googletest.cpp") : "")
            + helpersOf(bodies.text());
    List<String> libraries = new ArrayList<>(CppProgram.GOOGLE_TEST);
    String includes = "#include <gtest/gtest.h>\n";
    StringBuilder out = new StringBuilder();
    if (!bodies.mocks().isEmpty()) {
      libraries.addFirst(CppProgram.GOOGLE_MOCK);
      includes = "#include <gmock/gmock.h>\n" + includes;
      out.append("\nusing testing::_;\nusing testing::NiceMock;\nusing testing::Return;\n");
      bodies.mocks().forEach(each -> out.append('\n').append(each.declaration()));
    }
    out.append(bodies.text());
    return program(new Frame(libraries, includes, helpers), bodies.doubles(), out, parts);
  }

  /** For Catch2 or doctest. Its header comes last, because its macros have common names. */
  public CppProgram withTestCases(String includes, List<String> libraries) {
    Predicate<CppTestBody> alone = test -> subject.stateful().contains(test.function.name());
    Map<String, String> parts = new HashMap<>();
    Bodies bodies =
        bodies(
            (test, body) ->
                (alone.test(test)
                        ? "TEST_CASE(\"%s\") { farkas_alone([] {%s}); }\n"
                        : "TEST_CASE(\"%s\") {%s}\n")
                    .formatted(name(test), body),
            (test, it) -> CatchChecks.of(it, alone.test(test)),
            Map.of(),
            parts);
    StringBuilder out = new StringBuilder("\n");
    subject.macros().stream()
        .filter(it -> it.matches("(CHECK|REQUIRE|WARN)(_\\w+)?|TEST_CASE|INFO|FAIL|MESSAGE"))
        .sorted()
        .forEach(it -> out.append("#undef ").append(it).append('\n'));
    out.append(includes);
    out.append(bodies.text().contains("EXPECT_") ? "\n" + resource("catch.cpp") : "");
    out.append(tests.stream().anyMatch(alone) ? "\n" + resource("catch_alone.cpp") : "");
    return program(
        new Frame(libraries, WAIT + "#include <exception>\n", helpersOf(bodies.text())),
        bodies.doubles(),
        out.append(bodies.text()),
        parts);
  }

  /** A fake that stubs build stays one, because tests do not have its objects. */
  private Map<String, CppMock> availableMocks() {
    Map<String, CppMock> mocks = new HashMap<>(doubles.mocks());
    Stream.concat(
            doubles.stubs().stream().map(CppStub::symbol), doubles.variables().keySet().stream())
        .forEach(each -> mocks.keySet().removeAll(doubles.needs().getOrDefault(each, Set.of())));
    return mocks;
  }

  /**
   * The tests, after the functions that they share.
   *
   * @param doubles the fakes and callbacks that they name
   */
  private record Bodies(String text, Set<String> doubles, List<CppMock> mocks) {}

  private Bodies bodies(
      BiFunction<CppTestBody, String, String> frame,
      BiFunction<CppTestBody, Statement, Statement> spelling,
      Map<String, CppMock> mocks,
      Map<String, String> parts) {
    Map<String, Set<String>> watched = new HashMap<>();
    for (CppTestBody each : tests) {
      each.scenario()
          .effects()
          .forEach(watched.computeIfAbsent(each.function.name(), _ -> new HashSet<>())::add);
    }
    List<SuiteStatements.Text> texts = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    SharedAssignments shared = new SharedAssignments();
    for (CppTestBody each : tests) {
      String function = each.function.name();
      boolean early = counts.merge(function, 1, Integer::sum) <= EARLY_TESTS;
      Set<String> effects = watched.getOrDefault(function, Set.of());
      texts.add(new SuiteStatements(each.scenario()).text(effects, early, mocks));
      if (!each.entry.assignsToUnion()) {
        shared.add(texts.getLast().lines(), each.scenario().objects.locals());
      }
    }
    List<Statement> all =
        texts.stream().flatMap(it -> it.lines().stream()).flatMap(Statement::flat).toList();
    StringBuilder out = new StringBuilder();
    add(ACCESSORS, accessors(all), out, parts);
    TypeAliases aliases = new TypeAliases(all);
    Printer outside = PlainSpelling.printer(Set.of());
    out.append(aliases.definitions(outside)).append(shared.share(outside));
    Set<String> used = new HashSet<>();
    Set<String> mocked = new TreeSet<>();
    TestTables tables = new TestTables(subject.macros()::contains);
    Set<String> done = new HashSet<>();
    for (int i = 0; i < tests.size(); i++) {
      CppTestBody test = tests.get(i);
      List<Statement> lines =
          new ArrayList<>(
              Statement.expand(texts.get(i).lines(), it -> shared.applied(aliases.applied(it))));
      // A test that uses variables runs in a process of its own, so it finds their initial values.
      for (Pin pin : pins(test, texts.get(i).lines(), done)) {
        lines.add(pin.isVariable() ? 0 : lines.size(), check(pin));
      }
      String comments =
          texts.get(i).comments().stream().map(CppPreface::comment).collect(Collectors.joining());
      boolean joins = lines.size() > 1 && !Character.isDigit(test.test().id().charAt(0));
      String body =
          PlainSpelling.printer(test.scenario().objects.locals())
              .body(
                  Statement.expand(
                      lines,
                      it -> List.of(spelling.apply(test, joins ? TableCells.marked(it) : it))));
      tables.add(
          new TestTables.Row(
              SuiteParts.test(test.test()),
              test.function.name(),
              body,
              it -> comments + frame.apply(test, "\n" + it),
              joins && !body.contains("//")
                  ? Optional.of(it -> comments + frame.apply(test, " " + it + " "))
                  : Optional.empty()));
      Set<String> own = texts.get(i).mocked();
      test.doubles().stream().filter(each -> !own.contains(each)).forEach(used::add);
      mocked.addAll(own);
    }
    tables.texts(parts).forEach(it -> out.append('\n').append(it));
    return new Bodies(out.toString(), used, mocked.stream().map(mocks::get).toList());
  }

  /** A test pins only what it names anyway, so the name is known to be accessible. */
  private List<Pin> pins(CppTestBody test, List<Statement> lines, Set<String> done) {
    Set<String> words = wordsOf(lines);
    Predicate<String> named = name -> words.containsAll(List.of(name.split("::", -1)));
    return pinned.of(test.test(), test.scenario().context.source(), named, named, done);
  }

  private static Set<String> wordsOf(List<Statement> lines) {
    return lines.stream()
        .flatMap(Statement::flat)
        .flatMap(Statement::expressions)
        .flatMap(TreeWords::of)
        .collect(Collectors.toSet());
  }

  /** A qualified name may be that of a scoped enumerator, or of a member without a definition. */
  private static Statement check(Pin pin) {
    String value = pin.name().contains("::") ? "static_cast<long>(" + pin.name() + ")" : pin.name();
    return new Statement.Check(
        "EXPECT_EQ", Expression.texts(List.of(value, pin.value().toString())));
  }

  /** The definitions that the tests need to read private members. */
  private String accessors(List<Statement> all) {
    Set<String> words = wordsOf(all);
    return tests.isEmpty()
        ? ""
        : PrivateAccess.all(observers()).stream()
            .filter(each -> words.contains(PrivateAccess.accessor(each)))
            .map(PrivateAccess::definition)
            .collect(Collectors.joining());
  }

  public static String helpersNamedIn(String bodies) {
    Set<String> words = WordsOfText.of(bodies);
    return HELPERS.entrySet().stream()
        .filter(each -> words.contains(each.getKey()))
        .map(each -> "\n" + resource(each.getValue()))
        .sorted()
        .collect(Collectors.joining());
  }

  private String helpersOf(String bodies) {
    return helpersNamedIn(bodies)
        + (AccessHooks.areIn(build.flags())
            ? "\n"
                + resource("accesses.cpp")
                    .replace("${hooks}", OwnNames.resolve(Helper.ACCESSES.text(), Set.of()))
            : "");
  }

  /** The contents of {@link #SHARED_STUBS}. */
  public static String sharedStubs() {
    return "/* What the stubs of the C++ suites in this folder share, written by Farkas. */\n"
        + resource("stubs.cpp");
  }

  /** The text of a suite that takes that part from the header. */
  public static String withSharedStubs(String text) {
    return text.replace(resource("stubs.cpp").strip(), "#include \"" + SHARED_STUBS + "\"");
  }

  public static String resource(String name) {
    return Resources.text(CppSuite.class, name);
  }

  private void add(String part, String text, StringBuilder out, Map<String, String> parts) {
    if (!text.isEmpty() && !workarounds.omitted().contains(part)) {
      parts.put(part, text);
      out.append('\n').append(text);
    }
  }

  private CppEntry.Observers observers() {
    return tests.getFirst().entry.effects().observers();
  }

  private static String function(CppTestBody test, String body) {
    return "static void %s() {%s}\n".formatted(name(test), body);
  }

  private static String name(CppTestBody test) {
    return "test_" + test.test().id().replaceAll("\\W", "_");
  }

  /** Its name without that of its function, which GoogleTest shows already. */
  private static String behaviour(CppTestBody test) {
    return name(test)
        .replaceFirst("^test_%s_(?=[a-z])".formatted(Pattern.quote(test.function.name())), "");
  }

  /**
   * What differs between the programs of a suite, apart from their tests.
   *
   * @param helpers precede the source, so that its macros cannot change them
   */
  private record Frame(List<String> libraries, String includes, String helpers) {}

  private CppProgram program(
      Frame frame, Set<String> named, StringBuilder end, Map<String, String> parts) {
    Set<String> used = doubles.closure(named);
    List<CppStub> stubs = doubles.stubs().stream().filter(it -> used.contains(it.owner())).toList();
    CppPreface preface = new CppPreface(subject, build, workarounds);
    StringBuilder out = new StringBuilder(preface.usage(name(), frame.libraries()));
    String input =
        tests.stream().allMatch(each -> ConsoleText.standardInput(each.test()).isEmpty())
            ? ""
            : resource("standard_input.cpp");
    String own = frame.helpers() + input + resource("stubs.cpp");
    List<String> renamed = new ArrayList<>(build.renamed());
    renamed.removeAll(WordsOfText.of(own));
    renamed.forEach(name -> out.append("#define %s farkas_system_%1$s\n".formatted(name)));
    Stream.of(
            "climits cmath cstdio cstdlib cstring limits string type_traits utility vector"
                .split(" ", -1))
        .forEach(each -> out.append("#include <").append(each).append(">\n"));
    out.append(ConsoleText.definitions(tests));
    out.append("\n#include <unistd.h>\n").append(frame.includes());
    renamed.forEach(name -> out.append("#undef ").append(name).append('\n'));
    Stream.of(
            frame.helpers(),
            input,
            stubs.isEmpty() ? "" : resource("stubs.cpp"),
            used.contains(CppDoubles.CALLBACKS) ? resource("callbacks.cpp") : "")
        .filter(each -> !each.isEmpty())
        .forEach(each -> out.append('\n').append(each.stripLeading()));
    out.append('\n').append(preface.source(parametersOfOpenMain(), doubles.included()));
    int endOfSource = out.length();
    out.append(CppPreface.silencing(build.quiet()));
    doubles.declarations().entrySet().stream()
        .filter(each -> used.contains(each.getKey()))
        .forEach(each -> add(SuiteParts.fake(each.getKey()), each.getValue(), out, parts));
    doubles.variables().forEach((name, text) -> add(SuiteParts.variable(name), text, out, parts));

    for (CppStub it : stubs) {
      add(SuiteParts.stub(it.symbol()), CppPlans.definition(it, variables.of(it)), out, parts);
    }
    String text = out.append(end).toString();
    return new CppProgram(
        new EmittedFile(EmittedFile.Kind.TESTS, name(), text, List.of(), false, parts),
        endOfSource,
        build.quiet(),
        frame.libraries());
  }

  private Optional<String> parametersOfOpenMain() {
    return tests.stream().flatMap(each -> each.parametersOfOpenMain().stream()).findFirst();
  }
}
