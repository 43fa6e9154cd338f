package org.farkas.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.job.options.Option;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Connects declared options with picocli, which parses the command line and renders the help. */
@NullMarked
final class OptionSpecs {
  private OptionSpecs() {}

  /** The options as a {@code @Mixin} of a command. */
  static CommandSpec of(List<Option<?>> options) {
    return of(options, Map.of());
  }

  /** The same where some options need another help text than in {@code generate}. */
  static CommandSpec of(List<Option<?>> options, Map<Option<?>, String> help) {
    CommandSpec mixin = CommandSpec.create();
    for (Option<?> option : options) {
      OptionSpec.Builder spec =
          OptionSpec.builder(option.flag(), option.aliases().toArray(String[]::new))
              .description(help.getOrDefault(option, option.help()))
              .userObject(option);
      switch (option.form()) {
        case SWITCH -> spec.type(boolean.class);
        case VALUE, PATH -> spec.type(String.class).paramLabel(option.label());
        case LIST, PATHS, WHOLE_LIST, PAIRS, BY_NAME ->
            spec.type(String[].class).paramLabel(option.label());
      }
      mixin.addOption(spec.build());
    }
    return mixin;
  }

  /** What the parsed command line gives to the options of a mixin. */
  static Settings given(CommandSpec mixin) {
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
