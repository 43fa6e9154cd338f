package org.farkas.benchmarks.field.history;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The program of {@code benchmarks/benchmark history}. It exits with 1 if a rule is broken. */
@CommandLine.Command(name = "benchmarks/benchmark history", mixinStandardHelpOptions = true)
@NullMarked
public final class History implements Callable<Integer> {
  static final Path ROOT = Path.of(System.getProperty("checkout", "")).toAbsolutePath();

  @Option(names = "--set", description = "work or blind")
  String set = "blind";

  @Option(names = "--diff", description = "only time farkas diff on each commit")
  boolean diff;

  @Option(names = "--refactorings", description = "only run farkas diff on refactorings.json")
  boolean refactorings;

  @Option(
      names = "--language",
      split = ",",
      description = "c, cpp or java; each takes up to 20 minutes")
  List<String> languages = List.of("c");

  @Option(names = "--folder", description = "holds each clone as OWNER/NAME")
  Path folder = Path.of(System.getProperty("user.home"), "farkas-field");

  @Option(names = "--keep", description = "a folder for the replayed repositories and their logs")
  Path keep = Path.of(System.getProperty("java.io.tmpdir"));

  /**
   * An entry of the manifest.
   *
   * @param sources the files and folders that are tested, and whose commits are replayed
   */
  public record Subject(
      String repository, String commit, String language, String set, List<String> sources) {}

  public static void main(String[] words) {
    System.exit(new CommandLine(new History()).execute(words));
  }

  @Override
  public Integer call() {
    try {
      if (refactorings) {
        Refactorings.run(
            folder.toAbsolutePath(),
            Files.createTempDirectory(
                Files.createDirectories(keep.toAbsolutePath()), "refactorings-"));
        return 0;
      }
      List<Subject> chosen =
          Stream.of(
                  new ObjectMapper()
                      .readValue(
                          ROOT.resolve("benchmarks/data/history.json").toFile(), Subject[].class))
              .filter(it -> it.set().equals(set) && languages.contains(it.language()))
              .toList();
      if (chosen.isEmpty()) {
        throw new IOException("benchmarks/data/history.json has nothing for that set and language");
      }
      int broken = 0;
      for (Subject each : chosen) {
        Path work =
            Files.createTempDirectory(
                Files.createDirectories(keep.toAbsolutePath()), "history-" + each.language() + "-");
        System.out.printf("%n## %s, in %s%n%n", each.repository(), work);
        Replay replay =
            new Replay(Checkout.of(each, folder.toAbsolutePath().resolve(each.repository()), work));
        broken += diff ? replay.compare() : replay.run();
      }
      return broken == 0 ? 0 : 1;
    } catch (IOException e) {
      System.err.println("history: " + e.getMessage());
      return 2;
    }
  }
}
