package org.farkas.replay.build;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Activity;
import org.farkas.base.ToolRun;
import org.farkas.exec.library.AtomicLibrary;
import org.farkas.frontend.clang.driver.BuildToolchain;

/**
 * Links with what the machine has: gcc's start files and the system's linker where clang finds
 * them, else the C library alone and the linker that Farkas carries.
 *
 * @param targetFlags flags that choose the processor or its conventions
 */
public record LinkCommand(BuildToolchain toolchain, List<String> targetFlags) {
  /** Addresses are fixed, and symbols are bound at the start, before children are forked. */
  private static final List<String> FLAGS = List.of("-no-pie", "-Wl,-z,now", "-Wl,-z,noexecstack");

  /**
   * Links with libatomic, too, if the objects need it. On a machine without it its functions get
   * the address 0: a run that calls one confirms nothing behind the call, and other runs work.
   */
  ToolRun runWithAtomics(List<String> objects, Path executable, Path log) {
    ToolRun plain = run(objects, executable, log);
    List<String> missing =
        NativeBuild.undefined(plain.output()).stream().filter(AtomicLibrary::contains).toList();
    if (missing.isEmpty()) {
      return plain;
    }
    List<String> more = new ArrayList<>(objects);
    more.add("-latomic");
    ToolRun linked = run(more, executable, log);
    if (linked.succeeded()) {
      return linked;
    }
    more.removeLast();
    missing.forEach(name -> more.add("-Wl,--defsym=" + name + "=0"));
    return run(more, executable, log);
  }

  public ToolRun run(List<String> objects, Path executable, Path log) {
    // gcc calls the same linker, and clang takes as long to start as that takes to link.
    Path clang = toolchain.clang();
    Optional<Path> gcc =
        toolchain.linker().filter(_ -> targetFlags.isEmpty() || !toolchain.clangFlags().isEmpty());
    if (gcc.isPresent()) {
      ToolRun linked = run(gcc.get(), usual(objects, executable), log);
      if (linked.succeeded() || !NativeBuild.undefined(linked.output()).isEmpty()) {
        return linked;
      }
    }
    ToolRun usual = run(clang, usual(objects, executable), log);
    if (usual.succeeded() || !startFilesMissing(usual.output())) {
      return usual;
    }
    Path linker = clang.resolveSibling("ld.lld");
    Path library = libraryFolder(log);
    if (!Files.isExecutable(linker) || !Files.exists(library.resolve("crt1.o"))) {
      return usual;
    }
    return run(clang, withoutGcc(objects, executable, library), log);
  }

  private ToolRun run(Path driver, List<String> arguments, Path log) {
    List<String> command = new ArrayList<>(List.of(driver.toString()));
    command.addAll(targetFlags);
    command.addAll(FLAGS);
    command.addAll(arguments);
    try (var _ = Activity.COMPILERS.start()) {
      return ToolRun.run(command, log, NativeBuild.TIMEOUT_MILLIS);
    }
  }

  private static List<String> usual(List<String> objects, Path executable) {
    List<String> arguments = new ArrayList<>(objects);
    arguments.addAll(List.of("-lm", "-o", executable.toString()));
    return arguments;
  }

  /** {@code crtbegin.o} and libgcc belong to gcc, the linker to binutils. */
  private static boolean startFilesMissing(String output) {
    return output.contains("crtbegin")
        || output.contains("-lgcc")
        || output.contains("unable to execute command")
        || output.contains("invalid linker name")
        || output.contains("linker command failed due to signal");
  }

  private List<String> withoutGcc(List<String> objects, Path executable, Path library) {
    List<String> arguments = new ArrayList<>(List.of("-fuse-ld=lld", "-nostdlib"));
    arguments.add(library.resolve("crt1.o").toString());
    arguments.add(library.resolve("crti.o").toString());
    arguments.addAll(objects);
    arguments.addAll(List.of("-lm", "-lc"));
    Path support = library.resolve("libgcc_s.so.1");
    if (Files.exists(support)) {
      arguments.add(support.toString());
    }
    arguments.add(library.resolve("crtn.o").toString());
    arguments.addAll(List.of("-o", executable.toString()));
    return arguments;
  }

  private Path libraryFolder(Path log) {
    List<String> command = new ArrayList<>(List.of(toolchain.clang().toString()));
    command.addAll(targetFlags);
    command.add("-print-file-name=crt1.o");
    String answer = ToolRun.run(command, log, NativeBuild.TIMEOUT_MILLIS).output().strip();
    Path file = Path.of(answer).toAbsolutePath().normalize();
    return file.getParent();
  }
}
