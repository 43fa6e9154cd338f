package org.farkas.app.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.emit.request.EmissionTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestStatesTest {
  @ParameterizedTest
  @CsvSource({"70, 0, 68", "69, 0, 69", "70, 3600000, 70"})
  void onlyALateSuiteGivesUpTestsAndOnlyAFew(int count, long millis, int left) {
    List<EmissionTest> all =
        IntStream.range(0, count)
            .mapToObj(it -> EmissionTest.of("t" + it, "", null, null, List.of()))
            .toList();
    TestStates tests = new TestStates(all);

    boolean changed =
        tests.givesUp(all, Map.of(1, "crashes", 2, "differs"), Budget.ofMillis(millis));

    assertThat(changed).isEqualTo(left < count);
    assertThat(tests.matching(_ -> true)).isEqualTo(all.subList(count - left, count));
  }
}
