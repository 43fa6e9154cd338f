package org.farkas.app.diff.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.diff.BuildInputs;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.Versions;
import org.farkas.app.project.buildsystem.BuildDescription;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.NotModelled;
import org.farkas.frontend.clang.driver.ReplacedFlags;
import org.farkas.report.DiffReport.Place;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The changes that Farkas cannot compile: build scripts, assembly, generated sources and data. */
@NullMarked
final class BuildChanges {
  private static final Pattern OF_CMAKE =
      Pattern.compile("CMakeLists\\.txt|CMakePresets\\.json|.*\\.cmake");
  private static final Pattern OF_MESON =
      Pattern.compile("meson(\\.build|\\.options|_options\\.txt)|.*\\.wrap");
  private static final Pattern OF_MAKE =
      Pattern.compile("(GNUm|[Mm])akefile(\\.(am|in))?|configure(\\.(ac|in))?|.*\\.(mk|m4)");
  private static final Pattern OF_ANY = Pattern.compile(OF_CMAKE + "|" + OF_MESON + "|" + OF_MAKE);

  /** A macro may hold the directive. */
  private static final Pattern OPEN_MP = Pattern.compile("\\bomp\\s");

  private final DiffJob job;
  private final Map<Place, String> reasons = new LinkedHashMap<>();

  BuildChanges(DiffJob job, ProjectVersion before, ProjectVersion after, AffectedFiles files) {
    this.job = job;
    BuildDescription was = before.project.build();
    BuildDescription now = after.project.build();
    BuildInputs inputs =
        new BuildInputs(
            job,
            it -> !after.project.isProduct(it),
            switch (now.origin()) {
              case CMAKE -> OF_CMAKE;
              case MESON -> OF_MESON;
              case RECORDED, DATABASE, COMPONENT, NO_BUILD, TURNED_OFF -> OF_ANY;
            });
    // The flags and the targets then show all that a script does.
    boolean described =
        Stream.of(was, now)
            .allMatch(
                it ->
                    !it.products().isEmpty()
                        && !it.products().toString().contains(BuildDescription.NOT_GENERATED));
    inputs
        .among(
            job.changed.stream()
                .filter(
                    it ->
                        !job.hasRead(it)
                            && !FileKind.SOURCE.has(it)
                            && !FileKind.isIncluded(it.toString()))
                .toList())
        .stream()
        .filter(it -> !(described && inputs.isScript(it)))
        .forEach(it -> add(it, BuildInputs.REASON));
    files.unreadable.forEach(it -> add(it, "the build links it, and Farkas cannot compile it"));
    compareTargets(was.products(), now.products(), after);
    compareFlags(was, now, after);
    files.touched.stream()
        .filter(
            file ->
                Stream.of(before, after)
                    .flatMap(it -> it.code(List.of(file)).stream())
                    .anyMatch(BuildChanges::losesDirectives))
        .forEach(it -> add(it, "it is compared without its OpenMP directives"));
  }

  private static boolean losesDirectives(FileCode code) {
    return ReplacedFlags.of(code.input().flags()).openMp()
        && code.bitcode().files().stream()
            .map(it -> ProjectFiles.text(it, StandardCharsets.ISO_8859_1))
            .anyMatch(OPEN_MP.asPredicate());
  }

  private void compareTargets(
      Map<String, String> was, Map<String, String> now, ProjectVersion after) {
    was.forEach(
        (key, text) -> {
          String[] parts = key.split(BuildDescription.COMPILES, -1);
          // The functions of a file that leaves the whole build are compared or removed.
          if (!text.equals(now.get(key))
              && (parts.length == 1
                  || after.sources.keySet().stream().anyMatch(it -> it.endsWith(parts[1])))) {
            reasons.put(
                job.place("(target %s)".formatted(parts[0]), job.root.resolve("CMakeLists.txt"), 0),
                "it links other files, libraries or generated code, or with other options");
          }
        });
  }

  /** Only the first configuration of a file is compiled, and without the flags that clang lacks. */
  private void compareFlags(BuildDescription was, BuildDescription now, ProjectVersion after) {
    if (job.changed.stream().allMatch(Versions::isSource)) {
      return;
    }
    Map<Path, List<List<String>>> olds = flags(was);
    flags(now)
        .forEach(
            (file, news) -> {
              List<List<String>> old = olds.getOrDefault(file, news);
              if (after.inScope.contains(file) && !old.equals(news)) {
                if (!NotModelled.unknownFlags(old.getFirst())
                        .equals(NotModelled.unknownFlags(news.getFirst()))
                    || !replaced(file, old.getFirst()).equals(replaced(file, news.getFirst()))) {
                  add(file, "a flag that Farkas does not model has changed");
                } else if (old.size() > 1
                    && !(differences(old).equals(differences(news))
                        && after.project.otherConfigurations(after.source(file)).isEmpty())) {
                  add(file, "the flags of another configuration have changed");
                }
              }
            });
  }

  private static ReplacedFlags replaced(Path file, List<String> flags) {
    ReplacedFlags common = ReplacedFlags.of(flags);
    return Language.of(file) == Language.CPP ? common.forCpp(flags) : common;
  }

  private static List<List<String>> differences(List<List<String>> all) {
    return all.stream()
        .map(
            flags ->
                flags.stream()
                    .filter(flag -> !all.stream().allMatch(it -> it.contains(flag)))
                    .toList())
        .toList();
  }

  private Map<Path, List<List<String>>> flags(BuildDescription build) {
    Map<Path, List<List<String>>> all = new TreeMap<>();
    build.compilations().stream()
        .filter(it -> it.target().isProduct())
        .forEach(
            it ->
                all.computeIfAbsent(job.versions.current(it.file()), _ -> new ArrayList<>())
                    .add(
                        new ModuleSource("", it.file(), it.flags())
                            .validFlags().stream().map(job.versions::shown).toList()));
    return all;
  }

  private void add(Path file, String reason) {
    reasons.put(job.place(DiffJob.FILE, file, 0), reason);
  }

  /** A changed file that may define a function for the linker. */
  Optional<String> unread() {
    return reasons.keySet().stream().map(Place::file).findFirst();
  }

  /** If the user has chosen some files, the others only prevent proofs. */
  void report(boolean wholeProject) {
    reasons.forEach(
        (place, reason) -> {
          Path file = job.root.resolve(place.file()).normalize();
          if (wholeProject || job.hasRead(file)) {
            job.leaveOpen(place.name(), file, 0, reason);
          }
        });
  }
}
