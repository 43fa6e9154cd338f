package org.farkas.app.committed;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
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
 * @param functions by the name of a function, the options that were given together with it
 * @param otherFiles the commands for other source files, if the path is one
 */
@NullMarked
@JsonIgnoreProperties(ignoreUnknown = true)
public record RunRecord(
    int format,
    String path,
    Map<String, List<String>> options,
    List<String> flags,
    @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, Map<String, List<String>>> functions,
    @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<RunRecord> otherFiles) {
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

  /** Options that say which paths there are, and which get tests. They go with their criterion. */
  private static final List<Option<?>> OF_PATHS =
      List.of(Options.EXTERNAL_ALIASES, Options.KEPT_TESTS, Options.ORACLE);

  /** Whether later runs apply a value. Maven's goal {@code check} does not install for one run. */
  static boolean isCommitted(Setting setting) {
    Option<?> option = setting.option();
    if (option.equals(Options.INSTALL)) {
      return setting.text().equals("true");
    }
    return OF_SUITES.contains(option)
        || OF_PATHS.contains(option)
        || option.group() == Option.Group.INPUTS
        || (option.equals(Options.BUILD) && !isCommand(setting));
  }

  /** Whether a value chooses functions or classes. Only a check applies the stored ones. */
  static boolean isFilter(Setting setting) {
    return List.of(Options.FUNCTION, Options.CLASS).contains(setting.option());
  }

  /** Whether a value describes the inputs or the code of the functions that are named with it. */
  public static boolean isOfFunction(Setting setting) {
    Option<?> option = setting.option();
    return isCommitted(setting)
        && !OF_SUITES.contains(option)
        && option.isAllowedAt(Option.Level.FUNCTION);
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
    return new RunRecord(
        FORMAT, relative.apply(path.toString()), options, flags, Map.of(), List.of());
  }

  /**
   * The same with the options of the named functions kept apart, so that no other one gets them.
   */
  RunRecord byFunction() {
    List<String> names = options.getOrDefault(Options.FUNCTION.name(), List.of());
    Map<String, List<String>> own = new TreeMap<>(options);
    own.keySet()
        .removeIf(
            it ->
                names.isEmpty() || !isOfFunction(new Setting(Options.named(it).orElseThrow(), "")));
    Map<String, List<String>> general = new TreeMap<>(options);
    general.keySet().removeAll(own.keySet());
    return with(
        general,
        names.stream()
            .distinct()
            .filter(_ -> !own.isEmpty())
            .collect(Collectors.toMap(it -> it, _ -> own)));
  }

  RunRecord with(Map<String, List<String>> general, Map<String, Map<String, List<String>>> own) {
    return new RunRecord(format, path, general, flags, own, otherFiles);
  }

  public RunRecord withOtherFiles(List<RunRecord> others) {
    return new RunRecord(format, path, options, flags, functions, others);
  }

  private RunRecord withFlags(List<String> others) {
    return new RunRecord(format, path, options, others, functions, otherFiles);
  }

  RunRecord orFlagsOf(RunRecord earlier) {
    return flags.isEmpty() ? withFlags(earlier.flags) : this;
  }

  /** The command for its path, and then those for other source files. */
  public List<RunRecord> commands() {
    return Stream.concat(Stream.of(withOtherFiles(List.of())), otherFiles.stream()).toList();
  }

  /** The options of the whole folder, which also apply to a file that has no command yet. */
  RunRecord forOtherFile() {
    Map<String, List<String>> shared = new TreeMap<>(options);
    shared
        .keySet()
        .removeIf(
            name ->
                Options.named(name)
                    .filter(it -> it.isAllowedAt(Option.Level.FILE) && !OF_SUITES.contains(it))
                    .isPresent());
    return with(shared, Map.of());
  }

  /** Whether it names the functions or classes that are tested. */
  boolean isFiltered() {
    return options.containsKey(Options.FUNCTION.name())
        || options.containsKey(Options.CLASS.name());
  }

  /** Whether it names this function or class. */
  boolean names(Setting filter) {
    return options.getOrDefault(filter.option().name(), List.of()).contains(filter.text());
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
    BiPredicate<String, String> isKept =
        (name, text) -> {
          String typed =
              Options.named(name)
                  .map(option -> withPaths(option, text, it -> resolved(out, it)))
                  .orElse(text);
          return Stream.of(ALL, name, name + "=" + typed, name + "=" + key(typed))
              .noneMatch(forgotten::contains);
        };
    Map<String, Map<String, List<String>>> own = new TreeMap<>(functions);
    own.replaceAll((_, each) -> keeping(each, isKept));
    own.values().removeIf(Map::isEmpty);
    return with(keeping(options, isKept), own)
        .withFlags(forgotten.contains(FLAGS) || forgotten.contains(ALL) ? List.of() : flags)
        .withOtherFiles(otherFiles.stream().map(it -> it.without(forgotten, out)).toList());
  }

  /** The values that stay if a later run has those of another record. */
  RunRecord notReplacedBy(RunRecord later) {
    return with(notReplaced(options, later.options), functions);
  }

  private static Map<String, List<String>> notReplaced(
      Map<String, List<String>> earlier, Map<String, List<String>> later) {
    String criterion = Options.CRITERION.name();
    boolean otherCriterion =
        later.containsKey(criterion) && !later.get(criterion).equals(earlier.get(criterion));
    return keeping(
        earlier,
        (name, text) ->
            !(otherCriterion && OF_PATHS.stream().anyMatch(it -> it.name().equals(name)))
                && values(later, name).noneMatch(other -> replaces(name, other, text)));
  }

  /** The later options, and the earlier ones that they do not replace. */
  static Map<String, List<String>> overridden(
      Map<String, List<String>> earlier, Map<String, List<String>> later) {
    Map<String, List<String>> all = notReplaced(earlier, later);
    later.forEach((name, texts) -> all.merge(name, texts, RunRecord::union));
    return all;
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
  private static Stream<String> values(Map<String, List<String>> options, String name) {
    boolean isPairs = Options.named(name).filter(it -> it.form() == Option.Form.PAIRS).isPresent();
    return options.getOrDefault(name, List.of()).stream()
        .flatMap(it -> isPairs ? Stream.of(it.split(",", -1)) : Stream.of(it));
  }

  private static Map<String, List<String>> keeping(
      Map<String, List<String>> options, BiPredicate<String, String> isKept) {
    Map<String, List<String>> kept = new TreeMap<>(options);
    kept.replaceAll(
        (name, _) -> values(options, name).filter(it -> isKept.test(name, it)).toList());
    kept.values().removeIf(List::isEmpty);
    return kept;
  }

  static String argument(Setting setting) {
    return Shell.word(
        setting.option().flag() + (setting.text().equals("true") ? "" : "=" + setting.text()));
  }

  static List<String> union(List<String> first, List<String> second) {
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

  /** By function, the options that were given together with its name. */
  Map<String, Settings> settingsByFunction(Path out) {
    Map<String, Settings> all = new TreeMap<>();
    functions.forEach(
        (name, own) -> all.put(name, with(own, Map.of()).settings(out, RunRecord::isOfFunction)));
    return all;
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
