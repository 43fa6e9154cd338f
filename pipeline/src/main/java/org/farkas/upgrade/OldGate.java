package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** Until release ba59f508, {@code generate} exited with 1 for open targets and untested code. */
@NullMarked
final class OldGate {
  private OldGate() {}

  /** How to restore that for an old folder; empty if it has a requirement, or no suites. */
  static Optional<String> advice(Path out) {
    Settings chosen = ChosenOptions.of(out);
    boolean isCommitted = new CommittedFolder(out).exists();
    if (chosen.has(Options.REQUIRE)
        || (isCommitted ? !FolderFormat.COMMITTED.isOld(out) : isOnlyMeasured(out))) {
      return Optional.empty();
    }
    return Optional.of(
            criteria(out, chosen)
                .flatMap(it -> Stream.of(it.split(",", -1)))
                .distinct()
                .map(it -> it + "=100")
                .filter(OldGate::isRequirement)
                .collect(Collectors.joining(",")))
        .filter(it -> !it.isEmpty())
        .map(
            it ->
                "generate no longer exits with 1 for open targets or untested code; to restore"
                    + " that, run it once with --require "
                    + it);
  }

  static boolean isOnlyMeasured(Path out) {
    return RecordJson.tree(out.resolve(ProjectJson.FILE_NAME))
        .at("/existingTests/onlyMeasured")
        .asBoolean();
  }

  /** Those of the options, or else of the results, or else the default of the language. */
  private static Stream<String> criteria(Path out, Settings chosen) {
    if (chosen.has(Options.CRITERION)) {
      return chosen.of(Options.CRITERION).stream().map(Setting::text);
    }
    List<String> ofResults =
        Stream.concat(
                Stream.of(out.resolve(ProjectJson.FILE_NAME)),
                ResultFolders.in(out).stream().map(it -> it.resolve(ResultJson.FILE_NAME)))
            .map(it -> RecordJson.tree(it).path("criterion"))
            .filter(JsonNode::isTextual)
            .map(JsonNode::asText)
            .toList();
    return ofResults.isEmpty()
        ? Stream.of(Files.isDirectory(out.resolve("tests")) ? "mcdc" : "branch")
        : ofResults.stream();
  }

  private static boolean isRequirement(String text) {
    try {
      return !RunOptions.requirements(new Settings(List.of(new Setting(Options.REQUIRE, text))))
          .isEmpty();
    } catch (DiagnosticException _) {
      return false;
    }
  }
}
