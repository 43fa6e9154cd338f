package org.farkas.app.config;

import static org.farkas.app.config.ConfigurationFile.FILES;
import static org.farkas.app.config.ConfigurationFile.FLAGS;
import static org.farkas.app.config.ConfigurationFile.FUNCTIONS;
import static org.farkas.app.config.ConfigurationFile.wrong;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.job.Suggestions;
import org.farkas.job.options.Option.Level;
import org.farkas.job.options.Options;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that a {@code farkas.yaml} has only known keys, each in its place, and names real files.
 */
@NullMarked
record ConfigurationCheck(
    ConfigurationFile configuration, Consumer<ConfigurationFile.Entry> screen) {
  void check(YamlNode.Mapping top) {
    check(top, Level.PROJECT);
    configuration.boards(); // checks their keys and values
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

  /** The options of a level, and the keys that have no flag. */
  static List<String> keys(Level level) {
    List<String> keys = new ArrayList<>(ConfigurationFile.names(level));
    FileKey.ALL.stream()
        .filter(key -> key.levels().contains(level))
        .map(FileKey::name)
        .forEach(keys::add);
    return keys;
  }

  private void check(YamlNode.Mapping section, Level level) {
    List<String> known = keys(level);
    section
        .members()
        .forEach(
            (key, node) ->
                screen.accept(
                    new ConfigurationFile.Entry(key, scalars(node), section.placeOf(key))));
    for (String key : section.members().keySet()) {
      boolean holdsAnchors = level == Level.PROJECT && key.matches("(x-|\\.).+");
      if (!known.contains(key) && !holdsAnchors) {
        throw unknown(key, section.placeOf(key), level);
      }
    }
    configuration.settings(section); // checks the forms of the values
    ConfigurationFile.texts(section);
  }

  private static List<String> scalars(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> List.of(scalar.text());
      case YamlNode.Sequence list ->
          list.members().stream().flatMap(it -> scalars(it).stream()).toList();
      case YamlNode.Mapping _ -> List.of();
    };
  }

  private static DiagnosticException unknown(String key, SourceSpan where, Level level) {
    if (level == Level.PROJECT && key.equals(FUNCTIONS)) {
      return wrong(
          where, "list functions under their file", "files: / FILE.c: / functions: / NAME:");
    }
    if (key.equals(FLAGS) || ConfigurationFile.names(Level.FILE).contains(key)) {
      return wrong(
          where,
          "'%s' applies to whole files only".formatted(key),
          "move it to the section of the file");
    }
    String advice =
        ConfigurationFile.names().contains(key)
            ? "move it to the top level"
            : Options.named(key)
                .map(option -> "give %s on the command line".formatted(option))
                .orElse(
                    Suggestions.of(key.toLowerCase(Locale.ROOT).replace('_', '-'), keys(level)));
    return wrong(
        where,
        "there is no option '%s' %s"
            .formatted(key, level == Level.FUNCTION ? "of functions" : "here"),
        advice);
  }
}
