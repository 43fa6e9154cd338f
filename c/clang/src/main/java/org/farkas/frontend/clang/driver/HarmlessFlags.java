package org.farkas.frontend.clang.driver;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.source.language.Language;

/**
 * Flags that only say how to read C or C++. Others can make clang load code ({@code -fplugin=},
 * {@code -Xclang -load}) or write files, so they are not taken from a stranger's file unasked.
 */
public final class HarmlessFlags {
  private static final Pattern WITH_VALUE =
      Pattern.compile(
          "-[IDULl]|-include|-imacros|-i(system|quote|dirafter|sysroot)|--sysroot|-target|--std");
  private static final Pattern ALONE =
      Pattern.compile(
          "(?s)-[IDULl].+|-i(system|quote|dirafter)[^@-].*|--?(std|stdlib|target|sysroot)=.+|-[Og][\\w-]*|-W[\\w=+-]*"
              + "|-(w|ansi|pedantic|pthread|pipe|static|undef|trigraphs|nostdinc(\\+\\+)?|nostdlib)"
              + "|-Wp(,-[DU][^,]+)+|-f(macro|file|debug)-prefix-map=.*"
              + "|-m(?!llvm|odule|ain-file|mlir|igrate)[\\w.=+-]+"
              + "|-f(?!.*(plugin|module|crash|record|report|trace|usage))[\\w-]+(=[\\w-]+)?");

  private HarmlessFlags() {}

  /**
   * The first flag that would reach clang and is none of them.
   *
   * @throws DiagnosticException if they are no flags at all
   */
  public static Optional<String> firstOther(List<String> flags, Language language) {
    Iterator<String> all = ClangFlags.of(language, flags).original().iterator();
    while (all.hasNext()) {
      String flag = all.next();
      // Clang reads further flags from a file whose name follows an @, wherever that stands.
      boolean harmless =
          WITH_VALUE.matcher(flag).matches()
              ? !all.next().startsWith("@")
              : ALONE.matcher(flag).matches() && !flag.matches("(?s)(-[IDULl]|[^=]*=)@.*");
      if (!harmless) {
        return Optional.of(flag);
      }
    }
    return Optional.empty();
  }
}
