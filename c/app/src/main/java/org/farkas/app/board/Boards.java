package org.farkas.app.board;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Executables;
import org.farkas.base.ToolRun;
import org.farkas.job.board.Board;
import org.farkas.replay.EnvironmentCheck;
import org.farkas.report.BoardRun;
import org.jspecify.annotations.NullMarked;

/** Finds boards by name, and checks that their tools are installed. */
@NullMarked
public final class Boards {
  private static final long QUERY_MILLIS = 30_000;
  private static final Map<String, String> DEBIAN_PACKAGES =
      Map.of(
          "arm-none-eabi-gcc", "gcc-arm-none-eabi",
          "riscv64-unknown-elf-gcc", "gcc-riscv64-unknown-elf",
          "avr-gcc", "gcc-avr",
          "qemu-system-arm", "qemu-system-arm",
          "qemu-system-riscv32", "qemu-system-misc",
          "simavr", "simavr",
          "openocd", "openocd",
          "gcc", "gcc",
          "g++", "g++",
          "clang", "clang");

  private Boards() {}

  public static List<Board> builtIn() {
    return Stream.of(BuiltInBoard.values()).map(BuiltInBoard::board).toList();
  }

  /**
   * The user's board of this name, or else the built-in one.
   *
   * @throws DiagnosticException if there is none
   */
  public static Board named(String name, Optional<ConfigurationFile> file) {
    List<Board> all = new ArrayList<>(file.map(ConfigurationFile::boards).orElse(List.of()));
    all.addAll(builtIn());
    return all.stream()
        .filter(board -> board.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "unknown-board",
                    "there is no board '%s'".formatted(name),
                    "choose one of %s, or describe yours under 'boards:' in farkas.yaml"
                        .formatted(String.join(", ", all.stream().map(Board::name).toList()))));
  }

  /** What a built-in board lacks. The tools of other boards are known only when they run. */
  public static Optional<Diagnostic> missing(Board board) {
    if (!board.builtIn()) {
      return Optional.empty();
    }
    BuiltInBoard own = BuiltInBoard.of(board);
    SequencedMap<String, String> lacking = new LinkedHashMap<>();
    Stream.of(own.compiler(), own.emulator())
        .filter(program -> Executables.find(program).isEmpty())
        .forEach(program -> lacking.put(program, DEBIAN_PACKAGES.getOrDefault(program, program)));
    String query = "-print-file-name=" + own.libraryFile();
    if (!firstLine(List.of(own.compiler(), query), board.folder()).startsWith("/")) {
      lacking.put("the C library of " + own.compiler(), own.libraryPackage());
    }
    return Optional.of(lacking)
        .filter(all -> !all.isEmpty())
        .map(all -> missing("the board " + board.name(), all.keySet(), all.values()));
  }

  /** The error for a program that is not installed; {@code user} is what needs it. */
  public static DiagnosticException missingProgram(String user, String program) {
    String name = DEBIAN_PACKAGES.get(program);
    List<String> packages = name == null ? List.of() : List.of(name);
    return new DiagnosticException(missing(user, List.of(program), packages));
  }

  private static Diagnostic missing(
      String user, Collection<String> tools, Collection<String> packages) {
    return Diagnostic.of(
        Category.RESOURCES,
        "tool-missing",
        "%s needs %s, which %s not installed"
            .formatted(user, String.join(" and ", tools), tools.size() == 1 ? "is" : "are"),
        packages.isEmpty()
            ? "install it, or correct its name or PATH"
            : "on Debian: apt install " + String.join(" ", packages));
  }

  /** One line for each built-in board: whether it can be used. */
  public static List<EnvironmentCheck> checks() {
    return builtIn().stream().map(Boards::check).toList();
  }

  private static EnvironmentCheck check(Board board) {
    String name = "board " + board.name();
    return missing(board)
        .map(
            problem ->
                new EnvironmentCheck(
                    name,
                    EnvironmentCheck.Status.OPTIONAL_MISSING,
                    "needed only for farkas run --board " + board.name(),
                    problem.advice()))
        .orElseGet(
            () ->
                new EnvironmentCheck(
                    name,
                    EnvironmentCheck.Status.OK,
                    compiler(board.compiler(), board.folder()).version(),
                    ""));
  }

  /** A compiler with its version. */
  public static BoardRun.Compiler compiler(String program, Path folder) {
    return new BoardRun.Compiler(
        program, program.isEmpty() ? "" : firstLine(List.of(program, "--version"), folder));
  }

  /** Empty if the command fails. */
  private static String firstLine(List<String> command, Path folder) {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      Path log = scratch.path().resolve("output.txt");
      ToolRun run = ToolRun.run(command, folder, Path.of("/dev/null"), log, QUERY_MILLIS);
      return run.succeeded() ? run.output().strip().lines().findFirst().orElse("") : "";
    } catch (DiagnosticException _) {
      return "";
    }
  }
}
