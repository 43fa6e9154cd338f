package org.farkas.jvm.generate;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.pool.Recipe;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Collaborators;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Usage;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The choices of the default search. They learn from runs which operations and objects work. */
@NullMarked
public final class GuidedChoices implements Choices {
  private static final Pattern FILE_OF_NAME =
      Pattern.compile(
          "java\\.(io\\.\\w*File\\w*\\.<init>|nio\\.file\\.Paths?\\.(get|of))\\(Ljava/lang/String;");
  private static final Pattern LOOK_UP =
      Pattern.compile("java/util/.*(Map|Properties)\\.(get|getProperty|containsKey|remove)");
  private static final double USUAL_MAP_KEYS = 6;
  private static final long ID = 7;
  private static final int MAX_KEYS = 40;
  private static final int MIN_FAILURES = 5;
  private static final int MAX_FAILURES = 20;

  private static final List<Class<?>> USUAL_CLASSES =
      List.of(
          String.class,
          String.class,
          Integer.class,
          Integer.class,
          Long.class,
          Double.class,
          Boolean.class,
          Character.class,
          Object.class,
          List.class,
          Map.class,
          int[].class,
          String[].class);

  private final Catalog catalog;
  private final RandomGenerator random;
  private final Literals literals;
  private final Map<MethodFacts, Focus> focuses = new HashMap<>();
  private final Map<Operation, int[]> successesAndRuns = new HashMap<>();
  private final KnownObjects objects;
  private final Set<Member> needed = new HashSet<>();
  private final Map<Method, List<AnswerKey>> keys = new HashMap<>();
  private final Set<String> slowSetters = new HashSet<>();
  private Focus focus;
  private boolean stalled;
  private boolean complete;
  private List<byte[]> samples = List.of();
  private final Documents documents;

  private record Focus(
      Seeds constants,
      List<Class<?>> types,
      Usage usage,
      List<String> mapKeys,
      boolean opensFiles) {}

  public GuidedChoices(Catalog catalog, RandomGenerator random) {
    this.catalog = catalog;
    this.random = random;
    this.focus = new Focus(new Seeds(), List.of(), catalog.usage(), List.of(), false);
    this.objects = new KnownObjects(catalog, this);
    this.documents = new Documents(catalog.unit(), this);
    this.literals = new Literals(this, random, catalog.unit().constants());
  }

  public KnownObjects objects() {
    return objects;
  }

  Literals literals() {
    return literals;
  }

  /** Prefers the constants and types of a method and of those that it calls. */
  public void focus(MethodFacts method, Sequence test) {
    focus = focuses.computeIfAbsent(method, this::focusOf);
    literals.focus(focus.constants(), test);
  }

  private Focus focusOf(MethodFacts method) {
    Seeds constants = new Seeds();
    List<Class<?>> types = new ArrayList<>();
    List<MethodFacts> related = new ArrayList<>(catalog.entryPoints().reachedFrom(method));
    catalog.entryPoints().nearestBodies(method).forEach(related::add);
    for (MethodFacts each : related) {
      each.constants().forEach(constants::add);
      // A method of an enum may look a constant up by its name.
      each.calls().stream()
          .filter(it -> it.descriptor().startsWith("(Ljava/lang/String;"))
          .flatMap(it -> catalog.visible(it.owner()).stream())
          .filter(Class::isEnum)
          .flatMap(it -> catalog.meansOf(it).stream().limit(MAX_KEYS))
          .forEach(it -> constants.add(it.name()));
      each.types().forEach(name -> catalog.visible(name).ifPresent(types::add));
    }
    return new Focus(
        constants,
        types,
        catalog.usageAround(method),
        related.stream().flatMap(GuidedChoices::mapKeysOf).distinct().toList(),
        related.stream()
            .flatMap(it -> it.calls().stream())
            .anyMatch(
                it ->
                    FILE_OF_NAME
                        .matcher(it.owner() + "." + it.name() + it.descriptor())
                        .lookingAt()));
  }

  public void useSamples(List<byte[]> contents) {
    samples = contents;
  }

  @Override
  public Optional<byte[]> sample() {
    return !samples.isEmpty() && chance(0.3) ? Optional.of(any(samples)) : Optional.empty();
  }

  @Override
  public Optional<String> xml() {
    return Optional.of(documents.xml(focus.constants().strings));
  }

  @Override
  public List<String> mapKeys() {
    return focus.mapKeys().isEmpty() || chance(0.5)
        ? List.of()
        : focus.mapKeys().stream()
            .filter(_ -> chance(Math.min(0.8, USUAL_MAP_KEYS / focus.mapKeys().size())))
            .toList();
  }

  /** The literals that a method looks up in maps. */
  private static Stream<String> mapKeysOf(MethodFacts method) {
    return Stream.of(method.code().node().instructions.toArray())
        .flatMap(
            it ->
                it instanceof LdcInsnNode literal
                        && literal.cst instanceof String key
                        && it.getNext() instanceof MethodInsnNode call
                        && LOOK_UP.matcher(call.owner + "." + call.name).matches()
                    ? Stream.of(key)
                    : Stream.empty());
  }

  void setComplete(boolean now) {
    complete = now;
  }

  @Override
  public boolean isComplete() {
    return complete;
  }

  @Override
  public boolean opensFiles() {
    return focus.opensFiles();
  }

  @Override
  public Optional<Usage> usage() {
    return Optional.of(focus.usage());
  }

  void need(Member member) {
    needed.add(member);
  }

  @Override
  public boolean isNeeded(Member member) {
    return needed.contains(member);
  }

  @Override
  public List<AnswerKey> keysOf(Method method) {
    return keys.getOrDefault(method, List.of());
  }

  @Override
  public boolean isTooSlow(Part property) {
    return slowSetters.contains(property.member().getName());
  }

  /** The keys of some calls that a test can write. A single string or constant needs no key. */
  List<AnswerKey> keysIn(FakeCalls calls) {
    return calls.keys().stream()
        .filter(each -> each.isClass() || calls.keys().size() > 1)
        .filter(each -> catalog.visible(each.namedClass()).isPresent())
        .toList();
  }

  private void learnKeys(Step fake, FakeCalls calls) {
    for (AnswerKey key : keysIn(calls)) {
      if (!key.isString() || catalog.usage().mentions(key.text())) {
        fake.operation()
            .fakedMethod(calls.method())
            .map(method -> keys.computeIfAbsent(method, _ -> new ArrayList<>()))
            .filter(known -> known.size() < MAX_KEYS && !known.contains(key))
            .ifPresent(known -> known.add(key));
      }
    }
  }

  /** While the search is stalled, fakes may also stand in for data that could be built. */
  public void setStalled(boolean now) {
    stalled = now;
  }

  /** Learns from a run, whose sequence ends with the step that failed, if one did. */
  public void learn(Sequence test, Messages.Result result) {
    objects.countRun();
    result.seen().forEach(literals::observe);
    if (result.detail().startsWith(StopReasons.SLOW_SETTER)) {
      slowSetters.add(result.detail().substring(StopReasons.SLOW_SETTER.length()));
    }
    result.fakeCalls().stream()
        .filter(calls -> calls.fake() < test.size())
        .forEach(calls -> learnKeys(test.steps().get(calls.fake()), calls));
    for (int i = 0; i < test.size(); i++) {
      Step step = test.steps().get(i);
      int[] counts = successesAndRuns.computeIfAbsent(step.operation(), _ -> new int[2]);
      counts[1]++;
      if (i < result.completed() && (result.present().get(i) || step.type().raw() == void.class)) {
        counts[0]++;
        if (KnownObjects.isObject(step)
            && result.present().get(i)
            && (counts[0] < 4 || chance(0.02))) {
          objects.remember(test.prefix(result.completed()), step);
        }
      }
    }
  }

  /** Also chooses among the literals of existing tests. */
  public void adopt(List<Object> values) {
    literals.adopt(values);
  }

  @Override
  public Optional<Recipe> known(JavaType type) {
    return objects.choose(type);
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public Object literal(Class<?> type) {
    Object value =
        (type == String.class
                ? sample()
                    .flatMap(InputBuilder::asText)
                    .or(() -> documents.next(focus.constants().strings))
                : Optional.empty())
            .map(Object.class::cast)
            .orElseGet(() -> literals.next(type));
    if (!complete) {
      return value;
    }
    return switch (value) {
      case Long _ -> chance(0.9) ? ID : value;
      case String text -> text.isBlank() || chance(0.4) ? "a" : text;
      case Number number
          when !(number.doubleValue() > 0 && number.doubleValue() < Short.MAX_VALUE) ->
          Numbers.as(value.getClass(), ID);
      default -> value;
    };
  }

  @Override
  public boolean passesNull() {
    return !complete && chance(0.06);
  }

  @Override
  public int length() {
    return complete ? (chance(0.8) ? 1 : 2) : chance(0.05) ? random.nextInt(20) : random.nextInt(5);
  }

  @Override
  public boolean reuses() {
    return chance(0.35);
  }

  @Override
  public Class<?> anyClass() {
    if (!focus.types().isEmpty() && chance(0.5)) {
      return any(focus.types());
    }
    return !objects.classes().isEmpty() && chance(0.25)
        ? any(objects.classes())
        : any(USUAL_CLASSES);
  }

  /** Each family of means gets its share, however many members it has. */
  @Override
  public Optional<Operation> means(Class<?> type, List<Operation> means, int depth) {
    if (means.isEmpty()) {
      return Optional.empty();
    }
    Map<Family, Integer> sizes = new EnumMap<>(Family.class);
    means.forEach(each -> sizes.merge(family(each, type), 1, Integer::sum));
    return Optional.of(
        weighted(
            means,
            each -> {
              Family family = family(each, type);
              return share(family, each, means)
                  / sizes.getOrDefault(family, 1)
                  * promise(each, depth);
            }));
  }

  private double share(Family family, Operation means, List<Operation> all) {
    if (family != Family.FAKE) {
      // The getter of another object is a detour, which may load a whole framework.
      return family == Family.EXTERNAL && !stalled ? family.share / 10 : family.share;
    }
    if (catalog.fakesData(means)) {
      return stalled ? 0.3 : allFail(all) ? 1 : 0;
    }
    if (catalog.collaborators().roleOf(means.owner()) == Collaborators.Role.RESOURCE) {
      return stalled ? 5 : 500;
    }
    // The implementations of a library's interface often belong to its framework.
    return means.isMock() && catalog.isOfLibrary(means.owner()) ? (stalled ? 1 : 20) : family.share;
  }

  /** Whether the real means have been tried often, and none has given an object. */
  private boolean allFail(List<Operation> all) {
    List<int[]> counts =
        all.stream()
            .filter(each -> each.kind() != Kind.FAKE)
            .map(each -> successesAndRuns.getOrDefault(each, new int[2]))
            .toList();
    return counts.stream().allMatch(each -> each[0] == 0)
        && counts.stream().mapToInt(each -> each[1]).sum()
            >= Math.min(MAX_FAILURES, MIN_FAILURES * counts.size());
  }

  private enum Family {
    FIXTURE(5),
    OWN(1),
    SUBTYPE(0.6),
    EXTERNAL(0.3),
    FAKE(0.1);

    final double share;

    Family(double share) {
      this.share = share;
    }
  }

  private Family family(Operation means, Class<?> type) {
    if (catalog.isFixture(means)) {
      return Family.FIXTURE;
    }
    if (means.kind() == Kind.FAKE) {
      return Family.FAKE;
    }
    return means.hasReceiver()
        ? Family.EXTERNAL
        : means.owner() == type ? Family.OWN : Family.SUBTYPE;
  }

  /** High for operations that mostly succeed and need few other objects. */
  private double promise(Operation means, int depth) {
    int[] counts = successesAndRuns.getOrDefault(means, new int[2]);
    double rate = (counts[0] + 1.0) / (counts[1] + 1.0);
    int objects = (means.hasReceiver() ? 1 : 0) + means.writtenMethods() / 2;
    for (Class<?> each : means.parameters()) {
      objects += JdkTypes.isAtomic(each) || catalog.collaborators().includes(each) ? 0 : 1;
    }
    return rate / Math.pow(1 + objects, 0.5 + depth);
  }

  @Override
  public void lacksArgument(Operation operation) {
    successesAndRuns.computeIfAbsent(operation, _ -> new int[2])[1]++;
  }
}
