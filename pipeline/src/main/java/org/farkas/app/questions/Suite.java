package org.farkas.app.questions;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.ReportBuilder;
import org.farkas.report.SideBySide;
import org.jspecify.annotations.NullMarked;

/**
 * The text of a suite.
 *
 * @param path of its main file, from the output folder
 */
@NullMarked
record Suite(String path, SuiteText text) {
  /** A test of an installed Java suite has run in place of one in the folder. */
  static Suite read(Path out, String path) {
    Path file = out.resolve(path);
    Path installed = out.resolve(Path.of(path).getName(0)).resolve(CommittedFolder.INSTALLED_COPY);
    Path header = file.resolveSibling(name(file).replaceFirst("\\.\\w+$", ".h"));
    Map<String, String> texts = new HashMap<>();
    texts.put(name(file), text(Files.exists(installed) ? installed : file));
    if (Files.exists(header)) {
      texts.put(name(header), text(header));
    }
    return new Suite(path, new SuiteText(texts));
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String text(Path file) {
    return ProjectFiles.text(file, StandardCharsets.UTF_8).replace("\r\n", "\n");
  }

  Suite with(SuiteText other) {
    return new Suite(path, other);
  }

  /** The same with one test. */
  Suite only(String test) {
    Set<String> others = new HashSet<>(text.tests());
    others.remove(test);
    return with(text.without(others));
  }

  /** The test that results call by a name. */
  Optional<String> test(String title) {
    String plain =
        title.replace(ReportBuilder.LIBRARY, "").replaceFirst("^existing: |[(\\[].*", "");
    return Stream.of(plain, "test_" + plain, plain.replaceFirst(".*[.#]", ""))
        .flatMap(it -> text.titled(it).stream())
        .findFirst();
  }

  /** The code of a test, after the table of which it is a row. */
  String code(String test) {
    Piece own = text.piecesOf(test).getFirst();
    return (text.tableOf(own).map(Piece::text).orElse("") + own.text())
        .stripTrailing()
        .stripIndent()
        .strip();
  }

  void writeTo(Path out) {
    text.texts()
        .forEach(
            (name, content) ->
                new OutputFolder(out, "", true)
                    .store(OutputFile.text(beside(name), content, false)));
  }

  private String beside(String name) {
    return Path.of(path).resolveSibling(name).toString();
  }

  /** What turns the project's suite into this one; empty if another suite runs in its place. */
  String patchOf(Suite before, OpenProject project) {
    StringBuilder patch = new StringBuilder();
    for (Map.Entry<String, String> each : text.texts().entrySet()) {
      String old = before.text.texts().getOrDefault(each.getKey(), "");
      if (!old.equals(text(project.out.resolve(beside(each.getKey()))))) {
        return "";
      }
      patch.append(SideBySide.patch(project.shown(beside(each.getKey())), old, each.getValue()));
    }
    return patch.toString();
  }
}
