package org.farkas.cli.manual;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.config.FileKey;
import org.farkas.job.options.Option;
import org.farkas.job.options.Option.Level;
import org.farkas.job.options.Options;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The generated part of {@code docs/reference/configuration.md}. */
@NullMarked
public final class KeyReference {
  private KeyReference() {}

  public static String of(CommandLine program) {
    return """
    ## Keys of options

    Each of these keys is the [option of `farkas generate`](commands.md#farkas-generate) with the same name. A key may stand at the level that the table gives, and at the levels above it.

    | level | languages | type | keys |
    |---|---|---|---|
    %s
    ## Options without a key

    These options of `generate` exist only on the command line: %s.

    The options that only other commands have are no keys either: %s.

    ## Keys without an option

    %s\
    """
        .formatted(
            rows(),
            Markdown.codes(withoutKey(program)),
            Markdown.codes(ofOtherCommands(program)),
            fileKeys());
  }

  /** Keys that agree in level, languages and type share a row. */
  private static String rows() {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    Stream<Option<?>> keys =
        Options.declared().stream().filter(each -> each.isAllowedAt(Level.PROJECT));
    keys.sorted(
            Comparator.<Option<?>, Level>comparing(Option::level)
                .thenComparingInt(each -> -each.languages().size())
                .thenComparing(each -> each.languages().getFirst())
                .thenComparing(Option::form))
        .forEach(
            each -> rows.computeIfAbsent(cells(each), _ -> new ArrayList<>()).add(each.name()));
    StringBuilder text = new StringBuilder();
    rows.forEach(
        (cells, names) -> text.append("| %s | %s |\n".formatted(cells, Markdown.codes(names))));
    return text.toString();
  }

  private static String cells(Option<?> option) {
    String type =
        switch (option.form()) {
          case SWITCH -> "switch";
          case VALUE -> "value";
          case PATH -> "path";
          case LIST -> "list";
          case PATHS -> "list of paths";
          case WHOLE_LIST -> "list, replaced";
          case PAIRS -> "list or mapping, replaced";
          case BY_NAME -> "mapping";
        };
    return String.join(" | ", name(option.level()), OptionTable.label(option.languages()), type);
  }

  private static String name(Level level) {
    return switch (level) {
      case COMMAND_LINE -> "command line";
      case PROJECT -> "top";
      case FILE -> "file";
      case FUNCTION -> "function";
    };
  }

  private static List<String> withoutKey(CommandLine program) {
    return CommandReference.generate(program).options().stream()
        .filter(
            each ->
                !(each.userObject() instanceof Option<?> option
                    && option.isAllowedAt(Level.PROJECT)))
        .map(OptionSpec::longestName)
        .toList();
  }

  private static List<String> ofOtherCommands(CommandLine program) {
    return program.getSubcommands().values().stream()
        .flatMap(each -> each.getCommandSpec().options().stream())
        .map(OptionSpec::longestName)
        .filter(flag -> CommandReference.generate(program).findOption(flag) == null)
        .distinct()
        .toList();
  }

  private static String fileKeys() {
    StringBuilder text = new StringBuilder();
    for (FileKey key : FileKey.ALL) {
      String levels =
          key.levels().stream().map(KeyReference::name).collect(Collectors.joining(" or "));
      text.append(
          "* `%s` (%s level, %s, %s): %s\n"
              .formatted(
                  key.name(),
                  levels,
                  OptionTable.label(key.languages()),
                  key.type(),
                  Markdown.text(key.help())));
      key.members()
          .forEach(each -> text.append("  ").append(Markdown.item(each.name(), each.help())));
    }
    return text.toString();
  }
}
