package org.farkas.benchmarks.field;

import static org.farkas.exec.semantics.UndefinedKind.INVALID_POINTER;
import static org.farkas.exec.semantics.UndefinedKind.NULL_DEREFERENCE;
import static org.farkas.exec.semantics.UndefinedKind.OUT_OF_BOUNDS;
import static org.farkas.exec.semantics.UndefinedKind.POINTER_ARITHMETIC;
import static org.farkas.exec.semantics.UndefinedKind.PROMISED_NOT_NULL;
import static org.farkas.exec.semantics.UndefinedKind.SIGNED_OVERFLOW;
import static org.farkas.exec.semantics.UndefinedKind.UNSIGNED_OVERFLOW;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.exec.semantics.UndefinedKind;
import org.jspecify.annotations.NullMarked;

/**
 * An entry of {@code fixes.json}: a commit that fixed a fault in a code base of the work set.
 *
 * @param functions the functions of {@code file} that had the fault
 */
@NullMarked
record Fix(String repository, String commit, String file, List<String> functions, Kind kind) {
  enum Kind {
    BUFFER_OVERRUN,
    NULL_POINTER,
    INTEGER_OVERFLOW;

    /** Whether a finding's {@code kind} describes such a fault. */
    boolean matches(String label) {
      Stream<UndefinedKind> kinds =
          switch (this) {
            case BUFFER_OVERRUN ->
                Stream.of(OUT_OF_BOUNDS, POINTER_ARITHMETIC, UNSIGNED_OVERFLOW, INVALID_POINTER);
            case NULL_POINTER -> Stream.of(NULL_DEREFERENCE, PROMISED_NOT_NULL);
            case INTEGER_OVERFLOW -> Stream.of(SIGNED_OVERFLOW);
          };
      return kinds.map(UndefinedKind::label).anyMatch(label::equals);
    }
  }

  /** Without a repository of its own, git would apply the patch to one that encloses the copy. */
  private static final String UNDO =
      """
      set -eo pipefail
      tar -C "$0" --exclude=.git -cf - . | tar -xf -
      git init -q
      git -C "$0" show --no-color "$1" -- "$2" | git apply -R
      """;

  String name() {
    return functions.getFirst();
  }

  /** Copies the project to an empty folder, undoes the fix there, and returns the file's entry. */
  CompileEntry undo(Path project, Path copy) throws IOException {
    List<String> words = List.of("bash", "-c", UNDO, project.toString(), commit, file);
    Command.run(copy, Duration.ofMinutes(1), words).require("undoing " + commit + " in " + file);
    Path database = copy.resolve("compile_commands.json");
    Files.writeString(database, Files.readString(database).replace(project + "", copy + ""));
    CompileEntry entry = CompileEntry.of(copy.resolve(file), CompileEntry.read(copy));
    if (!entry.file().equals(copy.resolve(file))) {
      throw new IOException("compile_commands.json has no entry for " + project.resolve(file));
    }
    return entry;
  }
}
