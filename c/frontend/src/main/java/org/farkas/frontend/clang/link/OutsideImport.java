package org.farkas.frontend.clang.link;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Module;
import org.farkas.source.CType;
import org.farkas.source.FixedMemory;
import org.farkas.source.FunctionInfo;
import org.farkas.source.Imports;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;

/**
 * The outside of a program is one, whichever file names it: functions and variables that the other
 * files use and nobody defines, and their device memory, become those of the file under test, so
 * that they are stubs and inputs like its own.
 */
public final class OutsideImport {
  private final Module module;
  private final Set<String> words;
  private final TypeImport types;
  private final Map<String, FunctionInfo> functions = new LinkedHashMap<>();
  private final List<VariableInfo> variables;
  private final List<FixedMemory> memory;
  private final Set<String> imported = new HashSet<>();

  private OutsideImport(SourceModel unit, String text, Module module) {
    this.module = module;
    this.words = new HashSet<>(List.of(text.split("\\W+")));
    this.types = new TypeImport(unit);
    this.variables = new ArrayList<>(unit.variables());
    this.memory = new ArrayList<>(unit.fixedMemory());
    unit.functions().forEach(each -> functions.putIfAbsent(each.name(), each));
  }

  /**
   * The model of the file under test with the outside of the others.
   *
   * @param text of that file, preprocessed
   * @param module all files and the library models, linked
   * @throws DiagnosticException UNSUPPORTED if the file has a {@code static} of such a name
   */
  public static SourceModel into(
      SourceModel unit, String text, List<SourceModel> others, Module module) {
    OutsideImport all = new OutsideImport(unit, text, module);
    Set<String> defined =
        others.stream()
            .flatMap(other -> other.functions().stream())
            .filter(each -> each.defined() && !each.fileLocal())
            .map(FunctionInfo::name)
            .collect(Collectors.toSet());
    PointeeGuesses guesses = unit.pointees().guesses();
    for (SourceModel other : others) {
      guesses = guesses.with(other.pointees().guesses(), all.types::of);
      other.functions().stream()
          .filter(each -> !each.defined() && !each.fileLocal() && !defined.contains(each.name()))
          .filter(each -> module.functions().containsKey(each.name()))
          .forEach(all::add);
      other.variables().stream()
          .filter(each -> !each.defined() && module.globals().containsKey(each.irName()))
          .forEach(all::add);
      other.fixedMemory().forEach(all::add);
    }
    return unit.withFunctions(List.copyOf(all.functions.values()))
        .withVariables(all.variables)
        .withImports(
            new Imports(all.imported, all.types.records()),
            FixedMemory.joined(all.memory),
            guesses);
  }

  private void add(FunctionInfo function) {
    requireNoStatic(function.name(), function.where());
    FunctionInfo known = functions.get(function.name());
    if (known != null
        && (known.defined()
            || known.fromSystemHeader()
            || !saysMore(function.type(), known.type()))) {
      return;
    }
    CType.Function type = types.function(function.type());
    List<CType> adjusted = new ArrayList<>(type.parameters());
    List<FunctionInfo.Parameter> parameters =
        function.parameters().stream()
            .map(
                each ->
                    new FunctionInfo.Parameter(
                        each.name(), types.of(each.declaredType()), each.variableRows()))
            .collect(Collectors.toCollection(ArrayList::new));
    // The composite type (C11 6.2.7p3): of each parameter the declaration that says more.
    int common = known == null ? 0 : Math.min(parameters.size(), known.parameters().size());
    for (int i = 0; i < common; i++) {
      if (saysMore(known.type(), type, i)) {
        adjusted.set(i, known.type().parameters().get(i));
        parameters.set(i, known.parameters().get(i));
      }
    }
    imported.add(function.name());
    functions.put(
        function.name(),
        new FunctionInfo(
            function.name(),
            function.spelling(),
            new CType.Function(type.result(), adjusted, type.variadic(), type.prototyped()),
            parameters,
            false,
            false,
            known == null && function.fromSystemHeader(),
            known != null && known.addressTaken(),
            false,
            function.where()));
  }

  /** Whether a declaration lets a stub write more than another one does. */
  private static boolean saysMore(CType.Function one, CType.Function other) {
    return IntStream.range(0, one.parameters().size()).anyMatch(i -> saysMore(one, other, i));
  }

  private static boolean saysMore(CType.Function one, CType.Function other, int parameter) {
    return writableBytes(one, parameter) > writableBytes(other, parameter);
  }

  private static long writableBytes(CType.Function type, int parameter) {
    if (parameter >= type.parameters().size()
        || !(type.parameters().get(parameter) instanceof CType.Pointer pointer)
        || pointer.pointeeConst()) {
      return 0;
    }
    return pointer.elements() == CType.Pointer.RUN_TIME || pointer.pointee() instanceof CType.Void
        ? Long.MAX_VALUE
        : pointer.pointee().sizeBytes() * Math.max(1, pointer.elements());
  }

  private void add(VariableInfo variable) {
    requireNoStatic(variable.irName(), variable.where());
    if (module.globals().get(variable.irName()).initialiser().isPresent()
        || variable.fromSystemHeader()
        || variables.stream().anyMatch(each -> each.irName().equals(variable.irName()))) {
      return;
    }
    String name = words.contains(variable.name()) ? variable.name() + "_linked" : variable.name();
    variables.add(
        new VariableInfo(
                name,
                variable.irName(),
                types.of(variable.type()),
                variable.constant(),
                variable.writable(),
                variable.foreignConstant(),
                false,
                false,
                variable.threadLocal(),
                false,
                Optional.empty(),
                variable.where())
            .asHidden());
  }

  /** A suite is one file with the source, where one name can't be both. */
  private void requireNoStatic(String name, SourceSpan where) {
    if (functions.containsKey(name) && functions.get(name).fileLocal()
        || variables.stream().anyMatch(each -> each.fileLocal() && each.irName().equals(name))) {
      throw DiagnosticException.unsupported(
          "static-hides-external",
          where,
          ("a linked file uses the external name '%s', but the"
                  + " tested file has a static with that name")
              .formatted(name),
          "rename the static, or remove that file from --with");
    }
  }

  private void add(FixedMemory fixed) {
    Set<String> users = Companions.asLinked(fixed.users(), module);
    memory.add(new FixedMemory(fixed.address(), types.of(fixed.type()), users, fixed.macro()));
  }
}
