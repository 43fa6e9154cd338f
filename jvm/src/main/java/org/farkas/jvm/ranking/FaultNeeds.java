package org.farkas.jvm.ranking;

import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ConcurrentModificationException;
import java.util.IllegalFormatException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.NullCause;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the {@link FaultNeed} of a minimised test. Minimising has removed what it does not need.
 */
@NullMarked
public final class FaultNeeds {
  private static final double EXTREME = 1 << 24;
  private static final Pattern PAST_THE_END =
      Pattern.compile("[iI]ndex:? ([1-9]\\d{0,8})\\D+(length|[sS]ize):? \\1");
  private static final Pattern REJECTION = Pattern.compile("\\w*(Pars|Syntax|Malformed)\\w*");

  private final Catalog catalog;
  private final Findings findings;

  public FaultNeeds(Catalog catalog) {
    this.catalog = catalog;
    this.findings = new Findings(catalog);
  }

  /** Empty if the fault is likely to be a bug. */
  public Optional<FaultNeed> of(Candidate test) {
    if (test.crashes()) {
      return Optional.empty();
    }
    if (findings.isMisuse(test)) {
      return Optional.of(leavesFieldUnset(test) ? FaultNeed.UNSET : FaultNeed.NULL);
    }
    if (steps(test).anyMatch(each -> each.isFake() && givesAnswer(each, test))) {
      return Optional.of(FaultNeed.ANSWER);
    }
    if (numbers(steps(test)).anyMatch(each -> !(Math.abs(each) < EXTREME))) {
      return Optional.of(FaultNeed.EXTREME);
    }
    if (isInternal(test.sequence().steps().getLast())) {
      return Optional.of(FaultNeed.INTERNAL);
    }
    if (steps(test).anyMatch(this::forcesState)) {
      return Optional.of(FaultNeed.STATE);
    }
    return test.thrown()
        .filter(
            each ->
                !isMistakeOfCode(each, test)
                    && !new CheckedInputs(catalog).cause(each, test.sequence().steps().getLast()))
        .map(_ -> FaultNeed.INPUT);
  }

  private static boolean leavesFieldUnset(Candidate test) {
    return !test.sequence().passesNull()
        && test.thrown()
            .flatMap(it -> NullCause.in(it.message()))
            .filter(it -> !it.isResult() && !it.isVariable())
            .isPresent();
  }

  /** Whether the test has spoilt a value before it passes it, such as a stream that it closes. */
  public static boolean spoilsInput(Candidate test) {
    return !test.crashes()
        && steps(test)
            .limit(test.sequence().size() - 1L)
            .map(Step::operation)
            .anyMatch(
                it ->
                    it.kind() == Messages.Kind.SET_FIELD
                        || (it.hasReceiver()
                            && it.owner().getName().matches("java\\.n?io\\..*")
                            && it.name()
                                .matches(
                                    "close|position|limit|flip|skip.*|read.*|asReadOnlyBuffer")));
  }

  /** Whether it has thrown, or returned something other than null that the code uses. */
  private boolean givesAnswer(Step fake, Candidate test) {
    return fake.parts().stream()
            .anyMatch(each -> each.kind() == PartKind.THROW || each.kind() == PartKind.CALL_BACK)
        || test.callsOf(fake)
            .filter(each -> !each.answeredNull())
            .flatMap(each -> fake.operation().fakedMethod(each.method()).stream())
            .anyMatch(
                each ->
                    each.getReturnType() != void.class && !catalog.usage().ignoresResultOf(each));
  }

  /** A class that is not public has no other interface. */
  private static boolean isInternal(Step step) {
    Member member = step.operation().member();
    return member != null
        && !step.isFake()
        && Modifier.isPublic(member.getDeclaringClass().getModifiers())
        && !Modifier.isPublic(member.getModifiers());
  }

  /** Whether it makes or changes an object in a way that other packages cannot. */
  private boolean forcesState(Step step) {
    return isInternal(step)
        || step.operation().kind() == Messages.Kind.SET_FIELD
        || step.parts().stream()
            .anyMatch(
                each ->
                    each.kind() == PartKind.FIELD
                        && !catalog.settables().injectedInto(step.type().raw()).contains(each));
  }

  /** Other exceptions are the usual answer of the JDK or a library to an invalid input. */
  private boolean isMistakeOfCode(Messages.Thrown thrown, Candidate test) {
    Step last = test.sequence().steps().getLast();
    Class<?> type = catalog.find(thrown.type()).orElse(Throwable.class);
    if ((type == StackOverflowError.class || type == ConcurrentModificationException.class)
        && steps(test).anyMatch(FaultNeeds::passesObjectToItself)) {
      return false; // it contains itself, or is changed while it is read
    }
    if (last.operation().declaredExceptions().stream()
        .anyMatch(each -> REJECTION.matcher(each.getSimpleName()).matches())) {
      return true; // it promises another exception for an invalid input
    }
    if (IndexOutOfBoundsException.class.isAssignableFrom(type)) {
      return isOffByOne(thrown, test);
    }
    if (IllegalFormatException.class.isAssignableFrom(type)) {
      return steps(test).flatMap(Step::literals).noneMatch(each -> each.toString().contains("%"));
    }
    return switch (type.getSimpleName()) {
      case "ClassCastException" -> last.operation().name().equals("equals");
      case "ArithmeticException", "AssertionError" ->
          numbers(steps(test)).allMatch(each -> each > 0);
      case "NullPointerException",
          "ConcurrentModificationException",
          "StackOverflowError",
          "UnsupportedOperationException" ->
          true;
      default -> false;
    };
  }

  /** A comparison of an object with itself is always valid. */
  private static boolean passesObjectToItself(Step step) {
    return step.operation().needsObject()
        && !Set.of("equals", "compareTo").contains(step.operation().name())
        && step.arguments().lastIndexOf(step.arguments().getFirst()) > 0;
  }

  /** Whether the code computes an index that is just past the end of something not empty. */
  private boolean isOffByOne(Messages.Thrown thrown, Candidate test) {
    Matcher index = PAST_THE_END.matcher(thrown.message());
    if (!index.matches()) {
      return false;
    }
    Stream<Object> constants =
        thrown.frames().stream()
            .limit(1)
            .flatMap(
                frame ->
                    catalog.unit().methods().stream()
                        .filter(each -> each.lines().contains(frame.line())))
            .map(MethodFacts::constants)
            .flatMap(each -> each.stream());
    Stream<Object> passed =
        steps(test).filter(each -> !each.operation().hasElements()).flatMap(Step::literals);
    return Stream.concat(constants, passed).noneMatch(Integer.valueOf(index.group(1))::equals);
  }

  private static Stream<Step> steps(Candidate test) {
    return test.sequence().steps().stream();
  }

  private static Stream<Double> numbers(Stream<Step> steps) {
    return steps
        .flatMap(Step::literals)
        .filter(Number.class::isInstance)
        .map(each -> ((Number) each).doubleValue());
  }
}
