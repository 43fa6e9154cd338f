package org.farkas.emit.frameworks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.emit.SuiteStyle;
import org.farkas.emit.SuiteTests;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.HelperText;
import org.farkas.emit.syntax.OwnNames;

/** A framework that suites can be written for. */
public abstract sealed class TestFramework implements SuiteFormat, SuiteStyle
    permits Cmocka, Check, Unity, CppStyle {
  /** All of them, in the order in which they are listed. */
  public static final List<TestFramework> ALL =
      List.of(
          new Cmocka(),
          new Check(),
          new Unity(),
          new GoogleTest(),
          new CppUTest(),
          new CatchStyle("Catch2", "catch2/catch.hpp", "catch2"),
          new CatchStyle("doctest", "doctest/doctest.h", "doctest-dev"));

  /** What is taken from the library to run tests in processes. */
  static final Set<String> PROCESSES =
      Set.of("fork", "waitpid", "alarm", "exit", "mmap", "setenv", "atexit", "_exit");

  private final String name;
  private final String title;
  private final String packageName;
  private final String header;
  private final String debianPackage;

  /** The packages are empty for a framework that is distributed as source. */
  TestFramework(
      String name, String title, String packageName, String header, String debianPackage) {
    this.name = name;
    this.title = title;
    this.packageName = packageName;
    this.header = header;
    this.debianPackage = debianPackage;
  }

  public static Optional<TestFramework> named(String name) {
    return ALL.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  @Override
  public final String name() {
    return name;
  }

  /** As its authors write it. */
  public final String title() {
    return title;
  }

  /** Its name for pkg-config, if it has one. */
  public final Optional<String> packageName() {
    return packageName.isEmpty() ? Optional.empty() : Optional.of(packageName);
  }

  /** A header that is there if the framework is, with its folder. */
  public final String header() {
    return header;
  }

  /** What Debian calls its package, if it has one. */
  public final Optional<String> debianPackage() {
    return debianPackage.isEmpty() ? Optional.empty() : Optional.of(debianPackage);
  }

  /** How a machine comes to have it. */
  public final String howToGet() {
    return debianPackage()
        .map(each -> "Debian: apt install " + each)
        .orElse(
            "it is distributed as source: give the folder of its %s with -- -I"
                .formatted(header()));
  }

  /** Whether its runner is a C++ file. */
  public boolean cpp() {
    return false;
  }

  /** What a program says in which so many tests were run, and all of them passed. */
  public abstract Pattern allPassed(int tests);

  @Override
  public String beforeExpectations(SuiteTests suite) {
    return String.join(
        "\n",
        suite.processes(PROCESSES).stripTrailing() + "\n",
        shared("library.c"),
        read(name + "/include.c").map(each -> each + "\n").orElse("") + shared("message.c"),
        own("fail.c", suite));
  }

  @Override
  public Optional<String> helper(String resource) {
    return read(name + "/" + resource);
  }

  /** A text that several frameworks have. */
  static String shared(String resource) {
    return HelperText.read(TestFramework.class, resource);
  }

  /** A text of this framework, filled with what the suite is called. */
  final String own(String resource, SuiteTests suite) {
    return HelperText.filled(
        shared(folderOf(resource) + "/" + resource),
        Map.of("suite", suite.name(), "group", suite.request().unit(), "fixture", fixture(suite)));
  }

  /** How a test is run in a process of its own: text of this framework around what all share. */
  final String process(SuiteTests suite, String ending) {
    return own("child" + ending, suite)
        + Helper.read("progress.c")
        + "\n"
        + shared("process.c")
        + own("expect_end" + ending, suite);
  }

  /** A C++ class for the tests of a suite. */
  static String fixture(SuiteTests suite) {
    return suite.request().unit() + "Test";
  }

  /** The folder of one of its templates. */
  String folderOf(String resource) {
    return name;
  }

  /** A line that names things of the emitted file. */
  static String marked(String line) {
    return OwnNames.markAll(line);
  }

  private static Optional<String> read(String resource) {
    return HelperText.find(TestFramework.class, resource);
  }
}
