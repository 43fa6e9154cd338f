package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.pool.ObjectPool;
import org.farkas.jvm.pool.Recipe;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The objects that a search can copy into a new test: those of its own runs, of the project's
 * tests, and of the module's {@link ObjectPool}.
 */
@NullMarked
public final class KnownObjects {
  private static final int MAX_KNOWN = 40;
  private static final int MAX_KNOWN_STEPS = 10;

  /** A type is hard if so many runs after the first request have built no object of it. */
  private static final int RUNS_UNTIL_HARD = 20;

  private static final double POOL_RATE = 0.12, POOL_RATE_IF_HARD = 0.8;

  private final Catalog catalog;
  private final Choices choices;
  private final Map<Class<?>, List<Recipe>> known = new LinkedHashMap<>();
  private final List<Class<?>> classes = new ArrayList<>();
  private final List<Recipe> ofTests = new ArrayList<>();
  private final Set<Class<?>> built = new HashSet<>();
  private final Map<Class<?>, Long> firstRequests = new HashMap<>();
  private final Set<Class<?>> hard = new HashSet<>();
  private final Map<Class<?>, List<Recipe>> pooled = new HashMap<>();
  private Optional<ObjectPool> pool = Optional.empty();
  private long runs;

  KnownObjects(Catalog catalog, Choices choices) {
    this.catalog = catalog;
    this.choices = choices;
  }

  /** From now on, it gives objects to a pool, and takes those of others. */
  public void share(ObjectPool shared) {
    pool = Optional.of(shared);
  }

  /** Looks again at what others have added to the pool. */
  public void refresh() {
    pooled.clear();
  }

  /** The classes of the objects that runs have built. */
  List<Class<?>> classes() {
    return classes;
  }

  void countRun() {
    runs++;
  }

  /** Notes an object of a test whose steps have all returned. */
  void remember(Sequence test, Step made) {
    built.add(made.type().raw());
    pool.ifPresent(it -> it.offer(test, made, false));
    Sequence steps = construction(test, made);
    if (steps.size() <= MAX_KNOWN_STEPS && isReusable(steps)) {
      List<Recipe> all =
          known.computeIfAbsent(
              made.type().raw(),
              type -> {
                classes.add(type);
                return new ArrayList<>();
              });
      if (all.size() == MAX_KNOWN) {
        all.remove(choices.random().nextInt(MAX_KNOWN));
      }
      all.add(new Recipe(made.id(), steps));
    }
  }

  /** Keeps for the whole search how a sequence from an existing test has made its objects. */
  public void adopt(Sequence test, Messages.Result result) {
    Sequence done = test.prefix(result.completed());
    objects(done, result)
        .map(it -> new Recipe(it.id(), construction(done, it)))
        .filter(it -> isReusable(it.steps()))
        .forEach(ofTests::add);
    publish(test, result);
  }

  /** Gives the pool the objects of a test that has reached a new goal. */
  public void publish(Sequence test, Messages.Result result) {
    Sequence done = test.prefix(result.completed());
    pool.ifPresent(shared -> objects(done, result).forEach(it -> shared.offer(done, it, true)));
  }

  private static Stream<Step> objects(Sequence done, Messages.Result result) {
    return result.present().stream()
        .filter(i -> i < done.size())
        .mapToObj(done.steps()::get)
        .filter(KnownObjects::isObject);
  }

  static boolean isObject(Step step) {
    return step.operation().member() != null
        && !step.operation().isRandom()
        && !JdkTypes.isAtomic(step.type().raw());
  }

  /** How an object was made, with the later calls on it. */
  private static Sequence construction(Sequence test, Step made) {
    return test.retaining(
        each ->
            each.id() == made.id()
                || (each.modifiesReceiver() && each.arguments().getFirst().equals(made.result())));
  }

  /** The answers of a collaborator suit one method only. */
  private boolean isReusable(Sequence construction) {
    return construction.steps().stream()
        .noneMatch(
            each ->
                catalog.fakesData(each.operation())
                    || catalog.collaborators().includes(each.type().raw()));
  }

  /** At times an object of a type; otherwise the test builds a new one. */
  Optional<Recipe> choose(JavaType type) {
    List<Recipe> adopted =
        !ofTests.isEmpty() && choices.chance(0.3) ? fitting(ofTests, type) : List.of();
    if (!adopted.isEmpty()) {
      return Optional.of(choices.any(adopted));
    }
    boolean pools = pool.isPresent() && !JdkTypes.isPlainValue(type.raw());
    double rate = pools ? poolRate(type.raw()) : 0;
    List<Recipe> shared = pools ? fitting(fromPool(type.raw()), type) : List.of();
    if (!shared.isEmpty() && choices.chance(rate)) {
      return Optional.of(choices.weighted(shared, Recipe::merit));
    }
    List<Class<?>> own =
        !choices.isComplete() && choices.chance(0.4)
            ? classes.stream().filter(type.raw()::isAssignableFrom).toList()
            : List.of();
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(choices.any(known.getOrDefault(choices.any(own), List.of())))
            .filter(it -> it.made().type().fits(type));
  }

  private double poolRate(Class<?> type) {
    if (runs - firstRequests.computeIfAbsent(type, _ -> runs) < RUNS_UNTIL_HARD) {
      return catalog.meansOf(type).isEmpty() ? 1 : 0;
    }
    if (built.stream().noneMatch(type::isAssignableFrom)) {
      hard.add(type);
    }
    return hard.contains(type) ? POOL_RATE_IF_HARD : POOL_RATE;
  }

  /** The recipes of the pool that the tests of this class can write. */
  public List<Recipe> fromPool(Class<?> type) {
    return pooled.computeIfAbsent(
        type,
        _ ->
            pool.stream()
                .flatMap(it -> it.recipesOf(type).stream())
                .sorted(Comparator.comparingDouble(it -> -it.merit()))
                .flatMap(it -> it.in(catalog).stream())
                .limit(MAX_KNOWN)
                .toList());
  }

  private static List<Recipe> fitting(List<Recipe> recipes, JavaType type) {
    return recipes.stream().filter(it -> it.made().type().fits(type)).toList();
  }
}
