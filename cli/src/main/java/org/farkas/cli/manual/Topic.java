package org.farkas.cli.manual;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A section of the man page and of the reference that belongs to no single command. */
@NullMarked
public record Topic(String title, String text, List<Entry> entries) {
  /** A name and its explanation. */
  public record Entry(String term, String text) {}

  public static final Topic CRITERIA =
      new Topic(
          "Criteria",
          "The values of --criterion are:",
          List.of(
              new Entry(
                  "C/C++",
                  "mcdc, mcdc-unique-cause, statement, branch, condition, condition-decision,"
                      + " multiple-condition, values, unconstrained-edges, mutation"),
              new Entry(
                  "C",
                  "boundary, all-defs, all-uses, all-c-uses, all-p-uses, all-c-uses-some-p-uses,"
                      + " all-p-uses-some-c-uses, all-du-paths, all-du-paths=N (1 to 3); or alone:"
                      + " paths, k-paths=K"),
              new Entry("Java", "branch, mcdc, condition, exceptions, mutation")));

  private static final Topic ENVIRONMENT =
      new Topic(
          "Environment variables",
          "Farkas reads these variables.",
          List.of(
              new Entry(
                  "FARKAS_CACHE",
                  "The cache folder (default: $XDG_CACHE_HOME/farkas, or ~/.cache/farkas)."),
              new Entry(
                  "FARKAS_JAVA_OPTS",
                  "Options for the JVM of Farkas, such as -Xmx8g or -Djava.io.tmpdir=DIR."),
              new Entry("FARKAS_SPARK_HOME", "The folder with farkas-spark.jar and its jars."),
              new Entry(
                  "FARKAS_SPARK_SECRET",
                  "The secret that authenticates Farkas to a Spark cluster."),
              new Entry("JAVA_HOME", "The JDK that a clone of Farkas tries first; JDK_25 is next."),
              new Entry(
                  "CC, CXX, CLANG",
                  "The compilers for 'farkas run'. Existing tests are also built with CC and CXX."),
              new Entry("UNITY", "The folder of Unity's sources, for 'farkas run'."),
              new Entry("NO_COLOR, COLUMNS", "Turn off colours; set the terminal width."),
              new Entry("SOURCE_DATE_EPOCH", "The creation time in test-comp suites.")));

  private static final Topic DEBUG_LOG =
      new Topic(
          "Debug log",
          "The log of --verbose shows child processes, the progress of searches, why tests are left"
              + " out, and stack traces. It does not change the results, and its wording may"
              + " change. Attach it to a bug report, with the crash report if there is one.\n\n"
              + "It contains paths, flags, names and sometimes lines of your code. Neither the log"
              + " nor a crash report contains FARKAS_SPARK_SECRET or the values of"
              + " --spark-conf.\n\n"
              + "Use an empty output folder to log every search. Spark tasks write no log.",
          List.of());

  static final List<Topic> ALL = List.of(CRITERIA, ENVIRONMENT, DEBUG_LOG);
}
