import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A source text that holds all mutants of its comparisons; a variable chooses one at run time. Each
 * comparison gets the five other operators, and a constant operand plus and minus one.
 *
 * @param count the mutants have the numbers from 1 to this
 */
@NullMarked
record ComparisonMutants(String text, int count) {
  static final String SELECTOR = "chosen_mutant";
  private static final List<String> OPERATORS = List.of("<=", ">=", "==", "!=", "<", ">");
  private static final Pattern CONSTANT = Pattern.compile("-?(\\d[\\w.+-]*|'.+'|[A-Z][A-Z\\d_]*)");

  /**
   * Mutates the comparisons of a result's boundary items that stand on one line, outside macros.
   */
  static ComparisonMutants of(String source, JsonNode result) {
    List<String> lines = source.lines().toList();
    SortedMap<Integer, String> comparisons = new TreeMap<>();
    for (JsonNode item : result.required("items")) {
      int offset =
          lines.stream()
                  .limit(item.required("line").asInt() - 1L)
                  .mapToInt(line -> line.length() + 1)
                  .sum()
              + item.required("column").asInt()
              - 1;
      String text = item.required("text").asText();
      if (item.required("kind").asText().equals("boundary") && source.startsWith(text, offset)) {
        comparisons.put(offset, text);
      }
    }
    StringBuilder out = new StringBuilder("int " + SELECTOR + ";\n");
    int at = 0;
    int count = 0;
    for (Map.Entry<Integer, String> comparison : comparisons.entrySet()) {
      List<String> parts = split(comparison.getValue());
      if (comparison.getKey() < at || parts.isEmpty()) {
        continue;
      }
      out.append(source, at, comparison.getKey());
      out.append(
          "({ __auto_type l_ = +(%s); __auto_type r_ = +(%s); "
              .formatted(parts.get(0), parts.get(2)));
      for (String mutant : mutants(parts)) {
        count++;
        out.append("%s == %d ? %s : ".formatted(SELECTOR, count, mutant));
      }
      out.append("l_ %s r_; })".formatted(parts.get(1)));
      at = comparison.getKey() + comparison.getValue().length();
    }
    return new ComparisonMutants(out.append(source, at, source.length()).toString(), count);
  }

  private static List<String> mutants(List<String> parts) {
    String own = parts.get(1);
    List<String> mutants = new ArrayList<>();
    OPERATORS.stream()
        .filter(each -> !each.equals(own))
        .forEach(each -> mutants.add("l_ " + each + " r_"));
    for (String step : List.of(" + 1", " - 1")) {
      if (CONSTANT.matcher(parts.get(2)).matches()) {
        mutants.add("l_ " + own + " r_" + step);
      } else if (CONSTANT.matcher(parts.get(0)).matches()) {
        mutants.add("l_" + step + " " + own + " r_");
      }
    }
    return mutants;
  }

  /** Left operand, operator and right operand; empty if the operator has no spaces around it. */
  private static List<String> split(String comparison) {
    int depth = 0;
    for (int i = 0; i < comparison.length(); i++) {
      char c = comparison.charAt(i);
      boolean quoted = i > 0 && comparison.charAt(i - 1) == '\'';
      depth += quoted ? 0 : c == '(' || c == '[' ? 1 : c == ')' || c == ']' ? -1 : 0;
      for (String operator : OPERATORS) {
        if (depth == 0 && comparison.startsWith(" " + operator + " ", i)) {
          return List.of(
              comparison.substring(0, i),
              operator,
              comparison.substring(i + operator.length() + 2));
        }
      }
    }
    return List.of();
  }
}
