package org.farkas.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The command with which Farkas formats and tries the suites that it installs. */
@NullMarked
final class NestedMaven {
  private NestedMaven() {}

  /** It has the settings, profiles and properties of the running build, and no goal. */
  static List<String> command(MavenSession session) {
    MavenExecutionRequest request = session.getRequest();
    File launcher = new File(System.getProperty("maven.home", ""), "bin/mvn");
    List<String> words =
        new ArrayList<>(List.of(launcher.canExecute() ? launcher.getPath() : "mvn"));
    if (request.isOffline()) {
      words.add("--offline");
    }
    addFile(words, "--settings", request.getUserSettingsFile());
    addFile(words, "--global-settings", request.getGlobalSettingsFile());
    addFile(words, "--toolchains", request.getUserToolchainsFile());
    request.getActiveProfiles().forEach(it -> words.add("-P" + it));
    request.getInactiveProfiles().forEach(it -> words.add("-P!" + it));
    session.getUserProperties().stringPropertyNames().stream()
        .filter(it -> !it.matches("farkas\\..*|test|skipTests|maven\\.test\\..*"))
        .sorted()
        .forEach(it -> words.add("-D" + it + "=" + session.getUserProperties().getProperty(it)));
    words.add("-Dfarkas.skip");
    return words;
  }

  private static void addFile(List<String> words, String option, @Nullable File file) {
    if (file != null && file.isFile()) {
      words.addAll(List.of(option, file.getAbsolutePath()));
    }
  }
}
