package org.farkas.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.TestTemplate;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.UniqueId;

/**
 * Says with which seeds the gate runs a test: those that leave {@code remainder} when divided by
 * {@code period}. The cases of a {@link Sampled} test rotate, and so do the tests of {@link
 * Tier#ALL}, which are divided into shares.
 *
 * @param name {@code class}, {@code class#method} or {@code class#method[case]}
 * @param tier {@link Tier#ALL} for a member of a share, {@link Tier#GATE} for a sampled case
 */
record Rotation(String name, Tier tier, int period, int remainder) {
  /** The remainder of a test that runs with no seed. */
  private static final int NEVER = -1;

  private static final Shares SHARES =
      Shares.read(Modules.ROOT.resolve("core/src/test/resources/test-shares.txt"));

  /** The file that {@code scripts/test-times} writes: the number of shares, and their members. */
  record Shares(int count, Map<String, Integer> byName) {
    static Shares read(Path file) {
      try {
        List<String[]> rows =
            Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", -1))
                .toList();
        return new Shares(
            Integer.parseInt(rows.getFirst()[1]),
            rows.stream()
                .skip(1)
                .collect(Collectors.toMap(row -> row[2], row -> Integer.parseInt(row[0]))));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** A test that was not measured yet gets a share by its hash. */
    Rotation of(String name, int hash) {
      return new Rotation(
          name, Tier.ALL, count, byName.getOrDefault(name, Math.floorMod(hash, count)));
    }
  }

  /** The seed that {@code ./test} passes. */
  static long seed() {
    return Long.getLong("farkas.rotation.seed", 0);
  }

  boolean runsWith(long seed) {
    return Math.floorMod(seed, period) == remainder;
  }

  /** A class of {@link Tier#ALL} rotates as a whole, so that it is set up once. */
  static Optional<Rotation> of(Class<?> test) {
    return isInAll(test)
        ? Optional.of(inAll(test, nameOf(test), nameOf(test).hashCode()))
        : Optional.empty();
  }

  /** Empty for what always runs, and for a parameterized test, whose cases rotate one by one. */
  static Optional<Rotation> of(Class<?> test, Method method, UniqueId id) {
    UniqueId.Segment last = id.getLastSegment();
    boolean isCase = last.getType().equals("test-template-invocation");
    if (isInAll(test) || (!isCase && AnnotationSupport.isAnnotated(method, TestTemplate.class))) {
      return Optional.empty();
    }
    String family = nameOf(test) + "#" + method.getName();
    int number = isCase ? Integer.parseInt(last.getValue().substring("#".length())) : 0;
    String name = isCase ? family + "[" + number + "]" : family;
    // The hash keeps tests with the same cases, such as the frameworks, from choosing the same one.
    int position = (family.hashCode() >>> 8) + number;
    if (isInAll(method)) {
      return Optional.of(inAll(method, name, position));
    }
    return Optional.ofNullable(method.getAnnotation(Sampled.class))
        .map(sampled -> new Rotation(name, Tier.GATE, sampled.every(), position % sampled.every()));
  }

  private static Rotation inAll(AnnotatedElement element, String name, int hash) {
    return element.getAnnotation(InTier.class).rotates()
        ? SHARES.of(name, hash)
        : new Rotation(name, Tier.ALL, 1, NEVER);
  }

  private static boolean isInAll(AnnotatedElement element) {
    InTier declared = element.getAnnotation(InTier.class);
    return declared != null && declared.value() == Tier.ALL;
  }

  static String nameOf(Class<?> test) {
    return test.getName().replaceFirst("^org\\.farkas\\.", "");
  }
}
