package org.farkas.app.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.job.board.Board;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.project.Justification;

/**
 * A {@code farkas.yaml}: options of the command line for the files beside it and their functions.
 * What stands with a function wins over what stands with its file, and that over what stands at the
 * top.
 */
public final class ConfigurationFile {
  /** The file's name when it stands beside the source. */
  public static final String NAME = "farkas.yaml";

  static final String FILES = "files";
  static final String FUNCTIONS = "functions";
  static final String FLAGS = "flags";
  static final String DATABASE = "compile-commands";
  static final String JUSTIFY = "justify";
  static final String BOARDS = "boards";

  /**
   * A key of the top level, of a file or of a function.
   *
   * @param values its value, or the members of its list; none for a mapping
   */
  public record Entry(String key, List<String> values, SourceSpan where) {}

  private final Path file;
  private final YamlNode.Mapping top;

  private ConfigurationFile(Path file, YamlNode.Mapping top) {
    this.file = file;
    this.top = top;
  }

  /**
   * Reads a file.
   *
   * @param screen sees each entry before that is checked, and may refuse it
   * @throws DiagnosticException if it is none, or says what is not understood
   */
  public static ConfigurationFile read(Path file, Consumer<Entry> screen) {
    ConfigurationFile result = new ConfigurationFile(file, YamlReader.read(file));
    new ConfigurationCheck(result, screen).check(result.top);
    return result;
  }

  /** Reads the copy of a file that was checked; the sources that it names may be missing. */
  public static ConfigurationFile readCopy(Path file) {
    return new ConfigurationFile(file, YamlReader.read(file));
  }

  public Path file() {
    return file;
  }

  public Path folder() {
    return file.toAbsolutePath().normalize().getParent();
  }

  /** The options at the top level. */
  public Settings top() {
    return settings(top);
  }

  /** The options in the section of a source file, without those of its functions. */
  public Settings settings(Path source) {
    return section(source).map(this::settings).orElse(Settings.NONE);
  }

  /** The compilation database that a project run of this file's folder takes. */
  public Optional<Path> database() {
    return Optional.ofNullable(top.members().get(DATABASE))
        .map(node -> file.resolveSibling(node.asText()));
  }

  public List<Justification> justifications() {
    return Optional.ofNullable(top.members().get(JUSTIFY))
        .map(Justifications::read)
        .orElse(List.of());
  }

  /** The user's own boards. */
  public List<Board> boards() {
    return top.mapping(BOARDS).map(all -> BoardEntries.read(all, folder())).orElse(List.of());
  }

  /** What functions of a source file have of their own, by their names. */
  public SequencedMap<String, Settings> functions(Path source) {
    SequencedMap<String, Settings> result = new LinkedHashMap<>();
    section(source)
        .flatMap(section -> section.mapping(FUNCTIONS))
        .ifPresent(
            functions ->
                functions
                    .members()
                    .forEach((name, member) -> result.put(name, settings(member.asMapping()))));
    return result;
  }

  /** Where the section of a function begins. */
  public SourceSpan placeOf(Path source, String function) {
    return section(source)
        .flatMap(section -> section.mapping(FUNCTIONS))
        .map(functions -> functions.placeOf(function))
        .orElse(SourceSpan.UNKNOWN);
  }

  /** Flags for clang, to stand before those of the command line; relative to its folder. */
  public List<String> flags(Path source) {
    List<String> flags = new ArrayList<>(texts(top));
    section(source).ifPresent(section -> flags.addAll(texts(section)));
    return flags;
  }

  static List<String> texts(YamlNode.Mapping section) {
    YamlNode flags = section.members().get(FLAGS);
    return flags == null ? List.of() : flags.asList().stream().map(YamlNode::asText).toList();
  }

  /** Names of all options that can stand in it. */
  public static List<String> names() {
    return names(Option.Level.PROJECT);
  }

  static List<String> names(Option.Level level) {
    return Options.declared().stream()
        .filter(each -> each.isAllowedAt(level))
        .map(Option::name)
        .toList();
  }

  private Optional<YamlNode.Mapping> section(Path source) {
    Path wanted = ProjectFiles.real(source);
    return top.mapping(FILES).stream()
        .flatMap(files -> files.members().entrySet().stream())
        .filter(each -> ProjectFiles.real(folder().resolve(each.getKey())).equals(wanted))
        .map(each -> each.getValue().asMapping())
        .findFirst();
  }

  Settings settings(YamlNode.Mapping section) {
    List<Setting> result = new ArrayList<>();
    section
        .members()
        .forEach(
            (key, node) ->
                Options.named(key)
                    .ifPresent(option -> result.addAll(read(option, node, section.placeOf(key)))));
    return new Settings(result);
  }

  private List<Setting> read(Option<?> option, YamlNode node, SourceSpan key) {
    return switch (option.form()) {
      case SWITCH -> List.of(new Setting(option, truth(option, node, key), key));
      case VALUE, PATH -> List.of(setting(option, node, key));
      case LIST, PATHS, WHOLE_LIST -> list(option, node);
      case PAIRS ->
          node instanceof YamlNode.Mapping mapping ? pairs(option, mapping) : list(option, node);
      case BY_NAME -> pairs(option, node.asMapping());
    };
  }

  private static String truth(Option<?> option, YamlNode node, SourceSpan key) {
    return switch (node.asText().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> "true";
      case "false", "no", "off" -> "false";
      default -> throw wrong(key, "'%s' must be true or false".formatted(option.name()), "");
    };
  }

  private List<Setting> list(Option<?> option, YamlNode node) {
    return node.asList().stream().map(each -> setting(option, each, each.where())).toList();
  }

  private static List<Setting> pairs(Option<?> option, YamlNode.Mapping mapping) {
    List<Setting> result = new ArrayList<>();
    mapping
        .members()
        .forEach(
            (name, value) ->
                result.add(
                    new Setting(option, name + "=" + value.asText(), mapping.placeOf(name))));
    return result;
  }

  private Setting setting(Option<?> option, YamlNode node, SourceSpan where) {
    boolean path = option.form() == Option.Form.PATH || option.form() == Option.Form.PATHS;
    String text = node.asText();
    return new Setting(option, path ? folder().resolve(text).normalize().toString() : text, where);
  }

  /** Something wrong at a place of such a file. */
  public static DiagnosticException wrong(SourceSpan where, String message, String advice) {
    return DiagnosticException.user("bad-configuration", where, message, advice);
  }
}
