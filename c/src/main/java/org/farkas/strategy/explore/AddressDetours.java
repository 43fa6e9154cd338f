package org.farkas.strategy.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.exec.machine.Alternative;
import org.farkas.model.Assumption;
import org.farkas.search.confirm.AddressRuns;
import org.jspecify.annotations.NullMarked;

/**
 * Sides that lead to no open target, but may give a test: their path has passed a target whose runs
 * so far went on to depend on an address.
 */
@NullMarked
final class AddressDetours {
  /** There may be no such test, and the exploration must still end. */
  private static final int MAX_DETOURS = 64;

  private final AddressRuns runs;
  private final List<Pending> skipped = new ArrayList<>();
  private int taken;

  AddressDetours(AddressRuns runs) {
    this.runs = runs;
  }

  /** Notes a side of the current path that leads to no open target. */
  void skipped(Pending side) {
    skipped.add(side);
  }

  /** The sides that are worth following after all, now that the path has been confirmed. */
  List<Pending> afterPath() {
    List<Pending> wanted = skipped.stream().filter(this::wanted).toList();
    skipped.clear();
    return wanted;
  }

  /** Whether to follow a side that leads to no open target; counts it if so. */
  boolean take(Pending side) {
    boolean wanted = wanted(side);
    taken += wanted ? 1 : 0;
    return wanted;
  }

  private boolean wanted(Pending side) {
    return runs.any()
        && taken < MAX_DETOURS
        && side.alternative()
            .filter(each -> !afterAddress(each) && runs.coveredBy(each.trace()))
            .isPresent();
  }

  private static boolean afterAddress(Alternative side) {
    return isAddress(side.assumption())
        || side.pathCondition().stream().anyMatch(each -> isAddress(each.assumption()));
  }

  private static boolean isAddress(Optional<Assumption> assumption) {
    return assumption.filter(each -> each.kind() == Assumption.Kind.ADDRESS).isPresent();
  }
}
