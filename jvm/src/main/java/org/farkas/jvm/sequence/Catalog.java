package org.farkas.jvm.sequence;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.Reachable;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.Holders;
import org.farkas.jvm.agent.inputs.Inputs;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.TypeIndex;
import org.jspecify.annotations.NullMarked;

/**
 * The means of instantiation of each type: constructors, static factories, static fields, methods
 * of other classes, and all of these for its subtypes.
 */
@NullMarked
public final class Catalog {
  private static final int MAX_SUBTYPES = 60;
  private static final int MAX_SUPPLIERS = 60;

  /** Loading the classes of a framework takes much of a short budget. */
  private static final int MAX_OF_LIBRARY = 20;

  private final ClassUnit unit;
  private final List<Method> fixtures;
  private final Class<?> top;
  private final Visibility visibility;
  private final Operations operations;
  private final GeneratedMembers generated;
  private final EntryPoints entryPoints;
  private final ProjectClasses classes;
  private final Usage usage;
  private final Fakes fakes;
  private final Collaborators collaborators;
  private final Settables settables;
  private final ClassMocks classMocks;
  private final Singletons singletons;
  private final Map<MethodFacts, Usage> usages = new HashMap<>();
  private final Map<Class<?>, List<Operation>> means = new HashMap<>();
  private final Map<Operation, Boolean> deprecated = new HashMap<>();
  private final Map<Class<?>, List<Class<?>>> subtypes = new HashMap<>();

  /**
   * The catalog for the tests of a unit.
   *
   * @throws DiagnosticException if its top-level class cannot be loaded
   */
  public Catalog(ClassUnit unit) {
    this(unit, List.of());
  }

  /** The same with static methods that the user names to build objects. */
  public Catalog(ClassUnit unit, List<Method> fixtures) {
    this.unit = unit;
    this.fixtures = fixtures;
    this.top = unit.classPath().require(unit.name());
    this.visibility = new Visibility(top.getPackageName(), unit.release());
    this.operations = new Operations(visibility);
    this.generated = new GeneratedMembers(unit.classPath());
    this.classes = new ProjectClasses(unit);
    this.usage = new Usage(classes, unit.methods());
    this.fakes = new Fakes(unit, visibility, operations, usage);
    this.entryPoints = new EntryPoints(unit, visibility, operations, fakes, generated);
    this.collaborators = new Collaborators(this, classes);
    this.settables = new Settables(this, classes);
    this.classMocks = new ClassMocks(this, classes);
    this.singletons = new Singletons(this, classes);
  }

  public Singletons singletons() {
    return singletons;
  }

  public ClassMocks classMocks() {
    return classMocks;
  }

  public Collaborators collaborators() {
    return collaborators;
  }

  public Settables settables() {
    return settables;
  }

  /** What the whole unit does with other objects. */
  public Usage usage() {
    return usage;
  }

  /** What a method and its nearest accessible callers do with other objects. */
  public Usage usageAround(MethodFacts method) {
    return usages.computeIfAbsent(
        method,
        _ ->
            new Usage(
                classes,
                Stream.concat(Stream.of(method), entryPoints.nearestBodies(method))
                    .flatMap(each -> entryPoints.reachedFrom(each).stream())
                    .distinct()
                    .toList()));
  }

  public List<Operation> fakesOf(Class<?> type) {
    try {
      return fakes.of(type);
    } catch (LinkageError | TypeNotPresentException e) {
      DebugLog.log("%s cannot be faked: %s", type, e);
      return List.of(); // a dependency of the type is missing
    }
  }

  /**
   * Whether an operation fakes a whole class, or a concrete one that holds data, which is a last
   * resort.
   */
  public boolean fakesData(Operation operation) {
    return operation.style().isOfClass()
        || (operation.kind() == Messages.Kind.FAKE
            && !Modifier.isAbstract(operation.owner().getModifiers())
            && collaborators.roleOf(operation.owner()) == Collaborators.Role.DATA);
  }

  public ClassUnit unit() {
    return unit;
  }

  public Class<?> top() {
    return top;
  }

  public Visibility visibility() {
    return visibility;
  }

  public Operations operations() {
    return operations;
  }

  public GeneratedMembers generated() {
    return generated;
  }

  public EntryPoints entryPoints() {
    return entryPoints;
  }

  /** A class of the class path, if it can be loaded. */
  public Optional<Class<?>> find(String name) {
    return name.equals(Inputs.class.getName()) ? Optional.of(Inputs.class) : classes.find(name);
  }

  /** The same if a test can name it. */
  public Optional<Class<?>> visible(String name) {
    return find(name).filter(visibility::allows);
  }

  public boolean isUnderTest(Class<?> type) {
    return unit.classNames().contains(type.getName());
  }

  /** Whether a class lies in a jar other than that of the unit. */
  public boolean isOfLibrary(Class<?> type) {
    return classes.isOfLibrary(type.getName());
  }

  /**
   * Whether an operation or its class is deprecated. Reflection would initialise the enums of
   * annotations.
   */
  public boolean isDeprecated(Operation operation) {
    return deprecated.computeIfAbsent(
        operation,
        _ -> {
          Member member = operation.member();
          Class<?> owner = member == null ? operation.owner() : member.getDeclaringClass();
          if (owner == Inputs.class
              || Visibility.isJdk(owner)
              || owner.isArray()
              || owner.isPrimitive()) {
            return false;
          }
          Set<String> names = unit.classPath().deprecatedIn(owner.getName());
          return names.contains("")
              || names.contains(
                  operation.name()
                      + (member instanceof Executable code ? Operation.descriptor(code) : ""));
        });
  }

  /** Whether tests should rather do without it: it is deprecated, or code of another class. */
  public boolean isDetour(Operation operation) {
    return isDeprecated(operation)
        || (!isUnderTest(operation.owner())
            && !isFixture(operation)
            && operation.owner() != Inputs.class
            && !Visibility.isJdk(operation.owner())
            && !collaborators.includes(operation.owner()));
  }

  /**
   * Whether it is a hidden constructor without parameters beside a public one, as an entity has for
   * its framework.
   */
  public boolean leavesObjectEmpty(Operation operation) {
    return operation.kind() == Messages.Kind.CONSTRUCTOR
        && operation.member() instanceof Executable code
        && code.getParameterCount() == 0
        && !Modifier.isPublic(code.getModifiers())
        && operation.owner().getConstructors().length > 0;
  }

  /** Whether a test may be able to get a value of a type. */
  public boolean canMake(Class<?> type) {
    return JdkTypes.isAtomic(type)
        || type.isArray()
        || JdkTypes.container(type).isPresent()
        || !meansOf(type).isEmpty();
  }

  /** The operations that may give an instance; fakes come last. */
  public List<Operation> meansOf(Class<?> type) {
    List<Operation> known = means.get(type);
    if (known == null) {
      try {
        known = Stream.concat(fixturesOf(type), findMeans(type).stream()).distinct().toList();
      } catch (LinkageError | TypeNotPresentException e) {
        DebugLog.log("%s cannot be created: %s", type, e);
        known = List.of(); // a dependency of the type is missing
      }
      means.put(type, known);
    }
    return known;
  }

  public List<Method> fixtures() {
    return fixtures;
  }

  public boolean isFixture(Operation operation) {
    return operation.member() instanceof Method method && fixtures.contains(method);
  }

  private Stream<Operation> fixturesOf(Class<?> type) {
    return fixtures.stream()
        .filter(each -> type != Object.class && type.isAssignableFrom(each.getReturnType()))
        .flatMap(
            each ->
                operations.of(each.getDeclaringClass()).stream()
                    .filter(it -> each.equals(it.member())));
  }

  private List<Operation> findMeans(Class<?> type) {
    if (collaborators.includes(type)) {
      return fakesOf(type);
    }
    SequencedSet<Operation> found = new LinkedHashSet<>();
    if (Visibility.isJdk(type)) {
      own(type, type).forEach(found::add);
      JdkTypes.makers(type).forEach(maker -> made(maker, type).forEach(found::add));
    }
    if (type.isEnum() && visibility.allows(type)) {
      return own(type, type).filter(each -> each.kind() == Messages.Kind.GET_FIELD).toList();
    }
    // The JDK's own implementations of other abstract types may all be hard to build.
    boolean madeByJdk =
        !found.isEmpty()
            && (JdkTypes.isPlainValue(type) || !Modifier.isAbstract(type.getModifiers()));
    if (type != Object.class && !madeByJdk) {
      subtypesOf(type).forEach(each -> own(each, type).forEach(found::add));
      external(type).forEach(found::add);
    }
    if (!found.stream().allMatch(Operation::isRandom)) {
      found.removeIf(Operation::isRandom); // its tests would be dropped as unstable
    }
    if (isUnderTest(type)) {
      found.addAll(entryPoints.creatorsOf(type));
      if (type.getSuperclass() != null && type.getSuperclass().isEnum()) {
        found.addAll(meansOf(type.getSuperclass()));
      }
    }
    if (!Visibility.isJdk(type)
        || type == Comparator.class
        || (!madeByJdk
            && (type.isInterface()
                || (unit.classPath().hasMockito()
                    && !type.getPackageName().equals("java.lang"))))) {
      fakesOf(type).stream()
          .filter(
              each ->
                  !fakesData(each)
                      || (!Throwable.class.isAssignableFrom(type)
                          && (each.isMock() || (each.writtenMethods() > 0 && !isOfLibrary(type)))))
          .forEach(found::add);
    }
    return List.copyOf(found);
  }

  /** The constructors, static factories and static fields of a class that give the wanted type. */
  private Stream<Operation> own(Class<?> owner, Class<?> wanted) {
    return operations.of(owner).stream()
        .filter(each -> !each.hasReceiver() && wanted.isAssignableFrom(each.result()));
  }

  private Stream<Operation> made(String maker, Class<?> wanted) {
    int hash = maker.indexOf('#');
    return find(hash < 0 ? maker : maker.substring(0, hash)).stream()
        .flatMap(
            owner ->
                hash < 0
                    ? own(owner, wanted)
                    : operations.of(owner).stream()
                        .filter(each -> each.name().equals(maker.substring(hash + 1))));
  }

  private Stream<Operation> external(Class<?> type) {
    return subtypesOf(type).stream()
        .flatMap(each -> indexes(type).flatMap(index -> index.suppliersOf(each.getName()).stream()))
        .distinct()
        .sorted(nearestFirst())
        .filter(name -> !Holders.isHolder(name) || isUnderTest(type))
        .limit(isOfLibrary(type) ? MAX_OF_LIBRARY : MAX_SUPPLIERS)
        .flatMap(name -> find(name).stream())
        .flatMap(
            owner ->
                operations.of(owner).stream()
                    .filter(
                        each -> Objects.requireNonNull(each.member()).getDeclaringClass() == owner))
        .filter(each -> type.isAssignableFrom(each.result()))
        .filter(each -> !each.hasReceiver() || isUnderTest(type) || !isService(each.owner()));
  }

  /** Tests do not get their data from a fake, or from a class that asks one. */
  private boolean isService(Class<?> type) {
    return collaborators.includes(type)
        || (isUnderTest(type)
            && Stream.of(type.getDeclaredFields())
                .map(Field::getType)
                .anyMatch(collaborators::includes));
  }

  /** The type and its subtypes in the jar of the unit and in its own. */
  public List<Class<?>> subtypesOf(Class<?> type) {
    return subtypes.computeIfAbsent(
        type,
        _ -> {
          Set<String> names =
              type == Object.class
                  ? Set.of()
                  : Reachable.fromAll(
                      List.of(type.getName()),
                      name -> indexes(type).flatMap(index -> index.subtypesOf(name).stream()));
          return Stream.<Class<?>>concat(
                  Stream.of(type),
                  names.stream()
                      .skip(1)
                      .sorted(nearestFirst())
                      .limit(isOfLibrary(type) ? MAX_OF_LIBRARY : MAX_SUBTYPES)
                      .flatMap(name -> find(name).stream()))
              .toList();
        });
  }

  private Comparator<String> nearestFirst() {
    return Comparator.comparingInt(
        name -> !name.startsWith(unit.name()) ? name.startsWith(top.getPackageName()) ? 1 : 2 : 0);
  }

  private Stream<TypeIndex> indexes(Class<?> type) {
    return Stream.of(unit.name(), type.getName())
        .flatMap(name -> unit.classPath().indexAround(name).stream())
        .distinct();
  }
}
