package org.farkas.strategy.levelling;

import org.farkas.base.Budget;
import org.farkas.search.UnitTask;
import org.farkas.search.spi.Search;
import org.jspecify.annotations.NullMarked;

/** Levelling, for at most a third of the budget; then the CDG search for what is left. */
@NullMarked
public final class LevellingThenCdg implements Search {
  private final Search levelling;
  private final Search cdg;
  private final Budget levellingBudget;
  private boolean levelled;

  public LevellingThenCdg(UnitTask task, Search levelling, Search cdg) {
    this.levelling = levelling;
    this.cdg = cdg;
    this.levellingBudget = task.budget().slice(task.budget().remainingMillis() / 3);
  }

  @Override
  public boolean advance(Budget budget) {
    if (!levelled) {
      levelled =
          !levelling.advance(budget.slice(levellingBudget.remainingMillis()))
              || levellingBudget.exhausted();
    }
    return !levelled || cdg.advance(budget);
  }

  @Override
  public void explainOpenTargets() {
    cdg.explainOpenTargets();
  }

  @Override
  public long states() {
    return levelling.states() + cdg.states();
  }

  @Override
  public void close() {
    levelling.close();
    cdg.close();
  }
}
