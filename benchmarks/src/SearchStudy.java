import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Measures the metaheuristics and fitness functions. Run through {@code benchmarks/search}. */
@NullMarked
public final class SearchStudy {
  private static final List<String> PARTS = List.of("hardness", "genetic", "cases", "public");
  private static final String PAGE = "docs/strategies/evolve-figures.md";

  private SearchStudy() {}

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    Path root = Path.of(arguments[0]).toAbsolutePath();
    List<String> parts = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
    boolean write = parts.remove("--write");
    boolean all = parts.remove("--all");
    Optional<Path> folder =
        parts.stream()
            .filter(each -> each.startsWith("--public="))
            .findFirst()
            .map(each -> Path.of(each.substring("--public=".length())));
    parts.removeIf(each -> each.startsWith("--public="));
    if (!PARTS.containsAll(parts)) {
      System.err.println(
          "usage: benchmarks/search [PART...] [--all] [--public=DIR] [--write]; the parts are "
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
        case "cases" -> new NumericFigures(root).cases(text);
        case "public" -> {
          if (folder.isEmpty()) {
            System.err.println("public: skipped without --public=DIR");
            continue;
          }
          new NumericFigures(root).publicCode(folder.get(), text);
        }
        default -> throw new IllegalArgumentException("unknown part " + part);
      }
      System.out.println(text);
      if (write) {
        Results.writeSectionOf(root.resolve(PAGE), part, text.toString());
      }
    }
  }
}
