package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.criteria.Ledger;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.engine.FaultSite;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.PlainObjects;
import org.farkas.library.text.InstalledText;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.RowSheet;
import org.farkas.library.text.Statements;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.farkas.source.language.Language;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/** A library that is linked, with its interface and the form of its suite. */
@NullMarked
abstract sealed class OpenLibrary permits CLibrary, CppLibrary {
  final String unit;

  /** Its sources. */
  final List<LibraryFile> own;

  /** What its suite is linked with. */
  final List<LibraryFile> files;

  final LibraryContext context;
  final GenerateOptions options;
  final BuildToolchain toolchain;
  final Language language;

  /** The faults that the user lets its tests pass. Their files are named from the root. */
  final List<FaultSite> tolerated;

  OpenLibrary(
      String unit, List<LibraryFile> own, List<FaultSite> tolerated, LibraryContext context) {
    this.tolerated = tolerated.stream().map(it -> it.within(context.root())).toList();
    this.unit = unit;
    this.context = context;
    this.own = new ArrayList<>(own);
    this.files = new ArrayList<>(own);
    this.options = context.of(own.getFirst().source()).general();
    this.toolchain = own.getFirst().flags().toolchain();
    this.language = own.getFirst().language();
  }

  abstract LibraryApi api();

  abstract LibraryProgram program();

  abstract UsageExamples examples();

  /** The calls of the project's tests and examples. */
  abstract Stream<List<Scenario.Operation>> callOrders();

  /** The functions of the interface that need tests, even without a decision. */
  abstract Stream<String> functions();

  /** The public functions without an operation, with the reason. */
  Map<String, String> uncallable() {
    return api().uncallable();
  }

  /** Whether its suite includes some sources, and calls their internal code. */
  final boolean isInternal() {
    return !includedSources().isEmpty();
  }

  /** Whether its tests only run {@code main}. */
  abstract boolean isOnlyProgram();

  /** The sources that its suite includes for their internal code, from the root. */
  List<Path> includedSources() {
    return List.of();
  }

  /** By function of the system, the stub that its suite has. */
  Map<String, String> stubs() {
    return Map.of();
  }

  /** Whether its committed suite gets stubs without which the search has had to discard runs. */
  boolean gainsStubs() {
    return false;
  }

  /**
   * The text of a committed suite without its stubs, if one of them would hide the library's code,
   * or if it gains some.
   */
  Optional<SuiteText> withoutStaleStubs(SuiteText committed) {
    return Optional.empty();
  }

  /** Whether its suite can give a test real files. */
  abstract boolean hasFolder();

  /** A program that runs in a scratch folder finds the samples by an absolute path. */
  String projectFlag() {
    return "-DFARKAS_PROJECT=" + CharacterText.string(context.root() + "/");
  }

  /** Whether its rows fail if they leave memory. */
  boolean checksLeaks() {
    return false;
  }

  /** Its public headers, with absolute paths. */
  abstract List<Path> headers();

  final String inOneLine(Scenario calls) {
    return String.join(" ", Statements.of(api(), LibraryCalls.of(calls)))
        .strip()
        .replaceAll("\"\\R\\s*\"|(?<=\\()\\R\\s*", "")
        .replaceAll("\\s*\\R\\s*", " ")
        .replaceFirst(";$", "");
  }

  /** How many targets of a file some slots leave open. */
  final int openTargets(LibraryObject.Marked file, BitSet covered) {
    Set<String> functions =
        file.model().functions().stream()
            .map(MeasuredSource.Definition::name)
            .collect(Collectors.toSet());
    ExistingCoverage.Test all = new ExistingCoverage.Test("", file.marks().read(file.own(covered)));
    Ledger gap =
        Ledger.of(file.model(), options.criterion(), functions)
            .without(new ExistingCoverage(List.of(all)));
    return gap.items().size() + gap.pairs().size();
  }

  /** How many targets some slots cover. */
  final int targetsOf(BitSet slots) {
    return marks().mapToInt(it -> openTargets(it, new BitSet()) - openTargets(it, slots)).sum();
  }

  /** Links the search. */
  abstract Path engine() throws IOException;

  abstract Draft print(RowSheet sheet);

  /** Prints rows as a program without a framework, which numbers its tests. */
  abstract String printPlain(RowSheet sheet);

  /** The text of its installed file, which names its headers in a given way. */
  abstract InstalledText installedText(UnaryOperator<Path> spelling);

  /** The objects of its files as the project compiles them, without stubs. */
  abstract List<String> unchangedObjects();

  /** The flags with which a file that calls it is compiled. Their paths are absolute. */
  abstract List<String> flagsOfCalls();

  /**
   * Further flags for calls that clang compiles, and links with the marked files. A class may have
   * other members for the build's compiler, whose lines these files have.
   */
  List<String> flagsBesideMarks() {
    return List.of();
  }

  /** Flags that save the build's compiler the includes of its tests. */
  List<String> precompiledIncludes() {
    return List.of();
  }

  /** What a program needs to print its slots, beside an object that calls the library. */
  abstract List<String> meter() throws IOException;

  /** The build of its suite that prints slots. The suite has only the stubs among some words. */
  SuiteBuild measuring(SuiteBuild build, Set<String> words) {
    return build.withObjects(program().meter(words::contains), true);
  }

  /** Builds the programs of {@link #printPlain} in the tests folder. */
  abstract SuiteCompiler plainCompiler();

  /** The symbols that the code in its public headers needs, if it is a C++ library. */
  Set<String> callsOfHeaders() {
    return Set.of();
  }

  /** A program that makes the calls of some tests without any check, with one byte in each char. */
  abstract String printCalls(SequencedMap<String, LibraryCalls> tests);

  /** Builds such a program with sanitizers, which also guard the arguments. */
  abstract Path buildChecked(String calls) throws IOException;

  /**
   * Whether a fault may be due to a stub, after a callback or stub has answered or without that.
   */
  abstract boolean mayBlameStubs(boolean afterCallback);

  /** The objects of its files for the plain build of a suite, in their order. */
  abstract List<String> plainObjects(Draft suite);

  /** The varied trial of its new tests. */
  LibraryVariation variation(List<String> plainObjects) {
    return new LibraryVariation(this, plainObjects);
  }

  /** How long the trial of a new suite and of its findings will take. */
  record TrialCosts(long fixedMillis, long millisPerTest) {}

  /** Present if the search must leave time for the trial. */
  Optional<TrialCosts> trialCosts() {
    return Optional.empty();
  }

  /** How long the public headers took to compile with their calls; 0 in C. */
  long headerMillis() {
    return 0;
  }

  /**
   * An object that the search can link again with mutants.
   *
   * @param rest the code that follows the text of its source
   */
  record Mutable(LibraryObject compiled, MeasuredSource source, String rest) {}

  /** Its public headers, if it has their functions in an object. */
  Optional<Mutable> mutableHeaders() {
    return Optional.empty();
  }

  /** Starts to compile sources, in a folder beside the tests. */
  final PlainObjects compile(SuiteBuild build, List<PlainObjects.Source> sources, Path folder) {
    return new PlainObjects(compiler(build, folder), sources, context.options().cores());
  }

  final SuiteCompiler compiler(SuiteBuild build, Path folder) {
    return new SuiteCompiler(
        language -> {
          BuildToolchain used =
              own.stream()
                  .filter(it -> it.language() == language)
                  .map(it -> it.flags().toolchain())
                  .findFirst()
                  .orElse(toolchain);
          return used.command(used.gcc().orElseGet(used::clang).toString(), List.of());
        },
        Optional.of(toolchain),
        build,
        build.cpp() ? SuiteCompiler.Variant.FRAMEWORK : SuiteCompiler.Variant.PLAIN,
        folder,
        context.scratch());
  }

  Stream<LibraryObject.Marked> marks() {
    return files.stream().flatMap(it -> it.compiled().marked().stream());
  }

  /** The end of its slots, with those of its headers. */
  final int endSlot() {
    return marks().mapToInt(LibraryObject.Marked::endSlot).max().orElse(0);
  }

  /** Functions whose inputs the user restricts are left to their own searches. */
  final boolean isUnrestricted(String function, Stream<ModuleSource> definers) {
    return definers
        .map(it -> context.of(it).of(function))
        .allMatch(
            it ->
                it.precondition().isEmpty()
                    && it.strategy().name().equals(options.strategy().name())
                    && it.shapes().equals(ShapeOptions.DEFAULT)
                    && it.source().entries().preparations().optionsOf(function).stream()
                        .allMatch(each -> each.setup().isEmpty()));
  }

  final List<String> suiteFlags(LibraryFile file) {
    return suiteFlags(file.flags());
  }

  final List<String> suiteFlags(ClangFlags flags) {
    return Stream.concat(
            FlagPaths.rebased(
                FlagPaths.within(flags.forSuites(), context.root()),
                context.root(),
                context.tests())
                .stream(),
            BuildSettings.SEMANTICS_FLAGS.stream())
        .toList();
  }

  /** The path of a file from the tests folder. */
  final String pathOf(ModuleSource source) {
    return context.tests().relativize(context.root().resolve(source.file())).toString();
  }

  final Optional<LibraryFile> fileAt(Path fromRoot) {
    return files.stream().filter(it -> it.source().file().equals(fromRoot)).findFirst();
  }
}
