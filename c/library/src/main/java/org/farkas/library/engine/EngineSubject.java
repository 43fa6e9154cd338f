package org.farkas.library.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.engine.EngineProtocol.Question;
import org.farkas.library.views.Inspector;
import org.farkas.library.views.ViewPart;
import org.farkas.library.views.Views;
import org.farkas.rows.Argument;
import org.farkas.rows.Goals;
import org.farkas.rows.Place;
import org.farkas.rows.Probe;
import org.farkas.rows.Row;
import org.farkas.rows.Show;
import org.farkas.rows.Signature;
import org.farkas.rows.Step;
import org.farkas.rows.Steps;
import org.farkas.rows.Subject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets the choice of rows and of views run their steps in the native search. */
@NullMarked
final class EngineSubject implements Subject, Inspector {
  /** As in {@code feedback.h}: so many notes follow the slots, and then as many details. */
  private static final int NOTES = 1 << 15;

  /** Counted work may take this many times as long as its nominal time. */
  static final int SLOWEST = 20;

  /** In counted work, Java needs a millisecond for so many runs, and some more for each command. */
  private static final int RUNS_PER_MILLI = 12;

  private static final int MILLIS_PER_COMMAND = 4;
  private static final long LEAST_MILLIS = 30;
  private static final long SCREENING_MILLIS = 20_000;

  /** The standard library names its own functions in its messages, or writes a single word. */
  private static final Pattern STANDARD_MESSAGE = Pattern.compile("(?s)\\w+|[\\w:]*::.*");

  private final EngineProcess process;
  private final LibraryApi api;
  private final LibrarySearch.Request request;
  private final long startNanos = System.nanoTime();
  private List<Signature> signatures;
  private @Nullable Views views;
  private final BitSet viewed = new BitSet();
  private long countedMillis;

  /** What the last search for killers has left. */
  EngineProtocol.Mutants mutants = new EngineProtocol.Mutants(List.of(), List.of());

  EngineSubject(EngineProcess process, LibraryApi api, LibrarySearch.Request request) {
    this.process = process;
    this.api = api;
    this.request = request;
    this.signatures = Signatures.of(api, Set.of());
  }

  void learnPurity(Set<Integer> pure) {
    signatures = Signatures.of(api, pure);
  }

  EngineProcess.Answer ask(Record command, long millis) {
    EngineProcess.Answer answer =
        process.ask(command, millis * (request.limits().counted() ? SLOWEST : 1));
    EngineProtocol.End end = answer.one("end", EngineProtocol.End.class);
    countedMillis += end.millis() + end.started() / RUNS_PER_MILLI + MILLIS_PER_COMMAND;
    if (!end.statistics().isEmpty()) {
      DebugLog.log("library search: %s", end.statistics());
    }
    return answer;
  }

  @Override
  public List<Signature> signatures() {
    return signatures;
  }

  @Override
  public int goalCount() {
    return request.slots() + 2 * NOTES;
  }

  @Override
  public boolean isWanted(int goal) {
    return goal < request.slots() ? request.wanted().get(goal) : goal < request.slots() + NOTES;
  }

  @Override
  public boolean isTarget(int goal) {
    return goal < request.slots();
  }

  @Override
  public boolean isOfView(int goal) {
    return goal >= request.slots() + NOTES / 2 && isWanted(goal);
  }

  @Override
  public boolean isInView(int operation) {
    return viewed.get(operation);
  }

  @Override
  public boolean hasMutants() {
    return !request.mutants().isEmpty();
  }

  @Override
  public boolean hasView(int type) {
    return views != null && views.showsContents(views.ofType(type));
  }

  @Override
  public long nowMillis() {
    return request.limits().counted()
        ? countedMillis
        : (System.nanoTime() - startNanos) / 1_000_000;
  }

  private EngineProcess.Answer run(Question question, List<EngineProtocol.Run> runs, long millis) {
    long limit = Math.max(LEAST_MILLIS, millis);
    return runs.isEmpty()
        ? new EngineProcess.Answer(List.of())
        : ask(new EngineProtocol.Batch(EngineProtocol.Command.RUN, question, limit, runs), limit);
  }

  private static List<EngineProtocol.Run> plain(List<List<Step>> batch) {
    return batch.stream().map(it -> new EngineProtocol.Run(it, 0)).toList();
  }

  private static <T> List<Optional<T>> inOrder(
      int count, Stream<T> answers, ToIntFunction<T> index) {
    List<Optional<T>> all = new ArrayList<>(Collections.nCopies(count, Optional.empty()));
    answers.forEach(it -> all.set(index.applyAsInt(it), Optional.of(it)));
    return all;
  }

  private static List<Optional<EngineProtocol.Row>> rowsIn(EngineProcess.Answer answer, int count) {
    return inOrder(count, answer.all("row", EngineProtocol.Row.class), it -> it.probe().index());
  }

  /** Asks a question whose answers are rows. */
  List<Optional<Row>> rows(Question question, List<EngineProtocol.Run> runs, long millis) {
    return rowsIn(run(question, runs, millis), runs.size()).stream()
        .map(it -> it.map(this::row))
        .toList();
  }

  @Override
  public List<Optional<Probe>> probe(List<List<Step>> batch, long millis) {
    Stream<EngineProtocol.Probe> answers =
        run(Question.PROBE, plain(batch), millis).all("probe", EngineProtocol.Probe.class);
    return inOrder(batch.size(), answers, EngineProtocol.Probe::index).stream()
        .map(it -> it.map(this::probeOf))
        .toList();
  }

  @Override
  public List<Optional<Row>> confirm(List<List<Step>> batch, long millis) {
    return rows(Question.CONFIRM, plain(batch), millis);
  }

  @Override
  public List<Optional<Row>> kill(List<List<Step>> batch, long millis) {
    return rows(Question.KILL, plain(batch), millis);
  }

  @Override
  public List<Row> searchKillers(int most, long millis) {
    long limit = Math.max(0, millis);
    EngineProcess.Answer answer =
        ask(
            new EngineProtocol.Strengthening(EngineProtocol.Command.STRENGTHEN, limit, most),
            limit);
    mutants = answer.one("mutants", EngineProtocol.Mutants.class);
    return answer.all("row", EngineProtocol.Row.class).map(this::row).toList();
  }

  @Override
  public void revive(List<Integer> killed) {
    ask(new EngineProtocol.Revival(EngineProtocol.Command.REVIVE, killed), 0);
  }

  @Override
  public List<Boolean> varies(List<List<Step>> batch) {
    EngineProcess.Answer answer = run(Question.ADDRESSES, plain(batch), SCREENING_MILLIS);
    List<Optional<EngineProtocol.Row>> rows = rowsIn(answer, batch.size());
    return IntStream.range(0, batch.size())
        .mapToObj(i -> rows.get(i).isEmpty() && i < started(answer))
        .toList();
  }

  private static int started(EngineProcess.Answer answer) {
    return answer.lines().isEmpty() ? 0 : answer.one("end", EngineProtocol.End.class).started();
  }

  @Override
  public void define(Views defined) {
    views = defined;
    viewed.clear();
    defined.all().stream()
        .flatMap(it -> it.parts().stream())
        .flatMap(ViewPart::singles)
        .filter(it -> it.kind() == ViewPart.Kind.GETTER)
        .forEach(it -> viewed.set(it.operation()));
    ask(EngineInput.of(api, defined), 0);
  }

  @Override
  public List<Optional<Sight>> inspect(List<Inspection> batch, long millis) {
    EngineProcess.Answer answer =
        run(
            Question.INSPECT,
            batch.stream().map(it -> new EngineProtocol.Run(it.steps(), it.view())).toList(),
            millis);
    return rowsIn(answer, batch.size()).stream()
        .limit(started(answer))
        .map(
            found ->
                found.flatMap(
                    row ->
                        row.shows().stream()
                            .filter(it -> it.kind() == Show.Kind.VALUE)
                            .findFirst()
                            .map(
                                it ->
                                    new Sight(
                                        it.hash(),
                                        it.size(),
                                        it.values(),
                                        row.revisits(),
                                        row.usesFolder() || row.usesStubs()))))
        .toList();
  }

  Goals goals(String slots, String notes) {
    BitSet reached = BitSet.valueOf(HexFormat.of().parseHex(slots));
    byte[] pairs = HexFormat.of().parseHex(notes);
    int[] all = new int[reached.cardinality() + pairs.length / 2];
    int count = 0;
    for (int slot = reached.nextSetBit(0); slot >= 0; slot = reached.nextSetBit(slot + 1)) {
      all[count++] = slot;
    }
    for (int i = 0; i < pairs.length; i += 2) {
      all[count++] = request.slots() + (pairs[i] & 0xff) + ((pairs[i + 1] & 0xff) << Byte.SIZE);
    }
    return new Goals(Arrays.stream(all));
  }

  private Probe probeOf(EngineProtocol.Probe it) {
    return new Probe(
        goals(it.slots(), it.notes()),
        it.failures(),
        it.endsInFailure(),
        it.oddities(),
        it.textSize(),
        it.textHash());
  }

  Row row(EngineProtocol.Row row) {
    Map<Integer, Integer> indexes = Steps.indexes(row.steps());
    Set<Row.Trait> traits = EnumSet.noneOf(Row.Trait.class);
    Map.of(
            Row.Trait.KEEPS_BLOCKS, row.keepsBlocks(),
            Row.Trait.KEEPS_STATE, row.keepsState(),
            Row.Trait.USES_FOLDER, row.usesFolder(),
            Row.Trait.USES_STUBS, row.usesStubs(),
            Row.Trait.FAILS_ALLOCATION, row.failedAllocation(),
            Row.Trait.LEAKS_EXCEPTION,
                row.shows().stream()
                    .anyMatch(
                        it -> STANDARD_MESSAGE.matcher(Argument.decoded(it.message())).matches()))
        .forEach((trait, holds) -> Stream.of(trait).filter(_ -> holds).forEach(traits::add));
    return new Row(
        Steps.numbered(row.steps()),
        probeOf(row.probe()),
        row.shows().stream()
            .map(
                it ->
                    new Show(
                        it.after(),
                        new Place(indexes.getOrDefault(it.place().step(), 0), it.place().part()),
                        it.kind(),
                        it.number(),
                        Argument.decoded(it.detail())))
            .toList(),
        traits,
        // A line number would soon be out of date.
        row.passed().stream()
            .map(it -> it.within(request.surroundings().root()))
            .map(it -> new FaultSite(it.fault(), it.file(), 0).text())
            .distinct()
            .toList(),
        row.successes(),
        row.kills(),
        List.of());
  }
}
