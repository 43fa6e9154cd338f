package org.farkas.upgrade.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.app.committed.RecordFile;
import org.farkas.base.ProjectFiles;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.ProofHint;
import org.farkas.certificate.json.ProofHintJson;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Converts the records that name only the strategy of a proof, as the releases until ba59f508 wrote
 * them. Each such line becomes a proof without targets, for which a run asks the same strategy.
 */
@NullMarked
final class RecordsWithoutProofs implements Step {
  private static final Pattern LINE = Pattern.compile("(?m)^\\{\"proof\":\"([^\"]*)\"}$");

  @Override
  public boolean isNeeded(Path out) {
    return !records(out).isEmpty();
  }

  @Override
  public void convert(OldFolder folder) {
    for (Path file : records(folder.out())) {
      folder.store(
          file,
          LINE.matcher(text(file)).replaceAll(it -> Matcher.quoteReplacement(line(it.group(1)))));
    }
  }

  private static List<Path> records(Path out) {
    return ProjectFiles.below(out.resolve(RecordFile.FOLDER), RecordFile.ENDING).stream()
        .filter(it -> LINE.matcher(text(it)).find())
        .toList();
  }

  private static String text(Path file) {
    return ProjectFiles.text(file, StandardCharsets.UTF_8);
  }

  private static String line(String strategy) {
    return "{\"infeasible\":%s}"
        .formatted(ProofHintJson.write(new ProofHint("", List.of(), argument(strategy)), ""));
  }

  private static Certificate.Argument argument(String strategy) {
    return switch (strategy) {
      case "intervals" -> new Certificate.Intervals(List.of());
      case "explore" -> Certificate.Exhaustion.WITHOUT_TREE;
      case "bounded" -> new Certificate.Unrolling(1, List.of());
      case "invariants" -> invariant(Certificate.Method.INVARIANTS);
      default -> invariant(Certificate.Method.REFINEMENT);
    };
  }

  private static Certificate.Argument invariant(Certificate.Method method) {
    return new Certificate.Invariant(method, new LinkedHashMap<>(), List.of(), List.of());
  }
}
