package org.farkas.emit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.source.EntryKind;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** The variables that a test does not set, so that it finds them as an earlier test left them. */
@NullMarked
final class KeptVariables {
  private KeptVariables() {}

  /** Whether a test of the request can see what another one has left. */
  static boolean any(EmissionRequest request) {
    return !request.source().hiddenVariables().isEmpty()
        || !large(request).isEmpty()
        || request.tests().stream().anyMatch(test -> !initial(request, test).isEmpty());
  }

  /**
   * The tests that must be skipped in one process, because a test that runs before them uses a
   * variable of which they need the initial value.
   *
   * @param tests in the order in which they run
   */
  static List<EmissionTest> stale(EmissionRequest request, List<EmissionTest> tests) {
    if (usesUnlisted(request, tests)) {
      return tests.stream().skip(1).toList();
    }
    Set<String> used = new HashSet<>();
    List<EmissionTest> stale = new ArrayList<>();
    for (EmissionTest test : tests) {
      if (Collections.disjoint(initial(request, test), used)) {
        used.addAll(initial(request, test));
        used.addAll(set(test));
      } else {
        stale.add(test);
      }
    }
    return stale;
  }

  /** Whether tests may use variables that their inputs do not list: then any test may need them. */
  private static boolean usesUnlisted(EmissionRequest request, List<EmissionTest> tests) {
    return !request.source().hiddenVariables().isEmpty()
        || large(request).stream()
            .anyMatch(variable -> tests.stream().anyMatch(test -> mayUse(test, variable)));
  }

  /** A variable that a single call neither sets nor leaves nonzero is taken to be unused. */
  private static boolean mayUse(EmissionTest test, VariableInfo large) {
    String entry = test.inputs().layout().function();
    ObjectValue after = test.run().variables().get(large.irName());
    boolean zero = after != null && after.equals(ObjectValue.zero(after.sizeBytes()));
    boolean fromStart = EntryKind.of(entry).isAdded();
    return !set(test).contains(large.irName()) && (fromStart || !zero);
  }

  private static Stream<VariableInfo> mutable(EmissionRequest request) {
    return request.source().variables().stream()
        .filter(each -> each.writable() && each.defined() && !each.fromSystemHeader());
  }

  private static List<VariableInfo> large(EmissionRequest request) {
    return mutable(request)
        .filter(each -> each.type().sizeBytes() > LayoutBuilder.MAX_WATCHED_BYTES)
        .toList();
  }

  private static Set<String> initial(EmissionRequest request, EmissionTest test) {
    Set<String> names = new HashSet<>();
    for (InputObject object : test.inputs().layout().objects()) {
      if (object.origin() instanceof InputObject.InitialVariable variable
          && mutable(request).anyMatch(each -> each.irName().equals(variable.irName()))) {
        names.add(variable.irName());
      }
    }
    return names;
  }

  private static Set<String> set(EmissionTest test) {
    Set<String> names = new HashSet<>();
    for (InputObject object : test.inputs().layout().objects()) {
      if (object.origin() instanceof InputObject.Global variable) {
        names.add(variable.irName());
      }
    }
    return names;
  }
}
