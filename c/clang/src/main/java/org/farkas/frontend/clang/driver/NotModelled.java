package org.farkas.frontend.clang.driver;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a compiler or a flag of a build whose meaning Farkas does not know. Its files get tests but
 * no proofs. The marks are flags, so results record them; clang never gets them.
 */
@NullMarked
public final class NotModelled {
  private static final String COMPILER = "--unknown-compiler=";
  private static final String FLAG = "--unknown-flag=";
  private static final String CONFIGURATION = "--other-configuration";

  /** Marks a file that has other code inside its unity source. */
  public static final String UNITY = CONFIGURATION + "=unity";

  /** Marks flags that no build has confirmed. Proofs are still made, and name this. */
  public static final String GUESSED = "--guessed-flags";

  /** Marks the flags of a plain gcc or clang that is not installed. */
  static final String MISSING_COMPILER = "--missing-compiler";

  /** What later steps read themselves, and report if it is wrong. */
  private static final Pattern KNOWN =
      Pattern.compile("(?s)-([IDUOWxi]|-?(std|target|sysroot)=|finput-charset=).*");

  private NotModelled() {}

  static String compiler(String name) {
    return COMPILER + name;
  }

  static boolean isMark(String flag) {
    return Stream.of(COMPILER, FLAG, CONFIGURATION, GUESSED, MISSING_COMPILER, BuildToolchain.MARK)
        .anyMatch(flag::startsWith);
  }

  static String flag(String flag) {
    return FLAG + flag;
  }

  /** The flags of a file that the build also compiles to other code. */
  public static List<String> withOtherConfiguration(List<String> flags) {
    return Stream.concat(flags.stream(), Stream.of(CONFIGURATION)).toList();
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

  public static List<String> unknownFlags(List<String> flags) {
    return flags.stream().filter(it -> it.startsWith(FLAG)).toList();
  }

  /** Why the marks allow no proofs. */
  static Optional<String> proofObstacle(List<String> flags) {
    if (flags.contains(CONFIGURATION) || flags.contains(UNITY)) {
      return Optional.of("the build also compiles the file to other code");
    }
    Optional<String> flag = flags.stream().filter(each -> each.startsWith(FLAG)).findFirst();
    return unknownCompiler(flags)
        .map("the target of the compiler '%s' is unknown"::formatted)
        .or(() -> flag.map(each -> each.substring(FLAG.length()) + " is not modelled"));
  }

  /** The marked compiler, unless a later {@code --target} says what it is for. */
  public static Optional<String> unknownCompiler(List<String> flags) {
    return flags.reversed().stream()
        .takeWhile(flag -> !flag.matches("-target|--?target=.*"))
        .filter(flag -> flag.startsWith(COMPILER))
        .map(flag -> flag.substring(COMPILER.length()))
        .findFirst();
  }
}
