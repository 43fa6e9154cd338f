package org.farkas.exec.machine;

import static org.farkas.source.stubs.StubSummary.ABSENT;

import java.util.Optional;
import org.farkas.expr.Term;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.Releases;
import org.jspecify.annotations.NullMarked;

/** Stubs that allocate, free or abort. They use the models of the C library's functions. */
@NullMarked
record StubActions(Execution x, Allocations allocations) {
  /** Makes a call that no test plans. */
  void perform(StubSite site) {
    if (site.summary().has(new FailsAssertion())) {
      x.state.inputState().countCall(site.name());
      throw failedAssertion(site.name());
    }
    site.summary().first(Allocates.class).ifPresent(fact -> allocate(site, fact));
    site.summary()
        .first(Releases.class)
        .ifPresent(fact -> allocations.free(site.argument(fact.parameter())));
    x.state.inputState().countCall(site.name());
  }

  Interruption failedAssertion(String handler) {
    return Interruption.end(
        new PathEnd.Aborted(x.where(), handler + "() is called", PathEnd.AbortCause.ASSERTION));
  }

  private void allocate(StubSite site, Allocates fact) {
    int width = x.program.pointerBits();
    Term size = site.number(x, fact.size(), width);
    Optional<Term> bytes =
        fact.count() == ABSENT
            ? Optional.of(size)
            : allocations.product(site.number(x, fact.count(), width), size);
    if (bytes.isEmpty()) {
      allocations.fail(site.op());
    } else if (fact.old() == ABSENT) {
      allocations.allocate(site.op(), bytes.get(), fact.zeroed());
    } else {
      allocations.reallocate(site.op(), site.argument(fact.old()), bytes.get());
    }
    new ErrorNumber(x).changedBy(site.name());
  }
}
