package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.project.kept.Draft;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The {@code main} of a C++ program that a suite runs.
 *
 * @param header gives it another symbol
 * @param copy the same text for the builds before the tests folder has it
 */
@NullMarked
record TestedMain(LibraryFile file, OutputFile header, Path copy) {
  /** Empty if none of the files has a {@code main} in C++ that is measured. */
  static Optional<TestedMain> in(List<LibraryFile> files, String unit, LibraryContext context)
      throws IOException {
    for (LibraryFile each : files) {
      Optional<String> declaration =
          each.measured()
              .filter(_ -> each.language() == Language.CPP && each.hasMain())
              .flatMap(it -> MainDeclaration.of(it.text()));
      if (declaration.isPresent()) {
        OutputFile header =
            Draft.file(
                "stubs_" + unit + ".h",
                "/* Compile the file that has main() with -include and this header. Written by"
                    + " Farkas. */\n"
                    + declaration.get());
        Path copy = Files.write(context.newFolder().resolve(Draft.name(header)), header.content());
        return Optional.of(new TestedMain(each, header, copy));
      }
    }
    return Optional.empty();
  }

  /** The further flags of its file in this run. */
  List<String> flags() {
    return List.of("-include", copy.toString());
  }

  /** A source as the delivered build compiles it. */
  SuiteBuild.Part delivered(SuiteBuild.Part part) {
    return part.flags().contains(copy.toString())
        ? new SuiteBuild.Part(
            part.source(),
            Stream.concat(
                    part.flags().stream()
                        .map(it -> it.equals(copy.toString()) ? Draft.name(header) : it),
                    Stream.of("-I."))
                .toList())
        : part;
  }
}
