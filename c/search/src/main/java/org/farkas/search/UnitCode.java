package org.farkas.search;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.base.WeakIdentityCache;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;

/**
 * A unit's code and which inputs are meant: all that decides what its verdicts take for granted.
 *
 * @param function that is run
 * @param functions IR names of all functions that the unit may execute
 * @param variables IR names of the mutable variables with static storage duration that it or its
 *     precondition uses, and names of the memory at fixed addresses
 * @param options what the user fixed about the inputs
 * @param precondition which inputs are meant, if the user says so by a function
 */
public record UnitCode(
    Module module,
    SourceModel source,
    FunctionInfo function,
    Set<String> functions,
    Set<String> variables,
    ShapeOptions options,
    Optional<Precondition> precondition) {
  /** Searches prepare for a function of up to so many instructions within their first slice. */
  private static final long FEW_INSTRUCTIONS = 10_000;

  private static final long INSTRUCTIONS_PER_MILLI = 50;

  private static final int PREPARATIONS_PER_PROOF = 16;

  private static final WeakIdentityCache<Module, Map<String, Long>> LARGE_FUNCTIONS =
      new WeakIdentityCache<>(UnitCode::largeFunctions);
  private static final WeakIdentityCache<Function, Long> SIZES =
      new WeakIdentityCache<>(UnitCode::size);

  /**
   * About how long a search takes to decode the unit's largest function and to build its graphs; 0
   * unless that function is large.
   */
  public long preparationMillis() {
    long largest =
        LARGE_FUNCTIONS.get(module).entrySet().stream()
            .filter(each -> functions.contains(each.getKey()))
            .mapToLong(Map.Entry::getValue)
            .max()
            .orElse(0);
    return largest / INSTRUCTIONS_PER_MILLI;
  }

  /** Whether what is left of a budget pays for a prover, or for a further round of exploring. */
  public boolean affordsProof(Budget budget) {
    return budget.remainingMillis() >= PREPARATIONS_PER_PROOF * preparationMillis();
  }

  private static long size(Function function) {
    long size = 0;
    for (Block block : function.blocks()) {
      size += block.instructions().size() + 1;
    }
    return size;
  }

  private static Map<String, Long> largeFunctions(Module module) {
    Map<String, Long> sizes = new HashMap<>();
    module.functions().forEach((name, function) -> sizes.put(name, SIZES.get(function)));
    sizes.values().removeIf(size -> size <= FEW_INSTRUCTIONS);
    return sizes;
  }

  /** The unit's input objects, with these guesses where nothing else gives a shape. */
  public InputLayout layout(ShapeGuess guess) {
    return RecentLayouts.of(this, guess);
  }

  /** The summaries of the stubs that the unit may call, by name or through a pointer. */
  public StubSummaries stubs() {
    if (source.stubs().byName().isEmpty()) {
      return source.stubs();
    }
    Set<String> called = new HashSet<>(functions);
    functions.stream()
        .map(module.functions()::get)
        .filter(Objects::nonNull)
        .flatMap(each -> each.instructions())
        .forEach(
            each -> {
              if (each instanceof Instruction.Call call
                  && call.callee() instanceof Value.FunctionAddress callee) {
                called.add(callee.name());
              }
            });
    return source
        .stubs()
        .only(
            name ->
                called.contains(name)
                    || source.function(name).map(FunctionInfo::addressTaken).orElse(true));
  }

  /** The same with objects for all members. Checkpoints and fingerprints are stored with it. */
  public InputLayout wholeLayout(ShapeGuess guess) {
    return LayoutBuilder.build(source, function, variables, options, guess);
  }

  /** The same in another module, which defines all that the unit uses. */
  public UnitCode with(Module other) {
    return new UnitCode(other, source, function, functions, variables, options, precondition);
  }

  /** The same with other shapes of the inputs. */
  public UnitCode with(ShapeOptions other) {
    return new UnitCode(module, source, function, functions, variables, other, precondition);
  }
}
