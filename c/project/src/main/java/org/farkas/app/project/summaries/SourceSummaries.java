package org.farkas.app.project.summaries;

import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.callees.StubbedCallees;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Global;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.ReturnsRange;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The summaries of a program's stubs, fitted to the types with which the program declares them. */
@NullMarked
public final class SourceSummaries {
  /** How many calls deep a structure's members are followed. */
  private static final int MEMBER_DEPTH = 2;

  private final CallSummaries calls;
  private final Map<String, StubSummary> found = new HashMap<>();

  private SourceSummaries(CallSummaries calls) {
    this.calls = calls;
  }

  /**
   * Derives them, also for the function pointers whose initial value is an allocation function.
   *
   * @param configured what the user says; it comes first
   */
  public static StubSummaries of(
      Program program, StubbedCallees stubbed, StubSummaries configured) {
    SourceSummaries all =
        new SourceSummaries(new CallSummaries(stubbed.graph(), program.module(), configured));
    try {
      stubbed.defined().forEach(name -> program.source().function(name).ifPresent(all::add));
      Set<String> shared =
          program.source().variables().stream()
              .filter(
                  it ->
                      !it.fileLocal()
                          && !it.constant()
                          && !it.foreignConstant()
                          && !it.fromSystemHeader()
                          && it.enclosingFunction().isEmpty())
              .map(VariableInfo::irName)
              .collect(Collectors.toSet());
      if (!shared.isEmpty()) {
        all.found.replaceAll(
            (name, summary) -> summary.orElse(all.calls.variablesSet(name, shared)));
      }
      for (VariableInfo each : program.source().variables()) {
        all.calls.pointers(each.irName()).forEach(pointer -> all.add(each, pointer));
      }
    } catch (RuntimeException | StackOverflowError e) {
      DebugLog.failure("summarising the callees", e); // tests can do without
    }
    all.found.keySet().removeAll(configured.byName().keySet());
    all.found.values().removeIf(StubSummary.NONE::equals);
    DebugLog.log("summaries from the project's source: %s", new TreeMap<>(all.found));
    return configured.orElse(StubSummaries.of(all.found));
  }

  private void add(FunctionInfo function) {
    Stream<Fact> facts =
        calls.of(function.name()).facts().stream()
            .filter(fact -> function.passedAsWritten() || fact instanceof FailsAssertion)
            .flatMap(fact -> fitted(fact, function.type()).stream());
    found.put(
        function.name(), new StubSummary(Stream.concat(facts, selfPointers(function)).toList()));
  }

  private static Optional<Fact> fitted(Fact fact, CType.Function type) {
    CType result = type.result() instanceof CType.Enumeration it ? it.underlying() : type.result();
    boolean signed = result instanceof CType.Int number && number.signed();
    if (fact instanceof ReturnsOneOf(List<Long> values) && !signed) {
      long mask = -1L >>> (Long.SIZE - Byte.SIZE * result.sizeBytes());
      return Optional.of(
          new ReturnsOneOf(values.stream().map(each -> each & mask).sorted().toList()));
    }
    boolean fits =
        switch (fact) {
          // A function that returns another type adds to the size, or fills the block.
          case Allocates _ -> pointee(result) instanceof CType.Void;
          case Releases(int parameter) -> pointee(type, parameter) instanceof CType.Void;
          // Of a structure or a buffer, the analysis has seen only the first element.
          case WritesOutput(int parameter) -> !(pointee(type, parameter) instanceof CType.Record);
          // A store to the first member of a structure looks like one through a cursor.
          case PointsInto(int pointer, int _) ->
              pointer == RESULT || pointee(type, pointer) instanceof CType.Pointer;
          case ReturnsRange _ -> signed && !(type.result() instanceof CType.Enumeration);
          // That the outputs are always written does not mean that no call fails.
          case Succeeds(Success when) -> when != Success.ALWAYS;
          default -> true;
        };
    return fits ? Optional.of(fact) : Optional.empty();
  }

  private static @Nullable CType pointee(CType.Function type, int parameter) {
    return parameter < type.parameters().size() ? pointee(type.parameters().get(parameter)) : null;
  }

  private static @Nullable CType pointee(CType type) {
    return type instanceof CType.Pointer pointer ? pointer.pointee() : null;
  }

  private Stream<Fact> selfPointers(FunctionInfo function) {
    List<Fact> facts = new ArrayList<>();
    Optional<FunctionFlow> code =
        calls.flow(function.name()).filter(_ -> function.passedAsWritten());
    for (FunctionFlow flow : code.stream().toList()) {
      for (int i = RESULT; i < flow.function.parameters().size(); i++) {
        int index = i;
        CType type = i == RESULT ? pointee(function.type().result()) : pointee(function.type(), i);
        if (type instanceof CType.Record record) {
          new PointerFacts(flow, calls)
              .selfPointers(
                  i == RESULT ? flow.results() : List.of(flow.function.parameters().get(i)),
                  MEMBER_DEPTH)
              .forEach(each -> named(each, record, index).ifPresent(facts::add));
        }
      }
    }
    return facts.stream().distinct();
  }

  private static Optional<Fact> named(PointerFacts.SelfPointer found, CType.Record record, int at) {
    return memberAt(record, found.member())
        .flatMap(
            pointer ->
                memberAt(record, found.target())
                    .filter(array -> array.type() instanceof CType.Array)
                    .map(array -> new PointsIntoItself(at, pointer.name(), array.name())));
  }

  private static Optional<CType.Field> memberAt(CType.Record record, long offset) {
    return record.fields().stream()
        .filter(each -> each.offsetBits() <= offset * Byte.SIZE)
        .filter(each -> offset < each.offsetBits() / Byte.SIZE + each.type().sizeBytes())
        .findFirst();
  }

  private void add(VariableInfo variable, Global.Relocation pointer) {
    String name = variable.name();
    CType type = variable.type();
    long offset = pointer.offsetBytes();
    while (type instanceof CType.Record record && memberAt(record, offset).isPresent()) {
      CType.Field member = memberAt(record, offset).orElseThrow();
      name = member.name();
      type = member.type();
      offset -= member.offsetBits() / Byte.SIZE;
    }
    if (pointer.target() instanceof Value.FunctionAddress target
        && pointee(type) instanceof CType.Function function) {
      List<Fact> facts =
          calls.of(target.name()).facts().stream()
              .filter(each -> each instanceof Allocates || each instanceof Releases)
              .flatMap(each -> fitted(each, function).stream())
              .toList();
      found.putIfAbsent(name, new StubSummary(facts));
    }
  }
}
