package org.farkas.library.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.farkas.library.api.ApiOperation.Purpose;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Turns the tables of a project's tests and examples into steps that build and pass them. */
@NullMarked
public record TableSeeds(LibraryApi api) {
  /** Each table is passed to so many functions. */
  private static final int MAX_USERS = 4;

  private static final String TABLE = "table";

  public Stream<List<Scenario.Operation>> of(UsageExamples examples) {
    return examples.tables.stream().flatMap(this::seeds);
  }

  private Stream<List<Scenario.Operation>> seeds(UsageExamples.Table table) {
    Optional<ApiOperation> literal =
        operations(Purpose.LITERAL).filter(it -> isNamed(it.result().declared(), table)).findAny();
    Optional<ApiOperation> array =
        operations(Purpose.ARRAY)
            .filter(
                it ->
                    literal
                        .map(each -> each.result().type() == it.result().type())
                        .orElse(table.type().equals("char") && it.part(0).pointee().isChar()))
            .findFirst();
    List<Scenario.Operation> steps = new ArrayList<>();
    if (table.isArray() && array.isPresent()) {
      SequencedMap<String, ScenarioValue> elements = new LinkedHashMap<>();
      List<ScenarioValue> values = List.copyOf(table.value().members().values());
      for (int i = 0; i < ApiOperation.MAX_ELEMENTS; i++) {
        ScenarioValue value = i < values.size() ? values.get(i) : new ScenarioValue.Null();
        String name = array.get().part(i).name();
        if (literal.isPresent() && value instanceof ScenarioValue.Members members) {
          steps.add(step(literal.get(), members(literal.get(), members), name));
          value = new ScenarioValue.Made(name, false);
        }
        elements.put(name, value);
      }
      elements.put(ApiOperation.ZEROS, new ScenarioValue.Scalar("1"));
      steps.add(step(array.get(), elements, TABLE));
      return withUsers(steps, array.get().result().type());
    } else if (!table.isArray() && literal.isPresent()) {
      steps.add(step(literal.get(), members(literal.get(), table.value()), TABLE));
      return withUsers(steps, literal.get().result().type());
    }
    return Stream.empty();
  }

  private Stream<ApiOperation> operations(Purpose purpose) {
    return api.operations().stream().filter(it -> it.purpose() == purpose);
  }

  private boolean isNamed(CType type, UsageExamples.Table table) {
    return type.equals(api.headers().typedefs().get(table.type()))
        || type.toString().matches("(struct |union )?" + table.type());
  }

  /** The search gives values to the members that the table names by other expressions. */
  private static SequencedMap<String, ScenarioValue> members(
      ApiOperation literal, ScenarioValue.Members given) {
    SequencedMap<String, ScenarioValue> all = new LinkedHashMap<>();
    flatten(literal.result().declared(), given, "", all);
    return all;
  }

  private static void flatten(
      CType type, ScenarioValue value, String path, Map<String, ScenarioValue> into) {
    if (!(type instanceof CType.Record record && value instanceof ScenarioValue.Members given)) {
      into.put(path, value);
      return;
    }
    for (int i = 0; i < record.fields().size(); i++) {
      CType.Field field = record.fields().get(i);
      ScenarioValue part =
          given.members().getOrDefault(field.name(), given.members().get(String.valueOf(i + 1)));
      if (part != null) {
        String separator = path.isEmpty() || field.name().isEmpty() ? "" : ".";
        flatten(field.type(), part, path + separator + field.name(), into);
      }
    }
  }

  private static Scenario.Operation step(
      ApiOperation operation, SequencedMap<String, ScenarioValue> arguments, String result) {
    return new Scenario.Operation(
        operation.form(),
        operation.name(),
        arguments,
        Optional.of(result),
        1,
        operation.overload());
  }

  private Stream<List<Scenario.Operation>> withUsers(List<Scenario.Operation> steps, int type) {
    return operations(Purpose.CALL)
        .flatMap(
            user ->
                user.parameters().stream()
                    .filter(it -> it.type() == type || api.listTypeOf(it) == type)
                    .limit(1)
                    .map(
                        it ->
                            step(
                                user,
                                new LinkedHashMap<>(
                                    Map.of(it.name(), new ScenarioValue.Made(TABLE, false))),
                                "")))
        .limit(MAX_USERS)
        .map(it -> Stream.concat(steps.stream(), Stream.of(it)).toList());
  }
}
