package org.farkas.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Method;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Leaves out the tests that are not in the selected {@link Tier}. JUnit loads it as a service.
 *
 * <p>A test's tier is the {@link InTier} of its method, else that of its class, else the highest
 * one among the fixtures that the class extends or calls, directly or through other test code.
 * JUnit's own tags reach only subclasses, and most fixtures are not base classes.
 */
public final class TierFilter implements PostDiscoveryFilter {
  /** A test that calls one of these runs clang or another program, even without a fixture. */
  private static final Set<String> PROGRAM_STARTERS =
      Set.of("ClangEngine", "ClangFrontEnd", "ClangTools", "ProcessBuilder");

  private static final Map<Class<?>, List<Class<?>>> REFERENCES = new ConcurrentHashMap<>();

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (testsAreNamed() || !(test.getSource().orElse(null) instanceof MethodSource source)) {
      return FilterResult.included("not selected by tier");
    }
    Tier tier = tierOf(source.getJavaClass(), source.getJavaMethod());
    // RotationCondition chooses the gate's share of the last tier.
    return FilterResult.includedIf(Tier.selected().includes(tier == Tier.ALL ? Tier.GATE : tier));
  }

  /** Returns whether {@code -Dtest} names the tests of this run. */
  static boolean testsAreNamed() {
    return Boolean.getBoolean("farkas.tier.anyTest");
  }

  static Tier tierOf(Class<?> test, Method method) {
    InTier declared = method.getAnnotation(InTier.class);
    return declared == null ? tierOf(test) : declared.value();
  }

  static Tier tierOf(Class<?> test) {
    InTier own = test.getAnnotation(InTier.class);
    if (own != null) {
      return own.value();
    }
    Tier highest = Tier.FAST;
    for (Class<?> used : usedBy(test)) {
      InTier declared = used.getAnnotation(InTier.class);
      Tier needed = PROGRAM_STARTERS.contains(used.getSimpleName()) ? Tier.GATE : Tier.FAST;
      Tier tier = declared == null ? needed : declared.value();
      highest = highest.includes(tier) ? highest : tier;
    }
    return highest;
  }

  /** Follows references through test code, but not through the product. */
  private static Set<Class<?>> usedBy(Class<?> test) {
    Set<Class<?>> used = new HashSet<>();
    Deque<Class<?>> pending = new ArrayDeque<>(List.of(test));
    while (!pending.isEmpty()) {
      Class<?> next = pending.remove();
      if (used.add(next) && isTestCode(next)) {
        pending.addAll(REFERENCES.computeIfAbsent(next, TierFilter::references));
      }
    }
    return used;
  }

  private static boolean isTestCode(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source != null
        && source.getLocation().getPath().matches(".*(/test-classes/|-tests\\.jar)");
  }

  /** Returns the classes that a class file names. */
  private static List<Class<?>> references(Class<?> type) {
    String file = "/" + type.getName().replace('.', '/') + ".class";
    try (InputStream bytes = Objects.requireNonNull(type.getResourceAsStream(file), file)) {
      List<Class<?>> references = new ArrayList<>();
      for (PoolEntry entry : ClassFile.of().parse(bytes.readAllBytes()).constantPool()) {
        if (entry instanceof ClassEntry named && named.asSymbol().isClassOrInterface()) {
          String name = named.asInternalName().replace('/', '.');
          references.add(Class.forName(name, false, type.getClassLoader()));
        }
      }
      return references;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(type + " refers to a class that is not compiled", e);
    }
  }
}
