package org.farkas.testing;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records the tests that pass, so that {@code ./test --all} can resume. A line is {@code +ID} or
 * {@code -ID}. JUnit loads this as a service.
 */
public final class PassedTests implements TestExecutionListener {
  private static final RunLog OF_RUN = RunLog.named("farkas.passed");

  /** The unique IDs of what had passed when this process started. */
  static final Set<String> EARLIER = read(OF_RUN);

  private final RunLog log;
  private final Set<String> unsuccessful = ConcurrentHashMap.newKeySet();

  public PassedTests() {
    this(OF_RUN);
  }

  PassedTests(RunLog log) {
    this.log = log;
  }

  /** A class that fails after its tests takes back their results. */
  static Set<String> read(RunLog log) {
    Set<String> passed = new HashSet<>();
    for (String line : log.lines()) {
      String id = line.substring(1);
      if (line.startsWith("+")) {
        passed.add(id);
      } else {
        passed.removeIf(each -> each.startsWith(id));
      }
    }
    return passed;
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    finished(test.getUniqueId(), result.getStatus() == TestExecutionResult.Status.SUCCESSFUL);
  }

  /** JUnit calls a parameterized test successful even if some of its cases have failed. */
  void finished(String id, boolean successful) {
    if (!successful) {
      unsuccessful.add(id);
      log.append("-" + id);
    } else if (unsuccessful.stream().noneMatch(each -> each.startsWith(id))) {
      log.append("+" + id);
    }
  }
}
