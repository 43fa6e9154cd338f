package org.farkas.jvm.agent.container;

import static org.farkas.jvm.agent.container.Kernel.call;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Confines this JVM with Landlock and seccomp, as {@code container.h} confines C code, but with
 * threads, a readable JDK and class path, and writable {@link JvmFolders}. Sockets and processes
 * are refused. Landlock refuses silently, so a supervisor in Farkas's process sees each call first.
 */
@NullMarked
public final class Container {
  /** The protection that a kernel may lack, or that the surrounding container may use itself. */
  public static final String NOTIFICATIONS = "seccomp notifications";

  private static final int OPEN = 2, PRCTL = 157, SETRLIMIT = 160, SECCOMP = 317, GETPID = 39;
  private static final int SET_FILTER = 1, ALL_THREADS = 1, NEW_LISTENER = 8, NO_THREAD_ID = 16;
  private static final int CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446;
  private static final int EXECVE = 59;
  private static final long EXECUTE = 1, READ_FILE = 1 << 2, READ_FOLDER = 1 << 3;

  /** Write, read, remove and create files and folders; truncate. */
  private static final long SCRATCH_ACCESS = 0b1_1011_1110 | 1 << 14;

  private static final long MAX_FILE_BYTES = 16 << 20;

  /** Libraries, fonts and time zones that the JDK loads, and what it reads about the machine. */
  public static final List<String> SYSTEM =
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

  /** Whether the process may replace itself with a readable program, which stays confined. */
  private final boolean executes;

  private Container(boolean executes) {
    this.executes = executes;
  }

  /**
   * Confines the current thread and those that it starts. The seccomp filter binds all threads.
   *
   * @param supervisor the name of its socket
   * @return the protections that the kernel lacks
   */
  public static List<String> enter(List<String> readable, String supervisor) {
    return new Container(false).confine(readable, supervisor);
  }

  /** Confines this process and replaces it with a command. Returns only if that fails. */
  static void execute(
      List<String> command, List<String> readable, String supervisor, boolean allowUncontained) {
    Container container = new Container(true);
    if (container.confine(readable, supervisor).isEmpty() || allowUncontained) {
      call(
          EXECVE,
          container.arena.allocateFrom(command.getFirst()).address(),
          container.strings(command),
          container.strings(
              System.getenv().entrySet().stream()
                  .map(it -> it.getKey() + "=" + it.getValue())
                  .toList()));
    }
  }

  private List<String> confine(List<String> readable, String supervisor) {
    call(PRCTL, 1 /* signal when the parent dies */, 9, 0);
    call(PRCTL, 38 /* no new privileges */, 1, 0);
    call(SETRLIMIT, 1 /* file size */, words(MAX_FILE_BYTES, MAX_FILE_BYTES), 0);
    call(SETRLIMIT, 4 /* core file */, words(0, 0), 0);
    SupervisorLink link = new SupervisorLink(supervisor);
    boolean connected = link.connect();
    // Their classes may not be readable any more once Landlock applies.
    int process = (int) call(GETPID, 0, 0, 0);
    long observing = program(SyscallFilter.observing(process, executes, (int) link.socket()));
    long silent = program(SyscallFilter.silent(process, executes));
    List<String> missing = new ArrayList<>();
    if (!landlock(readable, JvmFolders.current())) {
      missing.add("Landlock");
    }
    long listener =
        connected
            ? call(SECCOMP, SET_FILTER, ALL_THREADS | NEW_LISTENER | NO_THREAD_ID, observing)
            : -1;
    // A kernel that ignores filters answers with 0, which is the standard input.
    if (listener > 0) {
      link.send((int) listener);
      Kernel.close(listener);
    } else {
      missing.add(NOTIFICATIONS);
      if (call(SECCOMP, SET_FILTER, ALL_THREADS, silent) != 0) {
        missing.add("seccomp");
      }
    }
    Kernel.close(link.socket());
    return missing;
  }

  /** A {@code struct sock_fprog}. */
  private long program(long[] instructions) {
    return words(instructions.length, words(instructions));
  }

  private boolean landlock(List<String> readable, JvmFolders folders) {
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
    for (String path : List.of(folders.working(), folders.home(), folders.temporary())) {
      allow(rules, path, SCRATCH_ACCESS & files);
    }
    return call(RESTRICT_SELF, rules, version >= 8 ? 8 /* all threads */ : 0, 0) == 0
        || call(RESTRICT_SELF, rules, 0, 0) == 0;
  }

  private void allow(long rules, String path, long access) {
    long file = call(OPEN, arena.allocateFrom(path).address(), 0x200000 /* O_PATH */, 0);
    if (file >= 0) {
      call(ADD_RULE, rules, 1 /* path beneath */, words(access, file));
      Kernel.close(file);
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
}
