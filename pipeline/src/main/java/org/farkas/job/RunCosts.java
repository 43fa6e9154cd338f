package org.farkas.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Activity;
import org.farkas.base.DebugLog;
import org.farkas.base.FrontEndPass;
import org.farkas.base.TestFlaw;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;

/**
 * Where the time of this process has gone, for benchmarks.
 *
 * @param passes by source file
 */
@NullMarked
public record RunCosts(
    long compilerMillis,
    long searchMillis,
    Map<Activity, Long> stageMillis,
    Map<TestFlaw, Long> flawedTests,
    Map<String, Map<FrontEndPass, Integer>> passes) {
  /** The system property that names the file for them. */
  public static final String PROPERTY = "farkas.costs";

  /** Writes them as JSON, if the property is set. */
  public static void writeIfAsked() {
    String file = System.getProperty(PROPERTY);
    if (file == null) {
      return;
    }
    Map<String, Map<FrontEndPass, Integer>> passes = new TreeMap<>();
    FrontEndPass.counts().forEach((source, counts) -> passes.put(source.toString(), counts));
    try {
      Files.writeString(
          Path.of(file),
          RecordJson.write(
              new RunCosts(
                  Activity.COMPILERS.millis(),
                  Activity.SEARCH.millis(),
                  Stream.of(Activity.values())
                      .collect(Collectors.toMap(it -> it, Activity::millis)),
                  Stream.of(TestFlaw.values()).collect(Collectors.toMap(it -> it, TestFlaw::count)),
                  passes)));
    } catch (IOException e) {
      DebugLog.failure("cannot write " + file, e);
    }
  }
}
