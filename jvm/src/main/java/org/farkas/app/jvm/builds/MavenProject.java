package org.farkas.app.jvm.builds;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Reachable;
import org.jspecify.annotations.NullMarked;

/** Has Maven compile a project and name its folders and dependencies. */
@NullMarked
public final class MavenProject {
  static final String POM = "pom.xml";

  private static final Pattern TOOLCHAIN =
      Pattern.compile("Toolchain in maven-compiler-plugin: JDK\\[(.+)]");
  private static final Pattern OWN_JDK = Pattern.compile("(?m)^Java version: .*, runtime: (.+)");

  private MavenProject() {}

  /** Whether this version of Surefire runs the tests of JUnit 5 and 6: 2.22 is the first. */
  public static boolean runsJunitPlatform(String surefireVersion) {
    return !surefireVersion.matches("2\\.(1?\\d|2[01])(\\D.*)?");
  }

  /** Whether two POMs differ only in descriptions, and in how the tests are built and run. */
  public static boolean buildAlike(Path one, Path other) {
    return !product(one).isEmpty() && product(one).equals(product(other));
  }

  private static List<Pom> product(Path file) {
    return Pom.read(file).stream()
        .map(
            pom ->
                pom.without(
                    it ->
                        it.text("scope").equals("test")
                            || it.text("artifactId")
                                .matches(
                                    "maven-(surefire|failsafe|javadoc|site)-plugin|jacoco-maven-plugin")))
        .flatMap(it -> it.children().stream())
        .filter(
            it ->
                !it.name()
                    .matches(
                        "name|description|url|inceptionYear|organization|licenses|developers|contributors|mailingLists|scm|(issue|ci|distribution)Management|reporting"))
        .toList();
  }

  static JavaBuild build(ModuleFolder folder, BuildRun run) {
    Path pom = ProjectFiles.real(folder.path()).resolve(POM);
    Path root = reactorOf(pom);
    Path effective = run.scratch().resolve("effective-pom.xml");
    Path classPaths = run.scratch().resolve("class-paths");
    List<String> command =
        new ArrayList<>(
            List.of(
                "-B",
                "-V",
                "test-compile",
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                "org.apache.maven.plugins:maven-help-plugin:3.5.1:effective-pom",
                "-DincludeScope=test",
                "-Doutput=" + effective));
    FormatChecks.mavenSkips().forEach(command::add);
    boolean whole = root.resolve(POM).equals(pom);
    Set<Path> chosen = tree(pom, true);
    command.addAll(selection(pom, root));
    MavenRun built =
        MavenRun.of(
            folder,
            run,
            command,
            "-Dmdep.outputFile=" + classPaths.resolve(MavenModules.CLASS_PATH_FILE));
    Set<String> names =
        chosen.stream()
            .flatMap(each -> Pom.read(each).stream())
            .map(each -> each.text("artifactId"))
            .collect(Collectors.toSet());
    List<Pom> poms =
        Pom.read(effective).stream()
            .filter(each -> whole || names.contains(each.text("artifactId")))
            .toList();
    if (poms.isEmpty()) {
      throw DiagnosticException.user(
          "maven-failed",
          "Maven does not name the modules of " + folder.path(),
          "make 'mvn help:effective-pom -Doutput=FILE' write that file there");
    }
    MavenModules modules = new MavenModules(folder, poms, classPaths, jdk(built.output()));
    return new JavaBuild(
        BuildTool.MAVEN,
        modules.modules(),
        modules.untested(),
        FormatChecks.ofMaven(
            poms.stream()
                .flatMap(each -> each.all("build/plugins/plugin"))
                .map(each -> each.text("groupId") + ":" + each.text("artifactId"))
                .toList()),
        tests(built.program(), folder, run.environment()));
  }

  /** The command that tests the module in a folder. */
  public static TestCommand tests(
      List<String> program, ModuleFolder folder, Map<String, String> environment) {
    Path root = folder.root();
    List<String> words = new ArrayList<>(program);
    words.addAll(List.of("-B", "--fail-never", "test"));
    words.addAll(selection(ProjectFiles.real(folder.path()).resolve(POM), root));
    return new TestCommand(root, words, environment);
  }

  /** Only Maven knows which profiles are active, and it refuses a module that it does not build. */
  private static List<String> selection(Path pom, Path root) {
    Set<Path> chosen = tree(pom, true);
    Stream<String> names = chosen.stream().map(each -> root.relativize(each).toString());
    return root.resolve(POM).equals(pom) || !chosen.equals(tree(pom, false))
        ? List.of()
        : List.of("-am", "-pl", names.collect(Collectors.joining(",")));
  }

  private static Optional<Path> jdk(String output) {
    return Stream.of(TOOLCHAIN, OWN_JDK)
        .flatMap(each -> each.matcher(output).results())
        .map(each -> Path.of(each.group(1).strip()))
        .findFirst();
  }

  /** The outermost folder whose build includes a module. */
  static Path reactorOf(Path pom) {
    return ProjectFiles.upwards(pom.resolveSibling(""))
        .filter(each -> tree(each.resolve(POM), false).contains(pom))
        .toList()
        .getLast();
  }

  /** A POM and those of its modules at any depth, in real folders. */
  private static Set<Path> tree(Path pom, boolean withProfiles) {
    return Reachable.fromAll(
        List.of(pom),
        file ->
            Pom.read(file).stream()
                .flatMap(
                    each ->
                        Stream.concat(
                            Stream.of(each),
                            each.all("profiles/profile").filter(_ -> withProfiles)))
                .flatMap(each -> each.modules(file))
                .map(ProjectFiles::real));
  }
}
