package org.farkas.app.project.existing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** The tests that CTest, Meson or Automake have named, with their results. */
@NullMarked
final class NamedTests {
  private static final Pattern CTEST_ENTRY =
      Pattern.compile("(?m)^\\d+/\\d+ Test: (.*)\nCommand: ((?s:.*?))\nDirectory: ");

  /** An interpreter and one option may stand before the command of a script. */
  private static final int MAX_INTERPRETER_WORDS = 2;

  /** A test as its runner reports it. */
  record Test(String name, boolean passed) {}

  private final SequencedSet<Test> all = new LinkedHashSet<>();
  private final Map<String, List<Test>> byCommand = new HashMap<>();

  /** Reads the logs that the runners have left below a folder. */
  NamedTests(Path folder) {
    ProjectFiles.below(folder, "/Testing/Temporary/LastTest.log").forEach(this::readCtest);
    ProjectFiles.below(folder, "/meson-logs/testlog.json").forEach(this::readMeson);
  }

  private void readCtest(Path log) {
    Set<String> failed =
        text(log.resolveSibling("LastTestsFailed.log"))
            .lines()
            .map(line -> line.substring(line.indexOf(':') + 1))
            .collect(Collectors.toSet());
    for (MatchResult entry : CTEST_ENTRY.matcher(text(log)).results().toList()) {
      add(new Test(entry.group(1), !failed.contains(entry.group(1))), entry.group(2));
    }
  }

  private void readMeson(Path log) {
    for (String line : text(log).lines().toList()) {
      try {
        JsonNode entry = new ObjectMapper().readTree(line);
        boolean passed = entry.path("result").asText().matches("OK|EXPECTEDFAIL|SKIP");
        add(
            new Test(entry.path("name").asText(), passed),
            quoted(entry.path("command").valueStream().map(JsonNode::asText).toList()));
      } catch (IOException e) {
        DebugLog.failure("cannot read " + log, e); // its processes count as tests without names
      }
    }
  }

  private void add(Test test, String command) {
    all.add(test);
    byCommand.computeIfAbsent(command.replace("\\", ""), _ -> new ArrayList<>()).add(test);
  }

  /** A command as CTest logs it. */
  private static String quoted(List<String> words) {
    return words.stream().map("\"%s\""::formatted).collect(Collectors.joining(" "));
  }

  /** The tests that a process may belong to; several if they have the same command. */
  List<Test> of(ProcessRecord record) {
    for (ProcessRecord.Entry each : record.lineage().reversed()) {
      Optional<Test> ofDriver = automake(each);
      if (ofDriver.isPresent()) {
        all.add(ofDriver.get());
        return List.of(ofDriver.get());
      }
      List<String> words = each.words();
      for (int i = 0; i <= MAX_INTERPRETER_WORDS && i < words.size(); i++) {
        List<Test> tests = byCommand.get(quoted(words.subList(i, words.size())).replace("\\", ""));
        if (tests != null) {
          return tests;
        }
      }
    }
    return List.of();
  }

  /** Automake's test driver gets the name, and the file for the result, as options. */
  private static Optional<Test> automake(ProcessRecord.Entry process) {
    List<String> words = process.words();
    int name = words.indexOf("--test-name") + 1;
    int result = words.indexOf("--trs-file") + 1;
    if (Math.min(name, result) == 0 || Math.max(name, result) == words.size()) {
      return Optional.empty();
    }
    String results = text(Path.of(process.folder()).resolve(words.get(result)));
    boolean passed =
        results.contains(":test-result:")
            && !Pattern.compile(":test-result: *(FAIL|XPASS|ERROR)").matcher(results).find();
    return Optional.of(new Test(words.get(name), passed));
  }

  /** All tests; those of Automake only after {@link #of} has met them. */
  SequencedSet<Test> all() {
    return all;
  }

  private static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }
}
