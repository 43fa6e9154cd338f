package org.farkas.library.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Guesses which functions of a C++ library the calls in a text mean, from names and literals. */
@NullMarked
public final class CppCallOrders {
  /** The search chooses the other objects of an order that fills one, and it may choose badly. */
  private static final int TRIES = 4;

  private final LibraryApi api;
  private final Map<String, List<ApiOperation>> byName;

  public CppCallOrders(LibraryApi api) {
    this.api = api;
    this.byName =
        api.operations().stream()
            .filter(it -> it.purpose() == ApiOperation.Purpose.CALL)
            .collect(Collectors.groupingBy(it -> it.cpp().orElseThrow().simpleName()));
  }

  /**
   * Takes one of {@link UsageExamples#orders}. A name may belong to several classes or instances,
   * so each step prefers the types that the others take.
   */
  public Stream<List<Scenario.Operation>> resolve(List<Scenario.Operation> order) {
    Map<Integer, Long> votes =
        order.stream()
            .flatMap(it -> fitting(it).stream().flatMap(CppCallOrders::objectTypes).distinct())
            .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
    Comparator<ApiOperation> byPreference =
        Comparator.<ApiOperation>comparingLong(
                it ->
                    objectTypes(it).mapToLong(type -> votes.getOrDefault(type, 0L)).max().orElse(0))
            .thenComparingInt(it -> -it.parameters().size());
    List<Scenario.Operation> steps = new ArrayList<>();
    Set<Integer> filled = new HashSet<>();
    for (Scenario.Operation each : order) {
      Optional<ApiOperation> chosen = fitting(each).stream().max(byPreference);
      if (chosen.isEmpty()) {
        continue;
      }
      ApiOperation operation = chosen.get();
      if (assignsMember(operation) && !filled.contains(operation.part(0).type())) {
        int type = operation.part(0).type();
        constructorOf(type)
            .ifPresent(
                it -> {
                  filled.add(type);
                  steps.add(step(it, new LinkedHashMap<>(), Optional.of(variableOf(type))));
                });
      }
      SequencedMap<String, ScenarioValue> arguments = arguments(each, operation);
      operation.parameters().stream()
          .filter(it -> it.role() == Role.OBJECT && filled.contains(it.type()))
          .forEach(
              it -> arguments.put(it.name(), new ScenarioValue.Made(variableOf(it.type()), false)));
      steps.add(step(operation, arguments, Optional.empty()));
    }
    return Collections.nCopies(filled.isEmpty() ? 1 : TRIES, steps).stream();
  }

  private static Scenario.Operation step(
      ApiOperation operation,
      SequencedMap<String, ScenarioValue> arguments,
      Optional<String> result) {
    return new Scenario.Operation(
        operation.form(), operation.name(), arguments, result, 1, operation.overload());
  }

  /** All members that an order assigns belong to one object of their class. */
  private static String variableOf(int type) {
    return "object" + type;
  }

  private Optional<ApiOperation> constructorOf(int type) {
    return api.operations().stream()
        .filter(it -> it.result().passes(CppInterface.Passing.CONSTRUCTION))
        .filter(it -> it.result().type() == type && objectTypes(it).noneMatch(each -> each == type))
        .min(Comparator.comparingInt(it -> it.parameters().size()));
  }

  private static Stream<Integer> objectTypes(ApiOperation operation) {
    return operation.parameters().stream()
        .filter(it -> it.role() == Role.OBJECT)
        .map(ApiParameter::type);
  }

  /** The operations of its name that take most of its literals. */
  private List<ApiOperation> fitting(Scenario.Operation step) {
    List<ApiOperation> all =
        byName.getOrDefault(step.name(), List.of()).stream()
            .filter(it -> assignsMember(it) == (step.form() == Scenario.Form.ASSIGN))
            .toList();
    int best = all.stream().mapToInt(it -> fit(step, it)).max().orElse(0);
    return all.stream().filter(it -> fit(step, it) == best).toList();
  }

  private static boolean assignsMember(ApiOperation operation) {
    return operation.cpp().orElseThrow().form() instanceof CallForm.Assignment(CallForm.Field _);
  }

  /** A list fits an array of its own length better than a vector. */
  private static int fit(Scenario.Operation step, ApiOperation operation) {
    Set<String> given = arguments(step, operation).keySet();
    return operation.parameters().stream()
        .filter(it -> given.contains(it.name()))
        .mapToInt(it -> it.elements() > 0 ? 3 : 2)
        .sum();
  }

  /** The literals that fit, by the names of the parameters. */
  private static SequencedMap<String, ScenarioValue> arguments(
      Scenario.Operation call, ApiOperation operation) {
    SequencedMap<String, ScenarioValue> fitting = new LinkedHashMap<>();
    int shift = operation.cpp().orElseThrow().isMethod() ? 0 : -1;
    call.arguments()
        .forEach(
            (position, value) -> {
              int at = Integer.parseInt(position) + shift;
              if (at < operation.parameters().size()) {
                ApiParameter parameter = operation.part(at);
                fitted(value, parameter).ifPresent(it -> fitting.put(parameter.name(), it));
              }
            });
    return fitting;
  }

  private static Optional<ScenarioValue> fitted(ScenarioValue value, ApiParameter parameter) {
    Role role = parameter.role();
    return switch (value) {
      case ScenarioValue.Text _ when role == Role.DATA -> Optional.of(value);
      case ScenarioValue.Scalar it
          when role == (it.text().contains(".") ? Role.REAL : Role.NUMBER) ->
          Optional.of(value);
      case ScenarioValue.Members it when parameter.passes(CppInterface.Passing.ELEMENTS) ->
          elements(List.copyOf(it.members().values()), parameter);
      default -> Optional.empty();
    };
  }

  /** The bytes of a list of numbers. */
  private static Optional<ScenarioValue> elements(
      List<ScenarioValue> list, ApiParameter parameter) {
    if (parameter.elements() > 0 && parameter.elements() != list.size()) {
      return Optional.empty();
    }
    int width = (int) parameter.pointee().sizeBytes();
    StringBuilder digits = new StringBuilder();
    for (ScenarioValue each : list) {
      if (!(each instanceof ScenarioValue.Scalar(String text)) || !text.matches("-?\\d[\\d.E-]*")) {
        return Optional.empty();
      }
      double number = Double.parseDouble(text);
      long bits =
          !(parameter.pointee() instanceof CType.Floating)
              ? (long) number
              : width == Float.BYTES
                  ? Float.floatToIntBits((float) number)
                  : Double.doubleToLongBits(number);
      digits.append(HexFormat.of().toHexDigits(Long.reverseBytes(bits)), 0, 2 * width);
    }
    return Optional.of(new ScenarioValue.Bytes(digits.toString(), (long) list.size() * width));
  }
}
