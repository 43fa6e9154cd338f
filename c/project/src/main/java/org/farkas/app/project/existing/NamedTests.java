package org.farkas.app.project.existing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.project.existing.ReportedTest.Result;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** The tests that CTest, Meson or Automake have named, with their results. */
@NullMarked
final class NamedTests {
  /** Meson names it after {@code --logbase} and {@code --setup}. */
  private static final Pattern MESON_FILE = Pattern.compile("(?s).*/meson-logs/[^/]*");

  private static final Pattern AUTOMAKE_RESULT = Pattern.compile("(?m)^:test-result: *(\\w+)");

  /** An interpreter and one option may stand before the command of a script. */
  private static final int MAX_INTERPRETER_WORDS = 2;

  private final SequencedSet<ReportedTest> all = new LinkedHashSet<>();
  private final Map<String, List<ReportedTest>> byCommand = new HashMap<>();

  /** Takes the results of CTest, and reads those that Meson has left below a folder. */
  NamedTests(List<ReportedTest> ofCtest, Path folder) {
    ofCtest.forEach(this::add);
    ProjectFiles.below(folder, ".json").stream()
        .filter(file -> MESON_FILE.matcher(file.toString()).matches())
        .forEach(this::readMeson);
  }

  private void readMeson(Path file) {
    for (String line : text(file).lines().toList()) {
      try {
        JsonNode entry = new ObjectMapper().readTree(line);
        Result result =
            switch (entry.path("result").asText()) {
              case "OK", "EXPECTEDFAIL" -> Result.PASSED;
              case "SKIP", "IGNORED" -> Result.SKIPPED;
              default -> Result.FAILED;
            };
        List<String> words = entry.path("command").valueStream().map(JsonNode::asText).toList();
        add(new ReportedTest(entry.path("name").asText(), result, ReportedTest.commandOf(words)));
      } catch (IOException e) {
        DebugLog.failure("cannot read " + file, e); // its processes count as tests without names
      }
    }
  }

  private void add(ReportedTest test) {
    all.add(test);
    byCommand.computeIfAbsent(test.command(), _ -> new ArrayList<>()).add(test);
  }

  /** The tests that a process may belong to; several if they have the same command. */
  List<ReportedTest> of(ProcessRecord record) {
    for (ProcessRecord.Entry each : record.lineage().reversed()) {
      Optional<ReportedTest> ofDriver = automake(each);
      if (ofDriver.isPresent()) {
        all.add(ofDriver.get());
        return List.of(ofDriver.get());
      }
      List<String> words = each.words();
      for (int i = 0; i <= MAX_INTERPRETER_WORDS && i < words.size(); i++) {
        List<ReportedTest> tests =
            byCommand.get(ReportedTest.commandOf(words.subList(i, words.size())));
        if (tests != null) {
          return tests;
        }
      }
    }
    return List.of();
  }

  /** Automake's test driver gets the name, and the file for the result, as options. */
  private static Optional<ReportedTest> automake(ProcessRecord.Entry process) {
    List<String> words = process.words();
    int name = words.indexOf("--test-name") + 1;
    int file = words.indexOf("--trs-file") + 1;
    if (Math.min(name, file) == 0 || Math.max(name, file) == words.size()) {
      return Optional.empty();
    }
    Set<String> results =
        AUTOMAKE_RESULT
            .matcher(text(Path.of(process.folder()).resolve(words.get(file))))
            .results()
            .map(each -> each.group(1))
            .collect(Collectors.toSet());
    Result result = results.equals(Set.of("SKIP")) ? Result.SKIPPED : Result.PASSED;
    if (results.isEmpty() || !Set.of("PASS", "XFAIL", "SKIP").containsAll(results)) {
      result = Result.FAILED;
    }
    return Optional.of(new ReportedTest(words.get(name), result, ""));
  }

  /** All tests; those of Automake only after {@link #of} has met them. */
  SequencedSet<ReportedTest> all() {
    return all;
  }

  private static String text(Path file) {
    return ProjectFiles.text(file, StandardCharsets.UTF_8);
  }
}
