package org.farkas.library.text;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.library.api.SystemStubs;
import org.jspecify.annotations.NullMarked;

/**
 * The stubs of a C++ suite for the date, chance and the environment. The suite compiles the
 * library's inline functions beside its framework, so the aliases of a C suite cannot tell their
 * calls apart. The linker wraps each function instead, and a stub answers while a row runs.
 *
 * @param bySymbol by function of the system, the stub that replaces it
 */
@NullMarked
public record CppStubs(Map<String, String> bySymbol) {
  public CppStubs {
    bySymbol = new TreeMap<>(bySymbol);
  }

  private Set<String> stubs() {
    return Set.copyOf(bySymbol.values());
  }

  private boolean actsEarly() {
    return bySymbol.keySet().stream().anyMatch(SystemStubs::isOfDateOrChance);
  }

  private String resets() {
    return SupportText.systemResets(stubs()).stream()
        .map(it -> it + " ")
        .collect(Collectors.joining());
  }

  public List<String> linkFlags() {
    return Stream.concat(bySymbol.keySet().stream(), Stream.of("main").filter(_ -> actsEarly()))
        .map("-Wl,--wrap="::concat)
        .toList();
  }

  /**
   * The C file that gives the search the same stubs. It resets them before each run, and between
   * the initialisers of the library and those of its second copy.
   */
  public String forSearch() {
    return SupportText.STANDARD_HEADERS
        + SupportText.systemParts(stubs())
        + "__attribute__((constructor)) void farkas_reset_stubs(void) { %s}\n".formatted(resets());
  }

  /** The definitions in a suite. */
  String forSuite() {
    if (bySymbol.isEmpty()) {
      return "";
    }
    return "#include <cerrno>\n\n"
        + SupportText.systemParts(stubs())
        + CppSupport.part("stubs").replace("RESETS", resets())
        + (actsEarly() ? CppSupport.part("early_stubs") : "")
        + bySymbol.entrySet().stream()
            .map(it -> wrapper(it.getKey(), it.getValue()))
            .collect(Collectors.joining("", "", "\n"));
  }

  private static String wrapper(String symbol, String stub) {
    return """
    extern "C" long __real_%1$s(long, long, long);
    extern "C" long __wrap_%1$s(long a, long b, long c) { return farkas_stub_or_real(%3$s, %2$s, __real_%1$s, a, b, c); }
    """
        .formatted(symbol, stub, condition(symbol));
  }

  /** A framework reads its own variables of the environment before {@code main}. */
  private static String condition(String symbol) {
    return "farkas_stubs_act"
        + (SystemStubs.isOfDateOrChance(symbol) ? " || !farkas_has_started" : "");
  }

  /** The statement, after a blank, that lets the stubs act up to the end of its block. */
  String start() {
    return bySymbol.isEmpty() ? "" : " farkas_stub_scope farkas_with_stubs;";
  }
}
