package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.generate.InputListing;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Scope;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.text.LibraryCalls;
import org.farkas.report.InputValue;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Finds arguments that pass the checks of a constructor, with the solvers of its file. */
@NullMarked
record ConstructorSolver(CLibrary library) {
  private static final int MAX_FUNCTIONS = 3;
  private static final long LEAST_MILLIS = 1_000;
  private static final long MOST_MILLIS = 3_000;

  /** How fast a file is opened. */
  private static final long BYTES_PER_MILLI = 20;

  /** Returns seeds for the search, which decides which of them build an object. */
  List<Scenario> solve(Predicate<String> isBlocked, Budget time) {
    List<Scenario> seeds = new ArrayList<>();
    for (ApiOperation each :
        library.api().operations().stream()
            .filter(it -> mayConstruct(it) && isBlocked.test(it.name()))
            .limit(MAX_FUNCTIONS)
            .toList()) {
      library.files.stream()
          .filter(
              it ->
                  time.remainingMillis()
                          >= LEAST_MILLIS
                              + library.context.root().resolve(it.source().file()).toFile().length()
                                  / BYTES_PER_MILLI
                      && it.symbols().defined().contains(each.name()))
          .findFirst()
          .ifPresent(it -> seeds.addAll(solve(each, it.source(), time)));
    }
    return seeds;
  }

  private Optional<ApiOperation> structureOf(ApiParameter parameter) {
    return library.api().operations().stream()
        .filter(
            it ->
                it.purpose() == ApiOperation.Purpose.LITERAL
                    && parameter.role() == Role.OBJECT
                    && it.result().type() == parameter.type())
        .findFirst();
  }

  private boolean isState(ApiParameter parameter) {
    return library.api().types().get(parameter.type()).isState();
  }

  /**
   * It takes values, and has one object. If it fills that in place, it is the first such function
   * of the header.
   */
  private boolean mayConstruct(ApiOperation operation) {
    List<ApiParameter> objects =
        Stream.concat(operation.parameters().stream(), Stream.of(operation.result()))
            .filter(this::isState)
            .toList();
    if (operation.purpose() != ApiOperation.Purpose.CALL
        || objects.size() != 1
        || operation.parameters().stream()
            .noneMatch(
                it ->
                    it.role() == Role.NUMBER
                        || it.role() == Role.DATA
                        || structureOf(it).isPresent())) {
      return false;
    }
    ApiParameter made = objects.getFirst();
    return isState(operation.result())
        || made.role() == Role.VARIABLE
        || library.api().operations().stream()
            .filter(
                it ->
                    it.result().type() == made.type()
                        || it.parameters().stream().anyMatch(each -> each.type() == made.type()))
            .limit(1)
            .anyMatch(operation::equals);
  }

  private List<Scenario> solve(ApiOperation operation, ModuleSource file, Budget time) {
    String name = operation.name();
    try (ClangEngine engine = library.context.sources().engines().apply(file)) {
      GenerateOptions options = library.context.of(file).of(name);
      Ledger ledger =
          Ledger.of(
              engine.source(),
              options.criterion(),
              Scope.ALL.functions(engine.source(), name, engine::callees));
      Budget own = time.slice(MOST_MILLIS);
      List<Scenario> seeds =
          engine
              .search(
                  new UnitEngine.Task(name, ledger, options, own, Progress.NONE)
                      .then(UnitEngine.Simplification.later(own)))
              .result()
              .candidates()
              .stream()
              .filter(Candidate::clean)
              .map(
                  it ->
                      seed(
                          operation,
                          engine.source().function(name).orElseThrow(),
                          InputListing.of(it.inputs())))
              .distinct()
              .toList();
      DebugLog.log("the solver for %s gives %d seeds", name, seeds.size());
      return seeds;
    } catch (DiagnosticException e) {
      DebugLog.failure("the solver for " + name, e);
      return List.of();
    }
  }

  private Scenario seed(
      ApiOperation operation, FunctionInfo definition, Map<String, InputValue> inputs) {
    List<Scenario.Operation> steps = new ArrayList<>();
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    for (int i = 0; i < definition.parameters().size(); i++) {
      ApiParameter parameter = operation.part(i);
      String name = definition.parameters().get(i).name();
      value(name, inputs).ifPresent(it -> arguments.put(parameter.name(), it));
      for (ApiOperation structure : structureOf(parameter).stream().toList()) {
        SequencedMap<String, ScenarioValue> members = new LinkedHashMap<>();
        for (ApiParameter member : structure.parameters()) {
          Stream.of("->", "[0].", ".")
              .flatMap(it -> value(name + it + member.name(), inputs).stream())
              .forEach(it -> members.put(member.name(), it));
        }
        steps.add(
            new Scenario.Operation(
                Scenario.Form.CONSTRUCT, structure.name(), members, Optional.of(name), 1));
        arguments.put(parameter.name(), new ScenarioValue.Made(name, false));
      }
    }
    steps.add(
        new Scenario.Operation(
            Scenario.Form.CALL, operation.name(), arguments, Optional.empty(), 1));
    return LibraryCalls.scenario(steps, new LinkedHashMap<>());
  }

  private static Optional<ScenarioValue> value(String path, Map<String, InputValue> inputs) {
    StringBuilder bytes = new StringBuilder();
    while (inputs.get(path + "[" + bytes.length() + "]") instanceof InputValue.Whole it) {
      bytes.append((char) (it.value().intValue() & 0xff));
    }
    return Optional.ofNullable(
        switch (inputs.getOrDefault("*" + path, inputs.get(path))) {
          case InputValue.Whole it -> new ScenarioValue.Scalar(it.value().toString());
          case InputValue.Real it -> new ScenarioValue.Scalar(Double.toString(it.value()));
          case InputValue.Text(String text) -> new ScenarioValue.Text(text, 0);
          case null, default ->
              bytes.isEmpty() ? null : new ScenarioValue.Text(bytes.toString(), 0);
        });
  }
}
