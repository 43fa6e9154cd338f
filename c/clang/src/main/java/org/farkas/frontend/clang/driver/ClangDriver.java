package org.farkas.frontend.clang.driver;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.base.Activity;
import org.farkas.base.ChildProcess;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.base.FullDisk;
import org.farkas.base.ToolRun;
import org.farkas.source.language.Language;

/**
 * Runs clang as a child process, in the caller's working directory so that relative flags mean what
 * the user meant. Every failure becomes a diagnostic.
 */
public final class ClangDriver {
  /** The ending of the rule for make that lies beside a preprocessed text. */
  public static final String READ_FILES = ".read";

  private static final long TIMEOUT_MILLIS = 120_000;
  private static final int CPP_SLOWDOWN = 5;
  private static final long MAX_ERROR_BYTES = 1 << 20;

  /** SIGINT, SIGKILL, SIGTERM: somebody wanted it to end. */
  private static final Set<Integer> KILLS = Set.of(2, 9, 15);

  /** Less than the usual 8 MiB: what passes here overflows no later stack. */
  private static final String WITH_SMALL_STACK = "ulimit -S -s 7000 2>/dev/null; exec \"$@\"";

  private static final List<String> COMMON =
      List.of("-w", "-fno-color-diagnostics", "-fno-caret-diagnostics", "-fno-crash-diagnostics");

  private final Path clang;
  private final Path scratch;
  private final long timeoutMillis;
  private final String language;

  public ClangDriver(Path clang, Path scratch) {
    this(clang, scratch, TIMEOUT_MILLIS);
  }

  ClangDriver(Path clang, Path scratch, long timeoutMillis) {
    this(clang, scratch, timeoutMillis, "c");
  }

  private ClangDriver(Path clang, Path scratch, long timeoutMillis, String language) {
    this.language = language;
    this.clang = clang;
    this.scratch = scratch;
    this.timeoutMillis = timeoutMillis;
  }

  /** A driver that reads every file as C++. */
  public ClangDriver forCpp() {
    return new ClangDriver(clang, scratch, CPP_SLOWDOWN * timeoutMillis, "c++");
  }

  /** The language, as {@code -x} names it. */
  public String language() {
    return language;
  }

  /**
   * Compiles the user's file and drops the result: all of the user's errors appear here. For C++ it
   * generates no code, which takes long and fails only for bad assembly and attributes.
   */
  public void check(Path file, List<String> flags) {
    check(file, flags, language.equals("c"));
  }

  /** The same, with or without generating code. */
  public void check(Path file, List<String> flags, boolean generates) {
    FrontEndPass.CHECK.count(scratch);
    List<String> command = command(flags);
    command.addAll(0, List.of("sh", "-c", WITH_SMALL_STACK, "sh"));
    command.addAll(
        generates ? List.of("-c", "-emit-llvm", "-o", "/dev/null") : List.of("-fsyntax-only"));
    command.addAll(List.of("-O0", "-x", language));
    command.add(argument(file));
    run(command);
  }

  /**
   * Preprocesses to {@code output}. The user's {@code #define} and {@code #undef} lines stay.
   *
   * @param keepSystemIncludes whether system headers stay {@code #include} lines
   */
  public void preprocess(Path file, List<String> flags, boolean keepSystemIncludes, Path output) {
    List<String> command = command(flags);
    command.addAll(List.of("-E", "-dD", "-MD", "-MF", output + READ_FILES));
    if (keepSystemIncludes) {
      command.add("-fkeep-system-includes");
    }
    command.addAll(List.of("-o", output.toString(), "-x", language, argument(file)));
    run(command);
  }

  /**
   * Preprocesses with a compiler that has gcc's command line. All directives but the conditionals
   * stay.
   *
   * @return its output with one byte a char, as far as it got
   */
  public ToolRun directives(Path compiler, Path file, List<String> flags) throws IOException {
    List<String> command = new ArrayList<>(List.of(compiler.toString()));
    command.addAll(flags);
    command.addAll(List.of("-w", "-E", "-dD", "-dI", "-x", language, argument(file)));
    Path output = Files.createTempFile(scratch, "directives", ".txt");
    try {
      int status = status(command, Redirect.to(output.toFile()), Redirect.DISCARD);
      return new ToolRun(status, Files.readString(output, StandardCharsets.ISO_8859_1));
    } finally {
      Files.deleteIfExists(output);
    }
  }

  /** The definitions of all macros at the end of a file, also those of system headers. */
  public String macros(Path file, List<String> flags) throws IOException {
    Path output = scratch.resolve("macros.txt");
    List<String> command = command(flags);
    command.addAll(List.of("-E", "-dM", "-o", output.toString(), "-x", language, argument(file)));
    run(command);
    return Files.readString(output, StandardCharsets.ISO_8859_1);
  }

  /** Preprocesses to a text without includes and macros. */
  public void expand(Path file, List<String> flags, Path output) {
    List<String> command = command(flags);
    command.addAll(List.of("-E", "-MD", "-MF", output + READ_FILES));
    command.addAll(List.of("-o", output.toString(), "-x", language, argument(file)));
    run(command);
  }

  /**
   * Like {@link #preprocess} with system headers kept, but as far as possible. Errors are left for
   * {@link #check}.
   *
   * @return whether there was no error
   */
  public boolean preprocessIgnoringErrors(Path file, List<String> flags, Path output)
      throws IOException {
    List<String> command = command(flags);
    command.addAll(List.of("-MD", "-MF", output + READ_FILES));
    command.addAll(List.of("-E", "-dD", "-fkeep-system-includes", "-x", language, argument(file)));
    Files.write(output, new byte[0]);
    try {
      // After an error clang deletes a file named with -o, so it writes to standard output.
      return status(command, Redirect.to(output.toFile()), Redirect.DISCARD) == 0;
    } catch (IOException e) {
      throw notStarted(e);
    }
  }

  /**
   * Compiles C text to bitcode in which no branch is removed.
   *
   * @param defines macros for this compilation, {@code NAME=VALUE}
   */
  public void compileToBitcode(Path text, List<String> flags, List<String> defines, Path output) {
    FrontEndPass.BITCODE.count(scratch);
    run(bitcodeCommand(text, flags, defines, output));
  }

  /** Compiles code that has no text of the user's in the same way. Returns whether it compiles. */
  public boolean compileGenerated(Path text, List<String> flags, Path output) {
    List<String> command = bitcodeCommand(text, flags, List.of(), output);
    command.addAll(BuildSettings.GENERATED_FLAGS);
    return run(command, _ -> true);
  }

  /** Adds the flags for bitcode from which native programs are derived. */
  public List<String> withNativeChecks(List<String> flags) {
    List<String> all = new ArrayList<>(flags);
    all.addAll(BuildSettings.nativeChecks(language.equals("c") ? Language.C : Language.CPP));
    return all;
  }

  /** A driver that works in another folder. */
  public ClangDriver in(Path folder) {
    return new ClangDriver(clang, folder, timeoutMillis, language);
  }

  /**
   * Compiles the user's file to bitcode without debug information and checks.
   *
   * @param dependencies gets a make rule that names the user's headers
   */
  public void compilePlain(
      Path file, List<String> flags, List<String> last, Path output, Path dependencies) {
    FrontEndPass.CALLEE.count(scratch);
    List<String> command = command(flags);
    command.addAll(List.of("-O0", "-g0", "-Xclang", "-disable-O0-optnone", "-c", "-emit-llvm"));
    command.addAll(last);
    command.addAll(List.of("-MMD", "-MT", "rule", "-MF", dependencies.toString()));
    command.addAll(List.of("-o", output.toString(), "-x", language, argument(file)));
    run(command);
  }

  /**
   * Compiles like {@link #compileToBitcode}, and offers all errors to a function that may repair
   * the text.
   *
   * @param repair gets clang's messages, and returns whether it has changed anything
   * @return false if the text was repaired and must be compiled again
   */
  public boolean compileOrRepair(
      FrontEndPass pass,
      Path text,
      List<String> flags,
      List<String> defines,
      Path output,
      Predicate<String> repair) {
    pass.count(scratch);
    List<String> command = bitcodeCommand(text, flags, defines, output);
    command.add("-ferror-limit=0");
    return run(command, repair);
  }

  /** Precompiles a C++ header with the templates that it uses. Returns whether it compiles. */
  public boolean precompile(Path header, List<String> flags, Path output) {
    FrontEndPass.HEADER.count(scratch);
    List<String> command = command(flags);
    command.addAll(BuildSettings.SEMANTICS_FLAGS);
    command.addAll(List.of("-fbracket-depth=100000", "-fpch-instantiate-templates"));
    command.addAll(List.of("-o", output.toString(), "-x", "c++-header", argument(header)));
    return run(command, _ -> true);
  }

  /**
   * The flags that include a precompiled header, also in a build with sanitizers or more macros.
   */
  public static List<String> including(Path precompiled) {
    return List.of("-include-pch", precompiled.toString(), "-Xclang", "-fno-validate-pch");
  }

  private List<String> bitcodeCommand(
      Path text, List<String> flags, List<String> defines, Path output) {
    List<String> command = command(flags);
    command.addAll(BuildSettings.bitcodeFlags(flags));
    defines.forEach(define -> command.add("-D" + define));
    command.addAll(List.of("-o", output.toString(), "-x", language, argument(text)));
    return command;
  }

  /** The {@code #define} lines of the macros that clang predefines with these flags. */
  String predefinedMacros(List<String> flags) {
    try {
      Path output = Files.createTempFile(scratch, "macros", ".h");
      List<String> command = command(flags);
      command.addAll(List.of("-E", "-dM", "-o", output.toString(), "-x", "c", "/dev/null"));
      run(command);
      return text(output);
    } catch (IOException e) {
      throw notStarted(e);
    }
  }

  private List<String> command(List<String> flags) {
    List<String> command = new ArrayList<>(List.of(clang.toString()));
    command.addAll(flags);
    command.addAll(COMMON);
    return command;
  }

  private static String argument(Path file) {
    String name = file.toString();
    return name.startsWith("-") ? "./" + name : name;
  }

  private void run(List<String> command) {
    run(command, _ -> false);
  }

  private boolean run(List<String> command, Predicate<String> repair) {
    try {
      Path errors = Files.createTempFile(scratch, "clang", ".err");
      try {
        int status = status(command, Redirect.DISCARD, Redirect.to(errors.toFile()));
        if (status == 0) {
          return true;
        }
        String messages = text(errors);
        DiagnosticException failure = failure(status, messages);
        if (failure.diagnostic().code().equals("compile-error") && repair.test(messages)) {
          return false;
        }
        throw failure;
      } finally {
        Files.deleteIfExists(errors);
      }
    } catch (IOException e) {
      throw notStarted(e);
    }
  }

  private DiagnosticException notStarted(IOException cause) {
    return DiagnosticException.resources(
        "compiler-not-started",
        "can't run clang: " + cause.getMessage(),
        "check free memory, and free disk space in " + scratch);
  }

  private int status(List<String> command, Redirect output, Redirect errors) throws IOException {
    ProcessBuilder builder =
        ChildProcess.builder(command).redirectOutput(output).redirectError(errors);
    builder.environment().put("LC_ALL", "C");
    try (var _ = Activity.COMPILERS.start()) {
      return ChildProcess.run(builder, timeoutMillis)
          .orElseThrow(
              () ->
                  DiagnosticException.resources(
                      "compiler-timeout",
                      "clang did not finish within " + timeoutMillis / 1000 + " s",
                      "use a smaller file, or run again when the machine is less busy"))
          .exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DiagnosticException.resources("interrupted", "interrupted while clang ran", "");
    }
  }

  private static String text(Path errors) throws IOException {
    try (var in = Files.newInputStream(errors)) {
      return new String(in.readNBytes((int) MAX_ERROR_BYTES), StandardCharsets.UTF_8);
    }
  }

  private DiagnosticException failure(int status, String standardError) {
    int signal = status > 128 ? status - 128 : 0;
    boolean memory = standardError.contains("out of memory");
    if (KILLS.contains(signal) || memory) {
      return DiagnosticException.resources(
          "compiler-killed", "clang was killed", "it may have run out of memory");
    }
    if (FullDisk.isNamedIn(standardError) || FullDisk.isFull(scratch)) {
      return FullDisk.failure(scratch, FullDisk.SCRATCH_ADVICE);
    }
    if (signal != 0) {
      return DiagnosticException.user(
          "compiler-crashed",
          "clang crashed on this file (signal " + signal + ")",
          "split very long expressions and else-if chains");
    }
    return new DiagnosticException(ClangMessages.diagnostic(standardError));
  }
}
