package org.farkas.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The program of {@code benchmarks/benchmark diff}. A pair has the worst verdict of the functions
 * that its label is about.
 */
@NullMarked
@CommandLine.Command(
    name = "benchmarks/benchmark diff",
    showDefaultValues = true,
    mixinStandardHelpOptions = true)
public final class EqBench implements Callable<Integer> {
  private static final Path CHECKOUT =
      Path.of(System.getProperty("checkout", ".")).toAbsolutePath();
  private static final List<String> VERDICTS = List.of("different", "failed", "open", "same");

  @Option(names = "--language", split = ",", description = "c or java")
  List<String> languages = List.of("c");

  @Option(names = "--half", split = ",")
  List<String> halves = List.of("work", "blind");

  @Option(names = "--label", split = ",")
  List<String> labels = List.of("Eq", "Neq");

  @Option(names = "--budget", description = "for each function")
  String budget = "5s";

  @Option(names = "--jobs", description = "pairs at a time")
  int jobs = 2;

  @Option(names = "--folder", description = "holds the clone as OWNER/NAME")
  Path folder = Path.of(System.getProperty("user.home"), "farkas-field");

  @Option(names = "--keep", description = "stores the runs, and reuses those that are finished")
  Optional<Path> keep = Optional.empty();

  private record Result(Path pair, String verdict, List<String> kinds) {}

  public static void main(String[] words) {
    System.exit(new CommandLine(new EqBench()).execute(words));
  }

  @Override
  public Integer call() throws IOException {
    JsonNode manifest = RecordJson.tree(CHECKOUT.resolve("benchmarks/data/diff.json"));
    Path all = folder.resolve(manifest.path("repository").asText()).resolve("benchmarks");
    if (!Files.isDirectory(all)) {
      System.err.println(all + " is missing; clone the repository of benchmarks/data/diff.json");
      return 2;
    }
    Path runs =
        keep.isPresent() ? keep.get().toAbsolutePath() : Files.createTempDirectory("farkas-diff");
    List<String> contrary = new ArrayList<>();
    System.out.println(
        "| language | half | label | pairs | "
            + String.join(" | ", VERDICTS)
            + " |\n"
            + "|---".repeat(8)
            + "|");
    try (ExecutorService pool = Executors.newFixedThreadPool(jobs)) {
      for (String language : languages) {
        for (String half : halves) {
          for (String label : labels) {
            List<Result> results =
                manifest
                    .path(half)
                    .valueStream()
                    .flatMap(it -> ProjectFiles.subfolders(all.resolve(it.asText())).stream())
                    .map(it -> it.resolve(label))
                    .filter(Files::isDirectory)
                    .map(all::relativize)
                    .map(
                        it ->
                            CompletableFuture.supplyAsync(
                                () ->
                                    compare(
                                        all,
                                        it,
                                        language,
                                        runs.resolve(language).resolve(half).resolve(it)),
                                pool))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
            System.out.printf(
                "| %s | %s | %s | %d | %s |%n",
                language,
                half,
                label,
                results.size(),
                String.join(
                    " | ",
                    VERDICTS.stream()
                        .map(
                            verdict ->
                                ""
                                    + results.stream()
                                        .filter(it -> it.verdict().equals(verdict))
                                        .count())
                        .toList()));
            results.stream()
                .filter(it -> it.verdict().equals(label.equals("Eq") ? "different" : "same"))
                .forEach(
                    it ->
                        contrary.add(
                            "* %s in %s is %s %s"
                                .formatted(it.pair(), language, it.verdict(), it.kinds())));
          }
        }
      }
    }
    System.out.printf(
        "%nAgainst their labels; the inputs and certificates are in %s:%n%n%s%n",
        runs, String.join("\n", contrary));
    return 0;
  }

  private Result compare(Path all, Path pair, String language, Path run) {
    try {
      if (!Files.exists(run.resolve("log.txt"))) {
        for (String version : List.of("old", "new")) {
          Path file =
              Stream.of("V.", ".")
                  .map(it -> all.resolve(pair).resolve(version + it + language))
                  .filter(Files::exists)
                  .findFirst()
                  .orElseThrow();
          // Both versions need the same names.
          Files.writeString(
              Files.createDirectories(run.resolve(version)).resolve("Subject." + language),
              ProjectFiles.text(file, StandardCharsets.UTF_8)
                  .replaceAll("\\b(old|new)V\\b", "Subject")
                  .replaceFirst("(?m)^\\s*package [\\w.]+;", ""));
        }
        List<String> words =
            new ArrayList<>(
                List.of(
                    CHECKOUT.resolve("farkas").toString(),
                    "diff",
                    "./old",
                    "new",
                    "--out=out",
                    "--jobs=1",
                    "--budget=" + budget));
        function(all.resolve(pair), language).ifPresent(it -> words.add("--function=" + it));
        Command command = Command.run(run, Duration.ofMinutes(5), words);
        Files.writeString(
            run.resolve("log.txt"), "%s%.1f s%n".formatted(command.output(), command.seconds()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    JsonNode report = RecordJson.tree(run.resolve("out/diff.json"));
    // A removed function is a difference without an input.
    List<String> kinds =
        report.findValuesAsText("kind").stream()
            .filter(it -> !it.equals("removed"))
            .distinct()
            .toList();
    return new Result(
        pair,
        !kinds.isEmpty()
            ? "different"
            : report.isMissingNode() || !report.path("errors").isEmpty()
                ? "failed"
                : Set.copyOf(report.findValuesAsText("verdict")).equals(Set.of("same"))
                    ? "same"
                    : "open",
        kinds);
  }

  /** The client or function that the description names; a whole program has none. */
  private static Optional<String> function(Path pair, String language) {
    JsonNode about =
        RecordJson.tree(pair.resolve(language.equals("c") ? "C-Desc.json" : "J-Desc.json"));
    String program = about.path("program name").asText();
    return Optional.of(
            program.contains(".")
                ? program.replaceFirst(".*\\.", "")
                : about.path(language.equals("c") ? "function name" : "method name").asText())
        .filter(it -> !it.isEmpty());
  }
}
