package org.farkas.app.delivery.names;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.delivery.Masks;
import org.farkas.criteria.names.Wording;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.emit.values.InputSpellings;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.observe.Observation;
import org.farkas.model.RunEnd;
import org.farkas.search.UnknownBytes;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.entries.Preparation;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.calls.PreparedInputs;
import org.farkas.testcase.calls.Repetitions;
import org.farkas.testcase.calls.SelectedCalls;
import org.jspecify.annotations.NullMarked;

/** Says what the unit does in a run of C or C++, for a test's name. */
@NullMarked
final class CallEffects {
  /** The name of a constant for success. */
  private static final String OK = "(?!\\w*NOT?_?OK)(\\w+_)?(OK|SUCCESS|NO_?ERR(OR)?)";

  private static final Pattern PLAIN_RESULT = Pattern.compile("returns (0|" + OK + ")");
  private static final Pattern FAILURE =
      Pattern.compile("(?i)returns (-.*|negative|null)|.*(err|fail|invalid|throws).*");
  private static final String NOTHING = "changes nothing";

  private final SourceModel source;
  private final InputVector inputs;
  private final NativeRun run;
  private final FunctionInfo unit;
  private final InputSpellings spellings;
  private final SkippedBytes skipped;

  CallEffects(SourceModel source, InputVector inputs, NativeRun run, UnknownBytes unknown) {
    this.source = source;
    this.inputs = inputs;
    this.run = run;
    this.unit = source.function(inputs.kind().unit()).orElseThrow();
    this.spellings = new InputSpellings(source, source.constants(), inputs);
    this.skipped = Masks.of(unknown);
  }

  String function() {
    return unit.qualifiedName();
  }

  /** The last call before that of the unit. */
  Optional<String> setUp() {
    return unit.entry()
        .flatMap(this::lastPreparation)
        .or(
            () ->
                Preparation.named(inputs.layout().function(), source).stream()
                    .flatMap(it -> it.steps().reversed().stream())
                    .flatMap(it -> PreparedInputs.callOf(inputs, it).stream())
                    .findFirst()
                    .map(it -> it.function().name()));
  }

  /** The same, with what only the machine sees of a call that changes no value. */
  List<String> all(Optional<MutantRuns.Run> seen) {
    List<String> plain = all();
    if (!plain.getFirst().equals(NOTHING)) {
      return plain;
    }
    Optional<Observation.End> end = seen.flatMap(MutantRuns.Run::end);
    Optional<String> printed = seen.flatMap(MutantRuns.Run::printed);
    if (printed.filter(it -> !it.isEmpty()).isPresent()) {
      return List.of("prints " + Wording.text(printed.get().strip()));
    }
    if (end.filter(it -> !it.freed().isEmpty()).isPresent()) {
      return List.of("frees memory");
    }
    return printed.isPresent()
            && end.filter(it -> it.allocations() == 0 && it.accesses().registers().isEmpty())
                .isPresent()
        ? plain
        : List.of("runs");
  }

  boolean succeeds(String effect) {
    return run.end().kind() == RunEnd.Kind.RETURNED
        && !effect.equals(NOTHING)
        && (PLAIN_RESULT.matcher(effect).matches() || !FAILURE.matcher(effect).matches());
  }

  /** At least one effect, the most telling first. */
  List<String> all() {
    return switch (run.end().kind()) {
      case EXITED -> List.of("exits with " + run.end().code());
      case ABORTED -> List.of("aborts");
      case CRASHED -> List.of("crashes");
      case TIMEOUT, STOPPED -> List.of("does not return");
      case RETURNED -> ofReturn();
    };
  }

  /** A code for success says less than what the call has done. */
  private List<String> ofReturn() {
    Optional<String> result = run.returned().flatMap(this::result);
    boolean plain =
        result.filter(PLAIN_RESULT.asMatchPredicate()).isPresent() && !inputs.kind().isPrepared();
    List<String> changes = changes();
    List<String> all =
        Stream.of(
                changes.stream().filter(_ -> plain).limit(1),
                result.stream(),
                changes.stream(),
                commandsCalled(),
                effectOnObject().stream())
            .flatMap(it -> it)
            .distinct()
            .toList();
    boolean silent =
        unit.cpp().isEmpty()
            && unit.type().result() instanceof CType.Void
            && run.stubCalls().values().stream().allMatch(it -> it == 0)
            && run.after().equals(inputs.values());
    return all.isEmpty() ? List.of(silent ? NOTHING : "runs") : all;
  }

  private Optional<String> result(ObjectValue returned) {
    Optional<CppEntry> entry = unit.entry();
    if (entry.isPresent()) {
      return result(entry.get(), returned);
    }
    CType type = unit.type().result();
    int last = inputs.kind().calls() - 1;
    while (last > 0 && Repetitions.times(inputs, last) == 0) {
      last--;
    }
    return returns(type, returned, last * type.sizeBytes(), spellings.ofResult(unit));
  }

  private Optional<String> result(CppEntry entry, ObjectValue returned) {
    CType.Field field = member(CppEntry.THROWN);
    int thrown = (int) returned.bits(field.offsetBits(), bitsOf(field.type()));
    if (thrown > 0) {
      List<String> types = entry.exceptions();
      CType.Field step = member(CppEntry.STEP);
      long last = returned.bits(step.offsetBits(), bitsOf(step.type()));
      boolean own = last == entry.unit().id() || entry.unit().form() == CppCall.Form.VALUE;
      String verb = own ? "throws" : "set-up throws";
      return Optional.of(thrown > types.size() ? verb : verb + " " + types.get(thrown - 1));
    }
    ValueSlot slot = ValueSlot.result(unit.qualifiedName());
    return entry.result().stream()
        .filter(view -> view.path().equals(CppEntry.View.WHOLE) && view.guard().isEmpty())
        .map(view -> member(view.member()))
        .findFirst()
        .flatMap(
            whole ->
                returns(
                    whole.type(),
                    returned,
                    whole.offsetBits() / Byte.SIZE,
                    new ValueSpelling(source.constants(), slot, whole.type())));
  }

  private CType.Field member(String name) {
    return ((CType.Record) unit.type().result())
        .fields().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  private Optional<String> returns(
      CType type, ObjectValue returned, long offset, ValueSpelling spelling) {
    if (skipped.ofReturned().touches(offset, type.sizeBytes())
        || offset + type.sizeBytes() > returned.sizeBytes()) {
      return Optional.empty();
    }
    if (type instanceof CType.Pointer pointer) {
      PointerTarget target = returned.targetAt(offset);
      String what = pointer.pointee().isChar() ? "text" : "pointer";
      return Optional.of("returns " + (target instanceof PointerTarget.Null ? "NULL" : what));
    }
    return InputFacts.spelled(type, returned, offset * Byte.SIZE, bitsOf(type), spelling)
        .map(value -> "returns " + value);
  }

  private static int bitsOf(CType type) {
    return (int) type.sizeBytes() * Byte.SIZE;
  }

  /** The scalars that the call changes. Those whose new values have names come first. */
  private List<String> changes() {
    List<String> changes = new ArrayList<>();
    for (InputObject object :
        InputFacts.smallObjects(source, inputs).filter(it -> !it.holdsInput()).toList()) {
      ObjectValue before = inputs.values().get(object.id());
      if (object.id() >= run.after().size()
          || !(object.origin() instanceof InputObject.Pointee
              || object.origin() instanceof InputObject.Global)) {
        continue;
      }
      ObjectValue after = run.after().get(object.id());
      for (ScalarCell cell : before.equals(after) ? List.<ScalarCell>of() : ScalarCell.of(object)) {
        if (after.sizeBytes() == before.sizeBytes()
            && cell.get(before) != cell.get(after)
            && Effect.in(inputs)
                .noneMatch(
                    it ->
                        (long) it.offset() * Byte.SIZE == cell.bitOffset()
                            && it.object(inputs.layout())
                                .filter(played -> played.id() == object.id())
                                .isPresent())
            && !skipped.ofObject(object.id()).touches(cell.bitOffset() / Byte.SIZE, 1)) {
          String name =
              InputFacts.label(inputs, cell.path())
                  .replaceAll("\\[\\d+]|\\{\\d+}|.*(\\.|->)|\\*|\\w*_(new|call)\\d_", "");
          Optional<String> value =
              InputFacts.spelled(
                      cell.type(),
                      after,
                      cell.bitOffset(),
                      cell.bitWidth(),
                      spellings.of(object.id()))
                  .filter(
                      text ->
                          !text.matches("large|negative|fraction") && !cell.path().endsWith("]"));
          changes.add("sets " + name + value.map(text -> " to " + text).orElse(""));
        }
      }
    }
    List<String> named = source.pointees().guesses().members().getOrDefault(unit.name(), List.of());
    // The calls of the set-up have changed the objects too.
    return changes.stream()
        .filter(
            it ->
                !inputs.kind().isPrepared()
                    || named.isEmpty()
                    || named.contains(it.split(" ", -1)[1]))
        .distinct()
        .sorted(Comparator.comparing(text -> !text.matches(".* to -?[A-Za-z].*")))
        .toList();
  }

  /** A function without source and without a result is called for its effect. */
  private Stream<String> commandsCalled() {
    return run.stubCalls().entrySet().stream()
        .filter(calls -> calls.getValue() > 0 && unit.cpp().isEmpty())
        .filter(_ -> !inputs.kind().isPrepared()) // the run also counts the set-up's calls
        .flatMap(calls -> source.function(calls.getKey()).stream())
        .filter(stub -> stub.type().result() instanceof CType.Void)
        .map(stub -> "calls " + stub.spelling());
  }

  /** What a constructor, destructor or method of C++ does if it returns no number. */
  private Optional<String> effectOnObject() {
    CppEntry entry = unit.entry().orElse(null);
    ObjectValue returned = run.returned().orElse(null);
    if (entry == null || returned == null) {
      return Optional.empty();
    }
    if (entry.unit().form() == CppCall.Form.VALUE) {
      return Optional.of(unit.qualifiedName().contains("~") ? "destroys" : "constructs");
    }
    boolean chains = !entry.effects().reference().isEmpty() && !entry.effects().written().isEmpty();
    if (entry.effects().returnsValue() && !chains) {
      return firstNumber(entry.result(), returned, "returns %s %s")
          .map(it -> it.equals("returns size 0") ? "returns empty" : it)
          .or(() -> pointer(entry.result(), returned))
          .or(() -> Optional.of("returns a result"));
    }
    Set<String> written =
        entry.effects().written().stream().map(CallEffects::stem).collect(Collectors.toSet());
    List<CppEntry.View> views =
        entry.unit().arguments().stream()
            .flatMap(
                each ->
                    each instanceof CppArgument.Instance it ? it.views().stream() : Stream.empty())
            .filter(view -> written.contains(stem(String.join("", view.names()))))
            .toList();
    return firstNumber(views, returned, "leaves %s at %s")
        .or(() -> stubCalled(entry))
        .or(
            () ->
                entry.effects().written().stream()
                    .filter(
                        _ ->
                            source.decisions().stream()
                                .noneMatch(it -> it.function().equals(unit.name())))
                    .filter(_ -> entry.unit().hasReceiver())
                    .sorted()
                    .findFirst()
                    .map("updates "::concat))
        .or(() -> changedArgument(entry, returned).filter(_ -> !entry.unit().hasReceiver()));
  }

  private Optional<String> pointer(List<CppEntry.View> views, ObjectValue returned) {
    return views.stream()
        .filter(view -> view.path().equals(new NotNull(CppEntry.View.WHOLE)))
        .findFirst()
        .map(view -> returned.bits(member(view.member()).offsetBits(), 1))
        .map(set -> set == 0 ? "returns NULL" : "returns pointer");
  }

  /** What a member and its getter have in common: {@code count} for {@code m_count}. */
  private static String stem(String name) {
    return name.replaceAll("^(m_|get_?|is_?)?|\\W|_", "").toLowerCase(Locale.ROOT);
  }

  private Optional<String> firstNumber(
      List<CppEntry.View> views, ObjectValue returned, String format) {
    for (CppEntry.View view : views) {
      CType.Field field = member(view.member());
      String name = String.join(".", view.names());
      Optional<String> value =
          returns(
              field.type(),
              returned,
              field.offsetBits() / Byte.SIZE,
              new ValueSpelling(source.constants(), ValueSlot.NONE, field.type()));
      if (view.guard().isEmpty() && name.matches("[\\w.]+") && value.isPresent()) {
        return Optional.of(format.formatted(name, value.get().replaceFirst("^returns ", "")));
      }
    }
    return Optional.empty();
  }

  /** What a function leaves in an argument of a class type, such as the size of a vector. */
  private Optional<String> changedArgument(CppEntry entry, ObjectValue returned) {
    return entry.unit().arguments().stream()
        .flatMap(each -> each instanceof CppArgument.Instance it ? Stream.of(it) : Stream.empty())
        .flatMap(
            it -> firstNumber(it.views(), returned, "leaves " + it.name() + " %s at %s").stream())
        .findFirst();
  }

  /** The run also counts the calls of the set-up. Commands say more than queries. */
  private Optional<String> stubCalled(CppEntry entry) {
    return run.stubCalls().entrySet().stream()
        .filter(calls -> calls.getValue() > 0 && calls.getKey().startsWith(CppStub.PREFIX))
        .flatMap(calls -> source.function(calls.getKey()).stream())
        .filter(stub -> !stub.name().matches(".*destroy_.*|(.*[._])?(\\w+)_\\2(_\\d+)?"))
        .filter(stub -> !CppStub.isDebugOutput(stub.name(), unit.name()))
        .sorted(Comparator.comparing(stub -> !(stub.type().result() instanceof CType.Void)))
        .flatMap(stub -> callee(entry, stub.name()).stream())
        .findFirst()
        .map(name -> "calls " + name);
  }

  /** The name by which the unit calls a stub, if it may do so. */
  static Optional<String> callee(CppEntry entry, String symbol) {
    return entry.effects().callees().stream()
        .filter(name -> name.matches("_*[A-Za-z]\\w*"))
        .filter(name -> symbol.matches(".*[._]%s(_\\d+)?".formatted(name.replaceFirst("^_+", ""))))
        .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
  }

  private Optional<String> lastPreparation(CppEntry entry) {
    if (!entry.unit().hasReceiver()
        || !(entry.unit().arguments().getFirst() instanceof CppArgument.Instance object)) {
      return Optional.empty();
    }
    return object.recipes().getFirst().preparation().reversed().stream()
        .filter(CppArgument.Step::isEarlier)
        .flatMap(step -> new SelectedCalls(entry, inputs).call(step).stream())
        .findFirst()
        .map(CppCall::callee);
  }
}
