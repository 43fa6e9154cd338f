package org.farkas.app.delivery;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.base.WeakIdentityCache;
import org.farkas.model.Condition;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Words {@code rc < 0} as {@code flash_read < 0}, if the statement before it has made that call.
 */
@NullMarked
final class ConditionWords implements Function<Condition, String> {
  private static final int MAX_LINES = 6;
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?i)(r|rc|rv|res|result|ret|retval|err|error|status|ok|len|n)\\b(?![(.\\[-]).*");
  private static final WeakIdentityCache<SourceModel, ConditionWords> KNOWN =
      new WeakIdentityCache<>(_ -> new ConditionWords());
  private final Map<String, List<String>> files = new HashMap<>();
  private final Map<Integer, String> words = new HashMap<>();

  static ConditionWords of(SourceModel source) {
    return KNOWN.get(source);
  }

  @Override
  public synchronized String apply(Condition condition) {
    return words.computeIfAbsent(condition.id(), _ -> worded(condition));
  }

  private String worded(Condition condition) {
    Matcher variable = VARIABLE.matcher(condition.text());
    SourceSpan where = condition.where();
    List<String> lines =
        variable.matches()
            ? files.computeIfAbsent(
                where.file(),
                it ->
                    Files.isRegularFile(Path.of(it))
                        ? ProjectFiles.text(Path.of(it), StandardCharsets.ISO_8859_1)
                            .lines()
                            .toList()
                        : List.of())
            : List.of();
    if (where.line() < 1 || where.line() > lines.size()) {
      return condition.text();
    }
    String own = lines.get(where.line() - 1);
    String before =
        String.join("\n", lines.subList(Math.max(0, where.line() - MAX_LINES), where.line() - 1))
            + "\n"
            + own.substring(0, Math.min(own.length(), where.column()));
    Matcher call =
        Pattern.compile(
                ("(?<![\\w.>])%s\\s*=\\s*(?:\\([\\w"
                        + " ]+\\)\\s*)?[\\w.>:-]*?(\\w+)\\s*\\([^;{}]*\\);\\s*if\\s*\\([^;{}]*$")
                    .formatted(variable.group(1)))
            .matcher(before.replaceAll("//.*|/\\*.*?\\*/", ""));
    return call.find()
        ? call.group(1) + condition.text().substring(variable.end(1))
        : condition.text();
  }
}
