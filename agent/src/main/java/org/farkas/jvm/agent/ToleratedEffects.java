package org.farkas.jvm.agent;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.farkas.jvm.agent.container.Attempt;
import org.farkas.jvm.agent.container.JvmFolders;
import org.farkas.jvm.agent.inputs.TestFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Records the effects of static initialisers and loggers, which happen only once in a JVM. The
 * container makes them harmless here, but nothing does in the user's build.
 */
@NullMarked
final class ToleratedEffects {
  private static final Pattern LOGGER =
      Pattern.compile(
          "(ch\\.qos\\.logback|org\\.(slf4j|apache\\.(log4j|(commons\\.)?logging)))\\..*");
  private static final List<String> LOG_CONFIGURATIONS =
      List.of(
          "logback-test.xml",
          "logback.xml",
          "log4j.properties",
          "log4j.xml",
          "log4j2-test.properties",
          "log4j2-test.xml",
          "log4j2.properties",
          "log4j2.xml");

  /** The first request for a logger configures its library, also outside a static initialiser. */
  private static final Pattern LOGGER_FACTORY =
      Pattern.compile(
          "org\\.(slf4j\\.LoggerFactory|apache\\.[\\w.]+\\.Log(Manager|Factory))\\.getLog(ger)?");

  /** Where Logback and Log4j write a message, and may roll their files over. */
  private static final Pattern APPENDER =
      Pattern.compile(
          "(ch\\.qos\\.logback|org\\.apache\\.(logging\\.)?log4j)\\..*\\.(doAppend|callAppenders?)");

  /** The methods in which a logging library reads its configuration, or writes a message. */
  private static final Pattern LOGGING =
      Pattern.compile("getLog(ger)?|<clinit>|doAppend|callAppenders?");

  private static final boolean AVOIDS = Boolean.getBoolean(ChildMain.AVOID_EFFECTS_PROPERTY);

  private static final Set<SideEffect> SEEN = new LinkedHashSet<>();

  /** By name, the classes whose initialisers must fail, so that no candidate can use them. */
  private static final Map<String, String> AVOIDED = new ConcurrentHashMap<>();

  private ToleratedEffects() {}

  /**
   * Whether an initialiser or a logger acts, so that it may go on.
   *
   * @param attempt empty for an action that a guard has noticed
   */
  static boolean tolerates(String action, Optional<Attempt> attempt, Callers callers) {
    Optional<StackTraceElement> initialiser = callers.initialiser();
    boolean files = action.equals(StopReasons.FILE) || action.equals(StopReasons.FILE_SYSTEM);
    if (initialiser.isEmpty()
        && !callers.has(LOGGER_FACTORY)
        && !(files && callers.has(APPENDER))) {
      return false;
    }
    List<String> ofLogger =
        callers.frames().stream()
            .takeWhile(it -> !(Callers.isInitialiser(it) && Callers.isOwn(it)))
            .filter(it -> LOGGER.matcher(it.getClassName()).matches())
            .map(StackTraceElement::getMethodName)
            .toList();
    if (!ofLogger.isEmpty() || initialiser.isEmpty()) {
      if (countsForLogger(action, attempt, callers, ofLogger)) {
        add(new SideEffect(SideEffect.LOGGER, action));
      }
    } else if (countsForInitialiser(action, attempt, initialiser.get())) {
      String className = initialiser.get().getClassName();
      SideEffect effect = new SideEffect("the static initialiser of " + className, action);
      add(effect);
      if (AVOIDS && effect.isAvoidable()) {
        avoid("%s%s, and that %s".formatted(StopReasons.AVOIDED, className, action), callers);
      }
    }
    return true;
  }

  private static boolean countsForLogger(
      String action, Optional<Attempt> attempt, Callers callers, List<String> methods) {
    return switch (action) {
      case StopReasons.FILE_SYSTEM, StopReasons.SETTINGS -> false;
      case StopReasons.NETWORK -> methods.stream().noneMatch(it -> it.startsWith("getLocalHost"));
      case StopReasons.FILE -> attempt.filter(it -> isTestLog(it.path(), callers)).isEmpty();
      default -> true;
    };
  }

  /** Libraries may read their configuration, and change settings. */
  private static boolean countsForInitialiser(
      String action, Optional<Attempt> attempt, StackTraceElement initialiser) {
    return Callers.isOwn(initialiser)
        || attempt.filter(it -> it.kind() == Attempt.Kind.INSPECT).isPresent()
        || !(action.equals(StopReasons.FILE_SYSTEM) || action.equals(StopReasons.SETTINGS));
  }

  /**
   * Whether a call writes a log file that the logging configuration of the project's tests names,
   * below the working folder. That is an effect of the project's test set-up, which its own tests
   * have too.
   */
  private static boolean isTestLog(String path, Callers callers) {
    return JvmFolders.isIn(TestFiles.FOLDERS.working(), path)
        && callers.frames().stream()
            .takeWhile(it -> !Callers.isOwn(it))
            .filter(it -> LOGGER.matcher(it.getClassName()).matches())
            .anyMatch(it -> LOGGING.matcher(it.getMethodName()).matches())
        && LOG_CONFIGURATIONS.stream().anyMatch(SubjectLoader::isTestResource);
  }

  /** A look-up often precedes a change, which then says more. */
  private static void avoid(String reason, Callers callers) {
    callers.frames().stream()
        .filter(Callers::isInitialiser)
        .forEach(
            it ->
                AVOIDED.merge(
                    it.getClassName(),
                    reason,
                    (old, later) -> old.endsWith(StopReasons.FILE_SYSTEM) ? later : old));
  }

  /** Why the initialiser of a class must fail, as one of the {@link StopReasons}. */
  static Optional<String> whyAvoided(String className) {
    return Optional.ofNullable(AVOIDED.get(className));
  }

  private static synchronized void add(SideEffect effect) {
    SEEN.add(effect);
  }

  /** Those since the last call. */
  static synchronized List<SideEffect> take() {
    List<SideEffect> all = List.copyOf(SEEN);
    SEEN.clear();
    return all;
  }
}
