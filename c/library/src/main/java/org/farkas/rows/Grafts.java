package org.farkas.rows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Puts the values of some texts into the places of each other. Samples rarely have each kind of
 * value in each kind of container, but {@code [1, 2]} and {@code a = true} give {@code [true, 2]}.
 */
@NullMarked
record Grafts(List<Signature> signatures, SplittableRandom random) {
  /** What stands between the spaces, brackets and separators of a text. */
  private static final Pattern PHRASE = Pattern.compile("[!-~&&[^,;=<>(){}\\[\\]]]{1,40}+");

  private static final int MOST_LISTS = 15_000;

  /** Of a longer text, only the first phrases count. */
  private static final int MOST_PHRASES = 12;

  /** The text at a place of some steps, with its phrases. */
  private record Text(List<Step> steps, Place place, String data, List<MatchResult> phrases) {
    List<Step> with(int start, int end, String other) {
      Step step = steps.get(place.step());
      String changed = data.substring(0, start) + other + data.substring(end);
      return changed.length() > Argument.MAX_BYTES
          ? steps
          : Steps.with(
              steps, step.with(place.part(), step.arguments().get(place.part()).withData(changed)));
    }

    /** Each two different phrases that lie near each other, as the elements of a list. */
    Stream<String> pairs() {
      return IntStream.range(0, phrases.size())
          .boxed()
          .flatMap(
              i ->
                  phrases.stream()
                      .skip(i + 1L)
                      .limit(2)
                      .map(it -> phrases.get(i).group() + ", " + it.group()));
    }
  }

  /** A part of a text, and what may stand for it. */
  private record Site(Text text, int start, int end, List<String> choices) {}

  /** In each list, a phrase of a donor stands for one of a row, or two for two elements. */
  List<List<Step>> of(List<Row> rows, List<Row> donors) {
    List<Text> given = textsOf(donors);
    List<String> phrases =
        given.stream()
            .flatMap(it -> it.phrases.stream())
            .map(MatchResult::group)
            .distinct()
            .toList();
    List<String> pairs = given.stream().flatMap(Text::pairs).distinct().toList();
    List<Site> sites = new ArrayList<>();
    List<String> lines = given.stream().map(Text::data).filter(it -> !it.contains("\n")).toList();
    for (Text text : textsOf(rows)) {
      // Some formats make a list by repeating a line. What follows tells its elements apart.
      sites.add(
          new Site(text, 0, 0, lines.stream().map(it -> text.data + "\n" + it + "\n").toList()));
      for (int i = 0; i < text.phrases.size(); i++) {
        MatchResult each = text.phrases.get(i);
        sites.add(new Site(text, each.start(), each.end(), phrases));
        if (i > 0
            && text.data
                .substring(text.phrases.get(i - 1).end(), each.start())
                .strip()
                .equals(",")) {
          sites.add(new Site(text, text.phrases.get(i - 1).start(), each.end(), pairs));
        }
      }
    }

    double share =
        MOST_LISTS / Math.max(1.0, sites.stream().mapToDouble(it -> it.choices.size()).sum());
    List<List<Step>> all = new ArrayList<>();
    for (Site site : sites) {
      site.choices.stream()
          .filter(_ -> random.nextDouble() < share)
          .forEach(it -> all.add(site.text.with(site.start, site.end, it)));
    }
    Collections.shuffle(all, random);
    return all;
  }

  /** A text that is only a phrase has no structure. */
  private List<Text> textsOf(List<Row> rows) {
    List<Text> all = new ArrayList<>();
    for (Row row : rows) {
      for (Step step : row.calls().stream().filter(it -> !it.quiet()).toList()) {
        for (int i = 0; i < step.arguments().size(); i++) {
          Argument argument = step.arguments().get(i);
          if (signatures.get(step.operation()).parameters().get(i).isData(argument)
              && argument.data().chars().allMatch(Vocabulary::isPrintable)) {
            String data = argument.data();
            all.add(
                new Text(
                    row.steps(),
                    new Place(step.id(), i),
                    data,
                    PHRASE.matcher(data).results().limit(MOST_PHRASES).toList()));
          }
        }
      }
    }
    all.removeIf(it -> it.phrases.isEmpty() || it.phrases.getFirst().group().equals(it.data));
    return all;
  }
}
