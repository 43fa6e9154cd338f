package org.farkas.library.text;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.text.CLexer;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.rows.Argument;
import org.farkas.rows.Body;
import org.farkas.rows.Place;
import org.farkas.rows.Row;
import org.farkas.rows.Signature;
import org.farkas.rows.Step;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** The values that a body gets from its rows. */
@NullMarked
final class BodyParameters {
  private static final Pattern WORD_OR_TEXT =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\.?\\w+");

  private final RowPrinter printer;
  private final LibraryApi api;
  private final Body body;
  private final List<Step> steps;
  private final NamedSteps names;
  private final SequencedMap<Place, String> declarations = new LinkedHashMap<>();
  private final Map<Place, String> parameterNames = new HashMap<>();

  /** The places whose data has zeros, so that the rows give its size too. */
  private final Set<Place> sized = new HashSet<>();

  /** Which of its values a body takes from outside. */
  enum Opening {
    /** The number of the failing allocation is that of a loop's turn. */
    TURN,
    /** Its rows give the values in which they differ. */
    DIFFERENCES,
    /** They also give its data, and a single row gives the numbers of its main call. */
    INPUTS
  }

  /** Puts its parameters in place of the values in the named steps. */
  BodyParameters(RowPrinter printer, Body body, NamedSteps names, Opening opening) {
    this.printer = printer;
    this.api = printer.api;
    this.body = body;
    this.steps = body.sample().steps();
    this.names = names;
    for (Step step : body.sample().calls()) {
      if (opening != Opening.TURN) {
        IntStream.range(0, step.arguments().size())
            .forEach(i -> add(new Place(step.id(), i), opening));
      } else if (operation(step.id()).purpose() == ApiOperation.Purpose.FAIL_ALLOCATION) {
        names.replace(new Place(step.id(), 0), new ScenarioValue.Scalar("farkas_turn"));
      }
    }
  }

  private ApiOperation operation(int step) {
    return api.operations().get(steps.get(step).operation());
  }

  private Argument argumentOf(Row row, Place place) {
    return (place.step() < row.calls().size() ? row : body.sample())
        .steps()
        .get(place.step())
        .arguments()
        .get(place.part());
  }

  private void add(Place place, Opening opening) {
    Argument first = argumentOf(body.sample(), place);
    Signature.Parameter kind =
        printer.signatures.get(steps.get(place.step()).operation()).parameters().get(place.part());
    Step step = steps.get(place.step());
    boolean isInput =
        opening == Opening.INPUTS
            && !step.quiet()
            && step.times() == 1
            && (kind.isData(first)
                ? !first.data().isEmpty()
                : body.rows().size() == 1
                    && operation(place.step()).part(place.part()).role() != Role.CELL
                    && step.equals(body.sample().key(printer.signatures)));
    if (!kind.takesFromRows(first)
        || (!isInput && body.rows().stream().allMatch(it -> argumentOf(it, place).equals(first)))) {
      return;
    }
    ApiParameter parameter = operation(place.step()).part(place.part());
    String stem = parameter.name().replaceFirst(".*\\.", "");
    boolean hasVariable =
        parameter.role() == Role.CELL || (kind.isData(first) && !parameter.isConstant());
    String name =
        names.take(
            stem.matches("[A-Za-z]\\w*") && !hasVariable
                ? stem
                : kind.isData(first) ? "text" : "value");
    parameterNames.put(place, name);
    if (!kind.isData(first)) {
      names.replace(place, new ScenarioValue.Scalar(name));
      declarations.put(
          place,
          first.mode() == Argument.Mode.ITEM
              ? "int " + name
              : api.declare(parameter.pointee(), name));
    } else if (body.rows().stream().anyMatch(it -> argumentOf(it, place).data().indexOf(0) >= 0)) {
      String size = names.take("size");
      sized.add(place);
      names.replace(place, new DataParameter(name, size).value());
      declarations.put(place, "const char *%s, size_t %s".formatted(name, size));
    } else {
      names.replace(place, new DataParameter(name, "strlen(" + name + ")").value());
      declarations.put(place, "const char *" + name);
    }
  }

  String declarations() {
    return String.join(", ", declarations.values());
  }

  /** The arguments with which a row calls the body. */
  String argumentsOf(Row row) {
    return declarations.keySet().stream()
        .map(it -> literal(it, argumentOf(row, it)))
        .collect(Collectors.joining(", "));
  }

  private String literal(Place place, Argument argument) {
    ApiParameter parameter = operation(place.step()).part(place.part());
    if (argument.mode() == Argument.Mode.ITEM) {
      return Long.toString(argument.value());
    } else if (argument.mode() == Argument.Mode.IN_FILE
        || (parameter.role().compareTo(Role.LENGTH) > 0 && parameter.role() != Role.CELL)) {
      String text = ValueText.string(argument.data());
      return sized.contains(place) ? "BYTES(" + text + ")" : text;
    }
    String number = NamedSteps.number(argument.value(), parameter);
    return api.cpp().isPresent()
        ? CppLiterals.number(number, parameter.pointee(), false)
        : ValueText.number(number);
  }

  boolean occurIn(String code) {
    return !Collections.disjoint(CLexer.words(code), parameterNames.values());
  }

  /** Whether each value of a row would stand in a statement as one literal, and only once. */
  boolean canFillIn(String statement) {
    List<String> words = CLexer.words(statement);
    return sized.isEmpty()
        && parameterNames.values().stream().allMatch(it -> Collections.frequency(words, it) <= 1);
  }

  /** A statement with the values of a row in place of the parameters. */
  String filledIn(String statement, Row row) {
    Map<String, String> values = new HashMap<>();
    parameterNames.forEach(
        (place, name) -> values.put(name, literal(place, argumentOf(row, place))));
    return WORD_OR_TEXT
        .matcher(statement)
        .replaceAll(it -> Matcher.quoteReplacement(values.getOrDefault(it.group(), it.group())));
  }
}
