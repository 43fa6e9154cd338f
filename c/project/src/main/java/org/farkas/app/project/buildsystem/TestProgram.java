package org.farkas.app.project.buildsystem;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * A test that a project's build is to compile, link and run. Paths start at the project's root.
 *
 * @param library the name of the target that it tests; may be empty
 * @param librarySources those that it compiles itself, because no library of the build has them
 * @param standard the year of the language that it needs, in two digits; empty if any will do
 * @param framework finds the libraries of its test framework; empty if it has none
 */
@NullMarked
public record TestProgram(
    String name,
    Path source,
    String library,
    List<Path> librarySources,
    String standard,
    List<Path> includeFolders,
    Optional<Pattern> framework) {
  Language language() {
    return Language.of(source);
  }

  /** The comment that starts its block in a build file. */
  String mark() {
    return "# farkas: begin " + name + "\n";
  }

  String marked(List<String> lines) {
    return mark() + String.join("\n", lines) + "\n# farkas: end " + name + "\n";
  }

  /** Whether the text of a build file builds it. */
  public boolean isNamedIn(String buildFile) {
    return Pattern.compile("\\b" + name + "\\b").matcher(buildFile).find();
  }
}
