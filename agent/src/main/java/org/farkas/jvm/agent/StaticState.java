package org.farkas.jvm.agent;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Undoes what a candidate does to static fields and to the objects that they reach. Emitted suites
 * do the same for the changes reported here.
 *
 * <p>A run can reach such an object only through a static field, so only the fields that it uses
 * are compared after it. What a static initialiser does is kept, because it runs only once.
 */
@NullMarked
public final class StaticState {
  /** By {@code class#field} as instructions name it, which may be a subclass of the declarer. */
  private static final Map<String, Root> ROOTS = new ConcurrentHashMap<>();

  /** {@code valueOf} and {@code EnumSet} return these without reading their fields. */
  private static final List<Root> ENUM_CONSTANTS = new ArrayList<>();

  private static final List<Root> USED = new ArrayList<>();

  /** Restored from first to last. The later a state was saved, the more of the run it includes. */
  private static final Deque<SavedState> UNDO = new ArrayDeque<>();

  private static @Nullable SubjectLoader loader;
  private static int runningInitialisers;

  private StaticState() {}

  /** A static field. */
  private static final class Root {
    /** Null if it cannot be accessed. */
    final @Nullable Field field;

    /** Whether it belongs to the project, not to a library. */
    final boolean own;

    volatile boolean used;

    /** Its state between runs, once that is known. */
    @Nullable SavedState initial;

    Root(@Nullable Field field) {
      this.field = field;
      own = field != null && SubjectLoader.isOwn(field.getDeclaringClass());
      used = field == null;
    }
  }

  /** Starts to watch. No class of the subject may have been initialised. */
  static void watch(SubjectLoader subject) {
    loader = subject;
  }

  static synchronized void forget() {
    loader = null;
    runningInitialisers = 0;
    ROOTS.clear();
    ENUM_CONSTANTS.clear();
    USED.clear();
    UNDO.clear();
  }

  /** Called after each read and before each write of a static field, named {@code class#field}. */
  public static void access(String name) {
    Root root = ROOTS.get(name);
    if (loader != null && (root == null || !root.used)) {
      use(root == null ? root(name) : root);
    }
  }

  private static Root root(String name) {
    String owner = name.substring(0, name.indexOf('#'));
    Field field;
    try {
      field =
          find(Objects.requireNonNull(loader).loadClass(owner), name.substring(owner.length() + 1))
              .filter(Field::trySetAccessible)
              .orElse(null);
    } catch (ClassNotFoundException | LinkageError _) {
      field = null; // the type of some field is not on the class path
    }
    Root root = new Root(field);
    ROOTS.put(name, root);
    return root;
  }

  private static Optional<Field> find(Class<?> type, String name) {
    return Stream.of(type.getDeclaredFields())
        .filter(each -> each.getName().equals(name))
        .findFirst()
        .or(
            () ->
                Stream.concat(
                        Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                    .flatMap(each -> find(each, name).stream())
                    .findFirst());
  }

  private static void use(Root root) {
    if (root.field == null) {
      return;
    }
    // This initialises the class, if a write is its first use.
    Object value = SavedState.valueOf(root.field, null);
    // In a library, a field that is null is taken for a lazily filled cache.
    if (root.own || (value != null && !Guards.inStaticInitialiser())) {
      remember(root);
    }
  }

  private static synchronized void remember(Root root) {
    if (!root.used && runningInitialisers == 0) {
      root.used = true;
      USED.add(root);
      if (root.initial == null) {
        UNDO.addFirst(save(root));
      } else {
        UNDO.addLast(root.initial);
      }
    }
  }

  private static SavedState save(Root root) {
    return SavedState.of(Objects.requireNonNull(root.field));
  }

  /** Whether a static initialiser of the project is running; false unless the state is watched. */
  static boolean initialising() {
    return runningInitialisers > 0;
  }

  /** Called when a static initialiser of the project starts. */
  public static synchronized void beforeInitialiser() {
    if (loader != null && runningInitialisers++ == 0) {
      UNDO.forEach(SavedState::forgetUnchanged);
      ROOTS.values().forEach(each -> each.initial = null);
    }
  }

  /** Called when a static initialiser of the project returns. */
  public static synchronized void afterInitialiser(String className) throws ClassNotFoundException {
    if (loader == null) {
      return;
    }
    Class<?> type = loader.loadClass(className);
    if (type.isEnum()) {
      Stream.of(type.getFields())
          .filter(Field::isEnumConstant)
          .forEach(each -> ENUM_CONSTANTS.add(root(className + "#" + each.getName())));
    }
    if (runningInitialisers > 0 && --runningInitialisers == 0) {
      List.copyOf(USED).forEach(each -> UNDO.addFirst(save(each)));
      List.copyOf(ENUM_CONSTANTS).forEach(StaticState::remember);
    }
  }

  /** Restores the state, and returns what had changed: see {@link SavedState#restore}. */
  static synchronized List<String> restore() {
    Set<String> changed = new LinkedHashSet<>();
    List.copyOf(UNDO).forEach(each -> changed.addAll(each.restore()));
    for (Root each : List.copyOf(USED)) {
      // The initialisers of libraries are not seen, so their variables are saved in each run.
      if (each.initial == null
          && (each.own || Modifier.isFinal(Objects.requireNonNull(each.field).getModifiers()))) {
        each.initial = save(each);
      }
    }
    USED.forEach(each -> each.used = false);
    USED.clear();
    UNDO.clear();
    runningInitialisers = 0; // one may have thrown
    ENUM_CONSTANTS.removeIf(each -> each.initial != null && each.initial.isEmpty());
    List.copyOf(ENUM_CONSTANTS).forEach(StaticState::remember);
    return List.copyOf(changed);
  }
}
