package org.farkas.jvm.mutants;

import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/**
 * How a suite is strengthened.
 *
 * @param budget starts when it is asked for
 * @param rounds the most variations that are tried for one mutant
 * @param mayCover whether it may cover further targets, which would count for the strategy
 * @param progress is told of a failure
 */
@NullMarked
public record Strengthening(
    Supplier<ClassMutants> mutants,
    Supplier<Budget> budget,
    int rounds,
    boolean mayCover,
    Progress progress) {}
