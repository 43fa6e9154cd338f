import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Farkas against libFuzzer with value profile, at equal time. Run through {@code benchmarks/fuzz}.
 */
@NullMarked
public final class Fuzzers {
  private Fuzzers() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Arguments given =
        new Arguments(
            "fuzz --seconds=N --runs=N --only=NAME,... --folder=DIR --keep=DIR --write", arguments);
    int seconds = Math.max(2, given.number("--seconds", 15));
    int runs = Math.max(1, given.number("--runs", 3));
    Path parent = given.path("--keep").orElse(Path.of(System.getProperty("scratch")));
    Path scratch = Files.createTempDirectory(Files.createDirectories(parent), "farkas-fuzz");
    StringBuilder table = new StringBuilder();
    Results.header(table, "subject | branches | Farkas | libFuzzer | seconds of Farkas's command");
    int ahead = 0;
    int behind = 0;
    List<FuzzSubject> subjects = subjects(given, scratch);
    for (FuzzSubject subject : subjects) {
      List<FuzzTrial.Result> results = new ArrayList<>();
      for (int seed = 1; seed <= runs; seed++) {
        Path folder = Files.createDirectory(scratch.resolve(subject.name() + "-" + seed));
        results.add(new FuzzTrial(subject, folder, seconds, seed).run());
      }
      int farkas = (int) median(results, FuzzTrial.Result::farkas);
      int libFuzzer = (int) median(results, FuzzTrial.Result::libFuzzer);
      ahead += farkas > libFuzzer ? 1 : 0;
      behind += farkas < libFuzzer ? 1 : 0;
      Results.row(
          table,
          subject.name(),
          results.getFirst().branches(),
          farkas,
          libFuzzer,
          median(results, FuzzTrial.Result::seconds));
    }
    String text =
        """
        By `benchmarks/fuzz` on %s, %d processors: medians of %d runs of %d s.

        %s
        Of %d subjects, Farkas is ahead on %d and behind on %d.
        """
            .formatted(
                LocalDate.now(ZoneOffset.UTC),
                Runtime.getRuntime().availableProcessors(),
                runs,
                seconds,
                table,
                subjects.size(),
                ahead,
                behind);
    System.out.print(text);
    if (given.has("--write")) {
      Results.writeSectionOf(Arguments.ROOT.resolve("docs/strategies/fuzz.md"), "libfuzzer", text);
    }
  }

  private static List<FuzzSubject> subjects(Arguments given, Path scratch) throws IOException {
    Path folder =
        given.path("--folder").orElse(Path.of(System.getProperty("user.home"), "farkas-field"));
    List<FuzzSubject> all = new ArrayList<>(List.of(FuzzSubject.manyRules(scratch)));
    try {
      all.addAll(FuzzSubject.in(folder));
    } catch (IOException e) {
      given.refuse("cannot read a subject: " + e.getMessage());
    }
    List<String> names = all.stream().map(FuzzSubject::name).toList();
    List<String> chosen = given.among(names, given.list("--only", names.toArray(String[]::new)));
    return all.stream().filter(subject -> chosen.contains(subject.name())).toList();
  }

  private static double median(
      List<FuzzTrial.Result> results, ToDoubleFunction<FuzzTrial.Result> figure) {
    return results.stream().mapToDouble(figure).sorted().toArray()[results.size() / 2];
  }
}
