package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.text.Include;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.OtherFile;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.SystemStubs;
import org.farkas.library.api.TableSeeds;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.FaultSite;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.PlainObjects;
import org.farkas.library.text.InstalledText;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.RowSheet;
import org.farkas.library.text.SupportText;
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

  final boolean isProgram;

  /** Whether nothing suggests that others call the functions in its headers. */
  private final boolean isOnlyProgram;

  final Optional<TestFramework> framework;

  /** Whether the suite can redirect the calls of the library. */
  final boolean redirects;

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
    super(unit, own, choices.tolerated, context);
    this.framework =
        options.format().filter(TestFramework.class::isInstance).map(TestFramework.class::cast);
    this.redirects = !context.isForCeedling(own.getFirst().source());
    Set<String> installed = texts.installedHeaders();
    this.exposed = PublicInterface.of(own, installed, context);
    choices.linked.forEach(it -> files.add(it.withoutMarks()));
    for (LibraryOptions.Fixture each : choices.fixtures) {
      addFixture(each);
    }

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
            && (!choices.linked.isEmpty() || !isIncludedBy(texts.callers()))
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

  /** A manual may name the functions of a program, but only a caller includes its files. */
  private boolean isIncludedBy(List<String> callers) {
    Set<String> names =
        Stream.concat(exposed.headers().stream(), own.stream().map(it -> it.source().file()))
            .map(it -> String.valueOf(it.getFileName()))
            .collect(Collectors.toSet());
    return callers.stream()
        .flatMap(it -> Include.namesIn(it).stream())
        .anyMatch(it -> names.contains(it.substring(it.lastIndexOf('/') + 1)));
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

  SupportText support(UnaryOperator<Path> spelling) {
    return new SupportText(
        api,
        exposed.preamble(spelling, fixtures) + externals.variables,
        Set.copyOf(externals.replacements.values()),
        spelling.apply(context.root()) + "/");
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
  boolean isOnlyProgram() {
    return isOnlyProgram;
  }

  @Override
  boolean hasFolder() {
    return redirects;
  }

  @Override
  boolean checksLeaks() {
    return redirects
        && (externals.replacements.keySet().stream().anyMatch(Externals::isAllocator)
            || api.has(FakeFunction.Kind.ALLOCATE));
  }

  @Override
  List<Path> headers() {
    return exposed.headers();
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
    return Stream.concat(
        examples.orders.stream()
            .map(order -> order.stream().filter(it -> it.form() == Scenario.Form.CALL).toList()),
        new TableSeeds(api).of(examples));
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

  CSuitePrinter printer() {
    return new CSuitePrinter(this);
  }

  @Override
  Draft print(RowSheet sheet) {
    return printer().print(sheet);
  }

  @Override
  String printPlain(RowSheet sheet) {
    return printer().printPlain(sheet);
  }

  @Override
  SuiteCompiler plainCompiler() {
    return printer().plainCompiler();
  }

  @Override
  String printCalls(SequencedMap<String, LibraryCalls> tests) {
    return printer().printCalls(tests);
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

  @Override
  InstalledText installedText(UnaryOperator<Path> spelling) {
    String helpers = "#include \"%s\"\n".formatted(InstalledText.headerName(language));
    return support(it -> it).installed(exposed.preamble(spelling, helpers) + externals.variables);
  }

  @Override
  List<String> unchangedObjects() {
    List<SuiteBuild.Part> parts =
        files.stream()
            .map(
                it ->
                    new SuiteBuild.Part(
                        pathOf(it.source()),
                        Stream.concat(suiteFlags(it).stream(), Stream.of(OtherFile.RENAMES_MAIN))
                            .toList()))
            .toList();
    List<SuiteBuild.Part> all =
        Stream.concat(Stream.of(new SuiteBuild.Part("tests.c", List.of())), parts.stream())
            .toList();
    try (PlainObjects objects =
        compile(
            new SuiteBuild("tests", false, List.of(), all, List.of()),
            parts.stream().map(it -> new PlainObjects.Source(it, List.of())).toList(),
            context.tests())) {
      return objects.of(parts);
    }
  }

  /** A program without calls has the stubs. */
  @Override
  List<String> meter() throws IOException {
    List<String> flags =
        Stream.concat(flagsOfCalls().stream(), Stream.of("-Dmain=farkas_unused_main")).toList();
    Path stubs =
        LibraryObject.plain(
            LibraryTrial.CHECKED_HEAP + printCalls(new LinkedHashMap<>()),
            flags,
            context.newFolder());
    return Stream.concat(
            Stream.of(stubs.toString(), "-Wl,--allow-multiple-definition"),
            program.meter(_ -> true).stream())
        .toList();
  }

  @Override
  List<String> flagsOfCalls() {
    return Stream.concat(
            files.getFirst().flags().original().stream(),
            Stream.of("-iquote", context.tests().toString(), "-DFARKAS_SECONDS=2", projectFlag()))
        .toList();
  }

  @Override
  boolean mayBlameStubs(boolean afterCallback) {
    return (afterCallback && !externals.missing.isEmpty()) || !externals.variables.isEmpty();
  }
}
