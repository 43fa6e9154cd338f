package org.farkas.app.config;

import java.util.List;
import java.util.Optional;
import org.farkas.base.DiagnosticException;
import org.farkas.job.project.Justification;
import org.jspecify.annotations.NullMarked;

/** Reads the {@code justify} list of a {@code farkas.yaml}. */
@NullMarked
final class Justifications {
  private static final List<String> KEYS = FileKey.JUSTIFY.memberNames();

  private Justifications() {}

  static List<Justification> read(YamlNode list) {
    return list.asList().stream().map(YamlNode::asMapping).map(Justifications::one).toList();
  }

  private static Justification one(YamlNode.Mapping entry) {
    entry.requireKeysAmong(KEYS, "a justification");
    if (entry.text("function").isEmpty() && entry.text("file").isEmpty()) {
      throw lacks(entry, "function");
    }
    return new Justification(
        entry.text("function"),
        entry.text("file"),
        Optional.empty(),
        Optional.empty(),
        entry.text("text"),
        entry.text("outcome"),
        entry.text("reason").orElseThrow(() -> lacks(entry, "reason")).strip(),
        entry.text("reviewed"),
        entry.where());
  }

  private static DiagnosticException lacks(YamlNode.Mapping entry, String key) {
    return ConfigurationFile.wrong(
        entry.where(),
        "this justification has no '%s'".formatted(key),
        "each needs a function or a file, and a reason");
  }
}
