package org.farkas.criteria.cover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

class ExactCoverTest {
  private static final int TESTS = 11;

  private static BitSet some(SplittableRandom random) {
    BitSet set = new BitSet();
    random.ints(1 + random.nextInt(4), 0, TESTS).forEach(set::set);
    return set;
  }

  /** Plain requirements, and pairs with up to three options. */
  private static List<Requirement> problem(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Requirement> requirements = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      requirements.add(
          random.nextBoolean()
              ? Requirement.anyOf(some(random))
              : new Requirement(
                  Stream.generate(() -> new Requirement.Option(some(random), some(random)))
                      .limit(1 + random.nextInt(3))
                      .toList()));
    }
    return requirements;
  }

  private static BitSet suite(long members) {
    return BitSet.valueOf(new long[] {members});
  }

  private static boolean meets(BitSet suite, List<Requirement> requirements) {
    return requirements.stream().allMatch(each -> each.metBy(suite));
  }

  @Test
  void findsAsFewTestsAsTryingEverySubset() {
    for (long seed = 0; seed < 300; seed++) {
      List<Requirement> problem = problem(seed);
      int fewest =
          IntStream.range(0, 1 << TESTS)
              .filter(each -> meets(suite(each), problem))
              .map(Integer::bitCount)
              .min()
              .orElseThrow();
      ExactCover.Result result =
          ExactCover.of(TESTS, problem, suite((1 << TESTS) - 1), CountedWork.budget(1_000));
      assertThat(meets(result.tests(), problem)).as("seed %d", seed).isTrue();
      assertThat(result.tests().cardinality()).as("seed %d", seed).isEqualTo(fewest);
      assertThat(result.minimal()).isTrue();
    }
  }

  @Test
  void withoutTimeTheKnownCoverStaysAndIsNotCalledMinimal() {
    BitSet all = suite((1 << TESTS) - 1);
    assertThat(ExactCover.of(TESTS, problem(1), all, CountedWork.budget(0)))
        .isEqualTo(new ExactCover.Result(all, false));
  }
}
