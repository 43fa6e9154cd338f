package org.farkas.cfg.linked;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.CompilerChoices;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Two undefined symbols that the code orders or subtracts bound one table. The first becomes an
 * array that tests fill. Its length is a guess, so the functions that use it get no proofs.
 */
@NullMarked
public final class LinkerTables {
  private static final int ROWS = 3;
  private static final int BYTES = 32;
  private static final Pattern END = Pattern.compile("(?i).*(end|last|stop|limit|top).*|_+e.*");

  private final Map<String, VariableInfo> undefined = new HashMap<>();

  /** By the symbol of a table's end, that of its start. */
  private final Map<String, String> starts = new TreeMap<>();

  public LinkerTables(SourceModel source, Module module) {
    source.variables().stream()
        .filter(
            it ->
                !it.defined()
                    && !it.fromSystemHeader()
                    && !it.threadLocal()
                    && element(it).sizeBytes() > 0
                    && !(it.type() instanceof CType.Array array && array.count() > 0))
        .forEach(it -> undefined.put(it.irName(), it));
    if (undefined.size() > 1) {
      module.functions().values().forEach(this::find);
    }
  }

  private void find(Function function) {
    Map<Value, String> bases = new HashMap<>();
    for (Block block : function.blocks()) {
      block
          .phis()
          .forEach(phi -> phi.incoming().values().forEach(it -> derive(phi.result(), it, bases)));
      for (Instruction each : block.instructions()) {
        switch (each) {
          case Instruction.PointerAdd it -> derive(it.result(), it.base(), bases);
          case Instruction.Convert it -> derive(it.result(), it.operand(), bases);
          case Instruction.Binary it when it.operator() == Instruction.BinaryOperator.SUB ->
              pair(base(it.right(), bases), base(it.left(), bases));
          case Instruction.Compare it ->
              compared(it.predicate(), base(it.left(), bases), base(it.right(), bases));
          default -> {}
        }
      }
    }
  }

  private void compared(Instruction.Predicate predicate, String left, String right) {
    boolean leftEnds = END.matcher(left).matches();
    boolean named = leftEnds != END.matcher(right).matches();
    boolean equality =
        predicate == Instruction.Predicate.EQ || predicate == Instruction.Predicate.NE;
    if (!equality
        || (named
            && Stream.of(left, right)
                .allMatch(
                    name ->
                        Optional.ofNullable(undefined.get(name))
                            .filter(it -> it.type() instanceof CType.Array)
                            .isPresent()))) {
      boolean swapped = named ? leftEnds : predicate == Instruction.Predicate.UGT;
      pair(swapped ? right : left, swapped ? left : right);
    }
  }

  private static void derive(Value result, Value from, Map<Value, String> bases) {
    if (!base(from, bases).isEmpty()) {
      bases.putIfAbsent(result, base(from, bases));
    }
  }

  private static String base(Value value, Map<Value, String> bases) {
    return value instanceof Value.GlobalAddress it ? it.name() : bases.getOrDefault(value, "");
  }

  private void pair(String start, String end) {
    if (!start.equals(end)
        && Stream.of(start, end).allMatch(it -> undefined.containsKey(it) && !bounds(it))) {
      starts.put(end, start);
    }
  }

  private boolean bounds(String symbol) {
    return starts.containsKey(symbol) || starts.containsValue(symbol);
  }

  private static CType element(VariableInfo variable) {
    return variable.type() instanceof CType.Array array ? array.element() : variable.type();
  }

  private CType.Array table(String start) {
    CType element = element(Objects.requireNonNull(undefined.get(start)));
    return new CType.Array(element, element.sizeBytes() == 1 ? BYTES : ROWS);
  }

  public Module sized(Module module) {
    if (starts.isEmpty()) {
      return module;
    }
    SequencedMap<String, Global> globals = new LinkedHashMap<>(module.globals());
    starts
        .values()
        .forEach(
            name ->
                globals.computeIfPresent(
                    name,
                    (_, old) ->
                        new Global(
                            name,
                            table(name).sizeBytes(),
                            old.alignBytes(),
                            old.constant(),
                            old.internal(),
                            Optional.empty())));
    return new Module(module.functions(), globals, module.pointerBytes(), module.littleEndian());
  }

  public SourceModel described(SourceModel source, Module module) {
    if (starts.isEmpty()) {
      return source;
    }
    Map<String, String> users = new TreeMap<>();
    module
        .functions()
        .forEach(
            (name, function) ->
                Stream.concat(
                        function.instructions().flatMap(it -> Operands.of(it).stream()),
                        function.blocks().stream()
                            .flatMap(
                                block ->
                                    Stream.concat(
                                        Operands.of(block.terminator()).stream(),
                                        block.phis().stream()
                                            .flatMap(it -> it.incoming().values().stream()))))
                    .flatMap(Operands::variablesIn)
                    .filter(it -> leadsToTable(it, module))
                    .findFirst()
                    .ifPresent(
                        it ->
                            users.put(
                                name, "the linker decides the length of the table at " + it)));
    return source
        .withVariables(
            source.variables().stream()
                .filter(it -> !starts.containsKey(it.irName()))
                .map(it -> bounds(it.irName()) ? asTable(it) : it)
                .toList())
        .withTableEnds(starts)
        .withCompilerChoices(
            new CompilerChoices(Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), users));
  }

  private boolean leadsToTable(String variable, Module module) {
    return Reachable.fromAll(
            List.of(variable),
            name ->
                Optional.ofNullable(module.globals().get(name)).stream()
                    .flatMap(it -> it.initialiser().stream())
                    .flatMap(it -> it.relocations().stream())
                    .flatMap(it -> Operands.variablesIn(it.target())))
        .stream()
        .anyMatch(this::bounds);
  }

  private VariableInfo asTable(VariableInfo start) {
    return new VariableInfo(
        start.name(),
        start.irName(),
        table(start.irName()),
        false,
        true,
        start.foreignConstant(),
        false,
        false,
        false,
        false,
        Optional.empty(),
        true,
        true,
        start.where());
  }

  /** The C text that defines the symbols of the ends, in the file that defines the tables. */
  public static String ends(SourceModel source) {
    return source.tableEnds().entrySet().stream()
        .flatMap(
            end ->
                source.variables().stream()
                    .filter(it -> it.irName().equals(end.getValue()))
                    .map(
                        it ->
                            "__asm__(\".globl %1$s\\n.set %1$s, %2$s + %3$d\");\n"
                                .formatted(end.getKey(), it.irName(), it.type().sizeBytes())))
        .collect(Collectors.joining());
  }
}
