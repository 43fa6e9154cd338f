package org.farkas.library.text;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The code with which a C or C++ suite has real files, and reads the samples of its project. */
@NullMarked
final class FolderText {
  private FolderText() {}

  /**
   * The definitions for statements with some words.
   *
   * @param project the path of the project's root from the suite's folder, with a slash at its end
   */
  static String of(Set<String> words, String project) {
    boolean readsSamples = words.contains("farkas_read_sample") || words.contains("farkas_sample");
    boolean checksFiles = words.contains("show_file");
    return SupportText.part("folder", words.contains("farkas_use_folder") || readsSamples)
            .replace("PROJECT_PATH", ValueText.string(LibraryCalls.asBytes(project)))
        + SupportText.part(
            "files", words.contains("farkas_new_file") || words.contains("farkas_write_file"))
        + SupportText.part("contents", readsSamples || checksFiles)
        + SupportText.part("samples", readsSamples)
        + SupportText.part("edits", words.contains("farkas_read_sample"))
        + (words.contains("farkas_sample") ? CppSupport.part("samples") : "")
        + SupportText.part("written", checksFiles);
  }
}
