package org.farkas.cfg;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Instruction.FloatOperator;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.language.FloatMode;
import org.jspecify.annotations.NullMarked;

/**
 * The floating-point instructions of some functions that may have another result in the real build.
 * An optimiser inlines calls and keeps variables in registers, so a product may be fused with an
 * addition in another statement or function.
 */
@NullMarked
public final class UncertainFloats {
  /** A constant with more decimal digits than these was probably rounded from its literal. */
  private static final int SINGLE_DIGITS = 9;

  private static final int DOUBLE_DIGITS = 17;

  private final FloatMode mode;
  private final Collection<Function> functions;
  private final Set<Instruction> uncertain = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Analyses functions that may call each other. */
  public UncertainFloats(Collection<Function> functions, FloatMode mode) {
    this.mode = mode;
    this.functions = functions;
    switch (mode) {
      case STRICT -> {}
      case FUSED -> addFusedSums();
      case EXTENDED -> addExtendedResults();
    }
  }

  /** Why the result of an instruction may differ, if it may. */
  public Optional<String> reason(Instruction instruction) {
    if (!uncertain.contains(instruction)) {
      return Optional.empty();
    }
    String what =
        mode == FloatMode.FUSED
            ? "may fuse a multiplication with the addition at %s (-ffp-contract=off prevents that)"
            : "may use the x87's excess precision at %s (-msse2 -mfpmath=sse prevent that)";
    return Optional.of("the build's compiler " + what.formatted(instruction.where().fileAndLine()));
  }

  /** The reason of the first such instruction. */
  public Optional<String> firstReason() {
    return uncertain.isEmpty()
        ? Optional.empty()
        : instructions().flatMap(each -> reason(each).stream()).findFirst();
  }

  /** The module in which each such instruction gives any value. */
  public Module havocked(Module module) {
    if (uncertain.isEmpty()) {
      return module;
    }
    SequencedMap<String, Function> all = new LinkedHashMap<>(module.functions());
    for (Function function : functions) {
      if (function.instructions().anyMatch(uncertain::contains)) {
        List<Block> blocks = function.blocks().stream().map(this::havocked).toList();
        all.put(function.name(), function.withBlocks(blocks, function.registerCount()));
      }
    }
    return new Module(all, module.globals(), module.pointerBytes(), module.littleEndian());
  }

  private Block havocked(Block block) {
    return block.withInstructions(
        block.instructions().stream()
            .map(
                each ->
                    uncertain.contains(each)
                        ? new Instruction.Uninitialised(
                            each.defines().orElseThrow(), "", each.where())
                        : each)
            .toList());
  }

  private Stream<Instruction> instructions() {
    return functions.stream().flatMap(Function::instructions);
  }

  private void addFusedSums() {
    boolean productsEscape = functions.stream().anyMatch(UncertainFloats::letsProductEscape);
    for (Function function : functions) {
      Map<Integer, Instruction> definitions = function.definitions();
      function
          .instructions()
          .filter(each -> is(each, FloatOperator.ADD) || is(each, FloatOperator.SUB))
          .filter(
              sum ->
                  Operands.of(sum).stream()
                      .anyMatch(each -> mayBeProduct(each, definitions, productsEscape)))
          .forEach(uncertain::add);
    }
  }

  private static boolean is(Instruction instruction, FloatOperator operator) {
    return instruction instanceof Instruction.FloatBinary it && it.operator() == operator;
  }

  /** Whether a product goes into memory, a call, a result or a choice, where it is not tracked. */
  private static boolean letsProductEscape(Function function) {
    Map<Integer, Instruction> definitions = function.definitions();
    return function.blocks().stream()
        .flatMap(
            block ->
                Operands.of(
                    block.withInstructions(
                        block.instructions().stream().filter(it -> !isArithmetic(it)).toList())))
        .anyMatch(each -> mayBeProduct(each, definitions, false));
  }

  private static boolean isArithmetic(Instruction instruction) {
    return instruction instanceof Instruction.FloatBinary
        || instruction instanceof Instruction.FloatNegate
        || instruction instanceof Instruction.FloatCompare
        || instruction instanceof Instruction.Convert;
  }

  private static boolean mayBeProduct(
      Value value, Map<Integer, Instruction> definitions, boolean productsEscape) {
    if (!(value instanceof Value.Register register)) {
      return false;
    }
    return switch (definitions.get(register.index())) {
      // Compilers turn some divisions by a constant into multiplications.
      case Instruction.FloatBinary it ->
          is(it, FloatOperator.MUL) || (is(it, FloatOperator.DIV) && isPowerOfTwo(it.right()));
      case Instruction.FloatNegate it -> mayBeProduct(it.operand(), definitions, productsEscape);
      case Instruction.Convert it ->
          it.operand().type() instanceof Type.Float
              && it.result().type() instanceof Type.Float
              && mayBeProduct(it.operand(), definitions, productsEscape);
      case null, default -> productsEscape;
    };
  }

  private static boolean isPowerOfTwo(Value value) {
    return number(value)
        .filter(it -> Math.abs(it) == Math.scalb(1.0, Math.getExponent(it)))
        .isPresent();
  }

  /** A value with excess precision may be rounded at any time, also between two comparisons. */
  private void addExtendedResults() {
    boolean rounds =
        instructions()
            .anyMatch(
                each ->
                    rounds(each) || Operands.of(each).stream().anyMatch(this::isRoundedConstant));
    instructions()
        .filter(
            each ->
                rounds
                    && (rounds(each)
                        || each instanceof Instruction.FloatCompare
                        || (each instanceof Instruction.Convert it
                            && isNarrow(it.operand().type()))))
        .forEach(uncertain::add);
  }

  private static boolean rounds(Instruction instruction) {
    return switch (instruction) {
      case Instruction.FloatBinary it -> isNarrow(it.result().type());
      case Instruction.Convert it ->
          isNarrow(it.result().type())
              && it.conversion() != Instruction.Conversion.FLOAT_EXTEND
              && it.conversion() != Instruction.Conversion.BITCAST;
      default -> false;
    };
  }

  private static boolean isNarrow(Type type) {
    return type instanceof Type.Float(Type.Format format) && format != Type.Format.X87;
  }

  private boolean isRoundedConstant(Value value) {
    int digits =
        value.type().equals(new Type.Float(Type.Format.SINGLE)) ? SINGLE_DIGITS : DOUBLE_DIGITS;
    return number(value)
        .filter(Double::isFinite)
        .filter(it -> new BigDecimal(it).stripTrailingZeros().precision() > digits)
        .isPresent();
  }

  private static Optional<Double> number(Value value) {
    if (!(value instanceof Value.FloatConstant constant)) {
      return Optional.empty();
    }
    return switch (constant.type().format()) {
      case SINGLE -> Optional.of((double) Float.intBitsToFloat(constant.bits().intValue()));
      case DOUBLE -> Optional.of(Double.longBitsToDouble(constant.bits().longValue()));
      default -> Optional.empty();
    };
  }
}
