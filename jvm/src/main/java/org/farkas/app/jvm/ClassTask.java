package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectOptions;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Jdk;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.run.TestSettings;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * A Java class as a task of a campaign. The driver has built it, so executors need no build tool.
 *
 * @param path the project on the driver; empty if the class came from the class path
 * @param root the folder on the driver from which {@code source} starts
 * @param classNames those of {@code --class}
 * @param given the class path that the user gave, which is only recorded
 * @param classPath on the driver, with all dependencies
 * @param sameCode whether its stored suite was made for this code
 */
@NullMarked
public record ClassTask(
    String path,
    String root,
    List<String> classNames,
    List<String> given,
    String name,
    List<String> classPath,
    String source,
    int methods,
    JUnit framework,
    int jdkRelease,
    TestSettings settings,
    String fingerprint,
    boolean sameCode) {

  static Parcel pack(JavaCode code, JavaCode.Entry entry, String fingerprint, boolean sameCode) {
    List<Path> classPath = entry.classPath().entries().stream().map(ProjectFiles::real).toList();
    ClassTask task =
        new ClassTask(
            code.input().path().map(ClassTask::recorded).orElse(""),
            recorded(code.root()),
            code.input().classNames(),
            code.input().classPath().stream().map(ClassTask::recorded).toList(),
            entry.name(),
            classPath.stream().map(Path::toString).toList(),
            entry.source().toString(),
            entry.methods(),
            entry.platform().junit(),
            entry.platform().jdk().release(),
            entry.platform().settings(),
            fingerprint,
            sameCode);
    Set<Path> sent = new TreeSet<>(classPath);
    Stream.of(code.root().resolve(entry.source()), code.ownTests(entry.source()))
        .map(ProjectFiles::real)
        .forEach(sent::add);
    sent.removeIf(Predicate.not(Files::exists));
    return new Parcel(
        task,
        entry.name(),
        entry.weight(),
        sent,
        Set.of(),
        List.of(),
        json ->
            new Project.Done(
                Optional.of(RecordJson.parse(json, ModuleReport.class)), ExitStatus.DECIDED));
  }

  private static String recorded(Path path) {
    return StoredClass.fromHome(path).orElseGet(() -> ProjectFiles.real(path).toString());
  }

  /** Runs the class on an executor. */
  public Record run(TaskPlace place, ProjectOptions project, JavaOptions options) {
    Function<String, Path> here =
        each ->
            each.startsWith("~/") ? StoredClass.HOME.resolve(each.substring(2)) : place.of(each);
    JavaInput input =
        new JavaInput(
            Optional.of(path).filter(it -> !it.isEmpty()).map(here),
            classNames,
            given.stream().map(here).toList());
    JavaCode.Entry entry =
        new JavaCode.Entry(
            name,
            new ClassPath(classPath.stream().map(place::of).toList()),
            Path.of(source),
            methods,
            new TestPlatform(framework, Jdk.find(jdkRelease), settings));
    try (JavaCode code = new JavaCode(input, here.apply(root), entry)) {
      ClassRun run = new ClassRun(code, entry, options, project, place.user());
      return run.run(run::open, fingerprint, sameCode, place.file(project)).report().orElseThrow();
    }
  }
}
