package org.farkas.frontend.clang.bitcode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.link.ModuleLinker;
import org.farkas.frontend.clang.lowering.CppLowering;
import org.farkas.frontend.clang.lowering.CppRuntime;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.ir.Barrier;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.source.WeakDefinitions;

/**
 * Reads LLVM bitcode into one module of ours. Scalar locals become registers ({@code mem2reg}, and
 * nothing that removes branches); what can't be expressed becomes an unsupported instruction with
 * its reason, so reading fails on damaged files only. Safe for use by several threads.
 */
public final class BitcodeReader {
  /** The library models by their prefix and path. Their files never change. */
  private static final Map<String, ModuleLinker.Part> MODELS = new ConcurrentHashMap<>();

  private BitcodeReader() {}

  /**
   * Reads files and links them by name.
   *
   * @param program the user's files; a function or variable may be defined in one of them only
   * @param libraryModels files whose definitions step in for what the program does not define
   * @throws DiagnosticException if a file is damaged or two of the program's define the same name
   */
  public static Module read(List<Path> program, List<Path> libraryModels) {
    return link(
            program,
            Collections.nCopies(program.size(), Columns.UNKNOWN),
            ModuleLinker.Inline.NONE,
            (Set<String> _) -> libraryModels)
        .module();
  }

  /**
   * Reads files and links them by name.
   *
   * @param columns per file the way back from the program's columns to the user's
   * @param inline functions that several files may define
   * @param libraryModels the files to be linked with a program that declares, but does not define,
   *     some functions
   */
  public static ModuleLinker.Linked link(
      List<Path> program,
      List<Columns> columns,
      ModuleLinker.Inline inline,
      java.util.function.Function<Set<String>, List<Path>> libraryModels) {
    return link(program, columns, inline, libraryModels, new HashMap<>());
  }

  /**
   * The same for files of which some were read before.
   *
   * @param imported gets what is read; the caller removes a file that changes
   */
  public static ModuleLinker.Linked link(
      List<Path> program,
      List<Columns> columns,
      ModuleLinker.Inline inline,
      java.util.function.Function<Set<String>, List<Path>> libraryModels,
      Map<Path, ModuleLinker.Part> imported) {
    List<ModuleLinker.Part> parts = new ArrayList<>();
    Map<Path, Set<String>> strong = new HashMap<>();
    for (int i = 0; i < program.size(); i++) {
      List<Path> others = new ArrayList<>(program);
      others.remove(i);
      Predicate<String> elsewhere =
          name ->
              others.stream()
                  .anyMatch(
                      each -> strong.computeIfAbsent(each, BitcodeReader::strong).contains(name));
      String prefix = i == 0 ? "" : "file" + i + ".";
      Columns places = columns.get(i);
      parts.add(
          imported.computeIfAbsent(
              program.get(i), it -> part(it, prefix, places, elsewhere, false)));
    }
    List<Path> models = libraryModels.apply(missing(parts));
    for (int i = 0; i < models.size(); i++) {
      String prefix = "model" + (i == 0 ? "" : i) + ".";
      Path model = models.get(i);
      parts.add(
          MODELS.computeIfAbsent(
              prefix + model, _ -> part(model, prefix, Columns.UNKNOWN, _ -> false, true)));
    }
    return ModuleLinker.link(parts, inline);
  }

  /**
   * Reads some functions and variables of a C file, and what they use in it. The result describes
   * the code; it is not fit to be run, because it lacks the checks for undefined behaviour.
   *
   * @param internalPrefix put before the names of its statics
   */
  public static Module excerpt(Path path, Set<String> names, String internalPrefix) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(path)) {
      file.keepOnly(names);
      file.run("function(mem2reg)");
      return part(file, ModuleContext.of(file, internalPrefix, Columns.UNKNOWN), false).module();
    }
  }

  private static Set<String> missing(List<ModuleLinker.Part> parts) {
    Set<String> declared = new LinkedHashSet<>();
    Set<String> defined = new LinkedHashSet<>();
    for (ModuleLinker.Part part : parts) {
      for (Function function : part.module().functions().values()) {
        (function.declaration() ? declared : defined).add(function.name());
      }
    }
    declared.removeAll(defined);
    return declared;
  }

  /** What a file defines for others, and not as weak. */
  private static Set<String> strong(Path path) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(path)) {
      return Stream.concat(
              Llvm.functions(file.module()).stream(), Llvm.globals(file.module()).stream())
          .filter(ModuleContext::strong)
          .map(Llvm::name)
          .collect(Collectors.toSet());
    }
  }

  private static ModuleLinker.Part part(
      Path path,
      String internalPrefix,
      Columns columns,
      Predicate<String> elsewhere,
      boolean model) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(path)) {

      new NativeChecks(file).remove(name -> !name.equals(NativeChecks.NULL_ARGUMENT));
      if (path.toString().endsWith(BitcodeFile.CPP_SUFFIX)) {
        // Proofs depend on all code that may write a variable, but mutants run only through
        // entries.
        boolean mutated = path.toString().endsWith(BitcodeFile.CPP_MUTANTS_SUFFIX);
        file.dropUnused(
            name ->
                name.contains(CppRuntime.NATIVE)
                    || (mutated && name.startsWith("_Z") && file.hasFunction(name)));
        file.dropObservers();
        CppLowering.apply(file.module());
        file.dropUnused(name -> name.startsWith(CppRuntime.MODEL) && file.hasFunction(name));
      }
      return lowered(file, internalPrefix, columns, elsewhere, model);
    }
  }

  /** Reads a file by itself, with the checks of UBSan and without the models of C++. */
  public static Module alone(Path path, String internalPrefix) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(path)) {
      return lowered(file, internalPrefix, Columns.UNKNOWN, _ -> false, false).module();
    }
  }

  private static ModuleLinker.Part lowered(
      BitcodeFile file,
      String internalPrefix,
      Columns columns,
      Predicate<String> elsewhere,
      boolean model) {
    TypeReader types = new TypeReader(LLVM.LLVMGetModuleDataLayout(file.module()));
    CompilerKnowledge.resolve(file.module(), types);
    Promises.check(file);
    Lowering.apply(file);
    LocalNames names = LocalNames.of(file.module());
    UninitialisedLocals uninitialised = UninitialisedLocals.mark(file, names);
    file.run("mem2reg");
    uninitialised.sweep();
    ModuleContext context =
        new ModuleContext(
            types,
            names,
            uninitialised,
            new OtherNames(file.module()),
            internalPrefix,
            columns,
            elsewhere);
    return part(file, context, model);
  }

  private static ModuleLinker.Part part(BitcodeFile file, ModuleContext context, boolean model) {
    SequencedMap<String, Function> functions = new LinkedHashMap<>();
    SequencedMap<String, Global> globals = new LinkedHashMap<>();
    Set<String> weak = new LinkedHashSet<>();
    Set<String> replaceable = new LinkedHashSet<>();
    Set<String> missing = new LinkedHashSet<>();
    BiConsumer<LLVMValueRef, String> linkage =
        (symbol, name) -> {
          if (ModuleContext.weak(symbol)) {
            weak.add(name);
          }
          if (ModuleContext.replaceable(symbol)) {
            replaceable.add(name);
          }
          if (ModuleContext.mayBeMissing(symbol)) {
            missing.add(name);
          }
        };
    for (LLVMValueRef global : Llvm.globals(file.module())) {
      // Variables named llvm.* are lists for the linker.
      if (!Llvm.name(global).startsWith("llvm.")) {
        Global read = GlobalReader.read(context, global);
        globals.put(read.name(), read);
        linkage.accept(global, read.name());
      }
    }
    for (LLVMValueRef function : Llvm.functions(file.module())) {
      boolean hidden =
          context.uninitialised().isMarker(function)
              || Llvm.name(function).startsWith(CppLowering.UNSUPPORTED)
              || Intrinsics.withoutMeaning(Llvm.name(function));
      if (!hidden) {
        Function read = FunctionReader.read(context, function);
        functions.put(read.name(), read);
        linkage.accept(function, read.name());
      }
    }
    Set<String> aliases = new LinkedHashSet<>();
    Map<String, String> weakAliases = new LinkedHashMap<>();
    for (LLVMValueRef alias : Llvm.aliases(file.module())) {
      aliases.add(context.name(alias));
      LLVMValueRef aliasee = LLVM.LLVMAliasGetAliasee(alias);
      boolean named =
          Llvm.exists(LLVM.LLVMIsAFunction(aliasee))
              || Llvm.exists(LLVM.LLVMIsAGlobalVariable(aliasee));
      if (named && ModuleContext.replaceable(alias) && !context.replaced(alias)) {
        weakAliases.put(context.name(alias), context.name(aliasee));
      }
    }
    context.labels().globals().forEach(global -> globals.put(global.name(), global));
    if (functions.values().stream().anyMatch(Barrier::occursIn)) {
      functions.put(Barrier.NAME, Barrier.DECLARATION);
    }
    TypeReader types = context.types();
    Module module = new Module(functions, globals, types.pointerBytes(), types.littleEndian());
    String name = file.file().getFileName().toString();
    String source =
        name.endsWith(BitcodeFile.SUFFIX)
            ? name.substring(0, name.length() - BitcodeFile.SUFFIX.length())
            : name;
    return new ModuleLinker.Part(
        source,
        module,
        weak,
        new WeakDefinitions(replaceable, weakAliases),
        aliases,
        missing,
        model);
  }
}
