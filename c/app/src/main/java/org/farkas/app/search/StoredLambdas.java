package org.farkas.app.search;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.farkas.cfg.CallGraph;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Function;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the C++ functions with a lambda or local class that can be called through a pointer. Such
 * code may run after its function has returned, so the runs of that function prove nothing of it.
 */
@NullMarked
final class StoredLambdas {
  private static final String LOCAL_SYMBOL = "_ZZ";

  private StoredLambdas() {}

  /** The names of these functions. */
  static Set<String> owners(Program program, CallGraph calls) {
    Set<String> owners = new HashSet<>();
    for (String name : calls.reachableFrom(calls.addressTaken())) {
      Function local = program.module().functions().get(name);
      if (local != null && name.startsWith(LOCAL_SYMBOL)) {
        List<FunctionInfo> before =
            program.source().functions().stream()
                .filter(each -> each.defined() && each.where().file().equals(local.where().file()))
                .filter(each -> each.where().line() <= local.where().line())
                .toList();
        int nearest = before.stream().mapToInt(each -> each.where().line()).max().orElse(0);
        before.stream()
            .filter(each -> each.where().line() == nearest)
            .forEach(each -> owners.add(each.name()));
      }
    }
    return owners;
  }
}
