package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.cfg.WrittenVariables;
import org.farkas.cfg.linked.DependentFunctions;
import org.farkas.cfg.linked.SettableVariables;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.bitcode.BitcodeOutline;
import org.farkas.frontend.clang.bitcode.BitcodeReader;
import org.farkas.frontend.clang.cpp.CppSource;
import org.farkas.frontend.clang.dialect.HostCopies;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.driver.InstalledLibraries;
import org.farkas.frontend.clang.link.ModuleLinker;
import org.farkas.frontend.clang.lowering.CppModules;
import org.farkas.frontend.clang.lowering.Initialisers;
import org.farkas.frontend.clang.lowering.Startup;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.harness.script.ScriptFunctions;
import org.farkas.ir.Module;
import org.farkas.model.Decision;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.jspecify.annotations.NullMarked;

/** From a C++ file to a {@link Program} whose functions are its {@link CppEntry entries}. */
@NullMarked
record CppFrontEnd(ClangTools tools, ClangDriver driver, Path scratch, Initialisers initialisers) {
  private static final Set<Decision.Kind> MARKS =
      Set.of(
          Decision.Kind.ENTRY, Decision.Kind.VALUE, Decision.Kind.STATEMENT, Decision.Kind.MUTANT);

  /** With it, libstdc++ compiles all of std::string into the program, and checks preconditions. */
  private static final List<String> LIBRARY_FLAGS = List.of("-D_GLIBCXX_ASSERTIONS");

  /** Reads the first file, and links it with the others. */
  Program load(
      List<Path> files,
      ClangFlags given,
      MarkRequest marks,
      EntryRequest entries,
      boolean optimistic)
      throws IOException {
    try (JoinedSource joined =
        JoinedSource.of(files.getFirst(), entries.cpp().included(), scratch)) {
      return load(joined, files, given, marks, entries, optimistic);
    }
  }

  private Program load(
      JoinedSource joined,
      List<Path> files,
      ClangFlags given,
      MarkRequest marks,
      EntryRequest entries,
      boolean optimistic)
      throws IOException {
    Path file = joined.tested();
    requireSupported(marks, entries);
    CppModules.refuse(file);
    CheckedSources sources =
        CheckedSources.of(
            List.of(joined.main()),
            driver,
            InstalledLibraries.asSystem(given, file),
            scratch,
            optimistic);
    String stem = ClangFrontEnd.stem(file);
    CppCompanions others =
        new CppCompanions(
            files.subList(1, files.size()),
            tools.clang(),
            sources.flags().with(LIBRARY_FLAGS),
            scratch);
    others.proofObstacle().ifPresent(sources::withholdProofs);
    List<String> flags = sources.flags().with(LIBRARY_FLAGS).preprocessed();
    CppSource source;
    Optional<Preamble> preamble;
    try (Preamble.Ahead ahead = new Preamble.Ahead()) {
      source =
          SourceReader.ofUnit(tools, driver, sources, marks, true, entries)
              .readCpp(
                  joined.main(),
                  scratch.resolve(stem + ".preprocessed.cpp"),
                  others.symbols(joined.included()),
                  text -> ahead.start(text, driver, flags, scratch));
      preamble = ahead.result();
    }
    refuseOnlyLambdas(file, source);
    ClangFrontEnd.requireFunctions(file, source.model(file));
    Path instrumented = scratch.resolve(stem + ".instrumented.cpp");
    Path bitcode = scratch.resolve(stem + BitcodeFile.CPP_SUFFIX);

    try {
      preamble = compile(source, preamble, instrumented, flags, bitcode);
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() == Category.USER) {
        driver.check(file, sources.flagsFor(file), true); // the error may be in the source
      }
      throw notInstrumented(e);
    }
    BiFunction<Path, Columns, Startup> link =
        (own, places) -> {
          Module lowered =
              BitcodeReader.link(
                      List.of(others.linkedWith(own)),
                      List.of(places),
                      ModuleLinker.Inline.NONE,
                      missing -> LibraryBitcode.files(tools, given.original(), missing))
                  .module();
          return new Startup(
              ScriptFunctions.addTo(lowered, source.scripts(!own.equals(bitcode))),
              source.model(file),
              source.doubles().variables().keySet(),
              initialisers);
        };
    List<String> notes = new ArrayList<>(sources.notes());
    notes.addAll(source.notes());
    SourceModel model = source.model(file);
    Module module;
    try {
      Startup startup = link.apply(bitcode, source.columns());
      module = startup.module();
      model = startup.described(model);
    } catch (RuntimeException | StackOverflowError e) {
      if (files.size() > 1
          || (e instanceof DiagnosticException it
              && it.diagnostic().category() == Category.RESOURCES)) {
        throw e;
      }
      DebugLog.failure("the bitcode cannot be analysed", e);
      notes.add(
          "%s cannot be analysed, so its tests come from native runs, and it gets no proofs: %s"
              .formatted(
                  file.getFileName(),
                  e instanceof DiagnosticException it
                      ? it.diagnostic().message()
                      : "this is a bug in Farkas; please report it"));
      module =
          ScriptFunctions.addTo(
              BitcodeOutline.read(bitcode, source.columns()), source.scripts(false));
    }
    Set<String> otherFiles = new HashSet<>(others.usersFiles());
    if (!joined.included().isEmpty()) {
      sources.userFiles().forEach(each -> otherFiles.add(each.toString()));
    }
    return new Program(
        settled(DroppedCode.withoutOmittedTargets(model, module), module, otherFiles)
            .withCompilerChoices(DependentFunctions.in(module, source.dependences()))
            .withCompilerChoices(DependentFunctions.in(module, others.dependences())),
        file,
        instrumented,
        others.all(),
        sources.flags().forSuites(),
        flags,
        sources.flags().toolchain(),
        new Program.Bitcode(List.of(bitcode), others.bitcode(), source.scripts(false)),
        module,
        notes,
        sources.clangRefusal(),
        Set.of(),
        HostCopies.NONE,
        source.doubles(),
        Stream.concat(source.unmarked().stream(), sources.misread(model.functions()).stream())
            .toList(),
        new MutatedProgram(
            source.mutated(),
            new MutatedProgram.Recipe(
                driver,
                flags,
                preamble,
                List.of(),
                source::entriesForMutants,
                link.andThen(Startup::module)),
            scratch.resolve(stem + ".mutated.cpp"),
            scratch.resolve(stem + BitcodeFile.CPP_MUTANTS_SUFFIX)));
  }

  /** A project run would skip such a file as one without code. */
  private static void refuseOnlyLambdas(Path file, CppSource source) {
    if (source.model(file).functions().stream().noneMatch(FunctionInfo::defined)
        && source.unmarked().stream()
            .anyMatch(each -> Path.of(each.where().file()).endsWith(file.getFileName()))) {
      throw ClangFlags.notForCpp(
          "the file has code only in coroutines, or in lambdas outside functions, which are not"
              + " supported",
          "move their code into ordinary functions");
    }
  }

  private static void requireSupported(MarkRequest marks, EntryRequest entries) {
    if (!MARKS.containsAll(marks.kinds())) {
      throw ClangFlags.notForCpp(
          "data-flow, boundary and postcondition targets are not supported for C++",
          "use another criterion, such as branch or mcdc");
    }
    if (entries.calls().most() > 1
        || entries.volatileReads() > 0
        || !entries.further().none()
        || !entries.preconditions().isEmpty()) {
      throw ClangFlags.notForCpp(
          "--calls, --precondition, --volatile-reads and variable arguments are not supported for"
              + " C++",
          "remove the option");
    }
  }

  /**
   * Compiles the text, with a preamble if that works. An entry, call or stub that clang refuses,
   * for a private type say, is left out.
   */
  private Optional<Preamble> compile(
      CppSource source,
      Optional<Preamble> precompiled,
      Path instrumented,
      List<String> flags,
      Path bitcode)
      throws IOException {
    String text = source.text();
    Optional<Preamble> preamble = precompiled;
    while (true) {
      Files.writeString(instrumented, text, StandardCharsets.ISO_8859_1);
      if (preamble.isPresent()) {
        Files.writeString(rest(), Preamble.Split.of(text).rest(), StandardCharsets.ISO_8859_1);
      }
      try {
        if (driver.compileOrRepair(
            FrontEndPass.BITCODE,
            preamble.isPresent() ? rest() : instrumented,
            driver.withNativeChecks(preamble.map(each -> each.addedTo(flags)).orElse(flags)),
            List.of(),
            bitcode,
            source::dropRefused)) {
          return preamble;
        }
        text = source.text();
      } catch (DiagnosticException e) {
        if (preamble.isEmpty() || e.diagnostic().category() == Category.RESOURCES) {
          throw e;
        }
        preamble = Optional.empty();
      }
    }
  }

  /** The text that follows the preamble. */
  private Path rest() {
    return scratch.resolve("rest.cpp");
  }

  private static DiagnosticException notInstrumented(DiagnosticException error) {
    return error.diagnostic().code().equals("compile-error")
        ? ClangFlags.notForCpp(
            "the file compiles, but this C++ code cannot be instrumented: %s: %s"
                .formatted(error.diagnostic().where(), error.diagnostic().message()),
            "this is a fault of Farkas, not of the source; please report it")
        : error;
  }

  /** Mutable variables that tests cannot set are hidden, so that no proof rests on their values. */
  private static SourceModel settled(SourceModel model, Module module, Set<String> linkedFiles) {
    Set<String> written = WrittenVariables.visibly(module);
    // A static table that nothing writes keeps its initial value.
    List<VariableInfo> inputs =
        model.variables().stream()
            .filter(
                each ->
                    !each.fileLocal()
                        || !(each.type() instanceof CType.Array)
                        || written.contains(each.irName()))
            .filter(each -> module.globals().containsKey(each.irName()))
            .toList();
    Set<String> hidden = new LinkedHashSet<>();
    module.globals().values().stream()
        .filter(Startup::isMutable)
        .forEach(each -> hidden.add(each.name()));
    Set<String> files =
        model.functions().stream()
            .filter(FunctionInfo::defined)
            .map(each -> each.where().file())
            .collect(Collectors.toSet());
    Set<String> bodies =
        module.functions().values().stream()
            .filter(each -> !each.declaration())
            .filter(
                each ->
                    files.contains(each.where().file())
                        || linkedFiles.contains(each.where().file()))
            .map(each -> each.name())
            .collect(Collectors.toSet());
    inputs.forEach(each -> hidden.remove(each.irName()));
    return SettableVariables.settled(
        model.withVariables(inputs).linkedWith(bodies, hidden), module);
  }
}
