package org.farkas.criteria;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Chooses few tests that together do what all do: greedy cover (most new obligations first, then
 * the cheaper test, then the older one), then each chosen test, the latest first, is dropped if the
 * others do without it. Greedy alone is within ln(n) + 1 of the optimum (Chvátal 1979); dropping
 * removes what later choices made superfluous. Deterministic.
 */
public final class SuiteMinimiser {
  private SuiteMinimiser() {}

  /**
   * A test as the minimiser sees it.
   *
   * @param test its number
   * @param obligations what it fulfils, as numbers
   * @param cost the smaller the better among equals: size of its inputs, duration
   */
  public record Offer(int test, List<Integer> obligations, long cost) {
    public Offer(int test, BitSet obligations, long cost) {
      this(test, obligations.stream().boxed().toList(), cost);
    }
  }

  /** An offer with the gain that it had when it was last looked at; gains only fall. */
  private record Ranked(Offer offer, int gain) {}

  /** The tests to keep, in order of number. */
  public static List<Integer> minimise(List<Offer> offers) {
    List<Offer> chosen = dropSuperfluous(cover(offers));
    return chosen.stream().map(Offer::test).sorted().toList();
  }

  private static List<Offer> cover(List<Offer> offers) {
    PriorityQueue<Ranked> rest =
        new PriorityQueue<>(
            Comparator.comparingInt((Ranked each) -> -each.gain())
                .thenComparingLong(each -> each.offer().cost())
                .thenComparingInt(each -> each.offer().test()));
    offers.forEach(offer -> rest.add(new Ranked(offer, offer.obligations().size())));
    BitSet done = new BitSet();
    List<Offer> chosen = new ArrayList<>();
    while (!rest.isEmpty() && rest.element().gain() > 0) {
      Ranked best = rest.remove();
      List<Integer> obligations = best.offer().obligations();
      int gain = (int) obligations.stream().filter(each -> !done.get(each)).count();
      if (gain == best.gain()) {
        chosen.add(best.offer());
        obligations.forEach(done::set);
      } else {
        rest.add(new Ranked(best.offer(), gain));
      }
    }
    return chosen;
  }

  private static List<Offer> dropSuperfluous(List<Offer> chosen) {
    Map<Integer, Integer> fulfilling = new HashMap<>();
    chosen.forEach(
        offer -> offer.obligations().forEach(each -> fulfilling.merge(each, 1, Integer::sum)));
    List<Offer> kept = new ArrayList<>();
    for (Offer candidate : chosen.reversed()) {
      if (candidate.obligations().stream().allMatch(each -> fulfilling.get(each) > 1)) {
        candidate.obligations().forEach(each -> fulfilling.merge(each, -1, Integer::sum));
      } else {
        kept.add(candidate);
      }
    }
    return kept;
  }
}
