package org.farkas.library.engine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Decides what happens to the calls that leave a library. Only functions that are known to have no
 * effect outside the process run for real, so a test needs no file or socket.
 */
@NullMarked
public final class Externals {
  public static final String UNEXPECTED = "farkas_system_unexpected";

  private static final Pattern ALLOCATOR =
      Pattern.compile(
          "malloc|calloc|realloc|reallocarray|free|strdup|strndup|aligned_alloc|posix_memalign");

  private static final Pattern HARMLESS =
      Pattern.compile(
          String.join(
              "|",
              "w?mem(cpy|move|set|cmp|r?chr|mem|pcpy|ccpy)|b(cmp|copy|zero|search)|explicit_bzero|qsort(_r)?",
              "(str|wcs)(n?(len|cmp|casecmp|cpy|cat)|r?chr|chrnul|(case)?str|c?spn|pbrk|tok(_r)?|sep|coll|lcpy|lcat)",
              "(__isoc\\d+_)?((str|wcs)to(u?ll?|l?d|f|[iu]max)|v?[sf]scanf)|stpn?cpy|ato(i|ll?|f)|l{0,2}(abs|div)",
              "(__xpg_)?strerror(_r)?|perror|localeconv|__errno_location|__ctype_\\w+|[hn]to[hn][ls]|inet_(ntop|pton)",
              "isw?(alnum|alpha|ascii|blank|cntrl|x?digit|graph|lower|print|punct|space|upper)|tow?(lower|upper)",
              "v?(f|s|sn|as|sw)?printf|f?put[sc]|putchar|f?getc|fgets|ungetc|f(read|write|flush|eof|error)",
              "f(seek|tell)o?(64)?|rewind|clearerr|std(in|out|err)|gmtime(_r)?|timegm|difftime|str[fp]time|ffsl{0,2}",
              "(a?(sin|cos|tan)h?|atan2|exp(2|m1)?|log(2|10|1p|b)?|pow|sqrt|cbrt|hypot|ceil|floor|trunc)[fl]?",
              "(l{0,2}(round|rint)|nearbyint|f(abs|mod|min|max|ma|dim|rexp)|ldexp|modf|scalbn|copysign)[fl]?",
              "(remainder|nextafter|nan|erfc?|[lt]gamma|(__)?is(nan|inf))[fl]?",
              "_{0,2}(sig)?(set|long)jmp|abort|exit|__assert_fail|pthread_once|sched_yield",
              // What compilers and the instrumentation call.
              "__(asan|ubsan|sanitizer|farkas|start|stop|atomic|cpu|stack_chk)_\\w+|__[a-z]+[sdtx][ifc]\\d?",
              "_GLOBAL_OFFSET_TABLE_|__tls_get_addr|farkas_\\w+"));

  private static final String HEAP =
      "malloc|calloc|realloc|free|strdup|aligned_alloc|posix_memalign";

  /**
   * The standard library without dates and chance; threads; and what compilers call. The search
   * lets it open only the files that a test passes. Of {@code std::filesystem}, only paths are
   * harmless, since they are mere text.
   */
  private static final Pattern HARMLESS_IN_CPP =
      Pattern.compile(
          "(?!.*(stdio_filebuf|sys_open|filesystem|random_device|system_clock3now|futex|3w?cin$|6global|detach))"
              + "_Z(T[VIST]|GV|Thn\\d+_|Tv\\w+?_)?(NK?R?)?(S[tasiod]|9__gnu_cxx|10__cxxabiv1).*"
              + "|_Z(T[VIS])?NK?St10filesystem(7__cxx11)?(4path|16filesystem_error|10hash_value).*"
              + "|_ZT[IS]P?K?[a-z]|_Z(n[wa]m|d[la]Pv).*|__(cxa|gxx)_\\w+|_Unwind_\\w+|__dynamic_cast|__dso_handle"
              + "|fopen(64)?|fclose|__libc_single_threaded|__once_proxy|nanosleep"
              + "|pthread_(create|join|self|equal|rwlock_(init|destroy|(rd|wr|un)lock)|mutex(attr)?_(init|destroy|settype|(try|un)?lock)|cond_(wait|signal|broadcast))");

  /**
   * By the ending of the stub's name in {@code system.c} and {@code files.c}, or among the fakes.
   */
  private static final Map<String, String> STUBS =
      Map.ofEntries(
          Map.entry(
              "error",
              "(open|openat|creat|[lf]?stat|lseek|pread|pwrite|fcntl)(64)?|close|access|unlink|remove|rename|mkdir|rmdir|ioctl|socket|connect|getentropy|syscall"),
          Map.entry("null", "tmpfile(64)?|fdopen|opendir|popen|dlopen|(secure_)?getenv"),
          Map.entry(
              "zero",
              "isatty|u?sleep|nanosleep|srand(om|48)?|clock|syslog|pthread_(mutex|mutexattr|rwlock)_\\w+"),
          Map.entry("open", "fopen(64)?"),
          Map.entry("close", "fclose"),
          Map.entry("random", "rand(om)?|lrand48|arc4random|getpid"),
          Map.entry("entropy", "getrandom|arc4random_buf"),
          Map.entry("time", "time"),
          Map.entry("day", "gettimeofday"),
          Map.entry("clock", "clock_gettime"),
          Map.entry("read", "read|recv"),
          Map.entry("write", "write|send"),
          Map.entry("poll", "poll"),
          Map.entry("ready", "select"));

  private Externals() {}

  public static boolean isHarmless(String symbol) {
    return HARMLESS.matcher(symbol).matches();
  }

  public static boolean isAllocator(String symbol) {
    return ALLOCATOR.matcher(symbol).matches();
  }

  /** Whether a replacement belongs to the files that tests pass. */
  public static boolean isOfFiles(String replacement) {
    return replacement.matches("farkas_system_(open|close)");
  }

  /** The function of the suite that replaces one of the system. */
  public static String replacement(String symbol) {
    return isAllocator(symbol)
        ? "farkas_" + symbol
        : STUBS.entrySet().stream()
            .filter(it -> symbol.matches(it.getValue()))
            .map(it -> "farkas_system_" + it.getKey())
            .findFirst()
            .orElse(UNEXPECTED);
  }

  /** What the search of a C++ library calls in place of the functions that it lacks. */
  public static Map<String, String> ofCpp(List<LibraryObject> objects) {
    Map<String, String> all = new TreeMap<>();
    objects.stream()
        .flatMap(it -> it.symbols().needed().stream())
        .filter(it -> objects.stream().noneMatch(each -> each.symbols().defined().contains(it)))
        .filter(it -> !isHarmless(it) && !HARMLESS_IN_CPP.matcher(it).matches())
        .forEach(it -> all.put(it, it.matches(HEAP) ? "farkas_heap_" + it : "farkas_unexpected"));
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
