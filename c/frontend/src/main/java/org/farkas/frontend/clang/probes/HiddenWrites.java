package org.farkas.frontend.clang.probes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which calls and writes through pointers may change a variable. A function without source is
 * a stub, which writes only through its arguments, unless the program has other files.
 */
@NullMarked
final class HiddenWrites {
  private final Map<String, FunctionEvents> functions = new LinkedHashMap<>();
  private final Map<List<Object>, Effects> effects = new HashMap<>();
  private final Map<String, List<Variable>> escaped;
  private final boolean whole;

  /** How an event may change a variable. */
  enum Kind {
    NONE,
    /** The program can compare the addresses. */
    COMPARABLE,
    UNKNOWN
  }

  /** What a call and its callees write by name, and whether they write through pointers. */
  private static final class Effects {
    final Set<String> visited = new HashSet<>();
    final Set<Variable> variables = new HashSet<>();
    boolean pointers;
    boolean otherFiles;
  }

  /**
   * Creates the analysis of a file.
   *
   * @param escaped the variables whose address the file takes
   * @param whole whether the program has no other files
   */
  HiddenWrites(List<FunctionEvents> all, Set<Variable> escaped, boolean whole) {
    all.forEach(each -> functions.put(each.spelling(), each));
    this.escaped = escaped.stream().collect(Collectors.groupingBy(Variable::object));
    this.whole = whole;
  }

  Kind of(FunctionEvents function, Event event, Variable variable) {
    boolean shared = !whole && variable.storage() == Variable.Storage.EXTERNAL;
    return switch (event) {
      case Event.Access _, Event.Declaration _ -> Kind.NONE;
      case Event.PointerWrite write -> {
        if (!(shared || escaped(variable))
            || (!variable.staticStorage() && toCaller(function, write))) {
          yield Kind.NONE;
        }
        yield write.sizeBytes() > 0 && function.comparable().getOrDefault(variable, 0) > 0
            ? Kind.COMPARABLE
            : Kind.UNKNOWN;
      }
      case Event.Call call -> {
        Effects found =
            effects.computeIfAbsent(
                List.of(call.callee(), call.writablePointers(), call.callbacks()),
                _ -> add(call, new Effects()));
        boolean changes =
            found.variables.stream().anyMatch(variable::overlaps)
                || (found.pointers && (shared || escaped(variable)))
                || (found.otherFiles && shared);
        yield changes ? Kind.UNKNOWN : Kind.NONE;
      }
    };
  }

  private boolean escaped(Variable variable) {
    return escaped.getOrDefault(variable.object(), List.of()).stream().anyMatch(variable::overlaps);
  }

  /** A parameter that still has the caller's value points to none of this call's locals. */
  private boolean toCaller(FunctionEvents function, Event.PointerWrite write) {
    return write
        .parameter()
        .filter(each -> !escaped(each) && function.written().noneMatch(each::equals))
        .isPresent();
  }

  private Effects add(Event.Call call, Effects found) {
    FunctionEvents callee = functions.get(call.callee());
    if (callee != null) {
      add(callee, found);
      return found;
    }
    boolean otherFile = !whole && !call.library();
    found.otherFiles |= otherFile;
    found.pointers |= otherFile || call.writablePointers();
    if (otherFile || call.callee().isEmpty() || (call.library() && call.callbacks())) {
      functions.values().forEach(each -> add(each, found));
    }
    return found;
  }

  private void add(FunctionEvents function, Effects found) {
    if (!found.visited.add(function.spelling())) {
      return;
    }
    function.written().filter(Variable::staticStorage).forEach(found.variables::add);
    for (Event event : function.events()) {
      found.pointers |= event instanceof Event.PointerWrite;
      if (event instanceof Event.Call call) {
        add(call, found);
      }
    }
  }
}
