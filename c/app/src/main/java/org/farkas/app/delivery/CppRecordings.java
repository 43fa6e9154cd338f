package org.farkas.app.delivery;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.emit.cpp.CppTestBody;
import org.farkas.emit.cpp.TestRecorder;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.request.EmissionTest;
import org.farkas.replay.run.NativeReplay;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * The recordings of one file's tests. They show what the tests can observe, and notice leaks and
 * undefined behaviour. Most tests are part of several drafts, and are recorded once.
 */
@NullMarked
public final class CppRecordings {
  private final Supplier<NativeReplay> runners;
  private final Map<InputVector, CppRecording> known = new ConcurrentHashMap<>();

  public CppRecordings(Supplier<NativeReplay> runners) {
    this.runners = runners;
  }

  CppRecording of(EmissionTest test) {
    return known.getOrDefault(test.inputs(), CppRecording.NONE);
  }

  /** Records those of some tests that are new. */
  void record(List<CppTestBody> tests) {
    List<CppTestBody> due =
        tests.stream().filter(each -> !known.containsKey(each.test().inputs())).toList();
    if (due.isEmpty()) {
      return;
    }
    try (NativeReplay runner = runners.get()) {
      TestRecorder recorder = new TestRecorder(runner.recorder());
      due.forEach(each -> known.put(each.test().inputs(), record(each, recorder)));
    }
    DebugLog.log(
        "recorded %d tests, %d of them to their end",
        due.size(), due.stream().filter(each -> of(each.test()).complete()).count());
  }

  /** A getter may write anywhere, also into the log. */
  private static CppRecording record(CppTestBody test, TestRecorder recorder) {
    Deadline.check();
    try {
      return recorder.record(test);
    } catch (RuntimeException e) {
      DebugLog.failure("a test cannot be recorded", e);
      return CppRecording.NONE;
    }
  }

  /** Takes the recorded values from a test that fails with them; returns whether it had any. */
  boolean weaken(EmissionTest test, String reason) {
    CppRecording recording = of(test);
    if (recording.complete()) {
      DebugLog.log("test %s loses its recorded checks: %s", test.id(), reason);
      known.put(test.inputs(), recording.withoutValues());
    }
    return recording.complete();
  }
}
