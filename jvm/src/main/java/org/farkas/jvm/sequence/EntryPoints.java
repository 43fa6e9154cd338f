package org.farkas.jvm.sequence;

import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodFacts;
import org.jspecify.annotations.NullMarked;

/**
 * The call graph of a unit, and the accessible operations through which a test reaches each method.
 */
@NullMarked
public final class EntryPoints {
  private final Map<String, Class<?>> classes = new LinkedHashMap<>();
  private final Map<MethodFacts, Set<MethodFacts>> callers = new HashMap<>();
  private final Map<MethodFacts, Set<MethodFacts>> callees = new HashMap<>();
  private final Map<MethodFacts, Operation> direct = new LinkedHashMap<>();
  private final Map<Operation, MethodFacts> bodies = new LinkedHashMap<>();
  private final Map<MethodFacts, List<Operation>> nearest = new HashMap<>();
  private final Map<MethodFacts, List<MethodFacts>> reached = new HashMap<>();
  private final List<MethodFacts> methods;
  private final InheritedMethods inherited;

  EntryPoints(
      ClassUnit unit,
      Visibility visibility,
      Operations operations,
      Fakes fakes,
      GeneratedMembers generated) {
    this.methods = unit.methods();
    unit.classNames()
        .forEach(name -> unit.classPath().find(name).ifPresent(type -> classes.put(name, type)));
    this.inherited = new InheritedMethods(unit, operations);
    Map<String, List<MethodFacts>> bySignature =
        methods.stream().collect(Collectors.groupingBy(each -> each.name() + each.descriptor()));
    for (MethodFacts caller : methods) {
      for (MethodFacts.Call call : caller.calls()) {
        for (MethodFacts callee :
            bySignature.getOrDefault(call.name() + call.descriptor(), List.of())) {
          if (mayDispatch(unit.classPath(), call, callee)) {
            link(caller, callee);
          }
        }
      }
      Class<?> owner = classes.get(caller.owner());
      if (owner != null) {
        operations
            .calling(
                owner,
                caller.name(),
                caller.descriptor(),
                Modifier.isAbstract(owner.getModifiers()) ? fakes.of(owner) : List.of())
            .filter(each -> !generated.contains(each))
            .ifPresent(
                each -> {
                  direct.put(caller, each);
                  bodies.put(each, caller);
                });
      }
    }
    classes.values().stream()
        .filter(
            each ->
                !visibility.allows(each)
                    && !Enum.class.isAssignableFrom(each)
                    && creatorsOf(each).isEmpty())
        .toList()
        .forEach(this::linkCallbacks);
  }

  /** No test gets an object of this hidden class, so its methods run when others call it back. */
  private void linkCallbacks(Class<?> type) {
    List<MethodFacts> own =
        methods.stream().filter(each -> each.owner().equals(type.getName())).toList();
    List<MethodFacts> creators =
        own.stream()
            .filter(each -> each.name().equals("<init>"))
            .flatMap(each -> callers.getOrDefault(each, Set.of()).stream())
            .toList();
    for (MethodFacts each : own) {
      if (!each.name().startsWith("<")
          && (each.code().node().access & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0) {
        bodies.remove(direct.remove(each));
        creators.forEach(creator -> link(creator, each));
      }
    }
  }

  private void link(MethodFacts caller, MethodFacts callee) {
    callers.computeIfAbsent(callee, _ -> new LinkedHashSet<>()).add(caller);
    callees.computeIfAbsent(caller, _ -> new LinkedHashSet<>()).add(callee);
  }

  private boolean mayDispatch(ClassPath classPath, MethodFacts.Call call, MethodFacts callee) {
    Class<?> owner = classes.get(callee.owner());
    return call.owner().equals(callee.owner())
        || (owner != null
            && !call.name().equals("<init>")
            && classPath
                .find(call.owner())
                .filter(named -> named.isAssignableFrom(owner) || owner.isAssignableFrom(named))
                .isPresent());
  }

  /** All operations that call a method of the unit directly, except generated members. */
  public List<Operation> all() {
    return List.copyOf(bodies.keySet());
  }

  /** The method of the unit that an operation calls directly. */
  public Optional<MethodFacts> body(Operation operation) {
    return Optional.ofNullable(bodies.get(operation));
  }

  /** The method itself if it is accessible; else its nearest accessible callers. */
  public List<Operation> nearest(MethodFacts method) {
    return nearest.computeIfAbsent(
        method, _ -> operations(closure(method, callers, each -> !direct.containsKey(each))));
  }

  /** The methods that those operations call directly. */
  public Stream<MethodFacts> nearestBodies(MethodFacts method) {
    return nearest(method).stream().flatMap(each -> body(each).stream());
  }

  /** The accessible methods that may call a method, however indirectly. */
  public List<Operation> reaching(MethodFacts method) {
    return operations(closure(method, callers, _ -> true));
  }

  /** Whether a static initialiser may call the method. */
  public boolean runsAtInitialisation(MethodFacts method) {
    return closure(method, callers, _ -> true).stream()
        .anyMatch(each -> each.name().equals("<clinit>"));
  }

  /** A method and the methods of the unit that it may call, nearest first. */
  public List<MethodFacts> reachedFrom(MethodFacts method) {
    return reached.computeIfAbsent(method, _ -> closure(method, callees, _ -> true));
  }

  /** The same for the method that an operation calls; none if that is not in the unit. */
  public List<MethodFacts> reachedBy(Operation operation) {
    return body(operation).map(this::reachedFrom).orElse(List.of());
  }

  /**
   * The state modifiers of a field: the accessible methods that change it, if only through hidden
   * ones.
   */
  public List<Operation> modifiersOf(String field) {
    return Stream.concat(
            methods.stream()
                .filter(each -> each.modified().contains(field))
                .flatMap(each -> nearest(each).stream()),
            inherited.modifiersOf(field))
        .distinct()
        .toList();
  }

  /** The fields that a method reads, also through inherited methods. */
  public Stream<String> readBy(MethodFacts method) {
    return Stream.concat(method.read().stream().sorted(), inherited.readThrough(method));
  }

  /** The operations whose result may be an instance of a class of the unit, under another type. */
  List<Operation> creatorsOf(Class<?> type) {
    List<Operation> fitting =
        bodies.keySet().stream()
            .filter(each -> each.result() != type && each.result().isAssignableFrom(type))
            .toList();
    List<Operation> constructing =
        methods.stream()
            .filter(each -> each.owner().equals(type.getName()) && each.name().equals("<init>"))
            .flatMap(each -> reaching(each).stream())
            .filter(fitting::contains)
            .distinct()
            .toList();
    return constructing.isEmpty()
        ? fitting.stream().filter(each -> each.result() != Object.class).toList()
        : constructing;
  }

  private List<Operation> operations(List<MethodFacts> found) {
    return found.stream().flatMap(each -> Stream.ofNullable(direct.get(each))).toList();
  }

  private static List<MethodFacts> closure(
      MethodFacts start,
      Map<MethodFacts, Set<MethodFacts>> edges,
      Predicate<MethodFacts> passable) {
    return Reachable.from(
        start, each -> passable.test(each) ? edges.getOrDefault(each, Set.of()) : Set.of());
  }
}
