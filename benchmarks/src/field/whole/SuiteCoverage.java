package field.whole;

import field.Share;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What the delivered suites of a code base cover.
 *
 * @param branches the covered branches, of all in the main sources
 * @param suites the suites that count, of all that were delivered
 * @param remarks why each of the other suites does not count
 */
@NullMarked
record SuiteCoverage(Share branches, Share suites, List<String> remarks) {}
