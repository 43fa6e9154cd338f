package org.farkas.source.cpp;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.source.CppStub;
import org.jspecify.annotations.NullMarked;

/**
 * What Farkas defines in place of the rest of a C++ program.
 *
 * @param declarations of fakes, callbacks and other types that stubs need, by name
 * @param variables the definitions of the variables that the file only declares, by symbol
 * @param needs the declarations that a stub or variable names, by its symbol
 * @param mocks by the names of the fakes that they can replace
 * @param included the files whose real code follows the tested file
 */
@NullMarked
public record CppDoubles(
    Map<String, String> declarations,
    List<CppStub> stubs,
    Map<String, String> variables,
    Map<String, Set<String>> needs,
    Map<String, CppMock> mocks,
    List<IncludedSource> included) {
  /** Among the needs of a stub, it stands for the virtual table of its class. */
  public static final String VIRTUAL = "virtual table";

  /** Among the needs of a stub, it stands for the functions that keep callbacks. */
  public static final String CALLBACKS = "kept callbacks";

  /** The name of the declaration that every program gets. */
  public static final String ALWAYS = "";

  public static final CppDoubles NONE =
      new CppDoubles(Map.of(), List.of(), Map.of(), Map.of(), Map.of(), List.of());

  /** The same with only some stubs and variables. */
  public CppDoubles retaining(Predicate<CppStub> stub, Predicate<String> variable) {
    Map<String, String> kept = new LinkedHashMap<>(variables);
    kept.keySet().removeIf(variable.negate());
    return new CppDoubles(
        declarations, stubs.stream().filter(stub).toList(), kept, needs, mocks, included);
  }

  /**
   * The declarations that a program needs: some fakes and callbacks, and all that their stubs, the
   * other stubs and the variables name. It has the empty name, as the owner of the other stubs.
   */
  public Set<String> closure(Set<String> owners) {
    Set<String> all = new HashSet<>(owners);
    all.add(ALWAYS);
    variables.keySet().forEach(each -> all.addAll(needs.getOrDefault(each, Set.of())));
    int known;
    do {
      known = all.size();
      for (CppStub each : stubs) {
        if (all.contains(each.owner())) {
          all.addAll(needs.getOrDefault(each.symbol(), Set.of()));
        }
      }
    } while (all.size() > known);
    return all;
  }
}
