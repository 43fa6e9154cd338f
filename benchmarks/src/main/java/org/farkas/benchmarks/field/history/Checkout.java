package org.farkas.benchmarks.field.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.JavaSuite;
import org.jspecify.annotations.NullMarked;

/**
 * A Git repository in which Farkas runs, and whose output folder is committed.
 *
 * @param libraries the jars that a Java project needs
 */
@NullMarked
record Checkout(History.Subject subject, Path root, List<Path> libraries) {
  static final String OUT = "farkas-out";
  static final String JAVA_SOURCES = "src/main/java";
  static final Duration LIMIT = Duration.ofMinutes(10);

  /** A run of Farkas with its {@code project.json}. */
  record Run(Command command, JsonNode project) {
    /** How many tests have changed, or cannot be compared. */
    long changes(boolean compared) {
      return project.findParents("difference").stream()
          .filter(it -> it.path("compared").asBoolean(true) == compared)
          .count();
    }

    /** The targets that are in a suite or proved. */
    int decided() {
      JsonNode all = project.path("targets");
      return all.path("covered").asInt()
          - all.path("notInSuite").asInt()
          + all.path("infeasible").asInt();
    }
  }

  static Checkout of(History.Subject subject, Path clone, Path work) throws IOException {
    Command.run(work, LIMIT, List.of("git", "clone", "-q", "--shared", clone.toString(), "team"))
        .require("cloning " + clone);
    Path jars = clone.resolve("history-libraries");
    try (Stream<Path> all = Files.isDirectory(jars) ? Files.list(jars) : Stream.empty()) {
      return new Checkout(subject, work.resolve("team"), all.sorted().toList());
    }
  }

  boolean isJava() {
    return subject.language().equals("java");
  }

  /** A fresh clone, at another depth. */
  Checkout cloned() throws IOException {
    Path other = Files.createTempDirectory(root.resolveSibling(""), "clone").resolve("other");
    git("clone", "-q", "--shared", ".", other.toString());
    return new Checkout(subject, other, libraries);
  }

  Command tryGit(String... words) throws IOException {
    return Command.run(
        root,
        LIMIT,
        Stream.concat(
                Stream.of(
                    "git", "-c", "user.name=history", "-c", "user.email=history@example.invalid"),
                Stream.of(words))
            .toList());
  }

  List<String> git(String... words) throws IOException {
    return tryGit(words).require("git " + words[0]).lines().toList();
  }

  /** The same for the tested files only. */
  List<String> gitOnSources(String... words) throws IOException {
    return git(
        Stream.of(List.of(words), List.of("--"), subject.sources())
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  /** Commits everything, and returns the lines that were added and removed in the output folder. */
  int commit(String message) throws IOException {
    git("add", "-A");
    git("commit", "-q", "--allow-empty", "-m", message);
    return lines(git("diff", "--numstat", "HEAD~", "--", OUT));
  }

  static int lines(List<String> numstat) {
    return numstat.stream()
        .flatMap(it -> Stream.of(it.split("\t", -1)).limit(2))
        .filter(it -> !it.equals("-"))
        .mapToInt(Integer::parseInt)
        .sum();
  }

  Run generate(int seconds, String... options) throws IOException {
    List<String> words = onSources("generate", "--out=" + OUT, "--total-budget=" + seconds + "s");
    words.addAll(List.of(options));
    return farkas(words);
  }

  /** A command line that goes on with the tested files. */
  List<String> onSources(String... start) {
    List<String> words = new ArrayList<>(List.of(start));
    words.add(isJava() ? JAVA_SOURCES : ".");
    subject.sources().forEach(it -> words.add("--include=" + it.replace(JAVA_SOURCES + "/", "")));
    if (isJava()) {
      words.addAll(List.of("--framework=junit5", "--class-path=" + JavaSuite.joined(libraries)));
    }
    return words;
  }

  Command logged(List<String> words) throws IOException {
    Command command =
        Command.run(
            root,
            LIMIT,
            Stream.concat(Stream.of(History.ROOT.resolve("farkas").toString()), words.stream())
                .toList());
    Files.writeString(
        log(),
        "%n%s %s%n%s".formatted(git("log", "-1", "--format=%s"), words, command.output()),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    return command;
  }

  private Path log() {
    return root.resolveSibling("farkas.log");
  }

  Run farkas(List<String> words) throws IOException {
    Command command = logged(words);
    if (command.status() != 0 && command.status() != 1) {
      throw new IOException("farkas failed, %s; see %s".formatted(command.failure(), log()));
    }
    return new Run(
        command, new ObjectMapper().readTree(root.resolve(OUT + "/project.json").toFile()));
  }

  /** The committed files of the output folder whose paths match. */
  List<Path> committed(String pattern) throws IOException {
    return git("ls-files", OUT).stream()
        .filter(it -> it.matches(pattern))
        .map(root::resolve)
        .toList();
  }
}
