package org.farkas.frontend.clang.probes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.flow.EventGraph;
import org.farkas.model.Decision;
import org.farkas.model.Probe;
import org.jspecify.annotations.NullMarked;

/**
 * The probes for one variable in one function. A counterpart of the variable holds the number of
 * its last definition, and each use compares that number. A write that is no definition sets it to
 * 0. For du-paths, a second counterpart holds the outcomes of decisions since the definition.
 */
@NullMarked
final class DataFlowProbes {
  private static final String HIDDEN_WRITE =
      "a call or a write through a pointer may change the variable before the use";

  /** The work and the text grow with the product of a function's variables and nodes. */
  private static final long MAX_SIZE = 1_000_000;

  private final Context context;
  private final FunctionEvents function;
  private final Variable variable;
  private final TrackingText text;
  private final DefClearPaths paths;
  private final List<Decision.Kind> pathKinds;
  private final Map<Event.Access, Counterparts> captured = new HashMap<>();

  private final Map<Event, HiddenWrites.Kind> hidden = new HashMap<>();
  private final List<Integer> lines = new ArrayList<>();

  /** What all variables of a file share. */
  record Context(
      ProbeMarks marks, Set<Decision.Kind> kinds, HiddenWrites hidden, AtomicInteger definitions) {}

  /** The names of the variables that hold a definition's number and a path's code. */
  private record Counterparts(String definition, String path) {}

  /** A definition; the one at the function's entry has no event. */
  private record Definition(
      Optional<Event> event, List<Integer> nodes, SourceSpan where, DefClearPaths.Reach reach) {}

  private DataFlowProbes(
      Context context, FunctionEvents function, Variable variable, TrackingText text) {
    this.context = context;
    this.function = function;
    this.variable = variable;
    this.text = text;
    this.paths =
        new DefClearPaths(function, variable, event -> hidden(event) == HiddenWrites.Kind.UNKNOWN);
    this.pathKinds = Decision.Kind.DU_PATHS.stream().filter(context.kinds()::contains).toList();
  }

  static void add(Context context, FunctionEvents function) {
    if ((long) function.variables().size() * function.graph().successors().size() > MAX_SIZE) {
      addUntracked(context, function);
      return;
    }
    TrackingText text = new TrackingText(context.marks());
    function.variables().forEach(each -> new DataFlowProbes(context, function, each, text).add());
    text.insert(function.body());
  }

  /** One target of each kind stands for all pairs, and stays open. */
  private static void addUntracked(Context context, FunctionEvents function) {
    for (Decision.Kind kind :
        context.kinds().stream().filter(Decision.Kind::dataFlow).sorted().toList()) {
      Probe probe =
          new Probe(
              "data flow",
              Optional.empty(),
              Optional.of("the function is too large for data-flow criteria"));
      context.marks().add(kind, function.name(), function.where(), function.spelling(), probe);
    }
  }

  private HiddenWrites.Kind hidden(Event event) {
    return hidden.computeIfAbsent(event, _ -> context.hidden().of(function, event, variable));
  }

  private void add() {
    List<Definition> definitions =
        definitions().filter(each -> !each.reach().uses().isEmpty()).toList();
    if (definitions.isEmpty()) {
      return;
    }
    definitions.forEach(each -> lines.add(each.where().line()));
    Counterparts now = counterparts();
    Map<Event, String> updates = new HashMap<>();
    String address = "";
    if (function.events().stream().anyMatch(each -> hidden(each) == HiddenWrites.Kind.COMPARABLE)) {
      address = text.declare("char *");
    }
    for (int i = 0; i < definitions.size(); i++) {
      Definition definition = definitions.get(i);
      addProbes(definition, i + 1, now);
      String update =
          "%s = %d; ".formatted(now.definition(), i + 1)
              + (pathKinds.isEmpty() ? "" : now.path() + " = 1; ")
              + (address.isEmpty() ? "" : "%s = (char *)&%s; ".formatted(address, variable.name()));
      definition.event().ifPresentOrElse(e -> updates.put(e, update), () -> text.atEntry(update));
    }
    // These come after the probes, because x++ uses the earlier definition.
    String forget = now.definition() + " = 0; ";
    for (Event event : function.events()) {
      if (paths.defines(event) || hidden(event) == HiddenWrites.Kind.UNKNOWN) {
        text.after(event, updates.getOrDefault(event, forget));
      } else if (event instanceof Event.PointerWrite write
          && hidden(event) == HiddenWrites.Kind.COMPARABLE) {
        text.after(
            event, "if (%s && (%s)) %s".formatted(now.definition(), hits(write, address), forget));
      }
    }
    if (!pathKinds.isEmpty()) {
      function.branches().values().forEach(branch -> extendPath(branch, now.path()));
    }
  }

  private Counterparts counterparts() {
    return new Counterparts(text.declare("int"), pathKinds.isEmpty() ? "" : text.declare("int"));
  }

  private Stream<Definition> definitions() {
    Map<Event, List<Integer>> nodes = new LinkedHashMap<>();
    function
        .graph()
        .events()
        .forEach((node, event) -> nodes.computeIfAbsent(event, _ -> new ArrayList<>()).add(node));
    Stream.Builder<Definition> all = Stream.builder();
    if (variable.storage() != Variable.Storage.LOCAL) {
      List<Integer> start = List.of(EventGraph.START);
      SourceSpan where =
          function.parameters().getOrDefault(variable.path().getFirst(), function.where());
      all.add(new Definition(Optional.empty(), start, where, paths.reach(start)));
    }
    nodes.forEach(
        (event, at) -> {
          if (event instanceof Event.Access access && paths.defines(event)) {
            all.add(new Definition(Optional.of(event), at, access.where(), paths.reach(at)));
          } else if (event instanceof Event.Declaration declared
              && declared.initialised()
              && paths.defines(event)) {
            all.add(new Definition(Optional.of(event), at, declared.where(), paths.reach(at)));
          }
        });
    return all.build();
  }

  /** Whether a write overlaps the variable; both are aligned scalars. */
  private String hits(Event.PointerWrite write, String address) {
    int size = function.comparable().getOrDefault(variable, 1);
    String larger = size >= write.sizeBytes() ? address : text.address(write);
    String smaller = size >= write.sizeBytes() ? text.address(write) : address;
    int step = Math.min(size, write.sizeBytes());
    return IntStream.range(0, Math.max(size, write.sizeBytes()) / step)
        .mapToObj(i -> "%s == %s + %d".formatted(smaller, larger, i * step))
        .collect(Collectors.joining(" || "));
  }

  private void extendPath(Branch branch, String path) {
    for (int outcome = 0; outcome < branch.outcomes(); outcome++) {
      if (paths.liveAfter(branch, outcome)) {
        text.after(
            branch,
            outcome,
            "if (%1$s < %2$d) %1$s = %1$s * %3$d + %4$d; "
                .formatted(path, DefClearPaths.CODE_LIMIT, 1 << branch.bits(), outcome));
      }
    }
  }

  private void addProbes(Definition definition, int number, Counterparts now) {
    int id = context.definitions().getAndIncrement();
    if (context.kinds().contains(Decision.Kind.DEFINITION)) {
      Probe probe =
          probe(definition, id, Probe.Use.ANY, "used", definition.reach().doubtful().isEmpty());
      String mark = mark(Decision.Kind.DEFINITION, definition.where(), probe);
      String pass = ProbeMarks.pass(now.definition() + " == " + number, mark);
      definition.reach().uses().forEach(use -> text.after(use, pass));
    }
    Map<Decision.Kind, DefClearPaths.Listing> listings = new LinkedHashMap<>();
    pathKinds.forEach(
        kind -> listings.put(kind, paths.list(definition.nodes(), kind.iterations())));
    if (!context.kinds().contains(Decision.Kind.DEF_USE) && listings.isEmpty()) {
      return;
    }
    for (Event.Access use : definition.reach().uses()) {
      Counterparts seen = use.decision().isEmpty() ? now : captured(use, now);
      for (int outcome = 0; outcome < use.decision().map(Branch::outcomes).orElse(1); outcome++) {
        Pair pair = new Pair(definition, id, use, outcome);
        StringBuilder probes = new StringBuilder();
        if (context.kinds().contains(Decision.Kind.DEF_USE)) {
          probes.append(ProbeMarks.pass("1", mark(Decision.Kind.DEF_USE, pair, "")));
        }
        listings.forEach((kind, listing) -> probes.append(pathProbes(kind, pair, listing, seen)));
        String guarded = "if (%s == %d) { %s} ".formatted(seen.definition(), number, probes);
        if (use.decision().isPresent()) {
          text.after(use.decision().get(), outcome, guarded);
        } else {
          text.after(use, guarded);
        }
      }
    }
  }

  /** A definition, a use, and for a p-use the outcome of its decision. */
  private record Pair(Definition definition, int id, Event.Access use, int outcome) {}

  private String pathProbes(
      Decision.Kind kind, Pair pair, DefClearPaths.Listing listing, Counterparts seen) {
    StringBuilder probes = new StringBuilder();
    for (DefClearPaths.Path path : listing.paths().getOrDefault(pair.use(), Set.of())) {
      String steps = path.steps().isEmpty() ? "" : " along " + String.join(" ", path.steps());
      probes.append(ProbeMarks.pass(seen.path() + " == " + path.code(), mark(kind, pair, steps)));
      probes.append("else ");
    }
    return probes
        + (listing.more().contains(pair.use())
            ? ProbeMarks.pass("1", mark(kind, pair, " along a longer path"))
            : "; ");
  }

  /** A p-use saves the counterparts, because its probes wait for the outcome of the decision. */
  private Counterparts captured(Event.Access use, Counterparts now) {
    return captured.computeIfAbsent(
        use,
        _ -> {
          Counterparts saved = counterparts();
          text.before(use.decision().orElseThrow(), saved.definition() + " = 0; ");
          text.after(use, "%s = %s; ".formatted(saved.definition(), now.definition()));
          text.after(
              use, pathKinds.isEmpty() ? "" : "%s = %s; ".formatted(saved.path(), now.path()));
          return saved;
        });
  }

  private String mark(Decision.Kind kind, Pair pair, String path) {
    Optional<Branch> decision = pair.use().decision();
    String outcome =
        "defined in line "
            + place(pair.definition())
            + path
            + decision.map(each -> " (" + each.outcome(pair.outcome()) + ")").orElse("");
    Probe.Use use = decision.isPresent() ? Probe.Use.PREDICATE : Probe.Use.COMPUTATION;
    boolean provable = !pair.definition().reach().doubtful().contains(pair.use());
    return mark(
        kind, pair.use().where(), probe(pair.definition(), pair.id(), use, outcome, provable));
  }

  /** The line of a definition, and its column if the line has several. */
  private String place(Definition definition) {
    SourceSpan where = definition.where();
    return where.line()
        + (Collections.frequency(lines, where.line()) > 1 ? ":" + where.column() : "");
  }

  private String mark(Decision.Kind kind, SourceSpan where, Probe probe) {
    return context.marks().add(kind, function.name(), where, variable.name(), probe);
  }

  private Probe probe(
      Definition definition, int id, Probe.Use use, String outcome, boolean provable) {
    Probe.DefUse pair =
        new Probe.DefUse(
            variable.name(), id, definition.where().line(), use, variable.staticStorage());
    return new Probe(outcome, Optional.of(pair), Optional.of(HIDDEN_WRITE).filter(_ -> !provable));
  }
}
