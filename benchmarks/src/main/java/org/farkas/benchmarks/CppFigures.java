package org.farkas.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks the verdicts of C++ programs. Run through {@code benchmarks/benchmark cpp}. */
@NullMarked
public final class CppFigures {
  private static final double LIMIT_SECONDS = 30;

  private final Path root;
  private final Path scratch;
  private final StringBuilder text = new StringBuilder();
  private final List<String> only;
  private final int hierarchies;
  private final int states;
  private boolean missed;

  private CppFigures(Arguments given) throws IOException {
    root = Arguments.ROOT;
    only = given.list("--only");
    hierarchies = given.number("--hierarchies", 20);
    states = given.number("--states", 5);
    scratch = Files.createTempDirectory("farkas-cpp");
  }

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    CppFigures figures =
        new CppFigures(
            new Arguments("cpp --only=SUBJECT,... --hierarchies=N --states=N", arguments));
    figures.run();
    System.exit(figures.missed ? 1 : 0);
  }

  private void run() throws Exception {
    JsonNode expected =
        new ObjectMapper().readTree(root.resolve("benchmarks/data/classes/expected.json").toFile());
    text.append(
        "By `benchmarks/benchmark cpp` on %s, %d processors (%s).%n"
            .formatted(
                LocalDate.now(ZoneOffset.UTC),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("os.arch")));
    table("The five programs of Lapierre (1998):", expected.required("thesis"), true);
    table("The twelve own subjects:", expected.required("own"), false);
    differential();
    verdicts();
    System.out.println(text);
  }

  private void table(String title, JsonNode subjects, boolean trees) throws Exception {
    text.append("\n").append(title).append("\n\n");
    Results.header(
        text,
        "subject | targets | covered | infeasible | open | as expected | certificates | seconds"
            + (trees ? " | covered by `trees`" : ""));
    for (JsonNode subject : subjects) {
      String name = subject.required("file").asText().replace(".cpp", "");
      if (only.isEmpty() || only.contains(name)) {
        Results.row(text, measure(name, subject, trees).toArray());
      }
    }
  }

  private List<Object> measure(String name, JsonNode subject, boolean trees) throws Exception {
    Generated run = generate(subject, "portfolio");
    Set<String> infeasible = new TreeSet<>();
    subject.required("infeasible").forEach(each -> infeasible.add(each.asText()));
    boolean right = run.targets("open") == 0 && infeasibleTargets(run).equals(infeasible);
    boolean proofs = run.targets("infeasible") > 0;
    boolean certified = !proofs || farkas(List.of("certify", run.folder().toString())).exit() == 0;
    missed |= !right || !certified || run.seconds() > LIMIT_SECONDS;
    List<Object> cells = new ArrayList<>(List.of(name));
    Stream.of("total", "covered", "infeasible", "open").map(run::targets).forEach(cells::add);
    cells.add(right ? "yes" : "no");
    cells.add(!proofs ? "-" : certified ? "confirmed" : "not confirmed");
    cells.add(run.seconds());
    if (trees) {
      int covered = generate(subject, "trees").targets("covered");
      missed |= covered != run.targets("total") - infeasible.size();
      cells.add(covered);
    }
    return cells;
  }

  /** The targets that are proved infeasible, as expected.json names them. */
  private static Set<String> infeasibleTargets(Generated run) {
    Set<String> names = new TreeSet<>();
    for (JsonNode item : run.result().required("items")) {
      if (item.required("verdict").asText().equals("infeasible")) {
        names.add(item.required("text").asText() + " " + item.required("outcome").asText());
      }
    }
    return names;
  }

  private Generated generate(JsonNode subject, String strategy) throws Exception {
    return Generated.of(
        root,
        scratch,
        root.resolve("benchmarks/data/classes").resolve(subject.required("file").asText()),
        subject.required("function").asText(),
        List.of(
            "--scope=" + subject.path("scope").asText("static"),
            "--criterion=branch",
            "--strategy=" + strategy));
  }

  private Measured farkas(List<String> arguments) throws Exception {
    return Measured.timed(
        Stream.concat(Stream.of(root.resolve("farkas").toString()), arguments.stream()).toList(),
        scratch);
  }

  private void differential() throws Exception {
    long differences = count(oracle("c/machine", "CppDifferential", hierarchies), "difference: ");
    missed |= differences > 0;
    text.append(
        "%nThe differential oracle finds %d differences on %d hierarchies.%n"
            .formatted(differences, hierarchies));
  }

  private void verdicts() throws Exception {
    String output = oracle("c/app", "CppVerdictOracle", states);
    long wrong = count(output, "wrong: ");
    missed |= wrong > 0;
    text.append(
        "Native runs take %d of the %d infeasible branches of %d programs with templates and state.%n"
            .formatted(wrong, count(output, "infeasible: "), states));
  }

  private static long count(String output, String start) {
    return output.lines().filter(each -> each.startsWith(start)).count();
  }

  /** An oracle is part of the tests, and so is compiled here, with its generator of programs. */
  private String oracle(String module, String name, int seeds) throws Exception {
    Path programs = Path.of(System.getProperty("java.home"), "bin");
    String classPath = System.getProperty("java.class.path");
    Path classes = Files.createTempDirectory(scratch, "oracle");
    Path sources = root.resolve(module + "/src/test/java");
    Measured compiled =
        Measured.timed(
            List.of(
                programs.resolve("javac").toString(),
                "-proc:none",
                "-d",
                classes.toString(),
                "-cp",
                classPath,
                "-sourcepath",
                Stream.of("c/program", "c/machine", "c/app")
                    .map(each -> root.resolve(each + "/src/test/java").toString())
                    .collect(Collectors.joining(":")),
                sources.resolve("org/farkas/oracle/" + name + ".java").toString()),
            scratch);
    if (compiled.exit() != 0) {
      throw new IOException("%s does not compile: %s".formatted(name, compiled.output()));
    }
    List<String> command =
        List.of(
            programs.resolve("java").toString(),
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-Dorg.bytedeco.javacpp.nopointergc=true",
            "-cp",
            classes + ":" + classPath,
            "org.farkas.oracle." + name,
            Integer.toString(seeds),
            scratch.toString(),
            root.resolve("farkas").toString());
    Measured run = Measured.timed(command, scratch).decided();
    System.err.print(run.output());
    return run.output();
  }
}
