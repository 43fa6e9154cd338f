package org.farkas.emit.cpp;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionTest;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.constants.ValueSlot;
import org.jspecify.annotations.NullMarked;

/**
 * The statements of a test whose unit returns or throws: set-up, call and checks. They come in two
 * forms, one for the recording and one for the suite.
 */
@NullMarked
final class CppScenario {
  private static final String RESULT = CppObjects.RESULT;
  private static final String END_OF_SET_UP = "farkas_end_set_up();";
  private static final String MESSAGE = "farkas_thrown.what()";
  private static final int MOST_OWNED = 7;

  /** Messages of the standard library, and those with a path or an address. */
  private static final Pattern UNSTABLE_MESSAGE =
      Pattern.compile(
          "std::|::_|(basic_string\\w*|vector|map|array|bitset)::|^sto[a-z]+$|^bad"
              + " |0x\\p{XDigit}{6}|\\w\\.[ch](pp|c|xx)?\\b");

  /**
   * The statements for a suite.
   *
   * @param comments about what the test asserts
   */
  record Text(List<String> lines, List<String> comments) {}

  private final CppTestBody.Context context;
  private final CppEntry entry;
  private final CppObjects objects;
  private final CppRecording recording;
  private final RecordedChecks recorded;
  private final ViewChecks views;
  private final CppCalls calls;
  private final CppPlans plans;
  private final CheckedStubs checkedStubs;
  private final ObjectChecks objectChecks;
  private final InputChanges changes;
  private final String call;
  private final List<CppCheck> resultViews;
  private final boolean constructs;
  private final boolean destroys;

  CppScenario(
      EmissionTest test,
      FunctionInfo function,
      CppTestBody.Context context,
      CppObjects objects,
      CppRecording recording) {
    CppFunction unit = function.cpp().orElseThrow();
    this.context = context;
    this.entry = unit.entry().orElseThrow();
    this.objects = objects;
    this.recording = recording;
    CppValues values = new CppValues(context.constants());
    CppEntry.Observers observers = entry.effects().observers();
    recorded =
        new RecordedChecks(recording, observers, values, ValueSlot.result(unit.qualifiedName()));
    views =
        new ViewChecks(
            (CType.Record) function.type().result(),
            test.run().returned().orElseThrow(),
            test.skipped().ofReturned(),
            objects,
            recorded::slot);
    calls =
        new CppCalls(
            unit,
            objects,
            views.number(CppEntry.STEP),
            (int) views.number(CppEntry.THROWN),
            this::preparing);
    calls.buildArguments(entry.unit());
    boolean built = !calls.ended();
    call = built ? calls.text(entry.unit()) : "";
    boolean returns = built && !calls.throwsIn(entry.unit(), call);
    destroys = returns && unit.qualifiedName().contains("~");
    constructs = returns && !destroys && entry.unit().form() == CppCall.Form.VALUE;
    resultViews = returns ? views.of(entry.result(), RESULT) : List.of();
    objectChecks =
        new ObjectChecks(
            built && !destroys ? roots(returns) : List.of(), entry.effects(), recorded);
    changes = new InputChanges(test, objects);
    plans = new CppPlans(test, objects, context.stubs());
    checkedStubs =
        new CheckedStubs(
            plans,
            recording,
            stub -> new StubChecks(stub, plans.name(stub), test, objects, values),
            context.allCalls(),
            observers.discarded());
  }

  private String preparing(CppCall preparation, String text) {
    CppEntry.View result = entry.earlier().get(preparation.id());
    List<CppCheck> checks = views.of(result == null ? List.of() : List.of(result), text);
    return CppCheck.statements(checks.stream().filter(CppCheck::isKnown).toList()).stream()
        .findFirst()
        .orElse((preparation.form() == CppCall.Form.METHOD ? "(void)" : "") + text + ";");
  }

  private List<ObjectChecks.Root> roots(boolean returns) {
    List<ObjectChecks.Root> roots = new ArrayList<>();
    for (CppArgument.Instance each : entry.instances()) {
      boolean own = entry.unit().arguments().contains(each);
      calls
          .variable(each)
          .filter(_ -> each.passing().use() != CppArgument.Use.MOVED)
          .map(
              name ->
                  new ObjectChecks.Root(
                      name,
                      returns ? views.of(each.views(), name) : List.of(),
                      own && !each.passing().parameterType().startsWith("const "),
                      own && constructs))
          .ifPresent(roots::add);
    }
    entry
        .effects()
        .observers()
        .variables()
        .forEach(name -> roots.add(new ObjectChecks.Root(name, List.of(), false, false)));
    return roots;
  }

  /** The fakes and callbacks that it needs. */
  Stream<String> doubles() {
    return Stream.concat(calls.doubles().stream(), plans.called().stream().map(CppStub::owner));
  }

  /** What the unit changes and calls; the other tests of the function then watch it, too. */
  Stream<String> effects() {
    return Stream.of(objectChecks.changed(), changes.changed(), checkedStubs.commands())
        .flatMap(Collection::stream);
  }

  private boolean hasResult() {
    return !calls.ended() && entry.effects().returnsValue();
  }

  /** Whether the calls of stubs are checked after the destructors have run. */
  private boolean checksCallsLast() {
    return destroys || context.allCalls();
  }

  /** The statements that precede the unit, and that of a constructor. */
  private List<String> setUp(List<String> beforeUnit) {
    List<String> lines = new ArrayList<>(calls.lines());
    lines.addAll(lines.size() - (constructs ? 1 : 0), beforeUnit);
    return lines;
  }

  /** The statements for recorder.cpp. */
  List<String> forRecording() {
    List<String> lines = new ArrayList<>();
    objects
        .declared()
        .forEach(each -> lines.add("FARKAS_VARIABLE(%s)".formatted(objects.variable(each.id()))));
    plans.called().forEach(each -> lines.addAll(plan(each, true)));
    List<String> seen = objectChecks.names().stream().map("FARKAS_SEE(%s)"::formatted).toList();
    List<String> before =
        new ArrayList<>(List.of("if (farkas_recorder::run == farkas_recorder::before) {"));
    before.addAll(
        seen.stream()
            .filter(it -> !constructs || !it.equals("FARKAS_SEE(%s)".formatted(call)))
            .toList());
    before.add("_exit(0); }");
    if (!context.allCalls()) {
      before.addAll(
          ofStubs("farkas_recorder::say(\"earlier\", \"%s\", std::to_string(%1$s.calls()));"));
      before.add(END_OF_SET_UP);
    }
    List<String> stubs = ofStubs("farkas_recorder::see_calls(%s, \"%1$s\");");
    lines.add("{");
    lines.addAll(setUp(before));
    lines.add(
        calls
            .throwing()
            .map(
                it ->
                    "try { %s; } catch (const std::exception &farkas_thrown) { FARKAS_MESSAGE(%s) } catch (...) {}"
                        .formatted(it, MESSAGE))
            .orElse(
                hasResult()
                    ? "auto &&%s = %s;".formatted(RESULT, call)
                    : "(void)%s;".formatted(call)));
    lines.addAll(checksCallsLast() ? List.of() : stubs);
    objectChecks.names().forEach(name -> lines.add("FARKAS_VARIABLE(%s)".formatted(name)));
    lines.addAll(recordedResult());
    lines.addAll(seen);
    List<String> owned = owned();
    owned.stream()
        .filter(it -> !changes.pointers().contains(it))
        .forEach(it -> lines.add(own(it, owned)));
    lines.add("}");
    lines.addAll(checksCallsLast() ? stubs : List.of());
    changes.pointers().forEach(path -> lines.add("FARKAS_SEE(%s)".formatted(path)));
    owned.stream().filter(changes.pointers()::contains).forEach(it -> lines.add(own(it, owned)));
    return lines;
  }

  private List<String> ofStubs(String statement) {
    return plans.called().stream().map(each -> statement.formatted(plans.name(each))).toList();
  }

  private List<String> recordedResult() {
    if (!hasResult() || resultViews.stream().anyMatch(it -> it.path().equals(RESULT))) {
      return List.of();
    }
    return List.of(
        receiver()
                .map(
                    name ->
                        "if (farkas_recorder::same(%s, %s)) { farkas_recorder::say(\"root\", \"&%1$s == &%2$s\", \"\"); farkas_recorder::see(true, {\"&%1$s == &%2$s\", 0}); } else "
                            .formatted(RESULT, name))
                .orElse("")
            + "{ FARKAS_SEE(%s) }".formatted(RESULT));
  }

  private Optional<String> receiver() {
    return entry.unit().hasReceiver()
            && entry.unit().arguments().getFirst() instanceof CppArgument.Instance object
        ? calls.variable(object)
        : Optional.empty();
  }

  /** The pointers to memory that the unit may have allocated for its caller. */
  private List<String> owned() {
    Stream<String> members =
        resultViews.stream()
            .filter(it -> !it.subject().equals(it.path()) && !it.subject().contains("("))
            .map(CppCheck::subject);
    return Stream.of(
            members, Stream.of(RESULT).filter(_ -> hasResult()), changes.pointers().stream())
        .flatMap(each -> each)
        .distinct()
        .limit(MOST_OWNED)
        .toList();
  }

  private static String own(String path, List<String> all) {
    return "farkas_recorder::own(%s, %d, \"%1$s\");".formatted(path, all.indexOf(path));
  }

  private List<String> plan(CppStub stub, boolean withArguments) {
    List<String> lines = new ArrayList<>(plans.plan(stub));
    lines.addAll(withArguments ? checkedStubs.checks().apply(stub).reads() : List.of());
    return lines;
  }

  /**
   * The statements for a suite.
   *
   * @param watched the {@link #effects} of all tests of the function
   */
  Text forSuite(Set<String> watched) {
    List<CppCheck> result = resultChecks();
    List<CppCheck> state =
        objectChecks.checks(watched, plans.called().stream().anyMatch(CppStub::isSpecialMember));
    List<String> after = new ArrayList<>(CppCheck.statements(changes.checks(watched, recorded)));
    boolean alone = entry.instances().stream().allMatch(it -> calls.variable(it).isEmpty());
    Map<CppStub, List<String>> stubs =
        checkedStubs.of(context.stubs(), watched, alone || context.allCalls());
    if (result.isEmpty()
        && state.isEmpty()
        && after.isEmpty()
        && !calls.ended()
        && checkedStubs.commands().isEmpty()) {
      state = objectChecks.lastResort();
      stubs = stubs.isEmpty() ? checkedStubs.ofQueries() : stubs;
    }
    boolean compares = !result.isEmpty() || !state.isEmpty() || !after.isEmpty() || calls.ended();
    List<String> ofCalls = stubs.values().stream().flatMap(List::stream).toList();
    Map<String, String> releases = new LinkedHashMap<>(recording.releases());
    changes.pointers().stream()
        .filter(releases::containsKey)
        .forEach(it -> after.add(releases.remove(it)));

    boolean separates = stubs.keySet().stream().anyMatch(checkedStubs::isCalledBefore);
    List<String> scope = setUp(separates ? List.of(END_OF_SET_UP) : List.of());
    scope.addAll(call(result, !releases.isEmpty(), !state.isEmpty()));
    (checksCallsLast() ? after : scope).addAll(ofCalls);
    scope.addAll(CppCheck.statements(state));
    scope.addAll(releases.values());

    List<String> lines = new ArrayList<>();
    if (recording.leaks() > 0) {
      lines.add(
          "farkas_ignore_leaks farkas_leaks; // the source or a stub loses memory that this test"
              + " cannot free");
    }
    for (CppStub stub : context.stubs()) {
      if (plans.isPlanned(stub) || stubs.containsKey(stub)) {
        lines.addAll(
            plan(
                stub,
                stubs.getOrDefault(stub, List.of()).stream()
                    .anyMatch(it -> it.matches("(?s).*[\"{].*"))));
      }
    }
    // The destructors have run when the run's values are taken.
    if (after.isEmpty() || alone) {
      lines.addAll(scope);
    } else {
      lines.add("{");
      scope.forEach(each -> lines.add("  " + each));
      lines.add("}");
    }
    lines.addAll(after);
    return new Text(lines, compares ? List.of() : List.of(excuse(!ofCalls.isEmpty())));
  }

  private static String excuse(boolean checksCalls) {
    return "%s It is the only test of its target."
        .formatted(
            checksCalls
                ? "This test asserts only the calls of stubs."
                : "This test asserts nothing, because it can observe no result.");
  }

  private List<CppCheck> resultChecks() {
    List<CppCheck> identity =
        receiver()
            .map(name -> recorded.of("&%s == &%s".formatted(RESULT, name), List.of()))
            .orElse(List.of());
    return identity.isEmpty() ? recorded.of(RESULT, resultViews) : identity;
  }

  /** The call of the unit, and the checks of its result. */
  private List<String> call(List<CppCheck> result, boolean releases, boolean usesObject) {
    if (calls.throwing().isPresent()) {
      return List.of(expectedException(calls.throwing().get()));
    }
    List<String> lines = new ArrayList<>(CppCheck.statements(result));
    if (!releases && lines.isEmpty()) {
      boolean unused = hasResult() || entry.unit().form() == CppCall.Form.VALUE;
      return constructs && usesObject ? List.of() : List.of((unused ? "(void)" : "") + call + ";");
    }
    if (!releases && result.size() == 1 && result.getFirst().subject().equals(RESULT)) {
      CppCheck only = result.getFirst();
      return CppCheck.statements(
          List.of(new CppCheck(only.path().replace(RESULT, call), only.kind(), only.expected())));
    }
    lines.addFirst("auto &&%s = %s;".formatted(RESULT, call));
    return lines;
  }

  private String expectedException(String statement) {
    Optional<String> message =
        recording.values(MESSAGE).stream()
            .filter(each -> recording.isStable(MESSAGE, each))
            .map(CppRecording.Value::bytes)
            .filter(
                each ->
                    !UNSTABLE_MESSAGE.matcher(new String(each, StandardCharsets.ISO_8859_1)).find())
            .map(CppValues::text)
            .findFirst();
    return calls
        .exception()
        .map(
            type ->
                message
                    .map(
                        text ->
                            "EXPECT_THROW_MESSAGE(%s, %s, %s);".formatted(statement, type, text))
                    .orElse("EXPECT_THROW(%s, %s);".formatted(statement, type)))
        .orElse("EXPECT_ANY_THROW(%s);".formatted(statement));
  }
}
