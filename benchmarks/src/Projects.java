import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Measures how project runs scale, on generated modules. Run through {@code benchmarks/projects}.
 */
@NullMarked
public final class Projects {
  private static final int REPEATS = 5;

  private final Path root;
  private final Path scratch;

  private Projects(Path root, Path scratch) {
    this.root = root;
    this.scratch = scratch;
  }

  public static void main(String[] arguments) throws Exception {
    Arguments given = new Arguments("projects --baseline=LAUNCHER --write", arguments);
    Path root = Arguments.ROOT;
    Path scratch = Files.createTempDirectory("farkas-projects");
    String table = new Projects(root, scratch).table(given.text("--baseline"));
    System.out.println(table);
    if (given.has("--write")) {
      Results.writeSectionOf(root.resolve("docs/projects.md"), "figures", table);
    }
  }

  private String table(Optional<String> baseline) throws Exception {
    Path small = module(scratch, 30);
    Path large = module(scratch, 300);
    List<Measured> perFunctionRuns = new ArrayList<>();
    List<Measured> firstRuns = new ArrayList<>();
    List<Measured> secondRuns = new ArrayList<>();
    for (int i = 0; i < REPEATS; i++) {
      List<String> all = new ArrayList<>(command(small, "all" + i, "--all"));
      baseline.ifPresent(launcher -> all.set(0, launcher));
      perFunctionRuns.add(Measured.timed(all, scratch).decided());
      firstRuns.add(Measured.timed(command(small, "small" + i), scratch).decided());
      secondRuns.add(Measured.timed(command(small, "small" + i), scratch).decided());
    }
    Measured perFunction = median(perFunctionRuns);
    Measured first = median(firstRuns);
    Measured second = median(secondRuns);
    Measured firstLarge = Measured.run(command(large, "large"), scratch).decided();
    Measured secondLarge = Measured.timed(command(large, "large"), scratch).decided();
    StringBuilder out =
        new StringBuilder(
            "On %d processors; the median of %d alternating runs for 30 functions, one run for 300.\n\n"
                .formatted(Runtime.getRuntime().availableProcessors(), REPEATS));
    Results.header(out, "run | seconds | ratio");
    String all = baseline.isPresent() ? "`--all` of the baseline" : "`--all`";
    Results.row(out, "30 functions, " + all, perFunction.seconds(), "");
    Results.row(out, "30 functions, project run", first.seconds(), ratio(first, perFunction, all));
    Results.row(out, "the same again", second.seconds(), ratio(second, first, "the first run"));
    Results.row(
        out,
        "300 functions, project run",
        firstLarge.seconds(),
        ratio(firstLarge, first, "30 functions"));
    Results.row(
        out,
        "the same again",
        secondLarge.seconds(),
        ratio(secondLarge, firstLarge, "the first run"));
    return out.append(
            "\nThe run on 300 functions needs %d MiB, and its suite has %d lines.\n"
                .formatted(
                    firstLarge.peakKibibytes() / 1024,
                    Files.readAllLines(scratch.resolve("large/tests/test_module300.c")).size()))
        .toString();
  }

  private static Measured median(List<Measured> runs) {
    return runs.stream()
        .sorted(Comparator.comparingDouble(Measured::seconds))
        .toList()
        .get(runs.size() / 2);
  }

  private static String ratio(Measured part, Measured whole, String name) {
    return String.format(Locale.ROOT, "%.2f times %s", part.seconds() / whole.seconds(), name);
  }

  private List<String> command(Path file, String out, String... options) {
    return Stream.concat(
            Stream.of(
                root.resolve("farkas").toString(),
                "generate",
                file.toString(),
                "--out",
                scratch.resolve(out).toString()),
            Stream.of(options))
        .toList();
  }

  /** Small functions of seven conditions each that share static helpers and one variable. */
  static Path module(Path scratch, int functions) throws IOException {
    Random random = new Random(1);
    int helpers = functions / 10;
    StringBuilder text =
        new StringBuilder(
            """
            #include <stdint.h>
            struct input { int16_t level, rate; uint8_t mode, flags; };
            static int32_t total;
            """);
    for (int i = 0; i < helpers; i++) {
      text.append(
          "static int clamp%d(int v) { if (v < -%d) return -1; if (v > %d) return 1; return 0; }\n"
              .formatted(i, random.nextInt(5, 900), random.nextInt(5, 900)));
    }
    for (int i = 0; i < functions; i++) {
      text.append(
          """
          int step%d(const struct input *in, uint8_t limit) {
            if (!in) return -1;
            if (in->mode == %d && (in->level > %d || in->rate < -%d)) total = %d;
            if ((in->flags & %d) && in->level + in->rate == %d) return 2;
            if (limit > %d) return clamp%d(in->rate);
            return 0;
          }
          """
              .formatted(
                  i,
                  random.nextInt(1, 200),
                  random.nextInt(1, 9000),
                  random.nextInt(1, 9000),
                  i,
                  1 << random.nextInt(8),
                  random.nextInt(1, 30000),
                  random.nextInt(1, 200),
                  random.nextInt(helpers)));
    }
    return Files.writeString(scratch.resolve("module" + functions + ".c"), text);
  }
}
