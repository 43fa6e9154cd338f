import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/** Measures how Farkas copes with large inputs. Run through {@code benchmarks/scale}. */
@NullMarked
public final class Scale {
  private static final int RULES = 700;
  private static final int BUDGET_SECONDS = 15;

  private final Path scratch;
  private final StringBuilder table = new StringBuilder();

  private Scale(Path scratch) {
    this.scratch = scratch;
  }

  public static void main(String[] arguments) throws Exception {
    Arguments given = new Arguments("scale --only=NAME,... --functions=N --write", arguments);
    List<String> only = given.list("--only");
    Scale scale = new Scale(Files.createTempDirectory("farkas-scale"));
    scale.table.append(
        "## Scale\n\nBy `benchmarks/scale --write` on %s, %d processors.\n\n"
            .formatted(
                LocalDate.now(ZoneId.systemDefault()), Runtime.getRuntime().availableProcessors()));
    Results.header(scale.table, "run | seconds | MiB | result");
    if (only.isEmpty() || only.contains("rules")) {
      scale.rules();
    }
    if (only.isEmpty() || only.contains("paths")) {
      scale.paths();
    }
    if (only.isEmpty() || only.contains("module")) {
      scale.modules(given.number("--functions", 3_000));
    }
    System.out.println(scale.table);
    if (given.has("--write")) {
      Results.writeSection(Arguments.ROOT, "scale", scale.table.toString());
    }
  }

  /** A run with next to no budget shows what reading, compiling and reporting take. */
  private void rules() throws IOException, InterruptedException {
    Path file = Files.writeString(scratch.resolve("rules.c"), stateMachine());
    Generated fixed = rules(file, "1ms");
    Generated run = rules(file, BUDGET_SECONDS + "s");
    row(RULES + " rules, budget of 1 ms", fixed, "the fixed cost");
    row(
        "%d rules, budget of %d s".formatted(RULES, BUDGET_SECONDS),
        run,
        String.format(
            Locale.ROOT,
            "%d of %d branches; %.2f times the budget beyond the fixed cost",
            run.targets("covered"),
            run.targets("total"),
            (run.seconds() - fixed.seconds()) / BUDGET_SECONDS));
  }

  private Generated rules(Path file, String budget) throws IOException, InterruptedException {
    List<String> options =
        List.of("--framework", "test-comp", "--criterion", "branch", "--budget", budget);
    return Generated.of(Arguments.ROOT, scratch, file, "main", options);
  }

  private void paths() throws IOException, InterruptedException {
    Generated run =
        Generated.of(
            Arguments.ROOT,
            scratch,
            Arguments.ROOT.resolve("benchmarks/paths/getorder.c"),
            "get_order",
            List.of(
                "--criterion=paths",
                "--precondition=is_permutation",
                "--budget=120s",
                "--",
                "-DN=10"));
    boolean complete = run.result().requiredAt("/paths/complete").asBoolean();
    row(
        "all paths of getOrder, N=10",
        run,
        run.result().requiredAt("/paths/feasible") + " paths" + (complete ? "" : ", incomplete"));
  }

  private void row(String name, Generated run, String result) {
    Results.row(table, name, run.seconds(), run.peakMebibytes(), result);
  }

  private void modules(int functions) throws Exception {
    Measured small = module(functions / 10);
    Measured large = module(functions);
    Results.row(
        table,
        functions / 10 + " functions, `--strengthen off`",
        small.seconds(),
        small.peakKibibytes() >> 10,
        "");
    Results.row(
        table,
        functions + " functions, `--strengthen off`",
        large.seconds(),
        large.peakKibibytes() >> 10,
        String.format(Locale.ROOT, "%.2f times the time", large.seconds() / small.seconds()));
  }

  private Measured module(int functions) throws Exception {
    List<String> command =
        List.of(
            Arguments.ROOT.resolve("farkas").toString(),
            "generate",
            Projects.module(scratch, functions).toString(),
            "--strengthen=off",
            "--out",
            scratch.resolve("out" + functions).toString());
    return Measured.run(command, scratch).decided();
  }

  /** One function of many rules, each with a guard on an event and on the state. */
  private static String stateMachine() {
    Random random = new Random(3);
    StringBuilder text =
        new StringBuilder(
            """
            extern int __VERIFIER_nondet_int(void);
            int mode = 0, gear = 0, load = 5, heat = 7;
            int step(int event)
            {
            """);
    for (int i = 0; i < RULES; i++) {
      List<String> states = new ArrayList<>();
      for (int left = Math.max(1, random.nextInt(4)); left > 0; left--) {
        states.add(
            "(mode == %d && gear == %d && load %s && heat %s)"
                .formatted(random.nextInt(5), random.nextInt(3), limit(random), limit(random)));
      }
      text.append(
          """
              if (event == %d && (%s)) {
                  load = (load * %d / 10 + %d) %% 300 - 150;
                  heat = (heat + load + %d) / 5 %% 400 - 100;
                  mode = %d; gear = %d; return %d;
              }
          """
              .formatted(
                  random.nextInt(1, 7),
                  String.join(" || ", states),
                  random.nextInt(2, 10),
                  random.nextInt(999),
                  random.nextInt(999),
                  random.nextInt(5),
                  random.nextInt(3),
                  i));
    }
    return text
        + """
            return -1;
        }
        int main(void)
        {
            for (;;) {
                int event = __VERIFIER_nondet_int();
                if (event < 1 || event > 6) return 0;
                step(event);
            }
        }
        """;
  }

  private static String limit(Random random) {
    return (random.nextBoolean() ? "< " : "> ") + random.nextInt(-200, 200);
  }
}
