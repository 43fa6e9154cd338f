package org.farkas.proof.query;

import java.util.Optional;
import java.util.Set;
import org.farkas.ir.Module;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * A function as the certificate checker takes it.
 *
 * @param variables IR names of the mutable variables with static storage duration that it uses
 * @param precondition a function with the same parameters that does not return 0 for the inputs
 */
@NullMarked
public record Unit(
    Module module,
    SourceModel source,
    FunctionInfo function,
    Set<String> variables,
    ShapeOptions shapes,
    Optional<String> precondition) {}
