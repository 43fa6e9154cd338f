package org.farkas.rows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Puts the values of some texts into the places of each other. Samples rarely have each kind of
 * value in each kind of container, but {@code [1, 2]} and {@code a = true} give {@code [true, 2]}.
 */
@NullMarked
record Grafts(List<Signature> signatures, SplittableRandom random) {
  /** What stands between the spaces, brackets and separators of a text. */
  private static final Pattern PHRASE = Pattern.compile("[!-~&&[^,;=<>(){}\\[\\]]]{1,40}+");

  private static final int MOST_LISTS = 5_000;

  private record Site(List<Step> steps, Place place, MatchResult phrase) {
    List<Step> with(String other) {
      Step step = steps.get(place.step());
      Argument argument = step.arguments().get(place.part());
      String text = argument.data();
      String changed = text.substring(0, phrase.start()) + other + text.substring(phrase.end());
      return changed.length() > Argument.MAX_BYTES
          ? steps
          : Steps.with(steps, step.with(place.part(), argument.withData(changed)));
    }
  }

  /** In each list, a phrase of one of the donors stands for one of a row. */
  List<List<Step>> of(List<Row> rows, List<Row> donors) {
    List<Site> sites = rows.stream().flatMap(it -> sitesOf(it.steps()).stream()).toList();
    List<String> phrases =
        donors.stream()
            .flatMap(it -> sitesOf(it.steps()).stream())
            .map(it -> it.phrase.group())
            .distinct()
            .toList();
    double share = MOST_LISTS / Math.max(1.0, (double) sites.size() * phrases.size());
    List<List<Step>> all = new ArrayList<>();
    for (Site site : sites) {
      phrases.stream().filter(_ -> random.nextDouble() < share).map(site::with).forEach(all::add);
    }
    Collections.shuffle(all, random);
    return all;
  }

  /** A text of one phrase has no structure. */
  private List<Site> sitesOf(List<Step> steps) {
    List<Site> sites = new ArrayList<>();
    for (Step step : Steps.calls(steps).stream().filter(it -> !it.quiet()).toList()) {
      List<Signature.Parameter> parameters = signatures.get(step.operation()).parameters();
      IntStream.range(0, step.arguments().size())
          .filter(i -> parameters.get(i).isData(step.arguments().get(i)))
          .forEach(
              i -> {
                String text = step.arguments().get(i).data();
                List<MatchResult> phrases = PHRASE.matcher(text).results().toList();
                if (phrases.size() > 1 && text.chars().allMatch(Vocabulary::isPrintable)) {
                  phrases.forEach(it -> sites.add(new Site(steps, new Place(step.id(), i), it)));
                }
              });
    }
    return sites;
  }
}
