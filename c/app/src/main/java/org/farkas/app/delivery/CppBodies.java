package org.farkas.app.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.emit.cpp.CppTestBody;
import org.farkas.emit.cpp.StubVariables;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SuiteParts;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.lowering.UsedDoubles;
import org.farkas.plan.TestPlanner;
import org.farkas.source.SourceWords;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.cpp.CppDoubles;
import org.jspecify.annotations.NullMarked;

/** Writes the bodies of the tests of one C++ suite, with the checks from their recordings. */
@NullMarked
final class CppBodies {
  final CppDoubles doubles;
  final StubVariables variables;

  /** Those that the user's files define. */
  final Set<String> macros;

  private final Program program;
  private final boolean allCalls;
  private final Map<String, Boolean> enumerations;
  private final CppRecordings recordings;

  private final TestPlanner planner;

  /** The tests as they were last written. A suite is printed several times. */
  private final IdentityHashMap<EmissionTest, CppTestBody> bodies = new IdentityHashMap<>();

  /** By the id of a test. Other suites of the file get the whole recording, and try it again. */
  private final Map<String, CppRecording> stable = new HashMap<>();

  private NamedConstants constants;

  CppBodies(Program program, AssertedCalls calls, CppRecordings recordings) {
    this.program = program;
    this.allCalls = calls.all();
    this.doubles = UsedDoubles.of(program.doubles(), program.module());
    SourceWords words = program.words();
    this.variables = new StubVariables(doubles.stubs(), words.all());
    this.macros = words.macros();
    this.enumerations = words.enumerations();

    this.recordings = recordings;

    this.planner = new TestPlanner(program.source(), calls, doubles.stubs());

    this.constants =
        program
            .source()
            .constants()
            .without(
                CppSuite.OWN_MACRO
                    .asMatchPredicate()
                    .or(words.undefined()::contains)
                    .or(
                        name ->
                            doubles.included().stream()
                                .anyMatch(
                                    it ->
                                        it.undefined().contains(name)
                                            || it.renamed().contains(name))));
  }

  CppTestBody of(EmissionTest test) {
    return bodies.computeIfAbsent(test, it -> body(it, recordingOf(it)));
  }

  /** The recording of a test, without the values that its varied trial has taken. */
  CppRecording recordingOf(EmissionTest test) {
    return stable.getOrDefault(test.id(), recordings.of(test));
  }

  void replaceRecording(EmissionTest test, CppRecording recording) {
    stable.put(test.id(), recording);
  }

  /** Writes numbers in place of these constants. */
  void hide(Set<String> names) {
    if (!names.isEmpty()) {
      constants = constants.without(Set.copyOf(names)::contains);
      bodies.clear();
    }
  }

  /**
   * Leaves out the tests that cannot be written, or whose recording has undefined behaviour.
   * Returns the others with what they need.
   */
  Map<String, Set<String>> writable(TestStates tests) {
    Map<String, Set<String>> needs = new LinkedHashMap<>();
    List<CppTestBody> writable = new ArrayList<>();
    for (EmissionTest test : tests.matching(_ -> true)) {
      try {
        CppTestBody body = body(test, CppRecording.NONE);
        body.obstacle()
            .ifPresentOrElse(
                reason -> tests.leaveOut(SuiteParts.test(test), reason), () -> writable.add(body));
      } catch (RuntimeException e) {
        tests.lose(SuiteParts.test(test), Attempt.unwritable(e));
      }
    }
    recordings.record(writable);
    for (CppTestBody body : writable) {
      String name = SuiteParts.test(body.test());
      CppRecording recording = recordings.of(body.test());
      recording
          .undefinedBehaviour()
          .map("it has undefined behaviour that UBSan reports: "::concat)
          .or(
              () ->
                  recording.freedInputs().isEmpty() ? Optional.empty() : of(body.test()).obstacle())
          .ifPresentOrElse(why -> tests.leaveOut(name, why), () -> needs.put(name, body.needs()));
    }
    return needs;
  }

  boolean dropsRecording(EmissionTest test, String reason) {
    bodies.remove(test);
    stable.remove(test.id());
    return recordings.weaken(test, reason);
  }

  CppTestBody body(EmissionTest test, CppRecording recording) {
    CppTestBody.Context context =
        new CppTestBody.Context(
            program.source(),
            doubles.stubs(),
            variables,
            new CppValues(constants, enumerations),
            planner,
            allCalls);
    return new CppTestBody(test, context, recording);
  }
}
