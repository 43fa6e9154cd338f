package org.farkas.model;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An assumption about the code around a function. Ordinary programs may break it, so a proof rests
 * on it only if the user accepts it.
 *
 * @param subject the function or object that it is about
 */
@NullMarked
public record NamedAssumption(Name name, String subject) {
  private static final Pattern KEY = Pattern.compile("\\s*([a-z-]+)\\s*\\(\\s*(\\S.*?)\\s*\\)\\s*");

  /** The assumptions, each with the kind under which a prover lists it for all subjects at once. */
  public enum Name {
    LOCAL_EFFECTS(
        Assumption.Kind.STUB_EFFECTS,
        "%s() writes only to what its arguments point to directly, returns only new objects and"
            + " does not call back"),
    LOCAL_CALLBACKS(
        Assumption.Kind.STUB_EFFECTS,
        "the functions that %s() calls through pointers write only to what their arguments point to"
            + " directly, return only new objects and do not call back"),
    STABLE_VOLATILE(
        Assumption.Kind.VOLATILE, "no interrupt, thread or device acts when `%s` is accessed"),
    NO_INTERRUPTS(
        Assumption.Kind.VOLATILE, "no interrupt, thread or device changes memory while %s() runs"),
    NOT_OVERRIDDEN(Assumption.Kind.WEAK_DEFINITIONS, "no other file overrides the weak `%s`"),
    VALID_POINTERS(
        Assumption.Kind.POINTER_VALUES,
        "the input pointers of %s() are NULL or point to aligned objects"),
    DECLARED_ARRAYS(
        Assumption.Kind.DECLARED_ARRAY,
        "the array parameters of %s() are not NULL and have their declared lengths");

    private final Assumption.Kind kind;
    private final String sentence;

    Name(Assumption.Kind kind, String sentence) {
      this.kind = kind;
      this.sentence = sentence;
    }

    public Assumption.Kind kind() {
      return kind;
    }

    /** As users write it and certificates store it. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Reads a {@link #key}. */
  public static Optional<NamedAssumption> ofKey(String key) {
    Matcher parts = KEY.matcher(key);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Stream.of(Name.values())
        .filter(each -> each.label().equals(parts.group(1)))
        .findFirst()
        .map(each -> new NamedAssumption(each, parts.group(2)));
  }

  /** Its key under {@code assume:}, such as {@code local-effects(log_line)}. */
  public String key() {
    return name.label() + "(" + subject + ")";
  }

  public String sentence() {
    return name.sentence.formatted(subject);
  }

  /** The assumption as a proof lists it after the user has accepted it. */
  public Assumption accepted(String reason) {
    return AssumptionTemplate.ACCEPTED.of(key(), sentence(), reason);
  }
}
