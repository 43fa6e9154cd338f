package org.farkas.source;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.EdgeModel;
import org.farkas.model.GroupedList;
import org.farkas.model.Mutant;
import org.farkas.model.SwitchInfo;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.language.DataModel;
import org.farkas.source.language.Language;
import org.farkas.source.language.Language.Trait;
import org.farkas.source.stubs.StubSummaries;

/**
 * Everything that the strategies, reports and emitters know of one source file.
 *
 * @param file the file as the user gave it
 * @param functions declared or defined functions in source order, one entry per name
 * @param variables variables with static storage duration, static locals included
 * @param decisions indexed by {@link Decision#id}; system headers' are left out
 * @param conditions indexed by {@link Condition#id}
 * @param switches indexed by {@link SwitchInfo#id}
 * @param dataModel the sizes and signedness of the basic types
 * @param effectiveTypes whether memory is accessed through its own type only, as C11 6.5p7 wants;
 *     false where the compiler is told that it need not be
 * @param compilerChoices which functions mean what the compiler makes of them
 * @param weakDefinitions what other files of the program might replace
 * @param pointees what pointers without a type of their own lead to
 * @param fixedMemory what the file names by address, by address
 * @param otherFunctions IR names of functions that the program's other files define; in C++, the
 *     user's functions themselves, since {@code functions} are their entries
 * @param hiddenVariables IR names of mutable variables of the program's other files that this file
 *     does not declare: tests can't set them
 * @param sequences what {@linkplain CallSequence sequences} of calls, and {@linkplain VolatileReads
 *     entries} with values for volatile objects, are as functions
 * @param imports which functions and types are known from the other files alone
 * @param constants the macros and enumerators by which the file names values
 * @param stubs what is known of the functions that are stubs, by the names of the stubs
 * @param tableEnds by a symbol of the linker, the variable whose end it marks
 */
public record SourceModel(
    Path file,
    List<FunctionInfo> functions,
    List<VariableInfo> variables,
    List<Decision> decisions,
    List<Condition> conditions,
    List<SwitchInfo> switches,
    DataModel dataModel,
    boolean effectiveTypes,
    CompilerChoices compilerChoices,
    WeakDefinitions weakDefinitions,
    PointeeTypes pointees,
    List<FixedMemory> fixedMemory,
    Set<String> otherFunctions,
    Set<String> hiddenVariables,
    List<FunctionInfo> sequences,
    Imports imports,
    EdgeModel edges,
    List<Mutant> mutants,
    NamedConstants constants,
    StubSummaries stubs,
    Map<String, String> tableEnds)
    implements DecisionModel {

  public SourceModel {
    functions = GroupedList.of(functions, FunctionInfo::name);
    variables = List.copyOf(variables);
    decisions = GroupedList.of(decisions, Decision::function);
    conditions = List.copyOf(conditions);
    switches = GroupedList.of(switches, SwitchInfo::function);
    mutants = GroupedList.of(mutants, Mutant::function);
    fixedMemory = List.copyOf(fixedMemory);
    otherFunctions = Set.copyOf(otherFunctions);
    hiddenVariables = Set.copyOf(hiddenVariables);
    sequences = GroupedList.of(sequences, FunctionInfo::name);
  }

  /** A model of a file for which C's rule about effective types holds. */
  public SourceModel(
      Path file,
      List<FunctionInfo> functions,
      List<VariableInfo> variables,
      List<Decision> decisions,
      List<Condition> conditions,
      List<SwitchInfo> switches,
      int pointerBytes) {
    this(
        file,
        functions,
        variables,
        decisions,
        conditions,
        switches,
        new DataModel(pointerBytes, true),
        true,
        CompilerChoices.NONE,
        WeakDefinitions.NONE,
        PointeeTypes.NONE,
        List.of(),
        Set.of(),
        Set.of(),
        List.of(),
        Imports.NONE,
        EdgeModel.NONE,
        List.of(),
        NamedConstants.NONE,
        StubSummaries.NONE,
        Map.of());
  }

  public Language language() {
    return Language.of(file);
  }

  @Override
  public boolean testsAbnormalRuns() {
    return language().has(Trait.ABNORMAL_RUNS);
  }

  /** A function's name for readers: in C++ the qualified one, with the signature of an overload. */
  public String shownName(String name) {
    return function(name)
        .map(
            own ->
                language().has(Trait.GENERATED_ENTRIES)
                        && GroupedList.of(functions, FunctionInfo::name)
                                .withSecond(FunctionInfo::qualifiedName, own.qualifiedName())
                                .size()
                            > 1
                    ? own.signature()
                    : own.qualifiedName())
        .orElse(name);
  }

  /** The {@link #shownName names for readers} of some C++ functions; empty for C. */
  public Map<String, String> shownNames(Collection<String> names) {
    Map<String, String> shown = new TreeMap<>();
    if (language().has(Trait.GENERATED_ENTRIES)) {
      names.forEach(name -> shown.put(name, shownName(name)));
    }
    return shown;
  }

  /** Whether the file itself defines the function of this IR name. */
  public boolean defines(String irName) {
    return function(irName).filter(FunctionInfo::defined).isPresent()
        || (otherFunctions.contains(irName) && language().has(Trait.GENERATED_ENTRIES));
  }

  /** Whether one of {@link #functions} has this name and a body. */
  public boolean definesItself(String name) {
    return named(functions, name).filter(FunctionInfo::defined).isPresent();
  }

  /** Why proofs about runs of these functions would not hold for the real build, if so. */
  public Optional<String> proofObstacle(Set<String> run) {
    return dataModel
        .proofObstacle()
        .or(
            () ->
                run.stream()
                    .sorted()
                    .map(compilerChoices.targetDifferences()::get)
                    .filter(Objects::nonNull)
                    .findFirst());
  }

  /** Size of a data pointer on the target. */
  public int pointerBytes() {
    return dataModel.pointerBytes();
  }

  /** The same with other variables. */
  public SourceModel withVariables(List<VariableInfo> others) {
    Copy copy = new Copy();
    copy.variables = others;
    return copy.model();
  }

  /** The same with other decisions and conditions. */
  public SourceModel withMarks(List<Decision> allDecisions, List<Condition> allConditions) {
    return withMarks(allDecisions, allConditions, switches);
  }

  /** The same with other switches too. */
  public SourceModel withMarks(
      List<Decision> allDecisions, List<Condition> allConditions, List<SwitchInfo> allSwitches) {
    Copy copy = new Copy();
    copy.decisions = allDecisions;
    copy.conditions = allConditions;
    copy.switches = allSwitches;
    return copy.model();
  }

  /** The same where inputs of any types may overlap. */
  public SourceModel withoutEffectiveTypes() {
    Copy copy = new Copy();
    copy.effectiveTypes = false;
    return copy.model();
  }

  /** The same with summaries of its stubs. */
  public SourceModel withStubs(StubSummaries summaries) {
    Copy copy = new Copy();
    copy.stubs = summaries;
    return copy.model();
  }

  public SourceModel withTableEnds(Map<String, String> ends) {
    Copy copy = new Copy();
    copy.tableEnds = ends;
    return copy.model();
  }

  /** The same with one variable more. */
  public SourceModel withVariable(VariableInfo variable) {
    List<VariableInfo> all = new ArrayList<>(variables);
    all.add(variable);
    return withVariables(all);
  }

  /** The same with what the program's other files define. */
  public SourceModel linkedWith(Set<String> theirFunctions, Set<String> theirHiddenVariables) {
    Copy copy = new Copy();
    copy.otherFunctions = theirFunctions;
    copy.hiddenVariables = theirHiddenVariables;
    return copy.model();
  }

  /** The same with what the program's other files say of the outside. */
  public SourceModel withImports(
      Imports theirs, List<FixedMemory> allMemory, PointeeGuesses guesses) {
    Copy copy = new Copy();
    copy.pointees = pointees.with(guesses);
    copy.fixedMemory = allMemory;
    copy.imports = theirs;
    return copy.model();
  }

  /** The same with definitions that other files might replace. */
  public SourceModel withWeakDefinitions(WeakDefinitions weak) {
    Copy copy = new Copy();
    copy.weakDefinitions = weak;
    return copy.model();
  }

  /** The same with what the program's other files leave to the compiler. */
  public SourceModel withCompilerChoices(CompilerChoices theirs) {
    Copy copy = new Copy();
    copy.compilerChoices = compilerChoices.and(theirs);
    return copy.model();
  }

  /** The same with functions that are described otherwise. */
  public SourceModel withFunctions(List<FunctionInfo> others) {
    Copy copy = new Copy();
    copy.functions = others;
    return copy.model();
  }

  /** The same with sequences of calls of its functions. */
  public SourceModel withSequences(List<FunctionInfo> all) {
    Copy copy = new Copy();
    copy.sequences = all;
    return copy.model();
  }

  /** The function, or sequence of calls, of this name. */
  @Override
  public Optional<FunctionInfo> function(String name) {
    return named(functions, name).or(() -> named(sequences, name));
  }

  /** Whether a function is a static one of C whose address is never taken. */
  public boolean isOnlyCalledByName(String name) {
    return function(name)
        .filter(it -> it.defined() && it.fileLocal() && !it.addressTaken() && it.cpp().isEmpty())
        .isPresent();
  }

  private static Optional<FunctionInfo> named(List<FunctionInfo> some, String name) {
    List<FunctionInfo> found = GroupedList.of(some, FunctionInfo::name).named(name);
    return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
  }

  /** The components while some of them are replaced. */
  private final class Copy {
    List<FunctionInfo> functions = functions();
    List<VariableInfo> variables = variables();
    List<Decision> decisions = decisions();
    List<Condition> conditions = conditions();
    List<SwitchInfo> switches = switches();
    boolean effectiveTypes = effectiveTypes();
    CompilerChoices compilerChoices = compilerChoices();
    WeakDefinitions weakDefinitions = weakDefinitions();
    PointeeTypes pointees = pointees();
    List<FixedMemory> fixedMemory = fixedMemory();
    Set<String> otherFunctions = otherFunctions();
    Set<String> hiddenVariables = hiddenVariables();
    List<FunctionInfo> sequences = sequences();
    Imports imports = imports();
    StubSummaries stubs = stubs();
    Map<String, String> tableEnds = tableEnds();

    SourceModel model() {
      return new SourceModel(
          file,
          functions,
          variables,
          decisions,
          conditions,
          switches,
          dataModel,
          effectiveTypes,
          compilerChoices,
          weakDefinitions,
          pointees,
          fixedMemory,
          otherFunctions,
          hiddenVariables,
          sequences,
          imports,
          edges,
          mutants,
          constants,
          stubs,
          tableEnds);
    }
  }
}
