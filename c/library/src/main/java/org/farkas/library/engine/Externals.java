package org.farkas.library.engine;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.library.api.SystemStubs;
import org.farkas.replay.run.SymbolTable;
import org.jspecify.annotations.NullMarked;

/**
 * The calls that leave a library. They run for real, unless they allocate, have a {@linkplain
 * SystemStubs stub}, or nothing defines them. The sandbox judges what a real one does.
 */
@NullMarked
public final class Externals {
  /** Replaces a function that no test may reach. */
  public static final String UNEXPECTED = "farkas_system_unexpected";

  /** The name of a program's {@code main} in its suite. */
  public static final String MAIN = "farkas_other_main";

  /**
   * Gives a {@code main} that returns an int that symbol. It keeps its name in C, so it still
   * returns zero at its end.
   */
  public static final String MAIN_MACRO =
      "#define main(...) main(__VA_ARGS__) __asm__(\"" + MAIN + "\"); int main(__VA_ARGS__)\n";

  private static final Pattern ALLOCATOR =
      Pattern.compile(
          "malloc|calloc|realloc|reallocarray|free|strdup|strndup|aligned_alloc|posix_memalign");

  /** What the instrumentation and the linker provide. */
  private static final Pattern PROVIDED =
      Pattern.compile(
          "__(asan|ubsan|sanitizer|farkas|start|stop)_\\w+|farkas_\\w+|_GLOBAL_OFFSET_TABLE_");

  private static final String HEAP =
      "malloc|calloc|realloc|free|strdup|aligned_alloc|posix_memalign";

  /** The date, chance and the global locale in C++. */
  private static final Pattern UNREPEATABLE_IN_CPP =
      Pattern.compile("_Z.*(system_clock3now|random_device|6locale6global).*");

  private Externals() {}

  /** The symbols that some objects need, and that none of them defines. */
  public static Set<String> of(Collection<SymbolTable.Linkage> objects) {
    Set<String> all = new TreeSet<>();
    objects.forEach(it -> all.addAll(it.needed()));
    objects.forEach(it -> all.removeAll(it.defined()));
    all.removeIf(PROVIDED.asMatchPredicate());
    return all;
  }

  /** Whether a C++ library that needs this symbol may open files. */
  public static boolean opensFiles(String symbol) {
    return symbol.matches("f?open(at)?(64)?|_Z.*basic_(file|[io]?fstream).*");
  }

  public static boolean isAllocator(String symbol) {
    return ALLOCATOR.matcher(symbol).matches();
  }

  /**
   * What the search of a C++ library calls in place of some functions. No test may reach a function
   * that needs a stub, unless it is among those of the suite.
   */
  public static Map<String, String> ofCpp(
      Set<String> externals, Set<String> undefined, Map<String, String> stubs) {
    Map<String, String> all = new TreeMap<>();
    for (String each : externals) {
      if (each.matches(HEAP)) {
        all.put(each, "farkas_heap_" + each);
      } else if (stubs.containsKey(each)) {
        all.put(each, stubs.get(each));
      } else if (undefined.contains(each)
          || UNREPEATABLE_IN_CPP.matcher(each).matches()
          // The search runs threads itself, and lets them sleep.
          || (SystemStubs.isNeeded(each) && !each.equals("nanosleep"))) {
        all.put(each, UNEXPECTED);
      }
    }
    return all;
  }

  /** Lines that make a file call other functions. Unlike macros, they rename nothing else. */
  public static String aliases(Map<String, String> replacements) {
    return new TreeMap<>(replacements)
        .entrySet().stream()
            .map(it -> "__asm__(\"%s = %s\");\n".formatted(it.getKey(), it.getValue()))
            .collect(Collectors.joining());
  }
}
