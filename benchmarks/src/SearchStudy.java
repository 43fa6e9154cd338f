import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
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
    Arguments given = new Arguments("search PART --all --public=DIR --write", arguments);
    Path root = Arguments.ROOT;
    boolean all = given.has("--all");
    Optional<Path> folder = given.path("--public");
    SearchTables tables =
        all ? new SearchTables(SyntheticTargets.PER_SHAPE, 20) : new SearchTables(1, 1);
    for (String part : given.parts(PARTS)) {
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
      if (given.has("--write")) {
        Results.writeSectionOf(root.resolve(PAGE), part, text.toString());
      }
    }
  }
}
