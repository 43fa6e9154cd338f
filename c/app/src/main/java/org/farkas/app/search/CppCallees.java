package org.farkas.app.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.LiveCalls;
import org.farkas.frontend.clang.Program;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * The C++ functions that a function's body may call, directly or not. The calls with which its
 * entry builds an object do not count.
 */
@NullMarked
final class CppCallees {
  private final CallGraph calls;
  private final LiveCalls live;
  private final Set<String> withoutMarks;
  private final Map<String, List<String>> bodies = new LinkedHashMap<>();

  CppCallees(Program program, CallGraph calls) {
    this.calls = calls;
    this.live = new LiveCalls(program.module());
    this.withoutMarks = program.linkedFunctions();
    Map<SourceSpan, List<String>> byLine = new HashMap<>();
    program
        .module()
        .functions()
        .forEach(
            (name, body) ->
                byLine.computeIfAbsent(line(body.where()), _ -> new ArrayList<>()).add(name));
    program.source().functions().stream()
        .filter(FunctionInfo::defined)
        .forEach(each -> bodies.put(each.name(), bodies(each, byLine)));
  }

  static Set<String> of(Program program, CallGraph calls, String name) {
    return new CppCallees(program, calls).of(name);
  }

  Set<String> of(String name) {
    return functionsOf(calls.reachableFrom(bodies.getOrDefault(name, List.of())));
  }

  /** The same without the virtual methods and callbacks of objects that its entry cannot build. */
  Set<String> likely(String name) {
    return functionsOf(live.reachableFrom(bodies.getOrDefault(name, List.of()), name));
  }

  private Set<String> functionsOf(Set<String> reached) {
    Set<String> callees = new LinkedHashSet<>();
    bodies.forEach(
        (function, own) -> {
          if (own.stream().anyMatch(it -> reached.contains(it) && !withoutMarks.contains(it))) {
            callees.add(function);
          }
        });
    return callees;
  }

  /** Templates, constructors and destructors have several bodies, which share their line. */
  private static List<String> bodies(FunctionInfo function, Map<SourceSpan, List<String>> byLine) {
    String symbol = function.cpp().orElseThrow().symbol();
    return symbol.isEmpty()
        ? byLine.getOrDefault(line(function.where()), List.of())
        : List.of(symbol);
  }

  private static SourceSpan line(SourceSpan where) {
    return new SourceSpan(where.file(), where.line(), 0);
  }
}
