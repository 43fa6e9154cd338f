package org.farkas.job;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Keeps the Spark secret and the values of {@code --spark-conf} out of texts for bug reports. */
@NullMarked
public final class Secrets {
  private static final String OPTION = "--spark-conf";
  private static final String HIDDEN = "***";

  /** A shorter value, such as 1 or true, is hidden only after its key. */
  private static final int MIN_DISTINCT_LENGTH = 6;

  /** Each text with its replacement. */
  private final List<Map.Entry<String, String>> replacements = new ArrayList<>();

  public Secrets(List<String> arguments, Map<String, String> environment) {
    add("", environment.getOrDefault("FARKAS_SPARK_SECRET", ""));
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i).startsWith(OPTION + "=")) {
        addSetting(arguments.get(i).substring(OPTION.length() + 1));
      } else if (i > 0 && arguments.get(i - 1).equals(OPTION)) {
        addSetting(arguments.get(i));
      }
    }
    replacements.sort(Comparator.comparingInt(each -> -each.getKey().length()));
  }

  /**
   * Hides the value of every variable, for the text of a program that may have read any of them.
   */
  public static Secrets ofAll(Map<String, String> environment) {
    Secrets secrets = new Secrets(List.of(), Map.of());
    environment.values().stream()
        .filter(each -> each.length() >= MIN_DISTINCT_LENGTH)
        .sorted(Comparator.comparingInt(String::length).reversed())
        .forEach(each -> secrets.add("", each));
    return secrets;
  }

  private void addSetting(String setting) {
    int start = setting.indexOf('=') + 1;
    add(setting.substring(0, start), setting.substring(start));
    if (setting.length() - start >= MIN_DISTINCT_LENGTH) {
      add("", setting.substring(start));
    }
  }

  private void add(String key, String value) {
    if (!value.isEmpty()) {
      replacements.add(Map.entry(key + value, key + HIDDEN));
    }
  }

  /** The text without any secret. */
  public String hiddenIn(String text) {
    String result = text;
    for (Map.Entry<String, String> each : replacements) {
      result = result.replace(each.getKey(), each.getValue());
    }
    return result;
  }
}
