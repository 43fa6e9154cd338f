package org.farkas.app.generate;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.DiagnosticException;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.strategy.allpaths.Checkpoint;
import org.farkas.strategy.allpaths.EarlierPaths;
import org.farkas.strategy.allpaths.FoundPath;
import org.farkas.strategy.allpaths.InfeasiblePrefix;
import org.farkas.strategy.allpaths.PathSink;
import org.farkas.strategy.allpaths.SourcePath;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;

/**
 * Writes what an enumeration finds to {@code paths.jsonl}, line by line, as it is found: however
 * many paths there are, none of them stays in memory for this. Beside it, {@value #CHECKPOINT} says
 * up to which byte the lines belong to a state of the enumeration that can be taken up again.
 */
final class PathsFile implements PathSink, AutoCloseable {
  static final String NAME = "paths.jsonl";
  static final String CHECKPOINT = "paths-resume.json";

  private static final int BUFFER_BYTES = 1 << 16;

  private final OutputFolder folder;
  private final Path file;
  private final Path checkpoint;
  private final String key;
  private final Optional<EarlierPaths> earlier;
  private final OutputStream out;
  private long bytes;

  private PathsFile(OutputFolder folder, String key, Predicate<String> matches, boolean resume)
      throws IOException {
    this.key = key;
    this.folder = folder;
    this.file = folder.reserve(NAME);
    this.checkpoint = folder.path().resolve(CHECKPOINT);
    boolean continued = resume && (Files.exists(checkpoint) || Files.exists(file));
    if (continued) {
      CheckpointJson read = read(matches);
      bytes = read.bytes();
      earlier = Optional.of(new EarlierPaths(read.checkpoint(), this::readLines));
      try (var channel = Files.newByteChannel(file, StandardOpenOption.WRITE)) {
        channel.truncate(bytes); // what came behind is found again
      }
    } else {
      earlier = Optional.empty();
      folder.delete(CHECKPOINT);
    }
    this.out =
        new BufferedOutputStream(
            Files.newOutputStream(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                continued ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING),
            BUFFER_BYTES);
    if (!continued) {
      try {
        checkpoint(Checkpoint.BEGINNING);
      } catch (DiagnosticException e) {
        out.close();
        throw e;
      }
    }
  }

  /**
   * Opens the file of an enumeration.
   *
   * @param key what the enumeration belongs to
   * @param matches whether the key of an earlier one means the same
   * @param resume whether to go on with an earlier one; if nothing is there, it begins
   * @throws DiagnosticException if what is there is of another enumeration
   */
  static PathsFile open(
      OutputFolder folder, String key, Predicate<String> matches, boolean resume) {
    try {
      return new PathsFile(folder, key, matches, resume);
    } catch (IOException e) {
      throw failed(folder.path().resolve(NAME), e);
    }
  }

  private CheckpointJson read(Predicate<String> matches) throws IOException {
    if (!Files.exists(checkpoint) || !Files.exists(file)) {
      throw cannotResume("there is no interrupted enumeration in " + file.getParent());
    }
    CheckpointJson read;
    try {
      read = CheckpointJson.read(Files.readString(checkpoint));
    } catch (IllegalArgumentException e) {
      throw cannotResume("%s is damaged: %s".formatted(checkpoint, e.getMessage()));
    }
    if (!matches.test(read.key())) {
      throw cannotResume(
          "the interrupted enumeration in %s used another source or other options"
              .formatted(file.getParent()));
    }
    if (Files.size(file) < read.bytes()) {
      throw cannotResume(file + " is truncated");
    }
    return read;
  }

  private static DiagnosticException cannotResume(String why) {
    return DiagnosticException.user("cannot-resume", why, "start again without --resume");
  }

  private void readLines(EarlierPaths.Reader reader) {
    try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
      long left = bytes;
      while (left > 0) {
        String line = lines.readLine();
        left -= line.getBytes(StandardCharsets.UTF_8).length + 1;
        PathLines.read(line, reader);
      }
    } catch (IllegalArgumentException e) {
      throw cannotResume("%s is damaged: %s".formatted(file, e.getMessage()));
    } catch (IOException e) {
      throw failed(file, e);
    }
  }

  /** What was found before, if this goes on with it. */
  Optional<EarlierPaths> earlier() {
    return earlier;
  }

  @Override
  public void feasible(SourcePath path, FoundPath found, InputVector inputs, NativeRun run) {
    write(PathLines.path(path.fingerprint(), found, run.end().kind(), inputs));
  }

  @Override
  public void infeasible(SourcePath path, InfeasiblePrefix prefix) {
    write(PathLines.infeasible(path.fingerprint(), prefix));
  }

  @Override
  public void cut(SourcePath prefix, String text) {
    write(PathLines.cut(prefix.fingerprint(), text));
  }

  @Override
  public void checkpoint(Checkpoint state) {
    try {
      out.flush();
      folder.store(
          OutputFile.text(CHECKPOINT, new CheckpointJson(key, bytes, state).write(), false));
    } catch (IOException e) {
      throw failed(checkpoint, e);
    }
  }

  private void write(String line) {
    try {
      byte[] encoded = line.getBytes(StandardCharsets.UTF_8);
      out.write(encoded);
      bytes += encoded.length;
    } catch (IOException e) {
      throw failed(file, e);
    }
  }

  private static DiagnosticException failed(Path file, IOException e) {
    return DiagnosticException.resources(
        "output-not-writable", "%s can't be written: %s".formatted(file, e.getMessage()), "");
  }

  @Override
  public void close() {
    try {
      out.close();
    } catch (IOException e) {
      throw failed(file, e);
    }
  }
}
