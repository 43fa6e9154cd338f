package org.farkas.app.search;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.CallGraph;
import org.farkas.frontend.clang.Program;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * The C++ functions that a function's body may call, directly or not. The calls with which its
 * entry builds an object do not count.
 */
@NullMarked
final class CppCallees {
  private CppCallees() {}

  static Set<String> of(Program program, CallGraph calls, String name) {
    Set<String> reached =
        calls.reachableFrom(bodies(program, program.source().function(name).orElseThrow()));
    Set<String> callees = new LinkedHashSet<>();
    for (FunctionInfo each : program.source().functions()) {
      if (bodies(program, each).stream().anyMatch(reached::contains)) {
        callees.add(each.name());
      }
    }
    return callees;
  }

  /** Templates, constructors and destructors have several bodies, which share their line. */
  private static List<String> bodies(Program program, FunctionInfo function) {
    String symbol = function.cpp().orElseThrow().symbol();
    if (!symbol.isEmpty()) {
      return List.of(symbol);
    }
    SourceSpan where = function.where();
    return program.module().functions().values().stream()
        .filter(
            each -> each.where().line() == where.line() && each.where().file().equals(where.file()))
        .map(each -> each.name())
        .toList();
  }
}
