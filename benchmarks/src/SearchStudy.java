import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Measures the metaheuristics and fitness functions. Run through {@code benchmarks/search}. */
@NullMarked
public final class SearchStudy {
  private static final List<String> PARTS = List.of("hardness", "genetic");
  private static final String PAGE = "docs/strategies/evolve-figures.md";

  private SearchStudy() {}

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    Path root = Path.of(arguments[0]).toAbsolutePath();
    List<String> parts = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
    boolean write = parts.remove("--write");
    boolean all = parts.remove("--all");
    if (!PARTS.containsAll(parts)) {
      System.err.println(
          "usage: benchmarks/search [PART...] [--all] [--write]; the parts are "
              + String.join(", ", PARTS));
      System.exit(2);
    }
    SearchTables tables =
        all ? new SearchTables(SyntheticTargets.PER_SHAPE, 20) : new SearchTables(1, 3);
    for (String part : parts.isEmpty() ? PARTS : parts) {
      StringBuilder text =
          new StringBuilder(
              "By `benchmarks/search %s%s` on %s.%n%n"
                  .formatted(part, all ? " --all" : "", LocalDate.now(ZoneOffset.UTC)));
      switch (part) {
        case "hardness" -> tables.hardness(text);
        case "genetic" -> tables.genetic(text);
        default -> throw new IllegalArgumentException("unknown part " + part);
      }
      System.out.println(text);
      if (write) {
        Results.writeSectionOf(root.resolve(PAGE), part, text.toString());
      }
    }
  }
}
