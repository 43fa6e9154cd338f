package org.farkas.job.options;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * The values of one layer, or of several that are combined. A value is checked when it is read, so
 * one that is overridden causes no error.
 */
@NullMarked
public record Settings(List<Setting> entries) {
  public static final Settings NONE = new Settings(List.of());

  public Settings {
    entries = List.copyOf(entries);
  }

  /** Whether the user gave the option a value. */
  public boolean has(Option<?> option) {
    return !of(option).isEmpty();
  }

  /** The value that the user gave, or the declared default. */
  public <T> T get(Option<T> option) {
    return find(option).orElseGet(option::defaultValue);
  }

  public <T> Optional<T> find(Option<T> option) {
    return all(option).stream().findFirst();
  }

  /** The values of a repeatable option, those of lower layers first. */
  public <T> List<T> all(Option<T> option) {
    return of(option).stream().map(each -> value(option, each)).toList();
  }

  /** The values of an option: those that were given, or else those of the named system. */
  public List<Setting> of(Option<?> option) {
    List<Setting> given = among(entries, option);
    return system()
        .filter(_ -> given.isEmpty() || option.equals(Options.STRATEGY))
        .map(system -> among(system.options(), option))
        .orElse(given);
  }

  /** The published system that {@code --strategy} names. */
  public Optional<PublishedSystem> system() {
    return among(entries, Options.STRATEGY).stream()
        .findFirst()
        .flatMap(each -> PublishedSystem.named(each.text()));
  }

  private static List<Setting> among(List<Setting> settings, Option<?> option) {
    return settings.stream().filter(each -> each.option().equals(option)).toList();
  }

  public Settings filter(Predicate<Setting> kept) {
    return new Settings(entries.stream().filter(kept).toList());
  }

  /** Adds values that replace none. */
  public Settings followedBy(Settings more) {
    return new Settings(Stream.concat(entries.stream(), more.entries.stream()).toList());
  }

  /** Puts another layer on top. */
  public Settings overriddenBy(Settings upper) {
    return overriddenBy(upper, name -> name);
  }

  /**
   * The same where names in mappings have several spellings.
   *
   * @param identity gives equal objects for the spellings of one name
   */
  public Settings overriddenBy(Settings upper, Function<String, Object> identity) {
    Settings kept =
        filter(each -> upper.entries.stream().noneMatch(other -> other.replaces(each, identity)));
    return kept.followedBy(upper);
  }

  /**
   * Runs a conversion that has no side effects. Its error gets the place of the entry of {@code
   * farkas.yaml} without which it succeeds, or the file's name if it takes several entries.
   */
  public <T> T convert(Function<Settings, T> conversion) {
    try {
      return conversion.apply(this);
    } catch (DiagnosticException e) {
      List<Setting> suspects = filter(Setting::isFromFile).entries;
      if (suspects.isEmpty() || !e.diagnostic().where().equals(SourceSpan.UNKNOWN)) {
        throw e;
      }
      for (Setting suspect : suspects) {
        if (filter(each -> !each.equals(suspect)).accepts(conversion)) {
          throw Values.at(suspect.where(), e);
        }
      }
      throw filter(each -> !each.isFromFile()).accepts(conversion)
          ? Values.at(new SourceSpan(suspects.getFirst().where().file(), 0, 0), e)
          : e;
    }
  }

  private boolean accepts(Function<Settings, ?> conversion) {
    try {
      var _ = conversion.apply(this);
      return true;
    } catch (DiagnosticException _) {
      return false;
    }
  }

  private static <T> T value(Option<T> option, Setting setting) {
    try {
      return option.parse(setting.text());
    } catch (IllegalArgumentException e) {
      throw Values.at(setting.where(), Values.bad(String.valueOf(e.getMessage()), ""));
    }
  }
}
