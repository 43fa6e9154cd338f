package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.jspecify.annotations.NullMarked;

/** JTExpert's instance generator: uniform values with seeding, and means chosen by their cost. */
@NullMarked
public final class JtExpertChoices implements Choices {
  private static final double INITIAL_COMPLEXITY = 20;
  private static final double FAILURE_PENALTY = 10 * INITIAL_COMPLEXITY;
  private static final double NOT_INSTANTIABLE_PENALTY = 1e6;
  private static final double NULL_RATE = 0.05;
  private static final double LOW_SEEDING_RATE = 0.05;
  private static final double HIGH_SEEDING_RATE = 0.2;
  private static final int MANY_CONSTANTS = 10;
  private static final int MAX_LENGTH = 5;
  private static final int MAX_STRING_LENGTH = 12;

  private final Catalog catalog;
  private final Set<Component> components;
  private final RandomGenerator random;
  private LongSupplier integers;
  private final Map<Class<?>, List<Object>> constants = new HashMap<>();
  private final Map<Operation, Double> penalties = new HashMap<>();
  private final Map<Operation, Double> diversityCosts = new HashMap<>();

  public JtExpertChoices(Catalog catalog, Set<Component> components, RandomGenerator random) {
    this.catalog = catalog;
    this.components = components;
    this.random = random;
    this.integers = random::nextLong;
    catalog
        .unit()
        .constants()
        .forEach(
            each -> constants.computeIfAbsent(each.getClass(), _ -> new ArrayList<>()).add(each));
  }

  /** Without constants, and with integers up to a magnitude. */
  static JtExpertChoices uniform(Catalog catalog, int bound, RandomGenerator random) {
    JtExpertChoices choices = new JtExpertChoices(catalog, Set.of(), random);
    choices.constants.clear();
    choices.integers = () -> random.nextInt(-bound, bound + 1);
    return choices;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public Object literal(Class<?> type) {
    Class<?> box = JdkTypes.boxed(type);
    if (box == Boolean.class) {
      return random.nextBoolean();
    }
    // Class files hold the constants of the narrow types as ints.
    boolean narrow = box == Character.class || box == Byte.class || box == Short.class;
    List<Object> seeds = constants.getOrDefault(narrow ? Integer.class : box, List.of());
    if (!seeds.isEmpty() && chance(seedingRate(seeds.size()))) {
      Object seed = any(seeds);
      return seed instanceof Number number ? Numbers.as(box, number) : seed;
    }
    if (box == String.class) {
      return random
          .ints(random.nextInt(MAX_STRING_LENGTH + 1), ' ', '~' + 1)
          .mapToObj(Character::toString)
          .collect(Collectors.joining());
    }
    return box == Double.class
        ? (Object) Double.longBitsToDouble(random.nextLong())
        : box == Float.class
            ? (Object) Float.intBitsToFloat(random.nextInt())
            : Numbers.as(box, integers.getAsLong());
  }

  double seedingRate(int occurrences) {
    boolean variable =
        components.contains(Component.SEEDING) && components.contains(Component.SEEDING_RATE);
    return variable && occurrences < MANY_CONSTANTS ? LOW_SEEDING_RATE : HIGH_SEEDING_RATE;
  }

  @Override
  public boolean passesNull() {
    return components.contains(Component.SEEDING) && chance(NULL_RATE);
  }

  @Override
  public int length() {
    return random.nextInt(MAX_LENGTH + 1);
  }

  @Override
  public boolean reuses() {
    return false;
  }

  @Override
  public Class<?> anyClass() {
    return any(
        List.of(
            Integer.class,
            String.class,
            catalog.visibility().allows(catalog.top()) ? catalog.top() : Object.class));
  }

  @Override
  public Optional<Operation> means(Class<?> type, List<Operation> means, int depth) {
    List<Operation> real =
        means.stream()
            .filter(
                each -> each.kind() != Messages.Kind.FAKE || catalog.collaborators().includes(type))
            .toList();
    if (real.size() < 2 || !components.contains(Component.DIVERSIFICATION)) {
      return real.isEmpty() ? Optional.empty() : Optional.of(any(real));
    }
    double total = real.stream().mapToDouble(this::cost).sum();
    return Optional.of(weighted(real, each -> total - cost(each)));
  }

  /** The global cost: complexity and diversity cost. */
  double cost(Operation means) {
    return (means.parameters().size() + 1) * INITIAL_COMPLEXITY
        + penalties.getOrDefault(means, 0.0)
        + diversityCosts.getOrDefault(means, 0.0);
  }

  public void succeeded(Operation means) {
    diversityCosts.merge(
        means, penalties.getOrDefault(means, 0.0) + INITIAL_COMPLEXITY, Double::sum);
  }

  public void failed(Operation means) {
    penalties.merge(means, FAILURE_PENALTY, Double::sum);
  }

  @Override
  public void lacksArgument(Operation operation) {
    penalties.merge(operation, NOT_INSTANTIABLE_PENALTY, Double::sum);
  }
}
