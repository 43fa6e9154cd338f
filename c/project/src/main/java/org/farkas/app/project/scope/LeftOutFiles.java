package org.farkas.app.project.scope;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.report.BuildReport.LeftOut;
import org.farkas.report.BuildReport.Reason;
import org.jspecify.annotations.NullMarked;

/** Lists the files that a run leaves out; a folder stands for its files if all have one reason. */
@NullMarked
public final class LeftOutFiles {
  private LeftOutFiles() {}

  /**
   * Shortens a list.
   *
   * @param files all files, from the root, each with the reason why it is left out if it is
   */
  public static List<LeftOut> of(SortedMap<Path, Optional<Reason>> files) {
    Map<Path, Set<Optional<Reason>>> reasons = new HashMap<>();
    files.forEach(
        (file, reason) ->
            prefixes(file)
                .forEach(it -> reasons.computeIfAbsent(it, _ -> new HashSet<>()).add(reason)));
    Map<Path, List<Path>> groups = new LinkedHashMap<>();
    files.forEach(
        (file, reason) -> {
          if (reason.isPresent()) {
            Path top =
                prefixes(file)
                    .filter(each -> reasons.getOrDefault(each, Set.of()).size() == 1)
                    .findFirst()
                    .orElse(file);
            groups.computeIfAbsent(top, _ -> new ArrayList<>()).add(file);
          }
        });
    List<LeftOut> all = new ArrayList<>();
    groups.forEach(
        (top, own) ->
            all.add(
                new LeftOut(
                    own.size() == 1 ? own.getFirst().toString() : top + "/",
                    files.getOrDefault(own.getFirst(), Optional.empty()).orElseThrow(),
                    own.size())));
    return all;
  }

  private static Stream<Path> prefixes(Path file) {
    return IntStream.rangeClosed(1, file.getNameCount())
        .mapToObj(length -> file.subpath(0, length));
  }
}
