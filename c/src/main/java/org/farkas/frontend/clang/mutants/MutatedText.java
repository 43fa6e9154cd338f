package org.farkas.frontend.clang.mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.instrument.Instrumenter;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.frontend.clang.instrument.VolatileAccesses;
import org.farkas.ir.MutantSwitch;
import org.jspecify.annotations.NullMarked;

/**
 * A file with all its mutants and without marks. Each changed expression {@code e} becomes {@code
 * (__farkas_mutant(k) ? changed : e)}, so mutant {@code k} runs if that function is true for it.
 */
@NullMarked
public final class MutatedText {
  private static final String C_SWITCH = "extern int %s(int);\n".formatted(MutantSwitch.FUNCTION);

  /** A number in braces is no longer a constant, so it may look like a narrowing conversion. */
  private static final String CPP_SWITCH =
      """
      #pragma clang diagnostic ignored "-Wc++11-narrowing"
      extern "C" int %1$s(int) noexcept;
      #define %1$s(k) (__builtin_is_constant_evaluated() ? 0 : %1$s(k))
      """
          .formatted(MutantSwitch.FUNCTION);

  private static final Pattern ERROR =
      Pattern.compile("(?m)^(.*?):(\\d+):\\d+: (?:fatal )?error: ");

  /** An error may be reported so many lines away from the start of its expression. */
  private static final int NEARBY_LINES = 5;

  private final List<Change> changes;
  private final List<Site> others;
  private final Function<Change.Excerpt, String> excerpts;
  private final BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter;
  private final String declaration;

  private MutatedText(
      List<Change> changes,
      List<Site> others,
      Function<Change.Excerpt, String> excerpts,
      BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter,
      String declaration) {
    this.changes = new ArrayList<>(changes);
    this.others = others;
    this.excerpts = excerpts;
    this.instrumenter = instrumenter;
    this.declaration = declaration;
  }

  /**
   * The text of a C file.
   *
   * @param sites of the instrumented text, of which those of volatile objects stay
   * @param instrumenter writes the text with some sites and one more declaration
   */
  public static MutatedText ofC(
      String text,
      List<Change> changes,
      List<Site> sites,
      int volatileReads,
      BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter) {
    List<Site> reads = sites.stream().filter(VolatileAccesses::ofVolatile).toList();
    return new MutatedText(
        changes,
        reads,
        each -> Instrumenter.excerpt(text, each.start(), each.end(), reads, volatileReads),
        instrumenter,
        C_SWITCH);
  }

  /** The text of a C++ file. */
  public static MutatedText ofCpp(
      String text,
      List<Change> changes,
      BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter) {
    return new MutatedText(
        changes,
        List.of(),
        each -> text.substring(each.start(), each.end()),
        instrumenter,
        CPP_SWITCH);
  }

  /** Writes the text, without the entries. */
  public Instrumenter.Instrumented write() {
    List<Site> sites = new ArrayList<>();
    for (Change change : changes) {
      String test = "(%s(%d) ? ".formatted(MutantSwitch.FUNCTION, change.mutant().id());
      String before =
          change.replacement().isEmpty()
              ? test + "(void)0 : (void)("
              : test + "(" + change.text(excerpts) + ") : (";
      sites.add(new Site.Text(change.start(), change.end(), before, "))"));
    }
    sites.addAll(others);
    return instrumenter.apply(VolatileAccesses.nested(sites), declaration);
  }

  /**
   * Leaves out the mutants at the places of a compiler's errors; no run reaches them then. Returns
   * whether there are any.
   */
  public boolean dropRefused(String messages) {
    boolean dropped = false;
    for (Matcher error = ERROR.matcher(messages); error.find(); ) {
      String file = error.group(1);
      int line = Integer.parseInt(error.group(2));
      dropped |= drop(file, line, 0);
    }
    for (Matcher error = ERROR.matcher(messages); !dropped && error.find(); ) {
      dropped = drop(error.group(1), Integer.parseInt(error.group(2)), NEARBY_LINES);
    }
    return dropped;
  }

  private boolean drop(String file, int line, int distance) {
    return changes.removeIf(
        each ->
            each.mutant().where().file().equals(file)
                && Math.abs(each.mutant().where().line() - line) <= distance);
  }
}
