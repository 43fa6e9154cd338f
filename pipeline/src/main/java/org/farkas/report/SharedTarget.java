package org.farkas.report;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A target of a header's template. Each module that tests instances of the template has it.
 *
 * @param template the same in all modules, like {@code identity}
 * @param key in this module
 * @param function the position of the template among the module's functions
 * @param certificates from the module's folder; they prove it infeasible in all instances that the
 *     module tests. Empty if there is no such proof.
 */
@NullMarked
public record SharedTarget(
    String template,
    String identity,
    String key,
    int function,
    List<String> criteria,
    boolean byExistingTests,
    List<String> certificates,
    List<String> assumptions) {}
