package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.base.ToolRun;
import org.farkas.base.text.Include;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.text.ConditionalGroups;
import org.farkas.frontend.clang.text.UserLines;
import org.jspecify.annotations.NullMarked;

/**
 * Makes clang read the lines of the user's files that the build's compiler reads.
 *
 * <p>Clang cannot simply get that compiler's macros, because system headers would then use
 * extensions that it lacks. So both preprocess the file, and an overlay fixes the outcome of each
 * conditional on which they disagree.
 */
@NullMarked
final class CompilerReading {
  /** Each round can uncover conditionals inside those of the round before. */
  private static final int MAX_ROUNDS = 8;

  /** The flags that affect preprocessing. None of them makes a compiler load or write a file. */
  private static final Pattern OF_PREPROCESSOR =
      Pattern.compile(
          "(?s)-([IDU]|i(nclude|macros|system|quote|dirafter))(?!@).*|-?-(std|sysroot)=.*|-m[\\w.=+-]+"
              + "|-(ansi|pthread|undef|trigraphs|nostdinc(\\+\\+)?)|-Wp(,-[DU][^,]+)+|-finput-charset=[\\w-]+"
              + "|-f(no-)?((un)?signed-char|short-(enums|wchar)|exceptions|rtti|openmp|freestanding"
              + "|builtin|gnu89-inline|pic|PIC|pie|PIE|coroutines|concepts|char8_t)");

  private static final List<String> OF_IDENTITY =
      List.of(
          "__GNUC__",
          "__GNUG__",
          "__GNUC_MINOR__",
          "__GNUC_PATCHLEVEL__",
          "__llvm__",
          "__clang__",
          "__clang_major__",
          "__clang_minor__",
          "__clang_patchlevel__");

  private static final Pattern OF_OPTIMISER =
      Pattern.compile("__(OPTIMIZE|OPTIMIZE_SIZE|NO_INLINE)__");

  private static final Pattern STATEMENT =
      Pattern.compile("\\b(if|for|while|switch)\\(|return|throw[^(]|[?=]");

  private final ClangDriver driver;
  private final CheckedSources sources;
  private final Path file;
  private final BuildToolchain toolchain;
  private final Map<Path, String> originals = new HashMap<>();
  private final Map<Path, ConditionalGroups> groups = new HashMap<>();
  private final Map<Path, Map<ConditionalGroups.Group, Boolean>> decided = new HashMap<>();

  /** The conditionals that differ and cannot be fixed. */
  private final Set<SourceSpan> undecided = new LinkedHashSet<>();

  /** How the two compilers read a file. */
  sealed interface Result {}

  /** They compile the same code. */
  record Same() implements Result {}

  /** With the overlay, clang compiles the code of the build's compiler. */
  record Adapted() implements Result {}

  /** Clang cannot compile what the build's compiler has at these places. */
  record Different(List<SourceSpan> places) implements Result {}

  /** The build's compiler refuses the file, but may accept it in the real build. */
  record Unknown() implements Result {}

  CompilerReading(ClangDriver driver, CheckedSources sources, Path file) {
    this.driver = driver;
    this.sources = sources;
    this.file = file;
    this.toolchain = sources.flags().toolchain();
  }

  /**
   * Compares the readings, and changes the overlay if the result is {@link Adapted}.
   *
   * @param scanned clang's output for the file, with all definitions
   * @param compiles whether clang compiles the file as it is
   */
  Result align(String scanned, boolean compiles) throws IOException {
    if (toolchain.macros().isEmpty()) {
      return new Same();
    }
    scanGroups(sources.userFiles());
    boolean versions = groups.values().stream().anyMatch(ConditionalGroups::usesVersion);
    if (!versions && groups.values().stream().allMatch(each -> each.all().isEmpty())) {
      return new Same();
    }
    ToolRun compiler = ofCompiler();
    if (!compiler.succeeded()) {
      // A compiler that refuses the file with all of its flags builds no other program.
      boolean allFlags =
          !toolchain.cross() && preprocessorFlags().equals(sources.flags().forSuites());
      return allFlags ? new Same() : new Unknown();
    }
    UserLines wanted = UserLines.of(compiler.output());
    if (compiles
        && !versions
        && agree(
            wanted.without(CompilerReading::includes),
            UserLines.of(scanned).without(CompilerReading::includes))) {
      return new Same();
    }
    scanGroups(wanted.inclusions().keySet());
    groups.forEach((path, own) -> own.withErrors().forEach(each -> decided(path).put(each, false)));
    return adapt(wanted, compiles);
  }

  private Result adapt(UserLines wanted, boolean compiles) throws IOException {
    UserLines first = ofClang();
    decide(wanted, first);
    UserLines current;
    boolean changed;
    int rounds = 0;
    do {
      writeOverlay();
      current = ofClang();
      changed = decide(wanted, current);
    } while (changed && ++rounds < MAX_ROUNDS);
    List<SourceSpan> places = new ArrayList<>(undecided);
    places.addAll(current.differences(first));
    if (!changed
        && undecided.isEmpty()
        && !(compiles && places.isEmpty())
        && (sources.trustsOverlay || sources.errors(file).isEmpty())) {
      return new Adapted();
    }
    for (Map.Entry<Path, String> each : originals.entrySet()) {
      sources.overlay().restore(each.getKey(), each.getValue());
    }
    if (changed) {
      places.add(new SourceSpan(file.toAbsolutePath().normalize().toString(), 1, 0));
    }
    return places.isEmpty() || !compiles ? new Same() : new Different(places);
  }

  /**
   * The places that have other code if the build optimises. Its level is not recorded: any flag for
   * it has become {@code -O0}. Call it after {@link #align}.
   */
  List<SourceSpan> changedByOptimisation() throws IOException {
    if (!sources.flags().original().contains("-O0")
        || originals.values().stream().noneMatch(OF_OPTIMISER.asPredicate())) {
      return List.of();
    }
    UserLines plain = ofClang();
    List<SourceSpan> places = new ArrayList<>();
    for (String level : List.of("-O2", "-Os")) {
      List<String> flags = new ArrayList<>(sources.flagsFor(file));
      flags.add(level);
      UserLines optimised =
          UserLines.of(driver.directives(toolchain.clang(), file, flags).output());
      if (!agree(plain, optimised)) {
        places.addAll(plain.differences(optimised));
      }
    }
    return places;
  }

  /** The statements that the build's standard has, and the newer one of the tests lacks. */
  List<SourceSpan> onlyInOldStandard() throws IOException {
    Optional<String> standard = sources.flags().replaced().oldStandard();
    if (standard.isEmpty()) {
      return List.of();
    }
    List<String> flags = new ArrayList<>(sources.flagsFor(file));
    flags.add(standard.get());
    Map<Path, NavigableMap<Integer, String>> tested = ofClang().code();
    List<SourceSpan> places = new ArrayList<>();
    UserLines.of(driver.directives(toolchain.clang(), file, flags).output())
        .code()
        .forEach(
            (path, lines) ->
                lines.forEach(
                    (line, code) -> {
                      if (STATEMENT.matcher(code).find()
                          && !tested
                              .getOrDefault(path, Collections.emptyNavigableMap())
                              .containsKey(line)) {
                        places.add(new SourceSpan(path.toString(), line, 0));
                      }
                    }));
    return places;
  }

  private Map<ConditionalGroups.Group, Boolean> decided(Path path) {
    return decided.computeIfAbsent(path, _ -> new HashMap<>());
  }

  private void scanGroups(Collection<Path> files) throws IOException {
    for (Path each : files) {
      if (!originals.containsKey(each)) {
        String text = sources.overlay().text(each);
        originals.put(each, text);
        groups.put(each, new ConditionalGroups(text));
      }
    }
  }

  private void writeOverlay() throws IOException {
    for (Map.Entry<Path, ConditionalGroups> each : groups.entrySet()) {
      Path path = each.getKey();
      String text = each.getValue().decided(decided(path), toolchain.macros());
      if (!text.equals(sources.overlay().text(path))) {
        sources.overlay().put(path, text);
      }
    }
  }

  private UserLines ofClang() throws IOException {
    return UserLines.of(
        driver.directives(toolchain.clang(), file, sources.flagsFor(file)).output());
  }

  /**
   * A cross-compiler would not see what Farkas puts in place of the target's headers. So clang
   * preprocesses with that compiler's name and version.
   */
  private ToolRun ofCompiler() throws IOException {
    if (toolchain.cross()) {
      List<String> flags = new ArrayList<>(sources.flagsFor(file));
      for (String macro : OF_IDENTITY) {
        flags.add("-U" + macro);
        Optional.ofNullable(toolchain.macros().get(macro))
            .ifPresent(value -> flags.add("-D" + macro + "=" + value));
      }
      return driver.directives(toolchain.clang(), file, flags);
    }
    return driver.directives(toolchain.compiler().orElseThrow(), file, preprocessorFlags());
  }

  private List<String> preprocessorFlags() {
    return preprocessorFlags(sources.flags());
  }

  static List<String> preprocessorFlags(ClangFlags all) {
    List<String> flags = new ArrayList<>();
    for (Iterator<String> rest = all.forSuites().iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      List<String> whole =
          ClangFlags.takesValue(flag) && rest.hasNext()
              ? List.of(flag, rest.next())
              : List.of(flag);
      if (OF_PREPROCESSOR.matcher(flag).matches() && !flag.equals("-mllvm")) {
        flags.addAll(whole);
      }
    }
    return flags;
  }

  private boolean agree(UserLines one, UserLines other) {
    return one.inclusions().keySet().equals(other.inclusions().keySet())
        && groups.entrySet().stream()
            .allMatch(
                each ->
                    each.getValue().all().stream()
                        .allMatch(
                            group ->
                                in(one, each.getKey()).anyMatch(group::isIn)
                                    == in(other, each.getKey()).anyMatch(group::isIn)));
  }

  private static Stream<NavigableMap<Integer, String>> in(UserLines lines, Path file) {
    return lines.inclusions().getOrDefault(file, List.of()).stream();
  }

  /** Fixes the conditionals that both have evaluated. Returns whether it has fixed a new one. */
  private boolean decide(UserLines wanted, UserLines current) {
    boolean changed = false;
    undecided.clear();
    for (Map.Entry<Path, ConditionalGroups> each : groups.entrySet()) {
      Path path = each.getKey();
      Map<ConditionalGroups.Group, Boolean> own = decided(path);
      for (ConditionalGroups.Group group : each.getValue().all()) {
        boolean taken = in(wanted, path).anyMatch(group::isIn);
        if (own.containsKey(group)
            || taken == in(current, path).anyMatch(group::isIn)
            || !isEvaluated(group, path, wanted)
            || !(isEvaluated(group, path, current) || isInsideTaken(group, own))) {
          continue;
        }
        // A file that is included several times may need another outcome each time.
        boolean always = in(wanted, path).filter(group::isReachedIn).allMatch(group::isIn);
        if ((taken && !always) || !each.getValue().hasOwnNumbers()) {
          undecided.add(place(path, group));
          continue;
        }
        changed = true;
        own.put(group, taken);
        if (taken) {
          group.before().forEach(earlier -> own.put(earlier, false));
        }
      }
    }
    return changed;
  }

  /** A group that is taken may still show no line, if all its lines are in groups that are not. */
  private static boolean isInsideTaken(
      ConditionalGroups.Group group, Map<ConditionalGroups.Group, Boolean> outcomes) {
    return group.parent().map(parent -> outcomes.getOrDefault(parent, false)).orElse(false);
  }

  private static boolean isEvaluated(ConditionalGroups.Group group, Path path, UserLines lines) {
    return in(lines, path).anyMatch(group::isReachedIn);
  }

  private static SourceSpan place(Path file, ConditionalGroups.Group group) {
    return new SourceSpan(file.toString(), group.line(), 0);
  }

  private static boolean includes(String line) {
    return line.contains("#") && !Include.in(line).isEmpty();
  }
}
