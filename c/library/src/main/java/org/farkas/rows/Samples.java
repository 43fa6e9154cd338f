package org.farkas.rows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Gives the project's samples to the parameters that understand them. */
@NullMarked
record Samples(Subject subject, RowPool pool, Vocabulary vocabulary, SplittableRandom random) {
  /** The sample that a reader sees first is at most so long, with its text. */
  private static final int SHOWN_SAMPLE = 170;

  private static final int BEST_READERS = 3;

  private static final int FIRST_TRIES = 16;
  private static final int MOST_RUNS = 6_000;

  /** Samples take at least so many paths through a function that reads their format. */
  private static final int LEAST_PATHS = 2;

  /** A data parameter in the shortest list that calls its operation. */
  record Reader(List<Step> steps, int position) {
    List<Step> with(String data) {
      Step last = steps.getLast();
      return Steps.with(
          steps, last.with(position, last.arguments().get(position).withData(data).withValue(0)));
    }
  }

  private List<Reader> readers(Templates templates) {
    Map<List<Object>, Reader> all = new LinkedHashMap<>();
    for (List<Step> steps : templates.all()) {
      Step last = steps.getLast();
      for (int i = 0; i < last.arguments().size(); i++) {
        Signature.Parameter parameter =
            subject.signatures().get(last.operation()).parameters().get(i);
        Argument given = last.arguments().get(i);
        if (parameter.isData(given)) {
          all.putIfAbsent(
              List.of(last.operation(), i, given.mode()),
              new Reader(templates.withOrdinaryValues(steps, 0, 0, 0), i));
        }
      }
    }
    return List.copyOf(all.values());
  }

  /**
   * Offers the pool the samples, and more of them for the parameters that react to more. Returns
   * the best of these.
   */
  List<Reader> offer(Templates templates, long millis) {
    List<String> samples = vocabulary.samples;
    List<Reader> readers = samples.isEmpty() ? List.of() : readers(templates);
    List<String> some =
        IntStream.range(0, Math.min(FIRST_TRIES, samples.size()))
            .mapToObj(i -> samples.get(i * samples.size() / Math.min(FIRST_TRIES, samples.size())))
            .toList();
    List<List<Step>> first = readers.stream().flatMap(it -> some.stream().map(it::with)).toList();
    List<Optional<Probe>> probes = subject.probe(first, millis / 4);
    long[] reach = new long[readers.size()];
    for (int i = 0; i < readers.size(); i++) {
      List<Probe> own =
          probes.subList(i * some.size(), (i + 1) * some.size()).stream()
              .flatMap(Optional::stream)
              .toList();
      long paths = own.stream().map(it -> it.goals().stream().sum()).distinct().count();
      long goals = own.stream().flatMapToInt(it -> it.goals().stream()).distinct().count();
      reach[i] = paths < LEAST_PATHS ? 0 : goals * goals;
    }
    double sum = Math.max(1, LongStream.of(reach).sum());
    List<List<Step>> all = new ArrayList<>();
    for (int i = 0; i < readers.size(); i++) {
      double share = MOST_RUNS * reach[i] / sum / samples.size();
      samples.stream()
          .filter(_ -> random.nextDouble() < share)
          .map(readers.get(i)::with)
          .forEach(all::add);
    }
    Collections.shuffle(all, random);
    all.addAll(0, first);
    pool.offer(all, millis / 2);
    List<Reader> best =
        IntStream.range(0, readers.size())
            .filter(i -> reach[i] > 0 || samples.size() < LEAST_PATHS * 2)
            .boxed()
            .sorted(Comparator.comparingLong(i -> -reach[i]))
            .limit(BEST_READERS)
            .map(readers::get)
            .toList();
    best.forEach(it -> pinRichest(it, millis / 8));
    return best;
  }

  /** The cheapest rows hide many mistakes, so each reader also keeps one whole sample. */
  private void pinRichest(Reader reader, long millis) {
    List<String> texts =
        vocabulary.samples.stream()
            .filter(it -> it.length() < SHOWN_SAMPLE / 2)
            .toList()
            .reversed();
    List<List<Step>> batch = texts.stream().limit(MOST_RUNS / 20).map(reader::with).toList();
    List<Optional<Probe>> probes = subject.probe(batch, millis);
    IntStream.range(0, batch.size())
        .filter(
            i ->
                probes
                    .get(i)
                    .filter(
                        it ->
                            it.isFlawless()
                                && it.textSize() + texts.get(i).length() <= SHOWN_SAMPLE)
                    .isPresent())
        .boxed()
        .max(Comparator.comparingInt(i -> probes.get(i).orElseThrow().goals().size()))
        .flatMap(i -> subject.confirm(List.of(batch.get(i)), millis).getFirst())
        .ifPresent(pool::pin);
  }
}
