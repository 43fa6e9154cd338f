package org.farkas.jvm.agent;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The stack of a thread, innermost frame first. */
@NullMarked
record Callers(List<StackTraceElement> frames) {
  static Callers of(StackTraceElement[] frames) {
    return new Callers(List.of(frames));
  }

  /** Those of the current thread. */
  static Callers current() {
    return new Callers(
        StackWalker.getInstance()
            .walk(all -> all.map(StackWalker.StackFrame::toStackTraceElement).toList()));
  }

  static boolean isInitialiser(StackTraceElement frame) {
    return frame.getMethodName().equals("<clinit>");
  }

  static boolean isOwn(StackTraceElement frame) {
    return SubjectLoader.isOwn(frame.getClassName());
  }

  private static boolean isOfJdk(StackTraceElement frame) {
    return frame.getModuleName() != null;
  }

  /** The class of the innermost frame that is not the JDK's. */
  Optional<String> firstOutsideJdk() {
    return frames.stream()
        .filter(it -> !isOfJdk(it))
        .map(StackTraceElement::getClassName)
        .findFirst();
  }

  /** The innermost static initialiser. */
  Optional<StackTraceElement> initialiser() {
    return frames.stream().filter(Callers::isInitialiser).findFirst();
  }

  /** Whether any frame matches a pattern for {@code class.method}. */
  boolean has(Pattern method) {
    return matches(frames.stream(), method);
  }

  /** The same for the frames of the JDK at the top of the stack. */
  boolean hasInJdk(Pattern method) {
    return matches(frames.stream().takeWhile(Callers::isOfJdk), method);
  }

  private static boolean matches(Stream<StackTraceElement> frames, Pattern method) {
    return frames.anyMatch(
        it -> method.matcher(it.getClassName() + "." + it.getMethodName()).matches());
  }
}
