package org.farkas.app.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.farkas.app.UnitEngine;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.request.EmissionTest;
import org.farkas.model.Mutant;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Gives the planned tests their titles and comments. */
@NullMarked
final class EmissionTests {
  /** A place as messages give it: {@code (pump.c:12:5)} or {@code at pump.c:12:5}. */
  private static final Pattern PLACE =
      Pattern.compile(" \\([^()]*:\\d+(:\\d+)?\\)| at \\S+:\\d+(:\\d+)?");

  private EmissionTests() {}

  /**
   * The tests of a module. Only those of paths name lines, which go out of date when code moves.
   */
  static List<EmissionTest> ofModule(
      StrategyResult result,
      SuitePlan plan,
      Function<InputVector, Optional<UnitEngine.PathTest>> paths) {
    List<EmissionTest> tests = new ArrayList<>();
    for (SuitePlan.PlannedTest planned : plan.tests()) {
      Candidate candidate = result.candidates().get(planned.test());
      Optional<UnitEngine.PathTest> path = paths.apply(candidate.inputs());
      List<String> comments =
          path.map(UnitEngine.PathTest::comments)
              .orElse(planned.mutant().map(EmissionTests::failsIf).stream().toList());
      EmissionTest plain =
          EmissionTest.of(
                  id(planned.name()),
                  planned.title(),
                  candidate.inputs(),
                  candidate.run(),
                  comments)
              .skipping(Masks.of(candidate.unknown()));
      EmissionTest test =
          path.flatMap(UnitEngine.PathTest::conclusive).map(plain::judged).orElse(plain);
      tests.add(
          candidate.fault().map(fault -> test.showing(withoutPlaces(fault.text()))).orElse(test));
    }
    for (int i = 0; i < result.findings().size(); i++) {
      Finding finding = result.findings().get(i);
      String title = functionOf(finding.inputs()) + ": " + finding.kind();
      tests.add(
          EmissionTest.of(plan.findings().get(i), title, finding.inputs(), finding.run(), List.of())
              .showing(withoutPlaces(finding.message())));
    }
    return tests;
  }

  private static String functionOf(InputVector inputs) {
    return inputs.kind().unit();
  }

  private static String withoutPlaces(String text) {
    return PLACE.matcher(text).replaceAll("");
  }

  /** The name without {@code test_}, which emitters put before it. */
  static String id(String name) {
    return name.replaceFirst("^test_", "");
  }

  private static String failsIf(Mutant mutant) {
    return "Fails if `%s` is %s.".formatted(mutant.text(), mutant.change());
  }
}
