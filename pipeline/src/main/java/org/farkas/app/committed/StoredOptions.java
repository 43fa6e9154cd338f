package org.farkas.app.committed;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.app.config.RunConfiguration;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Shell;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/**
 * Applies the options of an output folder to a project run. They lie between {@code farkas.yaml}
 * and the command line. A run that cannot apply one of them stops, because it would otherwise test
 * less than the user has asked for.
 *
 * @param kept the stored command line without what {@code --forget} names
 */
@NullMarked
public record StoredOptions(Path out, RunRecord kept) {
  /** These choose the build of a folder, so a run of one of its files does not use them. */
  private static final List<Option<?>> OF_BUILD =
      List.of(Options.BUILD, Options.PRESET, Options.CMAKE_ARG);

  /**
   * Empty if the folder has no options, or if the user removes them all.
   *
   * @throws DiagnosticException if their file is damaged
   */
  public static Optional<StoredOptions> of(Settings settings, Path path) {
    CommittedFolder folder = new CommittedFolder(settings.get(Options.OUT));
    List<String> forgotten = settings.all(Options.FORGET);
    Optional<RunRecord> stored =
        folder.exists() && !forgotten.contains(RunRecord.ALL)
            ? Optional.of(folder.command())
            : Optional.empty();
    forgotten.forEach(it -> RunRecord.requireKnown(it, stored, folder.out()));
    return stored.map(
        it ->
            new StoredOptions(
                folder.out(),
                StoredScope.of(it.without(forgotten, folder.out()), path, folder.out())));
  }

  /**
   * The given options on top of the stored ones that apply to a path. The output folder stays,
   * whatever a stored {@code --config} says.
   */
  public Settings under(Settings given, Path path, Option.Language language) {
    boolean isOtherFile = !Files.isDirectory(path) && !kept.hasPath(path, out);
    return kept.notReplacedBy(RunRecord.of(out, path, given, List.of()))
        .settings(
            out,
            it ->
                RunRecord.isCommitted(it)
                    && it.isFor(language)
                    && !(isOtherFile && OF_BUILD.contains(it.option())))
        .followedBy(given)
        .overriddenBy(new Settings(List.of(new Setting(Options.OUT, out.toString()))));
  }

  /** By function, the options that earlier runs were given together with its name. */
  public Map<String, Settings> byFunction() {
    return kept.settingsByFunction(out);
  }

  /**
   * Stops a run that lacks a stored option.
   *
   * @param all the options of the run, from all layers
   */
  public void requireUsable(Settings all, Path path) {
    for (String name : kept.options().keySet()) {
      if (Options.named(name).isEmpty()) {
        throw unusable(
            "--" + name + ", which this Farkas does not know", "use a newer Farkas", name);
      }
    }
    for (Setting command : kept.settings(out, RunRecord::isCommand).entries()) {
      Option<?> option = command.option();
      boolean isNeeded =
          option.equals(Options.BUILD) ? Files.isDirectory(path) : all.get(Options.EXISTING);
      if (isNeeded && !all.has(option)) {
        throw unusable(
            "a command for %s, and Farkas runs no command from that folder".formatted(option),
            "give %s again, put it in farkas.yaml".formatted(option),
            option.name());
      }
    }
  }

  private DiagnosticException unusable(String what, String remedy, String name) {
    return DiagnosticException.user(
        "stored-option",
        Printable.line("the suites in %s were generated with %s".formatted(out, what)),
        Printable.line("%s, or run farkas generate with --forget %s".formatted(remedy, name)));
  }

  /**
   * Tells the user which stored options a run applies.
   *
   * @param given the command line alone
   * @param run with the stored options
   * @param flags the stored flags for clang, if the run uses them
   */
  public void announce(
      Settings given, RunConfiguration run, List<String> flags, Consumer<String> notes) {
    Settings applied =
        run.given().filter(it -> RunRecord.isCommitted(it) && !given.entries().contains(it));
    List<String> arguments =
        Stream.concat(
                applied.entries().stream().map(RunRecord::argument),
                flags.isEmpty()
                    ? Stream.empty()
                    : Stream.concat(Stream.of("--"), flags.stream().map(Shell::word)))
            .toList();
    if (!arguments.isEmpty()) {
      notes.accept(
          Printable.line(
              "using the options stored in %s: %s".formatted(out, String.join(" ", arguments))));
    }
    List<String> named = run.given().all(Options.FUNCTION);
    byFunction()
        .forEach(
            (function, own) -> {
              List<String> words =
                  own.overriddenBy(given).entries().stream()
                      .filter(it -> !given.entries().contains(it))
                      .map(RunRecord::argument)
                      .toList();
              if (!words.isEmpty() && (named.isEmpty() || named.contains(function))) {
                notes.accept(
                    Printable.line(
                        "using the options stored in %s for %s: %s"
                            .formatted(out, function, String.join(" ", words))));
              }
            });
    List<Setting> remaining = run.top().overriddenBy(applied).entries();
    run.top().entries().stream()
        .filter(it -> !remaining.contains(it))
        .filter(
            it -> applied.of(it.option()).stream().noneMatch(own -> own.text().equals(it.text())))
        .map(it -> it.option().name())
        .distinct()
        .forEach(
            name ->
                notes.accept(
                    ("warning: the stored --%1$s overrides %1$s in farkas.yaml; farkas generate"
                            + " --forget %1$s removes it")
                        .formatted(name)));
  }
}
