package org.farkas.source.entries;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.source.EntryKind;
import org.farkas.source.PreparedEntry;
import org.jspecify.annotations.NullMarked;

/**
 * Which {@linkplain PreparedEntry prepared entries} a program gets.
 *
 * @param general for functions without options of their own; empty if no entries are to be chosen
 * @param own by function
 * @param entries those that the front end adds
 * @param stored those of stored tests, which are chosen again if they still fit
 */
@NullMarked
public record Preparations(
    Optional<Options> general,
    Map<String, Optional<Options>> own,
    List<PreparedEntry> entries,
    List<PreparedEntry> stored) {
  public static final Preparations NONE = of(List.of());

  /**
   * What the user says about the tests of one function. A name is empty if it is not given.
   *
   * @param setup the function that every test calls first
   * @param automatic whether new {@linkplain PreparedEntry#automatic automatic} entries are wanted
   */
  public record Options(String setup, String precondition, boolean automatic) {}

  public Preparations {
    own = Map.copyOf(own);
    entries = List.copyOf(entries);
    stored = List.copyOf(stored);
  }

  /** Exactly these entries, as stored tests need them. */
  public static Preparations of(List<PreparedEntry> entries) {
    return new Preparations(Optional.empty(), Map.of(), entries, List.of());
  }

  /** Entries that are chosen when the program is known. */
  public static Preparations chosenFor(Options options) {
    return new Preparations(Optional.of(options), Map.of(), List.of(), List.of());
  }

  /** The same where some functions have the general options of other preparations. */
  public Preparations withOwn(Map<String, Preparations> byFunction) {
    Map<String, Optional<Options>> all = new HashMap<>();
    byFunction.forEach((function, each) -> all.put(function, each.general));
    return new Preparations(general, all, entries, stored);
  }

  /** The same with the names of the entries that stored tests run. */
  public Preparations keeping(List<String> names) {
    return new Preparations(
        general,
        own,
        entries,
        names.stream().flatMap(each -> EntryKind.of(each).prepared().stream()).toList());
  }

  /** Empty if the function gets no entries. */
  public Optional<Options> optionsOf(String function) {
    return function.equals("main") ? Optional.empty() : own.getOrDefault(function, general);
  }

  public Preparations withAutomatic() {
    return new Preparations(
        general.map(it -> new Options(it.setup, it.precondition, true)), own, entries, stored);
  }
}
