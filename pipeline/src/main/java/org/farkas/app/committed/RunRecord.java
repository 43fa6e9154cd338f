package org.farkas.app.committed;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
  private static final int FORMAT = 1;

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
          Options.FIXTURES,
          Options.EXISTING,
          Options.REQUIREMENTS,
          Options.REQUIRE,
          Options.REQUIRE_EXISTING,
          Options.INSTALL,
          Options.ASSERT_CALLS,
          Options.STRICT_CHECKS);

  /** These judge or place the suites, and change none. */
  private static final Set<String> OF_CHECKS =
      Stream.of(Options.REQUIRE, Options.REQUIRE_EXISTING, Options.REQUIREMENTS, Options.INSTALL)
          .map(Option::name)
          .collect(Collectors.toSet());

  /** Whether a check needs a value. Shell commands are never taken from these files. */
  static boolean isCommitted(Setting setting) {
    Option<?> option = setting.option();
    return OF_SUITES.contains(option)
        || option.group() == Option.Group.CODE
        || option.group() == Option.Group.INPUTS
        || (option.equals(Options.BUILD) && setting.text().matches("none|cmake|meson|autotools"));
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
                            it.text(),
                            each ->
                                each.startsWith("/")
                                        && !Path.of(each)
                                            .startsWith(ProjectFiles.real(out).resolveSibling(""))
                                    ? each
                                    : relative.apply(each))));
    return new RunRecord(FORMAT, relative.apply(path.toString()), options, flags, true);
  }

  RunRecord withDefaultsOf(RunRecord earlier) {
    return new RunRecord(format, path, options, flags, earlier.strictChecks);
  }

  /** The arguments that another record lacks, as the user would type them. */
  List<String> missingIn(RunRecord other, Path out) {
    Map<String, List<String>> missing = new TreeMap<>(options);
    missing.replaceAll(
        (name, texts) ->
            texts.stream()
                .filter(
                    it ->
                        !it.equals("false")
                            && !other.options.getOrDefault(name, List.of()).contains(it))
                .toList());
    missing
        .keySet()
        .removeIf(
            it ->
                other.options.containsKey(it)
                    && (OF_CHECKS.contains(it) || it.equals(Options.INCLUDE.name())));
    Stream<String> ofClang =
        other.flags.containsAll(flags)
            ? Stream.empty()
            : Stream.concat(
                Stream.of("--"),
                flags.stream()
                    .map(
                        it -> it.matches("-I[^/].*") ? "-I" + resolved(out, it.substring(2)) : it));
    return Stream.concat(
            new RunRecord(format, path, missing, flags, strictChecks)
                .settings(out, _ -> true).entries().stream().map(RunRecord::argument),
            ofClang.map(Shell::word))
        .toList();
  }

  static String argument(Setting setting) {
    return Shell.word(
        setting.option().flag() + (setting.text().equals("true") ? "" : "=" + setting.text()));
  }

  /** The same with those options of another record that change no suite, where it has none. */
  RunRecord withChecksOf(RunRecord other) {
    Map<String, List<String>> all = new TreeMap<>(other.options);
    all.keySet().retainAll(OF_CHECKS);
    all.putAll(options);
    return new RunRecord(format, path, all, flags, strictChecks);
  }

  /** A run of some files must not make later checks skip the others. */
  RunRecord widenedBy(RunRecord before, Path out) {
    Path outer = ProjectFiles.real(out).resolve(before.path).normalize();
    if (!ProjectFiles.real(out).resolve(path).normalize().startsWith(outer)) {
      return this;
    }
    if (!path.equals(before.path) && !path.endsWith(".json")) {
      return before;
    }
    Map<String, List<String>> all = new TreeMap<>(options);
    all.computeIfPresent(
        Options.INCLUDE.name(),
        (name, now) ->
            Optional.ofNullable(before.options.get(name))
                .map(old -> Stream.concat(old.stream(), now.stream()).distinct().toList())
                .orElse(null));
    return new RunRecord(format, path, all, flags, strictChecks);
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
