package org.farkas.app.diff.c;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.farkas.app.certify.CheckingSolver;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.c.FunctionPairs.Pair;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.proof.same.Method;
import org.farkas.proof.same.SameCheck;
import org.farkas.proof.same.SameCheck.Claim;
import org.farkas.proof.same.SameCheck.Result;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses methods for the checker, and collects what it confirms for one module. Safe for several
 * threads.
 */
@NullMarked
final class ModuleProofs {
  /** The first query also loads the solver. */
  private static final long LEAST_MILLIS = 1_500;

  private final DiffJob job;
  private final ProjectDiff project;
  private final List<FileCode> before;
  private final List<FileCode> after;
  private final SourceModel source;
  private final SameCheck check;
  private final ChangedSymbols changes;
  private final String path;
  private final Map<Place, Result> first = new ConcurrentHashMap<>();
  private final Map<Place, Integer> bounds = new ConcurrentHashMap<>();
  private final Map<Place, SameCertificate.Proof> proofs =
      Collections.synchronizedMap(new LinkedHashMap<>());

  /** The symbols with a callee that was proved after their first attempt. */
  private final Set<String> helped = ConcurrentHashMap.newKeySet();

  /** The attempts that more time would not help, each with the number of proofs before it. */
  private final Set<List<Object>> failed = ConcurrentHashMap.newKeySet();

  /** The proved symbols that may be defined on more inputs now. */
  private final Set<String> widened = ConcurrentHashMap.newKeySet();

  ModuleProofs(ModuleDiff module, List<FileCode> before, List<FileCode> after, SourceModel source) {
    this.project = module.project;
    this.job = project.job;
    this.before = before;
    this.after = after;
    this.source = source;
    this.changes = module.changes;
    this.check =
        new SameCheck(
            module.linked(project.before, module.oldFiles),
            module.linked(project.after, module.newFiles),
            () -> CheckingSolver.of(Optional.empty(), false, job.versions.scratch(), job.whole));
    this.path =
        "%s/certificates/%s%s.json"
            .formatted(
                DiffJob.EVIDENCE,
                project.after.source(module.file).name(),
                module.old.equals(module.file)
                    ? ""
                    : "-from-" + project.before.source(module.old).name());
  }

  /** A function that reaches only proved changes needs no time. */
  void tryFirst(Pair pair, Budget time) {
    if (pair.obstacle().isEmpty()
        && (!time.exhausted() || Collections.disjoint(check.affected(), pair.symbols()))) {
      pair.symbols().forEach(helped::remove);
      first.put(
          pair.place(),
          attempt(pair, Method.IN_STEP, Math.max(LEAST_MILLIS, job.millis(pair.edited()) / 3)));
    }
  }

  void tryOthers(Pair pair, Budget time) {
    Result known = first.get(pair.place());
    if (known == null) {
      return;
    }
    long share = time.remainingMillis() / 2;
    List<Method> methods =
        Stream.concat(
                Stream.of(Method.IN_STEP)
                    .filter(_ -> known.late() || !Collections.disjoint(helped, pair.symbols())),
                Method.OTHERS.stream().filter(known.helps()))
            .toList();
    for (Method each : methods) {
      List<Object> key = List.of(pair.place(), each, proofs.size());
      if (!proofs.containsKey(pair.place()) && !time.exhausted() && !failed.contains(key)) {
        Result result = attempt(pair, each, methods.size() == 1 ? 2 * share : share);
        bounds.merge(pair.place(), result.bound(), Math::max);
        if (!result.late()) {
          failed.add(key);
        }
      }
    }
  }

  private Result attempt(Pair pair, Method method, long millis) {
    List<Claim> claims =
        pair.symbols().stream().map(it -> new Claim(it, structures(pair), method)).toList();
    List<Result> results = claims.stream().map(it -> check.check(it, millis)).toList();
    Result result =
        results.stream()
            .filter(it -> it.obstacle().isPresent())
            .findFirst()
            .orElse(results.getFirst());
    DebugLog.log(
        "proof of %s by %s: %s",
        pair.place().name(), method, result.obstacle().orElse("confirmed"));
    if (result.obstacle().isEmpty()) {
      claims.stream()
          .filter(it -> !check.holdsBackwards(it, Math.min(millis, LEAST_MILLIS)))
          .forEach(it -> widened.addAll(changes.reaching(Set.of(it.symbol()))));
      proofs.put(pair.place(), new SameCertificate.Proof(pair.place(), claims, List.of()));
      claims.forEach(check::accept);
      helped.addAll(changes.reaching(pair.symbols()));
    }
    return result;
  }

  private static List<Long> structures(Pair pair) {
    List<List<Long>> sizes =
        Stream.of(pair.before(), pair.after())
            .map(
                function ->
                    function.type().parameters().stream()
                        .filter(_ -> function.cpp().isEmpty() && function.passedAsWritten())
                        .map(
                            it ->
                                it instanceof CType.Pointer pointer
                                        && pointer.pointee() instanceof CType.Record record
                                        && !record.union()
                                    ? record.sizeBytes()
                                    : 0L)
                        .toList())
            .distinct()
            .toList();
    return sizes.size() == 1 ? sizes.getFirst() : List.of();
  }

  /** Returns whether all callers of a static function hide what it does. */
  boolean tryThroughCallers(Pair pair) {
    boolean shielded =
        !proofs.containsKey(pair.place())
            && !pair.symbols().isEmpty()
            && !pair.unspecified()
            && pair.symbols().stream().allMatch(check::isShielded);
    if (shielded) {
      proofs.put(pair.place(), new SameCertificate.Proof(pair.place(), List.of(), pair.symbols()));
    }
    return shielded;
  }

  /** Whether it is the same, and has lost no fault that a search should show. */
  boolean isFinal(Pair pair) {
    return proofs.containsKey(pair.place()) && Collections.disjoint(widened, pair.symbols());
  }

  Optional<Compared> same(Pair pair) {
    return Optional.ofNullable(proofs.get(pair.place()))
        .map(
            it ->
                Compared.same(
                    pair.place(),
                    it.claims().isEmpty()
                        ? "all its callers are proved the same"
                        : "proved for all inputs on which the old version is defined",
                    path));
  }

  Compared open(Pair pair, long runs, String search) {
    long bound = bounds.getOrDefault(pair.place(), 0);
    String proof =
        bound > 0
            ? "proved only up to %d iterations or recursive calls".formatted(bound)
            : "no proof, because "
                + pair.obstacle()
                    .or(
                        () ->
                            Optional.ofNullable(first.get(pair.place())).flatMap(Result::obstacle))
                    .orElse("time ran out");
    return Compared.open(
        pair.place(),
        search + "; " + proof,
        bound > 0 ? Map.of("runs", runs, "bound", bound) : Map.of("runs", runs));
  }

  void write() {
    if (!proofs.isEmpty()) {
      job.store(
          path,
          SameCertificate.of(
                  job,
                  project.after.project.root(),
                  before,
                  after,
                  source.dataModel(),
                  List.copyOf(proofs.values()))
              .text());
    }
  }
}
