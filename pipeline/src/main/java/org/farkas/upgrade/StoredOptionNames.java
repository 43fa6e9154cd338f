package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.job.options.Option;
import org.farkas.job.options.Setting;
import org.farkas.upgrade.FolderFormat.Stamp;
import org.jspecify.annotations.NullMarked;

/** Replaces the {@linkplain RemovedOptions removed options} that an output folder has stored. */
@NullMarked
final class StoredOptionNames implements Step {
  private static final List<Stamp> FILES = List.of(FolderFormat.RESULTS, FolderFormat.COMMITTED);

  @Override
  public boolean isNeeded(Path out) {
    return FILES.stream().anyMatch(it -> converted(it, out).isPresent());
  }

  @Override
  public void convert(OldFolder folder) {
    for (Stamp stamp : FILES) {
      converted(stamp, folder.out())
          .ifPresent(
              root ->
                  folder.store(
                      folder.out().resolve(stamp.file()),
                      JsonText.of(json -> RecordJson.write(json, root))));
    }
  }

  /** The new contents of a file; empty if it has no removed option. */
  private static Optional<JsonNode> converted(Stamp stamp, Path out) {
    JsonNode root = stamp.read(out);
    return root.at(stamp.pointer()).path("options") instanceof ObjectNode options
            && replaceIn(options)
        ? Optional.of(root)
        : Optional.empty();
  }

  /** Returns whether it has changed the options. */
  private static boolean replaceIn(ObjectNode options) {
    ObjectNode before = options.deepCopy();
    List<Setting> added = new ArrayList<>();
    for (Map.Entry<String, JsonNode> option : before.properties()) {
      for (JsonNode value : option.getValue()) {
        // No repeatable option has lost only some of its values, so the whole option goes.
        RemovedOptions.replacement(option.getKey(), value.asText())
            .ifPresent(
                replacement -> {
                  options.remove(option.getKey());
                  added.addAll(replacement);
                });
      }
    }
    for (Setting setting : added) {
      String name = setting.option().name();
      if (setting.option().form() == Option.Form.LIST
          && options.get(name) instanceof ArrayNode list) {
        list.add(setting.text());
      } else {
        options.putArray(name).add(setting.text());
      }
    }
    return !options.equals(before);
  }
}
