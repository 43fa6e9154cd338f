package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Background;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.api.ParsedHeaders;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.job.Suggestions;
import org.farkas.library.api.CppCallOrders;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.ProgramCall;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.FaultSite;
import org.farkas.library.engine.InstalledLibraries;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.PlainObjects;
import org.farkas.library.engine.ThunkObject;
import org.farkas.library.text.CppStubs;
import org.farkas.library.text.CppSupport;
import org.farkas.library.text.InstalledText;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.LinkedCppSuite;
import org.farkas.library.text.RowSheet;
import org.farkas.replay.trial.FrameworkLibrary;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A C++ library. Its suite links the unchanged sources. */
@NullMarked
final class CppLibrary extends OpenLibrary {
  /** So many tests take as long to compile as the header of their framework. */
  private static final long TESTS_PER_FRAMEWORK = 200;

  /** For a framework that this run has not compiled. */
  private static final long FRAMEWORK_MILLIS = 3_500;

  final CppHeaders exposed;
  final Choices choices;
  final Optional<TestedMain> main;
  private final UsageExamples examples;
  private final ThunkObject thunks;
  private final Optional<ArrivingFiles> late;

  /** Compiles the late files for the trial. */
  private final Optional<PlainObjects> latePlain;

  private final List<String> meterFlags;
  private final Map<String, String> uncallable = new TreeMap<>();
  private final Map<SuiteBuild.Part, String> plainObjects = new HashMap<>();
  private final MarkedHeaders markedHeaders;
  private final Framework framework;
  private final long openingMillis;
  private Linked linked;
  private @Nullable LibraryVariation variation;

  /**
   * The files that it has so far, as one program.
   *
   * @param measured what the instrumented suite is linked with
   * @param installed the flags for the shared libraries of this machine that it calls
   */
  record Linked(
      LibraryProgram program,
      LibraryProgram measured,
      Set<String> externals,
      List<String> installed,
      LinkedCppSuite suite) {}

  /** A framework, and how long its header takes to compile. */
  private record Framework(Optional<TestFramework> kind, long millis) {}

  /**
   * What its tests may call.
   *
   * @param headers empty to choose the public ones
   * @param storedFramework that of the committed suite
   * @param wanted whether tests may make a call
   */
  record Choices(
      Optional<CppHeaders> headers,
      List<LibraryOptions.Fixture> fixtures,
      List<FaultSite> tolerated,
      Optional<String> storedFramework,
      Predicate<CppInterface.Call> wanted,
      CppSurroundings surroundings) {}

  /**
   * Reads the headers, and compiles their thunks. Beside the thunks, other processors compile the
   * sources for the trial.
   *
   * @param own the first is a C++ file
   * @param late has its other files, which {@link #complete} adds
   */
  CppLibrary(
      String unit,
      List<LibraryFile> own,
      Optional<ArrivingFiles> late,
      Choices choices,
      ProjectTexts texts,
      LibraryContext context)
      throws IOException {
    super(unit, own, choices.tolerated, context);
    this.choices = choices;
    this.late = late;
    long startMillis = context.whole().nowMillis();
    this.main =
        choices.surroundings.runsMain() ? TestedMain.in(own, unit, context) : Optional.empty();
    choices.surroundings.linked().forEach(it -> files.add(it.withoutMarks()));
    List<LateBatch> coming = context.map(lateBatches(), it -> LateBatch.of(it, context));
    this.latePlain =
        late.map(
            it ->
                it.closing(
                    compilePlain(
                        plainSources(coming),
                        it.closing(ScratchFolder.createIn(context.layout().resolve(""))))));
    List<Path> ofFixtures = choices.fixtures.stream().map(LibraryOptions.Fixture::file).toList();
    CppHeaders chosen =
        choices.headers.isPresent()
            ? choices.headers.get()
            : CppHeaders.of(own, coming, ofFixtures, flagsOfCalls(), texts, context);
    CppHeaders.Read read;
    // Most often all headers compile, so their decisions are read beside their calls.
    try (Background<MarkedHeaders> ahead =
        Background.start("headers", () -> context.run(this::readHeaders, chosen))) {
      read = chosen.read(flagsOfCalls(), callers(texts, chosen), main.isPresent(), context);
      this.exposed = read.exposed();
      this.markedHeaders = exposed.equals(chosen) ? ahead.result() : readHeaders(exposed);
    }
    DebugLog.log("the headers of %s are read", unit);
    files.removeIf(it -> exposed.has(context.root().resolve(it.source().file())));
    CppInterface declared = withFixtures(read.declared(), choices.fixtures);
    this.examples =
        new UsageExamples(
            declared.calls().stream()
                .map(CppInterface.Call::simpleName)
                .collect(Collectors.toSet()),
            declared.constants().keySet());
    texts.callers().forEach(examples::read);
    try (ScratchFolder beside = ScratchFolder.createIn(context.layout().resolve(""));
        Background<Framework> found =
            Background.start("framework", () -> framework(choices.storedFramework));
        PlainObjects plain = compilePlain(plainSources(), beside)) {
      this.thunks =
          ThunkObject.compile(
              withMain(declared.without(restricted(declared, choices.wanted))),
              examples,
              markedHeaders.forThunks(
                  late.map(it -> it.slots)
                      .orElseGet(() -> new SlotRanges(LibraryFile.endSlot(files))),
                  flagsOfCalls()),
              context.newFolder());
      noteUncallable(declared);
      if (!thunks.lostFunctions().isEmpty() && !isInternal()) {
        context
            .user()
            .note(
                "warning: test_%s makes no call of %s, because the calls that Farkas chose do not compile; --verbose shows why"
                    .formatted(unit, Suggestions.listing(thunks.lostFunctions())));
      }
      this.meterFlags = markedHeaders.flagsForMeter(thunks, flagsOfCalls(), context.newFolder());
      this.framework = found.result();
      this.openingMillis = context.whole().nowMillis() - startMillis;
      late.ifPresent(it -> add(it.take()));
      this.linked = link();
      keep(plain);
    }
  }

  private List<List<ModuleSource>> lateBatches() {
    return late.map(ArrivingFiles::pending).orElse(List.of());
  }

  /** Returns whether a file has joined. */
  private boolean add(List<LibraryFile> arrived) {
    List<LibraryFile> joining = LibraryGroups.joining(arrived, own);
    own.addAll(joining);
    joining.stream()
        .filter(it -> !exposed.has(context.root().resolve(it.source().file())))
        .forEach(files::add);
    joining.forEach(it -> DebugLog.log("%s joins %s", LibraryCompiler.names(it.sources()), unit));
    return !joining.isEmpty();
  }

  private void keep(PlainObjects plain) {
    plainObjects.putAll(plain.finished(sources()));
  }

  /** Whether it has all its files, and their objects for the trial. */
  boolean isComplete() {
    return lateBatches().isEmpty() && plainObjects.keySet().containsAll(sources());
  }

  /** Waits for its late files, and links them too. */
  void complete() throws IOException {
    if (add(late.map(ArrivingFiles::rest).orElse(List.of()))) {
      linked = link();
    }
    latePlain.ifPresent(this::keep);
    // A file that turns out to have a main function needs other flags.
    List<PlainObjects.Source> missing =
        plainSources().stream().filter(it -> !plainObjects.containsKey(it.part())).toList();
    try (ScratchFolder beside = ScratchFolder.createIn(context.layout().resolve(""));
        PlainObjects plain = compilePlain(missing, beside)) {
      keep(plain);
    }
  }

  private PlainObjects compilePlain(List<PlainObjects.Source> sources, ScratchFolder beside) {
    return compile(
        SuiteBuild.ofCpp(unit + ".cpp", flagsOfSuite(), sources(), List.of(), false)
            .with(toolchain),
        sources,
        beside.path());
  }

  private Linked link() throws IOException {
    List<LibraryObject> objects =
        Stream.concat(files.stream().map(LibraryFile::compiled), Stream.of(thunks.object()))
            .toList();
    Set<String> externals = Externals.of(objects.stream().map(LibraryObject::symbols).toList());
    List<String> installed = new ArrayList<>();
    Set<String> undefined = undefined(externals, installed);
    if (!undefined.isEmpty() && installed.addAll(InstalledLibraries.flagsFor(undefined))) {
      undefined = undefined(undefined, installed);
    }
    CppStubs stubs = choices.surroundings.stubsFor(externals);
    Map<String, String> replacements = Externals.ofCpp(externals, undefined, stubs.bySymbol());
    LibraryProgram program =
        new LibraryProgram(
            objects, replacements, Language.CPP, linkFlags(installed), context.newFolder());
    // Stored suites number the stubs for their sources first.
    List<String> missing =
        undefined.stream()
            .sorted(
                Comparator.comparing(
                        (String it) ->
                            files.stream().noneMatch(file -> file.symbols().needed().contains(it)))
                    .thenComparing(it -> it))
            .toList();
    DebugLog.log(
        "%s has %d operations from %d headers; it calls %s",
        unit, api().operations().size(), exposed.headers().size(), replacements.keySet());
    return new Linked(
        program,
        // The variables of the sources must exist once, so the suite's own marked copy replaces the
        // thunks.
        isInternal() ? program.without(thunks.object(), context.newFolder()) : program,
        externals,
        installed,
        new LinkedCppSuite(
            unit,
            isInternal(),
            framework.kind(),
            exposed.preamble(context.tests()::relativize),
            context.tests().relativize(context.root()) + "/",
            missing,
            stubs));
  }

  Linked linked() {
    return linked;
  }

  private CppInterface withMain(CppInterface calls) {
    return main.isPresent() ? calls.plus(ProgramCall.MAIN) : calls;
  }

  @Override
  boolean isOnlyProgram() {
    return main.isPresent() && exposed.headers().isEmpty();
  }

  @Override
  Map<String, String> stubs() {
    Map<String, String> all = new TreeMap<>(linked.suite.systemStubs().bySymbol());
    main.ifPresent(_ -> all.put("main", Externals.MAIN));
    return all;
  }

  @Override
  boolean gainsStubs() {
    return choices.surroundings.lacksAny(linked.suite.systemStubs());
  }

  private void noteUncallable(CppInterface declared) {
    declared
        .offered()
        .forEach(it -> uncallable.put(it, "Farkas finds no instance or arguments for it"));
    declared.calls().forEach(it -> uncallable.remove(it.name()));
    thunks.lostFunctions().forEach(it -> uncallable.put(it, "its calls do not compile"));
  }

  private ParsedHeaders.Callers callers(ProjectTexts texts, CppHeaders chosen) {
    List<Path> committed =
        Stream.of(".cpp", ".h")
            .map(it -> context.tests().resolve("test_" + unit + it))
            .filter(Files::isRegularFile)
            .map(ProjectFiles::real)
            .toList();
    return new ParsedHeaders.Callers(
        texts.callers(), texts.cppCallers(chosen.headers()), committed);
  }

  private MarkedHeaders readHeaders(CppHeaders headers) throws IOException {
    return MarkedHeaders.read(
        headers,
        forTests(LibraryFile.checkedFlags(own.getFirst().source(), context)),
        options,
        context);
  }

  private static CppInterface withFixtures(
      CppInterface all, List<LibraryOptions.Fixture> fixtures) {
    for (LibraryOptions.Fixture each : fixtures) {
      if (all.calls().stream().noneMatch(it -> it.name().equals(each.function()))) {
        throw LibraryProgram.failure(
            "%s has no function %s that a test can call; correct the fixtures"
                .formatted(each.file(), each.function()));
      }
    }
    return all.withFixtures(
        fixtures.stream().map(LibraryOptions.Fixture::function).collect(Collectors.toSet()));
  }

  private Set<CppInterface.Call> restricted(
      CppInterface declared, Predicate<CppInterface.Call> wanted) {
    Map<String, ModuleSource> definers = new TreeMap<>();
    for (LibraryFile file : own) {
      for (var function : file.measured().map(it -> it.model().functions()).orElse(List.of())) {
        definers.putIfAbsent(
            function.qualifiedName(),
            file.sources().stream()
                .filter(it -> Path.of(function.where().file()).endsWith(it.file()))
                .findFirst()
                .orElse(file.source()));
      }
    }
    return declared.calls().stream()
        .filter(
            it ->
                !wanted.test(it)
                    || !isUnrestricted(
                        it.name(),
                        definers.containsKey(it.name())
                            ? Stream.of(definers.get(it.name()))
                            : lateBatches().stream().flatMap(List::stream)))
        .collect(Collectors.toSet());
  }

  /** GoogleTest is the default where it is installed. */
  private Framework framework(Optional<String> stored) {
    if (options.format().filter(CatchStyle.class::isInstance).isPresent()) {
      return new Framework(options.format().map(TestFramework.class::cast), FRAMEWORK_MILLIS);
    } else if (options.format().filter(PlainCpp.class::isInstance).isPresent()) {
      return new Framework(Optional.empty(), 0);
    } else if (stored.isPresent() && options.format().isEmpty()) {
      return new Framework(TestFramework.named(stored.get()), FRAMEWORK_MILLIS);
    }
    long startMillis = context.whole().nowMillis();
    Optional<TestFramework> installed =
        TestFramework.named("googletest")
            .filter(
                it ->
                    FrameworkLibrary.find(it, List.of(), context.tests(), context.scratch())
                        .isPresent());
    return new Framework(installed, context.whole().nowMillis() - startMillis);
  }

  /** Frameworks and the supporting code need C++14. */
  private static List<String> forTests(List<String> flags) {
    return flags.stream()
        .map(it -> it.replaceFirst("^(--?std=(?:c|gnu)\\+\\+)(98|03|0x|11)$", "$114"))
        .toList();
  }

  @Override
  InstalledText installedText(UnaryOperator<Path> spelling) {
    return CppSupport.installed(
        api().cpp().orElseThrow(),
        Stream.concat(
                Stream.of(Path.of(InstalledText.headerName(language))),
                headers().stream().map(spelling))
            .map("#include \"%s\"\n"::formatted)
            .collect(Collectors.joining()));
  }

  @Override
  Optional<SuiteText> withoutStaleStubs(SuiteText committed) {
    return Optional.of(committed)
        .filter(
            it -> gainsStubs() || it.support().map(Piece::text).anyMatch(linked.suite::isStaleStub))
        .map(it -> it.map(piece -> LinkedCppSuite.isStub(piece.text()) ? "" : piece.text()));
  }

  @Override
  List<String> unchangedObjects() {
    return sources().stream().map(it -> Objects.requireNonNull(plainObjects.get(it))).toList();
  }

  @Override
  List<String> meter() {
    return linked.program.meter(_ -> false);
  }

  @Override
  SuiteBuild measuring(SuiteBuild build, Set<String> words) {
    return build
        .withObjects(linked.measured.meter(words::contains), true)
        .withPartFlags(meterFlags);
  }

  @Override
  Map<String, String> uncallable() {
    return uncallable;
  }

  @Override
  List<Path> includedSources() {
    return exposed.sources().stream().map(context.root()::relativize).toList();
  }

  @Override
  List<String> flagsOfCalls() {
    return forTests(own.getFirst().flags().original());
  }

  @Override
  List<String> flagsBesideMarks() {
    return markedHeaders.overlay();
  }

  private List<String> linkFlags(List<String> installed) {
    return Stream.concat(
            suiteFlags(own.getFirst()).stream().filter("-fopenmp"::equals), installed.stream())
        .toList();
  }

  private Set<String> undefined(Set<String> symbols, List<String> installed) throws IOException {
    return LibraryProgram.undefined(
        symbols, toolchain, true, linkFlags(installed), context.newFolder());
  }

  @Override
  LibraryVariation variation(List<String> objects) {
    if (variation == null) {
      variation = super.variation(objects);
    }
    return variation;
  }

  /**
   * The suite compiles the framework and the headers, but uses only some templates. A varied trial
   * builds the tests a second time.
   */
  @Override
  Optional<TrialCosts> trialCosts() {
    if (!context.hasDeadline() || !isComplete()) {
      return Optional.empty();
    }
    int builds = variation(unchangedObjects()).needsBuild() ? 2 : 1;
    long perThunk = headerMillis() / Math.max(1, api().operations().size());
    return Optional.of(
        new TrialCosts(
            2 * framework.millis + builds * headerMillis() * 3 / 4,
            builds * Math.max(perThunk / 2, framework.millis / TESTS_PER_FRAMEWORK)));
  }

  /** How long another suite of this library would take, without its search. */
  long buildMillis() {
    return openingMillis + trialCosts().map(TrialCosts::fixedMillis).orElse(0L);
  }

  @Override
  boolean hasFolder() {
    return true;
  }

  @Override
  List<Path> headers() {
    return exposed.headers();
  }

  @Override
  long headerMillis() {
    return thunks.object().millis();
  }

  @Override
  Optional<Mutable> mutableHeaders() {
    return markedHeaders.source().map(it -> new Mutable(thunks.object(), it, thunks.text()));
  }

  @Override
  LibraryApi api() {
    return thunks.api();
  }

  @Override
  LibraryProgram program() {
    return linked.program;
  }

  @Override
  UsageExamples examples() {
    return examples;
  }

  @Override
  Stream<List<Scenario.Operation>> callOrders() {
    return examples.orders.stream().flatMap(new CppCallOrders(api())::resolve);
  }

  @Override
  Stream<String> functions() {
    return api().operations().stream().filter(it -> it.isTested()).map(it -> it.name());
  }

  @Override
  Stream<LibraryObject.Marked> marks() {
    return Stream.concat(super.marks(), thunks.object().marked().stream());
  }

  @Override
  Path engine() throws IOException {
    return linked.program.engine(linked.suite.systemStubs(), toolchain);
  }

  List<SuiteBuild.Part> sources() {
    return plainSources().stream().map(PlainObjects.Source::part).toList();
  }

  /** The same for the build that the user runs. */
  List<SuiteBuild.Part> deliveredSources() {
    return sources().stream().map(part -> main.map(it -> it.delivered(part)).orElse(part)).toList();
  }

  private List<PlainObjects.Source> plainSources(List<LateBatch> coming) {
    List<PlainObjects.Source> sources = new ArrayList<>();
    for (LateBatch each : coming) {
      List<String> identity = identity(each.flags(), each.headers());
      each.sources().stream()
          .map(it -> new SuiteBuild.Part(pathOf(it), suiteFlags(each.flags())))
          .forEach(it -> sources.add(new PlainObjects.Source(it, identity)));
    }
    return sources;
  }

  /** A new header may hide one that a stored object has read, so their paths are compared. */
  private List<String> identity(ClangFlags flags, Set<Path> headers) {
    return List.of(context.tests().toString(), flags.toolchain().identity(), headers.toString());
  }

  private List<PlainObjects.Source> plainSources() {
    List<PlainObjects.Source> sources = new ArrayList<>();
    for (LibraryFile each : files) {
      List<String> flags = new ArrayList<>(suiteFlags(each));
      Optional<TestedMain> ownMain = main.filter(it -> it.file().source().equals(each.source()));
      if (each.hasMain()) {
        flags.addAll(ownMain.map(TestedMain::flags).orElse(List.of(OtherFile.RENAMES_MAIN)));
      }
      List<String> identity =
          each.measured().isEmpty() || ownMain.isPresent()
              ? List.of()
              : identity(each.flags(), each.headers());
      each.sources()
          .forEach(
              it ->
                  sources.add(
                      new PlainObjects.Source(new SuiteBuild.Part(pathOf(it), flags), identity)));
    }
    return sources;
  }

  @Override
  List<String> plainObjects(Draft draft) {
    return unchangedObjects();
  }

  /** Those for the file with the tests. Their paths start at its folder. */
  List<String> flagsOfSuite() {
    return forTests(suiteFlags(own.getFirst()));
  }

  private SuiteBuild build(
      String file, List<String> more, List<SuiteBuild.Part> sources, List<String> libraries) {
    return SuiteBuild.ofCpp(
            file,
            Stream.concat(flagsOfSuite().stream(), more.stream()).toList(),
            sources,
            Stream.concat(libraries.stream(), linkFlags(linked.installed).stream()).toList(),
            false)
        .with(toolchain);
  }

  @Override
  Draft print(RowSheet sheet) {
    return new Draft(
        new SuiteText(
            Map.of(
                linked.suite.fileName(),
                LibraryCalls.asBytes(linked.suite.text(api().cpp().orElseThrow(), sheet)))),
        build(
            linked.suite.fileName(),
            linked.suite.catchStyle().map(CatchStyle::flag).stream().toList(),
            deliveredSources(),
            linked.suite.libraries()),
        main.map(TestedMain::header).stream().toList());
  }

  @Override
  String printPlain(RowSheet sheet) {
    return new LinkedCppSuite(
            unit,
            isInternal(),
            Optional.empty(),
            linked.suite.includes(),
            linked.suite.project(),
            linked.suite.missing(),
            linked.suite.systemStubs())
        .text(api().cpp().orElseThrow(), sheet);
  }

  @Override
  SuiteCompiler plainCompiler() {
    List<String> libraries =
        Stream.concat(Stream.of("-pthread"), linked.suite.systemStubs().linkFlags().stream())
            .toList();
    return compiler(
        build(linked.suite.fileName(), List.of(projectFlag()), sources(), libraries),
        context.tests());
  }

  @Override
  Set<String> callsOfHeaders() {
    return thunks.object().symbols().needed();
  }

  @Override
  String printCalls(SequencedMap<String, LibraryCalls> tests) {
    return new CppFindings(this).print(tests);
  }

  @Override
  Path buildChecked(String calls) throws IOException {
    return new CppFindings(this).build(calls);
  }

  @Override
  boolean mayBlameStubs(boolean afterCallback) {
    return false;
  }
}
