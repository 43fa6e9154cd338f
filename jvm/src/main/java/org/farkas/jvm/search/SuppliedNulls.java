package org.farkas.jvm.search;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Collaborators;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;

/** Decides whether an exception comes from a null that the test passes, or leaves in a field. */
@NullMarked
final class SuppliedNulls {
  private static final Pattern NAMES_NULL = Pattern.compile("(?i)\\bnull\\b");
  private static final Pattern RECEIVER =
      Pattern.compile("^Cannot invoke \"([^\"(]+)\\.[\\w$]+\\(");

  private final Catalog catalog;
  private final NullOrigins origins;

  SuppliedNulls(Catalog catalog) {
    this.catalog = catalog;
    this.origins = new NullOrigins(catalog);
  }

  /** A null of unknown origin counts as the test's. */
  boolean cause(Candidate test, Messages.Thrown thrown) {
    Stream<Class<?>> supplied = Stream.concat(passed(test), answered(test));
    if (thrown.fromNull()) {
      return !origins.isOwn(thrown) || anyFits(supplied, thrown);
    }
    return NAMES_NULL.matcher(thrown.message()).find()
        || (isAssertionOnNull(thrown) && supplied.findAny().isPresent());
  }

  /** Whether the null that the code has used may be a fake's answer or an absent collaborator. */
  boolean mayBeWiring(Candidate test, Messages.Thrown thrown) {
    Stream<Class<?>> collaborators =
        passed(test)
            .filter(each -> catalog.collaborators().roleOf(each) != Collaborators.Role.DATA);
    return thrown.fromNull() && anyFits(Stream.concat(collaborators, answered(test)), thrown);
  }

  /** The types of the arguments, properties and answers that are null. */
  private static Stream<Class<?>> passed(Candidate test) {
    return test.sequence().steps().stream()
        .flatMap(
            step ->
                IntStream.range(0, step.arguments().size())
                    .filter(i -> step.arguments().get(i).equals(Value.NULL))
                    .mapToObj(i -> step.parameters().get(i).raw()));
  }

  /** The result types of the methods of fakes that have returned null. */
  private static Stream<Class<?>> answered(Candidate test) {
    return test.sequence().steps().stream()
        .filter(Step::isFake)
        .flatMap(
            fake ->
                test.callsOf(fake)
                    .filter(FakeCalls::answeredNull)
                    .flatMap(each -> fake.operation().fakedMethod(each.method()).stream()))
        .filter(each -> !each.getReturnType().isPrimitive())
        .map(Method::getReturnType);
  }

  /** Whether a null of one of these types can be the one on which the code has called a method. */
  private boolean anyFits(Stream<Class<?>> types, Messages.Thrown thrown) {
    Matcher receiver = RECEIVER.matcher(thrown.message());
    Optional<Class<?>> named =
        receiver.find()
            ? catalog.find(receiver.group(1).replaceFirst("^String$", "java.lang.String"))
            : Optional.empty();
    Class<?> used = named.orElse(Object.class);
    return types.anyMatch(each -> used.isAssignableFrom(each) || each.isAssignableFrom(used));
  }

  private boolean isAssertionOnNull(Messages.Thrown thrown) {
    return thrown.type().equals(AssertionError.class.getName())
        && thrown.frames().stream()
            .limit(1)
            .anyMatch(
                frame ->
                    catalog.unit().methods().stream()
                        .filter(each -> each.name().equals(frame.method()))
                        .flatMap(each -> Stream.of(each.code().node().instructions.toArray()))
                        .filter(
                            each ->
                                each.getOpcode() == Opcodes.IFNONNULL
                                    || each.getOpcode() == Opcodes.IFNULL)
                        .anyMatch(each -> MethodCode.line(each) == frame.line()));
  }
}
