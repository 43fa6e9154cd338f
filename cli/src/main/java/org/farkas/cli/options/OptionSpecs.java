package org.farkas.cli.options;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cli.manual.OptionTable;
import org.farkas.job.options.Option;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Connects declared options with picocli, which parses the command line and renders the help. */
@NullMarked
public final class OptionSpecs {
  private OptionSpecs() {}

  /** The options as a {@code @Mixin} of a command. */
  public static CommandSpec of(List<Option<?>> options) {
    return of(options, Map.of());
  }

  /** The same where some options need another help text than in {@code generate}. */
  public static CommandSpec of(List<Option<?>> options, Map<Option<?>, String> help) {
    CommandSpec mixin = CommandSpec.create();
    for (Option<?> option : options) {
      OptionSpec.Builder spec =
          OptionSpec.builder(option.flag(), option.aliases().toArray(String[]::new))
              .description(languages(option) + help.getOrDefault(option, option.help()))
              .userObject(option);
      if (option.form() == Option.Form.SWITCH) {
        spec.type(boolean.class);
      } else {
        spec.type(isRepeatable(option) ? String[].class : String.class).paramLabel(option.label());
      }
      mixin.addOption(spec.build());
    }
    return mixin;
  }

  /** The same with further options, which the help does not list. */
  public static CommandSpec withHidden(
      List<Option<?>> listed, Map<Option<?>, String> help, List<Option<?>> hidden) {
    CommandSpec mixin = of(listed, help);
    of(hidden).options().forEach(it -> mixin.addOption(it.toBuilder().hidden(true).build()));
    return mixin;
  }

  private static String languages(Option<?> option) {
    List<String> languages = option.languages();
    return languages.equals(Option.ALL_LANGUAGES) ? "" : "(" + OptionTable.label(languages) + ") ";
  }

  /**
   * Reads options without picocli, whose classes Java cannot keep in its start cache. Empty unless
   * all are in the usual form and valid; picocli must then read them, and report any mistake.
   *
   * @param others gets the arguments that are no options
   */
  public static Optional<Settings> plain(
      List<Option<?>> options, List<String> arguments, List<String> others) {
    Map<String, List<String>> texts = new HashMap<>();
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      if (isValue(argument)) {
        others.add(argument);
        continue;
      }
      String[] parts = argument.split("=", 2);
      Option<?> option =
          options.stream().filter(each -> each.flag().equals(parts[0])).findFirst().orElse(null);
      if (option == null) {
        return Optional.empty();
      }
      String text;
      if (option.form() == Option.Form.SWITCH) {
        text = parts.length == 1 ? "true" : "";
      } else {
        text = parts.length == 2 ? parts[1] : rest.hasNext() ? rest.next() : "";
      }
      List<String> own = texts.computeIfAbsent(option.name(), _ -> new ArrayList<>());
      if (!isValue(text) || !isValid(option, text) || !(own.isEmpty() || isRepeatable(option))) {
        return Optional.empty();
      }
      own.add(text);
    }
    List<Setting> settings = new ArrayList<>();
    for (Option<?> option : options) {
      for (String text : texts.getOrDefault(option.name(), List.of())) {
        settings.add(new Setting(option, text));
      }
    }
    return Optional.of(new Settings(settings));
  }

  private static boolean isValue(String argument) {
    return !argument.isEmpty() && !argument.startsWith("-");
  }

  private static boolean isValid(Option<?> option, String text) {
    try {
      var _ = option.parse(text);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static boolean isRepeatable(Option<?> option) {
    return switch (option.form()) {
      case SWITCH, VALUE, PATH -> false;
      case LIST, PATHS, WHOLE_LIST, PAIRS, BY_NAME -> true;
    };
  }

  /** What the parsed command line gives to the options of a mixin. */
  public static Settings given(CommandSpec mixin) {
    List<Setting> settings = new ArrayList<>();
    for (OptionSpec spec : mixin.options()) {
      Option<?> option = (Option<?>) spec.userObject();
      for (String text : spec.originalStringValues()) {
        try {
          var _ = option.parse(text);
        } catch (IllegalArgumentException e) {
          throw new ParameterException(spec.command().commandLine(), e.getMessage(), e);
        }
        settings.add(new Setting(option, text));
      }
    }
    return new Settings(settings);
  }
}
