package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Background;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.base.FullDisk;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.linked.DependentFunctions;
import org.farkas.cfg.linked.LinkerTables;
import org.farkas.cfg.linked.NullableArrays;
import org.farkas.cfg.linked.SettableVariables;
import org.farkas.exec.stubs.StubAnalysis;
import org.farkas.frontend.clang.SourceReader.ReadSource;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.bitcode.BitcodeReader;
import org.farkas.frontend.clang.bitcode.StaticLocals;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.driver.FlagMeanings;
import org.farkas.frontend.clang.link.Companions;
import org.farkas.frontend.clang.link.ModuleLinker;
import org.farkas.frontend.clang.link.OutsideImport;
import org.farkas.frontend.clang.lowering.Initialisers;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.harness.script.Scripts;
import org.farkas.ir.Module;
import org.farkas.source.BuildDependence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.entries.AddedEntries;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.language.Language;
import org.farkas.source.marks.MarkRequest;

/** From a C or C++ file and its flags to a {@link Program}. */
public final class ClangFrontEnd {

  private final ClangTools tools;
  private final ClangDriver driver;
  private final CBitcode compiler;
  private final Path scratchDir;
  private final Initialisers initialisers;

  /** The tested file and its other files as they were read; later loads only add other entries. */
  private Optional<Read> read = Optional.empty();

  /** Stands for the first reading of the tested file. */
  private Optional<FileReading> earlier = Optional.empty();

  /** Until reading has failed. Clang's check then names the error, or adapts the file. */
  private boolean optimistic = true;

  private record Read(CheckedSources sources, ReadSource unit, List<OtherFile> others) {}

  /** The last instrumented text with all entries, and what was made of it. */
  private Optional<Compiled> compiled = Optional.empty();

  private record Compiled(String text, List<Path> bitcode, ModuleLinker.Linked linked) {}

  private record OtherFile(Program.Companion companion, ReadSource read, Path bitcode) {}

  private ClangFrontEnd(
      ClangTools tools, ClangDriver driver, Path scratchDir, Initialisers initialisers) {
    this.tools = tools;
    this.driver = driver;
    this.compiler = new CBitcode(driver);
    this.scratchDir = scratchDir;
    this.initialisers = initialisers;
  }

  /**
   * Reads, instruments and compiles a file.
   *
   * @param file the user's file
   * @param clangFlags the user's flags
   * @param scratchDir an existing folder for the preprocessed and instrumented texts and the
   *     bitcode; they are overwritten and stay
   * @throws DiagnosticException for whatever is wrong with the file or the flags, with clang's own
   *     message
   */
  public static Program load(Path file, List<String> clangFlags, Path scratchDir) {
    return load(file, List.of(), clangFlags, MarkRequest.NONE, EntryRequest.DIRECT, scratchDir);
  }

  /**
   * Reads, instruments and compiles a file, and links it with others of its program. The
   * initialisers of C++ variables are not run: see {@link #loader}.
   *
   * @param others C files that have the same flags
   */
  public static Program load(
      Path file,
      List<Path> others,
      List<String> clangFlags,
      MarkRequest marks,
      EntryRequest entries,
      Path scratchDir) {
    return loader(file, others, clangFlags, marks, scratchDir, Initialisers.NONE).apply(entries);
  }

  /**
   * Loads a program several times, but reads C files once. So the requests may differ only in their
   * calls, preparations and stubs. Each program replaces the files of the one before.
   */
  public static Function<EntryRequest, Program> loader(
      Path file,
      List<Path> others,
      List<String> clangFlags,
      MarkRequest marks,
      Path scratchDir,
      Initialisers initialisers) {
    return loader(file, others, clangFlags, marks, scratchDir, initialisers, Optional.empty());
  }

  /** The same, but it does not read a file again if an earlier reading of it still serves. */
  public static Function<EntryRequest, Program> loader(
      Path file,
      List<Path> others,
      List<String> clangFlags,
      MarkRequest marks,
      Path scratchDir,
      Initialisers initialisers,
      Optional<FileReading> earlier) {
    requireReadable(file);
    others.forEach(ClangFrontEnd::requireReadable);
    List<Path> files = Stream.concat(Stream.of(file), others.stream()).toList();
    Language language = Language.of(file);
    if (language == Language.C && others.stream().anyMatch(each -> Language.of(each) != language)) {
      throw ClangFlags.notForCpp(
          "a C file cannot be linked with C++ files", "remove them from --with");
    }
    ClangFlags given = ClangFlags.withToolchain(language, clangFlags);
    ClangTools tools = ClangTools.unpacked();
    FrontEndPass.assign(scratchDir, file);
    ClangDriver driver = driver(language, tools.clang(), scratchDir);
    ClangFrontEnd frontEnd = new ClangFrontEnd(tools, driver, scratchDir, initialisers);
    return entries -> {
      FileReading.Request wanted = new FileReading.Request(file, clangFlags, marks, entries);
      frontEnd.earlier =
          earlier.filter(it -> frontEnd.read.isEmpty() && others.isEmpty() && it.serves(wanted));
      return frontEnd.load(files, given, marks, entries);
    };
  }

  private Program load(
      List<Path> files, ClangFlags given, MarkRequest marks, EntryRequest entries) {
    Path file = files.getFirst();
    try (Background<?> _ = tools.loadLibrariesAhead()) {
      while (true) {
        try {
          return switch (Language.of(file)) {
            case C -> loadC(files, given, marks, entries);
            case CPP ->
                new CppFrontEnd(tools, driver, scratchDir, initialisers)
                    .load(files, given, marks, entries, optimistic);
          };
        } catch (DiagnosticException e) {
          if (!optimistic
              || compiled.isPresent()
              || e.diagnostic().category() == Category.RESOURCES
              || e.diagnostic().code().equals("no-functions")) {
            throw e;
          }
          optimistic = false;
          read = Optional.empty();
        }
      }
    } catch (IOException e) {
      if (FullDisk.caused(e, scratchDir)) {
        throw FullDisk.failure(
            scratchDir, "free some disk space, or set TMPDIR to a folder on another disk", e);
      }
      throw new DiagnosticException(
          Diagnostic.of(
              Category.RESOURCES,
              "scratch-not-writable",
              "can't work in " + scratchDir + ": " + e.getMessage(),
              "check that the folder is writable and has free space"),
          e);
    }
  }

  static ClangDriver driver(Language language, Path clang, Path scratchDir) {
    ClangDriver driver = new ClangDriver(clang, scratchDir);
    return switch (language) {
      case C -> driver;
      case CPP -> driver.forCpp();
    };
  }

  private Read read(List<Path> files, ClangFlags given, MarkRequest marks, EntryRequest entries)
      throws IOException {
    Path file = files.getFirst();
    if (optimistic && earlier.isPresent()) {
      requireFunctions(file, earlier.get().unit.model());
      earlier.get().writeRules(scratchDir);
      return new Read(earlier.get().sources, earlier.get().unit, List.of());
    }
    CheckedSources sources = CheckedSources.of(files, driver, given, scratchDir, optimistic);
    ReadSource unit =
        SourceReader.ofUnit(tools, driver, sources, marks, files.size() == 1, entries)
            .read(file, scratchDir.resolve(stem(file) + ".preprocessed.c"));
    requireFunctions(file, unit.model());
    List<OtherFile> others = new ArrayList<>();
    for (Path other : files.subList(1, files.size())) {
      Path folder = Files.createDirectories(scratchDir.resolve("other" + others.size()));
      FrontEndPass.assign(folder, other);
      Path copy = folder.resolve(stem(other) + ".instrumented.c");
      Path compiled = folder.resolve(stem(other) + ".c" + BitcodeFile.SUFFIX);
      ReadSource text =
          SourceReader.ofCompanion(tools, driver, sources, entries.volatileReads())
              .read(other, folder.resolve(stem(other) + ".preprocessed.c"));
      Files.writeString(copy, text.instrumented(), StandardCharsets.ISO_8859_1);
      CBitcode.compile(driver.in(folder), copy, sources.flags(), text.model(), compiled);
      Program.Companion companion =
          new Program.Companion(
              other, copy, definesMain(text.model()), undefined(text.model()), Set.of());
      others.add(new OtherFile(companion, text, compiled));
    }
    return new Read(sources, unit, others);
  }

  /** Reads the first file, and links it with the others. */
  private Program loadC(List<Path> files, ClangFlags given, MarkRequest marks, EntryRequest entries)
      throws IOException {
    Path file = files.getFirst();
    String stem = stem(file);
    Path instrumented = scratchDir.resolve(stem + ".instrumented.c");
    Path bitcode = scratchDir.resolve(stem + ".c" + BitcodeFile.SUFFIX);
    if (read.isEmpty()) {
      read = Optional.of(read(files, given, marks, entries));
    }
    CheckedSources sources = read.get().sources();
    ClangFlags flags = sources.flags();
    ReadSource source = read.get().unit();
    StringBuilder text = new StringBuilder(source.instrumented());
    SourceModel model = AddedEntries.addTo(source.model(), entries, Program::nativeName, text);
    compiled = compiled.filter(each -> each.text().contentEquals(text));
    List<Path> own =
        compiled.isPresent()
            ? compiled.get().bitcode()
            : compiler.compile(source, flags, text.toString(), entries, instrumented, bitcode);
    List<Program.Companion> companions = new ArrayList<>();
    List<Path> bitcodeFiles = new ArrayList<>();
    List<Columns> columns = new ArrayList<>();
    List<SourceModel> models = new ArrayList<>();
    Set<String> yielding = new LinkedHashSet<>();
    List<BuildDependence> dependences = new ArrayList<>(source.dependences());
    for (OtherFile other : read.get().others()) {
      SourceModel its = other.read().model();
      model = model.withCompilerChoices(its.compilerChoices());
      companions.add(other.companion());
      models.add(its);
      bitcodeFiles.add(other.bitcode());
      columns.add(other.read().columns());
      yielding.addAll(inline(its));
      dependences.addAll(other.read().dependences());
    }
    ModuleLinker.Inline inline = new ModuleLinker.Inline(inline(model), yielding);
    BiFunction<List<Path>, Columns, ModuleLinker.Linked> link =
        (parts, places) ->
            BitcodeReader.link(
                Stream.of(parts.subList(0, 1), bitcodeFiles, parts.subList(1, parts.size()))
                    .flatMap(List::stream)
                    .toList(),
                Stream.of(List.of(places), columns, List.of(Columns.UNKNOWN))
                    .flatMap(List::stream)
                    .toList(),
                inline,
                missing -> LibraryBitcode.files(tools, flags.original(), missing),
                compiler.imported);
    ModuleLinker.Linked linked =
        compiled.map(Compiled::linked).orElseGet(() -> link.apply(own, source.columns()));
    compiled = Optional.of(new Compiled(text.toString(), own, linked));
    Module module = linked.module();
    SourceModel named =
        Companions.withAliases(withNamedStaticLocals(model, source, bitcode), linked.aliases());
    SourceModel all =
        companions.isEmpty()
            ? named
            : OutsideImport.into(
                Companions.linked(named, module), source.instrumented(), models, module);
    SourceModel settled =
        SettableVariables.settled(
            NullableArrays.marked(DroppedCode.settled(all, module), module)
                .withWeakDefinitions(linked.replaceable()),
            module);
    LinkerTables tables = new LinkerTables(settled, module);
    return new Program(
        tables
            .described(settled, module)
            .withCompilerChoices(DependentFunctions.in(module, dependences))
            .withStubs(StubAnalysis.of(settled, entries.stubs(), source.instrumented())),
        file,
        instrumented,
        companions,
        flags.forSuites(),
        flags.preprocessed(),
        sources.flags().toolchain(),
        new Program.Bitcode(own, bitcodeFiles, Scripts.NONE),
        tables.sized(module),
        sources.notes(),
        sources.clangRefusal(),
        source.warnings(),
        sources.copies(),
        CppDoubles.NONE,
        sources.misread(settled.functions()),
        new MutatedProgram(
            source.mutated(),
            new MutatedProgram.Recipe(
                driver,
                CBitcode.compilerFlags(flags, model),
                Optional.empty(),
                CBitcode.DEFINES,
                () -> List.of(text.substring(source.instrumented().length())),
                (mutated, places) -> {
                  compiler.imported.remove(mutated);
                  return tables.sized(link.apply(List.of(mutated), places).module());
                }),
            scratchDir.resolve(stem + ".mutated.c"),
            scratchDir.resolve(stem + ".mutated.c" + BitcodeFile.SUFFIX)));
  }

  private static Set<String> inline(SourceModel model) {
    return model.functions().stream()
        .filter(each -> each.defined() && each.inline() && !each.fileLocal())
        .map(FunctionInfo::name)
        .collect(Collectors.toSet());
  }

  private static Set<String> undefined(SourceModel model) {
    return model.functions().stream()
        .filter(each -> !each.defined())
        .map(FunctionInfo::name)
        .collect(Collectors.toSet());
  }

  private static boolean definesMain(SourceModel model) {
    return model.function("main").filter(FunctionInfo::defined).isPresent();
  }

  static String stem(Path file) {
    return file.getFileName().toString().replaceAll("\\.[^.]*$|[^\\w.-]", "");
  }

  /** {@code -m32} if flags choose 32-bit x86, else nothing: all parts of a program need it. */
  public static List<String> widthFlags(List<String> clangFlags) {
    return FlagMeanings.narrow(clangFlags) ? List.of("-m32") : List.of();
  }

  private static SourceModel withNamedStaticLocals(
      SourceModel model, ReadSource source, Path bitcode) {
    return model.withVariables(
        StaticLocals.named(model.variables(), source.staticLocalLines(), bitcode));
  }

  private static void requireReadable(Path file) {
    if (Files.isDirectory(file)) {
      throw DiagnosticException.user(
          "not-a-file", file + " is a folder", "give one C file, such as " + file.resolve("x.c"));
    }
    if (!Files.exists(file)) {
      throw DiagnosticException.user("file-missing", "there is no file " + file, "");
    }
    if (!Files.isReadable(file)) {
      throw DiagnosticException.user("file-unreadable", file + " can't be read", "");
    }
  }

  static void requireFunctions(Path file, SourceModel model) {
    boolean any =
        model.functions().stream()
            .anyMatch(function -> function.defined() && !function.fromSystemHeader());
    if (!any) {
      throw DiagnosticException.user(
          "no-functions",
          new SourceSpan(file.toString(), 0, 0),
          "the file defines no function",
          "give the C file that defines the functions");
    }
  }
}
