package org.farkas.jvm.agent;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Changes what no option of a JVM can change, so that it looks like one on another machine. */
@NullMarked
public final class OtherMachine {
  /** The system property with a positive number that tells this machine from the others. */
  public static final String PROPERTY = "farkas.machine";

  private static final int NUMBER = Integer.getInteger(PROPERTY, 0);

  /** A line number has 16 bits. */
  private static final int MAX_LINE = 0xFFFF;

  private static final int LINES_PER_NUMBER = 1_001;

  /** The properties that describe an installation of Java. The release stays. */
  private static final Pattern OF_INSTALLATION =
      Pattern.compile("java\\.(.*(vendor|name|path).*|(vm\\.|runtime\\.)?version)|sun\\.java\\..*");

  /** Only the project's code sees these, because libraries choose their native code by them. */
  private static final Map<String, String> SYSTEM =
      Map.of("os.name", "Windows 11", "os.arch", "aarch64");

  private OtherMachine() {}

  /** The system properties that have other values when the project's code reads them. */
  static Map<String, String> propertiesOfProject() {
    return NUMBER > 0 ? SYSTEM : Map.of();
  }

  static void disguise() {
    if (NUMBER > 0) {
      System.getProperties().stringPropertyNames().stream()
          .filter(OF_INSTALLATION.asMatchPredicate())
          .forEach(it -> System.setProperty(it, System.getProperty(it) + "." + NUMBER));
      Thread.currentThread().setName("worker " + NUMBER);
    }
  }

  /** The number of a line after an edit above it. */
  static int shifted(int line) {
    return Math.min(MAX_LINE, line + NUMBER * LINES_PER_NUMBER);
  }
}
