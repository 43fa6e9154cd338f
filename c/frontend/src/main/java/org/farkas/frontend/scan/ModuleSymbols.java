package org.farkas.frontend.scan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.clang.Program;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * What choosing the linked functions needs to know of a module. Structure types are numbers here.
 *
 * @param defined the functions and variables that it defines for other files
 * @param needed those that it uses and does not define, sorted
 * @param declared the other functions that its own headers declare
 * @param signatures of the needed and declared functions that take or give a structure
 * @param states the structures that its public functions take, and the handles in them
 * @param opaque the structures that it leaves incomplete
 */
@NullMarked
public record ModuleSymbols(
    Set<String> defined,
    List<String> needed,
    List<String> declared,
    List<Signature> signatures,
    Set<Integer> states,
    Set<Integer> opaque) {
  private static final Pattern INITIALISER =
      Pattern.compile("(?i)(?<!de|un|re)init|create|new|open|setup");

  /**
   * The structures to which a function's parameters and result point.
   *
   * @param handles those that it takes and the module leaves incomplete
   * @param gives those that it returns, or stores through a parameter
   * @param builds those that it gives without taking one, or that it initialises
   * @param changes those that it takes without {@code const}
   */
  public record Signature(
      String name,
      Set<Integer> handles,
      Set<Integer> gives,
      Set<Integer> builds,
      Set<Integer> changes) {}

  /**
   * Of a program that consists of the module alone, or of what is still missing in a linked one.
   */
  public static ModuleSymbols of(Program program) {
    SourceModel source = program.source();
    Set<String> defined = new HashSet<>();
    Set<String> needed = new TreeSet<>();
    List<String> declared = new ArrayList<>();
    List<Signature> signatures = new ArrayList<>();
    Set<Integer> states = new HashSet<>();
    Map<CType.Record, Integer> numbers = new HashMap<>();
    for (FunctionInfo each : source.functions()) {
      String name = each.name();
      if (each.fileLocal()
          || (each.fromSystemHeader() && !MathRanges.functions().contains(name))
          || each.inline()
          || name.equals("main")
          || source.otherFunctions().contains(name)) {
        continue;
      }
      if (each.defined()) {
        defined.add(name);
        states.addAll(
            numbered(each.type().parameters().stream().flatMap(ModuleSymbols::states), numbers));
      } else {
        (program.module().functions().containsKey(name) ? needed : declared).add(name);
        signature(each, numbers).ifPresent(signatures::add);
      }
    }
    for (VariableInfo each : source.variables()) {
      if (!each.fromSystemHeader()
          && each.enclosingFunction().isEmpty()
          && program.module().globals().containsKey(each.irName())) {
        states.addAll(numbered(handles(each.type()), numbers));
        if (!each.defined()) {
          needed.add(each.irName());
        } else if (!each.fileLocal() && program.companions().isEmpty()) {
          defined.add(each.irName());
        }
      }
    }
    defined.removeAll(source.weakDefinitions().names());
    Set<Integer> opaque =
        numbered(List.copyOf(numbers.keySet()).stream().filter(each -> !each.complete()), numbers);
    return new ModuleSymbols(defined, List.copyOf(needed), declared, signatures, states, opaque);
  }

  private static Stream<CType.Record> states(CType parameter) {
    return pointee(parameter).flatMap(record -> Stream.concat(Stream.of(record), handles(record)));
  }

  private static Stream<CType.Record> handles(CType type) {
    return type instanceof CType.Record record
        ? record.fields().stream().flatMap(field -> handles(field.type()))
        : pointee(type).filter(record -> !record.complete());
  }

  private static Stream<CType.Record> pointee(CType type) {
    return type instanceof CType.Pointer pointer && pointer.pointee() instanceof CType.Record record
        ? Stream.of(record)
        : Stream.empty();
  }

  private static Optional<Signature> signature(
      FunctionInfo function, Map<CType.Record, Integer> numbers) {
    List<CType> parameters = function.type().parameters();
    List<CType.Record> takes = parameters.stream().flatMap(ModuleSymbols::pointee).toList();
    List<CType.Record> gives =
        Stream.concat(Stream.of(function.type().result()), writable(parameters))
            .flatMap(ModuleSymbols::pointee)
            .toList();
    List<CType.Record> changes =
        writable(parameters)
            .filter(CType.Record.class::isInstance)
            .map(CType.Record.class::cast)
            .toList();
    Stream<CType.Record> initialised =
        changes.stream()
            .limit(1)
            .filter(each -> each.complete() && INITIALISER.matcher(function.name()).find());
    return takes.isEmpty() && gives.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Signature(
                function.name(),
                numbered(takes.stream().filter(each -> !each.complete()), numbers),
                numbered(gives.stream(), numbers),
                numbered(
                    Stream.concat(
                        gives.stream().filter(each -> !takes.contains(each)), initialised),
                    numbers),
                numbered(changes.stream(), numbers)));
  }

  /** What a function may write through its parameters. */
  private static Stream<CType> writable(List<CType> parameters) {
    return parameters.stream()
        .flatMap(
            each ->
                each instanceof CType.Pointer pointer && !pointer.pointeeConst()
                    ? Stream.of(pointer.pointee())
                    : Stream.empty());
  }

  private static Set<Integer> numbered(
      Stream<CType.Record> records, Map<CType.Record, Integer> numbers) {
    return records
        .map(each -> numbers.computeIfAbsent(each, _ -> numbers.size()))
        .collect(Collectors.toSet());
  }

  /** The same as if the module declared only what it uses. */
  public ModuleSymbols onlyNeeded() {
    List<Signature> used =
        signatures.stream().filter(each -> needed.contains(each.name())).toList();
    return new ModuleSymbols(defined, needed, List.of(), used, states, opaque);
  }

  /** Whether a function builds or changes a handle. */
  public boolean servesHandle(Signature function) {
    return !Collections.disjoint(function.builds(), opaque)
        || !Collections.disjoint(function.changes(), opaque);
  }

  /** The constructors of the states, and of the handles that those constructors take. */
  public List<Signature> constructors() {
    Set<Integer> wanted = new HashSet<>(states);
    List<Signature> found;
    do {
      found =
          signatures.stream().filter(each -> !Collections.disjoint(each.builds(), wanted)).toList();
    } while (wanted.addAll(found.stream().flatMap(each -> each.handles().stream()).toList()));
    return found;
  }

  /** The functions that may change what these constructors build. */
  public List<Signature> mutators(List<Signature> constructors) {
    Set<Integer> built =
        constructors.stream().flatMap(each -> each.builds().stream()).collect(Collectors.toSet());
    return signatures.stream()
        .filter(each -> !Collections.disjoint(each.changes(), built))
        .toList();
  }
}
