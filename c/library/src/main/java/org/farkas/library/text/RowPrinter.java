package org.farkas.library.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.views.Views;
import org.farkas.rows.Argument;
import org.farkas.rows.Body;
import org.farkas.rows.Fixture;
import org.farkas.rows.Row;
import org.farkas.rows.Signature;
import org.farkas.rows.Step;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** Writes rows: each on its own if it is short, and otherwise as a call of a shared body. */
@NullMarked
public final class RowPrinter {
  /** A longer call gets a body even if no other row shares that. */
  private static final int MAX_INLINE = 130;

  /** Rows that share more statements are easier to compare as calls of a body. */
  private static final int MAX_INLINE_STATEMENTS = 2;

  /** More rows are shorter as calls of a body. */
  private static final int MAX_ROWS_IN_FRAME = 6;

  /** A line of a body costs a reader about as much as so many characters in a row. */
  private static final int CHARACTERS_PER_LINE = 45;

  /** Compilers take long for a longer test. */
  private static final int MAX_ROWS = 50;

  /** In an installed file, a function with fewer rows shares its test with others. */
  private static final int LEAST_ROWS = 4;

  final LibraryApi api;
  final Views views;
  final List<Signature> signatures;
  final List<String> samplePaths;
  final String free;
  final ViewText viewText;

  private final Pieces pieces;
  private final Target target;

  /** For each frame, the number of bodies that have it. */
  private final Map<BodyText.Frame, Integer> frameUsers = new HashMap<>();

  /** The operations of each fixture. */
  private final List<List<Integer>> fixtures = new ArrayList<>();

  /** What rows are printed from. The paths of the samples are in the order of their indexes. */
  public record Source(
      LibraryApi api, Views views, List<Signature> signatures, List<String> samplePaths) {
    /** The calls of a row, as the record of a suite stores them. */
    public Scenario scenarioOf(Row row) {
      return new NamedSteps(api, samplePaths).of(row.steps());
    }

    public String functionOf(Row row) {
      return api.operations().get(row.key(signatures).operation()).name();
    }
  }

  /**
   * The file that gets the rows.
   *
   * @param isInstalled whether it lies among the project's own tests
   * @param checksLeaks whether its rows fail if they leave memory
   * @param prefix starts the names of its tests
   * @param isTaken whether it has a name
   * @param clashes whether it has other code under the name of a piece
   */
  public record Target(
      boolean isInstalled,
      boolean checksLeaks,
      String prefix,
      Predicate<String> isTaken,
      Predicate<RowSheet.Piece> clashes) {}

  private RowPrinter(Source source, Target target, Map<String, Integer> skipped) {
    this.api = source.api;
    this.views = source.views;
    this.signatures = source.signatures;
    this.samplePaths = source.samplePaths;
    this.target = target;
    this.free = target.isInstalled || api.cpp().isPresent() ? "free" : "farkas_free";
    this.pieces = new Pieces(api, skipped);
    this.viewText = new ViewText(api, views, pieces, free);
  }

  /** The expected texts are still unknown. A piece that the file has already keeps its name. */
  public static RowSheet print(Source source, List<Row> rows, Target target) {
    for (Map<String, Integer> skipped = new HashMap<>(); ; ) {
      RowPrinter printer = new RowPrinter(source, target, skipped);
      List<RowSheet.Entry> entries = printer.entries(source, rows);
      List<String> clashing =
          printer.pieces.all.stream()
              .filter(target.clashes)
              .map(it -> printer.pieces.stemOf(it.name()))
              .distinct()
              .toList();
      if (clashing.isEmpty()) {
        return new RowSheet(printer.pieces.all, printer.tables(entries));
      }
      clashing.forEach(it -> skipped.merge(it, 1, Integer::sum));
    }
  }

  private List<RowSheet.Entry> entries(Source source, List<Row> rows) {
    List<RowSheet.Entry> all = new ArrayList<>();
    BiConsumer<Row, String> add =
        (row, call) ->
            all.add(
                new RowSheet.Entry(
                    row,
                    source.functionOf(row),
                    wrapped(row, call),
                    Optional.of(RowSheet.UNKNOWN)));
    Map<Optional<Fixture>, List<Row>> byFixture =
        rows.stream()
            .filter(it -> it.turns().isEmpty())
            .collect(Collectors.groupingBy(Fixture::of, LinkedHashMap::new, Collectors.toList()));
    byFixture.keySet().forEach(it -> it.map(RowPrinter::operationsOf).ifPresent(fixtures::add));
    List<Row> withoutFixture = new ArrayList<>();
    List<Map.Entry<Body, Optional<Fixture>>> bodies = new ArrayList<>();
    byFixture.forEach(
        (fixture, own) -> {
          if (fixture.isEmpty() || own.size() == 1) {
            withoutFixture.addAll(own);
          } else {
            Body.group(own, signatures).forEach(it -> bodies.add(Map.entry(it, fixture)));
          }
        });
    Body.group(withoutFixture, signatures)
        .forEach(it -> bodies.add(Map.entry(it, Optional.empty())));
    // The body with the most rows gets the name without a number.
    bodies.sort(Comparator.comparingInt(it -> -it.getKey().rows().size()));
    if (target.isInstalled) {
      bodies.forEach(
          it ->
              textOf(it.getKey())
                  .frame(sizeOf(it.getValue()))
                  .ifPresent(frame -> frameUsers.merge(frame, 1, Integer::sum)));
    }
    bodies.forEach(it -> write(it.getKey(), it.getValue(), source, add));
    for (Row loop : rows.stream().filter(it -> !it.turns().isEmpty()).toList()) {
      BodyText text =
          new BodyText(
              this, Body.group(loop.turns(), signatures).getFirst(), BodyParameters.Opening.TURN);
      add.accept(
          loop,
          "EACH_FAILED_ALLOCATION(%s())"
              .formatted(function(source.functionOf(loop), "", text.after(0))));
    }
    return all;
  }

  private String wrapped(Row row, String call) {
    String text =
        row.has(Row.Trait.KEEPS_BLOCKS) && target.checksLeaks
            ? "KEEPING_MEMORY(%s)".formatted(call)
            : call;
    return row.has(Row.Trait.USES_FOLDER) ? "IN_FOLDER(%s)".formatted(text) : text;
  }

  private void write(
      Body body, Optional<Fixture> fixture, Source source, BiConsumer<Row, String> add) {
    BodyText text = textOf(body);
    int first = sizeOf(fixture);
    if (writeInFrame(body, text, fixture, add)) {
      return;
    }
    List<String> statements = text.after(first);
    List<String> inline = new ArrayList<>();
    for (Row each :
        body.rows()
            .subList(0, fixture.isPresent() || statements.size() == 1 ? body.rows().size() : 0)) {
      inline(
              new BodyText(this, Body.of(each, signatures), BodyParameters.Opening.DIFFERENCES),
              fixture)
          .ifPresent(inline::add);
    }
    int asCalls =
        CHARACTERS_PER_LINE * (statements.size() + 4)
            + body.rows().stream()
                .mapToInt(it -> CHARACTERS_PER_LINE / 2 + text.parameters.argumentsOf(it).length())
                .sum();
    if (inline.size() == body.rows().size()
        && (statements.size() <= MAX_INLINE_STATEMENTS || inline.size() == 1)
        && inline.stream().mapToInt(String::length).sum() <= asCalls) {
      IntStream.range(0, inline.size()).forEach(i -> add.accept(body.rows().get(i), inline.get(i)));
      return;
    }
    List<String> all = fixture.map(it -> around(macro(it, text), statements)).orElse(statements);
    String name = function(source.functionOf(body.sample()), text.parameters.declarations(), all);
    body.rows()
        .forEach(it -> add.accept(it, "%s(%s)".formatted(name, text.parameters.argumentsOf(it))));
  }

  private BodyText textOf(Body body) {
    return new BodyText(
        this,
        body,
        target.isInstalled ? BodyParameters.Opening.INPUTS : BodyParameters.Opening.DIFFERENCES);
  }

  private static int sizeOf(Optional<Fixture> fixture) {
    return fixture.map(it -> it.steps().size()).orElse(0);
  }

  /** Functions with the same outputs share a macro for them, and their rows make the calls. */
  private boolean writeInFrame(
      Body body, BodyText text, Optional<Fixture> fixture, BiConsumer<Row, String> add) {
    int first = sizeOf(fixture);
    Optional<BodyText.Frame> frame =
        text.frame(first).filter(it -> frameUsers.getOrDefault(it, 0) > 1);
    if (frame.isEmpty() || body.rows().size() > MAX_ROWS_IN_FRAME) {
      return false;
    }
    List<String> statements = new ArrayList<>(frame.get().before());
    statements.add("__VA_ARGS__;");
    statements.addAll(frame.get().after());
    String name = macro("INTO_", text.firstVariable(first), statements);
    for (Row each : body.rows()) {
      String call = "%s(%s)".formatted(name, withoutSemicolon(text.callOf(first, each)));
      add.accept(each, fixture.map(it -> "%s(%s)".formatted(macro(it, text), call)).orElse(call));
    }
    return true;
  }

  private static List<String> around(String macro, List<String> statements) {
    if (statements.size() == 1) {
      return List.of("%s(%s);".formatted(macro, withoutSemicolon(statements.getFirst())));
    }
    return Stream.of(
            Stream.of(macro + "("), statements.stream().map("    "::concat), Stream.of(");"))
        .flatMap(it -> it)
        .toList();
  }

  private static String withoutSemicolon(String statement) {
    return statement.replaceFirst(";$", "");
  }

  /** Empty if the row is too long, or has more than one call and no fixture. */
  private Optional<String> inline(BodyText row, Optional<Fixture> fixture) {
    List<String> own = row.after(fixture.map(it -> it.steps().size()).orElse(0));
    String calls = withoutSemicolon(String.join(" ", own));
    if (fixture.isEmpty()) {
      return Optional.of(calls).filter(it -> own.size() == 1 && it.matches("(?s)\\w+\\(.*\\)"));
    }
    String inner = calls.isEmpty() ? row.watchedView().orElse("(void)0") : calls;
    return Optional.of("%s(%s)".formatted(macro(fixture.get(), row), inner))
        .filter(it -> it.length() <= MAX_INLINE);
  }

  private String function(String function, String parameters, List<String> statements) {
    String stem = Identifiers.ofFunction(function);
    String shortened = api.cpp().isPresent() ? stem : stem.replaceFirst("^[^_]+_(?=[a-z])", "");
    return pieces.named(
        List.of(parameters, statements),
        "call_" + shortened,
        it -> pieces.function(it, parameters, statements));
  }

  /** Whether a step gives the library a fake, or the library has stubs that write to the log. */
  private boolean mayLog(Step step) {
    ApiOperation operation = api.operations().get(step.operation());
    return api.fakes().stream().anyMatch(FakeFunction::isStub)
        || operation.cpp().filter(it -> it.form() instanceof CallForm.Lambda).isPresent()
        || api.types()
            .get(operation.result().type())
            .cpp()
            .filter(it -> !it.definition().isEmpty())
            .isPresent()
        || IntStream.range(0, step.arguments().size())
            .anyMatch(
                i ->
                    operation.part(i).role() == ApiParameter.Role.CALLBACK
                        && step.arguments().get(i).mode() == Argument.Mode.VALUE
                        && logs(api.callbacks().get((int) step.arguments().get(i).value())));
  }

  private boolean logs(String callback) {
    return api.fakes().stream()
        .anyMatch(it -> it.name().equals(callback) && it.kind() == FakeFunction.Kind.RECORD);
  }

  /** Whether another fixture makes the same object, and then fills it. */
  private boolean isNew(Fixture fixture) {
    int size = fixture.steps().size();
    return fixtures.stream()
        .anyMatch(it -> it.size() > size && it.subList(0, size).equals(operationsOf(fixture)));
  }

  private static List<Integer> operationsOf(Fixture fixture) {
    return fixture.steps().stream().map(Step::operation).toList();
  }

  private String macro(Fixture fixture, BodyText user) {
    Optional<String> view = user.watchedView();
    boolean logs = fixture.steps().stream().anyMatch(this::mayLog);
    List<String> middle = new ArrayList<>(logs ? List.of("farkas_calls();") : List.of());
    middle.add(view.map("SHOW_CHANGE(%s, __VA_ARGS__);"::formatted).orElse("__VA_ARGS__;"));
    List<String> statements = user.statements(0, fixture.steps().size(), () -> middle);
    return macro(isNew(fixture) ? "WITH_NEW_" : "WITH_", user.watchedName(), statements);
  }

  private String macro(String prefix, String variable, List<String> statements) {
    return pieces.named(
        statements,
        prefix + variable.replaceFirst("^the_", "").toUpperCase(Locale.ROOT),
        name ->
            new RowSheet.Piece(
                name,
                "",
                "#define %s(...) do {\n%s"
                        .formatted(name, RowSheet.indented(statements))
                        .replace("\n", " \\\n")
                    + "} while (0)\n"));
  }

  /** The rows of a function follow each other: first its successes, and then its errors. */
  private List<RowSheet.Table> tables(List<RowSheet.Entry> entries) {
    Map<String, Integer> order = new HashMap<>();
    api.operations().forEach(it -> order.putIfAbsent(it.name(), order.size()));
    List<RowSheet.Entry> sorted =
        entries.stream()
            .sorted(
                Comparator.<RowSheet.Entry>comparingInt(it -> order.getOrDefault(it.function(), 0))
                    .thenComparing(it -> it.call().replaceFirst("(?s)\\(.*", ""))
                    .thenComparing(it -> it.row().probe().failures() > 0))
            .toList();
    Map<String, Long> counts =
        sorted.stream()
            .collect(Collectors.groupingBy(RowSheet.Entry::function, Collectors.counting()));
    SequencedMap<Object, List<RowSheet.Entry>> groups = new LinkedHashMap<>();
    String shared = "";
    for (RowSheet.Entry each : sorted) {
      Object key =
          List.of(each.function(), each.row().tolerated(), each.row().has(Row.Trait.USES_FOLDER));
      if (target.isInstalled) {
        boolean isFew = counts.getOrDefault(each.function(), 0L) < LEAST_ROWS;
        shared = !isFew ? "" : shared.isEmpty() ? each.function() : shared;
        key = isFew ? shared : each.function();
      } else if (each.row().has(Row.Trait.KEEPS_STATE)) {
        key = groups.size();
      }
      groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(each);
    }
    Set<String> ids = new HashSet<>();
    List<RowSheet.Table> tables = new ArrayList<>();
    for (List<RowSheet.Entry> group : groups.values()) {
      boolean isMixed = !group.getFirst().function().equals(group.getLast().function());
      String stem =
          target.prefix
              + Identifiers.ofFunction(group.getFirst().function())
              + (isMixed ? "_and_others" : "");
      for (int from = 0; from < group.size(); from += MAX_ROWS) {
        tables.add(
            new RowSheet.Table(
                freeId(stem, it -> target.isTaken.test("test_" + it) || !ids.add(it)),
                group.subList(from, Math.min(group.size(), from + MAX_ROWS))));
      }
    }
    return tables;
  }

  /** The first name of a test that starts with a stem and is not taken. */
  public static String freeId(String stem, Predicate<String> isTaken) {
    return IntStream.iterate(1, it -> it + 1)
        .mapToObj(it -> it == 1 ? stem : stem + "_" + it)
        .filter(isTaken.negate())
        .findFirst()
        .orElseThrow();
  }
}
