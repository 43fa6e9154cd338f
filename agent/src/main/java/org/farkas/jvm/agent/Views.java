package org.farkas.jvm.agent;

import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.farkas.jvm.agent.fakes.Fake;
import org.farkas.jvm.agent.inputs.TestFiles;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a written test does with a Java expression to look into a value. A candidate calls these
 * methods instead; {@code org.farkas.jvm.oracle.View} has the expressions.
 */
@NullMarked
public final class Views {

  private static final int MAX_ELEMENTS = 100;

  private Views() {}

  /**
   * For each call of a fake's method its only argument, the list of its arguments, or else its
   * name.
   *
   * @param skipped the number of calls that the set-up has made
   */
  public static List<?> calls(Object fake, String method, int skipped)
      throws ReflectiveOperationException {
    return Fake.of(fake).callsOf(method).stream()
        .skip(skipped)
        .<@Nullable Object>map(
            each ->
                switch (each.size()) {
                  case 0 -> method.substring(0, method.indexOf('('));
                  case 1 -> each.getFirst();
                  default -> each;
                })
        .toList();
  }

  /** An argument of one of the {@link #calls} of a method with several parameters. */
  public static @Nullable Object argument(List<? extends List<?>> calls, int call, int position) {
    return calls.get(call).get(position);
  }

  public static @Nullable Object arrayElement(Object array, int index) {
    return Array.get(array, index);
  }

  public static @Nullable Object listElement(List<?> list, int index) {
    return list.get(index);
  }

  public static @Nullable Object mapValue(Map<?, ?> map, @Nullable Object key) {
    return map.get(key);
  }

  public static @Nullable Object onlyElement(Iterable<?> all) {
    return all.iterator().next();
  }

  public static List<?> iterated(Iterable<?> all) {
    return drained(all.iterator());
  }

  public static List<?> listOf(Collection<?> all) {
    return drained(all.iterator());
  }

  public static Set<?> setOf(Set<?> all) {
    return new HashSet<>(listOf(all));
  }

  public static Map<?, ?> mapOf(Map<?, ?> all) {
    return new HashMap<>(all);
  }

  public static List<?> collected(Stream<?> all) {
    return drained(all.iterator());
  }

  public static String fileText(Path file) throws IOException {
    return Files.readString(Optional.of(file).filter(TestFiles::holds).orElseThrow());
  }

  public static @Nullable Object futureValue(Future<?> future)
      throws InterruptedException, ExecutionException {
    return Optional.of(future).filter(Future::isDone).orElseThrow().get();
  }

  public static @Nullable Object joined(CompletableFuture<?> future) {
    return Optional.of(future).filter(Future::isDone).orElseThrow().join();
  }

  public static boolean equalHashes(Object value, Object twin) {
    return value.equals(twin) && value.hashCode() == twin.hashCode();
  }

  public static boolean differentHashes(Object value, Object other) {
    return !value.equals(other) && value.hashCode() != other.hashCode();
  }

  public static Object cast(Object value, String className) throws ClassNotFoundException {
    return Class.forName(className, false, value.getClass().getClassLoader()).cast(value);
  }

  private static List<?> drained(Iterator<?> elements) {
    List<@Nullable Object> all = new ArrayList<>();
    while (elements.hasNext()) {
      all.add(elements.next());
      if (all.size() > MAX_ELEMENTS) {
        throw new IllegalStateException("too many elements");
      }
    }
    return all;
  }
}
