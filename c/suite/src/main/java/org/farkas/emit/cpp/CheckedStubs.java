package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.plan.Check;
import org.farkas.plan.StubRole;
import org.farkas.plan.TestPlan;
import org.farkas.source.CppStub;
import org.jspecify.annotations.NullMarked;

/** Writes the checks of one test's stub calls. The recording has their numbers and arguments. */
@NullMarked
record CheckedStubs(
    CppPlans plans, CppRecording recording, Function<CppStub, StubChecks> checks, TestPlan plan) {
  private static final int MOST_ABSENT = 3;

  private boolean isChecked(CppStub stub) {
    return plan.roleOf(stub.symbol()) != StubRole.UNCHECKED;
  }

  /** Whether a test that checks it checks the number of its calls. */
  boolean isCounted(CppStub stub) {
    return plan.roleOf(stub.symbol()) == StubRole.COMMAND;
  }

  private Optional<Integer> calls(CppStub stub) {
    return plans.made(stub) == 0 ? Optional.of(0) : recording.calls(stub.symbol());
  }

  /** The symbols of the commands that the unit calls. */
  List<String> commands() {
    return plans.called().stream()
        .filter(each -> isCounted(each) && calls(each).orElse(0) > 0)
        .map(CppStub::symbol)
        .toList();
  }

  /**
   * The checks of each stub that has some; an empty list for one that must not be called.
   *
   * @param watched has the commands that other tests of the function call
   * @param onlyRun whether all calls are the unit's, so that the run's counts do without a
   *     recording
   */
  Map<CppStub, List<String>> of(List<CppStub> stubs, Set<String> watched, boolean onlyRun) {
    Map<CppStub, List<String>> lines = new LinkedHashMap<>();
    List<CppStub> absent = new ArrayList<>();
    for (CppStub stub : stubs.stream().filter(this::isChecked).toList()) {
      Optional<Integer> calls =
          calls(stub).or(() -> Optional.of(plans.made(stub)).filter(_ -> onlyRun));
      if (calls.orElse(0) > 0) {
        StubChecks own = checks.apply(stub);
        lines.put(
            stub,
            isCounted(stub)
                ? own.ofCommand(recording, calls.orElseThrow())
                : own.ofQuery(recording));
      } else if (calls.isPresent() && watched.contains(stub.symbol())) {
        absent.add(stub);
      }
    }
    absent.stream().limit(MOST_ABSENT).forEach(it -> lines.put(it, List.of()));
    lines.entrySet().removeIf(it -> it.getValue().isEmpty() && !absent.contains(it.getKey()));
    return lines;
  }

  /**
   * The commands among some stubs in the order of the unit's first calls, if the plan checks that.
   * The recording tells these calls from those of the set-up and of destructors.
   */
  List<CppStub> order(Collection<CppStub> stubs) {
    Map<String, CppStub> commands = new HashMap<>();
    stubs.stream().filter(this::isCounted).forEach(it -> commands.put(it.symbol(), it));
    Map<String, Integer> made = new HashMap<>();
    List<CppStub> order = new ArrayList<>();
    for (String symbol :
        plan.checks(Check.Order.class).flatMap(it -> it.first().stream()).toList()) {
      int own = made.merge(symbol, 1, Integer::sum) - recording.earlierCalls(symbol);
      if (commands.containsKey(symbol) && own > 0 && own <= recording.calls(symbol).orElse(0)) {
        order.add(commands.get(symbol));
      }
    }
    boolean whole =
        commands.values().stream()
            .allMatch(it -> Collections.frequency(order, it) == calls(it).orElse(-1));
    return whole && order.stream().distinct().count() > 1 ? order : List.of();
  }

  /** The statements of some checks. The stubs that must not be called share one. */
  List<String> statements(Map<CppStub, List<String>> byStub) {
    List<String> lines = new ArrayList<>();
    List<String> absent = new ArrayList<>();
    byStub.forEach(
        (stub, own) -> {
          lines.addAll(own);
          if (own.isEmpty()) {
            absent.add(plans.name(stub));
          }
        });
    List<String> order = order(byStub.keySet()).stream().map(plans::name).toList();
    if (!order.isEmpty()) {
      lines.add(CppValues.wrapped("EXPECT_ORDER(", order, ");"));
    }
    if (!absent.isEmpty()) {
      lines.add(CppValues.wrapped("EXPECT_NOT_CALLED(", absent, ");"));
    }
    return lines;
  }

  /** For a test that has no other check: the stubs that it calls are called at all. */
  Map<CppStub, List<String>> ofQueries() {
    Map<CppStub, List<String>> lines = new LinkedHashMap<>();
    plans.called().stream()
        .filter(each -> !each.isSpecialMember() && calls(each).orElse(0) > 0)
        .limit(MOST_ABSENT)
        .forEach(
            each ->
                lines.put(
                    each, List.of("EXPECT_TRUE(%s.calls() > 0);".formatted(plans.name(each)))));
    return lines;
  }

  /** Whether the set-up calls a stub. */
  boolean isCalledBefore(CppStub stub) {
    return plans.made(stub) > 0 && recording.earlierCalls(stub.symbol()) > 0;
  }
}
