package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.farkas.criteria.Target;
import org.farkas.report.Outline;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.FunctionCoverage;
import org.farkas.report.coverage.Omission;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.SourceText;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TestList;
import org.jspecify.annotations.NullMarked;

/** Collects what all results say of one source file. */
@NullMarked
final class FileMerge {
  private final SequencedMap<SiteMerge.Place, SiteMerge> sites = new LinkedHashMap<>();
  private final Map<List<Object>, Integer> occurrences = new HashMap<>();
  private final Map<Reference, Member> members = new HashMap<>();
  private final SequencedMap<String, Graph> graphs = new LinkedHashMap<>();
  private final SequencedMap<List<Object>, Fault> findings = new LinkedHashMap<>();
  private final List<Omission> untested = new ArrayList<>();

  /** The id of a decision or of an item in one result. */
  private record Reference(StoredUnit unit, String id) {}

  /** A site, and the index of one of its targets; -1 for the decision itself. */
  private record Member(SiteMerge site, int target) {}

  private record Graph(StoredUnit unit, Outline.Body body) {}

  SiteMerge addDecision(StoredUnit unit, JsonNode decision, List<JsonNode> conditions) {
    int line = decision.path("line").asInt();
    int column = decision.path("column").asInt();
    String text = decision.path("text").asText();
    int occurrence = occurrences.merge(List.of(unit, line, column, text), 1, Integer::sum);
    String function = decision.path("function").asText();
    SiteMerge site =
        sites.computeIfAbsent(
            new SiteMerge.Place(
                line == 0 ? function : "", line, column, "decision", text, occurrence),
            place -> new SiteMerge(place, function));
    site.table.add(unit, decision, conditions);
    members.put(new Reference(unit, decision.path("id").asText()), new Member(site, -1));
    return site;
  }

  /** Adds an item that belongs to no decision. The mutants of a line share a site. */
  void addItem(StoredUnit unit, JsonNode item, String function) {
    boolean mutant = item.path("kind").asText().equals(Target.Kind.MUTANT.label());
    SiteMerge site =
        sites.computeIfAbsent(
            new SiteMerge.Place(
                item.path("line").asInt() == 0 || mutant ? function : "",
                item.path("line").asInt(),
                mutant ? 0 : item.path("column").asInt(),
                item.path("kind").asText(),
                "",
                0),
            place -> new SiteMerge(place, function));
    members.put(
        new Reference(unit, item.path("id").asText()),
        new Member(site, site.add(unit, item, List.of())));
  }

  void addUntested(Omission code) {
    untested.add(code);
  }

  /** Whether a result is about this file. */
  boolean isTested() {
    return !sites.isEmpty() || !graphs.isEmpty() || !findings.isEmpty();
  }

  void addGraph(StoredUnit unit, Outline.Body body) {
    // A result without decisions, such as one of paths, cannot colour the graph.
    graphs.merge(
        body.name(),
        new Graph(unit, body),
        (known, other) -> known.unit().get("decisions").isEmpty() ? other : known);
  }

  /**
   * Adds a finding, unless one of its kind is known at its place.
   *
   * @param ranked the same finding in {@code project.json}; or a missing node
   */
  void addFinding(StoredUnit unit, JsonNode finding, JsonNode ranked) {
    String kind = finding.path("kind").asText();
    int line = finding.path("line").asInt();
    int column = finding.path("column").asInt();
    findings.putIfAbsent(
        List.of(kind, line, column),
        new Fault(
            "finding-" + (findings.size() + 1),
            kind,
            line,
            column,
            finding.path("message").asText(),
            ranked.path("rank").asInt(),
            ranked.path("needs").asText(),
            TestList.of(unit.tests(finding.path("test")))));
  }

  FileCoverage coverage(
      String name, SourceText source, Map<String, String> justified, Proofs proofs) {
    SequencedMap<SiteMerge, Site> merged = new LinkedHashMap<>();
    Map<Integer, Integer> perLine = new HashMap<>();
    Comparator<SiteMerge.Place> order =
        Comparator.comparingInt(SiteMerge.Place::line).thenComparingInt(SiteMerge.Place::column);
    for (SiteMerge each :
        sites.values().stream().sorted(Comparator.comparing(SiteMerge::place, order)).toList()) {
      int line = each.place().line();
      String id = "L" + line + "-" + perLine.merge(line, 1, Integer::sum);
      merged.put(each, each.site(id, justified, proofs));
    }
    List<Site> all = new ArrayList<>(merged.values());
    for (Omission each : untested) {
      all.add(each.site("L" + each.line() + "-" + perLine.merge(each.line(), 1, Integer::sum)));
    }
    all.sort(Comparator.comparingInt(Site::line));
    return new FileCoverage(
        name,
        source,
        functions(merged, all),
        List.copyOf(all),
        findings.values().stream().sorted(Comparator.comparingInt(Fault::line)).toList());
  }

  private List<FunctionCoverage> functions(SequencedMap<SiteMerge, Site> merged, List<Site> all) {
    SequencedMap<String, List<Site>> byFunction = new LinkedHashMap<>();
    graphs.keySet().forEach(name -> byFunction.put(name, new ArrayList<>()));
    for (Site site : all) {
      byFunction.computeIfAbsent(site.function(), _ -> new ArrayList<>()).add(site);
    }
    List<FunctionCoverage> functions = new ArrayList<>();
    byFunction.forEach(
        (name, own) -> {
          String id = "function-" + (functions.size() + 1);
          Graph graph = graphs.get(name);
          functions.add(
              graph == null
                  ? new FunctionCoverage(id, name, own.getFirst().line(), own, List.of(), List.of())
                  : new FunctionCoverage(
                      id,
                      name,
                      graph.body().line(),
                      own,
                      graph.body().blocks(),
                      graph.body().edges().stream()
                          .map(edge -> branch(graph.unit(), edge, merged))
                          .toList()));
        });
    functions.sort(Comparator.comparingInt(FunctionCoverage::line));
    return functions;
  }

  private FunctionCoverage.Branch branch(
      StoredUnit unit, Outline.Edge edge, Map<SiteMerge, Site> merged) {
    String id = edge.branch().replaceFirst("\\.(true|false)$", "");
    Member member = members.get(new Reference(unit, id));
    if (member == null) {
      return new FunctionCoverage.Branch(
          edge.from(), edge.to(), edge.text(), Status.NOT_REQUIRED, "");
    }
    Site site = Objects.requireNonNull(merged.get(member.site()));
    Status status =
        member.target() < 0
            ? site.statusOf(edge.branch().endsWith(".true"))
            : site.targets().get(member.target()).status();
    return new FunctionCoverage.Branch(edge.from(), edge.to(), edge.text(), status, site.id());
  }
}
