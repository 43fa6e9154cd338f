package org.farkas.app.committed;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Shell;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.job.output.Manifest;
import org.jspecify.annotations.NullMarked;

/**
 * The command line of a project run. Paths start at the output folder.
 *
 * @param options by their names
 * @param flags those after {@code --}
 * @param strictChecks the default of {@code --strict-checks}; earlier releases do not write it
 */
@NullMarked
public record RunRecord(
    int format,
    String path,
    Map<String, List<String>> options,
    List<String> flags,
    boolean strictChecks) {
  /** With {@code --forget}, the name of all options and flags together. */
  static final String ALL = "all";

  /** With {@code --forget}, the name of the flags after {@code --}. */
  private static final String FLAGS = "flags";

  /** Stands for a shell command, which may hold secrets, and which no later run may use. */
  private static final String COMMAND = "COMMAND";

  /** It stands for the formats of the whole output folder, and rises with each conversion. */
  public static final int FORMAT = 2;

  /** Options that say what is tested and how it is built, besides all those about inputs. */
  private static final List<Option<?>> OF_SUITES =
      List.of(
          Options.CLASS_PATH,
          Options.CRITERION,
          Options.FRAMEWORK,
          Options.INCLUDE,
          Options.EXCLUDE,
          Options.ALSO,
          Options.PRESET,
          Options.CMAKE_ARG,
          Options.CALLEES,
          Options.WITH,
          Options.SCOPE,
          Options.POSTCONDITION,
          Options.WRAP,
          Options.CONFIG,
          Options.EXISTING,
          Options.REQUIREMENTS,
          Options.REQUIRE,
          Options.REQUIRE_EXISTING,
          Options.INSTALL,
          Options.STRICT_CHECKS);

  /** Whether later runs apply a value. Maven's goal {@code check} does not install for one run. */
  static boolean isCommitted(Setting setting) {
    Option<?> option = setting.option();
    if (option.equals(Options.INSTALL)) {
      return setting.text().equals("true");
    }
    return OF_SUITES.contains(option)
        || option.group() == Option.Group.INPUTS
        || (option.equals(Options.BUILD) && !isCommand(setting));
  }

  /** Whether a value is for the shell. A record only says that there was one. */
  static boolean isCommand(Setting setting) {
    return setting.option().equals(Options.TEST_COMMAND)
        || (setting.option().equals(Options.BUILD)
            && !setting.text().matches("|none|cmake|meson|autotools"));
  }

  /** Whether a value only steers the search, but is part of the keys of cached results. */
  static boolean steersSearch(Setting setting) {
    return !isCommitted(setting)
        && setting.option().changesResults()
        && !List.of(Options.SEEDS, Options.SAMPLES, Options.EXPORT_LP).contains(setting.option());
  }

  static RunRecord of(Path out, Path path, Settings given, List<String> flags) {
    UnaryOperator<String> relative =
        it -> ProjectFiles.real(out).relativize(ProjectFiles.real(Path.of(it))).toString();
    Map<String, List<String>> options = new TreeMap<>();
    given
        .entries()
        .forEach(
            it ->
                options
                    .computeIfAbsent(it.option().name(), _ -> new ArrayList<>())
                    .add(
                        withPaths(
                            it.option(),
                            isCommand(it) ? COMMAND : it.text(),
                            each ->
                                each.startsWith("/")
                                        && !Path.of(each)
                                            .startsWith(ProjectFiles.real(out).resolveSibling(""))
                                    ? each
                                    : relative.apply(each))));
    return new RunRecord(FORMAT, relative.apply(path.toString()), options, flags, true);
  }

  boolean hasPath(Path other, Path out) {
    return ProjectFiles.real(out).resolve(path).normalize().equals(ProjectFiles.real(other));
  }

  /**
   * Refuses a value of {@code --forget} that is a mistake. An option that is already removed is
   * none, so that a script can repeat its command.
   */
  static void requireKnown(String forgotten, Optional<RunRecord> stored, Path out) {
    String name = forgotten.split("=", 2)[0];
    if (!List.of(ALL, FLAGS).contains(forgotten)
        && Options.named(name).isEmpty()
        && stored.filter(it -> it.options.containsKey(name)).isEmpty()) {
      throw Values.bad(
          "--forget '%s' names no option".formatted(forgotten),
          "write it like require, exclude=GLOB, flags or all; the stored options are in "
              + out.resolve(Manifest.OPTIONS_FILE));
    }
  }

  /** The same without what {@code --forget} names: NAME, NAME=VALUE, or NAME=KEY for a mapping. */
  RunRecord without(List<String> forgotten, Path out) {
    if (forgotten.contains(ALL)) {
      return new RunRecord(format, path, Map.of(), List.of(), strictChecks);
    }
    RunRecord kept =
        keeping(
            (name, text) -> {
              String typed =
                  Options.named(name)
                      .map(option -> withPaths(option, text, it -> resolved(out, it)))
                      .orElse(text);
              return Stream.of(name, name + "=" + typed, name + "=" + key(typed))
                  .noneMatch(forgotten::contains);
            });
    return new RunRecord(
        format, path, kept.options, forgotten.contains(FLAGS) ? List.of() : flags, strictChecks);
  }

  /** The values that stay if a later run has those of another record. */
  RunRecord notReplacedBy(RunRecord later) {
    return keeping(
        (name, text) -> later.values(name).noneMatch(other -> replaces(name, other, text)));
  }

  private static boolean replaces(String name, String later, String earlier) {
    Option<?> option = Options.named(name).orElseThrow();
    return switch (option.form()) {
      case SWITCH, VALUE, PATH, WHOLE_LIST -> true;
      // Two versions of a library must not meet on the class path.
      case LIST, PATHS -> later.equals(earlier) || option.equals(Options.CLASS_PATH);
      case PAIRS, BY_NAME -> key(later).equals(key(earlier));
    };
  }

  private static String key(String text) {
    return text.split("=", 2)[0].strip();
  }

  /** Each criterion of a requirement is a value of its own. */
  private Stream<String> values(String name) {
    boolean isPairs = Options.named(name).filter(it -> it.form() == Option.Form.PAIRS).isPresent();
    return options.getOrDefault(name, List.of()).stream()
        .flatMap(it -> isPairs ? Stream.of(it.split(",", -1)) : Stream.of(it));
  }

  private RunRecord keeping(BiPredicate<String, String> isKept) {
    Map<String, List<String>> kept = new TreeMap<>(options);
    kept.replaceAll((name, _) -> values(name).filter(it -> isKept.test(name, it)).toList());
    kept.values().removeIf(List::isEmpty);
    return new RunRecord(format, path, kept, flags, strictChecks);
  }

  static String argument(Setting setting) {
    return Shell.word(
        setting.option().flag() + (setting.text().equals("true") ? "" : "=" + setting.text()));
  }

  /** What is stored after a later run. A run of some files must not make checks skip the others. */
  RunRecord followedBy(RunRecord later, Path out) {
    boolean isWithin =
        ProjectFiles.real(out)
            .resolve(later.path)
            .normalize()
            .startsWith(ProjectFiles.real(out).resolve(path).normalize());
    if (isWithin && !later.path.equals(path) && !later.path.endsWith(".json")) {
      return this;
    }
    Map<String, List<String>> all = new TreeMap<>(notReplacedBy(later).options);
    later.options.forEach((name, texts) -> all.merge(name, texts, RunRecord::union));
    if (isWithin) {
      all.computeIfPresent(
          Options.INCLUDE.name(),
          (name, now) -> options.containsKey(name) ? union(options.get(name), now) : null);
    }
    return new RunRecord(
        format, later.path, all, later.flags.isEmpty() ? flags : later.flags, strictChecks);
  }

  private static List<String> union(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  private static String withPaths(Option<?> option, String text, UnaryOperator<String> path) {
    boolean isPath =
        option.form() == Option.Form.PATH
            || option.form() == Option.Form.PATHS
            || (option.equals(Options.CONFIG) && !text.equals("none"));
    return isPath
        ? Stream.of(text.split(option.equals(Options.CLASS_PATH) ? ":" : "\0", -1))
            .map(path)
            .collect(Collectors.joining(":"))
        : text;
  }

  /** A path of the record as it reads from the working folder. */
  public static String resolved(Path out, String path) {
    String text =
        ProjectFiles.real(Path.of(""))
            .relativize(ProjectFiles.real(out).resolve(path).normalize())
            .toString();
    return text.isEmpty() ? "." : text;
  }

  Settings settings(Path out, Predicate<Setting> allowed) {
    List<Setting> all = new ArrayList<>();
    options.forEach(
        (name, texts) ->
            Options.named(name)
                .ifPresent(
                    option ->
                        texts.forEach(
                            text ->
                                all.add(
                                    new Setting(
                                        option,
                                        withPaths(option, text, it -> resolved(out, it)))))));
    return new Settings(all).filter(allowed);
  }
}
