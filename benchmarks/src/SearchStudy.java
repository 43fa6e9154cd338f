import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Measures the metaheuristics and fitness functions. Run through {@code benchmarks/search}. */
@NullMarked
public final class SearchStudy {
  private static final List<String> PARTS = List.of("hardness", "genetic");

  private SearchStudy() {}

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    Arguments given = new Arguments("search PART --all", arguments);
    boolean all = given.has("--all");
    SearchTables tables =
        all ? new SearchTables(SyntheticTargets.PER_SHAPE, 20) : new SearchTables(1, 1);
    for (String part : given.parts(PARTS)) {
      StringBuilder text =
          new StringBuilder(
              "By `benchmarks/search %s%s` on %s.%n%n"
                  .formatted(part, all ? " --all" : "", LocalDate.now(ZoneOffset.UTC)));
      if (part.equals("hardness")) {
        tables.hardness(text);
      } else {
        tables.genetic(text);
      }
      System.out.println(text);
    }
  }
}
