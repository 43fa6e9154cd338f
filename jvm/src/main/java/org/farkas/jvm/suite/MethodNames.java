package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.NullCause;
import org.farkas.jvm.names.ConditionWords;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;

/**
 * Names tests after the method, its behaviour and the circumstances, such as {@code
 * withdrawThrowsIllegalArgumentExceptionWhenAmountIsZero}. A cause follows {@code When}: a branch
 * that the call takes, or an argument without which it does not throw. Mere facts about the input
 * follow {@code For}, {@code After} and {@code With}.
 */
@NullMarked
final class MethodNames {
  private static final int MAX_TRAITS = 2;

  /** A second circumstance or a detail is left out if the name would be longer. */
  private static final int MAX_LENGTH = 80;

  private static final String WHEN = "When";

  /** The first words of a message, up to a sign or a value. */
  private static final Pattern COMPLAINT = Pattern.compile("[A-Za-z]{2,}( [A-Za-z]{2,}\\b){1,3}");

  private final Catalog catalog;
  private final ParameterNames parameters;
  private final InputFacts facts;
  private final BehaviourNames behaviours;
  private final ConditionWords conditions;

  /** A test with its circumstances; the first {@code causes} of them explain its exception. */
  private record Named(String subject, String behaviour, List<String> traits, int causes) {}

  MethodNames(Catalog catalog, ParameterNames parameters, NamedConstants constants) {
    this.catalog = catalog;
    this.parameters = parameters;
    this.facts = new InputFacts(catalog, parameters, constants);
    this.behaviours = new BehaviourNames(parameters, constants);
    this.conditions = new ConditionWords(constants);
  }

  /** A different name for each test. */
  List<String> of(List<TestCase> tests) {
    List<Named> all = tests.stream().map(this::named).toList();
    Variables unique = new Variables(Sequence.EMPTY, parameters);
    List<String> names = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      List<Named> siblings = new ArrayList<>(all);
      Named own = siblings.remove(i);
      siblings.removeIf(each -> !each.subject.equals(own.subject));
      names.add(own.subject + own.behaviour + joined(chosen(own, siblings)));
    }
    return IntStream.range(0, all.size())
        .mapToObj(
            i -> {
              List<Named> namesakes =
                  IntStream.range(0, all.size())
                      .filter(j -> j != i && names.get(j).equals(names.get(i)))
                      .mapToObj(all::get)
                      .toList();
              Stream<String> details =
                  all.get(i).traits.stream()
                      .filter(each -> !names.get(i).contains(each.replaceFirst("^(When|For)", "")))
                      .filter(each -> names.get(i).length() + each.length() <= MAX_LENGTH);
              return unique.fresh(names.get(i) + rarest(details, namesakes).orElse(""));
            })
        .toList();
  }

  /** The cause, and then what tells a test apart from those with the same behaviour. */
  private static List<String> chosen(Named own, List<Named> siblings) {
    List<String> chosen = new ArrayList<>(own.traits.subList(0, Math.min(1, own.causes)));
    if (chosen.isEmpty() && !siblings.isEmpty()) {
      rarest(own.traits.stream().filter(each -> each.startsWith(WHEN)), siblings)
          .filter(each -> 2 * count(each, siblings) <= siblings.size())
          .ifPresent(chosen::add);
    }
    List<Named> rivals = new ArrayList<>(siblings);
    rivals.removeIf(
        each -> !each.behaviour.equals(own.behaviour) || !each.traits.containsAll(chosen));
    while (!rivals.isEmpty() && chosen.size() < MAX_TRAITS) {
      int room =
          chosen.isEmpty()
              ? MAX_LENGTH
              : MAX_LENGTH - (own.subject + own.behaviour + joined(chosen)).length();
      Optional<String> trait =
          rarest(
              own.traits.stream()
                  .filter(each -> !InputFacts.isDetail(each) && each.length() <= room),
              rivals);
      if (trait.isEmpty()) {
        break;
      }
      chosen.add(trait.get());
      rivals.removeIf(each -> !each.traits.contains(trait.get()));
    }
    return chosen;
  }

  /** The first of the traits that the fewest others have, if some lack it. */
  private static Optional<String> rarest(Stream<String> traits, List<Named> others) {
    return traits
        .filter(each -> count(each, others) < others.size())
        .min(Comparator.comparingLong(each -> count(each, others)));
  }

  private static long count(String trait, List<Named> others) {
    return others.stream().filter(each -> each.traits.contains(trait)).count();
  }

  private static String joined(List<String> traits) {
    StringBuilder text = new StringBuilder();
    for (String each : traits) {
      String prefix = each.startsWith(WHEN) ? WHEN : InputFacts.FOR;
      text.append(
          each.startsWith(prefix) && text.indexOf(prefix) == 0
              ? "And" + each.substring(prefix.length())
              : each);
    }
    return text.toString();
  }

  private Named named(TestCase test) {
    List<Goal> branches = branches(test);
    List<String> traits = new ArrayList<>();
    test.causes().arguments().stream()
        .sorted()
        .forEach(
            i ->
                InputFacts.special(test, i)
                    .ifPresent(
                        each -> traits.add(WHEN + facts.parameter(test.last(), i) + "Is" + each)));
    Set<Integer> guards = guardsOfThrow(test);
    words(branches.stream().filter(each -> !Collections.disjoint(each.edges(), guards)))
        .forEach(traits::add);
    test.run().thrown().flatMap(MethodNames::nullCause).ifPresent(each -> traits.add(WHEN + each));
    int causes = traits.size();
    // The other branches before an exception would read as its cause.
    words(branches.stream().filter(_ -> causes > 0 || test.run().thrown().isEmpty()))
        .forEach(traits::add);
    complaint(test).ifPresent(each -> traits.add(InputFacts.FOR + each));
    traits.addAll(facts.of(test));
    return new Named(subject(test.last().operation()), behaviours.of(test), traits, causes);
  }

  /** What the JVM names as null in the message of an exception. */
  private static Optional<String> nullCause(Messages.Thrown thrown) {
    return NullCause.in(thrown.message())
        .filter(each -> each.name().matches("\\w{2,}"))
        .map(each -> Words.capital(each.name()) + (each.isResult() ? "ReturnsNull" : "IsNull"));
  }

  /** How the message begins that the test asserts. */
  private static Optional<String> complaint(TestCase test) {
    return test.run()
        .thrown()
        .filter(_ -> test.checks().stream().anyMatch(each -> each.moment() == Check.Moment.MESSAGE))
        .map(each -> COMPLAINT.matcher(each.message()))
        .filter(Matcher::lookingAt)
        .map(
            each ->
                Stream.of(each.group().split(" ", -1))
                    .map(Words::capital)
                    .collect(Collectors.joining()));
  }

  private Stream<String> words(Stream<Goal> branches) {
    return branches.flatMap(each -> conditions.of(each).stream()).map(each -> WHEN + each);
  }

  /**
   * The branches that the last call takes, and whose opposite it never takes, except those that
   * only lead to further conditions. Those of its own method come first, and in a method the later
   * ones.
   */
  private List<Goal> branches(TestCase test) {
    List<MethodFacts> reached = catalog.entryPoints().reachedBy(test.last().operation());
    List<Goal> taken =
        catalog.unit().goals().stream()
            .filter(each -> each.isBranch() && each.probes().intersects(test.causes().probes()))
            .toList();
    return taken.reversed().stream()
        .filter(each -> reached.contains(each.method()))
        .filter(each -> taken.stream().filter(other -> other.site() == each.site()).count() == 1)
        .filter(
            each ->
                taken.stream()
                    .allMatch(later -> Collections.disjoint(later.guards(), each.edges())))
        .sorted(Comparator.comparingInt(each -> reached.indexOf(each.method())))
        .toList();
  }

  /** The edges that lead to the {@code throw} statement that ends a test. */
  private Set<Integer> guardsOfThrow(TestCase test) {
    return catalog.unit().goals().stream()
        .filter(each -> each.kind() == Goal.Kind.THROW && test.run().thrown().isPresent())
        .filter(each -> each.probes().intersects(test.causes().probes()))
        .flatMap(each -> each.guards().stream())
        .collect(Collectors.toSet());
  }

  private String subject(Operation operation) {
    String name =
        operation.name().equals("<init>")
            ? "constructor"
            : operation.name().replaceAll("[^a-zA-Z0-9]", "");
    return operation.owner() == catalog.top() || !catalog.visibility().allows(operation.owner())
        ? name
        : Variables.after(operation.owner()) + Words.capital(name);
  }
}
