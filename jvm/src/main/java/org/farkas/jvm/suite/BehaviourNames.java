package org.farkas.jvm.suite;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.names.Wording;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Snapshots;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Says what the last call of a test does, such as {@code ReturnsEmptyList} or {@code SetsName}. */
@NullMarked
record BehaviourNames(ParameterNames parameters, NamedConstants constants) {
  private static final List<String> COUNTS = List.of("One", "Two", "Three", "Four");

  private static final int MAX_MESSAGE_LENGTH = 32;

  /** The first words of a message, up to a sign or a value. */
  private static final Pattern COMPLAINT = Pattern.compile("[A-Za-z]{2,}( [A-Za-z]{2,}\\b){1,3}");

  /** The main effect, and then those that only tell tests apart. */
  List<String> all(TestCase test) {
    Stream<String> complaint =
        test.run().thrown().stream()
            .filter(_ -> test.checks().stream().anyMatch(it -> it.moment() == Check.Moment.MESSAGE))
            .map(it -> COMPLAINT.matcher(it.message()))
            .filter(Matcher::lookingAt)
            .map(it -> "Throws " + Wording.cut(it.group(), MAX_MESSAGE_LENGTH));
    Stream<String> values =
        test.checks().stream()
            .filter(it -> it.step() >= test.regular())
            .flatMap(
                it ->
                    literal(it)
                        .map(
                            ("Gives "
                                    + property(test, test.sequence().steps().get(it.step()))
                                    + " ")
                                ::concat)
                        .stream());
    return Stream.of(complaint, Stream.of(of(test)), values).flatMap(it -> it).toList();
  }

  private static Optional<String> literal(Check check) {
    return check.expected() instanceof Expected.Literal(Object value, double _)
        ? Words.exact(value).or(() -> Words.special(value))
        : Optional.empty();
  }

  private String of(TestCase test) {
    if (test.run().crashes()) {
      return "CrashesTheJvm";
    }
    if (test.run().thrown().isPresent()) {
      return "Throws" + Words.capital(test.run().thrown().get().type().replaceFirst(".*[.$]", ""));
    }
    Step last = test.last();
    if (last.operation().kind() != Messages.Kind.METHOD) {
      return last.arguments().isEmpty() ? "CreatesDefaultInstance" : "CreatesInstance";
    }
    if (test.comparesHashes()) {
      return "AgreesWithEquals";
    }
    if (test.assertsNothing()) {
      return "DoesNotThrow";
    }
    Optional<Expected> result =
        test.checks().stream()
            .filter(each -> each.step() == test.regular() - 1)
            .map(Check::expected)
            .findFirst();
    boolean fluent =
        last.operation().hasReceiver()
            && result.equals(
                Optional.of(
                    new Expected.Same(
                        test.sequence().indexOf(last.uses().findFirst().orElseThrow()))));
    if (last.type().raw() == void.class || fluent) {
      return effect(test).orElse(fluent ? "ReturnsItself" : "DoesNotThrow");
    }
    return result
        .flatMap(each -> result(each, test))
        .map(each -> "Returns " + each)
        .orElseGet(() -> "Returns" + kind(test));
  }

  /** The calls or changes that the test asserts, or else the first that it rules out. */
  private static Optional<String> effect(TestCase test) {
    List<Check> checks =
        test.checks().stream()
            .filter(each -> each.step() >= test.regular() || each.moment() == Check.Moment.END)
            .toList();
    Function<Check, Step> origin = each -> origin(test, test.sequence().steps().get(each.step()));
    Predicate<Check> call = each -> View.CALLS.is(origin.apply(each));
    Function<Check, String> name =
        each ->
            call.test(each)
                ? Words.capital(View.calledMethod(origin.apply(each)).replaceFirst("\\(.*", ""))
                : property(test, origin.apply(each));
    String verb = test.last().operation().name().matches("set[A-Z].*") ? "Stores" : "Updates";
    Function<Predicate<Check>, List<String>> names =
        wanted -> checks.stream().filter(wanted).map(name).distinct().toList();
    List<String> changed = names.apply(each -> each.changed() && !call.test(each));
    List<String> kept = names.apply(each -> !each.changed() && !call.test(each));
    List<String> called = names.apply(each -> call.test(each) && !each.expected().isDefault());
    if (!called.isEmpty()) {
      return Optional.of("Calls" + joined(called));
    }
    if (changed.size() > 2 && kept.size() == 1) {
      return Optional.of("Keeps" + kept.getFirst());
    }
    if (!changed.isEmpty()) {
      return Optional.of(verb + (changed.size() > 2 ? "State" : joined(changed)));
    }
    return kept.stream()
        .map(each -> "Keeps" + each)
        .findFirst()
        .or(() -> names.apply(call).stream().map(each -> "DoesNotCall" + each).findFirst());
  }

  private static String joined(List<String> names) {
    return names.stream().limit(2).collect(Collectors.joining("And"));
  }

  /** The first observer on the path to a value, or the regular step itself. */
  private static Step origin(TestCase test, Step step) {
    return step.uses()
        .limit(1)
        .filter(id -> test.sequence().indexOf(id) >= test.regular())
        .mapToObj(id -> origin(test, test.sequence().step(id)))
        .findFirst()
        .orElse(step);
  }

  private static String property(TestCase test, Step step) {
    String name = step.operation().name();
    if (test.sequence().indexOf(step.id()) < test.regular()) {
      return Words.type(step.type().raw());
    }
    return View.of(step).isPresent() || name.matches("get|toString|toByteArray|contains\\w*")
        ? "Contents"
        : name.matches("build|create") ? Words.type(step.type().raw()) : Words.property(name);
  }

  private Optional<String> result(Expected result, TestCase test) {
    Step last = test.last();
    return switch (result) {
      case Expected.Literal(Object value, double _) ->
          Optional.ofNullable(value)
              .flatMap(each -> constants.forResult(last.operation(), each))
              .map(each -> Words.capital(each.name()))
              .or(
                  () ->
                      result.isDefault() || value instanceof Boolean
                          ? Words.special(value)
                          : parameter(last, new Value.Literal(value)))
              .or(() -> Words.exact(value))
              .or(() -> Words.special(value));
      case Expected.Text(String _, String text) -> Words.exact(text).or(() -> Words.special(text));
      case Expected.Constant constant -> Optional.of(Words.capital(constant.name()));
      case Expected.Same(int index) -> {
        Step same = test.sequence().steps().get(index);
        yield parameter(last, same.result())
            .or(() -> Optional.of("Same" + Words.type(last.type().raw())));
      }
      default -> result.asSize().flatMap(BehaviourNames::count);
    };
  }

  private Optional<String> parameter(Step call, Value argument) {
    return Optional.of(call.arguments().indexOf(argument))
        .filter(position -> position >= 0 && position == call.arguments().lastIndexOf(argument))
        .flatMap(position -> parameters.of(call.operation(), position))
        .filter(name -> name.length() > 1)
        .map(Words::capital);
  }

  private static Optional<String> count(Expected.Size size) {
    if (size.shape() == Snapshots.Shape.OPTIONAL) {
      return Optional.of(size.size() == 0 ? "Empty" : "Value");
    }
    if (size.size() == 0) {
      return Optional.of(
          "Empty"
              + (size.shape() == Snapshots.Shape.BAG || size.shape() == Snapshots.Shape.ORDERED
                  ? "Collection"
                  : Words.capital(size.shape().name())));
    }
    boolean map = size.shape() == Snapshots.Shape.MAP;
    return Optional.of(size.size())
        .filter(each -> each <= COUNTS.size())
        .map(
            each ->
                COUNTS.get(each - 1)
                    + (each == 1 ? map ? "Entry" : "Element" : map ? "Entries" : "Elements"));
  }

  /** What a getter gets, or the kind of the result. */
  private static String kind(TestCase test) {
    Step last = test.last();
    Class<?> type =
        test.sequence().steps().stream()
            .filter(each -> View.CAST.is(each) && each.arguments().contains(last.result()))
            .findFirst()
            .orElse(last)
            .type()
            .raw();
    if (last.operation().name().matches("get[A-Z]\\w*") && type == last.type().raw()) {
      return Words.property(last.operation().name());
    }
    return type == String.class
        ? "Text"
        : type == Object.class || (JdkTypes.isAtomic(type) && type != char.class)
            ? "Value"
            : Words.type(type);
  }
}
