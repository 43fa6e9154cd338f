package org.farkas.job.options;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * The declaration of an option.
 *
 * @param name its key in {@code farkas.yaml}, and its flag without the dashes
 * @param label stands for the value in the help; empty for a switch
 * @param parser throws {@link IllegalArgumentException} if a text is not of the type
 * @param traits its group, and how it differs from one value, for any function in any language
 * @param summary for {@code farkas help generate}, if possible in one line
 * @param details what the man page and the reference add to the summary; may be empty
 */
@NullMarked
public record Option<T>(
    String name,
    String label,
    Function<String, T> parser,
    List<Trait> traits,
    String summary,
    String details) {
  public static final List<String> ALL_LANGUAGES = List.of("C", "C++", "Java");

  /** A property of an option; it has at most one of each type. */
  public sealed interface Trait {}

  /** The headings of the help. */
  public enum Group implements Trait {
    COMMON("Common options"),
    CODE("Code under test"),
    BUILDING("Building the code"),
    COMMITTED("Keeping committed suites"),
    REPORTS("Reports"),
    OWN_TESTS("With --existing"),
    INPUTS("Inputs"),
    SEARCH("Search and suites"),
    PARALLEL("Parallel runs"),
    STRATEGY_CHOICE("Strategies"),
    LEVELLING("With --strategy levelling, cdg or levelling-cdg"),
    TREES("With --strategy trees"),
    EVOLVE("With --strategy evolve"),
    ENUMERATION("With --criterion paths or k-paths"),
    OTHER("Other options");

    public final String title;

    Group(String title) {
      this.title = title;
    }

    /** Whether it is in {@code farkas help strategies} instead of {@code farkas help generate}. */
    public boolean isForResearch() {
      return List.of(STRATEGY_CHOICE, LEVELLING, TREES, EVOLVE, ENUMERATION).contains(this);
    }
  }

  /** The only language that it is for; C includes C++. */
  public enum Language implements Trait {
    C,
    JAVA
  }

  /**
   * Narrows {@link Language#C} for the help. A project may mix C and C++, so the option is accepted
   * for both, and a file of the other language refuses or ignores it.
   */
  enum Dialect implements Trait {
    NOT_CPP,
    ONLY_CPP
  }

  /** The innermost place where it may be given. PROJECT is the top level of the file. */
  public enum Level implements Trait {
    COMMAND_LINE,
    PROJECT,
    FILE,
    FUNCTION
  }

  /** How values are written in {@code farkas.yaml}, and how layers combine them. */
  public enum Form implements Trait {
    SWITCH,
    VALUE,
    /** A path, relative to the folder of {@code farkas.yaml}. */
    PATH,
    /** The lists of all layers are joined. */
    LIST,
    PATHS,
    /** A list that replaces those of lower layers. */
    WHOLE_LIST,
    /** A whole list of NAME=VALUE, which may be written as a mapping. */
    PAIRS,
    /** A mapping, which is overridden name by name. */
    BY_NAME
  }

  enum Effect implements Trait {
    SAME_RESULTS
  }

  /** Without one, the default is the empty text. */
  record Default(String text) implements Trait {}

  record Aliases(List<String> flags) implements Trait {}

  /** What follows the flag in the error for code in another language. */
  record Refusal(String message, String advice) implements Trait {}

  private <A extends Trait> Optional<A> trait(Class<A> type) {
    return traits.stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  public String flag() {
    return "--" + name;
  }

  /** The other spellings of the flag. */
  public List<String> aliases() {
    return trait(Aliases.class).map(Aliases::flags).orElse(List.of());
  }

  public Group group() {
    return trait(Group.class).orElseThrow();
  }

  public Form form() {
    return label.isEmpty() ? Form.SWITCH : trait(Form.class).orElse(Form.VALUE);
  }

  public Level level() {
    return trait(Level.class).orElse(Level.FUNCTION);
  }

  public boolean isAllowedAt(Level place) {
    return place.compareTo(level()) <= 0;
  }

  public boolean isFor(Language code) {
    return trait(Language.class).orElse(code) == code;
  }

  /** The names of the languages in which it has an effect. */
  public List<String> languages() {
    if (isFor(Language.JAVA)) {
      return isFor(Language.C) ? ALL_LANGUAGES : List.of("Java");
    }
    return trait(Dialect.class)
        .map(each -> List.of(each == Dialect.ONLY_CPP ? "C++" : "C"))
        .orElse(List.of("C", "C++"));
  }

  /** The summary and the details. */
  public String help() {
    return (summary + " " + details).strip();
  }

  /** The error for code that it {@linkplain #isFor is not for}. */
  public DiagnosticException wrongLanguage() {
    Refusal usual =
        isFor(Language.C)
            ? new Refusal("is for C, not for Java", "see docs/guides/java.md")
            : new Refusal("is for Java, not for C", "remove the option");
    Refusal refusal = trait(Refusal.class).orElse(usual);
    return Values.bad(flag() + " " + refusal.message(), refusal.advice());
  }

  /** Whether another value can change a function's tests or verdicts, so that none is reused. */
  public boolean changesResults() {
    return !traits.contains(Effect.SAME_RESULTS);
  }

  /** Reads one value; throws {@link IllegalArgumentException} with a message for the user. */
  public T parse(String text) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Invalid value for option '%s': %s".formatted(flag(), e.getMessage()), e);
    }
  }

  T defaultValue() {
    return parse(trait(Default.class).map(Default::text).orElse(""));
  }

  @Override
  public String toString() {
    return flag();
  }
}
