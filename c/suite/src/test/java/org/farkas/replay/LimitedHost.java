package org.farkas.replay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.frontend.clang.NativeBuild;
import org.jspecify.annotations.NullMarked;

/** Kernels that lack something. A seccomp filter gives their answer to one system call. */
@NullMarked
public enum LimitedHost {
  NO_LANDLOCK("444 /* landlock_create_ruleset */", "BPF_JGE | BPF_K, 0", "ENOSYS"),
  /** It rejects a rule set that is large enough to have the scopes of Landlock 6. */
  NO_SCOPES("444 /* landlock_create_ruleset */", "BPF_JGE | BPF_K, 24", "EINVAL"),
  /** Another program, such as the runtime of a container, already listens to its filters. */
  NO_NOTIFICATIONS("__NR_seccomp", "BPF_JSET | BPF_K, 8 /* new listener */", "EBUSY"),
  /** It reports success for a filter, and does not install it. */
  IGNORED_FILTERS("__NR_seccomp", "BPF_JGE | BPF_K, 0", "0");

  private final String call;
  private final String testOfSecondArgument;
  private final String error;

  LimitedHost(String call, String testOfSecondArgument, String error) {
    this.call = call;
    this.testOfSecondArgument = testOfSecondArgument;
    this.error = error;
  }

  /** C that limits its program and all children. It must be linked before the container. */
  public String source() {
    return """
    #define _GNU_SOURCE
    #include <errno.h>
    #include <linux/filter.h>
    #include <linux/seccomp.h>
    #include <sys/prctl.h>
    #include <sys/syscall.h>
    #include <unistd.h>
    static struct sock_filter host_steps[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, %s, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 24),
      BPF_JUMP(BPF_JMP | %s, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | %s),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    static struct sock_fprog host_filter = {6, host_steps};
    static void limit_host(void) {
      if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
          || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &host_filter)) __builtin_trap();
    }
    __attribute__((section(".preinit_array"), used)) static void (*const host_entry)(void) =
        limit_host;
    """
        .formatted(call, testOfSecondArgument, error);
  }

  /** Whether this machine itself has Landlock, in a version that also confines truncation. */
  public static boolean hasLandlock(Path folder) throws IOException, InterruptedException {
    Path file =
        Files.writeString(
            folder.resolve("landlock.c"),
            "long syscall(long, ...); int main(void) { return syscall(444, 0L, 0L, 1L) < 3; }");
    Path program = NativeBuild.executable(folder, "landlock", "gcc", List.of(file.toString()));
    return new ProcessBuilder(program.toString()).start().waitFor() == 0;
  }

  /** Builds a program that runs its arguments as a command on this host. */
  public Path launcher(Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("host.c"),
            source() + "int main(int count, char **words) { return execv(words[1], words + 1); }");
    return NativeBuild.executable(folder, "host", "gcc", List.of(file.toString()));
  }
}
