package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.*;
import static org.farkas.frontend.clang.probes.TotalArithmetic.FALSE;
import static org.farkas.frontend.clang.probes.TotalArithmetic.TRUE;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.probes.TotalArithmetic.IntegerType;
import org.farkas.frontend.clang.probes.TotalArithmetic.Value;
import org.jspecify.annotations.NullMarked;

/**
 * The variables and memory that one run of a region reads and writes. The probe runs before the
 * region, so it reads only what is certain to be valid: variables that have a value, and what the
 * region's first expression is about to read.
 *
 * <p>Any expression without side effects that is no variable counts as memory, known by its text.
 * Memory may alias anything, so it is not accessed after a write, and nothing is after a write to
 * it.
 */
@NullMarked
final class RegionStore {
  /**
   * The contents of a variable or of memory.
   *
   * @param known flag; the value is 0 unless it is set
   */
  record Cell(Value value, String known) {}

  /** What the region may have written on its way to a point, apart from its own variables. */
  enum Written {
    NOTHING,
    VARIABLES,
    MEMORY
  }

  private final TotalArithmetic code;
  private final Operands operands;
  private final AstNode region;

  /** What the probe has read; the runs of the program and of its mutants share it. */
  private final Map<String, Cell> initial;

  private final Map<String, Cell> changed = new LinkedHashMap<>();
  private final Set<String> own = new HashSet<>();
  private final Set<String> automatic = new HashSet<>();

  Written written = Written.NOTHING;

  /** Whether the program is certain to do the reads that this run comes to. */
  boolean readsAhead;

  RegionStore(TotalArithmetic code, Operands operands, AstNode region, Map<String, Cell> initial) {
    this.code = code;
    this.operands = operands;
    this.region = region;
    this.initial = initial;
  }

  /** Adds a variable that the region declares. */
  void declare(AstNode variable, Cell first) {
    String key = Operands.key(variable.cursor(), variable);
    own.add(key);
    changed.put(key, first);
  }

  /**
   * Reads an expression without side effects.
   *
   * @param prefix a cast, {@code !!} or nothing
   * @param reached flag: whether the run does this read
   */
  Cell read(AstNode node, String prefix, IntegerType type, String reached) {
    String key = prefix + access(node);
    if (!changed.containsKey(key)) {
      load(
          key,
          node,
          prefix + "(" + operands.text(node) + ")",
          type,
          readsAhead && Operands.used(node) ? reached : FALSE);
    }
    Cell cell = changed.getOrDefault(key, initial.get(key));
    if (cell == null) {
      throw new RegionEvaluator.Unsupported();
    }
    return cell;
  }

  private void load(String key, AstNode node, String text, IntegerType type, String certain) {
    String safe = operands.hasValue(node, region) ? TRUE : certain;
    Cell old = initial.get(key);
    if (!safe.equals(FALSE) && (old == null || !old.known().equals(TRUE))) {
      String known = old == null ? safe : code.or(old.known(), safe);
      initial.put(key, new Cell(code.letIf(known, type, text), known));
    }
  }

  /** Assigns to an lvalue if a flag is set. */
  void write(AstNode node, Value value, String reached) {
    if (clang_Cursor_isBitField(node.referenced()) != 0) {
      throw new RegionEvaluator.Unsupported();
    }
    String key = access(node);
    if (!own.contains(key)) {
      load(key, node, operands.text(node), value.type(), FALSE);
      written = Operands.variable(node) ? Written.VARIABLES : Written.MEMORY;
      readsAhead = false;
      if (Operands.variable(node) && clang_Cursor_hasVarDeclGlobalStorage(node.referenced()) != 1) {
        automatic.add(key);
      }
    }
    Cell old = cell(key, value.type());
    changed.put(
        key, new Cell(code.select(reached, value, old.value()), code.or(old.known(), reached)));
  }

  private Cell cell(String key, IntegerType type) {
    Cell cell = changed.getOrDefault(key, initial.get(key));
    return cell == null ? new Cell(code.let(type, "0"), FALSE) : cell;
  }

  private String access(AstNode node) {
    boolean variable = Operands.variable(node);
    String key = variable ? Operands.key(node.referenced(), node) : operands.text(node);
    boolean apart =
        variable
            ? own.contains(key) || written != Written.MEMORY
            : written == Written.NOTHING && !namesOwn(node);
    if (!apart || !Operands.pure(node)) {
      throw new RegionEvaluator.Unsupported();
    }
    return key;
  }

  private boolean namesOwn(AstNode node) {
    return Syntax.holds(
        node,
        each -> Operands.variable(each) && own.contains(Operands.key(each.referenced(), each)));
  }

  /**
   * A flag: whether another run leaves other contents.
   *
   * @param functionEnds whether automatic variables end with the region
   */
  String differs(RegionStore other, boolean functionEnds) {
    Map<String, Cell> all = new LinkedHashMap<>(changed);
    all.putAll(other.changed);
    String differs = FALSE;
    for (Map.Entry<String, Cell> each : all.entrySet()) {
      String key = each.getKey();
      if (!own.contains(key) && !(functionEnds && automatic.contains(key))) {
        Cell one = cell(key, each.getValue().value().type());
        Cell two = other.cell(key, each.getValue().value().type());
        differs =
            code.or(
                differs,
                code.or(
                    code.differ(one.known(), two.known()),
                    code.differ(one.value().name(), two.value().name())));
      }
    }
    return differs;
  }
}
