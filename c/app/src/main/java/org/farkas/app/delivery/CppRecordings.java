package org.farkas.app.delivery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.DebugLog;
import org.farkas.emit.cpp.CppProgram;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.request.EmissionTest;
import org.farkas.replay.trial.CppTrial;
import org.jspecify.annotations.NullMarked;

/**
 * The recordings of one suite's tests. A recording is a build of the tests that prints what they
 * can observe, and that notices leaks and undefined behaviour.
 */
@NullMarked
final class CppRecordings {
  private static final int MOST_FAILED_BUILDS = 3;

  private final CppTrial trial;
  private final Map<String, CppRecording> byId = new HashMap<>();
  private final Set<String> refused = new HashSet<>();
  private int failedBuilds;
  private boolean waiting;

  CppRecordings(CppTrial trial) {
    this.trial = trial;
  }

  CppRecording of(EmissionTest test) {
    return byId.getOrDefault(test.id(), CppRecording.NONE);
  }

  /**
   * Whether a recording should be built now.
   *
   * @param builds whether the suite is known to build; a failure that may be the suite's waits for
   *     that
   */
  boolean isDue(List<EmissionTest> tests, boolean builds) {
    return failedBuilds < MOST_FAILED_BUILDS
        && (builds || !waiting)
        && !tests.stream().map(EmissionTest::id).allMatch(byId::containsKey);
  }

  /**
   * Records these tests of a suite; returns whether that has built. Observers that do not compile
   * are left out the next time.
   */
  boolean record(CppSuite suite, List<EmissionTest> tests) {
    CppProgram recorder = suite.recorder(refused, failedBuilds < MOST_FAILED_BUILDS - 1);
    CppTrial.Recording run = trial.recording(recorder);
    if (run.problem().isPresent()) {
      DebugLog.log("the recording does not build: %s", run.problem().get().reason());
      Set<String> blamed = recorder.file().partsAt(run.problem().get().lines()).keySet();
      Set<String> observers = new HashSet<>(blamed);
      observers.removeAll(suite.plain().file().parts().keySet());
      // The notes on an error in an observer also name the tests that use it.
      waiting = observers.isEmpty();
      refused.addAll(waiting ? blamed : observers);
      failedBuilds++;
      return false;
    }
    Map<Integer, CppRecording> parsed = CppRecording.parse(run.output());
    for (int i = 0; i < tests.size(); i++) {
      byId.putIfAbsent(tests.get(i).id(), parsed.getOrDefault(i + 1, CppRecording.NONE));
    }
    return true;
  }

  /** Takes the recorded values from a test that fails with them; returns whether it had any. */
  boolean weaken(EmissionTest test, String reason) {
    CppRecording recording = of(test);
    if (recording.complete()) {
      DebugLog.log("test %s loses its recorded checks: %s", test.id(), reason);
      byId.put(test.id(), recording.withoutValues());
    }
    return recording.complete();
  }
}
