package org.farkas.benchmarks;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/** The command line of a benchmark. A mistake prints the usage and exits with 2. */
@NullMarked
public final class Arguments {
  /** The root of the clone; {@code benchmarks/benchmark} sets it. */
  public static final Path ROOT = Path.of(System.getProperty("checkout", "")).toAbsolutePath();

  private final CommandLine command;

  /**
   * Parses the arguments.
   *
   * @param usage the script's name, then its options, such as {@code "trees --budget=TIME
   *     --write"}; a word without dashes stands for any number of further words
   */
  public Arguments(String usage, String[] arguments) {
    List<String> words = List.of(usage.split(" ", -1));
    CommandSpec spec = CommandSpec.create().name("benchmarks/benchmark " + words.getFirst());
    for (String word : words.subList(1, words.size())) {
      String[] parts = word.split("=", 2);
      if (!word.startsWith("--")) {
        spec.addPositional(PositionalParamSpec.builder().paramLabel(word).type(List.class).build());
      } else if (parts.length == 1) {
        spec.addOption(OptionSpec.builder(word).arity("0").build());
      } else {
        spec.addOption(OptionSpec.builder(parts[0]).paramLabel(parts[1]).type(List.class).build());
      }
    }
    command = new CommandLine(spec.addOption(OptionSpec.builder("--help").arity("0").build()));
    try {
      command.parseArgs(arguments);
    } catch (ParameterException e) {
      refuse(String.valueOf(e.getMessage()));
    }
    if (has("--help")) {
      System.out.print(synopsis());
      System.exit(0);
    }
  }

  public boolean has(String option) {
    return command.getParseResult().hasMatchedOption(option);
  }

  /** The last value of an option. */
  public Optional<String> text(String option) {
    return values(option).stream().reduce((_, later) -> later);
  }

  public int number(String option, int otherwise) {
    Optional<String> text = text(option);
    if (!text.orElse("0").matches("\\d{1,9}")) {
      refuse(option + " takes a number");
    }
    return text.map(Integer::valueOf).orElse(otherwise);
  }

  public Optional<Path> path(String option) {
    return text(option).map(each -> Path.of(each).toAbsolutePath());
  }

  /** All values of an option, split at commas. */
  public List<String> list(String option, String... otherwise) {
    String joined = String.join(",", values(option));
    return List.of(joined.isEmpty() ? otherwise : joined.split(",", -1));
  }

  /** The words that are no options; without any, all that are known. */
  public List<String> parts(List<String> known) {
    return among(known, command.getParseResult().matchedPositionalValue(0, known));
  }

  /** Returns the chosen words if they are all known. */
  public List<String> among(List<String> known, List<String> chosen) {
    if (!known.containsAll(chosen)) {
      refuse("choose among " + String.join(", ", known));
    }
    return chosen;
  }

  /** Prints a message and exits. */
  public void refuse(String message) {
    System.err.print(message + "\n" + synopsis());
    System.exit(2);
  }

  private List<String> values(String option) {
    return command.getParseResult().matchedOptionValue(option, List.of());
  }

  private String synopsis() {
    return "usage: " + command.getHelp().synopsis("usage: ".length());
  }
}
