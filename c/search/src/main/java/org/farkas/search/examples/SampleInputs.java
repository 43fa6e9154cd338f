package org.farkas.search.examples;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.model.RunEnd;
import org.farkas.search.Examples;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.random.SeedVectors;
import org.farkas.source.CType;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Puts the user's sample files into the buffers, strings and streams of a function. The other
 * inputs get the values with which a sample runs through the most code.
 */
@NullMarked
public final class SampleInputs implements Examples {
  private static final int GUESSED_VECTORS = 10;
  private static final int MAX_INPUTS = 4;
  private static final int FEW_OBJECTS = 16;
  private static final int PROBE_BYTES = 4_096;
  private static final int MAX_VARIED_PARAMETERS = 8;
  private static final long[] NUMBERS = {0, 1};

  /** A buffer that the function may write to is so many times as large as the sample. */
  private static final int OUTPUT_GROWTH = 8;

  private static final int MIN_OUTPUT_BYTES = 1 << 10;
  private static final int MAX_OUTPUT_BYTES = 128 << 10;

  private final Supplier<List<byte[]>> files;
  private @Nullable List<byte[]> samples;

  /** An input that gets the samples, with values for all others. */
  private record Site(InputVector others, ByteInput input, List<ByteInput> outputs) {
    InputVector with(byte[] sample, ShapeOptions options) {
      byte[] room =
          new byte
              [Math.clamp(
                  (long) OUTPUT_GROWTH * sample.length, MIN_OUTPUT_BYTES, MAX_OUTPUT_BYTES)];
      InputVector inputs = others;
      for (ByteInput output : outputs) {
        inputs = output.filled(inputs, room, options);
      }
      return input.filled(inputs, sample, options);
    }
  }

  private record Scored(Site site, int score) {}

  /**
   * Creates the source.
   *
   * @param files reads the contents, the shortest first; only called for a function that takes
   *     bytes
   */
  public SampleInputs(Supplier<List<byte[]>> files) {
    this.files = files;
  }

  /** A file of one line is also tried without its line end, which an editor may have added. */
  private synchronized List<byte[]> samples() {
    if (samples == null) {
      samples = new ArrayList<>();
      for (byte[] file : files.get()) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        if (text.length() > 1 && text.indexOf('\n') == text.length() - 1) {
          samples.add(Arrays.copyOf(file, file.length - (text.endsWith("\r\n") ? 2 : 1)));
        }
        samples.add(file);
      }
    }
    return samples;
  }

  @Override
  public Stream<InputVector> of(UnitTask task, Function<InputVector, NativeRun> probe) {
    boolean small = task.layout(ShapeGuess.FIRST).objects().size() <= FEW_OBJECTS;
    ShapeGuess guess =
        small
            ? ShapeGuess.ROOMY.withSharing(false)
            : ShapeGuess.FIRST.withSingleRecords().withDepth(2);
    Optional<Preparation> preparation = Preparation.named(task.function().name(), task.source());
    SeedVectors guesses = SeedVectors.of(task, FirstGuess.enlarged(task, guess), task.seed());
    ToIntFunction<Site> score = site -> score(site, task, probe);
    Map<String, Scored> best = new LinkedHashMap<>();
    for (int i = 0; i < GUESSED_VECTORS && (best.isEmpty() || !task.budget().exhausted()); i++) {
      InputVector next = guesses.next();
      List<InputVector> tests =
          preparation.map(each -> ShortSequences.of(each, next)).orElse(List.of(next));
      for (Site site : tests.stream().flatMap(each -> sites(each, true).stream()).toList()) {
        String name = site.others().object(site.input().object()).name() + site.input().start();
        if (best.size() < MAX_INPUTS || best.containsKey(name)) {
          best.merge(name, new Scored(site, score.applyAsInt(site)), SampleInputs::better);
        }
      }
    }
    List<Site> sites =
        best.values().stream()
            .map(each -> improved(each, task, score))
            .sorted(Comparator.comparingInt(each -> -each.score()))
            .map(Scored::site)
            .toList();
    int count = sites.isEmpty() ? 0 : samples().size();
    return IntStream.range(0, sites.size() * count)
        .mapToObj(i -> sites.get(i / count).with(samples().get(i % count), task.options()));
  }

  /** The largest samples come first: they tell soonest whether the test's other values help. */
  @Override
  public Stream<InputVector> combinedWith(UnitTask task, InputVector test) {
    List<Site> sites = test.stop().none() ? sites(test, false) : List.of();
    List<byte[]> all = sites.isEmpty() ? List.of() : samples().reversed();
    return IntStream.range(0, sites.size() * all.size())
        .mapToObj(i -> sites.get(i % sites.size()).with(all.get(i / sites.size()), task.options()));
  }

  private static List<Site> sites(InputVector inputs, boolean roomyOutputs) {
    List<ByteInput> all = ByteInputs.of(inputs).stream().limit(2L * MAX_INPUTS).toList();
    return all.stream()
        .sorted(Comparator.comparing(ByteInput::writable))
        .limit(MAX_INPUTS)
        .map(
            input ->
                new Site(
                    inputs,
                    input,
                    all.stream()
                        .filter(
                            each ->
                                roomyOutputs
                                    && each.writable()
                                    && each.capacity().isEmpty()
                                    && each.object() != input.object())
                        .limit(2)
                        .toList()))
        .toList();
  }

  private static Scored better(Scored one, Scored other) {
    return other.score() > one.score() ? other : one;
  }

  /** Tries NULL, 0 and 1 for one parameter after the other: options and modes often need them. */
  private static Scored improved(Scored start, UnitTask task, ToIntFunction<Site> score) {
    Scored best = start;
    InputVector first = start.site().others();
    Set<Integer> unused = PreparedInputs.withoutValue(first);
    List<InputObject> parameters =
        first.layout().objects().stream()
            .filter(
                each ->
                    each.origin() instanceof InputObject.Parameter && !unused.contains(each.id()))
            .limit(MAX_VARIED_PARAMETERS)
            .toList();
    for (InputObject parameter : parameters) {
      for (ObjectValue value : plainValues(parameter, first.values().get(parameter.id()))) {
        Site site = best.site();
        if (!value.equals(site.others().values().get(parameter.id()))
            && !task.budget().exhausted()) {
          Site other =
              new Site(
                  site.others().withValue(parameter.id(), value), site.input(), site.outputs());
          best = better(best, new Scored(other, score.applyAsInt(other)));
        }
      }
    }
    return best;
  }

  private static List<ObjectValue> plainValues(InputObject parameter, ObjectValue now) {
    if (parameter.elementType() instanceof CType.Int type && type.widthBits() <= Long.SIZE) {
      return Arrays.stream(NUMBERS)
          .mapToObj(each -> now.withBits(0, type.widthBits(), each))
          .toList();
    }
    return parameter.slots().stream()
        .filter(
            slot ->
                parameter.elementType() instanceof CType.Pointer
                    && slot.choices().contains(new PointerTarget.Null()))
        .map(slot -> slot.set(now, new PointerTarget.Null()))
        .toList();
  }

  /** The different trace words of two samples. A run that fails counts half. */
  private int score(Site site, UnitTask task, Function<InputVector, NativeRun> probe) {
    List<byte[]> all = samples();
    int score = 0;
    for (int index :
        all.isEmpty()
            ? new int[0]
            : IntStream.of(all.size() / 3, all.size() - 1).distinct().toArray()) {
      byte[] sample = all.get(index);
      InputVector inputs =
          site.with(Arrays.copyOf(sample, Math.min(sample.length, PROBE_BYTES)), task.options());
      if (ContractWalk.keeps(inputs, task.options())) {
        NativeRun run = probe.apply(inputs);
        int words =
            (int) IntStream.range(0, run.trace().size()).map(run.trace()::word).distinct().count();
        score +=
            1
                + (run.end().kind() == RunEnd.Kind.RETURNED
                        || run.end().kind() == RunEnd.Kind.EXITED
                    ? 2 * words
                    : words);
      }
    }
    return score;
  }
}
