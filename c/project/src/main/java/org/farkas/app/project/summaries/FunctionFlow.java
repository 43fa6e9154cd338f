package org.farkas.app.project.summaries;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.stubs.StubSummary;
import org.jspecify.annotations.NullMarked;

/** Where the values of one function come from, and on which paths it returns them. */
@NullMarked
final class FunctionFlow {
  /** In place of a successor block: the caller. */
  private static final int CALLER = -1;

  private static final int MAX_EXITS = 256;

  final Function function;
  private final Map<Value, Instruction> definitions = new HashMap<>();
  private final Map<Value, Block.Phi> phis = new HashMap<>();
  private final Map<Value, Integer> phiBlocks = new HashMap<>();

  /** The blocks that call a function which never returns. */
  private final BitSet ending = new BitSet();

  private final List<Exit> exits = new ArrayList<>();

  /** The sign of a number. A pointer that is not NULL may have both other signs. */
  enum Sign {
    NEGATIVE,
    ZERO,
    POSITIVE
  }

  record Edge(int from, int to) {}

  /** One way to return: a value that is no phi, and the edges that select it. */
  record Exit(Optional<Value> value, List<Edge> edges) {}

  FunctionFlow(Function function, Predicate<Instruction.Call> neverReturns) {
    this.function = function;
    for (Block block : function.blocks()) {
      for (Block.Phi phi : block.phis()) {
        phis.put(phi.result(), phi);
        phiBlocks.put(phi.result(), block.index());
      }
      for (Instruction each : block.instructions()) {
        each.defines().ifPresent(result -> definitions.put(result, each));
        if (each instanceof Instruction.Call call && neverReturns.test(call)) {
          ending.set(block.index());
        }
      }
    }
    for (Block block : function.blocks()) {
      if (block.terminator() instanceof Terminator.Return end) {
        addExits(end.value(), List.of(new Edge(block.index(), CALLER)), new HashSet<>());
      }
    }
    exits.retainAll(exitsWithout(_ -> false));
  }

  private void addExits(Optional<Value> value, List<Edge> edges, Set<Value> open) {
    Block.Phi phi = value.map(phis::get).orElse(null);
    if (phi == null || exits.size() > MAX_EXITS) {
      exits.add(new Exit(value, edges));
    } else if (open.add(phi.result())) {
      phi.incoming()
          .forEach(
              (from, each) -> {
                Edge edge = new Edge(from, phiBlocks.getOrDefault(phi.result(), 0));
                addExits(
                    Optional.of(each),
                    Stream.concat(Stream.of(edge), edges.stream()).toList(),
                    open);
              });
      open.remove(phi.result());
    }
  }

  List<Exit> exits() {
    return exits;
  }

  /** The exits that the function reaches without taking certain edges. */
  List<Exit> exitsWithout(Predicate<Edge> cut) {
    Predicate<Edge> open = edge -> !ending.get(edge.from()) && !cut.test(edge);
    Set<Integer> reached =
        Reachable.fromAll(
            List.of(0),
            from ->
                function.blocks().get(from).terminator().successors().stream()
                    .filter(to -> open.test(new Edge(from, to))));
    return exits.stream()
        .filter(
            exit ->
                exit.edges().stream().allMatch(it -> reached.contains(it.from()) && open.test(it)))
        .toList();
  }

  /** The signs that the result may have at an exit, as far as constants and branches tell. */
  Set<Sign> signs(Exit exit) {
    Set<Sign> signs = EnumSet.allOf(Sign.class);
    exit.value()
        .ifPresent(
            value -> {
              OptionalLong number = constant(value);
              signs.removeIf(
                  sign ->
                      number.isPresent()
                          ? sign != Sign.values()[Long.signum(number.getAsLong()) + 1]
                          : !exitsWithout(edge -> !signsOn(edge, value).contains(sign))
                              .contains(exit));
            });
    return signs;
  }

  /** The signs that a value may have if an edge is taken. */
  Set<Sign> signsOn(Edge edge, Value value) {
    return function.blocks().get(edge.from()).terminator() instanceof Terminator.Branch branch
            && branch.whenTrue() != branch.whenFalse()
        ? signsIf(branch.condition(), edge.to() == branch.whenTrue(), value)
        : EnumSet.allOf(Sign.class);
  }

  private Set<Sign> signsIf(Value condition, boolean holds, Value value) {
    EnumSet<Sign> signs = EnumSet.of(Sign.NEGATIVE, Sign.POSITIVE);
    Value tested = unconverted(condition);
    if (tested.equals(unconverted(value))) {
      return holds ? signs : EnumSet.of(Sign.ZERO);
    }
    Instruction test = definitions.get(tested);
    if (test instanceof Instruction.Binary not
        && not.operator() == Instruction.BinaryOperator.XOR
        && not.right().equals(new Value.IntConstant(new Type.Int(1), BigInteger.ONE))) {
      return signsIf(not.left(), !holds, value);
    }
    if (!(test instanceof Instruction.Compare compare) || !isZero(compare.right())) {
      return EnumSet.allOf(Sign.class);
    }
    switch (compare.predicate()) {
      case EQ, ULE -> {
        return signsIf(compare.left(), !holds, value);
      }
      case NE, UGT -> {
        return signsIf(compare.left(), holds, value);
      }
      case SLT -> signs = EnumSet.of(Sign.NEGATIVE);
      case SLE -> signs = EnumSet.of(Sign.NEGATIVE, Sign.ZERO);
      case SGT -> signs = EnumSet.of(Sign.POSITIVE);
      case SGE -> signs = EnumSet.of(Sign.ZERO, Sign.POSITIVE);
      case UGE, ULT -> {
        return EnumSet.allOf(Sign.class);
      }
    }
    if (!unconverted(compare.left()).equals(unconverted(value))) {
      return EnumSet.allOf(Sign.class);
    }
    return holds ? signs : EnumSet.complementOf(signs);
  }

  /** The value of an integer constant, sign-extended unless it is a truth value; 0 for NULL. */
  static OptionalLong constant(Value value) {
    if (value instanceof Value.IntConstant number && number.type().bits() <= Long.SIZE) {
      int unused = number.type().bits() == 1 ? 0 : Long.SIZE - number.type().bits();
      return OptionalLong.of((number.bits() << unused) >> unused);
    }
    return value instanceof Value.Null ? OptionalLong.of(0) : OptionalLong.empty();
  }

  static boolean isZero(Value value) {
    return constant(value).equals(OptionalLong.of(0));
  }

  /** The instruction that computes a value; empty for a constant, a parameter or a phi. */
  Optional<Instruction> definition(Value value) {
    return Optional.ofNullable(definitions.get(value));
  }

  Value unconverted(Value value) {
    return definitions.get(value) instanceof Instruction.Convert convert
        ? unconverted(convert.operand())
        : value;
  }

  /** The values among which a phi or a select chooses; else the value itself. */
  List<Value> choices(Value value) {
    return sources(value, _ -> Stream.empty());
  }

  /** The values from which a pointer is computed. */
  List<Value> bases(Value pointer) {
    return sources(
        pointer,
        each ->
            each instanceof Instruction.PointerAdd add ? Stream.of(add.base()) : Stream.empty());
  }

  /**
   * Follows a value back through phis and selects, and through the instructions for which {@code
   * step} gives operands.
   */
  List<Value> sources(Value value, java.util.function.Function<Instruction, Stream<Value>> step) {
    List<Value> found = new ArrayList<>();
    Set<Value> seen = new HashSet<>(List.of(value));
    Deque<Value> pending = new ArrayDeque<>(seen);
    while (!pending.isEmpty()) {
      Value each = pending.remove();
      Block.Phi phi = phis.get(each);
      Collection<Value> earlier =
          switch (definitions.get(each)) {
            case null -> phi == null ? List.of() : phi.incoming().values();
            case Instruction.Select select -> List.of(select.whenTrue(), select.whenFalse());
            case Instruction other -> step.apply(other).toList();
          };
      if (earlier.isEmpty() && !(each instanceof Value.Undefined)) {
        found.add(each);
      }
      earlier.stream().filter(seen::add).forEach(pending::add);
    }
    return found;
  }

  /** A pointer as a base and a constant offset. */
  record Place(Value base, long offset) {}

  Place place(Value pointer) {
    if (definitions.get(pointer) instanceof Instruction.PointerAdd add && add.indices().isEmpty()) {
      Place inner = place(add.base());
      return new Place(inner.base(), inner.offset() + add.constantBytes());
    }
    return pointer instanceof Value.GlobalAddress global
        ? new Place(new Value.GlobalAddress(global.name(), 0), global.offsetBytes())
        : new Place(pointer, 0);
  }

  /** All values that the function may return, apart from zero and NULL. */
  List<Value> results() {
    return exits.stream()
        .flatMap(exit -> exit.value().stream())
        .flatMap(value -> choices(value).stream())
        .filter(value -> !isZero(value))
        .distinct()
        .toList();
  }

  /** The number of the parameter that a value is, or {@link StubSummary#ABSENT}. */
  int parameter(Value value) {
    int index = function.parameters().indexOf(value);
    return index < 0 ? StubSummary.ABSENT : index;
  }

  <T extends Instruction> Stream<T> all(Class<T> kind) {
    return function.instructions().filter(kind::isInstance).map(kind::cast);
  }
}
