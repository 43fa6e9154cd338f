package org.farkas.jvm.agent.container;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Confines this JVM with Landlock and seccomp, as {@code container.h} confines C code, but with
 * threads, a readable JDK and class path, and one writable folder. Sockets and processes are
 * refused. The numbers are those of Linux on x86-64.
 */
@NullMarked
public final class Container {
  private static final int CLOSE = 3,
      OPEN = 2,
      PRCTL = 157,
      SETRLIMIT = 160,
      SECCOMP = 317,
      GETPID = 39;
  private static final int CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446;
  private static final int EXECVE = 59;
  private static final long EXECUTE = 1, READ_FILE = 1 << 2, READ_FOLDER = 1 << 3;

  /** Write, read, remove and create files and folders; truncate. */
  private static final long SCRATCH_ACCESS = 0b1_1011_1110 | 1 << 14;

  private static final long MAX_FILE_BYTES = 16 << 20;

  /** Libraries, fonts and time zones that the JDK loads, and what it reads about the machine. */
  private static final List<String> SYSTEM =
      List.of(
          "/usr/lib",
          "/usr/lib64",
          "/lib",
          "/lib64",
          "/usr/share/fonts",
          "/usr/share/fontconfig",
          "/etc/fonts",
          "/var/cache/fontconfig",
          "/etc/ld.so.cache",
          "/proc/self",
          "/proc/meminfo",
          "/sys/fs/cgroup",
          "/sys/devices/system/cpu",
          "/dev/urandom",
          "/dev/random",
          "/dev/null");

  private final Arena arena = Arena.global();
  private final MethodHandle syscall;

  /** Whether the process may replace itself with a readable program, which stays confined. */
  private final boolean executes;

  private Container(boolean executes) {
    this.executes = executes;
    Linker linker = Linker.nativeLinker();
    ValueLayout word = ValueLayout.JAVA_LONG;
    syscall =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("syscall"),
            FunctionDescriptor.of(word, word, word, word, word, word, word));
  }

  /**
   * Confines the current thread and those that it starts. The seccomp filter binds all threads.
   *
   * @return the protections that the kernel lacks
   */
  public static List<String> enter(List<String> readable, String scratch) {
    return enter(new Container(false), readable, scratch);
  }

  /** Confines this process and replaces it with a command. Returns only if that fails. */
  static void execute(
      List<String> command, List<String> readable, String scratch, boolean allowUncontained) {
    Container container = new Container(true);
    if (enter(container, readable, scratch).isEmpty() || allowUncontained) {
      container.call(
          EXECVE,
          container.arena.allocateFrom(command.getFirst()).address(),
          container.strings(command),
          container.strings(
              System.getenv().entrySet().stream()
                  .map(it -> it.getKey() + "=" + it.getValue())
                  .toList()));
    }
  }

  private static List<String> enter(Container container, List<String> readable, String scratch) {
    container.call(PRCTL, 1 /* signal when the parent dies */, 9, 0);
    container.call(PRCTL, 38 /* no new privileges */, 1, 0);
    container.call(
        SETRLIMIT, 1 /* file size */, container.words(MAX_FILE_BYTES, MAX_FILE_BYTES), 0);
    container.call(SETRLIMIT, 4 /* core file */, container.words(0, 0), 0);
    // Its class may not be readable any more once Landlock applies.
    long[] filter =
        SyscallFilter.program((int) container.call(GETPID, 0, 0, 0), container.executes);
    List<String> missing = new ArrayList<>();
    if (!container.landlock(readable, scratch)) {
      missing.add("Landlock");
    }
    long program = container.words(filter.length, container.words(filter));
    if (container.call(SECCOMP, 1 /* filter */, 1 /* all threads */, program) != 0) {
      missing.add("seccomp");
    }
    return missing;
  }

  private boolean landlock(List<String> readable, String scratch) {
    long version = call(CREATE_RULESET, 0, 0, 1 /* ask for the version */);
    long rules = -1;
    long files = 0;
    // A kernel with backports may reject features of the version that it claims.
    for (long tried = version; tried >= 1 && rules < 0; tried--) {
      files = tried >= 5 ? 0xffff : tried >= 3 ? 0x7fff : tried >= 2 ? 0x3fff : 0x1fff;
      long size = tried >= 6 ? 24 : tried >= 4 ? 16 : 8;
      rules = call(CREATE_RULESET, words(files, 3 /* TCP */, 3 /* signals, sockets */), size, 0);
    }
    if (rules < 0) {
      return false;
    }
    List<String> paths = new ArrayList<>(SYSTEM);
    paths.addAll(readable);
    for (String path : paths) {
      long access = new File(path).isDirectory() ? READ_FILE | READ_FOLDER : READ_FILE;
      allow(rules, path, executes ? access | EXECUTE : access);
    }
    allow(rules, scratch, SCRATCH_ACCESS & files);
    return call(RESTRICT_SELF, rules, version >= 8 ? 8 /* all threads */ : 0, 0) == 0
        || call(RESTRICT_SELF, rules, 0, 0) == 0;
  }

  private void allow(long rules, String path, long access) {
    long file = call(OPEN, arena.allocateFrom(path).address(), 0x200000 /* O_PATH */, 0);
    if (file >= 0) {
      call(ADD_RULE, rules, 1 /* path beneath */, words(access, file));
      call(CLOSE, file, 0, 0);
    }
  }

  /** An array of C strings that ends with a null pointer. */
  private long strings(List<String> texts) {
    return words(
        LongStream.concat(
                texts.stream().mapToLong(each -> arena.allocateFrom(each).address()),
                LongStream.of(0))
            .toArray());
  }

  private long words(long... values) {
    return arena.allocateFrom(ValueLayout.JAVA_LONG, values).address();
  }

  private long call(long number, long first, long second, long third) {
    try {
      return (long) syscall.invokeExact(number, first, second, third, 0L, 0L);
    } catch (Throwable e) {
      throw new IllegalStateException("system call " + number, e);
    }
  }
}
