package org.farkas.library.text;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The stubs of a C++ suite for the date, chance and the environment. The suite compiles the
 * library's inline functions beside its framework, so the aliases of a C suite cannot tell their
 * calls apart. The linker wraps each function instead, and a stub answers only while a row runs.
 *
 * @param bySymbol by function of the system, the stub that replaces it
 */
@NullMarked
public record CppStubs(Map<String, String> bySymbol) {
  private static final String WRAPPER =
      """
      extern "C" long __real_%1$s(long, long, long);
      extern "C" long __wrap_%1$s(long a, long b, long c) { return farkas_stub_or_real(%2$s, __real_%1$s, a, b, c); }
      """;

  public CppStubs {
    bySymbol = new TreeMap<>(bySymbol);
  }

  private Set<String> stubs() {
    return Set.copyOf(bySymbol.values());
  }

  public List<String> linkFlags() {
    return bySymbol.keySet().stream().map("-Wl,--wrap="::concat).toList();
  }

  /** The C file that gives the search the same stubs. */
  public String forSearch() {
    return SupportText.STANDARD_HEADERS + SupportText.systemParts(stubs());
  }

  /** The definitions in a suite. */
  String forSuite() {
    if (bySymbol.isEmpty()) {
      return "";
    }
    String resets =
        SupportText.systemResets(stubs()).stream().map(it -> it + " ").collect(Collectors.joining());
    return "#include <cerrno>\n\n"
        + SupportText.systemParts(stubs())
        + CppSupport.part("stubs").replace("RESETS", resets)
        + bySymbol.entrySet().stream()
            .map(it -> WRAPPER.formatted(it.getKey(), it.getValue()))
            .collect(Collectors.joining("", "", "\n"));
  }

  /** The statement, after a blank, that lets the stubs act up to the end of its block. */
  String start() {
    return bySymbol.isEmpty() ? "" : " farkas_stub_scope farkas_with_stubs;";
  }
}
