package org.farkas.jvm.generate;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.pool.Recipe;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Usage;
import org.jspecify.annotations.NullMarked;

/**
 * The random decisions that go into a sequence. JTExpert and the default search differ in these.
 */
@NullMarked
public interface Choices {
  RandomGenerator random();

  /** A value of a primitive type, its box, or {@code String}. */
  Object literal(Class<?> type);

  boolean passesNull();

  /** The number of elements of an array or a container. */
  int length();

  /** Whether an argument is an object that the test has already, if there is one. */
  boolean reuses();

  /** The class of a value for a parameter of type {@code Object}. */
  Class<?> anyClass();

  /**
   * One of the means of instantiation of a type.
   *
   * @param depth how many constructions this one is an argument of
   */
  Optional<Operation> means(Class<?> type, List<Operation> means, int depth);

  /**
   * What the code that the test aims at does with other objects; empty if it sets no properties.
   */
  default Optional<Usage> usage() {
    return Optional.empty();
  }

  /** Whether the test in the making gets objects without gaps, and with matching ids. */
  default boolean isComplete() {
    return false;
  }

  /** At times the contents of a file of {@code --samples}. */
  default Optional<byte[]> sample() {
    return Optional.empty();
  }

  /** At times, some keys that the code looks up in maps. */
  default List<String> mapKeys() {
    return List.of();
  }

  /** A document with the names that the code asks for. */
  default Optional<String> xml() {
    return Optional.empty();
  }

  /** Whether the code that it aims at makes files of names. */
  default boolean opensFiles() {
    return false;
  }

  /** Whether runs have shown that a method of a fake, or a property, needs a value. */
  default boolean isNeeded(Member member) {
    return false;
  }

  /** Whether a setter has computed until its run was ended, as one that hashes a password does. */
  default boolean isTooSlow(Part property) {
    return false;
  }

  /** The constants by which runs have looked something up in a method of a fake. */
  default List<AnswerKey> keysOf(Method method) {
    return List.of();
  }

  /** The steps of an earlier test that made an instance. */
  default Optional<Recipe> known(JavaType type) {
    return Optional.empty();
  }

  /** Reports that an operation has no instance for one of its arguments. */
  default void lacksArgument(Operation operation) {}

  default boolean chance(double probability) {
    return random().nextDouble() < probability;
  }

  default <T> T any(List<T> list) {
    return list.get(random().nextInt(list.size()));
  }

  /** Roulette-wheel selection. */
  default <T> T weighted(List<T> list, ToDoubleFunction<T> weight) {
    double[] weights = list.stream().mapToDouble(weight).toArray();
    double rest = random().nextDouble() * Arrays.stream(weights).sum();
    for (int i = 0; i < weights.length; i++) {
      rest -= weights[i];
      if (rest < 0) {
        return list.get(i);
      }
    }
    return any(list);
  }
}
