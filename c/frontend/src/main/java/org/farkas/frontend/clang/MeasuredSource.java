package org.farkas.frontend.clang;

import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Readings;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.declarations.DeclarationDescriber;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.instrument.CallMarker;
import org.farkas.frontend.clang.instrument.CallMarks;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.frontend.clang.mutants.Change;
import org.farkas.frontend.clang.mutants.MutantFinder;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SourceFunction;
import org.farkas.model.SwitchInfo;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.language.Language;
import org.farkas.source.marks.MarkRequest;
import org.farkas.source.marks.UnmarkedCode;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * A file of the project's own build, read only as far as its decisions.
 *
 * @param text preprocessed, with one byte a char
 * @param flags with which clang compiles that text
 * @param overlay the flags with which clang reads the original C++ files as the build's compiler
 *     does
 * @param calls the marks that record calls, if they are wanted
 * @param mutants empty unless they are wanted; of a large file, a sample
 */
@NullMarked
public record MeasuredSource(
    Model model,
    String text,
    List<Site> sites,
    Language language,
    List<String> flags,
    List<String> overlay,
    Optional<CallMarks> calls,
    List<Change> mutants) {

  private static final int MAX_MUTANTS = 4_000;

  /**
   * The decisions of the functions that are measured.
   *
   * @param unmarked the code of the measured files that has no targets
   */
  public record Model(
      Path file,
      List<Definition> functions,
      List<Decision> decisions,
      List<Condition> conditions,
      List<SwitchInfo> switches,
      List<UnmarkedCode> unmarked)
      implements DecisionModel {
    @Override
    public Optional<Definition> function(String name) {
      return functions.stream().filter(each -> each.name().equals(name)).findFirst();
    }
  }

  /**
   * A function with a body.
   *
   * @param internal whether it has internal linkage
   * @param takesNumbers whether it is a C function that takes only numbers and arrays of them
   */
  public record Definition(
      String name, String qualifiedName, SourceSpan where, boolean internal, boolean takesNumbers)
      implements SourceFunction {
    @Override
    public boolean fileLocal() {
      return false;
    }

    @Override
    public boolean defined() {
      return true;
    }

    @Override
    public boolean fromSystemHeader() {
      return false;
    }
  }

  /** The functions that get mutants. */
  public enum Mutated {
    NOTHING,
    /** Not those of C++ headers: several objects have them, and the linker takes the first. */
    OWN_FUNCTIONS,
    ALL
  }

  /**
   * What to read.
   *
   * @param marks what is marked besides decisions
   * @param measured whether the functions of a file are measured
   * @param recordsCalls whether their calls are recorded
   */
  public record Request(
      Path file,
      Language language,
      List<String> flags,
      Set<Decision.Kind> marks,
      Predicate<Path> measured,
      boolean recordsCalls,
      Mutated mutated) {
    public Request(
        Path file,
        Language language,
        List<String> flags,
        Set<Decision.Kind> marks,
        Predicate<Path> measured,
        boolean recordsCalls) {
      this(file, language, flags, marks, measured, recordsCalls, Mutated.NOTHING);
    }
  }

  /**
   * Asks for the reading that the front end would make of the same C file.
   *
   * @param request its flags replace the others, so they must give the same text
   */
  public record Sharing(FileReading.Request request, Consumer<FileReading> receiver) {}

  public MeasuredSource withoutCalls() {
    return new MeasuredSource(
        model, text, sites, language, flags, overlay, Optional.empty(), mutants);
  }

  /**
   * Reads a file; empty if nothing in it is measured.
   *
   * @param scratch a folder for this file alone
   * @throws DiagnosticException if clang cannot read it
   */
  public static Optional<MeasuredSource> read(Request request, Path scratch) throws IOException {
    return read(request, Optional.empty(), scratch);
  }

  /** The same, and shares the preprocessed text and the parses with the front end. */
  public static Optional<MeasuredSource> read(
      Request request, Optional<Sharing> sharing, Path scratch) throws IOException {
    ClangTools tools = ClangTools.unpacked();
    ClangDriver driver = ClangFrontEnd.driver(request.language(), tools.clang(), scratch);
    ClangFlags given =
        ClangFlags.withToolchain(
            request.language(), sharing.map(it -> it.request().flags()).orElse(request.flags()));
    for (boolean optimistic = true; ; optimistic = false) {
      CheckedSources sources = CheckedSources.scanned(request.file(), driver, given, scratch);
      if (sources.userFiles().stream().noneMatch(request.measured())) {
        return Optional.empty();
      }
      // Only C is adapted after an error, and a C++ file takes long to compile.
      boolean mayMend = true;
      try {
        if (request.language() == Language.C) {
          sources.checkScanned(request.file(), optimistic);
        } else {
          sources.trustsOverlay = optimistic;
          mayMend = sources.followCompiler(request.file(), true);
        }
        return read(request, sharing, sources, driver, scratch);
      } catch (DiagnosticException e) {
        // In the second pass, clang's check names the error, or adapts the file.
        if (!optimistic || !mayMend || e.diagnostic().category() == Category.RESOURCES) {
          throw e;
        }
      }
    }
  }

  private static Optional<MeasuredSource> read(
      Request request,
      Optional<Sharing> sharing,
      CheckedSources sources,
      ClangDriver driver,
      Path scratch)
      throws IOException {
    ClangTools tools = ClangTools.unpacked();
    List<String> flags = sources.flags().preprocessed();
    List<String> overlay =
        request.language() == Language.CPP ? sources.overlay().flags() : List.of();
    Path preprocessed = scratch.resolve("preprocessed");
    SourceReader.PlacedReading<MeasuredSource> measuring =
        (text, unit, original) -> of(request, text, unit, original, flags, overlay, sources);
    MeasuredSource source;
    if (sharing.isEmpty()) {
      source =
          SourceReader.ofUnit(tools, driver, sources, MarkRequest.NONE, true, EntryRequest.DIRECT)
              .readWith(request.file(), preprocessed, measuring);
    } else {
      FileReading.Request wanted = sharing.get().request();
      Map<Path, String> hashes = FileReading.hashesOf(sources);
      SourceReader.Both<MeasuredSource> both =
          SourceReader.ofUnit(tools, driver, sources, wanted.marks(), true, wanted.entries())
              .readBoth(request.file(), preprocessed, measuring);
      both.own()
          .map(it -> new FileReading(wanted, sources, it, hashes, scratch))
          .ifPresent(sharing.get().receiver());
      source = both.other();
    }
    return Optional.of(source).filter(each -> !each.sites().isEmpty());
  }

  /**
   * Reads some functions of a C text that another compiler has preprocessed, each with a model of
   * its own. Places are those in that text. Errors are ignored, because that compiler's headers may
   * use extensions that clang lacks; a statement with an error has no sites.
   *
   * @param file holds the text, which must not define macros
   */
  public static List<MeasuredSource> readExpanded(
      Path file, List<String> flags, Set<Decision.Kind> marks, Predicate<String> measured)
      throws IOException {
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    List<String> arguments = new ArrayList<>(flags);
    arguments.addAll(List.of("-undef", "-Wno-everything", "-ferror-limit=0", "-x", "c"));
    return Readings.run(
        () -> {
          try (TranslationUnit unit = TranslationUnit.parse(file, arguments)) {
            OriginalText places = new OriginalText(unit, unit, _ -> text);
            return definitions(unit).stream()
                .filter(node -> measured.test(DeclarationDescriber.irName(node)))
                .map(node -> ofFunction(file, text, places, marks, node))
                .toList();
          }
        });
  }

  private static MeasuredSource ofFunction(
      Path file, String text, OriginalText places, Set<Decision.Kind> marks, AstNode node) {
    String name = DeclarationDescriber.irName(node);
    DecisionFinder finder = new DecisionFinder(places, text, marks, false);
    finder.function(name, node);
    finder.finish();
    List<Definition> functions =
        List.of(new Definition(name, name, places.whereNamed(node), false, false));
    Model model =
        new Model(
            file, functions, finder.decisions(), finder.conditions(), finder.switches(), List.of());
    return new MeasuredSource(
        model, text, finder.sites(), Language.C, List.of(), List.of(), Optional.empty(), List.of());
  }

  private static MeasuredSource of(
      Request request,
      String text,
      TranslationUnit unit,
      OriginalText original,
      List<String> flags,
      List<String> overlay,
      CheckedSources sources) {
    boolean cpp = request.language() == Language.CPP;
    DecisionFinder finder =
        cpp
            ? DecisionFinder.ofCpp(original, text, request.marks())
            : new DecisionFinder(original, text, request.marks(), false);
    MutantFinder mutants = new MutantFinder(original, text, request.mutated() != Mutated.NOTHING);
    List<Definition> functions = new ArrayList<>();
    Optional<CppDeclarations> declarations =
        cpp ? Optional.of(new CppDeclarations(unit)) : Optional.empty();
    List<AstNode> all =
        declarations.map(CppDeclarations::definitions).orElseGet(() -> definitions(unit));
    List<AstNode> measured = new ArrayList<>();
    CTypeReader types = new CTypeReader(unit);
    for (AstNode node : all) {
      SourceSpan where = original.whereNamed(node);
      if (request.measured().test(Path.of(where.file()))) {
        String qualified =
            cpp ? CppNames.qualified(node.cursor()) : DeclarationDescriber.irName(node);
        String name = cpp ? qualified + " " + functions.size() : qualified;
        functions.add(
            new Definition(
                name,
                qualified,
                where,
                clang_getCursorLinkage(node.cursor()) != CXLinkage_External,
                !cpp
                    && DeclarationDescriber.function(node, types, false, where)
                        .type()
                        .takesNumbers(/* orArrays= */ true)));
        boolean mutates =
            !cpp
                || request.mutated() == Mutated.ALL
                || where.file().matches(".*\\.(cc|cpp|cxx|c\\+\\+|C)");
        finder.observe(mutates ? mutants::look : _ -> {});
        finder.function(name, node);
        mutants.function(name, node);
        measured.add(node);
      }
    }
    declarations.ifPresent(it -> it.noteOtherCode(finder));
    finder.finish();
    Stream<UnmarkedCode> unmarked =
        Stream.concat(finder.skipped().stream(), sources.misread(List.of()).stream());
    Model model =
        new Model(
            request.file(),
            functions,
            finder.decisions(),
            finder.conditions(),
            finder.switches(),
            unmarked.filter(it -> request.measured().test(Path.of(it.where().file()))).toList());
    Optional<CallMarks> calls =
        request.recordsCalls()
            ? callMarks(new CallMarker(unit, text, cpp, all), model, measured)
            : Optional.empty();
    return new MeasuredSource(
        model,
        text,
        finder.sites(),
        request.language(),
        flags,
        overlay,
        calls,
        sampled(mutants.changes()));
  }

  /** The mutants of a generated file would take all time from the others. Numbers stay in order. */
  private static List<Change> sampled(List<Change> all) {
    int count = Math.min(all.size(), MAX_MUTANTS);
    return IntStream.range(0, count)
        .mapToObj(i -> all.get((int) ((long) i * all.size() / count)).numbered(i))
        .toList();
  }

  private static Optional<CallMarks> callMarks(
      CallMarker marker, Model model, List<AstNode> nodes) {
    Set<String> deciding = new HashSet<>();
    model.decisions().stream()
        .filter(each -> each.kind() != Decision.Kind.ENTRY)
        .forEach(each -> deciding.add(each.function()));
    model.switches().forEach(each -> deciding.add(each.function()));
    for (int i = 0; i < nodes.size(); i++) {
      Definition function = model.functions().get(i);
      marker.add(nodes.get(i), RecordedCalls.Key.of(function), deciding.contains(function.name()));
    }
    return marker.finish();
  }

  private static List<AstNode> definitions(TranslationUnit unit) {
    return unit.topLevel().stream()
        .filter(node -> node.usersText() && node.kind() == CXCursor_FunctionDecl)
        .filter(DeclarationDescriber::definition)
        .toList();
  }
}
