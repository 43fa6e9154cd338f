package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.Holders;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.ranking.FaultNeeds;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.source.InputSource;
import org.farkas.jvm.source.LineBreaks;
import org.farkas.jvm.source.LiteralSource;
import org.farkas.jvm.source.MissingAssertions;
import org.farkas.jvm.source.SourceContext;
import org.farkas.jvm.source.StaticStateSource;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.trial.Suite;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The source of one test class, and for each of its lines the test and the check that it belongs
 * to.
 */
@NullMarked
final class TestClassSource {
  private static final String THROWS = " throws Exception";
  private static final Pattern ASSERTION =
      Pattern.compile(
          "assert(True|False|Throws|DoesNotThrow|(Not)?(Null|Same)|(Not|Array|Iterable)?Equals)");

  /** A literal, a comment or the head of a method; or else a call without a qualifier. */
  private static final Pattern CALL =
      Pattern.compile(
          "\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'|//.*"
              + "|\\b(?:public|protected|private|void) [^(=;{]*+\\(|(?<![\\w.])(\\w++)\\(");

  /** A mock, a captor or a recorded argument of a generic type. */
  private static final Pattern UNCHECKED =
      Pattern.compile(
          "> \\w+ = mock\\(|>> \\w+ = [\\w.]+\\.forClass\\(|>\\) \\w+\\.get\\(|\\bnullable\\(");

  /** By name, the owners of the static methods that a test may call without a qualifier. */
  private static final Map<String, String> STATIC_IMPORTS =
      Map.of(
              "org.mockito.Mockito",
              "mockStatic mockConstruction mock when verify never times atLeastOnce"
                  + " clearInvocations doReturn doThrow doAnswer",
              "org.assertj.core.api.Assertions",
              "assertThat within",
              "org.mockito.ArgumentMatchers",
              "eq isNull nullable any anyBoolean anyByte anyChar anyShort anyInt anyLong anyFloat"
                  + " anyDouble")
          .entrySet()
          .stream()
          .flatMap(
              each ->
                  Stream.of(each.getValue().split(" ")).map(name -> Map.entry(name, each.getKey())))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  /** What a line is part of. */
  record Origin(TestCase test, @Nullable Check check) {}

  private final Catalog catalog;
  private final JUnit junit;
  private final TestPlatform platform;
  private final TypeNames types;
  private final SourceContext context;
  private final SharedSetUp shared;
  private final String simpleName;
  private final List<String> lines = new ArrayList<>();
  private final Map<Integer, Origin> origins = new HashMap<>();
  private final Map<String, TestTable> byName = new HashMap<>();
  private final String header;
  private final SortedSet<String> suppressed = new TreeSet<>();

  /**
   * Writes the class.
   *
   * @param infix stands between the name of the tested class and the usual suffix
   * @param staticWrites the static state to restore after each test
   * @param apart see {@link Additions}
   */
  TestClassSource(
      Catalog catalog,
      String infix,
      ParameterNames parameters,
      List<TestTable> tables,
      Collection<String> staticWrites,
      TestPlatform platform,
      boolean apart) {
    List<TestCase> tests = tables.stream().flatMap(it -> it.rows().stream()).toList();
    this.platform = platform;
    this.junit = platform.junit();
    this.catalog = catalog;
    this.types = new TypeNames(catalog);
    boolean faults = tests.getFirst().fault();
    this.simpleName =
        catalog.top().getSimpleName() + infix + (faults ? Suite.FINDINGS_SUFFIX : "Test");
    NamedConstants constants = new NamedConstants(catalog);
    this.context =
        new SourceContext(
            catalog,
            types,
            parameters,
            new LiteralSource(types, parameters, constants),
            junit,
            platform.settings().allowsLambdas());
    // A finding is shown on its own.
    this.shared =
        new SharedSetUp(
            catalog,
            faults || apart
                ? List.of()
                : tables.stream().filter(TestTable::isSingle).map(TestTable::first).toList(),
            staticWrites.isEmpty());
    fixture(tests, !staticWrites.isEmpty());
    List<String> names = new MethodNames(catalog, parameters, constants).of(tests);
    int first = 0;
    for (TestTable each : tables) {
      method(each, names.subList(first, first + each.rows().size()));
      first += each.rows().size();
    }
    shared.factories().forEach(this::factory);
    unqualifiedCalls()
        .forEach(
            each ->
                HelperSource.definition(each, types)
                    .or(() -> new InputSource(context).definition(each))
                    .ifPresent(this::member));
    if (!staticWrites.isEmpty()) {
      member(StaticStateSource.of(staticWrites, context));
    }
    Set<String> defined = new HashSet<>();
    for (String each : unqualifiedCalls()) {
      Optional<String> definition = MissingAssertions.definition(each, context);
      definition.ifPresent(this::member);
      definition.ifPresent(_ -> defined.add(each));
    }
    lines.add("}");
    this.header = header(faults, defined);
  }

  private SortedSet<String> unqualifiedCalls() {
    return CALL.matcher(String.join("\n", lines))
        .results()
        .flatMap(each -> Stream.ofNullable(each.group(1)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Stream<String> staticImport(String method) {
    return Stream.ofNullable(
            ASSERTION.matcher(method).matches()
                ? junit.type("Assertions")
                : STATIC_IMPORTS.get(method))
        .map(owner -> owner + "." + method);
  }

  private String header(boolean faults, Set<String> defined) {
    StringBuilder text = new StringBuilder();
    String lifecycle =
        junit != JUnit.JUNIT4 && platform.settings().sharesTestInstances(catalog.unit().classPath())
            ? "@%1$s(%1$s.Lifecycle.PER_METHOD)\n".formatted(types.of(junit.type("TestInstance")))
            : "";
    String packageName = catalog.visibility().packageName();
    text.append(packageName.isEmpty() ? "" : "package " + packageName + ";\n\n");
    List<String> used =
        unqualifiedCalls().stream()
            .filter(each -> !defined.contains(each))
            .flatMap(this::staticImport)
            .sorted()
            .toList();
    used.forEach(each -> text.append("import static " + each + ";\n"));
    text.append(used.isEmpty() ? "" : "\n");
    types.imports().forEach(each -> text.append("import " + each + ";\n"));
    text.append("\n" + Suite.VARIED);
    text.append(
        faults
            ? "\n/** Generated by Farkas. Each test passes as long as its fault exists. */\n"
            : "\n"
                + "/** Generated by Farkas. The assertions record what the code does, not what it"
                + " should do. */\n");
    text.append(
        suppressed.isEmpty()
            ? ""
            : suppressed.stream()
                .map(JavaLiterals::of)
                .collect(Collectors.joining(", ", "@SuppressWarnings({", "})\n")));

    return text.append(lifecycle + junit.modifier() + "class " + simpleName + " {\n").toString();
  }

  /** One method before and one after each test, because JUnit does not order several. */
  private void fixture(List<TestCase> tests, boolean savesState) {
    List<String> fields = new ArrayList<>(shared.mocks().declarations(types));
    if (tests.stream()
        .flatMap(it -> it.written().steps().stream())
        .anyMatch(InputSource::needsFolder)) {
      fields.addFirst(new InputSource(context).field());
    }
    List<String> setUp = new ArrayList<>(shared.mocks().setUp(context));
    setUp.replaceAll(LineBreaks::wrapped);
    List<String> tearDown =
        tests.stream()
            .flatMap(each -> each.written().steps().stream())
            .flatMap(each -> Holders.resetOf(each.operation().member()).stream())
            .map(each -> types.of(each.getDeclaringClass()) + "." + each.getName() + "();")
            .distinct()
            .collect(Collectors.toCollection(ArrayList::new));
    if (savesState) {
      setUp.addFirst(StaticStateSource.SAVE);
      tearDown.addLast(StaticStateSource.RESTORE);
    }
    if (!fields.isEmpty()) {
      member(String.join("\n", fields));
    }
    Optional<SharedSetUp.Use> field = shared.field();
    if (field.isPresent()) {
      SharedSetUp.Use use = field.get();
      Origin origin = new Origin(use.test(), null);
      add("\n  private %s %s;".formatted(types.of(use.root().type()), use.name()), origin);
      String clause = throwsClause(use.steps().stream().flatMap(Step::declaredExceptions));
      head("BeforeEach", "setUp", clause.isEmpty() && !setUp.isEmpty() ? THROWS : clause, origin);
      setUp.forEach(each -> add(indented(each, 4), null));
      body(
          new TestBodySource(context, use.test(), shared).creation(use, use.name() + " ="),
          use.test());
    } else {
      callback("BeforeEach", "setUp", setUp);
    }
    callback("AfterEach", "tearDown", tearDown);
  }

  private void callback(String annotation, String name, List<String> statements) {
    if (!statements.isEmpty()) {
      head(annotation, name, THROWS, null);
      statements.forEach(each -> add(indented(each, 4), null));
      add("  }", null);
    }
  }

  private void head(String annotation, String name, String clause, @Nullable Origin origin) {
    add("\n  @" + types.of(junit.type(annotation)), origin);
    add("  " + junit.modifier() + "void " + name + "()" + clause + " {", origin);
  }

  private void member(String text) {
    add("\n" + indented(text, 2), null);
  }

  private static String indented(String text, int spaces) {
    return text.indent(spaces).replaceAll("(?m)^ +$", "");
  }

  private void factory(SharedSetUp.Use use) {
    TestBodySource body = new TestBodySource(context, use.test(), shared);
    add(
        "\n"
            + LineBreaks.wrapped(
                "  private %s%s %s(%s)%s {"
                    .formatted(
                        use.test().written().steps().stream().anyMatch(InputSource::needsFolder)
                            ? ""
                            : "static ",
                        types.of(use.root().type()),
                        use.name(),
                        body.parameters(use),
                        throwsClause(use.steps().stream().flatMap(Step::declaredExceptions)))),
        new Origin(use.test(), null));
    body(body.creation(use, "return"), use.test());
  }

  private void method(TestTable table, List<String> names) {
    TestCase test = table.first();
    String wanted = table.isSingle() ? names.getFirst() : table.name(context.parameters());
    String name = wanted;
    for (int number = 2; byName.putIfAbsent(name, table) != null; number++) {
      name = wanted + number;
    }
    List<Step> written = test.written().steps();
    boolean rawTypes =
        test.erased()
            || written.stream()
                .anyMatch(
                    step ->
                        step.type().parts().anyMatch(JavaType::isRaw)
                            || (step.operation().kind() == Messages.Kind.ARRAY
                                && step.type().parts().count() > 2));
    suppressed.addAll(rawTypes ? List.of("rawtypes", "unchecked") : List.of());
    suppressed.addAll(
        written.stream()
                .filter(each -> View.of(each).isEmpty())
                .map(Step::operation)
                .anyMatch(catalog::isDeprecated)
            ? List.of("deprecation", "removal")
            : List.of());
    Origin origin = new Origin(test, null);
    TestBodySource body = new TestBodySource(context, test, shared);
    add(table.isSingle() ? "\n  @" + types.of(junit.type("Test")) : rows(table, names), origin);
    if (test.run().crashes()) {
      add("  @" + types.of(junit.type("Disabled")) + "(\"crashes the JVM\")", origin);
    }
    add(
        "  "
            + junit.modifier()
            + "void "
            + name
            + "("
            + body.parameters(table)
            + ")"
            + throwsClause(test.declaredExceptions(context.lambdas()))
            + " {",
        origin);
    if (test.fault()) {
      new FaultNeeds(catalog)
          .of(test.run())
          .ifPresent(each -> add("    " + each.comment(), origin));
    }
    if (test.run()
        .thrown()
        .filter(each -> each.type().equals(AssertionError.class.getName()))
        .isPresent()) {
      add(
          "    %s.assumeTrue(%s.class.desiredAssertionStatus());"
              .formatted(types.of(junit.type("Assumptions")), types.of(catalog.top())),
          origin);
    }
    body(body.statements(), test);
  }

  /** A comment on each row has the condition from the name that it would have as a test. */
  private String rows(TestTable table, List<String> names) {
    StringBuilder text =
        new StringBuilder(
            "\n  @%s\n  @%s({\n"
                .formatted(types.of(JUnit.PARAMETERIZED_TEST), types.of(JUnit.CSV_SOURCE)));
    for (int i = 0; i < names.size(); i++) {
      String why =
          Words.split(names.get(i)).stream()
              .dropWhile(it -> !it.equals("when"))
              .takeWhile(it -> !it.equals("for"))
              .collect(Collectors.joining(" "));
      text.append(
          "    %s,%s\n"
              .formatted(
                  JavaLiterals.of(table.line(table.rows().get(i))),
                  why.isEmpty() ? "" : " // " + why));
    }
    return text + "  })";
  }

  private void body(List<TestBodySource.Statement> statements, TestCase test) {
    for (TestBodySource.Statement each : statements) {
      if (UNCHECKED.matcher(each.text()).find()) {
        suppressed.add("unchecked");
      }
      add(LineBreaks.wrapped(indented(each.text(), 4)), new Origin(test, each.check()));
    }
    add("  }", new Origin(test, null));
  }

  private static String throwsClause(Stream<Class<?>> exceptions) {
    List<Class<?>> checked =
        exceptions
            .filter(
                each ->
                    !RuntimeException.class.isAssignableFrom(each)
                        && !Error.class.isAssignableFrom(each))
            .toList();
    return checked.isEmpty()
        ? ""
        : checked.stream().allMatch(Exception.class::isAssignableFrom)
            ? THROWS
            : " throws Throwable";
  }

  private void add(String text, @Nullable Origin origin) {
    for (String line : text.lines().toList()) {
      if (origin != null) {
        origins.put(lines.size(), origin);
      }
      lines.add(line);
    }
  }

  /** Its path from the root of the test sources. */
  String path() {
    String packageName = catalog.visibility().packageName();
    return (packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/")
        + simpleName
        + ".java";
  }

  String text() {
    String text = header + String.join("\n", lines) + "\n";
    return platform.settings().isUtf8() ? text : JavaLiterals.inAscii(text);
  }

  /** What a line of the text, counted from 1, is part of. */
  Optional<Origin> at(long line) {
    return Optional.ofNullable(origins.get((int) (line - 1 - header.lines().count())));
  }

  Optional<TestTable> named(String method) {
    return Optional.ofNullable(byName.get(method));
  }
}
