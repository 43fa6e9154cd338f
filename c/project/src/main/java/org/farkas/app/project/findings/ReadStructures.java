package org.farkas.app.project.findings;

import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.cfg.MemoryWrites;
import org.farkas.ir.Module;
import org.farkas.search.Finding;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.Constructor;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The structures of a finding that are ordinary arguments, and not the state of a module. */
@NullMarked
final class ReadStructures {
  private ReadStructures() {}

  /** The ids of the arguments that the unit only reads, and that no constructor builds. */
  static Set<Integer> of(Finding finding, FunctionInfo unit, SourceModel source, Module module) {
    InputVector inputs = finding.inputs();
    MemoryWrites writes = new MemoryWrites(module);
    Set<CType> built =
        source.functions().stream()
            .flatMap(it -> Constructor.of(it).stream())
            .map(Constructor::type)
            .collect(Collectors.toSet());
    return inputs.layout().objects().stream()
        .filter(it -> it.elementType() instanceof CType.Record && !built.contains(it.elementType()))
        .filter(
            it ->
                it.origin() instanceof InputObject.Parameter
                    || (it.origin() instanceof InputObject.Pointee(int owner, long _)
                        && owner < unit.parameters().size()
                        && (inputs
                                .ownerSlot(it)
                                .filter(slot -> slot.type().pointeeConst())
                                .isPresent()
                            || (unit.passedAsWritten() && !writes.through(unit.name(), owner)))))
        .map(InputObject::id)
        .collect(Collectors.toSet());
  }
}
