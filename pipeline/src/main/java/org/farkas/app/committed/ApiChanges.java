package org.farkas.app.committed;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.app.committed.text.TestEdits;
import org.farkas.app.committed.text.Tokens;
import org.jspecify.annotations.NullMarked;

/** Matches the declarations that committed tests use with those of the code as it is now. */
@NullMarked
public final class ApiChanges {
  private final Map<String, Match> functions;
  private final Collection<Match> types;

  /** One declaration, then and now. */
  public record Match(Signature before, Signature now) {
    /** For each slot of today, the index of the old one, or -1 if it is new. */
    public List<Integer> origins() {
      List<String> old = before.names();
      List<String> names = now.names();
      List<Integer> origins = new ArrayList<>();
      int next = 0;
      for (Signature.Slot slot : now.slots()) {
        int origin = old.indexOf(slot.name());
        boolean renamed =
            origin < 0
                && next < old.size()
                && !names.contains(old.get(next))
                && !origins.contains(next)
                && before.slots().get(next).type().equals(slot.type());
        origins.add(renamed ? next : origin);
        next = origins.getLast() < 0 ? next : origins.getLast() + 1;
      }
      return origins;
    }

    /** What an old slot is called now; empty if it is gone. */
    public Optional<String> nameOf(String slot) {
      int old = before.names().indexOf(slot);
      int index = origins().indexOf(old);
      return old < 0
          ? Optional.of(slot)
          : index < 0 ? Optional.empty() : Optional.of(now.names().get(index));
    }

    /** The arguments of an old call, in today's order. */
    public <T> List<T> arguments(List<T> old, IntFunction<T> added) {
      List<Integer> origins = origins();
      return IntStream.range(0, origins.size())
          .mapToObj(i -> origins.get(i) < 0 ? added.apply(i) : old.get(origins.get(i)))
          .toList();
    }

    public boolean differs() {
      return !before.result().isEmpty()
          && !(before.name().equals(now.name()) && before.names().equals(now.names()));
    }
  }

  public ApiChanges(SuiteRecord before, List<Signature> functionsNow, List<Signature> typesNow) {
    this.functions =
        matched(
            before.sections().stream().map(SuiteRecord.Section::function).toList(), functionsNow);
    this.types =
        matched(before.types(), typesNow).values().stream().filter(Match::differs).toList();
  }

  /** The clear matches, by their old names. */
  public static Map<String, Match> matched(List<Signature> before, List<Signature> now) {
    Map<String, Signature> added = new LinkedHashMap<>();
    now.forEach(it -> added.put(it.name(), it));
    Map<String, Match> matches = new TreeMap<>();
    List<Signature> gone = new ArrayList<>();
    // A new overload in C++ changes the numbers in the names of the others.
    Map<String, List<Signature>> overloads =
        now.stream().collect(Collectors.groupingBy(ApiChanges::overload));
    for (Signature each : before) {
      List<Signature> same = overloads.getOrDefault(overload(each), List.of());
      if (same.size() == 1 && added.remove(same.getFirst().name()) != null) {
        matches.put(each.name(), new Match(each, same.getFirst()));
      }
    }
    for (Signature each : before.stream().filter(it -> !matches.containsKey(it.name())).toList()) {
      Optional.ofNullable(added.remove(each.name()))
          .ifPresentOrElse(
              same -> matches.put(each.name(), new Match(each, same)), () -> gone.add(each));
    }
    for (Signature each : gone) {
      best(each, added.values())
          .filter(other -> best(other, gone).equals(Optional.of(each)))
          .ifPresent(other -> matches.put(each.name(), new Match(each, other)));
    }
    return matches;
  }

  private static String overload(Signature function) {
    return function.name().replaceFirst("_\\d+$", "") + " " + function.word() + function.types();
  }

  /** A match is clear if no other candidate is as similar. */
  private static Optional<Signature> best(Signature wanted, Collection<Signature> candidates) {
    int most = candidates.stream().mapToInt(it -> similarity(wanted, it)).max().orElse(0);
    List<Signature> best =
        candidates.stream().filter(it -> similarity(wanted, it) == most).toList();
    return most > 0 && best.size() == 1 ? Optional.of(best.getFirst()) : Optional.empty();
  }

  /** Zero unless they have the same identifier or the same types. */
  private static int similarity(Signature one, Signature other) {
    boolean sameWord = one.word().equals(other.word());
    boolean sameTypes = one.result().equals(other.result()) && one.types().equals(other.types());
    if (!sameWord && !sameTypes) {
      return 0;
    }
    int pairs =
        (int)
            IntStream.range(1, one.name().length())
                .filter(i -> other.name().contains(one.name().substring(i - 1, i + 1)))
                .count();
    return (sameWord ? 4000 : 0)
        + (sameTypes ? 2000 : 0)
        + (one.names().equals(other.names()) ? 1000 : 0)
        + pairs;
  }

  /** Empty if the function that had this name is gone. */
  public Optional<Match> function(String oldName) {
    return Optional.ofNullable(functions.get(oldName));
  }

  public List<Match> changedFunctions() {
    return functions.values().stream().filter(Match::differs).toList();
  }

  public Collection<Match> changedTypes() {
    return types;
  }

  /** Whether {@link #followed} has to invent an argument for a test. */
  public boolean inventsArgument(String test) {
    return changedFunctions().stream()
        .filter(it -> it.origins().contains(-1))
        .anyMatch(it -> !withCalls(test, it).equals(test));
  }

  /** The text of a generated test that no longer compiles, written for today's declarations. */
  public String followed(String test) {
    String text = test;
    for (Match each : changedFunctions()) {
      text = withCalls(text, each);
    }
    for (Match each : types) {
      Tokens tokens = new Tokens(text);
      text =
          tokens.replaced(
              i -> tokens.is(i, each.before().word()) ? each.now().word() : tokens.text(i));
      for (String member : each.before().names()) {
        Optional<String> now = each.nameOf(member);
        text =
            now.isEmpty()
                ? TestEdits.removeMember(text, member)
                : now.get().equals(member) ? text : TestEdits.renameMember(text, member, now.get());
      }
    }
    return text;
  }

  private static String withCalls(String text, Match function) {
    return TestEdits.changeCalls(
        text,
        function.before().word(),
        function.before().slots().size(),
        function.now().word(),
        old -> function.arguments(old, i -> function.now().slots().get(i).zero()));
  }
}
