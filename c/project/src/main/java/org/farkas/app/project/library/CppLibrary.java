package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Background;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.api.ParsedHeaders;
import org.farkas.job.Suggestions;
import org.farkas.library.api.CppCallOrders;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.ProgramCall;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.FaultSite;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.PrecompiledHeader;
import org.farkas.library.engine.ThunkObject;
import org.farkas.library.text.CppSupport;
import org.farkas.library.text.InstalledText;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.LinkedCppSuite;
import org.farkas.library.text.RowSheet;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A C++ library. Its suite links the unchanged sources. */
@NullMarked
final class CppLibrary extends OpenLibrary {
  /** So many tests take as long to compile as the header of their framework. */
  private static final long TESTS_PER_FRAMEWORK = 200;

  final CppHeaders exposed;
  final Choices choices;
  final Optional<TestedMain> main;
  private final UsageExamples examples;
  private final ThunkObject thunks;
  private final Optional<ArrivingFiles> late;

  /** Compiles the late files for the trial. */
  private final Optional<CppPlainObjects.Running> latePlain;

  private final List<String> meterFlags;
  private final Map<String, String> uncallable = new TreeMap<>();
  private final CppPlainObjects plain = new CppPlainObjects(this);
  private final MarkedHeaders markedHeaders;
  private final CppFramework framework;
  private final long openingMillis;
  private final Optional<PrecompiledHeader> includes;
  private CppLinkage linked;
  private @Nullable LibraryVariation variation;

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
    this.latePlain = late.map(_ -> plain.start(coming));
    latePlain.ifPresent(it -> late.orElseThrow().whenClosed(it::close));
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
    CppInterface declared = UserCalls.withFixtures(read.declared(), choices.fixtures);
    this.examples =
        new UsageExamples(
            declared.calls().stream()
                .map(CppInterface.Call::simpleName)
                .collect(Collectors.toSet()),
            declared.constants().keySet());
    texts.callers().forEach(examples::read);
    try (Background<CppFramework> found =
            Background.start(
                "framework", () -> CppFramework.of(choices.storedFramework, options, context));
        Background<Optional<PrecompiledHeader>> precompiled =
            Background.start("includes", () -> context.run(plain::ofSuite, exposed));
        CppPlainObjects.Running compilers = plain.start()) {
      this.thunks =
          ThunkObject.compile(
              withMain(
                  declared.without(UserCalls.restricted(this, coming, declared, choices.wanted))),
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
      this.linked = CppLinkage.of(this, thunks.object(), framework.kind());
      compilers.finish();
      this.includes = precompiled.result();
    }
  }

  /** Whether it has no committed suite, whose text the user may have changed. */
  boolean isNew() {
    return choices.storedFramework.isEmpty();
  }

  @Override
  List<String> precompiledIncludes() {
    return includes.map(PrecompiledHeader::flags).orElse(List.of());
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
    // A later run has all files from the start, and its build must name them in the same order.
    late.ifPresent(
        it -> files.sort(Comparator.comparing(LibraryFile::hasMain).thenComparing(it.order())));
    joining.forEach(it -> DebugLog.log("%s joins %s", LibraryCompiler.names(it.sources()), unit));
    return !joining.isEmpty();
  }

  /** Whether it has all its files, and their objects for the trial. */
  boolean isComplete() {
    return lateBatches().isEmpty() && plain.areComplete();
  }

  /** Waits for its late files, and links them too. */
  void complete() throws IOException {
    if (add(late.map(ArrivingFiles::rest).orElse(List.of()))) {
      linked = CppLinkage.of(this, thunks.object(), framework.kind());
    }
    latePlain.ifPresent(CppPlainObjects.Running::finish);
    // A file that turns out to have a main function needs other flags.
    try (CppPlainObjects.Running compilers = plain.start()) {
      compilers.finish();
    }
  }

  CppLinkage linked() {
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
    Map<String, String> all = new TreeMap<>(linked.suite().systemStubs().bySymbol());
    main.ifPresent(_ -> all.put("main", Externals.MAIN));
    return all;
  }

  @Override
  boolean gainsStubs() {
    return choices.surroundings.lacksAny(linked.suite().systemStubs());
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
            it ->
                gainsStubs() || it.support().map(Piece::text).anyMatch(linked.suite()::isStaleStub))
        .map(it -> it.map(piece -> LinkedCppSuite.isStub(piece.text()) ? "" : piece.text()));
  }

  @Override
  List<String> unchangedObjects() {
    return plain.all();
  }

  @Override
  List<String> meter() {
    return linked.program().meter(_ -> false);
  }

  @Override
  SuiteBuild measuring(SuiteBuild build, Set<String> words) {
    return build
        .withObjects(linked.measured().meter(words::contains), true)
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

  @Override
  LibraryVariation variation(List<String> objects) {
    if (variation == null) {
      variation = super.variation(objects);
    }
    return variation;
  }

  /**
   * The suite compiles the framework and the headers, but uses only some templates. A varied trial
   * builds the tests again.
   */
  @Override
  Optional<TrialCosts> trialCosts() {
    if (!context.hasDeadline() || !isComplete()) {
      return Optional.empty();
    }
    int builds = 1 + variation(unchangedObjects()).builds(linked.reachable());
    long perThunk = headerMillis() / Math.max(1, api().operations().size());
    return Optional.of(
        new TrialCosts(
            2 * framework.millis() + builds * headerMillis() * 3 / 4,
            builds * Math.max(perThunk / 2, framework.millis() / TESTS_PER_FRAMEWORK)));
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
    return linked.program();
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
    return linked.program().engine(linked.suite().systemStubs(), toolchain);
  }

  List<SuiteBuild.Part> sources() {
    return plain.parts();
  }

  /** The same for the build that the user runs. */
  List<SuiteBuild.Part> deliveredSources() {
    return sources().stream().map(part -> main.map(it -> it.delivered(part)).orElse(part)).toList();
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
            Stream.concat(libraries.stream(), linked.program().libraries().stream()).toList(),
            false)
        .with(toolchain);
  }

  @Override
  Draft print(RowSheet sheet) {
    return new Draft(
        new SuiteText(
            Map.of(
                linked.suite().fileName(),
                LibraryCalls.asBytes(linked.suite().text(api().cpp().orElseThrow(), sheet)))),
        build(
            linked.suite().fileName(),
            linked.suite().catchStyle().map(CatchStyle::flag).stream().toList(),
            deliveredSources(),
            linked.suite().libraries()),
        main.map(TestedMain::header).stream().toList());
  }

  @Override
  String printPlain(RowSheet sheet) {
    return new LinkedCppSuite(
            unit,
            isInternal(),
            Optional.empty(),
            linked.suite().includes(),
            linked.suite().project(),
            linked.suite().missing(),
            linked.suite().systemStubs())
        .text(api().cpp().orElseThrow(), sheet);
  }

  @Override
  SuiteCompiler plainCompiler() {
    List<String> libraries =
        Stream.concat(Stream.of("-pthread"), linked.suite().systemStubs().linkFlags().stream())
            .toList();
    return compiler(
        build(linked.suite().fileName(), List.of(projectFlag()), sources(), libraries),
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
