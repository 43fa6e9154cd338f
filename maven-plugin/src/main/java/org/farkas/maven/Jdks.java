package org.farkas.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds a JDK that runs Farkas, in the places where the launcher looks. */
@NullMarked
final class Jdks {
  static final int REQUIRED = 25;

  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

  private Jdks() {}

  static Optional<File> find() {
    List<File> candidates = new ArrayList<>();
    for (String home :
        new String[] {
          System.getProperty("java.home"), System.getenv("JAVA_HOME"), System.getenv("JDK_25")
        }) {
      if (home != null) {
        candidates.add(new File(home));
      }
    }
    String user = System.getProperty("user.home");
    for (String folder :
        List.of("/usr/lib/jvm", user + "/.sdkman/candidates/java", user + "/.jdks")) {
      File[] homes = new File(folder).listFiles();
      if (homes != null) {
        Stream.of(homes).sorted().forEach(candidates::add);
      }
    }
    return candidates.stream().filter(Jdks::suits).findFirst();
  }

  static boolean suits(File home) {
    try {
      Matcher version = VERSION.matcher(Files.readString(new File(home, "release").toPath()));
      return new File(home, "bin/javac").canExecute()
          && version.find()
          && Integer.parseInt(version.group(1)) >= REQUIRED;
    } catch (IOException e) {
      return false;
    }
  }
}
