package org.farkas.frontend.clang.driver;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reduces the flags of a real build to those that say what the source means.
 *
 * <p>This step applies to flags that the user gives, and results record its output. Recorded flags
 * are used as they are, because a certificate has the hash of the text that they gave.
 */
@NullMarked
public final class BuildFlags {
  /** Optimisation changes the macros of system headers. {@code -Ofast} is replaced later. */
  private static final Pattern OPTIMISATION = Pattern.compile("-O(\\d*|[szg])");

  private static final Pattern FORTIFY = Pattern.compile("-[DU]_FORTIFY_SOURCE(=.*)?");

  private static final Pattern DROPPED_WITH_VALUE =
      Pattern.compile(
          "-[TLluze]|-Xlinker|-?-specs|-o|-M[FTQJ]|-aux-info|-dump(base|dir)"
              + "|--serialize-diagnostics");

  private static final Pattern LINKER =
      Pattern.compile(
          "-[TLl].+|-?-specs=.*|--entry=.*|-fuse-ld=.*|-no(stdlib|startfiles|defaultlibs|libc)"
              + "|-?-(static|shared)(-.+)?|-(no-)?pie|-rdynamic|-s|-r");

  /** Flags that write a file next to the object file. */
  private static final Pattern SIDE_OUTPUT =
      Pattern.compile("-fstack-usage|-fcallgraph-info.*|-fdump-.*|--write-(user-)?dependencies");

  /** After {@code -Wp,} even {@code -MD} takes a file name. */
  private static final Pattern DEPENDENCY_WITH_VALUE = Pattern.compile("-MM?D|-M[FTQ]");

  /** Kernels turn these registers off, but suites need them. Only the effect on macros is kept. */
  private static final Map<String, List<String>> WITHOUT_FLOAT_REGISTERS =
      Map.of(
          "-mno-sse", List.of("-U__SSE__", "-U__SSE2__"),
          "-mno-sse2", List.of("-U__SSE2__"),
          "-mno-80387", List.of());

  private BuildFlags() {}

  /**
   * {@linkplain #reduce Reduces} flags that come without a compiler, and adds the model of a target
   * that they name.
   */
  public static List<String> normalize(List<String> flags, Path folder) {
    return BuildCompiler.withModelOfNamedTarget(reduce(flags, folder));
  }

  /**
   * Expands response files and long forms, turns optimisation off, and drops linker, dependency and
   * tuning flags.
   *
   * @param folder the base of relative names of response files
   * @throws DiagnosticException if a response file cannot be read
   */
  public static List<String> reduce(List<String> flags, Path folder) {
    List<String> result = new ArrayList<>();
    Iterator<String> rest = FlagSpellings.shortened(ResponseFiles.expand(flags, folder)).iterator();
    while (rest.hasNext()) {
      String flag = rest.next();
      if (dropsWithValue(flag) && rest.hasNext()) {
        rest.next();
      } else if (ClangFlags.takesValue(flag) && rest.hasNext()) {
        String value = rest.next();
        if (!FORTIFY.matcher(flag + value).matches() && !TuningFlags.includes(flag, value)) {
          result.addAll(List.of(flag, value));
        }
      } else if (flag.startsWith("-Wp,")) {
        withoutDependencies(flag).ifPresent(result::add);
      } else if (WITHOUT_FLOAT_REGISTERS.containsKey(flag)) {
        result.addAll(WITHOUT_FLOAT_REGISTERS.get(flag));
      } else if (flag.equals("-stdlib=libc++")) {
        result.add(NotModelled.flag(flag)); // Farkas models only libstdc++
      } else if (OPTIMISATION.matcher(flag).matches()) {
        result.add("-O0"); // not dropped, because it cancels an earlier -Ofast
      } else if (!TuningFlags.includes(flag)
          && Stream.of(FORTIFY, LINKER, SIDE_OUTPUT)
              .noneMatch(dropped -> dropped.matcher(flag).matches())) {
        result.add(flag);
      }
    }
    return List.copyOf(result);
  }

  /** Whether a flag and the word after it are only for the linker, or name an output file. */
  public static boolean dropsWithValue(String flag) {
    return DROPPED_WITH_VALUE.matcher(flag).matches();
  }

  private static Optional<String> withoutDependencies(String flag) {
    List<String> kept = new ArrayList<>();
    Iterator<String> parts = List.of(flag.substring("-Wp,".length()).split(",", -1)).iterator();
    while (parts.hasNext()) {
      String part = parts.next();
      if (DEPENDENCY_WITH_VALUE.matcher(part).matches() && parts.hasNext()) {
        parts.next();
      } else if (!part.startsWith("-M") && !FORTIFY.matcher(part).matches()) {
        kept.add(part);
      }
    }
    return kept.isEmpty() ? Optional.empty() : Optional.of("-Wp," + String.join(",", kept));
  }
}
