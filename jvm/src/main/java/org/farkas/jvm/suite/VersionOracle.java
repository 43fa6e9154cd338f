package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.source.SequenceText;
import org.jspecify.annotations.NullMarked;

/** Makes a test on the old version of a class, and tries its checks on the new one. */
@NullMarked
public final class VersionOracle {
  /** What differs. A fault is an exception that the code does not announce, or an endless run. */
  public enum Kind {
    NEW_FAULT,
    EXCEPTION,
    RESULT,
    MEMORY,
    CALLS,
    OUTPUT,
    FIXED_FAULT
  }

  /**
   * A difference in words, with the probes of its run on the new version.
   *
   * @param setUp the other affected methods that it calls first
   */
  public record Example(
      Kind kind,
      String input,
      String what,
      String was,
      String now,
      BitSet probes,
      List<MethodFacts> setUp) {}

  /** A test with only the check that fails, if its calls end alike. */
  record Failure(TestCase test, Example example) {}

  private final Catalog catalog;
  private final Findings findings;
  private final ChildJvm current;
  private final Set<String> affected;

  VersionOracle(Catalog catalog, ChildJvm current, Set<String> affected) {
    this.catalog = catalog;
    this.findings = new Findings(catalog);
    this.current = current;
    this.affected = affected;
  }

  /** The test with all checks that hold, also on its plain result and its output. */
  TestCase complete(TestCase test, Messages.Result run) {
    TestCase all = test;
    for (Check each : test.spare().checks()) {
      all = all.with(each);
    }
    List<Check> checks = new ArrayList<>(all.checks());
    int last = test.regular() - 1;
    if (last < run.results().size()) {
      if (Expected.of(run.results().get(last), last) instanceof Expected.Literal it
          && test.last().operation().result() != void.class
          && checks.stream().noneMatch(check -> check.step() == last)) {
        checks.addFirst(new Check(last, it, Check.Moment.RESULT, false));
      }
      checks.add(
          new Check(last, new Expected.Literal(run.printed(), 0), Check.Moment.OUTPUT, false));
    }
    return all.with(all.sequence(), checks);
  }

  /** The first failure of each kind. A difference in the set-up belongs to another method. */
  Map<Kind, Failure> failures(TestCase test, long fuel) {
    Messages.Result now = current.run(test.request(fuel));
    int last = test.regular() - 1;
    Map<Kind, Failure> all = new EnumMap<>(Kind.class);
    boolean endless = now.detail().equals(StopReasons.ENDLESS);
    if (now.completed() < last
        || !(endless || now.end() == Messages.End.RETURNED || now.end() == Messages.End.THREW)) {
      return all;
    }
    if (!test.endsAlike(now)) {
      boolean faults = endless || findings.isFault(new Candidate(test.run().sequence(), now));
      Kind kind =
          faults == test.fault() ? Kind.EXCEPTION : faults ? Kind.NEW_FAULT : Kind.FIXED_FAULT;
      List<Check> result =
          test.checks().stream()
              .filter(it -> it.step() == last && it.moment() == Check.Moment.RESULT)
              .toList();
      String was =
          result.isEmpty()
              ? end(Objects.requireNonNull(test.run().result()), test)
              : text(result.getFirst().expected(), test);
      all.put(
          kind,
          failure(
              test.with(test.sequence(), result),
              kind,
              "",
              was,
              endless ? "no return in %d steps".formatted(fuel) : end(now, test),
              now));
      return all;
    }
    for (Check check : test.checks()) {
      List<Step> observers =
          test.neededBy(check).stream()
              .filter(it -> test.sequence().indexOf(it.id()) > last)
              .toList();
      Expected actual = check.actualIn(now, test.regular());
      boolean own =
          (check.step() >= last || check.moment() == Check.Moment.END)
              && observers.stream()
                  .flatMap(it -> catalog.entryPoints().body(it.operation()).stream())
                  .noneMatch(it -> affected.contains(it.key()));
      if (own
          && !(actual instanceof Expected.Missing)
          && !check.expected().accepts(actual)
          && !text(actual, test).equals(text(check.expected(), test))) {
        Kind kind =
            switch (check.moment()) {
              case OUTPUT -> Kind.OUTPUT;
              case MESSAGE -> Kind.EXCEPTION;
              case RESULT, END ->
                  observers.stream().anyMatch(View.CALLS::is)
                      ? Kind.CALLS
                      : test.neededBy(check).contains(test.last()) ? Kind.RESULT : Kind.MEMORY;
            };
        String what =
            kind == Kind.OUTPUT
                ? "the output"
                : kind == Kind.EXCEPTION
                    ? "the message"
                    : check.step() == last ? "" : name(test, check.step());
        all.computeIfAbsent(
            kind,
            _ ->
                failure(
                    test.with(test.sequence(), List.of(check)),
                    kind,
                    what,
                    text(check.expected(), test),
                    text(actual, test),
                    now));
      }
    }
    return all;
  }

  private List<MethodFacts> setUp(TestCase test) {
    EntryPoints entries = catalog.entryPoints();
    return test.sequence().steps().stream()
        .limit(test.regular())
        .map(it -> entries.body(it.operation()))
        .filter(it -> !it.equals(entries.body(test.last().operation())))
        .flatMap(Optional::stream)
        .filter(it -> affected.contains(it.key()))
        .distinct()
        .toList();
  }

  private Failure failure(
      TestCase test, Kind kind, String what, String was, String now, Messages.Result run) {
    return new Failure(
        test,
        new Example(
            kind,
            new SequenceText(test.written(), test.regular()).calls(),
            what,
            was,
            now,
            run.probes(),
            setUp(test)));
  }

  private static String end(Messages.Result run, TestCase test) {
    Messages.Thrown thrown = run.thrown();
    if (thrown != null) {
      return thrown.type().replaceFirst("^java\\.lang\\.", "");
    }
    return run.results().size() < test.regular() || test.last().operation().result() == void.class
        ? "a normal return"
        : text(Expected.of(run.results().get(test.regular() - 1), test.regular()), test);
  }

  private static String name(TestCase test, int step) {
    return new SequenceText(test.sequence(), test.regular())
        .name(test.sequence().steps().get(step));
  }

  private static String text(Expected value, TestCase test) {
    return switch (value) {
      case Expected.Literal it -> JavaLiterals.of(it.value());
      case Expected.Constant it -> it.name();
      case Expected.Same it -> "the same object as " + name(test, it.step());
      case Expected.Text it -> it.text();
      case Expected.Parts it ->
          it.parts().stream().map(part -> text(part, test)).toList().toString();
      case Expected.Size it -> "of size " + it.size();
      case Expected.Present _ -> "an object";
      case Expected.Missing _ -> "unknown";
    };
  }
}
