package org.farkas.criteria.names;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.criteria.names.Contrast.Explanation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Names tests by their effect and its cause: {@code returns -EINVAL for length 9}. Tests that would
 * have the same name get a circumstance, a part of a text or an effect in which they differ. Only a
 * test that differs from another in nothing that a name can say gets a number.
 */
@NullMarked
public final class TestNames {
  /** Of the effect and the causes, as an identifier. */
  private static final int MAX_LENGTH = 60;

  private static final int MAX_ROUNDS = 10;

  private TestNames() {}

  /**
   * The name of a test.
   *
   * @param words its effect and causes as a phrase, without the function
   */
  public record Name(String identifier, String words) {}

  /**
   * A different name for each test.
   *
   * @param identifier makes one of the position of a test and its words
   * @param isTaken by the tests that a suite has already
   */
  public static List<Name> of(
      List<Example> tests,
      List<Explanation> explanations,
      BiFunction<Integer, String, String> identifier,
      Predicate<String> isTaken) {
    List<Draft> drafts =
        IntStream.range(0, tests.size())
            .mapToObj(i -> new Draft(i, tests.get(i), explanations.get(i)))
            .toList();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      Map<String, List<Draft>> namesakes = new LinkedHashMap<>();
      for (Draft each : drafts) {
        namesakes
            .computeIfAbsent(identifier.apply(each.position, each.words()), _ -> new ArrayList<>())
            .add(each);
      }
      namesakes.forEach(
          (name, rivals) -> {
            if (rivals.size() > 1 || isTaken.test(name)) {
              Map<Circumstance, Integer> holders = new HashMap<>();
              rivals.forEach(
                  each -> each.known().forEach(it -> holders.merge(it, 1, Integer::sum)));
              rivals.forEach(each -> each.tellApart(rivals, holders));
            }
          });
    }
    Set<String> given = new HashSet<>();
    List<Name> names = new ArrayList<>();
    for (Draft each : drafts) {
      names.add(
          Stream.iterate(1, number -> number + 1)
              .map(
                  number -> {
                    String words = (each.words() + (number == 1 ? "" : " #" + number)).strip();
                    return new Name(identifier.apply(each.position, words), words);
                  })
              .filter(it -> !isTaken.test(it.identifier()) && given.add(it.identifier()))
              .findFirst()
              .orElseThrow());
    }
    return names;
  }

  private static final class Draft {
    final int position;
    private final Example test;
    private final Explanation explanation;
    private final List<Circumstance> unused;
    private final List<Circumstance> causes = new ArrayList<>();

    /** Only a test with a rival needs them. */
    private @Nullable List<Circumstance> details;

    private String effect;

    Draft(int position, Example test, Explanation explanation) {
      this.position = position;
      this.test = test;
      this.effect = test.effect();
      this.unused = new ArrayList<>(explanation.circumstances());
      this.explanation = explanation;
      List<Circumstance> wanted = List.copyOf(unused.subList(0, explanation.causes()));
      wanted.stream().filter(this::add).forEachOrdered(unused::remove);
    }

    private List<Circumstance> details() {
      if (details == null) {
        details = explanation.circumstances().stream().flatMap(Circumstance::details).toList();
      }
      return details;
    }

    /** All that a name can say of its inputs. */
    Stream<Circumstance> known() {
      return Stream.concat(
              test.circumstances().stream().map(Circumstance::worded), details().stream())
          .distinct();
    }

    /**
     * Adds the best circumstance that some rival lacks, or else a detail, or another effect.
     *
     * @param holders how many of the rivals, with this test, have each circumstance
     */
    void tellApart(List<Draft> rivals, Map<Circumstance, Integer> holders) {
      List<Draft> others = rivals.stream().filter(it -> it != this).toList();
      ToIntFunction<Circumstance> sharing = it -> holders.getOrDefault(it.worded(), 1) - 1;
      Optional<Circumstance> difference =
          unused.stream()
              .filter(it -> others.isEmpty() || sharing.applyAsInt(it) < others.size())
              .min(Comparator.comparing(it -> 2 * sharing.applyAsInt(it) > others.size()));
      if (difference.isPresent()) {
        insert(difference.get());
        return;
      }
      Optional<Circumstance> detail =
          details().stream()
              .filter(it -> sharing.applyAsInt(it) < others.size())
              .min(Comparator.comparingInt(sharing));
      if (detail.isPresent()) {
        causes.removeIf(it -> it.key().equals(detail.get().key()) && !it.text().isEmpty());
        insert(detail.get());
      } else {
        test.effects().stream()
            .filter(it -> !others.stream().allMatch(other -> other.test.effects().contains(it)))
            .findFirst()
            .ifPresent(it -> effect = it);
      }
    }

    /** What all rivals have in common gives way. */
    private void insert(Circumstance difference) {
      unused.remove(difference);
      while (!add(difference)) {
        if (causes.isEmpty()) {
          causes.add(shortest(difference));
          break;
        }
        causes.removeLast();
      }
    }

    /** Returns whether it fits. The subject of the only cause may lose its first words. */
    private boolean add(Circumstance wanted) {
      for (Circumstance form = wanted; ; form = form.shorter()) {
        causes.add(form);
        if (Wording.identifier(words()).length() <= MAX_LENGTH) {
          return true;
        }
        causes.removeLast();
        if (!causes.isEmpty() || form.shorter().equals(form)) {
          return false;
        }
      }
    }

    private static Circumstance shortest(Circumstance form) {
      return form.shorter().equals(form) ? form : shortest(form.shorter());
    }

    String words() {
      StringBuilder words = new StringBuilder(effect);
      String last = "";
      for (Circumstance each :
          causes.stream().sorted(Comparator.comparing(TestNames::place)).toList()) {
        words.append(' ').append(each.connective().equals(last) ? "and" : each.connective());
        words.append(' ').append(each.phrase());
        last = each.connective();
      }
      return words.toString().strip();
    }
  }

  private static int place(Circumstance circumstance) {
    return List.of("for", "when", "after").indexOf(circumstance.connective());
  }
}
