package org.farkas.library.engine;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.MakeRules;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.jspecify.annotations.NullMarked;

/**
 * Precompiles the standard headers that most files of a C++ library include. A file gets them only
 * if it includes them all, because a further header could change which overload it calls.
 */
@NullMarked
final class CommonHeaders {
  /** For fewer files, the precompiled header takes longer than it saves. */
  private static final int LEAST_FILES = 4;

  private static final double COMMON_SHARE = 0.7;

  /** {@code <cassert>} depends on the macros before it. */
  private static final Pattern STANDARD =
      Pattern.compile(".*/include/c\\+\\+/[\\d.]+/((?!cassert)[a-z_]+)");

  private CommonHeaders() {}

  /** The header for each of the files that can use one. */
  static Map<SuiteBuild.Part, PrecompiledHeader> of(
      List<SuiteBuild.Part> files, SuiteCompiler compiler) throws IOException {
    Map<SuiteBuild.Part, PrecompiledHeader> all = new HashMap<>();
    for (List<SuiteBuild.Part> alike :
        files.stream().collect(Collectors.groupingBy(SuiteBuild.Part::flags)).values()) {
      if (alike.size() >= LEAST_FILES) {
        add(alike, compiler, all);
      }
    }
    return all;
  }

  private static void add(
      List<SuiteBuild.Part> files,
      SuiteCompiler compiler,
      Map<SuiteBuild.Part, PrecompiledHeader> all)
      throws IOException {
    Map<SuiteBuild.Part, Set<String>> included = new HashMap<>();
    Map<String, Integer> counts = new TreeMap<>();
    for (SuiteBuild.Part each : files) {
      Set<String> names = standardHeadersOf(each, compiler);
      included.put(each, names);
      names.forEach(it -> counts.merge(it, 1, Integer::sum));
    }
    counts.values().removeIf(it -> it < COMMON_SHARE * files.size());
    included.values().removeIf(it -> !it.containsAll(counts.keySet()));
    if (!counts.isEmpty() && included.size() >= LEAST_FILES) {
      String text =
          counts.keySet().stream().map("#include <%s>\n"::formatted).collect(Collectors.joining());
      PrecompiledHeader.of(text, files.getFirst(), compiler)
          .ifPresent(header -> included.keySet().forEach(it -> all.put(it, header)));
    }
  }

  private static Set<String> standardHeadersOf(SuiteBuild.Part file, SuiteCompiler compiler) {
    ToolRun run =
        SuiteCompiler.run(
            compiler.command(file, List.of("-w", "-M")), compiler.folder(), compiler.scratch());
    return MakeRules.prerequisites(run.succeeded() ? run.output() : "").stream()
        .map(STANDARD::matcher)
        .filter(Matcher::matches)
        .map(it -> it.group(1))
        .collect(Collectors.toSet());
  }
}
