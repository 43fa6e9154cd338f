package org.farkas.testing;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends the time of each test class, and of each {@link Rotation}, to the file that the property
 * {@code farkas.times} names. {@code scripts/test-times} reads it. JUnit loads this as a service.
 */
public final class TimeRecorder implements TestExecutionListener {
  private final RunLog log = RunLog.named("farkas.times");
  private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos.put(test, System.nanoTime());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Long start = startNanos.remove(test);
    if (start == null) {
      return;
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    Optional<Rotation> rotation = Optional.empty();
    if (test.getSource().orElse(null) instanceof ClassSource source) {
      append(seconds, "CLASS " + Rotation.nameOf(source.getJavaClass()));
      rotation = Rotation.of(source.getJavaClass());
    } else if (test.getSource().orElse(null) instanceof MethodSource source
        && !test.getUniqueIdObject().getLastSegment().getType().startsWith("dynamic")) {
      rotation =
          Rotation.of(source.getJavaClass(), source.getJavaMethod(), test.getUniqueIdObject());
    }
    rotation.ifPresent(
        each -> append(seconds, each.tier() + " " + each.name() + " " + each.remainder()));
  }

  private void append(double seconds, String what) {
    log.append(String.format(Locale.ROOT, "%.2f %s", seconds, what));
  }
}
