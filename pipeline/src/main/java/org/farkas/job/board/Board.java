package org.farkas.job.board;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A target that runs suites: a command that builds an image, and one that runs it and prints its
 * output. Both are shell commands with placeholders; see {@code
 * docs/guides/firmware-and-boards.md}.
 *
 * @param folder where the commands run
 * @param compiler the program whose version is recorded; empty if it is not known
 * @param targetFlags the flags of {@code farkas generate} that select its data model
 * @param flashBytes the largest image; 0 leaves the limit to the linker, as for {@code ramBytes}
 * @param timeoutMillis the time limit for one test
 * @param builtIn whether Farkas supplies its start-up code
 */
@NullMarked
public record Board(
    String name,
    String build,
    String run,
    Path folder,
    String compiler,
    List<String> targetFlags,
    long flashBytes,
    long ramBytes,
    long timeoutMillis,
    boolean builtIn) {
  public Board {
    targetFlags = List.copyOf(targetFlags);
  }

  public Board withTimeoutMillis(long millis) {
    return new Board(
        name, build, run, folder, compiler, targetFlags, flashBytes, ramBytes, millis, builtIn);
  }
}
