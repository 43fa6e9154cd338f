package org.farkas.app.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The keys of a {@code farkas.yaml}, and the forms of their values. */
@NullMarked
final class ConfigurationKeys {
  static final String FILES = "files";
  static final String FUNCTIONS = "functions";
  static final String FLAGS = "flags";

  /** What an option's value looks like. */
  enum Form {
    VALUE,
    /** true or false. */
    SWITCH,
    /** Values by paths of inputs. */
    BY_PATH,
    LIST,
    /** A path, relative to the file's folder. */
    PATH,
    /** Several of them. */
    PATHS
  }

  static final Map<String, Form> OPTIONS = options();

  private static Map<String, Form> options() {
    Map<String, Form> options = new LinkedHashMap<>();
    for (String name :
        List.of(
            "criterion",
            "scope",
            "strategy",
            "budget",
            "seed",
            "framework",
            "precondition",
            "setup",
            "calls",
            "variadic",
            "globals",
            "aliases",
            "oracle",
            "external-aliases",
            "kept-tests",
            "minimise",
            "top-paths",
            "retries",
            "tree-solver",
            "tree-repeats")) {
      options.put(name, Form.VALUE);
    }
    options.put("seeds", Form.PATH);
    options.put("export-lp", Form.PATH);
    options.put("range", Form.BY_PATH);
    options.put("length", Form.BY_PATH);
    options.put("string", Form.BY_PATH);
    options.put("buffer", Form.LIST);
    options.put("not-null", Form.LIST);
    options.put("alias", Form.LIST);
    options.put("measure", Form.LIST);
    options.put("loop-count", Form.LIST);
    options.put("count-paths", Form.SWITCH);
    options.put("deterministic", Form.SWITCH);
    return options;
  }

  /** Options of the whole file, not of single functions. */
  static final Map<String, Form> FILE_OPTIONS =
      Map.of("wrap", Form.SWITCH, "with", Form.PATHS, "volatile-reads", Form.VALUE);

  /** Options of project runs; they stand at the top. */
  static final Map<String, Form> PROJECT_OPTIONS =
      Map.of(
          "include",
          Form.LIST,
          "exclude",
          Form.LIST,
          "callees",
          Form.VALUE,
          "total-budget",
          Form.VALUE,
          "require",
          Form.LIST,
          "class-path",
          Form.PATHS);

  static final String DATABASE = "compile-commands";
  static final String JUSTIFY = "justify";

  private ConfigurationKeys() {}

  /** Null if there is no such option. */
  static @Nullable Form form(String option) {
    return Stream.of(OPTIONS, FILE_OPTIONS, PROJECT_OPTIONS)
        .flatMap(each -> Stream.ofNullable(each.get(option)))
        .findFirst()
        .orElse(null);
  }

  static List<String> topKeys() {
    return Stream.concat(
            Stream.of(FILES, DATABASE, JUSTIFY), PROJECT_OPTIONS.keySet().stream().sorted())
        .toList();
  }
}
