package org.farkas.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs each subject under each strategy several times, in turns so that what else the machine does
 * meets all alike, and prints the medians. Run through {@code benchmarks/benchmark strategies}.
 */
public final class Strategies {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final List<String> STRATEGIES = List.of("explore", "bounded", "portfolio");

  /** So many settings come first, and the next one is compared with the best of them. */
  private static final int PARTS = 2;

  private final Path root;
  private final Path scratch;
  private final String budget;
  private final int runs;
  private final List<String> only;

  private record Unit(String name, Path file, String function, List<String> arguments) {}

  /** Medians of one unit under one strategy. */
  private record Cell(double seconds, int undecided, long peakMebibytes) {}

  private Strategies(Arguments given) throws IOException {
    root = Arguments.ROOT;
    scratch = Files.createTempDirectory("farkas-strategies");
    budget = given.text("--budget").orElse("8s");
    runs = given.number("--runs", 3);
    only = given.list("--only");
  }

  public static void main(String[] arguments) throws Exception {
    String usage = "strategies --budget=TIME --runs=N --only=NAME,...";
    new Strategies(new Arguments(usage, arguments)).run();
  }

  private void run() throws IOException, InterruptedException {
    StringBuilder text = new StringBuilder();
    text.append(
        "%s, medians of %d runs; seconds of whole runs and targets left open%n%n"
            .formatted(LocalDate.now(), runs));
    List<String> settings = STRATEGIES;
    Results.header(
        text,
        "subject | explore | open | bounded | open | portfolio | open | MiB | portfolio to the"
            + " better");
    TreeMap<String, Double> logarithms = new TreeMap<>();
    int decided = 0;
    List<Unit> units = units();
    for (Unit unit : units) {
      List<Cell> cells = cells(unit, settings);
      StringBuilder row = new StringBuilder("| " + unit.name());
      for (int i = 0; i < cells.size(); i++) {
        Cell cell = cells.get(i);
        row.append(number(" | %.1f", cell.seconds())).append(" | " + cell.undecided());
        logarithms.merge(settings.get(i), Math.log(cell.seconds()), Double::sum);
      }
      Cell compared = cells.get(PARTS);
      decided += compared.undecided() == 0 ? 1 : 0;
      row.append(" | " + cells.stream().mapToLong(Cell::peakMebibytes).max().orElseThrow());
      row.append(" | " + ratio(cells.subList(0, PARTS), compared) + " |\n");
      System.err.print(row);
      text.append(row);
    }
    text.append("\nGeometric means:");
    for (String setting : settings) {
      double mean = Math.exp(logarithms.get(setting) / units.size());
      text.append(" " + setting + number(" %.2f s", mean)).append(",");
    }
    String compared = settings.get(PARTS);
    text.append(
        " %s decides %d of %d units completely.\n".formatted(compared, decided, units.size()));
    System.out.println(text);
  }

  /** To the quicker one of those that left the fewest open. */
  private static String ratio(List<Cell> parts, Cell portfolio) {
    int fewest = parts.stream().mapToInt(Cell::undecided).min().orElseThrow();
    if (portfolio.undecided() < fewest) {
      return "decides more";
    }
    double best =
        parts.stream()
            .filter(cell -> cell.undecided() == fewest)
            .mapToDouble(Cell::seconds)
            .min()
            .orElseThrow();
    return number("%.2f", portfolio.seconds() / best)
        + (portfolio.undecided() > fewest ? ", decides less" : "");
  }

  private static String number(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }

  private List<Cell> cells(Unit unit, List<String> settings)
      throws IOException, InterruptedException {
    List<List<Cell>> measured = new ArrayList<>();
    settings.forEach(_ -> measured.add(new ArrayList<>()));
    for (int run = 0; run < runs; run++) {
      for (int i = 0; i < settings.size(); i++) {
        measured.get(i).add(measure(unit, settings.get(i)));
      }
    }
    return measured.stream().map(Strategies::median).toList();
  }

  private static Cell median(List<Cell> cells) {
    int middle = cells.size() / 2;
    return new Cell(
        cells.stream().mapToDouble(Cell::seconds).sorted().toArray()[middle],
        cells.stream().mapToInt(Cell::undecided).sorted().toArray()[middle],
        cells.stream().mapToLong(Cell::peakMebibytes).sorted().toArray()[middle]);
  }

  private Cell measure(Unit unit, String setting) throws IOException, InterruptedException {
    List<String> options =
        new ArrayList<>(List.of("--strategy", setting, "--budget", budget, "--jobs", "1"));
    options.addAll(unit.arguments());
    Generated run = Generated.of(root, scratch, unit.file(), unit.function(), options);
    return new Cell(run.seconds(), run.targets("open"), run.peakMebibytes());
  }

  private List<Unit> units() throws IOException {
    List<Unit> units = new ArrayList<>();
    List<Path> folders;
    try (Stream<Path> children = Files.list(root.resolve("benchmarks/data/subjects"))) {
      folders = children.filter(Files::isDirectory).sorted().toList();
    }
    for (Path folder : folders) {
      String name = folder.getFileName().toString();
      if (!name.equals("bubble6")) { // for counting paths
        JsonNode expected = JSON.readTree(folder.resolve("expected.json").toFile());
        Path file = folder.resolve(expected.get("file").asText());
        units.add(new Unit(name, file, expected.get("function").asText(), texts(expected)));
      }
    }
    return units.stream().filter(u -> only.isEmpty() || only.contains(u.name())).toList();
  }

  private static List<String> texts(JsonNode unit) {
    List<String> result = new ArrayList<>();
    if (unit.has("arguments")) {
      unit.get("arguments").forEach(each -> result.add(each.asText()));
    }
    return result;
  }
}
