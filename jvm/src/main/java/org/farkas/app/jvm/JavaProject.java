package org.farkas.app.jvm;

import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.existing.ClassGap;
import org.farkas.app.jvm.existing.MeasuredClass;
import org.farkas.app.jvm.existing.ProjectTests;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.criteria.catalog.ExceptionsCriterion;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.Version;
import org.farkas.job.existing.Measurement;
import org.farkas.job.options.Samples;
import org.farkas.job.options.Values;
import org.farkas.job.output.ConflictMarkers;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.jvm.agent.SideEffect;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.report.ModuleReport;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The classes of a Maven or Gradle project, a folder or a jar, as a project run. A {@linkplain
 * JavaInput#isFiltered filtered} run has only some of them, and leaves the others alone.
 */
@NullMarked
final class JavaProject implements Project {

  /** What it takes to read a class and to try its suite in warm JVMs. */
  private static final long FIXED_MILLIS = 800;

  private final JavaCode code;
  private final FileFilter filter;
  private final JavaOptions options;
  private final ProjectOptions project;
  private final UserInterface user;

  /** The classes that the filter takes. */
  final List<JavaCode.Entry> chosen;

  private List<String> failingSuites = List.of();

  /** Whether existing tests have refuted a stored proof. One thread opens the modules. */
  private ExitStatus proofs = ExitStatus.DECIDED;

  private final ClassFingerprint fingerprints = new ClassFingerprint();
  private List<Module> modules = List.of();
  private Optional<Installation> installation = Optional.empty();
  private Budget whole = Budget.ofMillis(0);
  private @Nullable List<ModuleReport.Change> orphans;
  private Optional<ProjectTests> tests = Optional.empty();

  JavaProject(
      JavaCode code,
      FileFilter filter,
      JavaOptions options,
      ProjectOptions project,
      UserInterface user) {
    this.code = code;
    this.filter = filter;
    this.options = options;
    this.project = project;
    this.user = user;
    this.chosen = choose();
  }

  ProjectJob.Outcome run(Budget whole, Optional<Installation> installation) {
    this.whole = whole;
    this.installation = installation;
    ConflictMarkers.requireNone(options.out());
    if (project.writesSuites()) {
      new OrphanedSuites(code, options).follow(chosen, user::note);
    }

    ProjectOptions left =
        project.after(
            whole.elapsedMillis() * (1 + installation.map(Installation::builds).orElse(0)),
            user::note);
    tests = project.existing().map(_ -> measure(whole));

    ProjectJob.Outcome outcome = new ProjectJob(this, left, user, whole).run();
    return new ProjectJob.Outcome(outcome.report(), outcome.status().and(proofs));
  }

  private ProjectTests measure(Budget whole) {
    JavaBuild build =
        code.build()
            .orElseThrow(
                () ->
                    Values.bad(
                        "existing Java tests are measured only in a Maven or Gradle project",
                        "name the folder with pom.xml or build.gradle"));
    List<MeasuredClass> classes =
        chosen.stream()
            .map(
                it ->
                    new MeasuredClass(
                        it.name(),
                        it.classPath(),
                        ProjectFiles.real(code.root().resolve(code.fromRoot(it.source()))),
                        () -> OpenClass.read(it, code.sourceOf(it), options.criterion())))
            .toList();
    return new ProjectTests(build, classes, project, options.criterion(), user, whole);
  }

  @Override
  public Optional<Measurement> measurement() {
    return tests.map(ProjectTests::measurement);
  }

  /**
   * Whether each class gets a detailed summary. That of a campaign's task stays on its executor.
   */
  boolean showsDetails() {
    return isFiltered() && project.writesSuites() && project.cluster().isEmpty();
  }

  /** What the user names is tested even if the globs, which may be stored ones, leave it out. */
  private List<JavaCode.Entry> choose() {
    List<JavaCode.Entry> taken =
        code.classes().stream()
            .filter(each -> isChosen(code.fromRoot(each.source()), each.name()))
            .toList();
    if (isFiltered()) {
      return taken.isEmpty() || !code.input().classNames().isEmpty() ? code.classes() : taken;
    }
    if (taken.isEmpty()) {
      throw DiagnosticException.user(
          "no-sources",
          "--include and --exclude leave no class to test",
          "they match source files and class names, such as com/acme/** or com.acme.A*");
    }
    filter
        .unusedIncludes(
            code.classes().stream()
                .flatMap(each -> names(code.fromRoot(each.source()), each.name()).stream())
                .toList())
        .forEach(user::note);
    return taken;
  }

  @Override
  public List<Source> modules() {
    if (modules.isEmpty()) {
      modules =
          chosen.stream()
              .map(
                  it ->
                      new JavaCode.Entry(
                          it.name(),
                          it.classPath(),
                          code.fromRoot(it.source()),
                          it.methods(),
                          it.platform()))
              .map(Module::new)
              .toList();
    }
    return List.copyOf(modules);
  }

  @Override
  public List<Done> confirmed(List<Done> done) {
    List<Done> confirmed = triedAndInstalled(done);
    if (showsDetails()) {
      modules.forEach(it -> it.run.showDetails());
    }
    return confirmed;
  }

  private List<Done> triedAndInstalled(List<Done> done) {
    if (project.onlyMeasures() || whole.cancelled()) {
      return done;
    }
    List<Optional<ProjectClass>> all =
        IntStream.range(0, done.size())
            .mapToObj(
                i ->
                    done.get(i)
                        .report()
                        .map(
                            it ->
                                new ProjectClass(
                                    Objects.requireNonNull(modules.get(i).origin),
                                    it,
                                    project,
                                    user,
                                    whole)))
            .toList();
    List<ProjectClass> classes = all.stream().flatMap(Optional::stream).toList();
    // The only suite of a filtered run has had its trial, and there is none to run it with.
    boolean isAlone = isFiltered() && classes.size() == 1 && installation.isEmpty();
    Map<String, Set<SideEffect>> effects =
        FinalTrial.run(
            isAlone ? List.of() : classes,
            each -> installation.filter(it -> it.needsEffects(each)).isPresent(),
            user,
            FinalTrial.budget(project, whole));
    if (installation.isPresent()) {
      installation.get().run(classes, effects, orphanedTests(), whole);
    } else if (options.install()) {
      classes.forEach(
          it ->
              code.moduleOf(it.entry())
                  .ifPresent(module -> Installation.discountMissing(it, new TestFolder(module))));
    }
    failingSuites =
        classes.stream()
            .filter(ProjectClass::isFailing)
            .map(it -> it.report().file())
            .distinct()
            .toList();
    return IntStream.range(0, done.size())
        .mapToObj(i -> new Done(all.get(i).map(ProjectClass::report), done.get(i).status()))
        .toList();
  }

  @Override
  public List<String> failingSuites() {
    return failingSuites;
  }

  @Override
  public boolean isFiltered() {
    return code.input().isFiltered();
  }

  /** A suite costs much time however small its class is, so a short budget goes to large ones. */
  @Override
  public Comparator<Source> runOrder() {
    return project.totalMillis().isEmpty()
        ? Project.super.runOrder()
        : Comparator.<Source, Boolean>comparing(
                it -> it instanceof Module own && own.entry.isGenerated())
            .thenComparingLong(it -> -it.weight());
  }

  @Override
  public List<Untested> untested() {
    List<Untested> untested = new ArrayList<>();
    code.untested()
        .forEach(
            (source, reason) -> {
              Path file = code.fromRoot(source);
              String name = file.toString().replaceAll("^(.*/)?src/(main/java/)?|\\.java$", "");
              if (isChosen(file, name.replace('/', '.'))) {
                untested.add(Untested.ofFile(file.toString(), reason));
              }
            });
    return untested;
  }

  @Override
  public List<ModuleReport.Change> orphanedTests() {
    if (orphans == null) {
      orphans =
          project.onlyMeasures()
              ? List.of()
              : new OrphanedSuites(code, options).deleteAccepted(project, user::note);
    }
    return orphans;
  }

  /** What a glob may match: the file, the qualified or simple name, or the package's folders. */
  private static List<Path> names(Path file, String className) {
    return List.of(
        file,
        Path.of(className),
        Path.of(className.substring(className.lastIndexOf('.') + 1)),
        Path.of(className.replace('.', '/') + ".java"));
  }

  private boolean isChosen(Path file, String className) {
    return isChosen(filter, file, className);
  }

  static boolean isChosen(FileFilter filter, Path file, String className) {
    List<Path> names = names(file, className);
    return names.stream().anyMatch(filter::takes) && names.stream().noneMatch(filter::excludes);
  }

  @Override
  public Path root() {
    return code.root();
  }

  @Override
  public String portable(String message) {
    return message.replace(code.root().toAbsolutePath().normalize() + "/", "");
  }

  /** A check runs the tests even if nothing has changed. */
  private boolean passes(OpenClass subject, ClassFiles files) {
    return subject.check(files, user::note).changes().isEmpty();
  }

  private final class Module implements Source {
    private final JavaCode.Entry entry;
    private final ClassRun run;
    private final long weight;

    private ProjectClass.@Nullable Origin origin;

    /** The final trial needs the class again, but a large project must not fill the heap. */
    private SoftReference<@Nullable OpenClass> opened = new SoftReference<>(null);

    Module(JavaCode.Entry entry) {
      this.entry = entry;
      this.weight = entry.weight();

      this.run = new ClassRun(code, entry, options, project, user);
    }

    @Override
    public String file() {
      return entry.source().toString();
    }

    @Override
    public long weight() {
      return weight;
    }

    @Override
    public long compileMillis() {
      return entry.isMinor() ? 0 : FIXED_MILLIS;
    }

    /** Committed tests always run. */
    @Override
    public boolean mayWait() {
      return !Files.exists(options.out().resolve(entry.name()))
          && code.moduleOf(entry)
              .filter(it -> Files.exists(new TestFolder(it).file(entry.name())))
              .isEmpty();
    }

    private OpenClass subject() {
      OpenClass subject = opened.get();
      if (subject == null) {
        subject = tests.map(run::open).orElseGet(run::open);
        opened = new SoftReference<>(subject);
      }
      return subject;
    }

    @Override
    public Opened open() {
      Optional<OpenClass> measured = tests.map(_ -> subject());
      Path folder = options.out().resolve(entry.name());
      measured.ifPresent(each -> proofs = proofs.and(RefutedProofs.report(each, folder, user)));
      if (project.onlyMeasures()) {
        return file -> file.call(Rank.SWEEP, () -> run.measure(measured.orElseThrow(), file));
      }
      TestPlatform platform = entry.platform(options.framework());
      String settings =
          List.of(
                      Version.text(),
                      // Results with one exceptional exit for each method cannot be reused.
                      options
                          .criterion()
                          .name()
                          .replace(ExceptionsCriterion.NAME, "exceptions/branch"),
                      options.strategy().toString(),
                      options.work() + (options.assertsAllCalls() ? " all calls" : ""),
                      project.totalMillis(),
                      entry.source(),
                      platform.junit(),
                      platform.jdk().release())
                  .toString()
              + (platform.settings().properties().isEmpty() ? "" : platform.settings().properties())
              + (platform.settings().environment().isEmpty()
                  ? ""
                  : platform.settings().environment())
              + (options.allowsEffects() ? " effects" : "")
              + (options.fixtures().isEmpty() ? "" : options.fixtures())
              + options.samples().map(Samples::hash).orElse("")
              + measured.flatMap(OpenClass::gap).map(ClassGap::fingerprint).orElse("");
      String fingerprint = fingerprints.of(entry, settings);
      Optional<ClassRun.State> before = run.stored();
      ClassFiles files = run.committed();
      if (project.policy().skips(entry.name(), !files.sources().isEmpty())) {
        return _ -> new Done(Optional.empty(), ExitStatus.DECIDED);
      }
      origin =
          new ProjectClass.Origin(
              entry,
              run,
              this::subject,
              fingerprint,
              Set.copyOf(files.text(false).tests()),
              files.team().deleted());
      // A class that the user names is always searched for what its suite misses.
      boolean sameCode =
          !(isFiltered() && project.writesSuites())
              && Stream.of(false, project.policy().checks())
                  .map(it -> run.withCommitted(fingerprint, files, it))
                  .anyMatch(it -> before.map(ClassRun.State::fingerprint).equals(Optional.of(it)));
      // Any other class is first read where it runs, which may be another machine.
      Optional<OpenClass> subject =
          measured.or(() -> sameCode ? Optional.of(subject()) : Optional.empty());
      if (sameCode
          && !project.policy().revises()
          && !project.force()
          && (!project.policy().checks()
              || files.sources().isEmpty()
              || passes(subject.orElseThrow(), files))
          && !run.hasUncheckedProofs()
          && before.orElseThrow().hash().equals(run.hash(subject.orElseThrow()))) {
        return _ ->
            new Done(Optional.of(before.orElseThrow().report().reused()), ExitStatus.DECIDED);
      }
      return new Portable() {
        @Override
        public Done run(QueuedFile file) {
          return run.run(Module.this::subject, fingerprint, sameCode, file);
        }

        @Override
        public Parcel pack() {
          files.outputs().forEach(new OutputFolder(folder, "", true)::store);
          return ClassTask.pack(code, entry, fingerprint, sameCode);
        }
      };
    }
  }
}
