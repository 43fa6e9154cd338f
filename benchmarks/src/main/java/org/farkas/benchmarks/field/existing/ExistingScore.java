package org.farkas.benchmarks.field.existing;

import java.util.List;
import java.util.Optional;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;

/**
 * The figures of one code base. A figure is empty if its part was skipped or has failed.
 *
 * @param existing the targets that the project's tests cover, of all targets
 * @param decided those, the targets in a passing suite and the infeasible ones, of all targets
 * @param tests the generated tests, against those of a run without {@code --existing}
 * @param testMicros the time of the instrumented tests, against that of the plain ones
 * @param generatedTests the number of generated tests, with or without a baseline
 * @param seconds the wall time of {@code farkas generate}
 */
@NullMarked
record ExistingScore(
    Share existing,
    Share decided,
    int generatedTests,
    Optional<Share> tests,
    Optional<Share> testMicros,
    Optional<Comparison> comparison,
    double seconds,
    List<String> remarks) {}
