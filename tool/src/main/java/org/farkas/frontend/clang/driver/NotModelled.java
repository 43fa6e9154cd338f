package org.farkas.frontend.clang.driver;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a compiler or a flag of a build whose meaning Farkas does not know. Its files get tests but
 * no proofs. The marks are flags, so results record them; clang never gets them.
 */
@NullMarked
final class NotModelled {
  private static final String COMPILER = "--unknown-compiler=";
  private static final String FLAG = "--unknown-flag=";

  /** What later steps read themselves, and report if it is wrong. */
  private static final Pattern KNOWN =
      Pattern.compile("(?s)-([IDUOWxi]|-?(std|target|sysroot)=|finput-charset=).*");

  private NotModelled() {}

  static String compiler(String name) {
    return COMPILER + name;
  }

  static boolean isMark(String flag) {
    return flag.startsWith(COMPILER) || flag.startsWith(FLAG);
  }

  /** The flags of a real build, with marks in place of those that clang lacks. */
  static List<String> marked(List<String> flags) {
    // For another target, the flags of its processor and toolchain never reach clang.
    String start = CrossTarget.of(flags).isPresent() ? "-f" : "-";
    List<String> doubtful = new ArrayList<>();
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      if (ClangFlags.takesValue(flag) && rest.hasNext()) {
        rest.next();
      } else if (flag.startsWith(start)
          && !KNOWN.matcher(flag).matches()
          && !ClangFlags.isDropped(flag)) {
        doubtful.add(flag);
      }
    }
    if (doubtful.isEmpty() || isTaken(doubtful)) {
      return flags;
    }
    doubtful.removeIf(flag -> isTaken(List.of(flag)));
    return flags.stream().map(flag -> doubtful.contains(flag) ? FLAG + flag : flag).toList();
  }

  /** A plug-in of the build's compiler does not load in this clang. */
  private static boolean isTaken(List<String> flags) {
    return flags.stream().noneMatch(flag -> flag.startsWith("-fplugin"))
        && CompilerQuery.ofBuiltInClang().accepts(flags);
  }

  /** Why the marks allow no proofs. A later {@code --target} says what a compiler is for. */
  static Optional<String> proofObstacle(List<String> flags) {
    Optional<String> compiler = Optional.empty();
    Optional<String> unknown = Optional.empty();
    for (String flag : flags) {
      if (flag.startsWith(COMPILER)) {
        compiler = Optional.of(flag.substring(COMPILER.length()));
      } else if (flag.matches("-target|--?target=.*")) {
        compiler = Optional.empty();
      } else if (flag.startsWith(FLAG) && unknown.isEmpty()) {
        unknown = Optional.of(flag.substring(FLAG.length()) + " is not modelled");
      }
    }
    return compiler.isPresent()
        ? compiler.map("the target of the compiler '%s' is unknown"::formatted)
        : unknown;
  }
}
