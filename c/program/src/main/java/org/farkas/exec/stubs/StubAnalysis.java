package org.farkas.exec.stubs;

import static org.farkas.source.stubs.StubSummary.ABSENT;
import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.exec.library.LibraryModels;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.NeverNull;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.ReturnsRange;
import org.farkas.source.stubs.StubSummary.SetsErrno;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** Finds the summaries of all stubs of a program. */
@NullMarked
public final class StubAnalysis {
  private StubAnalysis() {}

  /**
   * The summaries by the names of the stubs. They hold only facts that fit the stubs' types.
   *
   * @param given what the project's source and its configuration say; it comes first
   * @param text the preprocessed file
   */
  public static StubSummaries of(SourceModel source, StubSummaries given, String text) {
    Map<String, StubSummary> all = new HashMap<>(PointerSummaries.of(source, given));
    StubSummaries attributes = AttributeSummaries.of(source, text);
    for (FunctionInfo function : source.functions()) {
      if (!isStub(source, function)) {
        continue;
      }
      StubSummary guessed = DeclarationSummaries.of(function);
      if (function.fromSystemHeader()) {
        // The emitted allocation wrappers have the names of the library's allocators.
        guessed = PosixSummaries.of(function).orElse(guessed.acts() ? StubSummary.NONE : guessed);
      }
      all.put(
          function.name(),
          combined(
              function.type(),
              source.pointerBytes(),
              List.of(given.of(function.name()), attributes.of(function.name()), guessed)));
    }
    all.values().removeIf(StubSummary.NONE::equals);
    return StubSummaries.of(all);
  }

  private static boolean isStub(SourceModel source, FunctionInfo function) {
    LibraryModels.Treatment treatment = LibraryModels.treatment(function.name());
    return !function.defined()
        && !source.otherFunctions().contains(function.name())
        && (treatment == LibraryModels.Treatment.STUB
            || treatment == LibraryModels.Treatment.MODELLED_FOR_INPUT);
  }

  /** The facts of several summaries that fit a type; the earlier summaries come first. */
  static StubSummary combined(CType.Function type, int pointerBytes, List<StubSummary> summaries) {
    StubSummary all =
        summaries.stream()
            .map(
                each ->
                    new StubSummary(
                        each.facts().stream()
                            .filter(fact -> fits(fact, type, pointerBytes))
                            .toList()))
            .reduce(StubSummary.NONE, StubSummary::orElse);
    return Stream.of(Allocates.class, Releases.class, FailsAssertion.class)
        .<Fact>flatMap(all::all)
        .findFirst()
        .map(
            action ->
                action instanceof Allocates && all.has(new NeverNull())
                    ? StubSummary.of(action, new NeverNull())
                    : StubSummary.of(action))
        .orElse(all);
  }

  private static boolean fits(Fact fact, CType.Function type, int pointerBytes) {
    Predicate<CType> size = each -> each instanceof CType.Int && each.sizeBytes() <= pointerBytes;
    Predicate<CType> pointer = CType.Pointer.class::isInstance;
    boolean scalars =
        type.prototyped()
            && type.parameters().stream()
                .allMatch(
                    each -> isNumber(each) || pointer.test(each) || each instanceof CType.Floating)
            && !(type.result() instanceof CType.Record);
    if (!scalars) {
      // The IR passes structures in other places than the declaration lists them.
      return fact instanceof FailsAssertion
          || (fact instanceof ReturnsOneOf one
              && !one.values().isEmpty()
              && isNumber(type.result()));
    }
    return switch (fact) {
      case Allocates(int bytes, int count, int old, boolean _) ->
          pointer.test(type.result())
              && has(type, bytes, size)
              && (count == ABSENT || has(type, count, size))
              && (old == ABSENT || has(type, old, pointer));
      case Releases(int parameter) ->
          type.result() instanceof CType.Void && has(type, parameter, pointer);
      case NeverNull _ -> pointer.test(type.result());
      case ReturnsOneOf(List<Long> values) ->
          !values.isEmpty()
              && (isNumber(type.result())
                  || (pointer.test(type.result()) && values.equals(List.of(-1L))));
      case ReturnsRange(long _, int most) ->
          isNumber(type.result()) && (most == ABSENT || has(type, most, size));
      case WritesOutput(int parameter) -> has(type, parameter, pointer);
      case OnlyReads(int parameter) -> has(type, parameter, pointer);
      case PointsInto(int to, int buffer) ->
          (to == RESULT
                  ? to != buffer && isBytePointer(type.result())
                  : has(type, to, StubAnalysis::isCursor))
              && (to == buffer || has(type, buffer, StubAnalysis::isBytePointer));
      case PointsIntoItself own -> MemberPointer.of(type, own).isPresent();
      case StubSummary.SetsOnly _, Succeeds _, SetsErrno _, FailsAssertion _ -> true;
    };
  }

  private static boolean has(CType.Function type, int parameter, Predicate<CType> wanted) {
    return parameter >= 0
        && parameter < type.parameters().size()
        && wanted.test(type.parameters().get(parameter));
  }

  static boolean isNumber(CType type) {
    return type.isInteger() && type.sizeBytes() <= Long.BYTES;
  }

  static boolean isByte(CType type) {
    return type instanceof CType.Int && type.sizeBytes() == 1;
  }

  static boolean isBytePointer(CType type) {
    return type instanceof CType.Pointer pointer
        && (isByte(pointer.pointee()) || pointer.pointee() instanceof CType.Void);
  }

  /** Whether a function can write a pointer to bytes through a parameter of this type. */
  static boolean isCursor(CType type) {
    return type instanceof CType.Pointer pointer
        && !pointer.pointeeConst()
        && isBytePointer(pointer.pointee());
  }
}
