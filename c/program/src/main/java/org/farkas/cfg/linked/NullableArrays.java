package org.farkas.cfg.linked;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.NotNull;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the array parameters that a function or its callees compare with NULL. C does not forbid
 * NULL for {@code T a[16]}, but tests pass it only to code that expects it.
 */
@NullMarked
public final class NullableArrays {
  private final Module module;

  private NullableArrays(Module module) {
    this.module = module;
  }

  /** The same file with those parameters marked. */
  public static SourceModel marked(SourceModel model, Module module) {
    NullableArrays arrays = new NullableArrays(module);
    return model
        .withFunctions(model.functions().stream().map(arrays::marked).toList())
        .withSequences(model.sequences().stream().map(arrays::marked).toList());
  }

  private FunctionInfo marked(FunctionInfo info) {
    Function function = module.functions().get(info.name());
    if (function == null || function.declaration()) {
      return info;
    }
    List<FunctionInfo.Parameter> parameters = new ArrayList<>(info.parameters());
    for (Value.Register register : function.parameters()) {
      int index =
          info.passedAsWritten()
              ? register.index()
              : parameters.stream()
                  .map(FunctionInfo.Parameter::name)
                  .toList()
                  .indexOf(register.name());
      if (index >= 0
          && index < parameters.size()
          && parameters.get(index).declaredType() instanceof CType.Array array
          && !NotNull.parameters(function).contains(register.name())
          && isTested(function, register, new HashSet<>())) {
        FunctionInfo.Parameter old = parameters.get(index);
        parameters.set(
            index, new FunctionInfo.Parameter(old.name(), array, old.variableRows(), true));
      }
    }
    return info.withParameters(parameters);
  }

  private boolean isTested(Function function, Value.Register pointer, Set<String> seen) {
    if (!seen.add(function.name() + "%" + pointer.index())) {
      return false;
    }
    for (Block block : function.blocks()) {
      for (Block.Phi phi : block.phis()) {
        if (phi.incoming().containsValue(pointer) && isTested(function, phi.result(), seen)) {
          return true;
        }
      }
      if (block.instructions().stream().anyMatch(each -> tests(each, pointer, seen))) {
        return true;
      }
    }
    return false;
  }

  private boolean tests(Instruction instruction, Value.Register pointer, Set<String> seen) {
    if (instruction instanceof Instruction.Compare compare) {
      List<Value> sides = List.of(compare.left(), compare.right());
      return sides.contains(pointer) && sides.stream().anyMatch(Value.Null.class::isInstance);
    }
    if (instruction instanceof Instruction.Call call
        && call.callee() instanceof Value.FunctionAddress(String name)
        && module.functions().containsKey(name)) {
      Function callee = Objects.requireNonNull(module.functions().get(name));
      int index = call.arguments().indexOf(pointer);
      return index >= 0
          && index < callee.parameters().size()
          && isTested(callee, callee.parameters().get(index), seen);
    }
    return false;
  }
}
