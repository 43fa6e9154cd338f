package org.farkas.app.config;

import static org.farkas.app.config.ConfigurationKeys.DATABASE;
import static org.farkas.app.config.ConfigurationKeys.FILES;
import static org.farkas.app.config.ConfigurationKeys.FILE_OPTIONS;
import static org.farkas.app.config.ConfigurationKeys.FLAGS;
import static org.farkas.app.config.ConfigurationKeys.FUNCTIONS;
import static org.farkas.app.config.ConfigurationKeys.JUSTIFY;
import static org.farkas.app.config.ConfigurationKeys.OPTIONS;
import static org.farkas.app.config.ConfigurationKeys.PROJECT_OPTIONS;
import static org.farkas.app.config.ConfigurationKeys.form;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.farkas.app.FlagPaths;
import org.farkas.app.config.ConfigurationKeys.Form;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.job.project.Justification;
import org.farkas.testcase.InputPath;

/**
 * A {@code farkas.yaml}: options of the command line for the files beside it and their functions.
 * What stands with a function wins over what stands with its file, and that over what stands at the
 * top.
 */
public final class ConfigurationFile {
  /** The file's name when it stands beside the source. */
  public static final String NAME = "farkas.yaml";

  private final Path file;
  private final YamlNode.Mapping top;

  private ConfigurationFile(Path file, YamlNode.Mapping top) {
    this.file = file;
    this.top = top;
  }

  /**
   * An option as the command line has it.
   *
   * @param option without dashes
   * @param value empty for a switch that is on
   */
  public record Entry(String option, String value, SourceSpan where) {
    /** The argument that says the same. */
    public String argument() {
      return "--" + option + (isSwitch() ? "" : "=" + value);
    }

    private boolean isSwitch() {
      return form(option) == Form.SWITCH;
    }

    private boolean isOff() {
      return isSwitch() && value.equals("false");
    }

    /** Whether another entry says something else of the same. */
    private boolean replaces(Entry other) {
      return option.equals(other.option)
          && switch (form(option)) {
            case VALUE, SWITCH, PATH -> true;
            case BY_PATH -> path(value).equals(path(other.value));
            case LIST, PATHS ->
                option.equals("require") || option.equals("include") || value.equals(other.value);
          };
    }
  }

  private static Object path(String value) {
    String path = value.substring(0, Math.max(0, value.indexOf('=')));
    return InputPath.parse(path).<Object>map(InputPath::shortest).orElse(path);
  }

  /** The file beside a source file, if there is one. */
  public static Optional<ConfigurationFile> beside(Path source) {
    Path file = source.resolveSibling(NAME);
    return Files.isRegularFile(file) ? Optional.of(read(file)) : Optional.empty();
  }

  /**
   * Reads a file.
   *
   * @throws DiagnosticException if it is none, or says what is not understood
   */
  public static ConfigurationFile read(Path file) {
    ConfigurationFile result = new ConfigurationFile(file, YamlReader.read(file));
    new ConfigurationCheck(result).check(result.top);
    return result;
  }

  /** Reads the copy of a file that was checked; the sources that it names may be missing. */
  public static ConfigurationFile readCopy(Path file) {
    return new ConfigurationFile(file, YamlReader.read(file));
  }

  public Path file() {
    return file;
  }

  Path folder() {
    return file.toAbsolutePath().normalize().getParent();
  }

  /** What the options are for a source file, where its functions have no others. */
  public List<Entry> entries(Path source) {
    List<Entry> general = entries(top, true);
    return section(source).map(each -> merged(general, entries(each, true))).orElse(general);
  }

  /** The options at the top, with those of project runs. */
  public List<Entry> projectEntries() {
    List<Entry> entries = entries(top, true);
    top.members()
        .forEach(
            (key, node) -> {
              if (key.equals("require") && node instanceof YamlNode.Mapping) {
                add(entries, key, Form.BY_PATH, node, top.placeOf(key));
              } else if (PROJECT_OPTIONS.containsKey(key)) {
                add(entries, key, PROJECT_OPTIONS.get(key), node, top.placeOf(key));
              }
            });
    return entries;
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

  /** What functions of a source file have of their own, by their names. */
  public SequencedMap<String, List<Entry>> functions(Path source) {
    SequencedMap<String, List<Entry>> result = new LinkedHashMap<>();
    section(source)
        .flatMap(section -> section.mapping(FUNCTIONS))
        .ifPresent(
            functions ->
                functions
                    .members()
                    .forEach(
                        (name, member) -> result.put(name, entries(member.asMapping(), false))));
    return result;
  }

  /** Where the section of a function begins. */
  public SourceSpan placeOf(Path source, String function) {
    return section(source)
        .flatMap(section -> section.mapping(FUNCTIONS))
        .map(functions -> functions.placeOf(function))
        .orElse(SourceSpan.UNKNOWN);
  }

  /** Flags for clang, to stand before those of the command line; relative to here. */
  public List<String> flags(Path source) {
    List<String> flags = new ArrayList<>(texts(top));
    section(source).ifPresent(section -> flags.addAll(texts(section)));
    return FlagPaths.rebased(BuildFlags.normalize(flags, folder()), folder(), Path.of(""));
  }

  static List<String> texts(YamlNode.Mapping section) {
    YamlNode flags = section.members().get(FLAGS);
    return flags == null ? List.of() : flags.asList().stream().map(YamlNode::asText).toList();
  }

  /** Two lists of entries, of which the second wins. */
  public static List<Entry> merged(List<Entry> general, List<Entry> specific) {
    List<Entry> result = new ArrayList<>();
    for (Entry entry : general) {
      if (specific.stream().noneMatch(other -> other.replaces(entry))) {
        result.add(entry);
      }
    }
    result.addAll(specific);
    return result;
  }

  /** The entries that say something, without those that the command line says otherwise. */
  public static List<Entry> left(List<Entry> entries, List<Entry> commandLine) {
    return entries.stream()
        .filter(entry -> !entry.isOff())
        .filter(entry -> commandLine.stream().noneMatch(other -> other.replaces(entry)))
        .toList();
  }

  /** Names of all options that can stand in it. */
  public static List<String> names() {
    return Stream.of(OPTIONS, FILE_OPTIONS, PROJECT_OPTIONS)
        .flatMap(each -> each.keySet().stream())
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

  List<Entry> entries(YamlNode.Mapping section, boolean ofFile) {
    List<Entry> result = new ArrayList<>();
    section
        .members()
        .forEach(
            (key, node) -> {
              Form form = OPTIONS.containsKey(key) ? OPTIONS.get(key) : FILE_OPTIONS.get(key);
              if (form != null && (ofFile || OPTIONS.containsKey(key))) {
                add(result, key, form, node, section.placeOf(key));
              }
            });
    return result;
  }

  private void add(List<Entry> to, String key, Form form, YamlNode node, SourceSpan where) {
    switch (form) {
      case VALUE -> to.add(new Entry(key, node.asText(), where));
      case PATH ->
          to.add(new Entry(key, folder().resolve(node.asText()).normalize().toString(), where));
      case SWITCH -> {
        String value =
            switch (node.asText().toLowerCase(Locale.ROOT)) {
              case "true", "yes", "on" -> "true";
              case "false", "no", "off" -> "false";
              default -> throw wrong(where, "'%s' must be true or false".formatted(key), "");
            };
        to.add(new Entry(key, value, where));
      }
      case PATHS ->
          node.asList()
              .forEach(
                  each -> {
                    String path = folder().resolve(each.asText()).normalize().toString();
                    to.add(new Entry(key, path, each.where()));
                  });
      case LIST ->
          node.asList().forEach(each -> to.add(new Entry(key, each.asText(), each.where())));
      case BY_PATH -> {
        YamlNode.Mapping mapping = node.asMapping();
        mapping
            .members()
            .forEach(
                (path, value) ->
                    to.add(new Entry(key, path + "=" + value.asText(), mapping.placeOf(path))));
      }
    }
  }

  /** Something wrong at a place of such a file. */
  public static DiagnosticException wrong(SourceSpan where, String message, String advice) {
    return new DiagnosticException(
        new Diagnostic(Category.USER, "bad-configuration", where, message, advice));
  }
}
