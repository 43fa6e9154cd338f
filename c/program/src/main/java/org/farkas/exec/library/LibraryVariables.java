package org.farkas.exec.library;

import java.util.List;
import java.util.regex.Pattern;
import org.farkas.ir.Module;

/** The variables of the C library that its functions set and programs read (POSIX.1-2017). */
public final class LibraryVariables {
  private record Written(Pattern functions, List<String> variables) {
    Written(String functions, String... variables) {
      this(Pattern.compile(functions), List.of(variables));
    }
  }

  private static final List<Written> ALL =
      List.of(
          new Written("(__posix_)?getopt(_long(_only)?)?", "optind", "optarg", "optopt"),
          new Written("l?gamma[fl]?", "signgam"),
          new Written(
              "tzset|mktime|strftime|(localtime|ctime)(_r)?", "timezone", "daylight", "tzname"),
          new Written("(set|unset|put|clear)env", "environ", "__environ"));

  private LibraryVariables() {}

  /** Those that a function may set, as far as a program uses them. */
  public static List<String> setBy(String function, Module module) {
    return ALL.stream()
        .filter(each -> each.functions().matcher(function).matches())
        .flatMap(each -> each.variables().stream())
        .filter(module.globals()::containsKey)
        .toList();
  }

  /** Whether a program can change its environment by itself, through {@code environ}. */
  public static boolean namesEnvironment(Module module) {
    return !setBy("setenv", module).isEmpty();
  }
}
