package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.flow.EventGraph;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.frontend.clang.instrument.VolatileAccesses;
import org.farkas.frontend.clang.mutants.Change;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.model.Decision;
import org.farkas.model.Probe;
import org.farkas.source.SourceModel;
import org.farkas.source.language.FileKind;
import org.farkas.source.marks.Postcondition;
import org.jspecify.annotations.NullMarked;

/** Adds the {@link Probe}s that were asked for to one file. Not thread-safe. */
@NullMarked
public final class Probes {
  private static final int MAX_PROBES_OF_HEADERS = 400;

  private final ProbeMarks marks = new ProbeMarks();
  private final OriginalText original;
  private final String text;
  private final Set<Decision.Kind> kinds;
  private final Set<String> units;

  /**
   * By function, the functions that it names; the empty name stands for file-scope initialisers.
   */
  private final Map<String, Set<String>> named = new HashMap<>();

  private final boolean dataFlow;
  private final Optional<PostconditionProbe> postcondition;
  private final EventGraph.Reader graphs;
  private final Map<EventReader.Anchor, AstNode> evaluated = new LinkedHashMap<>();
  private final List<FunctionEvents> functions = new ArrayList<>();
  private final Set<Variable> escaped = new HashSet<>();
  private int mutantsOfHeaders;

  /**
   * The instrumentation.
   *
   * @param sites those of the decisions too, outer ones before inner ones
   * @param before declarations for the start of the text
   * @param after definitions for its end
   */
  public record Text(List<Site> sites, String before, String after) {}

  /**
   * Creates the probes of a preprocessed text.
   *
   * @param units data-flow probes stand only in these functions and what they reach; empty for all
   */
  public Probes(
      OriginalText original,
      String text,
      Set<Decision.Kind> kinds,
      Optional<Postcondition> postcondition,
      Set<String> units) {
    this.units = units;
    this.original = original;
    this.text = text;
    this.kinds = kinds;
    this.dataFlow = kinds.stream().anyMatch(Decision.Kind::dataFlow);
    this.postcondition = postcondition.map(each -> new PostconditionProbe(each, marks, text));
    this.graphs = new EventGraph.Reader(text);
  }

  /** Takes a node that the current function evaluates. */
  public void look(AstNode node) {
    if (dataFlow || kinds.contains(Decision.Kind.BOUNDARY) || postcondition.isPresent()) {
      evaluated.putIfAbsent(EventReader.Anchor.of(node), node);
    }
  }

  /** Takes a declaration at file scope, whose initialiser may hold the addresses of variables. */
  public void declaration(AstNode node) {
    if (dataFlow && node.kind() == CXCursor_VarDecl) {
      escaped.addAll(EventReader.namedIn(node));
      addNames("", node);
    }
  }

  /** Ends a function that the finder has just looked through. */
  public void function(String name, AstNode definition, DecisionFinder finder) {
    List<AstNode> nodes = List.copyOf(evaluated.values());
    evaluated.clear();
    postcondition.ifPresent(each -> each.add(definition, nodes));
    if (kinds.contains(Decision.Kind.BOUNDARY)) {
      new BoundaryProbes(marks, original, text).add(name, nodes);
    }
    if (dataFlow) {
      addNames(definition.spelling(), definition);
      functions.add(
          new EventReader(original, text, escaped)
              .read(name, definition, nodes, finder.switchesByOperand(), graphs));
    }
  }

  /** Adds the probes of a function's mutants, given the expression that each one changes. */
  public void mutants(
      AstNode definition, Map<Change, AstNode> mutants, ClangFlags flags, boolean cpp) {
    if (kinds.contains(Decision.Kind.MUTANT) && !mutants.isEmpty() && admits(mutants.keySet())) {
      boolean wraps =
          flags.original().stream().anyMatch(Set.of("-fwrapv", "-fno-strict-overflow")::contains);
      new MutantProbes(marks, text, definition, cpp, wraps).add(mutants);
    }
  }

  /** A library in a header is seldom in scope, and its probes would take long to compile. */
  private boolean admits(Set<Change> ofFunction) {
    String file = ofFunction.iterator().next().mutant().where().file();
    if (!FileKind.isIncluded(file)) {
      return true;
    }
    mutantsOfHeaders += ofFunction.size();
    return mutantsOfHeaders <= MAX_PROBES_OF_HEADERS;
  }

  /**
   * Adds the data-flow probes, which need the whole file.
   *
   * @param whole whether the program has no other files
   */
  private void addDataFlow(boolean whole) {
    DataFlowProbes.Context context =
        new DataFlowProbes.Context(
            marks, kinds, new HiddenWrites(functions, escaped, whole), new AtomicInteger());
    Set<String> reached =
        Reachable.fromAll(
            Stream.concat(Stream.of(""), units.stream()).toList(),
            function -> named.getOrDefault(function, Set.of()).stream());
    functions.stream()
        .filter(
            each ->
                units.isEmpty() || reached.contains(each.spelling()) || units.contains(each.name()))
        .forEach(each -> DataFlowProbes.add(context, each));
  }

  private void addNames(String owner, AstNode declaration) {
    Set<String> names = named.computeIfAbsent(owner, _ -> new HashSet<>());
    Syntax.forEach(
        declaration,
        node -> {
          if (node.kind() == CXCursor_DeclRefExpr
              && node.referenced().kind() == CXCursor_FunctionDecl) {
            names.add(node.spelling());
            // A function whose address is taken anywhere may be called through a pointer.
            AstNode whole = Syntax.converted(node);
            if (whole.parent().kind() != CXCursor_CallExpr || whole.index() > 0) {
              named.computeIfAbsent("", _ -> new HashSet<>()).add(node.spelling());
            }
          }
        });
  }

  /**
   * Appends the probes to the decisions and conditions of a finder that has finished.
   *
   * @param source the file's functions and variables
   * @param whole whether the program has no other files
   */
  public Text finish(DecisionFinder finder, SourceModel source, boolean whole) {
    addDataFlow(whole);
    String after = postcondition.map(each -> each.finish(source)).orElse("");
    return numbered(finder, after);
  }

  /** The same for C++, which has only the probes of mutants. */
  public Text finishCpp(DecisionFinder finder) {
    Text text = numbered(finder, "");
    return marks.sites().isEmpty()
        ? text
        : new Text(text.sites(), MutatedText.ALLOW_NARROWING + text.before(), "");
  }

  private Text numbered(DecisionFinder finder, String after) {
    String before = marks.number(finder.decisions(), finder.conditions());
    List<Site> all = Stream.concat(finder.sites().stream(), marks.sites().stream()).toList();
    return new Text(marks.sites().isEmpty() ? all : VolatileAccesses.nested(all), before, after);
  }
}
