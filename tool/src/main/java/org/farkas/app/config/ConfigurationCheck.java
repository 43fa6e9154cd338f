package org.farkas.app.config;

import static org.farkas.app.config.ConfigurationFile.wrong;
import static org.farkas.app.config.ConfigurationKeys.FILES;
import static org.farkas.app.config.ConfigurationKeys.FILE_OPTIONS;
import static org.farkas.app.config.ConfigurationKeys.FLAGS;
import static org.farkas.app.config.ConfigurationKeys.FUNCTIONS;
import static org.farkas.app.config.ConfigurationKeys.OPTIONS;
import static org.farkas.app.config.ConfigurationKeys.topKeys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.job.Suggestions;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that a {@code farkas.yaml} has only known keys, each in its place, and names real files.
 */
@NullMarked
final class ConfigurationCheck {
  private final ConfigurationFile configuration;

  ConfigurationCheck(ConfigurationFile configuration) {
    this.configuration = configuration;
  }

  void check(YamlNode.Mapping top) {
    check(top, Level.TOP);
    top.mapping(FILES)
        .ifPresent(
            files ->
                files
                    .members()
                    .forEach((name, section) -> checkFile(name, section, files.placeOf(name))));
  }

  private void checkFile(String name, YamlNode section, SourceSpan where) {
    if (!Files.isRegularFile(configuration.folder().resolve(name))) {
      throw wrong(
          where,
          "there is no file '%s' in %s".formatted(name, folderName()),
          Suggestions.of(name, neighbours()));
    }
    check(section.asMapping(), Level.FILE);
    section.asMapping().mapping(FUNCTIONS).stream()
        .flatMap(functions -> functions.members().values().stream())
        .forEach(each -> check(each.asMapping(), Level.FUNCTION));
  }

  private String folderName() {
    Path parent = configuration.file().getParent();
    return parent == null ? "its folder" : parent.toString();
  }

  private List<String> neighbours() {
    try (Stream<Path> files = Files.list(configuration.folder())) {
      return files
          .map(each -> each.getFileName().toString())
          .filter(n -> n.endsWith(".c"))
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** Where a section stands. */
  private enum Level {
    TOP,
    FILE,
    FUNCTION
  }

  private void check(YamlNode.Mapping section, Level level) {
    for (String key : section.members().keySet()) {
      boolean known =
          OPTIONS.containsKey(key)
              || (level == Level.TOP && key.matches("(x-|\\.).+")) // holds anchors
              || (level != Level.FUNCTION && (FILE_OPTIONS.containsKey(key) || key.equals(FLAGS)))
              || (level == Level.TOP && topKeys().contains(key))
              || (level == Level.FILE && key.equals(FUNCTIONS));
      if (!known) {
        throw unknown(section, key, level);
      }
    }
    configuration.entries(section, level != Level.FUNCTION); // checks the forms of the values
    if (level != Level.FUNCTION) {
      ConfigurationFile.texts(section);
    }
  }

  private DiagnosticException unknown(YamlNode.Mapping section, String key, Level level) {
    if (level == Level.TOP && key.equals(FUNCTIONS)) {
      return wrong(
          section.placeOf(key),
          "list functions under their file",
          "files: / FILE.c: / functions: / NAME:");
    }
    if (level == Level.FUNCTION && (FILE_OPTIONS.containsKey(key) || key.equals(FLAGS))) {
      return wrong(
          section.placeOf(key),
          "'%s' applies to whole files only".formatted(key),
          "move it to the section of the file");
    }
    List<String> known = new ArrayList<>(OPTIONS.keySet());
    if (level != Level.FUNCTION) {
      known.addAll(FILE_OPTIONS.keySet());
      known.add(FLAGS);
      known.addAll(level == Level.TOP ? topKeys() : List.of(FUNCTIONS));
    }
    return wrong(
        section.placeOf(key),
        "there is no option '%s' %s"
            .formatted(key, level == Level.FUNCTION ? "of functions" : "here"),
        Suggestions.of(key.toLowerCase(Locale.ROOT).replace('_', '-'), known));
  }
}
