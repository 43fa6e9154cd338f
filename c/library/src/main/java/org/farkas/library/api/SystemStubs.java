package org.farkas.library.api;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The functions of the system that a C suite replaces: those for sockets, processes and devices,
 * and those whose results do not repeat. Any other such function costs only the scenarios that
 * reach it, because the sandbox refuses its system call. A C++ suite has only some of the stubs.
 */
@NullMarked
public final class SystemStubs {
  private static final String PREFIX = "farkas_system_";

  /** The stubs are in the folder {@code text/system}, or among the fakes. */
  private static final Map<String, String> STUBS = new HashMap<>();

  static {
    // Sockets.
    add("socket", "socket accept accept4");
    add("zero", "connect bind listen shutdown setsockopt");
    add("read", "recv recvfrom");
    add("send", "send sendto");
    add("poll", "poll");
    add("ready", "select");
    add("error", "getaddrinfo getnameinfo gethostname");
    add("null", "gethostbyname gethostbyaddr");
    // Processes, signals and users.
    add("error", "fork vfork daemon system kill syscall wait waitpid posix_spawn posix_spawnp");
    add("error", "execl execle execlp execv execve execvp");
    add("null", "popen dlopen getenv secure_getenv getlogin getpwuid getpwnam getgrgid getgrnam");
    add("zero", "signal __sysv_signal sigaction sigprocmask pthread_sigmask alarm setitimer");
    add("zero", "openlog syslog vsyslog closelog");
    add("ready", "getuid geteuid getgid getegid getppid");
    // Devices and the settings of the machine.
    add("zero", "isatty");
    add("open_file", "open open64");
    add("open_stream", "fopen fopen64");
    add("temporary", "tmpfile tmpfile64");
    add("locale", "setlocale");
    add("setting", "sysconf");
    add("ready", "get_nprocs get_nprocs_conf");
    // Time and chance.
    add("time", "time");
    add("day", "gettimeofday");
    add("clock", "clock_gettime");
    add("zero", "clock sleep usleep nanosleep clock_nanosleep tzset srand srandom srand48");
    add("local_date", "localtime");
    add("local_date_r", "localtime_r");
    add("local_moment", "mktime timelocal");
    add("local_text", "ctime");
    add("local_text_r", "ctime_r");
    add("random", "rand random lrand48 arc4random getpid");
    add("entropy", "getrandom arc4random_buf");
    add("error", "getentropy");
    // The same in the standard library of C++, with the symbols of libstdc++.
    add("time_point", "_ZNSt6chrono3_V212system_clock3nowEv");
    add(
        "new_device",
        "_ZNSt13random_device7_M_initERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE");
    add("new_device", "_ZNSt13random_device7_M_initERKSs");
    add("draw", "_ZNSt13random_device9_M_getvalEv");
    add("zero", "_ZNSt13random_device7_M_finiEv");
    add("ready", "_ZNSt6thread20hardware_concurrencyEv");
  }

  private static final Pattern OF_DATE_OR_CHANCE =
      Pattern.compile(
          "time|gettimeofday|clock(_gettime)?|tzset|(local|c)time(_r)?|mktime|timelocal"
              + "|s?rand(om)?|[sl]rand48|arc4random(_buf)?|getrandom|getentropy|_Z.*");

  /**
   * The further functions for which a C++ suite has stubs. These also replace the suite's own calls
   * in a row, so those that it needs for files and processes are not among them.
   */
  private static final Pattern OF_ENVIRONMENT =
      Pattern.compile(
          "(secure_)?getenv|getlogin|getpw(uid|nam)|gete?[ug]id|isatty|setlocale"
              + "|(__sysv_)?signal|sigaction|u?sleep");

  private SystemStubs() {}

  private static void add(String stub, String functions) {
    for (String each : functions.split(" ", -1)) {
      STUBS.put(each, PREFIX + stub);
    }
  }

  public static Optional<String> of(String function) {
    return Optional.ofNullable(STUBS.get(function));
  }

  public static Optional<String> ofCpp(String function) {
    return of(function)
        .filter(_ -> isOfDateOrChance(function) || OF_ENVIRONMENT.matcher(function).matches());
  }

  /** Takes a function that has a stub. */
  public static boolean isOfDateOrChance(String function) {
    return OF_DATE_OR_CHANCE.matcher(function).matches();
  }

  public static boolean isStub(String function) {
    return function.startsWith(PREFIX);
  }

  /** Whether a stub only hides the devices, and otherwise opens real files. */
  public static boolean opensFiles(String stub) {
    return stub.startsWith(PREFIX + "open_");
  }

  /** Whether a suite without stubs must not reach a function. */
  public static boolean isNeeded(String function) {
    return of(function).filter(it -> !opensFiles(it)).isPresent();
  }
}
