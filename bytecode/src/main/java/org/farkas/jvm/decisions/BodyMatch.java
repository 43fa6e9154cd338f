package org.farkas.jvm.decisions;

import com.sun.source.tree.Tree;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/** A body of the source with the instructions of its jumps. */
@NullMarked
public record BodyMatch(SourceBody body, List<Site> sites) {
  /** In the order of the opcodes. Each is next to its negation. */
  static final List<Tree.Kind> RELATIONS =
      List.of(
          Tree.Kind.EQUAL_TO,
          Tree.Kind.NOT_EQUAL_TO,
          Tree.Kind.LESS_THAN,
          Tree.Kind.GREATER_THAN_EQUAL,
          Tree.Kind.GREATER_THAN,
          Tree.Kind.LESS_THAN_EQUAL);

  /**
   * A conditional jump of the bytecode.
   *
   * @param firstEdges the edge that falls through, for each copy of a {@code finally} block
   */
  public record Site(JumpInsnNode jump, int line, List<Integer> firstEdges) {}

  /** Empty unless the jumps of a method have the predicted number, lines and relations. */
  public static Optional<BodyMatch> of(SourceBody body, List<Site> all) {
    // Constructors and static initialisers consist of several bodies.
    List<Site> sites =
        all.stream().filter(it -> !body.method().startsWith("<") || body.holds(it.line())).toList();
    return Optional.of(new BodyMatch(body, sites))
        .filter(
            it ->
                sites.size() == body.jumps().size()
                    && IntStream.range(0, sites.size()).allMatch(it::fits));
  }

  private boolean fits(int index) {
    SourceBody.Jump jump = body.jumps().get(index);
    int line = sites.get(index).line();
    return jump.firstLine() <= line
        && line <= jump.lastLine()
        && (jump.relation().isEmpty() || difference(index) >>> 1 == 0);
  }

  /** 0 if an instruction jumps on its predicted relation, and 1 if on the negation. */
  private int difference(int index) {
    int opcode = sites.get(index).jump().getOpcode();
    int relation =
        opcode >= Opcodes.IFNULL
            ? opcode - Opcodes.IFNULL
            : (opcode - Opcodes.IFEQ) % RELATIONS.size();
    return relation ^ RELATIONS.indexOf(body.jumps().get(index).relation().orElseThrow());
  }

  private boolean jumps(int edge) {
    return difference(edge / 2) == edge % 2;
  }

  /** The numbers in the unit of some edges of the body. */
  List<Integer> numbers(List<Integer> edges) {
    return edges.stream()
        .flatMap(
            edge -> sites.get(edge / 2).firstEdges().stream().map(it -> jumps(edge) ? it + 1 : it))
        .toList();
  }

  /** The first instruction after an edge that does anything. */
  AbstractInsnNode target(int edge) {
    JumpInsnNode jump = sites.get(edge / 2).jump();
    AbstractInsnNode at = jumps(edge) ? jump.label : jump.getNext();
    for (Set<AbstractInsnNode> seen = new HashSet<>();
        (at.getOpcode() < 0 || at.getOpcode() == Opcodes.GOTO) && seen.add(at); ) {
      at = at instanceof JumpInsnNode on ? on.label : at.getNext();
    }
    return at;
  }
}
