package org.farkas.library.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.text.CLexer;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.views.Form;
import org.farkas.rows.Argument;
import org.farkas.rows.Body;
import org.farkas.rows.Place;
import org.farkas.rows.Row;
import org.farkas.rows.Show;
import org.farkas.rows.Signature;
import org.farkas.rows.Step;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** The statements of one body: its calls, what it shows, and its releases. */
@NullMarked
final class BodyText {
  private static final Pattern WORD_OR_TEXT =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\.?\\w+");

  private final RowPrinter printer;
  private final LibraryApi api;
  private final Body body;
  private final List<Step> steps;
  private final int end;
  private final NamedSteps names;
  private final Statements writer;
  private final Scenario scenario;

  /** The places whose values differ between its rows, with the declarations of their parameters. */
  private final SequencedMap<Place, String> parameters = new LinkedHashMap<>();

  private final Map<Place, String> parameterNames = new HashMap<>();
  private final Set<Place> sized = new HashSet<>();

  /** For each step, its statements, and those that end its variables. */
  private final List<List<String>> lines = new ArrayList<>();

  private final List<List<String>> closings = new ArrayList<>();

  /** The statement of each step that makes its call. */
  private final Map<Integer, String> callLines = new HashMap<>();

  /** The statements around the only call of a body, if they use none of its parameters. */
  record Frame(List<String> before, List<String> after) {}

  /** Which of its values a body takes from outside. */
  enum Opening {
    /** The number of the failing allocation is that of a loop's turn. */
    TURN,
    /** Its rows give the values in which they differ. */
    DIFFERENCES,
    /** They also give its data, and a single row gives the numbers of its main call. */
    INPUTS
  }

  BodyText(RowPrinter printer, Body body, Opening opening) {
    boolean loops = opening == Opening.TURN;
    this.printer = printer;
    this.api = printer.api;
    this.body = body;
    this.steps = body.sample().steps();
    this.end = body.sample().calls().size();
    this.names = new NamedSteps(api, printer.samplePaths);
    for (Step step : steps.subList(0, end)) {
      if (loops && operation(step.id()).purpose() == ApiOperation.Purpose.FAIL_ALLOCATION) {
        names.replace(new Place(step.id(), 0), new ScenarioValue.Scalar("farkas_turn"));
      } else if (!loops) {
        IntStream.range(0, step.arguments().size())
            .forEach(i -> addParameter(new Place(step.id(), i), opening));
      }
    }
    body.shows().stream()
        .filter(it -> it.place().isResult())
        .filter(
            it ->
                it.kind() == Show.Kind.SIZED
                    || (it.after() != it.place().step() && it.kind() != Show.Kind.THROWS))
        .forEach(it -> names.keep(it.place()));
    steps.stream()
        .filter(it -> it.watches(Place.RESULT))
        .forEach(it -> names.keep(Place.result(it.id())));
    this.scenario =
        names.of(
            steps,
            IntStream.range(0, end)
                .filter(body.sample()::throwsAt)
                .boxed()
                .collect(Collectors.toSet()));
    this.writer = Statements.of(api, scenario);
    steps.forEach(this::write);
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

  private void addParameter(Place place, Opening opening) {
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
      parameters.put(
          place,
          first.mode() == Argument.Mode.ITEM
              ? "int " + name
              : api.declare(parameter.pointee(), name));
    } else if (body.rows().stream().anyMatch(it -> argumentOf(it, place).data().indexOf(0) >= 0)) {
      String size = names.take("size");
      sized.add(place);
      names.replace(place, new DataParameter(name, size).value());
      parameters.put(place, "const char *%s, size_t %s".formatted(name, size));
    } else {
      names.replace(place, new DataParameter(name, "strlen(" + name + ")").value());
      parameters.put(place, "const char *" + name);
    }
  }

  String parameters() {
    return String.join(", ", parameters.values());
  }

  /** The arguments with which a row calls the body. */
  String argumentsOf(Row row) {
    return parameters.keySet().stream()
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

  private void write(Step step) {
    int closed = writer.closings.size();
    Statements.Code code = writer.next(scenario.operations().get(step.id()));
    List<Show> shows =
        step.isRelease()
            ? List.of()
            : body.shows().stream().filter(it -> it.after() == step.id()).toList();
    Place result = Place.result(step.id());
    Optional<Show> ofResult =
        shows.stream()
            .filter(it -> it.place().equals(result) && it.kind() != Show.Kind.THROWS)
            .min(Comparator.comparing(Show::kind));
    List<String> all = new ArrayList<>(code.before());
    Optional<Show> refusal = body.refusalAt(step.id()).filter(_ -> !code.expression().isEmpty());
    String status = refusal.isPresent() ? names.take("status") : "";
    if (refusal.isPresent()) {
      all.add("%s %s = %s;".formatted(typeOfResult(step), status, code.expression()));
      ofResult.ifPresent(it -> all.add(ofValue(it, status) + ";"));
    } else if (!code.expression().isEmpty()) {
      all.add(
          statement(
              step,
              ofResult.map(it -> ofValue(it, code.expression())).orElse(code.alone()),
              shows));
      callLines.put(step.id(), all.getLast());
    } else {
      Stream.of(code.alone()).filter(it -> !it.isEmpty()).forEach(it -> all.add(it + ";"));
      ofResult
          .filter(it -> it.kind() != Show.Kind.ABSENT || !isGuarded(result))
          .flatMap(this::text)
          .ifPresent(all::add);
    }
    shows.stream()
        .filter(it -> !it.place().equals(result))
        .sorted(Comparator.comparingInt(it -> it.place().part()))
        .flatMap(
            it ->
                text(it)
                    .map(
                        line ->
                            condition(
                                    refusal.filter(each -> each.place().equals(it.place())), status)
                                + line)
                    .stream())
        .distinct()
        .forEach(all::add);
    lines.add(all);
    closings.add(List.copyOf(writer.closings.subList(closed, writer.closings.size())));
  }

  /** The result of a macro has a type without a plain name. */
  private String typeOfResult(Step step) {
    CType type = operation(step.id()).result().declared();
    String name = api.cpp().isPresent() ? "auto" : api.declare(type, "").strip();
    return name.matches("[\\w ]+") ? name : type.isChar() ? "char" : "int";
  }

  /** What stands before the show of an output that only a successful call fills. */
  private String condition(Optional<Show> refusal, String status) {
    String value = api.cpp().isPresent() ? "static_cast<long>(%s)".formatted(status) : status;
    return refusal
        .map(it -> (it.number() == 1 ? "if (%s) " : "if (%s == 0) ").formatted(value))
        .orElse("");
  }

  private boolean isGuarded(Place object) {
    return body.guard().filter(it -> it.object().equals(object)).isPresent();
  }

  private String statement(Step step, String call, List<Show> shows) {
    String text = call.replaceFirst("^farkas_free\\(", printer.free + "(");
    for (Show each : shows.stream().filter(it -> it.kind() == Show.Kind.PRINTS).toList()) {
      String cut = each.number() == 0 ? "" : ".substr(0, %d)".formatted(each.number());
      text = "show_text(farkas_printed(%s, [&] { %s; })%s)".formatted(each.detail(), text, cut);
    }
    text = step.times() > 1 ? "REPEAT(%d, %s)".formatted(step.times(), text) : text;
    boolean isLast =
        step.id() == steps.size() - 1
            && step.id() >= body.sample().fixtureSize()
            && body.shows().stream()
                .noneMatch(
                    it -> it.after() >= step.id() && !it.place().equals(Place.result(step.id())));
    if (body.mayThrow(step.id()) && !isLast) {
      text = "TRY(%s)".formatted(text);
    }
    if (step.isRelease() && body.mayLack(step.released()) && !isGuarded(step.released())) {
      text = "if (%s) %s".formatted(names.nameOf(step.released()).orElseThrow(), text);
    }
    return text + ";";
  }

  private ApiParameter parameterAt(Place place) {
    return operation(place.step()).part(place.part());
  }

  /** The call that shows a result, or the value of a variable that an output has set. */
  private String ofValue(Show show, String value) {
    Place place = show.place();
    ApiParameter parameter = parameterAt(place);
    if (show.kind() == Show.Kind.SIZED) {
      Argument cell = steps.get(show.after()).arguments().get(show.number());
      return "show_bytes(%s, %s)"
          .formatted(
              value,
              names
                  .nameOf(cell.isMade() ? cell.source() : new Place(show.after(), show.number()))
                  .orElseThrow());
    } else if (show.kind() != Show.Kind.VALUE) {
      return "show_set(%s)".formatted(value);
    }
    Form form =
        place.isResult()
            ? printer.views.resultOf(steps.get(place.step()).operation())
            : printer.views.formOf(
                parameter,
                parameter.role() == Role.VARIABLE ? parameter.pointee() : parameter.declared());
    if (form.kind() == Form.Kind.OBJECT
        && names.nameOf(place).filter(writer::holdsStructures).isPresent()) {
      return "SHOW_EACH(%s, %s)"
          .formatted(value, printer.viewText.object(form.view(), value + "[index]", true, false));
    }
    boolean isObject = names.nameOf(place).map(writer::isObject).orElse(form.byValue());
    return form.kind() == Form.Kind.OBJECT
        ? printer.viewText.object(form.view(), value, isObject, parameter.isConstant())
        : printer.viewText.show(form, value);
  }

  /** The statement for a show of a variable or of the surroundings; empty if there is none. */
  private Optional<String> text(Show show) {
    String name = names.nameOf(show.place()).orElse("");
    boolean isOwnResult = show.place().equals(Place.result(show.after()));
    String labelled = "SHOW_AS(\"" + name.replaceFirst("^the_", "") + "\", %s);";
    return Optional.ofNullable(
        switch (show.kind()) {
          case THROWS, PRINTS, REFUSED -> null;
          case ABSENT -> isOwnResult ? ofValue(show, name) + ";" : null;
          case VALUE, SIZED, PRESENCE ->
              name.isEmpty()
                  ? null
                  : isOwnResult
                      ? ofValue(show, name) + ";"
                      : labelled.formatted(ofValue(show, name));
          case CONTENTS -> contents(name).map(labelled::formatted).orElse(null);
          case CALLS -> "show_calls();";
          case DEVICE -> "SHOW_AS(\"device\", show_int(farkas_device_checksum()));";
          case FILE -> "show_file(%s);".formatted(ValueText.string(show.detail()));
        });
  }

  private Optional<String> contents(String name) {
    if (name.isEmpty()) {
      return Optional.empty();
    }
    ApiParameter maker = writer.maker(name);
    ScenarioValue initial = scenario.objects().get(name);
    CType element = maker.pointee().voidAsBytes();
    Optional<DataParameter> copied = DataParameter.of(initial);
    if (writer.isObject(name)) {
      return Optional.of(printer.viewText.show(Form.ofNumber(element, List.of()), name));
    } else if (maker.role() == Role.STREAM) {
      return Optional.of("show_buffer(%1$s_data, sizeof %1$s_data)".formatted(name))
          .filter(_ -> copied.isEmpty() && SampleData.of(initial).isEmpty());
    } else if (copied.isPresent() || SampleData.of(initial).isPresent()) {
      return Optional.of(
          "show_buffer(%s, %s)"
              .formatted(
                  writer.pointer(name), copied.map(DataParameter::size).orElse(name + ".size")));
    }
    return Optional.of(
        element.sizeBytes() == 1 || (element instanceof CType.Enumeration && api.cpp().isPresent())
            ? "show_buffer(%1$s, sizeof %1$s)".formatted(name)
            : "SHOW_ARRAY(show_%s, %s)".formatted(element.isInteger() ? "int" : "real", name));
  }

  /** The statements of the steps in a range, with what ends their objects. */
  List<String> statements(int from, int to, Supplier<List<String>> inner) {
    IntPredicate isOwn = it -> it >= from && it < to;
    List<String> all = new ArrayList<>();
    lines.subList(from, to).forEach(all::addAll);
    all.addAll(inner.get());
    steps.subList(end, steps.size()).stream()
        .filter(it -> isOwn.test(it.released().step()))
        .forEach(it -> all.addAll(lines.get(it.id())));
    closings.subList(from, to).forEach(all::addAll);
    return all;
  }

  /** What it shows after all calls of the objects that some steps have made. */
  private List<String> lastShows(int from, int to) {
    return body.shows().stream()
        .filter(it -> it.after() == end)
        .filter(
            it ->
                it.kind() == Show.Kind.DEVICE
                    ? to == end
                    : it.place().step() >= from && it.place().step() < to)
        .flatMap(it -> text(it).stream())
        .toList();
  }

  /** All statements but those of the first steps. */
  List<String> after(int first) {
    Optional<Body.Guard> guard = body.guard().filter(it -> it.step() > first);
    if (guard.isEmpty()) {
      return statements(first, end, () -> lastShows(first, end));
    }
    int cut = guard.get().step();
    Place object = guard.get().object();
    String name = names.nameOf(object).orElseThrow();
    List<String> all = new ArrayList<>();
    lines.subList(first, cut).forEach(all::addAll);
    List<String> guarded = new ArrayList<>(statements(cut, end, () -> lastShows(cut, end)));
    List<String> rest = new ArrayList<>(statements(first, cut, () -> lastShows(first, cut)));
    rest = rest.subList(all.size(), rest.size());
    List<String> ofObject =
        steps.stream()
            .filter(it -> it.isRelease() && it.released().equals(object))
            .flatMap(it -> lines.get(it.id()).stream())
            .toList();
    boolean isShown =
        body.shows().stream()
            .anyMatch(it -> it.place().equals(object) && it.kind() != Show.Kind.ABSENT);
    String lack = object.isResult() && !isShown ? "show_set(%s); ".formatted(name) : "";
    boolean onlyForObject =
        lastShows(first, cut).size() <= (isShown ? 1 : 0)
            && rest.size() == lastShows(first, cut).size() + ofObject.size();
    if (onlyForObject && first == 0) {
      all.add(
          lack.isEmpty()
              ? "if (!%s) return;".formatted(name)
              : "if (!%s) { %sreturn; }".formatted(name, lack));
      all.addAll(guarded);
      all.addAll(rest);
      return all;
    }
    Stream.of(lack.strip())
        .filter(it -> !it.isEmpty())
        .forEach(it -> all.add("if (!%s) %s".formatted(name, it)));
    all.addAll(Pieces.block("if (%s)".formatted(name), guarded));
    rest.forEach(it -> all.add(ofObject.contains(it) ? "if (%s) %s".formatted(name, it) : it));
    return all;
  }

  /** Empty in C++, where a literal in place of a parameter could choose another overload. */
  Optional<Frame> frame(int first) {
    List<String> all = after(first);
    int call = all.indexOf(callLines.getOrDefault(first, ""));
    List<String> used = CLexer.words(callLines.getOrDefault(first, ""));
    boolean repeatsValue =
        parameterNames.values().stream().anyMatch(it -> Collections.frequency(used, it) > 1);
    if (end != first + 1 || call < 1 || repeatsValue || !sized.isEmpty() || api.cpp().isPresent()) {
      return Optional.empty();
    }
    Frame frame = new Frame(all.subList(0, call), all.subList(call + 1, all.size()));
    List<String> words =
        CLexer.words(String.join(" ", frame.before) + String.join(" ", frame.after));
    return Optional.of(frame).filter(_ -> Collections.disjoint(words, parameterNames.values()));
  }

  /** The statement in that frame, with the values of a row. */
  String callOf(int first, Row row) {
    Map<String, String> values = new HashMap<>();
    parameterNames.forEach(
        (place, name) -> values.put(name, literal(place, argumentOf(row, place))));
    return WORD_OR_TEXT
        .matcher(callLines.getOrDefault(first, ""))
        .replaceAll(it -> Matcher.quoteReplacement(values.getOrDefault(it.group(), it.group())));
  }

  /** The name of the first variable that a step declares. */
  String firstVariable(int step) {
    return IntStream.range(0, steps.get(step).arguments().size())
        .mapToObj(i -> new Place(step, i))
        .filter(it -> !argumentOf(body.sample(), it).isMade())
        .flatMap(it -> names.nameOf(it).stream())
        .findFirst()
        .orElse("output");
  }

  /** The call that shows the watched object of its fixture; empty if it does not show that. */
  Optional<String> watchedView() {
    return body.shows().stream()
        .filter(
            it ->
                it.after() == end
                    && it.kind() == Show.Kind.VALUE
                    && it.place().step() < body.sample().fixtureSize())
        .findFirst()
        .map(it -> ofValue(it, names.nameOf(it.place()).orElseThrow()));
  }

  /** The name of that object. */
  String watchedName() {
    return steps.stream()
        .filter(it -> it.watched() != 0)
        .flatMap(
            it ->
                names.nameOf(new Place(it.id(), Long.numberOfTrailingZeros(it.watched()))).stream())
        .findFirst()
        .orElse("fixture");
  }
}
