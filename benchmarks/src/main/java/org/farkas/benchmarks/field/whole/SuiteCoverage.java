package org.farkas.benchmarks.field.whole;

import java.util.List;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the delivered suites of a code base cover.
 *
 * @param branches the covered branches, of all in the main sources
 * @param suites the suites that count, of all that were delivered
 * @param remarks why each of the other suites does not count
 * @param ofLibraries the branches that the library suites cover alone
 */
@NullMarked
record SuiteCoverage(
    Share branches, Share suites, List<String> remarks, @Nullable Share ofLibraries) {
  SuiteCoverage(Share branches, Share suites, List<String> remarks) {
    this(branches, suites, remarks, null);
  }
}
