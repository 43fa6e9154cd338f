package org.farkas.exec.stubs;

import static org.farkas.source.stubs.StubSummary.ABSENT;
import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.exec.library.LengthNames;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** Guesses a summary from the type of a function, its name and the names of its parameters. */
@NullMarked
final class DeclarationSummaries {
  private static final Pattern ALLOCATES =
      Pattern.compile(".*(?<!de)alloc(ate|ator|array)?\\d*( .*)?");
  private static final Pattern ARENA =
      Pattern.compile("(.* )?(pool|arena|heap|mem|memory)( .*)? (get|new|take|push)");
  private static final Pattern ZEROES = Pattern.compile(".*(calloc|zalloc|alloc0|zero).*");
  private static final Pattern RELEASES =
      Pattern.compile("(.* )?(\\w?free|dealloc(ate|ator)?)( .*)?");
  private static final Pattern FAILS =
      Pattern.compile(
          "(.* )?(assert(ion)? ?(fail|failed|failure|called|func|error|abort)( .*)?|panic)");
  private static final Pattern HANDLES_ASSERTION = Pattern.compile("(.* )?assert(ion)?( handler)?");
  private static final Pattern SEARCHES =
      Pattern.compile(".*((str|mem)(n|case|i)?(r?chr|str|mem|pbrk)|\\b(skip|trim|basename)).*");
  private static final Pattern CURSOR =
      Pattern.compile("(.* )?(p|pp|ptr|at|pos|cur|curr|cursor|rp|wp|read|write|head|tail|next)");
  private static final Pattern END = Pattern.compile("end ?(p|ptr)?|rest|tail|next");
  private static final Pattern NO_SIZE =
      Pattern.compile(".*(align|flag|line|type|tag|kind|index|mode).*");

  /** With fewer enumerators, powers of two are no sign of a set of flags. */
  private static final int LEAST_FLAGS = 3;

  private final String name;
  private final CType.Function type;
  private final List<String> parameterNames;
  private final List<Fact> facts = new ArrayList<>();

  private DeclarationSummaries(String name, CType.Function type, List<String> parameterNames) {
    this.name = words(name);
    this.type = type;
    this.parameterNames = parameterNames.stream().map(DeclarationSummaries::words).toList();
  }

  static StubSummary of(FunctionInfo function) {
    DeclarationSummaries guess =
        new DeclarationSummaries(
            function.spelling(),
            function.type(),
            function.parameters().stream().map(FunctionInfo.Parameter::name).toList());
    guess.addCommonFacts();
    guess.addAssertion();
    guess.addDerivedPointers();
    return new StubSummary(guess.facts);
  }

  /** Of the function that a member, variable or parameter of this name points to. */
  static StubSummary ofPointer(String name, CType.Function type) {
    DeclarationSummaries guess = new DeclarationSummaries(name, type, List.of());
    guess.addCommonFacts();
    return new StubSummary(guess.facts);
  }

  /** {@code pvPortMalloc} and {@code pv_port_malloc} become {@code pv port malloc}. */
  private static String words(String identifier) {
    return identifier.replaceAll("(?<=[a-z0-9])(?=[A-Z])|_+", " ").strip().toLowerCase(Locale.ROOT);
  }

  private void addCommonFacts() {
    if (StubAnalysis.isBytePointer(type.result())
        && (ALLOCATES.matcher(name).matches() || ARENA.matcher(name).matches())) {
      addAllocator();
    }
    List<Integer> untyped = parameters(DeclarationSummaries::isUntyped);
    if (RELEASES.matcher(name).matches() && !untyped.isEmpty() && type.parameters().size() <= 3) {
      facts.add(new Releases(untyped.getLast()));
    }
    if (type.result() instanceof CType.Enumeration enumeration) {
      List<Long> values =
          enumeration.constants().stream().map(CType.EnumConstant::value).distinct().toList();
      if (!areFlags(values)) {
        facts.add(new ReturnsOneOf(values));
      }
    }
    parameters(
            each ->
                each instanceof CType.Pointer pointer
                    && !pointer.pointeeConst()
                    && pointer.pointee() instanceof CType.Pointer)
        .forEach(parameter -> facts.add(new WritesOutput(parameter)));
  }

  private void addAllocator() {
    List<Integer> sizes =
        new ArrayList<>(
            parameters(
                each -> each instanceof CType.Int number && number.kind() == CType.IntKind.OTHER));
    sizes.removeIf(
        each ->
            NO_SIZE.matcher(parameterName(each)).matches()
                || parameterName(each).startsWith("old"));
    boolean typed = !isUntyped(type.result());
    if (sizes.isEmpty() || (typed && !LengthNames.isLength(parameterName(sizes.getFirst())))) {
      return;
    }
    boolean product = sizes.size() > 1 && (name.contains("calloc") || name.contains("array"));
    List<Integer> blocks = parameters(type.result()::equals);
    boolean resizes = name.contains("realloc");
    if ((resizes && blocks.isEmpty()) || (sizes.size() > 1 && !product && !resizes)) {
      return;
    }
    facts.add(
        new Allocates(
            product ? sizes.get(1) : sizes.getLast(),
            product ? sizes.getFirst() : ABSENT,
            resizes ? blocks.getLast() : ABSENT,
            ZEROES.matcher(name).matches()));
  }

  private static boolean areFlags(List<Long> values) {
    long bits = values.stream().filter(each -> Long.bitCount(each) == 1).count();
    return bits >= LEAST_FLAGS && !values.contains(3L) && 2 * bits > values.size();
  }

  /** A function that gets the condition, as {@code my_assert(int holds)} does, may return. */
  private void addAssertion() {
    boolean getsCondition =
        !type.parameters().isEmpty()
            && !(type.parameters().getFirst() instanceof CType.Pointer text
                && text.pointeeConst()
                && StubAnalysis.isByte(text.pointee()));
    boolean handler =
        HANDLES_ASSERTION.matcher(name).matches() && !type.parameters().isEmpty() && !getsCondition;
    boolean registers =
        !parameters(
                each ->
                    each instanceof CType.Pointer pointer
                        && pointer.pointee() instanceof CType.Function)
            .isEmpty();
    if (type.result() instanceof CType.Void
        && !registers
        && (handler || FAILS.matcher(name).matches())) {
      facts.add(new FailsAssertion());
    }
  }

  private void addDerivedPointers() {
    List<Integer> buffers = parameters(StubAnalysis::isBytePointer);
    if (!buffers.isEmpty() && SEARCHES.matcher(name).matches()) {
      facts.add(new PointsInto(RESULT, buffers.getFirst()));
    }
    for (int cursor : parameters(StubAnalysis::isCursor)) {
      CType.Pointer bytes =
          (CType.Pointer) ((CType.Pointer) type.parameters().get(cursor)).pointee();
      if (END.matcher(parameterName(cursor)).matches()
          && !buffers.isEmpty()
          && buffers.getFirst() < cursor) {
        facts.add(new PointsInto(cursor, buffers.getFirst()));
      } else if (!isUntyped(bytes)
          && (bytes.pointeeConst() || CURSOR.matcher(parameterName(cursor)).matches())) {
        facts.add(new PointsInto(cursor, cursor));
      }
    }
    for (int structure = RESULT; structure < type.parameters().size(); structure++) {
      addMemberPointers(structure);
    }
  }

  /** A member that is named like a cursor points into the largest array of its type. */
  private void addMemberPointers(int structure) {
    List<CType.Field> members = MemberPointer.members(type, structure);
    for (CType.Field member : members) {
      if (member.type() instanceof CType.Pointer pointer
          && CURSOR.matcher(words(member.name())).matches()) {
        members.stream()
            .filter(
                each ->
                    MemberPointer.isByteArray(each.type())
                        && ((CType.Array) each.type()).element().equals(pointer.pointee()))
            .max(Comparator.comparingLong(each -> each.type().sizeBytes()))
            .ifPresent(
                array -> facts.add(new PointsIntoItself(structure, member.name(), array.name())));
      }
    }
  }

  private List<Integer> parameters(Predicate<CType> wanted) {
    return IntStream.range(0, type.parameters().size())
        .filter(i -> wanted.test(type.parameters().get(i)))
        .boxed()
        .toList();
  }

  private String parameterName(int parameter) {
    return parameter < parameterNames.size() ? parameterNames.get(parameter) : "";
  }

  private static boolean isUntyped(CType type) {
    return type instanceof CType.Pointer pointer
        && pointer.pointee() instanceof CType.Void
        && !pointer.pointeeConst();
  }
}
