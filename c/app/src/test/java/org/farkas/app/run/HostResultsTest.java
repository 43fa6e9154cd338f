package org.farkas.app.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.junit.jupiter.api.Test;

class HostResultsTest {
  @Test
  void aCrashBelongsToTheTestThatGoogleTestHasStarted() {
    HostResults results =
        new HostResults(ResultSyntax.BRACKETS, List.of("opens", "locks", "closes"));
    List.of("[ RUN      ] Door.opens", "[       OK ] Door.opens (0 ms)", "[ RUN      ] Door.closes")
        .forEach(results::accept);

    assertThat(results.finish(false, Status.FAULT, "the program exited"))
        .extracting(TestOutcome::title, TestOutcome::status)
        .containsExactly(
            tuple("Door.opens", Status.PASSED),
            tuple("Door.closes", Status.FAULT),
            tuple("locks", Status.NOT_RUN));
  }

  @Test
  void aCrashThatTheFrameworkReportsIsNotBlamedOnTheNextTest() {
    HostResults results = new HostResults(ResultSyntax.DURATIONS, List.of("opens", "locks"));
    List.of("door.cpp:16: FATAL ERROR: test case CRASHED: SIGABRT", "0.000 s: opens")
        .forEach(results::accept);

    assertThat(results.finish(false, Status.FAULT, "the program exited"))
        .extracting(TestOutcome::title, TestOutcome::status)
        .containsExactly(tuple("opens", Status.FAULT), tuple("locks", Status.NOT_RUN));
  }
}
