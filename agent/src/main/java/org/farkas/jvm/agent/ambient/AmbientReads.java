package org.farkas.jvm.agent.ambient;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.spi.LocaleServiceProvider;
import java.util.stream.Stream;
import org.farkas.jvm.agent.hooks.JdkHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notes what a run reads of its surroundings, and answers with the values of a {@link Variant}. The
 * reads come from the patched JDK, and from the calls of the native clocks that the guards
 * redirect.
 */
@NullMarked
public final class AmbientReads extends JdkHook {
  /** What differs between two runs of a test, although the code is the same. */
  public enum Source {
    CLOCK,
    LOCALE,
    TIME_ZONE,
    RANDOM,
    /** The order of {@code Set.of} and {@code Map.of}, which each JVM chooses at random. */
    ORDER,
    /** What changes with the JDK's release, such as its patterns for dates. */
    JDK_DATA
  }

  /** What these read never comes back to their caller. */
  private static final Pattern WITHOUT_EFFECT =
      Pattern.compile(
          "(org\\.slf4j|ch\\.qos\\.logback|org\\.apache\\.(commons\\.)?log\\w+|org\\.jboss\\.logging"
              + "|java\\.util\\.logging)\\..*(Logger|Log|Factory|Manager)"
              + "|(org\\.mockito|net\\.bytebuddy)\\..*"
              + "|java\\.lang\\.(ClassLoader|invoke\\.MethodHandleNatives)");

  private static final ClassValue<Boolean> HAS_NO_EFFECT =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return WITHOUT_EFFECT.matcher(type.getName()).matches();
        }
      };

  /** English formats have stayed the same since Java 8, unlike those of other languages. */
  private static final List<Locale> STABLE_LOCALES =
      List.of(Locale.ROOT, Locale.ENGLISH, Locale.US);

  private static final Pattern JDK_PROPERTY = Pattern.compile("java\\..*(version|vendor|name).*");

  /** After this many reads in a run, the caller of a known source is no longer looked up. */
  private static final int MAX_WALKS = 200;

  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private static final AmbientReads HOOK = new AmbientReads();

  private final ThreadLocal<Boolean> inHook = new ThreadLocal<>();
  private final Set<Object> unseeded =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private final Set<Source> read = Collections.synchronizedSet(EnumSet.noneOf(Source.class));
  private final Set<Source> readByInitialisers =
      Collections.synchronizedSet(EnumSet.noneOf(Source.class));
  private final AtomicInteger clockReads = new AtomicInteger();
  private final AtomicInteger draws = new AtomicInteger();

  private boolean active;
  private boolean initialiserDraws;
  private Predicate<Class<?>> isOwn = _ -> false;
  private Map<String, String> properties = new HashMap<>();
  private long clockShiftMillis;
  private volatile @Nullable Variant variant;
  private SplittableRandom random = new SplittableRandom(0);
  private int walks;

  private AmbientReads() {}

  /**
   * Starts to listen, in a JVM with a patched JDK.
   *
   * @param own whether a class is the project's
   * @param properties the system properties that have other values for the project's classes
   */
  public static void activate(
      long clockShiftMillis, Predicate<Class<?>> own, Map<String, String> properties) {
    HOOK.properties = new HashMap<>(properties);
    HOOK.isOwn = own;
    HOOK.clockShiftMillis = clockShiftMillis;
    HOOK.active = true;
    HOOK.readByInitialisers.clear();
    HOOK.initialiserDraws = false;
    install(HOOK);
  }

  public static boolean isActive() {
    return HOOK.active;
  }

  /** Starts a run; without a variant it has the JVM's own surroundings. */
  public static void begin(@Nullable Variant variant) {
    HOOK.read.clear();
    HOOK.clockReads.set(0);
    HOOK.draws.set(0);
    HOOK.walks = variant == null ? 0 : MAX_WALKS;
    HOOK.random = new SplittableRandom(variant == null ? 0 : variant.seed());
    HOOK.variant = variant;
  }

  /** What the current run has read. */
  public static Set<Source> read() {
    return copy(HOOK.read);
  }

  /** What the static initialisers of the project have read in any run. */
  public static Set<Source> readByInitialisers() {
    return copy(HOOK.readByInitialisers);
  }

  /** Whether one of them has read a random source, and not through a library. */
  public static boolean initialiserDraws() {
    return HOOK.initialiserDraws;
  }

  private static Set<Source> copy(Set<Source> sources) {
    Set<Source> copy = EnumSet.noneOf(Source.class);
    synchronized (sources) {
      copy.addAll(sources);
    }
    return copy;
  }

  public static long currentTimeMillis() {
    long millis = System.currentTimeMillis();
    return HOOK.active && HOOK.replace(millis, null, null, MILLIS) instanceof Long other
        ? other
        : millis;
  }

  /** The memory pools and collectors of a JVM depend on its options. */
  public static List<?> memoryBeans(List<?> beans) {
    return HOOK.active && Boolean.TRUE.equals(HOOK.replace(false, null, null, SALT))
        ? beans.stream().skip(1).toList()
        : beans;
  }

  /** So do the results of a query to its own MBean server. */
  public static @Nullable Set<?> queriedBeans(@Nullable Set<?> beans) {
    if (!HOOK.active || beans == null) {
      return beans;
    }
    Set<?> others = new LinkedHashSet<>(beans);
    return others.removeIf(it -> String.valueOf(it).contains("type=MemoryPool"))
            && Boolean.TRUE.equals(HOOK.replace(false, null, null, SALT))
        ? others
        : beans;
  }

  /** Unlike the wall clock, it never gives the same value twice. */
  public static long nanoTime() {
    if (HOOK.active
        && HOOK.replace(Instant.EPOCH, null, null, INSTANT) instanceof Instant now
        && HOOK.variant != null) {
      return now.getEpochSecond() * 1_000_000_000 + now.getNano() + HOOK.clockReads.get();
    }
    return System.nanoTime();
  }

  @Override
  protected @Nullable Object replace(
      @Nullable Object value, @Nullable Object receiver, @Nullable Object argument, int what) {
    if (inHook.get() != null) {
      return value;
    }
    inHook.set(true);
    try {
      return answer(value, receiver, argument, what);
    } finally {
      inHook.remove();
    }
  }

  private @Nullable Object answer(
      @Nullable Object value, @Nullable Object receiver, @Nullable Object argument, int what) {
    Variant now = variant;
    switch (what) {
      case MILLIS, INSTANT -> {
        note(Source.CLOCK);
        Instant time =
            now == null
                ? Instant.now().plusMillis(clockShiftMillis)
                : now.start().plusNanos(now.stepNanos() * clockReads.getAndIncrement());
        return what == MILLIS ? (Object) time.toEpochMilli() : time;
      }
      case DEFAULT_LOCALE -> {
        note(Source.LOCALE);
        return now == null ? value : now.locale();
      }
      case DEFAULT_ZONE -> {
        note(Source.TIME_ZONE);
        return now == null ? value : now.zone();
      }
      case DRAWS, DRAWS_IF_UNSEEDED -> {
        if (what == DRAWS || unseeded.contains(receiver)) {
          note(Source.RANDOM);
          return now == null ? value : draw(now, value instanceof Long, argument);
        }
      }
      case SALT -> {
        note(Source.ORDER);
        if (now != null) {
          return value instanceof Boolean
              ? (Object) (now.seed() % 2 == 0)
              : (Object) (now.seed() * 0x9E3779B9L & 0xFFFFFFFFL);
        }
      }
      case CREATES_UNSEEDED -> unseeded.add(receiver);
      case SETS_SEED -> unseeded.remove(receiver);
      case RANDOM -> note(Source.RANDOM);
      default -> {
        if (what == PROPERTY && properties.containsKey(argument) && isCalledByProject()) {
          return properties.get(argument);
        }
        if (now == null && differsBetweenJdks(what, argument)) {
          note(Source.JDK_DATA);
        }
      }
    }
    return value;
  }

  private boolean isCalledByProject() {
    return STACK.walk(
        frames ->
            frames
                .map(StackWalker.StackFrame::getDeclaringClass)
                .filter(it -> !it.getModule().isNamed() && it != AmbientReads.class)
                .limit(1)
                .anyMatch(isOwn));
  }

  /** The data of the default locale is left to the variants of that locale. */
  private static boolean differsBetweenJdks(int what, @Nullable Object argument) {
    return switch (what) {
      case LOCALE_DATA ->
          argument instanceof Locale locale
              && !STABLE_LOCALES.contains(locale)
              && !locale.equals(Locale.getDefault());
      case PROPERTY -> argument instanceof String key && JDK_PROPERTY.matcher(key).matches();
      default -> true;
    };
  }

  private synchronized Object draw(Variant now, boolean wide, @Nullable Object width) {
    long bits = draws.getAndIncrement() == now.chosenDraw() ? now.chosenBits() : random.nextLong();
    if (wide) {
      return bits;
    }
    return (int) (width instanceof Integer count ? bits & ((1L << count) - 1) : bits);
  }

  private void note(Source source) {
    // Of a varied run it matters only whether it needs a sweep.
    if (variant != null && source != Source.CLOCK && source != Source.RANDOM) {
      return;
    }
    if (walks++ < MAX_WALKS || !read.contains(source)) {
      STACK.walk(frames -> attribute(source, frames));
    }
  }

  /**
   * A static initialiser of a library runs once, so what it reads varies only from JVM to JVM. One
   * of the project may affect all later runs.
   */
  private boolean attribute(Source source, Stream<StackWalker.StackFrame> frames) {
    boolean inProject = false;
    boolean direct = true;
    for (Iterator<StackWalker.StackFrame> all = frames.iterator(); all.hasNext(); ) {
      StackWalker.StackFrame frame = all.next();
      if (source == Source.ORDER && frame.getDeclaringClass() == LocaleServiceProvider.class) {
        return false; // each new calendar looks through all locales
      }
      boolean own = isOwn.test(frame.getDeclaringClass());
      inProject |= own;
      if (frame.getMethodName().equals("<clinit>")) {
        initialiserDraws |= own && direct && source == Source.RANDOM;
        return own && readByInitialisers.add(source);
      }
      direct &=
          inProject
              || frame.getDeclaringClass().getModule().isNamed()
              || frame.getDeclaringClass() == AmbientReads.class;
      if (!inProject && HAS_NO_EFFECT.get(frame.getDeclaringClass())) {
        return false;
      }
    }
    if (source == Source.JDK_DATA) {
      Decisions.markJdkData();
    }
    return read.add(source);
  }
}
