package org.farkas.app.project.buildsystem;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Lines that add a test to a build, and the commands that try them.
 *
 * @param file the build file, from the project's root
 * @param hasFramework whether the test can use the project's framework
 * @param arguments those that configure the build with its tests
 * @param tried the lines for the trial. They lack the condition if the trial has no other tests.
 */
@NullMarked
public record BuildBlock(
    Path file, String text, boolean hasFramework, List<String> arguments, String tried) {
  /** A build file with some lines at its end, and with its own kind of line ends. */
  public static String appended(String old, String lines) {
    String end = old.contains("\r\n") ? "\r\n" : "\n";
    return old + (old.endsWith("\n") ? end : end + end) + lines.replace("\n", end);
  }
}
