package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
import org.farkas.emit.LinkedSuite;
import org.farkas.emit.PlainStyle;
import org.farkas.emit.SuiteStyle;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PlainTypes;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.PlainObjects;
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
  final PublicInterface exposed;
  private final LibraryProgram program;
  private final UsageExamples examples;
  private LibraryApi api;

  private final List<FunctionInfo> fixtures = new ArrayList<>();
  private final List<FunctionInfo> missing = new ArrayList<>();
  final Map<String, String> replacements = new TreeMap<>();
  private final StringBuilder variables = new StringBuilder();
  private final Optional<TestFramework> framework;

  /** Whether the suite can redirect the calls of the library. */
  private final boolean redirects;

  /**
   * Reads the interface.
   *
   * @param refused functions outside the library that no test may reach, unless they allocate
   */
  CLibrary(
      String unit,
      List<LibraryFile> own,
      List<LibraryOptions.Fixture> given,
      Set<String> refused,
      ProjectTexts texts,
      LibraryContext context)
      throws IOException {
    super(unit, own, context);
    this.framework =
        options.format().filter(TestFramework.class::isInstance).map(TestFramework.class::cast);
    this.redirects = !context.isForCeedling(own.getFirst().source());
    this.exposed = PublicInterface.of(own, texts.installedHeaders(), context);
    for (LibraryOptions.Fixture each : given) {
      addFixture(each);
    }
    findExternals(refused);
    this.program =
        new LibraryProgram(
            files.stream().map(LibraryFile::compiled).toList(),
            replacements,
            Language.C,
            context.newFolder());
    this.examples =
        new UsageExamples(
            exposed.functions().stream().map(FunctionInfo::spelling).collect(Collectors.toSet()),
            exposed.declared().constants().keySet());
    texts.callers().forEach(examples::read);
    this.api = api(true);
    DebugLog.log("%s has %d operations from %s", unit, api.operations().size(), exposed.headers());
  }

  private HeaderDeclarations declarations(LibraryFile file) throws IOException {
    return HeaderDeclarations.read(
        context.root().resolve(file.source().file()), file.flags().original());
  }

  private void addFixture(LibraryOptions.Fixture fixture) throws IOException {
    if (fileAt(fixture.file()).isEmpty()) {
      files.add(
          LibraryFile.unmarked(
              new ModuleSource("", fixture.file(), files.getFirst().source().flags()), context));
    }
    fixtures.add(
        declarations(fileAt(fixture.file()).orElseThrow()).functions().stream()
            .filter(it -> it.name().equals(fixture.function()) && !it.fileLocal())
            .findFirst()
            .orElseThrow(
                () ->
                    LibraryProgram.failure(
                        "%s has no external function %s; correct the fixtures"
                            .formatted(fixture.file(), fixture.function()))));
  }

  /** A function that the project declares gets a stub, and such a variable is zero. */
  private void findExternals(Set<String> refused) throws IOException {
    refused.forEach(
        it ->
            replacements.put(
                it, Externals.isAllocator(it) ? Externals.replacement(it) : Externals.UNEXPECTED));
    Set<String> known =
        files.stream()
            .flatMap(it -> it.symbols().defined().stream())
            .collect(Collectors.toCollection(HashSet::new));
    for (LibraryFile file : files) {
      List<String> symbols =
          file.symbols().needed().stream()
              .filter(it -> !Externals.isHarmless(it))
              .filter(known::add)
              .toList();
      symbols.forEach(
          it ->
              replacements.put(
                  it,
                  (redirects && !refused.contains(it)) || Externals.isAllocator(it)
                      ? Externals.replacement(it)
                      : Externals.UNEXPECTED));
      if (symbols.stream().map(Externals::replacement).anyMatch(Externals.UNEXPECTED::equals)) {
        HeaderDeclarations declared = declarations(file);
        declared.functions().stream()
            .filter(
                it ->
                    symbols.contains(it.name())
                        && !refused.contains(it.name())
                        && Externals.replacement(it.name()).equals(Externals.UNEXPECTED)
                        && PlainTypes.of(it.type(), false).isPresent())
            .forEach(missing::add);
        for (String name : symbols.stream().filter(declared.variables()::containsKey).toList()) {
          replacements.remove(name);
          long bytes = declared.variables().getOrDefault(name, 0L);
          if (bytes > 0) {
            variables.append(
                "char stub_%1$s[%2$d] __asm__(\"%1$s\") __attribute__((aligned(16)));\n"
                    .formatted(name, bytes));
          }
        }
      }
    }
    missing.forEach(it -> replacements.remove(it.name()));
  }

  private Stream<ModuleSource> definers(FunctionInfo function) {
    return files.stream()
        .filter(it -> it.symbols().defined().contains(function.name()))
        .map(LibraryFile::source);
  }

  private LibraryApi api(boolean withInline) {
    return LibraryApi.of(
        new LibraryApi.Request(
            exposed.functions().stream()
                .filter(
                    it ->
                        (withInline || !it.fileLocal()) && isUnrestricted(it.name(), definers(it)))
                .toList(),
            fixtures,
            missing,
            replacements.values(),
            exposed.declared(),
            examples,
            redirects));
  }

  private SupportText support(UnaryOperator<Path> spelling) {
    return new SupportText(
        api,
        exposed.preamble(spelling, fixtures) + variables,
        hasSystemStubs(),
        replacements.values().stream().anyMatch(Externals::isOfFiles));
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
    return examples.orders.stream();
  }

  @Override
  Stream<String> functions() {
    return exposed.functions().stream()
        .filter(it -> definers(it).allMatch(context::isMeasured))
        .map(FunctionInfo::spelling);
  }

  @Override
  Path engine() throws IOException {
    for (boolean withInline : List.of(true, false)) {
      api = withInline ? api : api(false);
      Optional<Path> engine =
          program.engine(
              support(it -> it).thunks(), files.getFirst().flags().original(), toolchain);
      if (engine.isPresent()) {
        return engine.get();
      }
    }
    throw LibraryProgram.failure("its headers define code that calls the system");
  }

  /** The header that leads the library's calls of the system to the suite, if it needs one. */
  Optional<OutputFile> stubHeader() {
    return Optional.of(
            Draft.file(
                "stubs_" + unit + ".h",
                "/* Compile each file of the library with -include and this header. Written by"
                    + " Farkas. */\n"
                    + Externals.aliases(replacements)
                    + "__attribute__((weak)) int farkas_needs_stub_header;\n"))
        .filter(_ -> redirects && !replacements.isEmpty());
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
    replacements.keySet().stream()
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
    return !replacements.keySet().stream().allMatch(Externals::isAllocator);
  }

  private boolean hasEqualFlags() {
    return files.stream().map(this::suiteFlags).distinct().count() == 1;
  }

  private LinkedSuite suite(SequencedMap<String, LibraryTest> tests) {
    return suite(List.copyOf(tests.values()), framework);
  }

  private LinkedSuite suite(List<LibraryTest> tests, Optional<? extends SuiteStyle> style) {
    List<String> first = flagsOf(files.getFirst());
    boolean alike = hasEqualFlags();
    List<OtherFile> others = new ArrayList<>();
    for (LibraryFile file : files) {
      List<String> flags = new ArrayList<>(alike ? List.of() : flagsOf(file));
      if (stubHeader().isPresent()) {
        flags.addAll(flagsThatKeepSymbols());
        flags.addAll(List.of("-I.", "-include", Draft.name(stubHeader().get())));
      }
      flags.addAll(file.hasMain() ? List.of(OtherFile.RENAMES_MAIN) : List.of());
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
        guard + support.forSuite(tests),
        support.resets(),
        others,
        first);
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
    return suite(tests, Optional.of(new PlainStyle())).files(bodies).firstEntry().getValue();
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
    LinkedSuite suite = suite(new LinkedHashMap<>());
    List<SuiteBuild.Part> parts = new ArrayList<>();
    parts.add(new SuiteBuild.Part("tests.c", suite.flags()));
    for (OtherFile each : suite.others()) {
      Stream<String> common = hasEqualFlags() ? suite.flags().stream() : Stream.empty();
      Stream<String> own = each.renamings().stream().map(it -> headers.getOrDefault(it, it));
      parts.add(new SuiteBuild.Part(each.path(), Stream.concat(common, own).toList()));
    }
    return compiler(new SuiteBuild("tests", false, List.of(), parts, List.of()), context.tests());
  }

  @Override
  String printCalls(SequencedMap<String, LibraryTest> tests) {
    return asBytes(
        suite(tests)
            .findings(
                tests.entrySet().stream()
                    .map(
                        it ->
                            new LinkedSuite.Body(
                                it.getKey(),
                                TestStatements.of(
                                    api, LibraryTest.unchecked(it.getValue().scenario()), false),
                                true))
                    .toList()));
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
            Stream.of("-iquote", context.tests().toString(), "-DFARKAS_SECONDS=2"))
        .toList();
  }

  @Override
  boolean mayBlameStubs(boolean afterCallback) {
    return (afterCallback && !missing.isEmpty()) || !variables.isEmpty();
  }

  @Override
  Draft print(SequencedMap<String, LibraryTest> tests) {
    LinkedSuite suite = suite(tests);
    boolean checksLeaks =
        redirects
            && (replacements.keySet().stream().anyMatch(Externals::isAllocator)
                || api.has(FakeFunction.Kind.ALLOCATE));
    SequencedMap<String, String> texts =
        suite.files(
            tests.entrySet().stream()
                .map(
                    it ->
                        new LinkedSuite.Body(
                            it.getKey(),
                            TestStatements.of(api, it.getValue(), checksLeaks),
                            it.getValue().keepsState()))
                .toList());
    texts.replaceAll((_, text) -> asBytes(text));
    SuiteBuild build =
        SuiteBuild.of(
                suite.request(),
                Optional.empty(),
                List.copyOf(texts.keySet()),
                framework,
                context.tests())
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
