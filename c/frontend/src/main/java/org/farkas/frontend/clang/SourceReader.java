package org.farkas.frontend.clang;

import static org.bytedeco.llvm.global.clang.*;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.frontend.clang.ast.AddressIdioms;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.BuildDependences;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.QueryCache;
import org.farkas.frontend.clang.ast.Readings;
import org.farkas.frontend.clang.ast.TargetLayouts;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.ast.TranslationUnit.MacroUse;
import org.farkas.frontend.clang.constants.ConstantFinder;
import org.farkas.frontend.clang.cpp.CppSource;
import org.farkas.frontend.clang.cpp.declared.LinkedSymbols;
import org.farkas.frontend.clang.cpp.declared.RequestedInstances;
import org.farkas.frontend.clang.declarations.ContainerUses;
import org.farkas.frontend.clang.declarations.DeclarationDescriber;
import org.farkas.frontend.clang.declarations.DeclarationReader;
import org.farkas.frontend.clang.declarations.DeclarationReader.Declarations;
import org.farkas.frontend.clang.declarations.FixedAddresses;
import org.farkas.frontend.clang.declarations.FurtherTypes;
import org.farkas.frontend.clang.declarations.GccDifferences;
import org.farkas.frontend.clang.declarations.OpenEnds;
import org.farkas.frontend.clang.declarations.PaddedInitialisers;
import org.farkas.frontend.clang.declarations.PointeeUses;
import org.farkas.frontend.clang.declarations.ReadArguments;
import org.farkas.frontend.clang.declarations.UnorderedEffects;
import org.farkas.frontend.clang.declarations.WideBitFields;
import org.farkas.frontend.clang.declarations.WideEnumerators;
import org.farkas.frontend.clang.declarations.WrittenArguments;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.flow.FlowGraphReader;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.frontend.clang.instrument.Instrumenter;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.frontend.clang.instrument.VolatileAccesses;
import org.farkas.frontend.clang.link.PartialFile;
import org.farkas.frontend.clang.mutants.MutantFinder;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.frontend.clang.probes.Probes;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.frontend.clang.text.PreprocessedText;
import org.farkas.source.BuildDependence;
import org.farkas.source.CompilerChoices;
import org.farkas.source.FurtherArguments;
import org.farkas.source.Imports;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.VolatileReads;
import org.farkas.source.WeakDefinitions;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.language.Language;
import org.farkas.source.marks.MarkRequest;
import org.farkas.source.stubs.StubSummaries;

/** Reads a C file with libclang: its source model and its instrumented copy. */
final class SourceReader {
  private static final int MAX_ROUNDS = 8;

  /** What lets some types or functions of a file access memory that has another type. */
  private static final Pattern ALIASING = Pattern.compile("may_alias|no-strict-aliasing");

  private final ClangTools tools;
  private final ClangDriver driver;
  private final CheckedSources sources;
  private final ClangFlags flags;
  private final MarkRequest onRequest;
  private final boolean marks;
  private final boolean whole;
  private final EntryRequest entries;

  /** The definitions of the user's macros in the file that is being read. */
  private String macros = "";

  /** The names of clang's warnings about that file. */
  private Set<String> warnings = Set.of();

  /** Present if only some functions of the file that is being read are linked. */
  private Optional<PartialFile> partial = Optional.empty();

  private SourceReader(
      ClangTools tools,
      ClangDriver driver,
      CheckedSources sources,
      MarkRequest onRequest,
      boolean marks,
      boolean whole,
      EntryRequest entries) {
    this.entries = entries;
    this.onRequest = onRequest;
    this.marks = marks;
    this.whole = whole;
    this.tools = tools;
    this.driver = driver;
    this.sources = sources;
    this.flags = sources.flags();
  }

  /**
   * A reader of the file under test.
   *
   * @param whole whether the program has no other files
   */
  static SourceReader ofUnit(
      ClangTools tools,
      ClangDriver driver,
      CheckedSources sources,
      MarkRequest onRequest,
      boolean whole,
      EntryRequest entries) {
    return new SourceReader(tools, driver, sources, onRequest, true, whole, entries);
  }

  /** A reader of other files of its program, whose decisions are nobody's targets. */
  static SourceReader ofCompanion(
      ClangTools tools, ClangDriver driver, CheckedSources sources, int volatileReads) {
    EntryRequest entries = EntryRequest.direct(volatileReads);
    return new SourceReader(tools, driver, sources, MarkRequest.NONE, false, false, entries);
  }

  /**
   * A file's model.
   *
   * @param model static locals of one function and name still share an IR name
   * @param staticLocalLines per static local the line that the line markers give it
   * @param instrumented the instrumented text with one byte a char
   * @param columns the way back from places in that text
   */
  record ReadSource(
      SourceModel model,
      Map<VariableInfo, Integer> staticLocalLines,
      String instrumented,
      Columns columns,
      MutatedText mutated,
      Set<String> warnings,
      List<BuildDependence> dependences) {}

  /**
   * Reads a file.
   *
   * @param preprocessed where to put the preprocessed text
   */
  ReadSource read(Path file, Path preprocessed) throws IOException {
    return parsed(
        file,
        preprocessed,
        (text, unit, original) -> readParsed(file, preprocessed, text, unit, original));
  }

  private ReadSource readParsed(
      Path file, Path preprocessed, String text, TranslationUnit unit, TranslationUnit original)
      throws IOException {
    FurtherArguments given = entries.further();
    FurtherArguments all = given.with(new ReadArguments(unit, text).types());
    // The end of the file may not know an inferred type.
    FurtherArguments further =
        all.own().equals(given.own()) || isValid(preprocessed, text, new FurtherTypes(all))
            ? all
            : given;
    return further.none()
        ? read(file, text, unit, places(unit, original), Optional.empty())
        : readWithFurther(file, preprocessed, text, original, new FurtherTypes(further));
  }

  /**
   * What two readers have made of the same trees.
   *
   * @param own empty if {@link #read} fails; it will fail again for whoever needs the result
   */
  record Both<T>(T other, Optional<ReadSource> own) {}

  /** Does the work of {@link #readWith} and of {@link #read} with the same parses. */
  <T> Both<T> readBoth(Path file, Path preprocessed, PlacedReading<T> reading) throws IOException {
    return parsed(
        file,
        preprocessed,
        (text, unit, original) -> {
          // The other reader goes first, because this one frees the nodes that it has passed.
          T other = reading.of(text, unit, places(unit, original));
          try {
            return new Both<>(
                other, Optional.of(readParsed(file, preprocessed, text, unit, original)));
          } catch (RuntimeException e) {
            DebugLog.failure("reading " + file + " for the searches of its functions", e);
            return new Both<>(other, Optional.empty());
          }
        });
  }

  /** Reads a C++ file. */
  CppSource readCpp(Path file, Path preprocessed, LinkedSymbols linked, Consumer<String> whenMarked)
      throws IOException {
    return readWith(
        file,
        preprocessed,
        (text, unit, original) ->
            QueryCache.during(
                () ->
                    new CppSource(
                        unit,
                        original,
                        text,
                        macros,
                        onRequest,
                        flags,
                        entries,
                        linked,
                        whenMarked)));
  }

  /** Makes something of a preprocessed text, its tree, and the way back to the original. */
  interface PlacedReading<T> {
    T of(String text, TranslationUnit unit, OriginalText original);
  }

  /** Parses a file for another reader. */
  <T> T readWith(Path file, Path preprocessed, PlacedReading<T> reading) throws IOException {
    return parsed(
        file,
        preprocessed,
        (text, unit, original) -> reading.of(text, unit, places(unit, original)));
  }

  private OriginalText places(TranslationUnit preprocessed, TranslationUnit original) {
    return new OriginalText(preprocessed, original, sources.overlay()::text);
  }

  /** Makes something of a preprocessed text, its tree, and the tree of the original file. */
  private interface Reading<T> {
    T of(String text, TranslationUnit unit, TranslationUnit original) throws IOException;
  }

  private <T> T parsed(Path file, Path preprocessed, Reading<T> reading) throws IOException {
    String output = preprocess(file, preprocessed);
    partial = marks ? Optional.empty() : PartialFile.in(output);
    String raw = partial.isPresent() ? PartialFile.withoutDirectives(output) : output;
    macros = onRequest.mutants() ? PreprocessedText.macros(raw) : "";
    List<String> arguments = arguments(sources.flagsFor(file));
    if (marks && driver.language().equals("c")) { // suites silence these warnings
      arguments.remove(arguments.lastIndexOf("-w"));
      arguments.addAll(0, List.of("-Wall", "-Wextra"));
      arguments.add(sources.isOptimistic() ? "-Wfatal-errors" : "-ferror-limit=0");
    }
    FrontEndPass.PARSE.count(preprocessed);
    boolean isCpp = driver.language().equals("c++");
    // A conflict that only the parse shows costs another parse, which takes long in C++.
    Set<String> expected =
        isCpp
            ? PreprocessedText.likelyConflicts(raw, driver.macros(file, sources.flagsFor(file)))
            : Set.of();
    return Readings.run(
        () -> {
          try (TranslationUnit.Pending original =
              TranslationUnit.parseAhead(file, arguments, isCpp)) {
            return readScoped(preprocessed, raw, expected, original, reading);
          }
        });
  }

  private <T> T readScoped(
      Path preprocessed,
      String raw,
      Set<String> expected,
      TranslationUnit.Pending original,
      Reading<T> reading)
      throws IOException {
    Set<String> conflicts = new LinkedHashSet<>(expected);
    for (int round = 0; round < MAX_ROUNDS; round++) {
      String text = PreprocessedText.of(raw, conflicts);
      RequestedInstances requested =
          new RequestedInstances(
              driver.language().equals("c++") ? entries.cpp().instantiate() : List.of(), text);
      String extended = text + requested.text();
      Files.writeString(preprocessed, extended, StandardCharsets.ISO_8859_1);
      try (TranslationUnit unit = parse(preprocessed)) {
        if (!conflicts.addAll(expandedTwice(unit, extended))) {
          requested.requireNoErrors(unit);
          unit.requireNoErrors();
          if (sources.isOptimistic()) {
            original.unit().requireNoErrors();
          }
          warnings = original.unit().warnings();
          return reading.of(text, unit, original.unit());
        }
      }
    }
    throw DiagnosticException.internal(
        "macro-conflict", "can't prevent these macros from being expanded twice: " + conflicts);
  }

  private boolean isValid(Path preprocessed, String text, FurtherTypes types) throws IOException {
    Files.writeString(preprocessed, text + types.text(), StandardCharsets.ISO_8859_1);
    try (TranslationUnit unit = parse(preprocessed)) {
      return unit.firstError().isEmpty();
    } finally {
      Files.writeString(preprocessed, text, StandardCharsets.ISO_8859_1);
    }
  }

  /** Reads a text once more, with the types of the variable arguments after it. */
  private ReadSource readWithFurther(
      Path file, Path preprocessed, String text, TranslationUnit original, FurtherTypes types)
      throws IOException {
    String extended = text + types.text();
    Files.writeString(preprocessed, extended, StandardCharsets.ISO_8859_1);
    try (TranslationUnit unit = parse(preprocessed)) {
      types.requireNoErrors(unit);
      return read(file, extended, unit, places(unit, original), Optional.of(types));
    }
  }

  private String preprocess(Path file, Path output) throws IOException {
    Optional<String> scanned = sources.takePreprocessed(file);
    String raw = scanned.isPresent() ? scanned.get() : preprocess(file, output, true);
    while (SystemHeaderPragmas.remove(raw, sources.overlay())) {
      raw = preprocess(file, output, true);
    }
    // "the next one" has no meaning in the preprocessed text, so all is expanded
    return raw.contains("\n#include_next ") ? preprocess(file, output, false) : raw;
  }

  private String preprocess(Path file, Path output, boolean keepSystemIncludes) throws IOException {
    driver.preprocess(file, sources.flagsFor(file), keepSystemIncludes, output);
    return Files.readString(output, StandardCharsets.ISO_8859_1);
  }

  /** Macros that a preprocessed text still expands; but in pragmas they are not expanded before. */
  private static Set<String> expandedTwice(TranslationUnit unit, String text) {
    Set<String> names = new LinkedHashSet<>();
    for (MacroUse use : unit.macroUses()) {
      if (text.charAt(text.lastIndexOf('\n', use.offset()) + 1) != '#') {
        names.add(use.name());
      }
    }
    return names;
  }

  private TranslationUnit parse(Path preprocessed) {
    FrontEndPass.PARSE.count(preprocessed);
    return TranslationUnit.parse(preprocessed, arguments(flags.preprocessed()));
  }

  private List<String> arguments(List<String> userFlags) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("-resource-dir", tools.resourceDirectory().toString()));
    arguments.addAll(userFlags);
    arguments.addAll(List.of("-w", "-x", driver.language(), "-ferror-limit=1"));
    return arguments;
  }

  /**
   * Lets inline functions of another file yield to those of the file under test, or of any other:
   * one of them may have the definition that C expects somewhere (C11 6.7.4p7), or none.
   */
  private static String yielding(List<Instrumenter.Definition> definitions) {
    return definitions.stream()
        .filter(each -> each.inline() && !each.fileLocal())
        .map(each -> "#pragma weak " + each.name() + "\n")
        .collect(Collectors.joining());
  }

  private ReadSource read(
      Path file,
      String text,
      TranslationUnit unit,
      OriginalText original,
      Optional<FurtherTypes> furtherTypes) {
    CTypeReader types = new CTypeReader(unit);
    DeclarationDescriber describer = new DeclarationDescriber(original, types);
    PointeeUses pointees = new PointeeUses(types, whole);
    WrittenArguments written = new WrittenArguments(types, it -> original.where(it).line());
    ContainerUses containers = new ContainerUses(types);
    ConstantFinder constants = new ConstantFinder(original, Language.C);
    FixedAddresses addresses = new FixedAddresses(types, original::text);
    DeclarationReader reader = new DeclarationReader(unit, describer);
    int volatileReads = entries.volatileReads();
    DecisionFinder finder =
        new DecisionFinder(original, text, onRequest.kinds(), volatileReads > 0);
    Probes probes =
        new Probes(original, text, onRequest.kinds(), onRequest.postcondition(), entries.units());
    MutantFinder mutants = new MutantFinder(original, text, onRequest.mutants());
    GccDifferences ofGcc = new GccDifferences(flags.toolchain());
    finder.observe(
        node -> {
          ofGcc.look(node);
          probes.look(node);
          mutants.look(node);
        });
    List<Instrumenter.Definition> definitions = new ArrayList<>();
    Set<String> wideBitFields = new LinkedHashSet<>();
    Set<String> wideEnumerators = new LinkedHashSet<>();
    Set<String> evaluationOrder = new LinkedHashSet<>();
    Set<String> openEnds = new LinkedHashSet<>();
    UnorderedEffects effects = new UnorderedEffects();
    FlowGraphReader flow = new FlowGraphReader(text, original);
    PaddedInitialisers padded = new PaddedInitialisers(types);
    TargetLayouts layouts = new TargetLayouts(flags, unit, text);
    AddressIdioms idioms = new AddressIdioms(flags.target().isPresent());
    PartialFile.Cut cut =
        partial.map(each -> each.cut(unit, text)).orElse(new PartialFile.Cut(Set.of(), text));
    for (AstNode node : unit.topLevel()) {
      if (cut.drops(node)) {
        reader.addWithoutBody(node);
      } else if (node.usersText()) {
        try (PointerScope _ = new PointerScope()) {
          reader.add(node);
          constants.add(node);
          probes.declaration(node);
          addresses.add(node, DeclarationDescriber.irName(node));
          layouts.add(node, DeclarationDescriber.irName(node));
          idioms.add(node, DeclarationDescriber.irName(node));
          if (node.kind() == CXCursor_FunctionDecl && DeclarationDescriber.definition(node)) {
            finder.function(DeclarationDescriber.irName(node), node);
            probes.mutants(
                node, mutants.function(DeclarationDescriber.irName(node), node), flags, false);
            probes.function(DeclarationDescriber.irName(node), node, finder);
            definitions.add(Instrumenter.Definition.of(node));
            flow.add(DeclarationDescriber.irName(node), node);
            pointees.add(node);
            written.add(node);
            containers.add(node);
            if (WideBitFields.usedIn(node)) {
              wideBitFields.add(DeclarationDescriber.irName(node));
            }
            if (WideEnumerators.usedIn(node)) {
              wideEnumerators.add(DeclarationDescriber.irName(node));
            }
            if (OpenEnds.in(node)) {
              openEnds.add(DeclarationDescriber.irName(node));
            }
            padded.add(node, DeclarationDescriber.irName(node));
            if (effects.in(node)) {
              evaluationOrder.add(DeclarationDescriber.irName(node));
            }
          }
          original.release(node);
        }
      }
    }
    finder.finish();
    partial.ifPresent(_ -> reader.dropUnusedPrototypes());
    Declarations declarations = reader.declarations();
    SourceModel model =
        new SourceModel(
            file,
            cut.applyTo(declarations.functions()),
            declarations.variables(),
            finder.decisions(),
            finder.conditions(),
            finder.switches(),
            sources.dataModel(unit.pointerBytes()),
            flags.effectiveTypes() && !ALIASING.matcher(text).find(),
            new CompilerChoices(
                wideBitFields,
                wideEnumerators,
                evaluationOrder,
                padded.functions(),
                openEnds,
                idioms.addedTo(layouts.differences())),
            WeakDefinitions.NONE,
            pointees.types(containers, written),
            addresses.all(),
            Set.of(),
            Set.of(),
            List.of(),
            Imports.NONE,
            flow.graphs(finder),
            mutants.mutants(),
            constants.found(),
            StubSummaries.NONE,
            Map.of());
    Probes.Text probed = probes.finish(finder, model, whole);
    SourceModel marked = model.withMarks(finder.decisions(), finder.conditions());
    List<Site> sites =
        marks
            ? probed.sites()
            : finder.sites().stream()
                .filter(each -> each instanceof Site.Operand || VolatileAccesses.ofVolatile(each))
                .toList();
    BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter =
        (wrapped, declared) ->
            Instrumenter.instrument(
                cut.text(),
                wrapped,
                declarations.namesOfMain(),
                definitions,
                volatileReads,
                declared
                    + VolatileReads.declarations(volatileReads, marks)
                    + (marks ? "" : yielding(definitions)));
    Instrumenter.Instrumented instrumented = instrumenter.apply(sites, probed.before());
    return new ReadSource(
        furtherTypes.map(each -> each.added(marked, unit, types)).orElse(marked),
        declarations.staticLocalLines(),
        instrumented.text() + probed.after(),
        instrumented.columns(),
        MutatedText.ofC(text, macros, mutants.changes(), sites, volatileReads, instrumenter)
            .withMarked(
                () -> Instrumenter.forSuites(text, sites, probed.before()) + probed.after()),
        warnings,
        Stream.concat(BuildDependences.in(unit, text, flags).stream(), ofGcc.all().stream())
            .toList());
  }
}
