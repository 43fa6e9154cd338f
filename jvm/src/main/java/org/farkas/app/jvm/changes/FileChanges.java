package org.farkas.app.jvm.changes;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.BuildInputs;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.jvm.builds.MavenProject;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a row to each changed resource, library and build script, and to sources without a compared
 * class.
 *
 * @param chosen says whether a file of the work tree is in the scope
 */
@NullMarked
public record FileChanges(DiffJob job, Predicate<Path> chosen) {
  private static final Pattern SCRIPTS =
      Pattern.compile(
          "pom\\.xml|(maven|jvm|lombok)\\.config|.*\\.gradle(\\.kts)?|gradle\\.(properties|lockfile)|.*\\.versions\\.toml");
  private static final Pattern NOT_BUILT =
      Pattern.compile(
          "(.*/)?src/(\\w*[tT]est\\w*|it|jmh|site|changes|docs?|main/javadoc)/.*|(docs?|tests?)/.*|.*/(doc-files/.*|(package|overview)\\.html)");
  private static final Pattern PACKAGED =
      Pattern.compile(
          "(.*/)?(src/main/|buildSrc/|META-INF/).*|.*(module|package)-info\\.java|.*\\.jar(?<!-wrapper\\.jar)");

  /**
   * Call it after the classes have their rows.
   *
   * @param folders the class folders of both versions, which show what the build copies
   * @param untested the sources of the build whose classes are not compared
   */
  public void report(Collection<Path> folders, Set<Path> untested) {
    Set<Path> copied =
        folders.stream()
            .flatMap(folder -> ProjectFiles.below(folder, "").stream().map(folder::relativize))
            .collect(Collectors.toSet());
    Predicate<Path> ignored =
        it -> NOT_BUILT.matcher(job.root.relativize(it).toString()).matches() || !chosen.test(it);
    List<Path> others = new ArrayList<>();
    for (Path file : job.changed) {
      Path old = job.versions.old(file);
      if (ignored.test(file)
          || (job.hasRead(file) && !untested.contains(file))
          || BuildInputs.code(file).equals(BuildInputs.code(old))
          || (file.endsWith("pom.xml") && MavenProject.buildAlike(file, old))
          || (file.endsWith("package-info.java")
              && Stream.of(file, old).noneMatch(it -> BuildInputs.code(it).contains("@")))) {
        continue;
      }
      if (untested.contains(file)
          || (file.startsWith(job.root)
              && (PACKAGED.matcher(job.root.relativize(file).toString()).matches()
                  || copied.stream().anyMatch(file::endsWith)))) {
        job.leaveOpen(
            DiffJob.FILE, file, 0, "it is part of the product, and Farkas does not compare it");
      } else if (!file.toString().endsWith(".java")) {
        others.add(file);
      }
    }
    new BuildInputs(job, ignored, SCRIPTS)
        .among(others)
        .forEach(it -> job.leaveOpen(DiffJob.FILE, it, 0, BuildInputs.REASON));
  }
}
