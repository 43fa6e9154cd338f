package org.farkas.frontend.clang.mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.frontend.clang.instrument.Instrumenter;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.frontend.clang.instrument.VolatileAccesses;
import org.farkas.ir.MutantSwitch;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/**
 * A file with all its mutants and without marks. Each changed expression {@code e} becomes {@code
 * (__farkas_mutant(k) ? changed : e)}, so mutant {@code k} runs if that function is true for it.
 */
@NullMarked
public final class MutatedText {
  private static final String C_SWITCH = "extern int %s(int);\n".formatted(MutantSwitch.FUNCTION);

  /** A number in braces is no longer a constant, so it may look like a narrowing conversion. */
  public static final String ALLOW_NARROWING =
      "#pragma clang diagnostic ignored \"-Wc++11-narrowing\"\n";

  private static final String CPP_SWITCH =
      ALLOW_NARROWING
          + """
          extern "C" int %1$s(int) noexcept;
          #define %1$s(k) (__builtin_is_constant_evaluated() ? 0 : %1$s(k))
          """
              .formatted(MutantSwitch.FUNCTION);

  private static final Pattern INSTANTIATION =
      Pattern.compile("in instantiation of function template specialization '.*?(\\w+)<");

  /** An error may be reported so many lines away from the start of its expression. */
  private static final int NEARBY_LINES = 5;

  private final String text;
  private final String macros;
  private final List<Change> changes;
  private final List<Site> others;
  private final Function<Change.Excerpt, String> excerpts;
  private final BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter;
  private final String declaration;
  private Supplier<String> marked = () -> "";

  private MutatedText(
      String text,
      String macros,
      List<Change> changes,
      List<Site> others,
      Function<Change.Excerpt, String> excerpts,
      BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter,
      String declaration) {
    this.changes = new ArrayList<>(changes);
    this.text = text;
    this.macros = macros;
    this.others = others;
    this.excerpts = excerpts;
    this.instrumenter = instrumenter;
    this.declaration = declaration;
  }

  /**
   * The text of a C file.
   *
   * @param macros the definitions of the user's macros, which suites may use
   * @param sites of the instrumented text, of which those of volatile objects stay
   * @param instrumenter writes the text with some sites and one more declaration
   */
  public static MutatedText ofC(
      String text,
      String macros,
      List<Change> changes,
      List<Site> sites,
      int volatileReads,
      BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter) {
    List<Site> reads = sites.stream().filter(VolatileAccesses::ofVolatile).toList();
    return new MutatedText(
        text,
        macros,
        changes,
        reads,
        each -> Instrumenter.excerpt(text, each.start(), each.end(), reads, volatileReads),
        instrumenter,
        C_SWITCH);
  }

  /** The text of a C file that only {@link #forSuites} writes, after its own declaration. */
  public static MutatedText declaring(String declaration, String text, List<Change> changes) {
    return new MutatedText(
        text,
        "",
        changes,
        List.of(),
        each -> text.substring(each.start(), each.end()),
        (sites, declared) ->
            Instrumenter.instrument(text, sites, List.of(), List.of(), 0, declared),
        declaration);
  }

  /** The same for a whole translation unit, with the switch of {@code mutants.c}. */
  public static MutatedText ofUnit(String text, List<Change> changes, boolean cpp) {
    return declaring(cpp ? CPP_SWITCH : C_SWITCH, text, changes);
  }

  /** The text of a C++ file. */
  public static MutatedText ofCpp(
      String text,
      String macros,
      List<Change> changes,
      BiFunction<List<Site>, String, Instrumenter.Instrumented> instrumenter) {
    return new MutatedText(
        text,
        macros,
        changes,
        List.of(),
        each -> text.substring(each.start(), each.end()),
        instrumenter,
        CPP_SWITCH);
  }

  /** Leaves out all other mutants. */
  public void keepOnly(Predicate<Mutant> wanted) {
    changes.removeIf(each -> !wanted.test(each.mutant()));
  }

  /** What a text with switches must declare first. */
  public String declaration() {
    return declaration;
  }

  /** Writes the text, without the entries. */
  public Instrumenter.Instrumented write() {
    List<Site> sites = switches(excerpts);
    sites.addAll(others);
    return instrumenter.apply(VolatileAccesses.nested(sites), declaration);
  }

  /** Writes a text that a suite can include in place of the user's file: it has only switches. */
  public String forSuites() {
    List<Site> sites = switches(each -> text.substring(each.start(), each.end()));
    return declaration
        + Instrumenter.excerpt(text, 0, text.length(), VolatileAccesses.nested(sites), 0)
        + "\n"
        + macros;
  }

  /** Gives it the same file with the marks of the trace, and with no other change. */
  public MutatedText withMarked(Supplier<String> file) {
    marked = file;
    return this;
  }

  /** Like {@link #forSuites}, with marks in place of the switches. */
  public String markedForSuites() {
    return marked.get() + "\n" + macros;
  }

  /** Whether the text has a mutant, which it does not if the compiler refused it. */
  public boolean has(Mutant mutant) {
    return changes.stream().anyMatch(each -> each.mutant().id() == mutant.id());
  }

  private List<Site> switches(Function<Change.Excerpt, String> copies) {
    List<Site> sites = new ArrayList<>();
    for (Change change : changes) {
      String test = "(%s(%d) ? ".formatted(MutantSwitch.FUNCTION, change.mutant().id());
      String before =
          change.replacement().isEmpty()
              ? test + "(void)0 : (void)("
              : test + "(" + change.text(copies) + ") : (";
      sites.add(new Site.Text(change.start(), change.end(), before, "))"));
    }
    return sites;
  }

  /**
   * Leaves out the mutants at the places of a compiler's errors; no run reaches them then. Returns
   * whether there are any.
   */
  public boolean dropRefused(List<CompilerError> errors) {
    boolean dropped = false;
    for (CompilerError each : errors) {
      dropped |= drop(each.places().getFirst(), 0);
      for (String note : each.notes()) {
        dropped |= dropSwappedArguments(note);
      }
    }
    return dropped || errors.stream().anyMatch(it -> drop(it.places().getFirst(), NEARBY_LINES));
  }

  /** Clang names only the first call for which swapped arguments give a bad instance. */
  private boolean dropSwappedArguments(String note) {
    Matcher template = INSTANTIATION.matcher(note);
    if (!template.find()) {
      return false;
    }
    Predicate<String> calls = Pattern.compile("\\b" + template.group(1) + " ?[(<]").asPredicate();
    return changes.removeIf(
        each ->
            each.mutant().kind() == Mutant.Kind.SWAPPED_ARGUMENTS
                && calls.test(each.mutant().text()));
  }

  private boolean drop(CompilerError.Place place, int distance) {
    return changes.removeIf(
        each ->
            each.mutant().where().file().equals(place.file())
                && Math.abs(each.mutant().where().line() - place.line()) <= distance);
  }
}
