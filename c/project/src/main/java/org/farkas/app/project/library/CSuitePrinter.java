package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.base.text.CLexer;
import org.farkas.emit.LinkedSuite;
import org.farkas.emit.PlainStyle;
import org.farkas.emit.SuiteStyle;
import org.farkas.emit.request.OtherFile;
import org.farkas.job.output.OutputFile;
import org.farkas.library.api.SystemStubs;
import org.farkas.library.engine.Externals;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.RowSheet;
import org.farkas.library.text.Statements;
import org.farkas.library.text.SupportText;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.jspecify.annotations.NullMarked;

/** Prints the tests of a C library, with the stubs and the flags that their build needs. */
@NullMarked
record CSuitePrinter(CLibrary library) {
  /** The header that leads the library's calls of the system to the suite, if it needs one. */
  Optional<OutputFile> stubHeader() {
    return Optional.of(
            Draft.file(
                "stubs_" + library.unit + ".h",
                "/* Compile each file of the library with -include and this header. Written by"
                    + " Farkas. */\n"
                    + Externals.aliases(library.externals.replacements)
                    + (library.isProgram ? Externals.MAIN_MACRO : "")
                    + "__attribute__((weak)) int farkas_needs_stub_header;\n"))
        .filter(
            _ ->
                library.redirects
                    && (library.isProgram || !library.externals.replacements.isEmpty()));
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
    library.externals.replacements.keySet().stream()
        .filter(Externals::isAllocator)
        .forEach(it -> flags.add("-fno-builtin-" + it));
    if (hasSystemStubs()) {
      flags.add("-Wp,-U_FORTIFY_SOURCE");
    }
    return flags;
  }

  /** All files of a program must agree on the size of an offset. */
  private List<String> flagsOf(LibraryFile file) {
    List<String> flags = library.suiteFlags(file);
    return stubHeader().isPresent() && hasSystemStubs()
        ? Stream.concat(Stream.of("-U_FILE_OFFSET_BITS", "-U_TIME_BITS"), flags.stream()).toList()
        : flags;
  }

  private boolean hasSystemStubs() {
    return !library.externals.replacements.keySet().stream().allMatch(Externals::isAllocator);
  }

  private boolean hasEqualFlags() {
    return library.files.stream().map(library::suiteFlags).distinct().count() == 1;
  }

  private LinkedSuite suite(
      Function<SupportText, String> definitions, Optional<? extends SuiteStyle> style) {
    List<String> first = flagsOf(library.files.getFirst());
    boolean alike = hasEqualFlags();
    List<OtherFile> others = new ArrayList<>();
    for (LibraryFile file : library.files) {
      List<String> flags = new ArrayList<>(alike ? List.of() : flagsOf(file));
      if (stubHeader().isPresent()) {
        flags.addAll(flagsThatKeepSymbols());
        flags.addAll(List.of("-I.", "-include", Draft.name(stubHeader().get())));
      }
      flags.addAll(
          file.hasMain() && !library.isProgram ? List.of(OtherFile.RENAMES_MAIN) : List.of());
      others.add(OtherFile.behind(others, library.pathOf(file.source()), flags));
    }
    SupportText support = library.support(library.context.tests()::relativize);
    String guard =
        stubHeader()
            .map(
                it ->
                    "/* Without %s, the library would call the real system. */\nextern int farkas_needs_stub_header;\nint *farkas_stub_header = &farkas_needs_stub_header;\n\n"
                        .formatted(Draft.name(it)))
            .orElse("");
    return new LinkedSuite(
        library.unit,
        style,
        support.preamble(),
        guard + definitions.apply(support),
        support.resets(),
        others,
        first,
        library.externals.libraries);
  }

  private static List<LinkedSuite.Body> bodies(RowSheet sheet) {
    return sheet.tables().stream()
        .map(
            it -> new LinkedSuite.Body(it.id(), RowSheet.indented(it.statements()), it.runsAlone()))
        .toList();
  }

  String printPlain(RowSheet sheet) {
    List<LinkedSuite.Body> bodies =
        bodies(sheet).stream()
            .map(it -> new LinkedSuite.Body(it.id(), it.statements(), false))
            .toList();
    return suite(it -> it.forRows(sheet, library.checksLeaks()), Optional.of(new PlainStyle()))
        .files(bodies)
        .firstEntry()
        .getValue();
  }

  /** The tests folder does not have the present header of stubs yet. */
  SuiteCompiler plainCompiler() {
    Map<String, String> headers = new HashMap<>();
    try {
      for (OutputFile each : stubHeader().stream().toList()) {
        Path file =
            Files.write(library.context.newFolder().resolve(Draft.name(each)), each.content());
        headers.put(Draft.name(each), file.toString());
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(library.context.scratch(), e);
    }
    LinkedSuite suite = suite(_ -> "", library.framework);
    List<SuiteBuild.Part> parts = new ArrayList<>();
    parts.add(
        new SuiteBuild.Part(
            "tests.c",
            Stream.concat(suite.flags().stream(), Stream.of(library.projectFlag())).toList()));
    for (OtherFile each : suite.others()) {
      Stream<String> common = hasEqualFlags() ? suite.flags().stream() : Stream.empty();
      Stream<String> own = each.renamings().stream().map(it -> headers.getOrDefault(it, it));
      parts.add(new SuiteBuild.Part(each.path(), Stream.concat(common, own).toList()));
    }
    return library.compiler(
        new SuiteBuild("tests", false, List.of(), parts, library.externals.libraries),
        library.context.tests());
  }

  String printCalls(SequencedMap<String, LibraryCalls> tests) {
    boolean opensFiles =
        library.externals.replacements.values().stream().anyMatch(SystemStubs::opensFiles);
    List<LinkedSuite.Body> bodies =
        tests.entrySet().stream()
            .map(
                it ->
                    new LinkedSuite.Body(
                        it.getKey(),
                        RowSheet.indented(
                            Statements.of(
                                library.api(),
                                it.getValue().inFolderIf(opensFiles || library.isProgram))),
                        true))
            .toList();
    Set<String> words =
        bodies.stream()
            .flatMap(it -> CLexer.words(it.statements()).stream())
            .collect(Collectors.toSet());
    return LibraryCalls.asBytes(
        suite(it -> it.forCalls(words) + lackingStubs(it), library.framework).findings(bodies));
  }

  /** A committed suite may have stubs of its own. The search refuses the calls that reach them. */
  private String lackingStubs(SupportText support) {
    return library.externals.replacements.values().stream()
        .filter(it -> SystemStubs.isStub(it) && !support.defines(it))
        .distinct()
        .map("void %s(void) { abort(); }\n"::formatted)
        .collect(Collectors.joining());
  }

  Draft print(RowSheet sheet) {
    List<LinkedSuite.Body> bodies = bodies(sheet);
    LinkedSuite suite = suite(it -> it.forRows(sheet, library.checksLeaks()), library.framework);
    SequencedMap<String, String> texts = suite.files(bodies);
    texts.replaceAll((_, text) -> LibraryCalls.asBytes(text));
    SuiteBuild build =
        SuiteBuild.of(
                suite.request(),
                Optional.empty(),
                List.copyOf(texts.keySet()),
                library.framework,
                library.context.tests())
            .withLibraries(library.externals.libraries)
            .with(library.toolchain);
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
