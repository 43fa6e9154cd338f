package org.farkas.jvm.mutants;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for tests on which a surviving mutant behaves differently. It varies the tests that come
 * closest to infecting a mutant: first only their values, later also their calls.
 */
@NullMarked
public final class MutantSearch {
  private static final int BATCH = 40;
  private static final int ROUNDS_OF_VALUES = 6;
  private static final int MAX_STARTS = 5;
  private static final int MAX_EXTRA_STEPS = 6;

  /** A mutant is given up after this many differences that no assertion could show. */
  private static final int MAX_REFUSALS = 5;

  /** A mutant that many tests infect in vain may be equivalent, so it is run ever more rarely. */
  private static final int FREE_RUNS = 8;

  /** The suite that the search improves. */
  public interface Client {
    /** The mutants that the suite does not kill. */
    BitSet survivors();

    /** The run of a test and of the calls that show its objects. */
    Messages.Run observed(Sequence test);

    /** Offers a test on which a mutant behaves differently. */
    void offer(Sequence test, int mutant);
  }

  /** A test that reaches a mutant, with its distance from infecting it. */
  private record Start(Sequence test, Messages.Comparison closest) {}

  private final MutantRunner runner;
  private final Client client;
  private final Findings findings;
  private final GuidedChoices choices;
  private final Variations variations;
  private final Map<Integer, List<Start>> starts = new TreeMap<>();
  private final Set<Sequence> seen = new HashSet<>();
  private final int[] runs;
  private final int[] refusals;

  public MutantSearch(
      Catalog catalog,
      GuidedChoices choices,
      Findings findings,
      MutantRunner runner,
      Client client) {
    this.runner = runner;
    this.client = client;
    this.findings = findings;
    this.choices = choices;
    this.variations = new Variations(catalog, choices);
    this.runs = new int[runner.mutants().all().size()];
    this.refusals = new int[runs.length];
  }

  /**
   * Searches until the budget or the rounds end. Each round has a variation for each survivor.
   *
   * @param others further tests, which are tried once new values have failed
   */
  public void run(List<Sequence> suite, List<Sequence> others, int rounds) {
    examine(suite, _ -> true);
    for (int round = 0; round < rounds && !runner.budget().exhausted(); round++) {
      if (round == ROUNDS_OF_VALUES) {
        examine(others, _ -> true);
      }
      boolean values = round < ROUNDS_OF_VALUES;
      List<Integer> targets = open().stream().filter(starts::containsKey).boxed().toList();
      for (List<Integer> part : targets.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
        Map<Sequence, Integer> tests = new LinkedHashMap<>();
        BitSet open = open();
        part.stream().filter(open::get).forEach(mutant -> tests.put(vary(mutant, values), mutant));
        examine(
            List.copyOf(tests.keySet()),
            attempt -> attempt.getValue().equals(tests.get(attempt.getKey())));
      }
    }
  }

  private BitSet open() {
    BitSet open = client.survivors();
    open.andNot(runner.abandoned());
    IntStream.range(0, refusals.length)
        .filter(each -> refusals[each] >= MAX_REFUSALS)
        .forEach(open::clear);
    return open;
  }

  private Sequence vary(int mutant, boolean values) {
    int guide = runner.mutants().guide(mutant);
    List<Start> all = starts.getOrDefault(starts.containsKey(guide) ? guide : mutant, List.of());
    Start start = choices.chance(0.4) ? all.getFirst() : choices.any(all);
    Messages.Comparison aim = start.closest();
    if (guide != mutant
        && aim.right() instanceof Number limit
        && (aim.distance() == 0 || choices.chance(0.5))) {
      // The values next to a limit tell it from another limit.
      int step = limit.doubleValue() == 1 ? -1 : 1;
      Number beside =
          limit instanceof Long
              ? (Number) (limit.longValue() + step)
              : (Number) (limit.doubleValue() + step / 2.0);
      aim = new Messages.Comparison(guide, aim.distance(), aim.left(), beside);
    }
    return values
        ? variations.ofValues(start.test(), aim)
        : variations.ofCalls(start.test(), runner.mutants().method(mutant), aim);
  }

  /** Runs tests on the original code, and then on the survivors that they infect. */
  private void examine(List<Sequence> tests, Predicate<Map.Entry<Sequence, Integer>> aimed) {
    for (List<Sequence> part :
        tests.stream()
            .filter(each -> each.size() > 0 && seen.add(each))
            .gather(Gatherers.windowFixed(BATCH))
            .toList()) {
      if (runner.budget().exhausted()) {
        return;
      }
      List<Messages.Run> requests = part.stream().map(client::observed).toList();
      BitSet open = open();
      BitSet observed = (BitSet) open.clone();
      open.stream().map(runner.mutants()::guide).forEach(observed::set);
      List<Messages.Result> originals = runner.originals(requests, observed);
      List<MutantRunner.Attempt> attempts = new ArrayList<>();
      List<Sequence> attempted = new ArrayList<>();
      for (int i = 0; i < part.size(); i++) {
        Messages.Result original = originals.get(i);
        Sequence test = part.get(i).prefix(original.completed() + 1);
        for (Messages.Comparison each :
            findings.isRegular(new Candidate(test, original))
                ? original.comparisons()
                : List.<Messages.Comparison>of()) {
          int mutant = each.edge();
          remember(new Start(test, each));
          if (each.distance() == 0
              && open.get(mutant)
              && (aimed.test(Map.entry(part.get(i), mutant))
                  || choices.chance((double) FREE_RUNS / (1 + 4 * runs[mutant])))) {
            runs[mutant]++;
            attempts.add(new MutantRunner.Attempt(requests.get(i), original, mutant));
            attempted.add(test);
          }
        }
      }
      offer(attempts, attempted);
    }
  }

  /** The closest starts are kept. Among equals, the first stays and the others change. */
  private void remember(Start start) {
    List<Start> all = starts.computeIfAbsent(start.closest().edge(), _ -> new ArrayList<>());
    if (all.isEmpty() || start.test().size() <= all.getFirst().test().size() + MAX_EXTRA_STEPS) {
      all.add(start);
      all.sort(Comparator.comparingDouble(each -> each.closest().distance()));
    }
    if (all.size() > MAX_STARTS) {
      boolean equal = all.get(1).closest().distance() == all.getLast().closest().distance();
      all.remove(equal ? choices.random().nextInt(1, all.size()) : MAX_STARTS);
    }
  }

  /** The shortest tests come first. */
  private void offer(List<MutantRunner.Attempt> attempts, List<Sequence> tests) {
    BitSet shown = runner.differences(attempts);
    for (int i :
        shown.stream()
            .boxed()
            .sorted(Comparator.comparingInt(i -> tests.get(i).weight()))
            .toList()) {
      int mutant = attempts.get(i).mutant();
      if (open().get(mutant) && !runner.budget().exhausted()) {
        client.offer(tests.get(i), mutant);
        refusals[mutant]++;
      }
    }
  }
}
