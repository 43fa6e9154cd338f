package org.farkas.app.committed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * What a team commits beside a suite; see {@code docs/internals/formats/scenarios.md}.
 *
 * @param header the source file, and what its language needs to build the suite
 * @param support the stamps of the supporting code that Farkas has written
 */
@NullMarked
public record SuiteRecord(
    ObjectNode header, List<Signature> types, Set<String> support, List<Section> sections) {
  /**
   * What is known of one function.
   *
   * @param facts such as the ids of deleted tests, by their kind
   */
  public record Section(Signature function, Map<Fact, Set<String>> facts, List<Entry> entries) {
    public static Section of(Signature function) {
      return new Section(function, new EnumMap<>(Fact.class), new ArrayList<>());
    }

    public Set<String> all(Fact kind) {
      return facts.getOrDefault(kind, Set.of());
    }

    public void add(Fact kind, String value) {
      facts.computeIfAbsent(kind, _ -> new TreeSet<>()).add(value);
    }
  }

  /** The kinds of lines about a function, besides its tests. */
  public enum Fact {
    /** A constant that its conditions name, as {@code NAME=VALUE}. */
    CONSTANT,

    /** The name of a prepared entry that its tests run. */
    ENTRY,
    /** A JSON object with infeasible targets, and what the checker needs to confirm them. */
    INFEASIBLE,
    /** The targets that no search has decided, so that a check need not try them. */
    OPEN,
    /** The name of a test whose results are not compared. */
    UNCOMPARED,
    /** A JSON object with the expected results of a test that no suite can hold. */
    EXPECTED,
    /** The id of inputs whose test the team has deleted. */
    DELETED
  }

  /**
   * A generated test.
   *
   * @param name empty for inputs that the suite does not hold, such as those of a fault
   * @param id the start of a hash of its inputs
   * @param stamp of its text, as Farkas wrote it
   * @param scenario null in JSON if the inputs are not known
   */
  public record Entry(String name, String id, String stamp, JsonNode scenario) {
    public Entry {
      id = id.substring(0, Math.min(id.length(), 6));
    }

    public Entry withStamp(String other) {
      return new Entry(name, id, other, scenario);
    }
  }

  public static SuiteRecord empty() {
    return new SuiteRecord(JsonNodeFactory.instance.objectNode(), List.of(), Set.of(), List.of());
  }

  /** The record of an unedited suite whose inputs are not known. */
  public static SuiteRecord ofGenerated(SuiteText suite) {
    Section all = Section.of(Signature.named(""));
    suite
        .tests()
        .forEach(
            it -> all.entries().add(new Entry(it, "", "", JsonNodeFactory.instance.nullNode())));
    return empty().with(List.of(all)).restamped(suite, Ownership.NONE);
  }

  public SuiteRecord with(List<Section> others) {
    return new SuiteRecord(header, types, support, others);
  }

  /** The same after Farkas has changed the parts of the suite that the team does not own. */
  public SuiteRecord restamped(SuiteText suite, Ownership team) {
    return new SuiteRecord(
        header,
        types,
        team.generatedIn(suite),
        sections.stream()
            .map(
                section ->
                    new Section(
                        section.function(),
                        section.facts(),
                        section.entries().stream()
                            .map(
                                it ->
                                    suite.tests().contains(it.name())
                                            && !team.tests().contains(it.name())
                                        ? it.withStamp(suite.stampOf(it.name()))
                                        : it)
                            .toList()))
            .toList());
  }

  /**
   * The same with its old sections in their places, and each new one after that of the function
   * before it in the source. Branches whose sources merge then add lines in different places.
   */
  public SuiteRecord ordered(SuiteRecord before, List<String> functions) {
    List<String> order =
        new ArrayList<>(before.sections.stream().map(it -> it.function().name()).toList());
    for (int i = 0; i < functions.size(); i++) {
      if (!order.contains(functions.get(i))) {
        order.add(i == 0 ? 0 : order.indexOf(functions.get(i - 1)) + 1, functions.get(i));
      }
    }
    Map<String, Integer> places = new HashMap<>();
    order.forEach(it -> places.putIfAbsent(it, places.size()));
    return with(
        sections.stream()
            .sorted(
                Comparator.comparingInt(
                    it -> places.getOrDefault(it.function().name(), order.size())))
            .toList());
  }

  /** The generated tests of the suite. */
  public Stream<Entry> tests() {
    return sections.stream()
        .flatMap(it -> it.entries().stream())
        .filter(it -> !it.name().isEmpty());
  }

  public Set<String> all(Fact kind) {
    return sections.stream()
        .flatMap(it -> it.all(kind).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** All tests as dropped for a reason. */
  public List<ModuleReport.Change> dropped(String reason) {
    return sections.stream()
        .flatMap(
            section ->
                section.entries().stream()
                    .filter(it -> !it.name().isEmpty())
                    .map(
                        it ->
                            ModuleReport.Change.dropped(
                                section.function().name(), it.name(), reason)))
        .toList();
  }
}
