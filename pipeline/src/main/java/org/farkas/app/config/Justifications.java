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
    for (String key : entry.members().keySet()) {
      if (!KEYS.contains(key)) {
        throw ConfigurationFile.wrong(
            entry.placeOf(key),
            "a justification has no '%s'".formatted(key),
            "the valid keys are " + String.join(", ", KEYS));
      }
    }
    if (text(entry, "function").isEmpty() && text(entry, "file").isEmpty()) {
      throw lacks(entry, "function");
    }
    return new Justification(
        text(entry, "function"),
        text(entry, "file"),
        Optional.empty(),
        Optional.empty(),
        text(entry, "text"),
        text(entry, "outcome"),
        text(entry, "reason").orElseThrow(() -> lacks(entry, "reason")).strip(),
        text(entry, "reviewed"),
        entry.where());
  }

  private static Optional<String> text(YamlNode.Mapping entry, String key) {
    return Optional.ofNullable(entry.members().get(key)).map(YamlNode::asText);
  }

  private static DiagnosticException lacks(YamlNode.Mapping entry, String key) {
    return ConfigurationFile.wrong(
        entry.where(),
        "this justification has no '%s'".formatted(key),
        "each needs a function or a file, and a reason");
  }
}
