package org.farkas.frontend.clang.cpp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.cpp.plan.CppFile;
import org.farkas.frontend.clang.cpp.stubs.StubPlan;
import org.farkas.frontend.clang.cpp.stubs.StubText;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.cpp.CppMock;
import org.farkas.source.cpp.IncludedSource;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/** The stubs, fakes and variables of a file, without those that the compiler has refused. */
@NullMarked
final class DoubleSet {
  private final CppVariables variables;
  private final Map<String, List<StubPlan.Variant>> stubs;
  private final Map<String, String> declarations;
  private final Map<String, CppMock> mocks;
  private final List<IncludedSource> included;

  /** Completes the plan of a file, after its entries have asked for their fakes. */
  DoubleSet(CppFile file, OriginalText original) {
    included = file.options().included();
    variables = new CppVariables(file, original);
    stubs = new LinkedHashMap<>(file.stubs().variants());
    declarations = new LinkedHashMap<>(file.stubs().declarations());
    mocks = Map.copyOf(file.stubs().mocks());
  }

  /** The variables that tests can set. */
  List<VariableInfo> inputs() {
    return variables.inputs();
  }

  /** The stubs of C. */
  List<FunctionInfo> functions() {
    List<FunctionInfo> all = new ArrayList<>(List.of(StubText.choice(CppStub.BEYOND)));
    for (StubPlan.Variant each : chosen()) {
      all.add(each.ofC());
      if (!each.stub().exceptions().isEmpty()) {
        all.add(StubText.choice(each.stub().throwing()));
      }
    }
    return all;
  }

  private List<StubPlan.Variant> chosen() {
    return stubs.values().stream().map(List::getFirst).toList();
  }

  CppDoubles doubles() {
    Map<String, Set<String>> needs = new HashMap<>(variables.needs());
    chosen().forEach(each -> needs.put(each.stub().symbol(), each.needs()));
    return new CppDoubles(
        declarations,
        chosen().stream().map(StubPlan.Variant::stub).toList(),
        variables.storage(),
        needs,
        mocks,
        included);
  }

  /** Their definitions for the instrumented text. */
  String text(Optional<ObserverText> observers) {
    return StubText.of(doubles(), chosen(), observers);
  }

  /**
   * Leaves out the definitions that the compiler has refused; a stub gets its next variant. Returns
   * whether that changes anything.
   */
  boolean drop(Set<String> names) {
    boolean dropped = false;
    for (String name : names) {
      dropped |=
          variables.drop(name) || declarations.remove(name) != null || stubs.containsKey(name);
      stubs.computeIfPresent(name, (_, all) -> all.size() > 1 ? all.subList(1, all.size()) : null);
    }
    return dropped;
  }
}
