package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.DebugLog;
import org.farkas.base.SourceSpan;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.engine.EngineProtocol.Question;
import org.farkas.library.text.NamedSteps;
import org.farkas.library.text.RowPrinter;
import org.farkas.library.views.Getters;
import org.farkas.library.views.MemberViews;
import org.farkas.library.views.ViewLearner;
import org.farkas.rows.EarlyTrial;
import org.farkas.rows.Place;
import org.farkas.rows.Row;
import org.farkas.rows.RowCosts;
import org.farkas.rows.RowFinder;
import org.farkas.rows.Shrinker;
import org.farkas.rows.Step;
import org.farkas.rows.Steps;
import org.farkas.rows.Vocabulary;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** The steps of one search of a library, from its first run to its rows. */
@NullMarked
final class SearchSession {
  /** These steps have at least so much time, however short the budget is. */
  private static final long LEAST_VIEW_MILLIS = 1_500;

  private static final long LEAST_ROW_MILLIS = 1_200;
  private static final long SHRINKING_MILLIS = 2_000;

  /** Before two versions are compared, a search of this share of the time finds their views. */
  private static final double LEARNING_SHARE = 0.15;

  /** It estimates the number of rows, whose trial needs time too. */
  private static final double ROWS_PER_ENTRY = 0.5;

  private final Path engine;
  private final LibraryApi api;
  private final LibrarySearch.Request request;
  private final EngineSubject subject;
  private final MemberViews members;
  private final Vocabulary vocabulary;

  SearchSession(Path engine, EngineProcess process, LibraryApi api, LibrarySearch.Request request) {
    this.engine = engine;
    this.api = api;
    this.request = request;
    this.subject = new EngineSubject(process, api, request);
    LibrarySearch.Material material = request.material();
    this.members = new MemberViews(api, material.usedMembers(), material.membersOfFunction());
    this.vocabulary = new Vocabulary(material.samples(), material.words(), material.numbers());
  }

  LibrarySearch.Result run(Function<RowPrinter.Source, EarlyTrial> trials) throws IOException {
    LibrarySearch.Limits limits = request.limits();
    long begin = subject.nowMillis();
    subject.define(members.views());
    EngineProcess.Answer answer =
        search(
            request.compares()
                ? limits.with(
                    (long) (LEARNING_SHARE * limits.searchMillis()) + 1,
                    LibrarySearch.Yield.IGNORED)
                : limits,
            false);
    EngineProtocol.Learnt learnt = answer.one("learnt", EngineProtocol.Learnt.class);
    Set<Integer> pure = Set.copyOf(learnt.pure());
    subject.learnPurity(pure);
    List<RowFinder.Found> found =
        answer
            .all("entry", EngineProtocol.Entry.class)
            .sorted(Comparator.comparingInt(EngineProtocol.Entry::cost))
            .map(
                it ->
                    new RowFinder.Found(
                        Steps.numbered(it.steps()).stream().map(Step::heard).toList(),
                        subject.goals(it.slots(), it.notes())))
            .filter(it -> !Steps.calls(it.steps()).isEmpty())
            .toList();
    long start = subject.nowMillis();
    double share = limits.shareFor((long) (ROWS_PER_ENTRY * found.size()), start - begin);
    long millis = (long) (share * limits.polishMillis());
    new ViewLearner(api, members, subject, subject)
        .learn(
            found,
            vocabulary.samples(),
            new Getters.Learnt(pure, learnt.destructors(), request.mayBeInView()),
            Math.max(LEAST_VIEW_MILLIS, millis / 3));
    DebugLog.log("the views are learnt after %d ms", subject.nowMillis() - start);
    if (request.compares()) {
      return result(answer, learnt, new RowFinder.Result(differences(), List.of(), List.of(), 0));
    }
    try (EarlyTrial trial = trials.apply(source())) {
      RowFinder.Result rows =
          new RowFinder(subject, vocabulary, limits.seed())
              .find(
                  found,
                  Math.max(LEAST_ROW_MILLIS, start + millis - subject.nowMillis()),
                  (long) (share * limits.strengthenMillis()),
                  trial);
      return result(answer, learnt, rows);
    }
  }

  private RowPrinter.Source source() {
    return new RowPrinter.Source(
        api, members.views(), subject.signatures(), request.surroundings().samplePaths());
  }

  List<List<Step>> explore(BooleanSupplier isDone) {
    subject.define(members.views());
    EngineProcess.Answer answer;
    do {
      answer = search(request.limits(), false);
    } while (!isDone.getAsBoolean());
    return answer
        .all("entry", EngineProtocol.Entry.class)
        .map(it -> Steps.calls(Steps.numbered(it.steps())))
        .toList();
  }

  private EngineProcess.Answer search(LibrarySearch.Limits limits, boolean compares) {
    return subject.ask(
        new EngineProtocol.Search(
            EngineProtocol.Command.SEARCH, EngineInput.settings(request.with(limits), compares)),
        limits.searchMillis());
  }

  /** The rows on which two versions differ. The index of each says whether it does by a fault. */
  private List<Row> differences() {
    List<EngineProtocol.Row> all =
        search(request.limits(), true).all("row", EngineProtocol.Row.class).toList();
    List<EngineProtocol.Run> runs =
        all.stream()
            .map(it -> new EngineProtocol.Run(Steps.numbered(it.steps()), it.probe().index()))
            .toList();
    List<Optional<Row>> shrunk = shrunk(Question.DIFFERENCE, runs, false);
    return IntStream.range(0, all.size())
        .mapToObj(i -> shrunk.get(i).orElseGet(() -> subject.row(all.get(i))))
        .toList();
  }

  /** The simplest form of each run for which the engine still says yes to a question. */
  private List<Optional<Row>> shrunk(
      Question question, List<EngineProtocol.Run> runs, boolean least) {
    long end = subject.nowMillis() + SHRINKING_MILLIS;
    List<List<Step>> simplest =
        new Shrinker(new RowCosts(subject.signatures(), vocabulary), least)
            .shrink(
                runs.stream().map(EngineProtocol.Run::steps).toList(),
                attempts ->
                    subject
                        .rows(
                            question,
                            attempts.stream()
                                .map(
                                    it ->
                                        new EngineProtocol.Run(
                                            it.steps(), runs.get(it.index()).subject()))
                                .toList(),
                            SHRINKING_MILLIS)
                        .stream()
                        .map(Optional::isPresent)
                        .toList(),
                () -> subject.nowMillis() < end);
    return subject.rows(
        question,
        IntStream.range(0, runs.size())
            .mapToObj(i -> new EngineProtocol.Run(simplest.get(i), runs.get(i).subject()))
            .toList(),
        SHRINKING_MILLIS);
  }

  /** The calls of a fault show nothing, so that no view can end them early. */
  private List<Scenario> faults(EngineProcess.Answer answer) {
    subject.define(new MemberViews(api, Set.of(), _ -> Set.of()).views());
    List<EngineProtocol.Run> runs =
        answer
            .all("fault", EngineProtocol.Entry.class)
            .map(it -> new EngineProtocol.Run(Steps.numbered(it.steps()), it.index()))
            .toList();
    return shrunk(Question.FAULT, runs, true).stream()
        .flatMap(Optional::stream)
        .map(it -> scenario(it.steps()))
        .toList();
  }

  private Scenario scenario(List<Step> steps) {
    return new NamedSteps(api, request.surroundings().samplePaths()).of(steps);
  }

  private Set<String> names(Collection<Integer> operations) {
    return operations.stream()
        .map(it -> api.operations().get(it).name())
        .collect(Collectors.toSet());
  }

  private LibrarySearch.Result result(
      EngineProcess.Answer answer, EngineProtocol.Learnt learnt, RowFinder.Result rows)
      throws IOException {
    BitSet killed = new BitSet();
    BitSet survivors = new BitSet();
    subject.mutants.killed().forEach(killed::set);
    subject.mutants.survivors().forEach(survivors::set);
    return new LibrarySearch.Result(
        source(),
        rows,
        request.compares() ? List.of() : faults(answer),
        IntStream.range(0, api.types().size())
            .filter(i -> !learnt.madeTypes().contains(i))
            .mapToObj(api.types()::get)
            .filter(it -> !it.isData())
            .collect(Collectors.toCollection(ArrayList::new)),
        names(learnt.builders()),
        names(unseen(learnt, rows.all())),
        killed,
        survivors,
        losses(answer),
        learnt.unfinished());
  }

  /** The operations that change something, but after which no row shows more than their results. */
  private Set<Integer> unseen(EngineProtocol.Learnt learnt, List<Row> rows) {
    Set<Integer> hidden = new HashSet<>();
    Set<Integer> seen = new HashSet<>(learnt.pure());
    seen.addAll(learnt.builders());
    for (Row row : rows) {
      for (Step step : row.steps()) {
        boolean returnsObject =
            api.operations().get(step.operation()).result().role() == ApiParameter.Role.OBJECT;
        boolean isShown =
            step.isRelease()
                || row.shows().stream()
                    .anyMatch(
                        it ->
                            it.after() > step.id()
                                || (it.after() == step.id()
                                    && (returnsObject
                                        || !it.place().equals(Place.result(step.id())))));
        (isShown ? seen : hidden).add(step.operation());
      }
    }
    hidden.removeAll(seen);
    if (api.cpp().isEmpty()) {
      hidden.addAll(learnt.withOnlyDefaults());
    }
    return hidden;
  }

  private List<LibrarySearch.Loss> losses(EngineProcess.Answer answer) throws IOException {
    List<EngineProtocol.Loss> all = answer.all("loss", EngineProtocol.Loss.class).toList();
    List<Long> codes = all.stream().map(EngineProtocol.Loss::code).filter(it -> it != 0).toList();
    List<List<SourceSpan>> places = CodePlaces.of(engine, codes);
    List<LibrarySearch.Loss> losses = new ArrayList<>();
    for (EngineProtocol.Loss each : all) {
      int index = codes.indexOf(each.code());
      BitSet slots = new BitSet();
      each.slots().forEach(slots::set);
      losses.add(
          new LibrarySearch.Loss(
              each.cause(),
              EngineProtocol.text(each.detail()),
              each.runs(),
              index < 0 || index >= places.size()
                  ? Optional.empty()
                  : places.get(index).stream().findFirst(),
              each.passed().stream()
                  .map(it -> it.within(request.surroundings().root()))
                  .findFirst(),
              Optional.of(Steps.numbered(each.steps()))
                  .filter(it -> !it.isEmpty())
                  .map(this::scenario),
              slots,
              names(each.operations())));
    }
    return losses;
  }
}
