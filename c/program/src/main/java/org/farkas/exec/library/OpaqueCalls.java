package org.farkas.exec.library;

import java.util.LinkedHashSet;
import java.util.Set;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.cfg.regions.Region;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.SourceModel;

/** What a call may change where proofs over flat memory do not follow it. */
public final class OpaqueCalls {
  /** The variable that holds {@code errno}. */
  public static final String ERROR_NUMBER = "__farkas_error_number";

  private static final Set<String> ENDING =
      Set.of(
          "exit",
          "_exit",
          "_Exit",
          "quick_exit",
          "abort",
          "__assert_fail",
          "__farkas_undefined",
          "llvm.trap",
          "llvm.debugtrap");

  private OpaqueCalls() {}

  /** Whether a run ends in a function of this name, where the program has no body for it. */
  public static boolean endsRun(String name) {
    return ENDING.contains(name);
  }

  /** Whether a function's model knows the environment only as far as tests make it. */
  public static boolean dependsOnEnvironment(String name) {
    return LibraryModels.presumes(name)
        || LibraryModels.treatment(name) == LibraryModels.Treatment.MODELLED_FOR_INPUT;
  }

  /**
   * The regions that may hold anything after a call. A function without source writes only through
   * its arguments and to {@code errno} if that is assumed of it.
   */
  public static Set<Region> changed(
      Module module,
      SourceModel source,
      ForeignCode foreign,
      MemoryRegions regions,
      Activation caller,
      Instruction.Call call) {
    String name = call.calleeName();
    Function function = module.functions().get(name);
    boolean bodiless = !name.isEmpty() && (function == null || function.declaration());
    if (foreign.onlyReads(name)) {
      return Set.of();
    }
    Set<Region> result = new LinkedHashSet<>();
    if (module.globals().containsKey(ERROR_NUMBER)) {
      result.add(new Region.Variable(ERROR_NUMBER));
    }
    if (bodiless && PlainOutput.is(name, call, module) && !foreign.runsAt(name)) {
      return result;
    }
    for (Value argument : call.arguments()) {
      if (argument.type() instanceof Type.Pointer && !(argument instanceof Value.Null)) {
        result.add(regions.of(caller, argument));
      }
    }
    boolean own =
        LibraryModels.treatment(name) == LibraryModels.Treatment.STUB
            && source.function(name).filter(each -> !each.fromSystemHeader()).isPresent();
    boolean computes =
        BuiltInFunctions.contains(name)
            && call.arguments().stream().noneMatch(each -> each.type() instanceof Type.Pointer);
    // New memory may lie where memory lay that was read before.
    boolean mayAllocate =
        call.result().filter(each -> each.type() instanceof Type.Pointer).isPresent();
    if (!bodiless || !(own || computes) || mayAllocate || foreign.runsAt(name)) {
      result.add(Region.ANYWHERE);
    }
    return result;
  }
}
