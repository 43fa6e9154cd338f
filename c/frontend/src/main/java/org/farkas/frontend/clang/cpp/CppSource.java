package org.farkas.frontend.clang.cpp;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.Resources;
import org.farkas.cfg.edges.FlowGraphs;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.BuildDependences;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.constants.ConstantFinder;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.LinkedSymbols;
import org.farkas.frontend.clang.cpp.declared.MemberUses;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.frontend.clang.cpp.declared.RegistrationFinder;
import org.farkas.frontend.clang.cpp.declared.ThrownTypes;
import org.farkas.frontend.clang.cpp.plan.CppFile;
import org.farkas.frontend.clang.cpp.plan.IdleAssignments;
import org.farkas.frontend.clang.cpp.plan.ObjectState;
import org.farkas.frontend.clang.cpp.plan.ObserverPlan;
import org.farkas.frontend.clang.cpp.stubs.OutsideEffects;
import org.farkas.frontend.clang.cpp.stubs.StubContext;
import org.farkas.frontend.clang.cpp.stubs.StubPlan;
import org.farkas.frontend.clang.cpp.stubs.StubText;
import org.farkas.frontend.clang.declarations.GccDifferences;
import org.farkas.frontend.clang.declarations.OpenEnds;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.flow.FlowGraphReader;
import org.farkas.frontend.clang.instrument.CppSyntax;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.frontend.clang.instrument.Instrumenter;
import org.farkas.frontend.clang.lowering.CppRuntime;
import org.farkas.frontend.clang.mutants.MutantFinder;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.frontend.clang.probes.Probes;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.harness.FileHarness;
import org.farkas.harness.script.Scripts;
import org.farkas.model.Mutant;
import org.farkas.source.BuildDependence;
import org.farkas.source.CompilerChoices;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.Imports;
import org.farkas.source.PointeeTypes;
import org.farkas.source.SourceModel;
import org.farkas.source.WeakDefinitions;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.cpp.UnhashedText;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.language.DataModel;
import org.farkas.source.language.Language;
import org.farkas.source.marks.MarkRequest;
import org.farkas.source.marks.UnmarkedCode;
import org.farkas.source.observers.ObserverText;
import org.farkas.source.observers.RefusedObservers;
import org.farkas.source.stubs.StubSummaries;
import org.jspecify.annotations.NullMarked;

/** A C++ file that has been read: its model, and its instrumented text with the entries. */
@NullMarked
public final class CppSource {
  /** Where an error starts; its notes follow it. */
  private static final Pattern ERROR = Pattern.compile("(?m)^(?=.*: (fatal )?error: )");

  private static final Pattern GENERATED =
      Pattern.compile(
          "(?m)^(%s|%s|%s)([^/:]+)/?(\\d*):"
              .formatted(FileHarness.MARKER, StubText.MARKER, ObserverText.MARKER));

  private final CppUnits units;
  private final DoubleSet doubles;
  private final CppEntry.Observers observed;
  private final RefusedObservers refusedObservers = new RefusedObservers();
  private final DecisionFinder finder;
  private final Instrumenter.Instrumented instrumented;
  private final List<Mutant> mutants;
  private final MutatedText mutated;
  private final FlowGraphs graphs;
  private final List<String> notes;
  private final NamedConstants constants;

  /** Has {@code main}, if that may reach its closing brace. */
  private final Set<String> openEnds;

  private final DataModel dataModel;
  private final boolean effectiveTypes;
  private final List<BuildDependence> dependences;

  /** That of the last {@link #text}. */
  private FileHarness writer = new FileHarness(false, Optional.empty());

  private Scripts scriptsForMutants = Scripts.NONE;

  /**
   * Reads a preprocessed text; the result does not need the tree any more.
   *
   * @param whenMarked gets the instrumented text before the entries are planned
   */
  public CppSource(
      TranslationUnit unit,
      OriginalText original,
      String text,
      String macros,
      MarkRequest onRequest,
      ClangFlags flags,
      EntryRequest entries,
      LinkedSymbols linked,
      Consumer<String> whenMarked) {
    CppDeclarations declarations = new CppDeclarations(unit);
    dataModel =
        flags.dataModel(
            unit.pointerBytes(),
            flags.target().map(_ -> "C++ types may be laid out differently on the target"));
    PlainTypes types = new PlainTypes(unit, dataModel);
    ThrownTypes thrown = new ThrownTypes(types);
    finder = DecisionFinder.ofCpp(original, text, onRequest.kinds());
    MutantFinder mutantFinder = new MutantFinder(original, text, onRequest.mutants());
    Probes probes = new Probes(original, text, onRequest.kinds(), Optional.empty(), Set.of());
    MemberUses uses = new MemberUses();
    OutsideEffects seen = new OutsideEffects();
    RegistrationFinder registrations = new RegistrationFinder(linked);
    Consumer<AstNode> effects =
        node -> {
          thrown.look(node);
          uses.look(node);
          seen.look(node);
        };
    GccDifferences ofGcc = new GccDifferences(flags.toolchain());
    finder.observe(
        effects.andThen(registrations::look).andThen(mutantFinder::look).andThen(ofGcc::look));
    FlowGraphReader flow = FlowGraphReader.ofCpp(text, original, declarations.definitions());
    Map<String, AstNode> named = new LinkedHashMap<>();
    for (AstNode node : declarations.definitions()) {
      uses.enter(node);
      seen.enter(node);
      if (linked.isIncluded(node)) {
        CppSyntax.code(node).stream().flatMap(Syntax::descendants).forEach(effects);
        continue;
      }
      String name = declarations.entryName(node);
      named.put(name, node);
      finder.function(name, node);
      probes.mutants(node, mutantFinder.function(name, node), flags, true);
      flow.add(name, node);
    }
    declarations.noteOtherCode(finder);
    finder.finish();
    dependences =
        Stream.concat(BuildDependences.in(unit, text, flags).stream(), ofGcc.all().stream())
            .toList();
    declarations.addInstances(
        types, entries.cpp(), uses::enter, ((Consumer<AstNode>) uses::look).andThen(thrown::look));
    graphs = flow.graphs(finder);
    ConstantFinder constantFinder = new ConstantFinder(original, Language.CPP);
    declarations.definitions().forEach(constantFinder::add);
    declarations.variables().forEach(constantFinder::add);
    constants = constantFinder.found();
    notes = flow.notes();
    Optional<AstNode> main = Optional.ofNullable(named.get("main"));
    openEnds = main.filter(OpenEnds::in).isPresent() ? Set.of("main") : Set.of();
    List<Integer> ends = main.map(Instrumenter::ends).orElse(List.of());
    Probes.Text probed = probes.finishCpp(finder);
    instrumented = Instrumenter.instrumentCpp(text, probed.sites(), ends, probed.before());
    whenMarked.accept(instrumented.text());
    Set<String> usedFields = new HashSet<>(uses.usedAnywhere());
    if (!linked.isEmpty()) {
      seen.addLinkedFiles();
      usedFields.addAll(linked.words());
    }
    CppClasses classes = new CppClasses(types, declarations.classes(), seen.seesClasses());
    StubPlan plan =
        new StubPlan(
            new StubContext(types, classes, text, usedFields, thrown.caught(), seen, linked),
            registrations.all());
    plan.declare(unit, declarations);
    ObserverPlan observers =
        new ObserverPlan(declarations, types, classes, uses, onRequest.mutants());
    observed = observers.all();
    CppFile file =
        new CppFile(
            declarations,
            types,
            classes,
            uses,
            plan,
            observers,
            new IdleAssignments(declarations, text, types, classes),
            entries.cpp());
    units = new CppUnits(named, file, thrown.all(), original, entries.wanted());
    doubles = new DoubleSet(file, original);

    mutants = mutantFinder.mutants();
    mutated =
        MutatedText.ofCpp(
                text,
                macros,
                mutantFinder.changes(),
                (sites, declared) -> Instrumenter.instrumentCpp(text, sites, ends, declared))
            .withMarked(() -> instrumented.text().replaceFirst("#define main .*", ""));
    effectiveTypes =
        flags.effectiveTypes()
            && !text.contains("may_alias")
            && !linked.words().contains("may_alias");
  }

  public SourceModel model(Path file) {
    // No analysis says where the order of evaluation matters, so every proof names it.
    Set<String> names =
        units.functions().stream().map(FunctionInfo::name).collect(Collectors.toSet());
    List<FunctionInfo> all = new ArrayList<>(units.functions());
    all.addAll(doubles.functions());
    return new SourceModel(
        file,
        all,
        doubles.inputs(),
        finder.decisions(),
        finder.conditions(),
        finder.switches(),
        dataModel,
        effectiveTypes,
        new CompilerChoices(Set.of(), Set.of(), names, Set.of(), openEnds, Map.of()),
        WeakDefinitions.NONE,
        PointeeTypes.NONE,
        units.fixedMemory(),
        Set.of(),
        Set.of(),
        units.anyStates(),
        Imports.NONE,
        graphs,
        mutants,
        constants,
        StubSummaries.NONE,
        Map.of());
  }

  /** The instrumented text, the run-time functions and the entries, with one byte a char. */
  public String text() {
    Optional<ObserverText> observers =
        Optional.of(new ObserverText(refusedObservers)).filter(_ -> !refusedObservers.hasAll());
    writer = new FileHarness(false, observers);
    String entries = entries(writer);
    List<FunctionInfo> all =
        Stream.concat(units.functions().stream(), doubles.functions().stream()).toList();
    String thunks = observers.map(it -> it.definitions(observed, all, doubles.inputs())).orElse("");
    return instrumented.text() + appended(writer, doubles.text(observers) + thunks + entries);
  }

  /** The text with all mutants, to which the {@link #entriesForMutants} must be added. */
  public MutatedText mutated() {
    return mutated;
  }

  /**
   * The run-time functions, and entries that show the machine what tests assert. The second text is
   * for the case that the first does not compile; it shows no private members.
   */
  public List<String> entriesForMutants() {
    FileHarness harness = new FileHarness(true, Optional.empty());
    String entries = entries(harness);
    scriptsForMutants = harness.scripts();
    return Stream.of(observed.state(), Map.<String, List<CppEntry.DataMember>>of())
        .distinct()
        .map(
            members ->
                appended(
                    harness,
                    doubles.text(Optional.empty()) + ObjectState.keepers(members) + entries))
        .toList();
  }

  /** The scripts of the last {@link #text}, or of the {@link #entriesForMutants}. */
  public Scripts scripts(boolean forMutants) {
    return forMutants ? scriptsForMutants : writer.scripts();
  }

  private String entries(FileHarness harness) {
    StringBuilder text = new StringBuilder("\n");
    for (FunctionInfo function : units.functions()) {
      function.entry().ifPresent(entry -> text.append(harness.write(function, entry)));
    }
    return text.toString();
  }

  private String appended(FileHarness harness, String entries) {
    String added =
        UnhashedText.REST
            + "# 1 \"farkas-runtime\"\n"
            + Resources.text(CppSource.class, "runtime.cpp")
            + CppRuntime.libraryModels()
            + Resources.text(CppSource.class, "entries.cpp")
            + harness.prelude()
            + entries
            + "\n"
            + CppRuntime.streamChecks();
    return new String(added.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** The stubs, fakes and variables that stand for the rest of the program. */
  public CppDoubles doubles() {
    return doubles.doubles();
  }

  /** The code that the build's compiler may give another meaning. */
  public List<BuildDependence> dependences() {
    return dependences;
  }

  public Columns columns() {
    return instrumented.columns();
  }

  /** What the user should know about how the file was read. */
  public List<String> notes() {
    return notes;
  }

  /** The decisions and lambdas that have no targets. */
  public List<UnmarkedCode> unmarked() {
    return finder.skipped();
  }

  /**
   * Leaves out the entries, calls, stubs and observers that the compiler's messages are about.
   * Returns whether there are any.
   */
  public boolean dropRefused(String messages) {
    boolean dropped = false;
    Set<String> stubs = new HashSet<>();
    Set<String> observers = new HashSet<>();
    for (String error : ERROR.splitAsStream(messages).toList()) {
      Matcher place = GENERATED.matcher(error);
      String reason = error.lines().findFirst().orElse("").replaceFirst(".*?error: ", "");
      if (place.find()) {
        DebugLog.log("%s does not compile: %s", place.group(1) + place.group(2), reason);
        switch (place.group(1)) {
          case StubText.MARKER -> stubs.add(place.group(2));
          case ObserverText.MARKER -> observers.add(place.group(2));
          default -> {
            for (FileHarness.Place use :
                writer.blamedFor(new FileHarness.Place(place.group(2), place.group(3)))) {
              dropped |= units.dropEntry(use.entry(), use.call(), reason);
            }
          }
        }
      } else if (error.contains(ObserverText.TEMPLATES + ":")) {
        DebugLog.log("the observers do not compile: %s", error);
        observers.add(ObserverText.TEMPLATES);
      } else if (error.contains(" error: ")
          && !dropped
          && stubs.isEmpty()
          && observers.isEmpty()
          && !error.contains("instantiation")) {
        return false; // no repair removes this first error
      }
    }
    dropped |= refusedObservers.add(observers);
    return doubles.drop(stubs) || dropped;
  }
}
