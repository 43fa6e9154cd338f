package org.farkas.app.config;

import java.util.List;
import org.farkas.job.options.Option;
import org.farkas.job.options.Option.Level;
import org.jspecify.annotations.NullMarked;

/**
 * A key of {@code farkas.yaml} that has no flag.
 *
 * @param levels where it may stand
 * @param members the keys of each of its entries, if they are fixed
 */
@NullMarked
public record FileKey(
    String name,
    List<Level> levels,
    List<String> languages,
    String type,
    String help,
    List<Member> members) {
  /** A key of a board or of a justification. */
  public record Member(String name, String help) {}

  private static final List<Level> TOP = List.of(Level.PROJECT);
  private static final List<String> C_AND_CPP = List.of("C", "C++");

  static final FileKey JUSTIFY =
      new FileKey(
          ConfigurationFile.JUSTIFY,
          TOP,
          Option.ALL_LANGUAGES,
          "list",
          "Reasons why code needs no test. Each entry has a reason, and a function or a file.",
          List.of(
              new Member("function", "the function or method"),
              new Member("file", "the source file"),
              new Member("text", "only the targets with this source text"),
              new Member("outcome", "only the targets with this outcome, such as true"),
              new Member("reason", "why no test is needed"),
              new Member("reviewed", "the hash of the reviewed code, as Farkas prints it")));

  static final FileKey BOARDS =
      new FileKey(
          ConfigurationFile.BOARDS,
          TOP,
          List.of("C"),
          "mapping",
          "Your own boards, by name. Each needs build and run, which are executed outside the"
              + " sandbox, with your rights.",
          List.of(
              new Member(
                  "build", "a shell command that compiles {sources} with {flags} into {image}"),
              new Member("run", "a shell command that starts {image} and prints its output"),
              new Member(
                  "compiler",
                  "the program whose version is recorded (default: the compiler in build)"),
              new Member("flash", "the flash size that an image may use, such as 64K"),
              new Member("ram", "the same for RAM"),
              new Member("timeout", "the time limit for one test (default: 30s)")));

  public static final List<FileKey> ALL =
      List.of(
          new FileKey(
              ConfigurationFile.FLAGS,
              List.of(Level.PROJECT, Level.FILE),
              C_AND_CPP,
              "list",
              "Flags for clang. They come before those of the command line.",
              List.of()),
          new FileKey(
              ConfigurationFile.FILES,
              TOP,
              C_AND_CPP,
              "mapping",
              "A section for each source file.",
              List.of()),
          new FileKey(
              ConfigurationFile.FUNCTIONS,
              List.of(Level.FILE),
              C_AND_CPP,
              "mapping",
              "A section for each function.",
              List.of()),
          new FileKey(
              ConfigurationFile.DATABASE,
              TOP,
              C_AND_CPP,
              "path",
              "The compile_commands.json to use when PATH is a folder.",
              List.of()),
          JUSTIFY,
          BOARDS);

  List<String> memberNames() {
    return members.stream().map(Member::name).toList();
  }
}
