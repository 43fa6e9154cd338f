package org.farkas.testcase.scenario;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.Played;
import org.farkas.testcase.SeedFit.Misfit;
import org.farkas.testcase.Stop;
import org.farkas.testcase.StubNames;

/**
 * What a test does, in the names of the user's code. C++ stubs keep their generated names, and the
 * path of a pointer may have an offset in bytes.
 *
 * @param operations in order; the last ones call the unit
 * @param variables those with static storage that the test sets
 * @param surroundings standard input, environment variables, device registers and volatile reads
 * @param objects what the {@linkplain ScenarioValue.Address pointers} point to
 * @param failingAllocations numbered from 0
 */
public record Scenario(
    List<Operation> operations,
    SequencedMap<String, ScenarioValue> variables,
    SequencedMap<String, ScenarioValue> surroundings,
    SequencedMap<String, ScenarioValue> objects,
    List<StubAnswer> stubs,
    List<Integer> failingAllocations,
    Stop stop) {
  /** The name of the argument on which a method or an assignment works. */
  public static final String RECEIVER = "this";

  /** What an operation's name stands for. */
  public enum Form {
    /** A function, or a method of the {@link #RECEIVER}. */
    CALL,
    /** A type whose object is made from the arguments. */
    CONSTRUCT,
    /** A member of the {@link #RECEIVER}, or else a variable. It gets the last argument. */
    ASSIGN
  }

  /**
   * One step.
   *
   * @param arguments by the name of the parameter, or by its position from 1 if the name is unknown
   * @param result the name by which later steps {@linkplain ScenarioValue.Made use} what it makes
   * @param overload tells C++ functions of one name apart; it is no part of the {@link #id}
   */
  public record Operation(
      Form form,
      String name,
      SequencedMap<String, ScenarioValue> arguments,
      Optional<String> result,
      int times,
      String overload) {
    public Operation(
        Form form,
        String name,
        SequencedMap<String, ScenarioValue> arguments,
        Optional<String> result,
        int times) {
      this(form, name, arguments, result, times, "");
    }
  }

  /**
   * What one call of a stub does.
   *
   * @param call its number among the calls of this function, from 0
   * @param outputs by the name of the parameter, or {@code errno}
   */
  public record StubAnswer(
      String function,
      int call,
      Optional<ScenarioValue> result,
      SequencedMap<String, ScenarioValue> outputs) {}

  /** Converts the inputs of any kind of entry; empty if the source does not have that entry. */
  public static Optional<Scenario> of(InputVector inputs, SourceModel source) {
    return new ScenarioConverter(inputs, source).convert();
  }

  /**
   * Converts back, by the names of parameters and members. A member that the scenario does not name
   * is zero.
   *
   * @param layout gives the entry, the variables and the bounds; it may be one for an earlier
   *     source. The types are those of {@code source}, and pointers point to the scenario's own
   *     objects.
   * @throws Misfit if a name or a value has no place
   */
  public InputVector inputs(InputLayout layout, SourceModel source) throws Misfit {
    return new ScenarioInputs(this, layout, source).build();
  }

  /** The names that scenarios give the parameters of a function, with their types. */
  public static SequencedMap<String, String> parameters(FunctionInfo function) {
    if (function.cpp().isPresent()) {
      return CppOperations.parameters(function);
    }
    SequencedMap<String, String> all = new LinkedHashMap<>();
    function
        .parameters()
        .forEach(
            it ->
                all.put(
                    ScenarioConverter.parameterName(function, all.size()),
                    typeName(it.declaredType())));
    return all;
  }

  /** The name that scenarios give a type. */
  public static String typeName(CType type) {
    return ElementTypes.name(type);
  }

  /** The types that the declarations and casts of a source reach. */
  public static Collection<CType> types(SourceModel source) {
    return ElementTypes.in(source).values();
  }

  /** The same without the variables and stubs that the code no longer uses. */
  public Scenario restrictedTo(InputLayout layout, SourceModel source) {
    SequencedMap<String, ScenarioValue> used = new LinkedHashMap<>(variables);
    used.keySet()
        .retainAll(
            layout.objects().stream()
                .flatMap(it -> ScenarioConverter.stateName(it, source).stream())
                .toList());
    List<StubAnswer> answers =
        stubs.stream()
            .filter(
                it ->
                    StubNames.isPointerStub(it.function())
                        || Played.isWeak(it.function(), source)
                        || Effect.named(it.function())
                            .flatMap(effect -> effect.type(source))
                            .isPresent()
                        || source
                            .function(it.function())
                            .filter(stub -> !stub.defined())
                            .isPresent())
            .toList();
    return new Scenario(operations, used, surroundings, objects, answers, failingAllocations, stop);
  }

  /** Identifies the test. Lines, offsets, and the order of parameters and members do not count. */
  public String id() {
    return ScenarioId.of(this);
  }
}
