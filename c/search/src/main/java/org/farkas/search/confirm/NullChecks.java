package org.farkas.search.confirm;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.farkas.search.UnitTask;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the parameters that a function compares with NULL. Its author expects NULL there, so a
 * dereference on another path is a fault and no precondition (D. Engler et al., "Bugs as Deviant
 * Behavior", SOSP 2001).
 */
@NullMarked
public final class NullChecks {
  private NullChecks() {}

  /** Whether a public C function checks the parameter at this position. */
  public static boolean exist(Module module, FunctionInfo function, int position) {
    var body = module.functions().get(function.name());
    if (body == null
        || function.fileLocal()
        || function.cpp().isPresent()
        || !function.passedAsWritten()
        || position >= body.parameters().size()) {
      return false;
    }
    Value parameter = body.parameters().get(position);
    return body.instructions()
        .anyMatch(
            each ->
                each instanceof Instruction.Compare compare
                    && Set.of(parameter, new Value.Null())
                        .equals(new HashSet<>(List.of(compare.left(), compare.right()))));
  }

  /** Whether a fault is the dereference of such a parameter, in the function that checks it. */
  static boolean contradict(UnitTask task, PathEnd.Undefined fault) {
    Optional<FunctionInfo> unit =
        task.source().function(EntryKind.of(task.function().name()).unit());
    if (unit.isEmpty() || fault.kind() != UndefinedKind.NULL_DEREFERENCE) {
      return false;
    }
    List<String> names =
        unit.get().parameters().stream().map(FunctionInfo.Parameter::name).toList();
    int position = fault.guessedSubject().map(names::indexOf).orElse(-1);
    return position >= 0 && exist(task.module(), unit.get(), position);
  }
}
