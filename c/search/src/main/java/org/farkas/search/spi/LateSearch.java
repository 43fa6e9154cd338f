package org.farkas.search.spi;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.schedule.RefinementCounts;
import org.farkas.search.StrategyResult;

/**
 * A search that joins when others have had some time: what they decide quickly costs it nothing,
 * not even its preparation.
 */
public final class LateSearch implements Search {
  private final long joinsAfterMillis;

  private final Supplier<Search> opening;
  private Optional<Search> inner = Optional.empty();

  private LateSearch(long joinsAfterMillis, Supplier<Search> opening) {
    this.joinsAfterMillis = joinsAfterMillis;
    this.opening = opening;
  }

  /** Makes searches that join when the others have stalled for so long. */
  public static Factory after(long millis, Factory factory) {
    return (task, confirmer, statistics) ->
        new LateSearch(millis, () -> factory.open(task, confirmer, statistics));
  }

  @Override
  public long joinsAfterMillis() {
    return joinsAfterMillis;
  }

  @Override
  public boolean advance(Budget budget) {
    if (inner.isEmpty()) {
      inner = Optional.of(opening.get());
    }
    return inner.get().advance(budget);
  }

  @Override
  public boolean release() {
    return inner.map(Search::release).orElse(false);
  }

  @Override
  public void answerSideQuestions() {
    inner.ifPresent(Search::answerSideQuestions);
  }

  @Override
  public void explainOpenTargets() {
    inner.ifPresent(Search::explainOpenTargets);
  }

  @Override
  public List<Certificate> completedCertificates() {
    return inner.map(Search::completedCertificates).orElse(List.of());
  }

  @Override
  public List<Certificate> certificates() {
    return inner.map(Search::certificates).orElse(List.of());
  }

  @Override
  public long states() {
    return inner.map(Search::states).orElse(0L);
  }

  @Override
  public long instructions() {
    return inner.map(Search::instructions).orElse(0L);
  }

  @Override
  public Optional<StrategyResult.PathCounts> pathCounts() {
    return inner.flatMap(Search::pathCounts);
  }

  @Override
  public Optional<RefinementCounts> refinement() {
    return inner.flatMap(Search::refinement);
  }

  @Override
  public void close() {
    inner.ifPresent(Search::close);
  }
}
