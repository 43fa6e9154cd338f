package org.farkas.jvm.pool;

import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The recipes of the objects that searches on one class path have built. For each constructor or
 * factory it keeps the shortest recipe, and the latest ones from tests that reached a new goal.
 * Safe for several threads.
 */
@NullMarked
public final class ObjectPool {
  /** A longer recipe would make tests that nobody reads. */
  private static final int MAX_STEPS = 30;

  private static final int MAX_TELLING = 3;

  /** By the class of the object and then by its maker; the shortest recipe comes first. */
  private final Map<Class<?>, Map<Member, List<Recipe>>> recipes = new LinkedHashMap<>();

  /** By type, the longest time that a search for it has had. */
  private final Map<Class<?>, Long> soughtMillis = new HashMap<>();

  /**
   * Adds how a test has built an object. The plain values of the JDK, and fakes, are not kept.
   *
   * @param test only the steps that have returned
   * @param telling whether the test has reached a new goal, so that the object's state may matter
   */
  public void offer(Sequence test, Step made, boolean telling) {
    Class<?> type = made.type().raw();
    Member maker = made.operation().member();
    if (maker == null
        || made.isFake()
        || type.isArray()
        || type.isPrimitive()
        || type.isEnum()
        || JdkTypes.isPlainValue(type)) {
      return;
    }
    Recipe recipe = Recipe.of(test, made);
    if (recipe.steps().size() <= MAX_STEPS
        && recipe.steps().steps().stream().noneMatch(it -> it.operation().isRandom())) {
      add(type, maker, recipe, telling);
    }
  }

  private synchronized void add(Class<?> type, Member maker, Recipe recipe, boolean telling) {
    List<Recipe> known =
        recipes
            .computeIfAbsent(type, _ -> new LinkedHashMap<>())
            .computeIfAbsent(maker, _ -> new ArrayList<>(List.of(recipe)));
    if (recipe.steps().weight() < known.getFirst().steps().weight()) {
      known.set(0, recipe);
    } else if (telling && !known.contains(recipe)) {
      known.add(recipe);
      if (known.size() > 1 + MAX_TELLING) {
        known.remove(1);
      }
    }
  }

  /**
   * The recipes for a type and its subtypes, with the operations of the classes that found them.
   */
  public synchronized List<Recipe> recipesOf(Class<?> type) {
    return recipes.entrySet().stream()
        .filter(it -> type.isAssignableFrom(it.getKey()))
        .flatMap(it -> it.getValue().values().stream())
        .flatMap(List::stream)
        .toList();
  }

  /** Whether a search for a type may start: it must have twice the time of any earlier one. */
  public synchronized boolean claimSearch(Class<?> type, long millis) {
    boolean longer = millis >= 2 * soughtMillis.getOrDefault(type, 0L);
    if (longer) {
      soughtMillis.put(type, millis);
    }
    return longer;
  }
}
