package org.farkas.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A file that all test processes append lines to. Without a file, the lines are dropped. */
record RunLog(Optional<Path> file) {
  /** {@code ./test} sets the property. */
  static RunLog named(String property) {
    return new RunLog(Optional.ofNullable(System.getProperty(property)).map(Path::of));
  }

  void append(String line) {
    try {
      if (file.isPresent()) {
        Files.writeString(file.get(), line + "\n", CREATE, APPEND);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<String> lines() {
    try {
      return file.filter(Files::exists).isPresent() ? Files.readAllLines(file.get()) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
