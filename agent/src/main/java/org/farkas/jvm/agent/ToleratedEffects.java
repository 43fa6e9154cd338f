package org.farkas.jvm.agent;

import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Records the calls that the {@link Guards} let pass in static initialisers and loggers. The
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

  /** The methods in which a logging library reads its configuration, or writes a message. */
  private static final Pattern LOGGING =
      Pattern.compile("getLog(ger)?|<clinit>|doAppend|callAppenders?");

  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
  private static final Set<SideEffect> SEEN = new LinkedHashSet<>();

  private static final Set<String> AVOIDED =
      Boolean.getBoolean(ChildMain.AVOID_EFFECTS_PROPERTY)
          ? Set.of(StopReasons.FILE, StopReasons.NETWORK, StopReasons.PROCESS)
          : Set.of();

  private ToleratedEffects() {}

  /**
   * Whether the run must stop, because one such test would keep a whole suite from being installed.
   * No test can avoid a logger, or an initialiser of the project.
   */
  static boolean isAvoided(String reason) {
    return AVOIDED.contains(reason)
        && STACK.walk(
            frames ->
                frames.noneMatch(
                    it ->
                        LOGGER.matcher(it.getClassName()).matches()
                            || (it.getMethodName().equals("<clinit>")
                                && SubjectLoader.isOwn(it.getDeclaringClass()))));
  }

  /**
   * Whether a call writes a log file that the logging configuration of the project's tests names,
   * below the working folder. That is an effect of the project's test set-up, which its own tests
   * have too.
   */
  static boolean isTestLog(List<Object> files, String method) {
    // Here the home folder is the working folder too, so only a relative name shows that a file is
    // in the project. Its folder may have an absolute name, because the file itself is judged next.
    boolean makesFolder = method.matches("mkdirs?|createDirector(y|ies)");
    return !files.isEmpty()
        && files.stream()
            .map(it -> new File(it.toString()))
            .allMatch(it -> isInWorkingFolder(it, makesFolder))
        && STACK.walk(
            frames ->
                frames
                    .takeWhile(it -> !SubjectLoader.isOwn(it.getDeclaringClass()))
                    .filter(it -> LOGGER.matcher(it.getClassName()).matches())
                    .anyMatch(it -> LOGGING.matcher(it.getMethodName()).matches()))
        && LOG_CONFIGURATIONS.stream().anyMatch(SubjectLoader::isTestResource);
  }

  private static boolean isInWorkingFolder(File file, boolean mayBeAbsolute) {
    String working = new File("").getAbsolutePath() + "/";
    return !file.getPath().contains("..")
        && (!file.isAbsolute() || (mayBeAbsolute && (file.getPath() + "/").startsWith(working)));
  }

  /**
   * Libraries may read their configuration. A read by the project counts, because outside the
   * container it finds files, which the code may go on to delete.
   */
  static synchronized void add(String reason) {
    List<StackWalker.StackFrame> frames = STACK.walk(Stream::toList);
    Predicate<StackWalker.StackFrame> initialises = it -> it.getMethodName().equals("<clinit>");
    Optional<StackWalker.StackFrame> initialiser = frames.stream().filter(initialises).findFirst();
    List<String> ofLogger =
        frames.stream()
            .takeWhile(initialises.negate())
            .filter(it -> LOGGER.matcher(it.getClassName()).matches())
            .map(StackWalker.StackFrame::getMethodName)
            .toList();
    boolean counts =
        switch (reason) {
          case StopReasons.FILE_SYSTEM, StopReasons.SETTINGS ->
              ofLogger.isEmpty()
                  && initialiser
                      .filter(it -> SubjectLoader.isOwn(it.getDeclaringClass()))
                      .isPresent();
          case StopReasons.NETWORK ->
              ofLogger.stream().noneMatch(it -> it.startsWith("getLocalHost"));
          default -> true;
        };
    if (counts) {
      SEEN.add(
          new SideEffect(
              initialiser
                  .filter(_ -> ofLogger.isEmpty())
                  .map(it -> "the static initialiser of " + it.getClassName())
                  .orElse("a logger"),
              reason));
    }
  }

  /** Those since the last call. */
  static synchronized List<SideEffect> take() {
    List<SideEffect> all = List.copyOf(SEEN);
    SEEN.clear();
    return all;
  }
}
