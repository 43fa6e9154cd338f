package org.farkas.app.questions;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.OutputCopy;
import org.farkas.app.committed.text.SuiteMerge;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.report.LineQuery;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.report.coverage.Explanation;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.coverage.TestCase;
import org.jspecify.annotations.NullMarked;

/** Answers for one line: from the committed tests, and else by a search for its targets alone. */
@NullMarked
record LineSearch(OpenProject project, Path file, int line, Jobs jobs) {
  Answers.Reach answer(long millis) {
    FileResults known = project.checked(file, "", jobs);
    String criterion = known.targetsAt(line).isEmpty() && !project.isJava ? "statement" : "";
    FileResults before = project.checked(file, criterion, jobs);
    List<TargetResult> targets = before.targetsAt(line);
    if (targets.isEmpty()) {
      throw LineQuery.noTarget(before.file(), line);
    }
    FileResults after =
        targets.stream().allMatch(LineSearch::isDecided)
            ? before
            : searched(targets, criterion, millis);
    List<Answers.Verdict> verdicts = new ArrayList<>();
    Map<String, Answers.Test> tests = new LinkedHashMap<>();
    for (TargetResult old : targets) {
      FileResults source = isDecided(old) ? before : after;
      TargetResult now =
          source.targetsAt(line).stream()
              .filter(it -> it.key().equals(old.key()))
              .findFirst()
              .orElse(old);
      Optional<String> test =
          now.tests()
              .inSuite()
              .filter(_ -> now.status() == Status.COVERED)
              .map(TestCase::name)
              .min(Comparator.comparing(it -> !tests.containsKey(it)));
      test.ifPresent(
          it ->
              tests.putIfAbsent(
                  it, new Answers.Test(it, !isDecided(old), source.codeOf(it).orElse(""))));
      verdicts.add(verdict(now, test.orElse("")));
    }
    List<String> added =
        tests.values().stream().filter(Answers.Test::isNew).map(Answers.Test::name).toList();
    String patch = patch(before, after, added);
    return new Answers.Reach(
        before.file().name(),
        line,
        verdicts,
        List.copyOf(tests.values()),
        patch,
        added.isEmpty() || !patch.isEmpty()
            ? ""
            : "the file has no suite that a patch could change; farkas generate writes one");
  }

  private static boolean isDecided(TargetResult target) {
    return target.status() == Status.COVERED
        || (target.status() == Status.INFEASIBLE
            && target.explanation().proofs().stream().allMatch(it -> it.check().confirmed()));
  }

  private static Answers.Verdict verdict(TargetResult target, String test) {
    Explanation why = target.explanation();
    if (!isDecided(target)) {
      String verdict =
          target.status() == Status.INFEASIBLE ? Status.OPEN.label() : target.verdict();
      return new Answers.Verdict(target.title(), verdict, "", "", why.summary());
    }
    String proof =
        Stream.concat(
                why.proofs().stream().map(it -> it.argument() + " (" + it.check().text() + ")"),
                why.assumptions().stream().map("assumes: "::concat))
            .collect(Collectors.joining("\n"));
    return new Answers.Verdict(target.title(), target.verdict(), test, proof, "");
  }

  /** Tests that an edit has broken are accepted in the copy, or they would stop the search. */
  private FileResults searched(List<TargetResult> targets, String criterion, long millis) {
    Map<Option<?>, String> options = new HashMap<>();
    options.put(
        Options.ONLY_LINES,
        targets.stream()
            .filter(it -> !isDecided(it))
            .map(it -> String.valueOf(it.line()))
            .distinct()
            .collect(Collectors.joining(",")));
    options.put(Options.ACCEPT, "true");
    options.put(Options.BUDGET, millis + "ms");
    if (!project.isJava) {
      options.put(Options.LIBRARY, "off");
    }
    try (OutputCopy copy = new OutputCopy(project.out, false, jobs::read)) {
      return project.run(copy, file, criterion, options, jobs);
    }
  }

  private String patch(FileResults before, FileResults after, List<String> titles) {
    Optional<Suite> fresh = after.suite();
    Optional<Suite> old =
        before.suite().filter(it -> fresh.map(Suite::path).equals(Optional.of(it.path())));
    if (titles.isEmpty() || old.isEmpty()) {
      return "";
    }
    Set<String> added =
        titles.stream()
            .flatMap(it -> fresh.orElseThrow().test(it).stream())
            .collect(Collectors.toSet());
    Set<String> replaced = new HashSet<>(added);
    replaced.retainAll(old.get().text().tests());
    SuiteText merged =
        SuiteMerge.of(
            old.get().text(),
            fresh.orElseThrow().text(),
            new SuiteMerge.Request(added, replaced, Map.of(), Set.of(), SuiteMerge.Support.UPDATE));
    return old.get().with(merged).patchOf(old.get(), project);
  }
}
