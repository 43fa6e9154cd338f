package org.farkas.exec.library;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.base.WeakIdentityCache;
import org.farkas.cfg.CallGraph;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.jspecify.annotations.NullMarked;

/**
 * What is known of the results of mathematical functions that Farkas does not compute exactly. The
 * program clamps each result to its range, so every prover and the checker can use it. No real
 * result changes, and NaN passes.
 */
@NullMarked
public final class MathRanges {
  /** The subject of the assumption that a proof names. */
  public static final String SUBJECT = AssumptionTemplate.MATH_RANGES.of().subject();

  private static final double INFINITY = Double.POSITIVE_INFINITY;

  /** The limits of angles are the {@code float} values above pi and pi/2. */
  private static final Map<String, Range> RANGES =
      Stream.of(
              new Range(-1, 1, "sin", "cos", "tanh", "erf"),
              new Range(-(float) (Math.PI / 2), (float) (Math.PI / 2), "asin", "atan"),
              new Range(0, (float) Math.PI, "acos"),
              new Range(-(float) Math.PI, (float) Math.PI, "atan2"),
              new Range(0, INFINITY, "exp", "exp2", "exp10", "hypot", "acosh"),
              new Range(-1, INFINITY, "expm1"),
              new Range(1, INFINITY, "cosh"))
          .flatMap(
              range ->
                  range.functions().stream()
                      .flatMap(name -> Stream.of(name, name + "f"))
                      .map(name -> Map.entry(name, range)))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

  private record Range(double low, double high, List<String> functions) {
    Range(double low, double high, String... functions) {
      this(low, high, List.of(functions));
    }
  }

  private static final WeakIdentityCache<Function, Boolean> CALLS_ANY =
      new WeakIdentityCache<>(function -> function.calls(RANGES::containsKey));

  private MathRanges() {}

  /** The assumption of a unit that runs these functions, if they call any that has a range. */
  public static Optional<Assumption> assumption(Module module, Set<String> functions) {
    CallGraph calls = CallGraph.of(module);
    String ranges =
        functions.stream()
            .flatMap(name -> calls.directCallees(name).stream())
            .filter(functions()::contains)
            .distinct()
            .sorted()
            .flatMap(
                name ->
                    range(module, name).stream()
                        .map(
                            each ->
                                "%s is in [%.8g, %.8g] or NaN"
                                    .formatted(name, each.low(), each.high())))
            .map(text -> text.replaceAll("\\.0+\\b", ""))
            .collect(Collectors.joining("; "));
    return Optional.of(AssumptionTemplate.MATH_RANGES.of(ranges)).filter(_ -> !ranges.isEmpty());
  }

  /** The functions that have a range. */
  public static Set<String> functions() {
    return RANGES.keySet();
  }

  private static Optional<Range> range(Module module, String function) {
    return Optional.ofNullable(RANGES.get(function)).filter(_ -> !module.defines(function));
  }

  /** The program with its results clamped. Blocks and registers keep their numbers. */
  public static Module applied(Module module) {
    if (module.functions().keySet().stream().noneMatch(RANGES::containsKey)) {
      return module;
    }
    SequencedMap<String, Function> functions = new LinkedHashMap<>(module.functions());
    functions.replaceAll(
        (_, function) -> CALLS_ANY.get(function) ? applied(module, function) : function);
    return new Module(functions, module.globals(), module.pointerBytes(), module.littleEndian());
  }

  private static Function applied(Module module, Function function) {
    AtomicInteger registers = new AtomicInteger(function.registerCount());
    List<Block> blocks =
        function.blocks().stream()
            .map(
                block ->
                    block.withInstructions(
                        block.instructions().stream()
                            .flatMap(each -> clamped(module, each, registers).stream())
                            .toList()))
            .toList();
    return function.withBlocks(blocks, registers.get());
  }

  private static List<Instruction> clamped(
      Module module, Instruction instruction, AtomicInteger registers) {
    if (!(instruction instanceof Instruction.Call call
        && call.callee() instanceof Value.FunctionAddress callee
        && range(module, callee.name()).isPresent()
        && call.result().map(Value::type).orElse(null) instanceof Type.Float type)) {
      return List.of(instruction);
    }
    Range range = range(module, callee.name()).orElseThrow();
    Value.Register result = call.result().orElseThrow();
    Value.Register raw = new Value.Register(registers.getAndIncrement(), type, "");
    Value.Register raised = new Value.Register(registers.getAndIncrement(), type, "");
    Value.Register below = new Value.Register(registers.getAndIncrement(), new Type.Int(1), "");
    Value.Register above = new Value.Register(registers.getAndIncrement(), new Type.Int(1), "");
    Value low = constant(type, range.low());
    Value high = constant(type, range.high());
    SourceSpan where = call.where();
    return List.of(
        new Instruction.Call(
            Optional.of(raw),
            callee,
            call.arguments(),
            call.byValueBytes(),
            call.variadic(),
            where),
        new Instruction.FloatCompare(below, Instruction.FloatPredicate.OLT, raw, low, where),
        new Instruction.Select(raised, below, low, raw, where),
        new Instruction.FloatCompare(above, Instruction.FloatPredicate.OGT, raw, high, where),
        new Instruction.Select(result, above, high, raised, where));
  }

  private static Value constant(Type.Float type, double value) {
    String bits =
        type.format().bits() == Float.SIZE
            ? Integer.toUnsignedString(Float.floatToIntBits((float) value))
            : Long.toUnsignedString(Double.doubleToLongBits(value));
    return new Value.FloatConstant(type, new BigInteger(bits));
  }
}
