package org.farkas.library.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.LibraryApi;
import org.farkas.rows.Body;
import org.farkas.rows.Place;
import org.farkas.rows.Row;
import org.farkas.rows.Show;
import org.farkas.rows.Step;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** The statements of one body: its calls, what it shows, and its releases. */
@NullMarked
final class BodyText {
  private final RowPrinter printer;
  private final LibraryApi api;
  private final Body body;
  private final List<Step> steps;
  private final int end;
  private final NamedSteps names;
  private final Statements writer;
  private final Scenario scenario;

  private final ShowText showText;
  final BodyParameters parameters;

  /** For each step, its statements, and those that end its variables. */
  private final List<List<String>> lines = new ArrayList<>();

  private final List<List<String>> closings = new ArrayList<>();

  /** The statement of each step that makes its call. */
  private final Map<Integer, String> callLines = new HashMap<>();

  /** The statements around the only call of a body, if they use none of its parameters. */
  record Frame(List<String> before, List<String> after) {}

  BodyText(RowPrinter printer, Body body, BodyParameters.Opening opening) {
    this.printer = printer;
    this.api = printer.api;
    this.body = body;
    this.steps = body.sample().steps();
    this.end = body.sample().calls().size();
    this.names = new NamedSteps(api, printer.samplePaths);
    this.parameters = new BodyParameters(printer, body, names, opening);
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
    this.showText = new ShowText(printer, steps, names, writer, scenario);
    steps.forEach(this::write);
  }

  private ApiOperation operation(int step) {
    return api.operations().get(steps.get(step).operation());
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
      ofResult.ifPresent(it -> all.add(showText.ofValue(it, status) + ";"));
    } else if (!code.expression().isEmpty()) {
      all.add(
          statement(
              step,
              ofResult.map(it -> showText.ofValue(it, code.expression())).orElse(code.alone()),
              shows));
      callLines.put(step.id(), all.getLast());
    } else {
      Stream.of(code.alone()).filter(it -> !it.isEmpty()).forEach(it -> all.add(it + ";"));
      ofResult
          .filter(it -> it.kind() != Show.Kind.ABSENT || !isGuarded(result))
          .flatMap(showText::of)
          .ifPresent(all::add);
    }
    shows.stream()
        .filter(it -> !it.place().equals(result))
        .sorted(Comparator.comparingInt(it -> it.place().part()))
        .flatMap(
            it ->
                showText
                    .of(it)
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
        .flatMap(it -> showText.of(it).stream())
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
    if (end != first + 1
        || call < 1
        || !parameters.canFillIn(all.get(call))
        || api.cpp().isPresent()) {
      return Optional.empty();
    }
    Frame frame = new Frame(all.subList(0, call), all.subList(call + 1, all.size()));
    return Optional.of(frame)
        .filter(
            _ ->
                !parameters.occurIn(
                    String.join(" ", frame.before) + String.join(" ", frame.after)));
  }

  /** The statement in that frame, with the values of a row. */
  String callOf(int first, Row row) {
    return parameters.filledIn(callLines.getOrDefault(first, ""), row);
  }

  /** The name of the first variable that a step declares. */
  String firstVariable(int step) {
    return IntStream.range(0, steps.get(step).arguments().size())
        .mapToObj(i -> new Place(step, i))
        .filter(it -> !steps.get(step).arguments().get(it.part()).isMade())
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
        .map(it -> showText.ofValue(it, names.nameOf(it.place()).orElseThrow()));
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
