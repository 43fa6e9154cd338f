package org.farkas.jvm.classes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.decisions.ParsedSource;
import org.farkas.jvm.decisions.RowProbes;
import org.farkas.jvm.decisions.SeparateCases;
import org.farkas.model.Decision;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.internal.analysis.ClassAnalyzer;
import org.jacoco.core.internal.analysis.ClassCoverageImpl;
import org.jacoco.core.internal.analysis.StringPool;
import org.jacoco.core.internal.analysis.filter.Filters;
import org.jacoco.core.internal.analysis.filter.IFilter;
import org.jacoco.core.internal.data.CRC64;
import org.jacoco.core.internal.flow.ClassProbesAdapter;
import org.jacoco.core.internal.flow.MethodProbesVisitor;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/** A top-level class with its nested, local and anonymous classes: the unit that gets one suite. */
@NullMarked
public final class ClassUnit {
  /** Tests are written for this release at least. */
  private static final int MIN_RELEASE = 8;

  private final ClassPath classPath;
  private final ClassNode top;
  private final Optional<DecisionGoals> decisions;
  private final SequencedMap<String, Part> parts = new LinkedHashMap<>();
  private final List<MethodFacts> methods = new ArrayList<>();
  private final Map<String, MethodFlow> flows = new HashMap<>();
  private final List<Goal> goals = new ArrayList<>();
  private final List<Messages.SwitchKeys> switches = new ArrayList<>();
  private final List<Object> fieldConstants = new ArrayList<>();
  private final Map<Integer, Fault> faults = new HashMap<>();
  private int probes;
  private int edges;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Part(
      byte[] bytes,
      int firstProbe,
      int probes,
      RowProbes rows,
      Map<String, List<Integer>> sites,
      Map<String, List<Map<Fault, Integer>>> faultSites) {}

  /**
   * Reads the class and those inside it.
   *
   * @throws DiagnosticException if one is damaged or too new
   */
  public ClassUnit(ClassPath classPath, String name) {
    this(classPath, name, Optional.empty());
  }

  /** With the text of its source, it also has the goals for the criteria about conditions. */
  public ClassUnit(ClassPath classPath, String name, Optional<String> source) {
    this.decisions =
        source.map(
            it ->
                new DecisionGoals(
                    ParsedSource.bodies(
                        it, name.substring(name.lastIndexOf('.') + 1), classPath.entries()),
                    goals,
                    classPath));
    this.classPath = classPath;
    this.top = classPath.read(name);
    analyse(name, top);
    for (String each : classPath.classesIn(classPath.entryOf(name).orElseThrow())) {
      if (each.startsWith(name + "$")) {
        ClassNode nested = classPath.read(each);
        if (isNested(nested) && (nested.access & Opcodes.ACC_SYNTHETIC) == 0) {
          analyse(each, nested);
        }
      }
    }
    decisions.ifPresent(it -> it.finish(methods));
  }

  public static boolean isNested(ClassNode node) {
    return node.innerClasses.stream().anyMatch(each -> each.name.equals(node.name));
  }

  /**
   * The number of methods with code in a class and in those inside it, without default
   * constructors.
   */
  public static long methodsWithCode(ClassPath classPath, String name) {
    return methodsOf(classPath, name)
        .filter(
            each ->
                Stream.of(each.instructions.toArray()).filter(node -> node.getOpcode() >= 0).count()
                    > (each.name.equals("<init>") ? 3 : 0))
        .count();
  }

  /** About how many branches a class has, without analysing it. */
  public static long branches(ClassPath classPath, String name) {
    return methodsOf(classPath, name)
        .flatMap(it -> Stream.of(it.instructions.toArray()))
        .mapToLong(
            each ->
                switch (each) {
                  case JumpInsnNode it -> it.getOpcode() == Opcodes.GOTO ? 0 : 2;
                  case TableSwitchInsnNode it -> it.labels.size();
                  case LookupSwitchInsnNode it -> it.labels.size();
                  default -> 0;
                })
        .sum();
  }

  private static Stream<MethodNode> methodsOf(ClassPath classPath, String name) {
    return classPath.classesIn(classPath.entryOf(name).orElseThrow()).stream()
        .filter(each -> each.equals(name) || each.startsWith(name + "$"))
        .flatMap(each -> classPath.read(each).methods.stream());
  }

  private void analyse(String name, ClassNode node) {
    node.fields.stream()
        .flatMap(each -> Stream.ofNullable(each.value))
        .forEach(fieldConstants::add);
    byte[] compiled = classPath.bytes(name).orElseThrow();
    byte[] bytes =
        decisions.map(it -> SeparateCases.in(compiled, it.switches::sharingKeys)).orElse(compiled);
    Map<String, List<Integer>> sites = new HashMap<>();
    Map<String, List<Map<Fault, Integer>>> faultSites = new HashMap<>();
    Set<String> nonNullFields = FaultAnalysis.nonNullFields(node);
    IFilter filter = Filters.all();
    int firstProbe = probes;
    ClassAnalyzer context =
        new ClassAnalyzer(new ClassCoverageImpl(node.name, 0, false), null, new StringPool()) {
          @Override
          public MethodProbesVisitor visitMethod(
              int access, String method, String descriptor, String signature, String[] exceptions) {
            return new ProbeFlow(
                (code, flow) -> {
                  if (code.instructions.size() > 0) {
                    filter.filter(code, this, flow);
                    sites.put(
                        method + descriptor,
                        addMethod(name, code, flow, nonNullFields, faultSites));
                  }
                });
          }

          @Override
          public void visitTotalProbeCount(int count) {
            probes += count;
          }
        };
    try {
      new ClassReader(bytes).accept(new ClassProbesAdapter(context, false), 0);
    } catch (IllegalStateException e) {
      throw DiagnosticException.user(
          "class-damaged",
          name + " cannot be analysed: " + e.getMessage(),
          "give the class as the compiler wrote it");
    }
    RowProbes rows = new RowProbes(probes - firstProbe, sites);
    parts.put(name, new Part(bytes, firstProbe, rows.count(), rows, sites, faultSites));
    decisions.ifPresent(
        it ->
            methods.stream()
                .filter(method -> method.owner().equals(name))
                .forEach(method -> it.add(method, rows, firstProbe)));
    probes = firstProbe + rows.count();
  }

  private List<Integer> addMethod(
      String owner,
      MethodNode code,
      ProbeFlow flow,
      Set<String> nonNullFields,
      Map<String, List<Map<Fault, Integer>>> faultSites) {
    List<Integer> sites = new ArrayList<>();
    Map<AbstractInsnNode, Integer> firstEdges = new HashMap<>();
    for (AbstractInsnNode each : code.instructions) {
      if (ProbeFlow.isBranch(each)) {
        int first = edges;
        firstEdges.put(each, first);
        edges += ProbeFlow.successors(each).size();
        sites.add(each instanceof JumpInsnNode ? first << 8 | each.getOpcode() : switches.size());
        if (!(each instanceof JumpInsnNode)) {
          Map<Integer, Integer> keys = MethodCode.keys(each);
          switches.add(
              new Messages.SwitchKeys(
                  first,
                  List.copyOf(keys.keySet()),
                  keys.values().stream().map(position -> first + position).toList()));
        }
      }
    }
    Expressions expressions = new Expressions(owner.replace('.', '/'), code);
    MethodFacts facts = new MethodFacts(owner, new MethodCode(code, firstEdges), expressions, flow);
    methods.add(facts);
    if ((code.access & Opcodes.ACC_BRIDGE) == 0) {
      flows.putIfAbsent(facts.title(), new MethodFlow(code, firstEdges));
    }
    FaultEdges exits =
        new FaultEdges(facts, new FaultAnalysis(facts, nonNullFields), this::newEdge);
    faultSites.put(code.name + code.desc, exits.sites());
    goals.addAll(new GoalFinder(facts, flow, expressions, probes).goals(exits));
    return sites;
  }

  private int newEdge(Fault fault) {
    faults.put(edges, fault);
    return edges++;
  }

  /** The cause of the exception that an edge stands for; empty for the edge of a branch. */
  public Optional<Fault> faultOn(int edge) {
    return Optional.ofNullable(faults.get(edge));
  }

  /** The method that a stack frame lies in. */
  public Optional<MethodFacts> methodAt(Messages.Frame frame) {
    return methods().stream()
        .filter(
            each ->
                each.owner().equals(frame.className())
                    && each.name().equals(frame.method())
                    && each.lines().contains(frame.line()))
        .findFirst();
  }

  public ClassPath classPath() {
    return classPath;
  }

  public String name() {
    return top.name.replace('/', '.');
  }

  /** The binary names of its classes, the top-level one first. */
  public SequencedSet<String> classNames() {
    return parts.sequencedKeySet();
  }

  /** The number in the unit of the first probe of one of its classes. */
  public int firstProbe(String className) {
    return Objects.requireNonNull(parts.get(className)).firstProbe();
  }

  /**
   * The code that the goals refer to. With the source, each switch label has an edge of its own.
   */
  public byte[] bytes(String className) {
    return Objects.requireNonNull(parts.get(className)).bytes();
  }

  public RowProbes rowProbes(String className) {
    return Objects.requireNonNull(parts.get(className)).rows();
  }

  Optional<DecisionGoals> decisions() {
    return decisions;
  }

  /** The lines of which some code has run if these probes were hit. */
  public Set<Integer> coveredLines(BitSet hit) {
    return coverage(hit).getClasses().stream()
        .flatMap(
            it ->
                IntStream.rangeClosed(it.getFirstLine(), it.getLastLine())
                    .filter(line -> it.getLine(line).getInstructionCounter().getCoveredCount() > 0)
                    .boxed())
        .collect(Collectors.toSet());
  }

  private CoverageBuilder coverage(BitSet hit) {
    ExecutionDataStore store = new ExecutionDataStore();
    CoverageBuilder coverage = new CoverageBuilder();
    parts.forEach(
        (name, part) -> {
          ExecutionData data =
              new ExecutionData(CRC64.classId(part.bytes()), name.replace('.', '/'), part.probes());
          hit.get(part.firstProbe(), part.firstProbe() + part.probes()).stream()
              .forEach(probe -> data.getProbes()[probe] = true);
          store.put(data);
          try {
            new Analyzer(store, coverage).analyzeClass(part.bytes(), name);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    return coverage;
  }

  public boolean hasSourceDecisions() {
    return decisions.isPresent();
  }

  /** The path of its source from the source root, such as {@code com/acme/Account.java}. */
  public static String sourceFile(ClassNode top) {
    int slash = top.name.lastIndexOf('/') + 1;
    return top.name.substring(0, slash)
        + Objects.requireNonNullElse(top.sourceFile, top.name.substring(slash) + ".java");
  }

  /** The Java release of its tests. */
  public int release() {
    return Math.max(MIN_RELEASE, ClassPath.release(top));
  }

  public int probeCount() {
    return probes;
  }

  public String hash() {
    ContentHash hash = new ContentHash();
    parts.values().forEach(each -> hash.add(each.bytes()));
    decisions.ifPresent(
        it -> hash.add("decisions " + it.decisions.stream().map(Decision::text).toList()));
    return hash.toString();
  }

  public List<MethodFacts> methods() {
    return methods;
  }

  Optional<MethodFlow> flow(String title) {
    return Optional.ofNullable(flows.get(title));
  }

  public List<Goal> goals() {
    return goals;
  }

  /** The strings and numbers of its code and fields, once for each occurrence. */
  public List<Object> constants() {
    return Stream.concat(
            fieldConstants.stream(), methods.stream().flatMap(each -> each.constants().stream()))
        .toList();
  }

  /**
   * What a child JVM needs to run it.
   *
   * @param tests the compiled tests; without any, the classes also measure distances
   * @param exceptions whether the classes report the operations that fail
   */
  public Messages.Setup setup(
      Map<String, byte[]> tests, boolean exceptions, long clockShiftMillis) {
    Map<String, byte[]> classes = new HashMap<>();
    Map<String, Integer> offsets = new HashMap<>();
    parts.forEach(
        (name, part) -> {
          byte[] probed = BranchInstrumenter.withProbes(name, part.bytes(), part.rows());
          byte[] code =
              tests.isEmpty() ? BranchInstrumenter.withDistances(probed, part.sites()) : probed;
          classes.put(
              name, exceptions ? FaultInstrumenter.instrument(code, part.faultSites()) : code);
          offsets.put(name.replace('.', '/'), part.firstProbe());
        });
    return new Messages.Setup(
        classPath.entries().stream().map(Path::toString).toList(),
        name(),
        classes,
        tests,
        offsets,
        edges,
        switches,
        clockShiftMillis);
  }

  /**
   * Makes sure that JaCoCo's own analysis of these probes counts the same branches as the goals.
   *
   * @throws DiagnosticException category INTERNAL, if it does not
   */
  public void checkAgainstJacoco(BitSet hit) {
    var theirs = coverage(hit).getBundle("").getBranchCounter();
    List<Goal> branches = goals.stream().filter(Goal::isBranch).toList();
    long covered = branches.stream().filter(each -> each.probes().intersects(hit)).count();
    if (covered != theirs.getCoveredCount() || branches.size() != theirs.getTotalCount()) {
      throw DiagnosticException.internal(
          "jacoco-mismatch",
          "%s: Farkas counts %d of %d branches, JaCoCo %d of %d"
              .formatted(
                  name(),
                  covered,
                  branches.size(),
                  theirs.getCoveredCount(),
                  theirs.getTotalCount()));
    }
  }
}
