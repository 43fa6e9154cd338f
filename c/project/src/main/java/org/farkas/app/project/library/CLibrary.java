package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.LinkedSuite;
import org.farkas.emit.PlainStyle;
import org.farkas.emit.SuiteStyle;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.TableSeeds;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.FaultSite;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.PlainObjects;
import org.farkas.library.engine.SystemStubs;
import org.farkas.library.text.LibraryTest;
import org.farkas.library.text.SupportText;
import org.farkas.library.text.TestStatements;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** A C library. Its suite leads allocations and calls of the system to stubs. */
@NullMarked
final class CLibrary extends OpenLibrary {
  private static final Pattern USUAL_MAIN =
      Pattern.compile("\\bint\\s+main\\s*\\(\\s*(\\)|(void|int|const)\\b)");

  final PublicInterface exposed;
  private final LibraryProgram program;
  private final UsageExamples examples;
  private LibraryApi api;

  private final List<FunctionInfo> fixtures = new ArrayList<>();
  final LibraryExternals externals;
  private final List<FaultSite> tolerated;
  private final boolean isProgram;

  /** Whether nothing suggests that others call the functions in its headers. */
  private final boolean isOnlyProgram;

  private final Optional<TestFramework> framework;

  /** Whether the suite can redirect the calls of the library. */
  private final boolean redirects;

  /**
   * What the user and the committed suite decide.
   *
   * @param stubs those of the committed suite, if there is one
   * @param linked further files, whose targets and mutants belong to another suite
   * @param refused functions outside the library that no test may reach, unless they allocate
   */
  record Choices(
      List<LibraryOptions.Fixture> fixtures,
      List<FaultSite> tolerated,
      Optional<Map<String, String>> stubs,
      Set<String> refused,
      List<LibraryFile> linked) {}

  /** Reads the interface. */
  CLibrary(
      String unit,
      List<LibraryFile> own,
      Choices choices,
      ProjectTexts texts,
      LibraryContext context)
      throws IOException {
    super(unit, own, context);
    this.framework =
        options.format().filter(TestFramework.class::isInstance).map(TestFramework.class::cast);
    this.redirects = !context.isForCeedling(own.getFirst().source());
    Set<String> installed = texts.installedHeaders();
    this.exposed = PublicInterface.of(own, installed, context);
    choices.linked.forEach(it -> files.add(it.withoutMarks()));
    for (LibraryOptions.Fixture each : choices.fixtures) {
      addFixture(each);
    }
    this.tolerated = choices.tolerated.stream().map(it -> it.within(context.root())).toList();
    this.isProgram =
        redirects
            && choices.stubs.map(it -> it.containsKey("main")).orElse(true)
            && own.stream().anyMatch(it -> it.hasMain() && hasUsualMain(it));
    this.externals =
        new LibraryExternals(
            files,
            new LibraryExternals.Terms(choices.stubs.orElse(Map.of()), choices.refused, redirects),
            context);
    this.program =
        new LibraryProgram(
            files.stream().map(LibraryFile::compiled).toList(),
            externals.replacements,
            Language.C,
            externals.libraries,
            context.newFolder());
    HeaderCalls inHeaders =
        HeaderCalls.of(
            exposed,
            files.stream()
                .flatMap(it -> it.symbols().defined().stream())
                .collect(Collectors.toSet()),
            files.getFirst().flags().original(),
            context);
    this.examples =
        new UsageExamples(
            Stream.concat(exposed.functions().stream(), inHeaders.functions().stream())
                .map(FunctionInfo::spelling)
                .collect(Collectors.toSet()),
            exposed.declared().constants().keySet());
    texts.callers().forEach(examples::read);
    this.isOnlyProgram =
        isProgram
            && examples.orders.isEmpty()
            && own.stream()
                .allMatch(
                    it ->
                        context.sources().targets().apply(it.source()).kind()
                            == BuildTarget.Kind.PROGRAM)
            && exposed.headers().stream()
                .map(it -> String.valueOf(it.getFileName()))
                .noneMatch(installed::contains);
    this.api = api(inHeaders);
    DebugLog.log("%s has %d operations from %s", unit, api.operations().size(), exposed.headers());
  }

  private static boolean hasUsualMain(LibraryFile file) {
    return file.measured().filter(it -> USUAL_MAIN.matcher(it.text()).find()).isPresent();
  }

  private void addFixture(LibraryOptions.Fixture fixture) throws IOException {
    if (fileAt(fixture.file()).isEmpty()) {
      files.add(
          LibraryFile.unmarked(
              new ModuleSource("", fixture.file(), files.getFirst().source().flags()), context));
    }
    fixtures.add(
        fileAt(fixture.file()).orElseThrow().declarations(context).functions().stream()
            .filter(it -> it.name().equals(fixture.function()) && !it.fileLocal())
            .findFirst()
            .orElseThrow(
                () ->
                    LibraryProgram.failure(
                        "%s has no external function %s; correct the fixtures"
                            .formatted(fixture.file(), fixture.function()))));
  }

  private Stream<ModuleSource> definers(FunctionInfo function) {
    return files.stream()
        .filter(it -> it.symbols().defined().contains(function.name()))
        .map(LibraryFile::source);
  }

  private LibraryApi api(HeaderCalls inHeaders) {
    return LibraryApi.of(
        new LibraryApi.Request(
            Stream.concat(exposed.functions().stream(), inHeaders.functions().stream())
                .filter(it -> !isOnlyProgram && isUnrestricted(it.name(), definers(it)))
                .toList(),
            fixtures,
            externals.missing,
            externals.replacements.values(),
            exposed.declared(),
            examples,
            inHeaders.macros(),
            isProgram,
            redirects));
  }

  private SupportText support(UnaryOperator<Path> spelling) {
    return new SupportText(
        api,
        exposed.preamble(spelling, fixtures) + externals.variables,
        Set.copyOf(externals.replacements.values()),
        spelling.apply(context.root()) + "/");
  }

  @Override
  List<FaultSite> tolerated() {
    return tolerated;
  }

  @Override
  Map<String, String> stubs() {
    Map<String, String> all = new TreeMap<>(externals.replacements);
    all.values().removeIf(it -> !SystemStubs.isStub(it) || it.equals(Externals.UNEXPECTED));
    if (isProgram) {
      all.put("main", Externals.MAIN);
    }
    return all;
  }

  @Override
  boolean hasFolder() {
    return redirects;
  }

  @Override
  String statements(LibraryTest test) {
    return TestStatements.of(api, test, false);
  }

  @Override
  LibraryApi api() {
    return api;
  }

  @Override
  LibraryProgram program() {
    return program;
  }

  @Override
  UsageExamples examples() {
    return examples;
  }

  @Override
  Stream<List<Scenario.Operation>> callOrders() {
    return Stream.concat(examples.orders.stream(), new TableSeeds(api).of(examples));
  }

  @Override
  Stream<String> functions() {
    return Stream.concat(
        exposed.functions().stream()
            .filter(it -> !isOnlyProgram && definers(it).allMatch(context::isMeasured))
            .map(FunctionInfo::spelling),
        Stream.of("main").filter(_ -> isProgram));
  }

  @Override
  Path engine() throws IOException {
    List<String> flags = files.getFirst().flags().original();
    try {
      return program.engine(support(it -> it), flags, toolchain);
    } catch (DiagnosticException e) {
      DebugLog.log(
          "%s is searched without the code in its headers: %s", unit, e.diagnostic().message());
      api = api(HeaderCalls.NONE);
      return program.engine(support(it -> it), flags, toolchain);
    }
  }

  /** The header that leads the library's calls of the system to the suite, if it needs one. */
  Optional<OutputFile> stubHeader() {
    return Optional.of(
            Draft.file(
                "stubs_" + unit + ".h",
                "/* Compile each file of the library with -include and this header. Written by"
                    + " Farkas. */\n"
                    + Externals.aliases(externals.replacements)
                    + (isProgram ? Externals.MAIN_MACRO : "")
                    + "__attribute__((weak)) int farkas_needs_stub_header;\n"))
        .filter(_ -> redirects && (isProgram || !externals.replacements.isEmpty()));
  }

  /**
   * The aliases name the symbols that a file needs with the project's flags. These flags follow
   * those that the user gives to the build of the suite, and keep the symbols the same. Otherwise
   * the compiler would turn {@code malloc} and {@code memset} into {@code calloc}, the C library's
   * headers would turn {@code open} into {@code __open_2} or {@code open64}, and link-time
   * optimisation would apply the aliases to the stubs themselves.
   */
  private List<String> flagsThatKeepSymbols() {
    List<String> flags = new ArrayList<>(List.of("-fno-lto"));
    externals.replacements.keySet().stream()
        .filter(Externals::isAllocator)
        .forEach(it -> flags.add("-fno-builtin-" + it));
    if (hasSystemStubs()) {
      flags.add("-Wp,-U_FORTIFY_SOURCE");
    }
    return flags;
  }

  /** All files of a program must agree on the size of an offset. */
  private List<String> flagsOf(LibraryFile file) {
    List<String> flags = suiteFlags(file);
    return stubHeader().isPresent() && hasSystemStubs()
        ? Stream.concat(Stream.of("-U_FILE_OFFSET_BITS", "-U_TIME_BITS"), flags.stream()).toList()
        : flags;
  }

  private boolean hasSystemStubs() {
    return !externals.replacements.keySet().stream().allMatch(Externals::isAllocator);
  }

  private boolean hasEqualFlags() {
    return files.stream().map(this::suiteFlags).distinct().count() == 1;
  }

  private LinkedSuite suite(List<LinkedSuite.Body> tests, Optional<? extends SuiteStyle> style) {
    List<String> first = flagsOf(files.getFirst());
    boolean alike = hasEqualFlags();
    List<OtherFile> others = new ArrayList<>();
    for (LibraryFile file : files) {
      List<String> flags = new ArrayList<>(alike ? List.of() : flagsOf(file));
      if (stubHeader().isPresent()) {
        flags.addAll(flagsThatKeepSymbols());
        flags.addAll(List.of("-I.", "-include", Draft.name(stubHeader().get())));
      }
      flags.addAll(file.hasMain() && !isProgram ? List.of(OtherFile.RENAMES_MAIN) : List.of());
      others.add(OtherFile.behind(others, pathOf(file.source()), flags));
    }
    SupportText support = support(context.tests()::relativize);
    String guard =
        stubHeader()
            .map(
                it ->
                    "/* Without %s, the library would call the real system. */\nextern int farkas_needs_stub_header;\nint *farkas_stub_header = &farkas_needs_stub_header;\n\n"
                        .formatted(Draft.name(it)))
            .orElse("");
    return new LinkedSuite(
        unit,
        style,
        support.preamble(),
        guard + support.forSuite(tests.stream().map(LinkedSuite.Body::statements).toList()),
        support.resets(),
        others,
        first,
        externals.libraries);
  }

  @Override
  String printPlain(List<LibraryTest> tests) {
    List<LinkedSuite.Body> bodies =
        IntStream.range(0, tests.size())
            .mapToObj(
                i ->
                    new LinkedSuite.Body(
                        Integer.toString(i + 1),
                        TestStatements.of(api, tests.get(i), false),
                        false))
            .toList();
    return suite(bodies, Optional.of(new PlainStyle())).files(bodies).firstEntry().getValue();
  }

  /** The tests folder does not have the present header of stubs yet. */
  @Override
  SuiteCompiler plainCompiler() {
    Map<String, String> headers = new HashMap<>();
    try {
      for (OutputFile each : stubHeader().stream().toList()) {
        Path file = Files.write(context.newFolder().resolve(Draft.name(each)), each.content());
        headers.put(Draft.name(each), file.toString());
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(context.scratch(), e);
    }
    LinkedSuite suite = suite(List.of(), framework);
    List<SuiteBuild.Part> parts = new ArrayList<>();
    parts.add(
        new SuiteBuild.Part(
            "tests.c", Stream.concat(suite.flags().stream(), Stream.of(projectFlag())).toList()));
    for (OtherFile each : suite.others()) {
      Stream<String> common = hasEqualFlags() ? suite.flags().stream() : Stream.empty();
      Stream<String> own = each.renamings().stream().map(it -> headers.getOrDefault(it, it));
      parts.add(new SuiteBuild.Part(each.path(), Stream.concat(common, own).toList()));
    }
    return compiler(
        new SuiteBuild("tests", false, List.of(), parts, externals.libraries), context.tests());
  }

  /** A program that runs in a scratch folder finds the samples by an absolute path. */
  private String projectFlag() {
    return "-DFARKAS_PROJECT=" + CharacterText.string(context.root() + "/");
  }

  @Override
  String printCalls(SequencedMap<String, LibraryTest> tests) {
    // A stored scenario does not say whether it touches files.
    boolean opensFiles = externals.replacements.values().stream().anyMatch(SystemStubs::opensFiles);
    List<LinkedSuite.Body> bodies =
        tests.entrySet().stream()
            .map(
                it ->
                    new LinkedSuite.Body(
                        it.getKey(),
                        statements(
                            LibraryTest.unchecked(
                                it.getValue().scenario(),
                                opensFiles
                                    || isProgram
                                    || it.getValue().usesFolder()
                                    || it.getValue().givesFiles())),
                        true))
            .toList();
    return LibraryTest.asBytes(suite(bodies, framework).findings(bodies));
  }

  /** Builds a program of {@link #printCalls} with some form of the library. */
  Path build(String calls, List<String> objects) throws IOException {
    return program.link(
        LibraryObject.plain(calls, flagsOfCalls(), context.newFolder()), objects, toolchain);
  }

  @Override
  Path buildChecked(String calls) throws IOException {
    Path file =
        Files.writeString(
            context.newFolder().resolve("calls.c"),
            LibraryTrial.CHECKED_HEAP + calls,
            StandardCharsets.ISO_8859_1);
    return program.link(
        LibraryObject.compile(file, flagsOfCalls(), file.resolveSibling("calls.o")).object(),
        program.meter(_ -> true),
        toolchain);
  }

  @Override
  List<String> plainObjects(Draft suite) {
    List<SuiteBuild.Part> parts =
        suite.build().parts().stream()
            .filter(it -> !suite.build().ownParts().contains(it))
            .toList();
    try (ScratchFolder beside = ScratchFolder.createIn(context.layout().resolve(""))) {
      OutputFolder folder = new OutputFolder(beside.path(), "", true);
      suite
          .others()
          .forEach(it -> folder.store(new OutputFile(Draft.name(it), it.content(), false)));
      try (PlainObjects objects =
          compile(
              suite.build(),
              parts.stream().map(it -> new PlainObjects.Source(it, List.of())).toList(),
              beside.path())) {
        return objects.of(parts);
      }
    }
  }

  private List<String> flagsOfCalls() {
    return Stream.concat(
            files.getFirst().flags().original().stream(),
            Stream.of("-iquote", context.tests().toString(), "-DFARKAS_SECONDS=2", projectFlag()))
        .toList();
  }

  @Override
  boolean mayBlameStubs(boolean afterCallback) {
    return (afterCallback && !externals.missing.isEmpty()) || !externals.variables.isEmpty();
  }

  @Override
  Draft print(SequencedMap<String, LibraryTest> tests) {
    boolean checksLeaks =
        redirects
            && (externals.replacements.keySet().stream().anyMatch(Externals::isAllocator)
                || api.has(FakeFunction.Kind.ALLOCATE));
    List<LinkedSuite.Body> bodies =
        tests.entrySet().stream()
            .map(
                it ->
                    new LinkedSuite.Body(
                        it.getKey(),
                        TestStatements.of(api, it.getValue(), checksLeaks),
                        it.getValue().keepsState()))
            .toList();
    LinkedSuite suite = suite(bodies, framework);
    SequencedMap<String, String> texts = suite.files(bodies);
    texts.replaceAll((_, text) -> LibraryTest.asBytes(text));
    SuiteBuild build =
        SuiteBuild.of(
                suite.request(),
                Optional.empty(),
                List.copyOf(texts.keySet()),
                framework,
                context.tests())
            .withLibraries(externals.libraries)
            .with(toolchain);
    return new Draft(
        new SuiteText(texts),
        hasEqualFlags()
            ? build
            : build.withParts(
                build.parts().stream()
                    .map(
                        it ->
                            build.ownParts().contains(it)
                                ? new SuiteBuild.Part(it.source(), build.flagsOf(it))
                                : it)
                    .toList(),
                false),
        stubHeader().stream().toList());
  }
}
