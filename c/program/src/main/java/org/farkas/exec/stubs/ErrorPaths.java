package org.farkas.exec.stubs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.stubs.StubSummary.Success;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Follows a function from a call with a given result, while that result decides its branches. */
@NullMarked
public final class ErrorPaths {
  private static final int MAX_BLOCKS = 40;
  private static final List<Long> RESULTS = List.of(-1L, 0L, 1L);

  /** By the results that a caller treats as errors. */
  private static final Map<Set<Long>, Success> CONVENTIONS =
      Map.of(
          Set.of(0L), Success.NOT_ZERO,
          Set.of(-1L), Success.NOT_NEGATIVE,
          Set.of(-1L, 1L), Success.ZERO,
          Set.of(-1L, 0L), Success.POSITIVE);

  /** Numbers are sign-extended, and NULL is 0. */
  private final Map<Value, Long> known = new HashMap<>();

  private boolean hasBranched;

  private ErrorPaths() {}

  /** A call whose result is a number or a pointer. */
  public record Site(Function function, Block block, Instruction.Call call) {
    /** What the function returns after this result, if it tests the result and then gives up. */
    public Optional<Long> returnedAfter(long result) {
      return new ErrorPaths().follow(this, result);
    }

    /** The results that mean success, if the caller has an error path for the others. */
    public Optional<Success> convention() {
      Map<Long, Long> returned = new HashMap<>();
      RESULTS.forEach(each -> returnedAfter(each).ifPresent(it -> returned.put(each, it)));
      Predicate<Long> isError = it -> function.result() instanceof Type.Pointer ? it == 0 : it < 0;
      Set<Long> errors =
          returned.keySet().stream()
              .filter(it -> returned.size() < RESULTS.size() || isError.test(returned.get(it)))
              .collect(Collectors.toCollection(HashSet::new));
      // A caller that passes the result on does not give up after a zero.
      if (Objects.equals(returned.get(0L), 0L) && Objects.equals(returned.get(-1L), -1L)) {
        errors.remove(0L);
      }
      return Optional.ofNullable(CONVENTIONS.get(errors));
    }
  }

  /** The calls of a function that have such a result. */
  public static List<Site> sitesIn(Function function) {
    List<Site> sites = new ArrayList<>();
    for (Block block : function.blocks()) {
      for (Instruction each : block.instructions()) {
        if (each instanceof Instruction.Call call
            && call.result().filter(it -> bits(it.type()) <= Long.SIZE).isPresent()) {
          sites.add(new Site(function, block, call));
        }
      }
    }
    return sites;
  }

  private Optional<Long> follow(Site site, long result) {
    Value.Register register = site.call.result().orElseThrow();
    known.put(register, fitted(result, register.type()));
    Block block = site.block;
    for (int i = 0; i < MAX_BLOCKS; i++) {
      block.instructions().forEach(this::evaluate);
      int next;
      switch (block.terminator()) {
        case Terminator.Jump it -> next = it.target();
        case Terminator.Branch it when isKnown(it.condition()) -> {
          hasBranched = true;
          next = number(it.condition()) != 0 ? it.whenTrue() : it.whenFalse();
        }
        case Terminator.Return it when hasBranched -> {
          // A true bool is no negative number.
          return it.value()
              .map(this::valueOf)
              .map(value -> bits(site.function.result()) == 1 ? value & 1 : value);
        }
        default -> {
          return Optional.empty();
        }
      }
      int from = block.index();
      block = site.function.blocks().get(next);
      block.phis().forEach(phi -> set(phi.result(), valueOf(phi.incoming().get(from))));
    }
    return Optional.empty();
  }

  private void evaluate(Instruction instruction) {
    switch (instruction) {
      case Instruction.Compare it when isKnown(it.left()) && isKnown(it.right()) ->
          set(it.result(), holds(it.predicate(), number(it.left()), number(it.right())) ? 1L : 0L);
      case Instruction.Convert it when isKnown(it.operand()) ->
          set(
              it.result(),
              it.conversion() == Instruction.Conversion.ZERO_EXTEND
                  ? number(it.operand()) & (-1L >>> (Long.SIZE - bits(it.operand().type())))
                  : number(it.operand()));
      case Instruction.Binary it
          when it.operator() == Instruction.BinaryOperator.XOR
              && isKnown(it.left())
              && isKnown(it.right()) ->
          set(it.result(), number(it.left()) ^ number(it.right()));
      default -> {}
    }
  }

  private static boolean holds(Instruction.Predicate predicate, long left, long right) {
    return switch (predicate) {
      case EQ -> left == right;
      case NE -> left != right;
      case SGT -> left > right;
      case SGE -> left >= right;
      case SLT -> left < right;
      case SLE -> left <= right;
      case UGT -> Long.compareUnsigned(left, right) > 0;
      case UGE -> Long.compareUnsigned(left, right) >= 0;
      case ULT -> Long.compareUnsigned(left, right) < 0;
      case ULE -> Long.compareUnsigned(left, right) <= 0;
    };
  }

  private void set(Value.Register register, @Nullable Long value) {
    if (value == null || bits(register.type()) > Long.SIZE) {
      known.remove(register);
    } else {
      known.put(register, fitted(value, register.type()));
    }
  }

  private boolean isKnown(Value value) {
    return valueOf(value) != null;
  }

  private long number(Value value) {
    return Objects.requireNonNull(valueOf(value));
  }

  private @Nullable Long valueOf(@Nullable Value value) {
    return switch (value) {
      case Value.IntConstant it when it.type().bits() <= Long.SIZE -> fitted(it.bits(), it.type());
      case Value.Null _ -> 0L;
      case null, default -> known.get(value);
    };
  }

  private static long fitted(long value, Type type) {
    int spare = Long.SIZE - bits(type);
    return (value << spare) >> spare;
  }

  private static int bits(Type type) {
    return switch (type) {
      case Type.Int it -> it.bits();
      case Type.Pointer _ -> Long.SIZE;
      default -> Integer.MAX_VALUE;
    };
  }
}
