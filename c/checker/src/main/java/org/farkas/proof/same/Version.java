package org.farkas.proof.same;

import java.util.Map;
import java.util.Optional;
import org.farkas.ir.Definition;
import org.farkas.ir.Function;
import org.farkas.ir.Module;
import org.jspecify.annotations.NullMarked;

/** One version of some files, without models of library functions. */
@NullMarked
public record Version(Module module, Map<String, Definition> definitions) {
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
