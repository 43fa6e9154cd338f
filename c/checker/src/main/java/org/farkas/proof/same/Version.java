package org.farkas.proof.same;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.UncertainFloats;
import org.farkas.ir.Definition;
import org.farkas.ir.Function;
import org.farkas.ir.Module;
import org.farkas.source.SourceFacts;
import org.jspecify.annotations.NullMarked;

/**
 * One version of some files, without models of library functions.
 *
 * @param facts by the symbols of functions
 * @param floats the instructions whose results may differ in the real build
 */
@NullMarked
public record Version(
    Module module,
    Map<String, Definition> definitions,
    Map<String, SourceFacts> facts,
    UncertainFloats floats) {
  SourceFacts factsOf(String name) {
    return facts.getOrDefault(name, SourceFacts.NONE);
  }

  /** The symbols that a definition names. */
  List<String> uses(String name) {
    Definition definition = definitions.get(name);
    return definition == null ? List.of() : definition.uses();
  }

  boolean is(String name, Definition.Trait trait) {
    Definition definition = definitions.get(name);
    return definition != null && definition.is(trait);
  }

  /** The code that a call is sure to run, if the IR keeps its meaning. */
  Optional<Function> body(String name) {
    return Optional.ofNullable(module.functions().get(name))
        .filter(
            it ->
                !it.declaration()
                    && !is(name, Definition.Trait.REPLACEABLE)
                    && !is(name, Definition.Trait.LOW_LEVEL));
  }
}
