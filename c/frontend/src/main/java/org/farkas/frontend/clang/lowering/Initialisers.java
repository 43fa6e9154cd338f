package org.farkas.frontend.clang.lowering;

import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/** Runs the initialisers of C++ variables, for which the front end has no interpreter. */
@NullMarked
@FunctionalInterface
public interface Initialisers {
  /** Runs none. Reading a variable that an initialiser can reach is then unsupported. */
  Initialisers NONE = (_, _, _) -> Optional.empty();

  /** Returns the variables after a call of the initialiser, or empty if it cannot be run. */
  Optional<SequencedMap<String, Global>> after(Module module, SourceModel source, String function);
}
