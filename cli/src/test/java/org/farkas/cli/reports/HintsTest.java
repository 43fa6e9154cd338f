package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.model.OpenReason;
import org.farkas.replay.store.StoredJson;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hints of real runs are typed into the same command, which must accept them. */
@WithoutLibrarySearch
class HintsTest extends ProjectFixture {
  private static final String SIZES =
      """
      #include <string.h>
      struct message { unsigned char *at; };
      void fill(struct message *m);
      int of_stub(struct message *m) { fill(m); return m->at[5000] == 7 ? 1 : 0; }
      int of_member(struct message *m) { return m->at[5000] == 7 ? 1 : 0; }
      int of_text(const char *s) { return strlen(s) > 5000 ? 1 : 0; }
      """;

  /** A value for each option that advice names. A new option must be added here. */
  private static final Map<String, String> VALUES =
      Map.ofEntries(
          Map.entry("--alias", "p,q"),
          Map.entry("--budget", "200ms"),
          Map.entry("--callees", "real"),
          Map.entry("--calls", "2"),
          Map.entry("--class-path", "{root}"),
          Map.entry("--length", "p=2"),
          Map.entry("--range", "x=0..9"),
          Map.entry("--seed", "2"),
          Map.entry("--strategy", "portfolio"),
          Map.entry("--with", "{root}/other.c"),
          Map.entry("--wrap", ""));

  private static List<MatchResult> all(String regex, String text) {
    return Pattern.compile(regex).matcher(text.replaceAll("\\s+", " ")).results().toList();
  }

  private String explained(String place) {
    assertThat(farkas("explain", output().toString(), place)).as(said()).isZero();
    return out.toString();
  }

  @Test
  @InTier(Tier.ALL)
  void theSizeHintsOfSingleFunctionsPassAShellAndAreAccepted() throws Exception {
    Path source = file("sizes.c", SIZES);
    assertThat(run(source, "--all", "--budget", "300ms")).as(said()).isEqualTo(ZERO_WITH_GAPS);
    String printed = out.toString();
    assertThat(printed).contains("than the stub of fill() provides");
    for (int line = 4; line <= 6; line++) {
      printed += explained("sizes.c:" + line);
    }
    List<String> hints =
        all("--(length|string) ('[^']*'|[^ ,]+)", printed).stream()
            .map(MatchResult::group)
            .filter(hint -> hint.contains("="))
            .distinct()
            .toList();
    assertThat(hints).containsExactlyInAnyOrder("--length 'm[0].at=N'", "--string s=N");

    assertThat(shell("printf '%s\\n' " + String.join(" ", hints).replace("=N", "=9"))).isZero();
    List<String> typed = new ArrayList<>(List.of("--all", "--budget", "200ms"));
    typed.addAll(Files.readAllLines(folder.resolve("shell.txt")));
    assertThat(run(source, typed.toArray(String[]::new))).as(said()).isLessThan(2);
    assertThat(all("try --(length|string)", said())).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void theSizeHintsOfAProjectAreEntriesOfItsConfiguration() throws IOException {
    file("sizes.c", SIZES);
    file(
        "row.cpp",
        "namespace n { struct Row { int *v; int far() { return v[5000] == 7 ? 1 : 0; } }; }\n");
    assertThat(run("--budget", "300ms")).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(out.toString()).doesNotContain("--length", "--string");

    StringBuilder yaml = new StringBuilder("files:\n");
    String hint = "Try: `([^`]+)` for function (\\w+) in farkas.yaml";
    for (String place : List.of("sizes.c:5", "sizes.c:6", "row.cpp:1")) {
      MatchResult entry = all(hint, explained(place)).getFirst();
      if (!place.equals("sizes.c:6")) {
        yaml.append("  %s:\n    functions:\n".formatted(place.replaceFirst(":.*", "")));
      }
      yaml.append("      %s:\n        %s\n".formatted(entry.group(2), entry.group(1)));
    }
    file("farkas.yaml", yaml.toString().replace(": N}", ": 9}"));
    assertThat(run("--budget", "300ms")).as(said()).isLessThan(2);
    assertThat(project().get("failures")).isEmpty();
    assertThat(said()).doesNotContain("for function");
  }

  /** Each kind of reason is put into a real result; then all options of its advice are typed. */
  @ParameterizedTest
  @InTier(Tier.ALL)
  @CsvSource({
    "unit.c, --function=pick",
    "unit.cpp, --function=pick",
    "Unit.java, --seed=1",
    "unit.c, ",
    "unit.cpp, "
  })
  void theAdviceForEveryReasonIsValidInTheModeOfTheRun(String name, String mode)
      throws IOException {
    Path source =
        file(
            name,
            name.endsWith(".java")
                ? "public class Unit { public int pick(int x) { return x > 0 ? 1 : 0; } }\n"
                : "int pick(int x, int *p, int *q) { return x > 0 ? 1 : 0; }\n");
    file("other.c", "int other(int y) { return y; }\n");
    Path path = mode == null ? root() : source;
    List<String> typed = new ArrayList<>(Stream.ofNullable(mode).toList());
    assertThat(run(path, typed.toArray(String[]::new))).as(said()).isZero();

    Set<String> options = new TreeSet<>();
    for (OpenReason.Kind kind : OpenReason.Kind.values()) {
      List<String> reasons =
          kind == OpenReason.Kind.BOUND
              ? List.of("", "aliased", "initial state", "capacity of *p: at most 8")
              : List.of("");
      for (String reason : reasons) {
        markAllOpen(kind, reason);
        String advice = explained(name + ":1");
        assertThat(advice).contains("Try: ");
        all("--[a-z-]+", advice).forEach(each -> options.add(each.group()));
        assertThat(all("'([a-z-]+)'", advice))
            .allSatisfy(key -> assertThat(ConfigurationFile.names()).contains(key.group(1)));
      }
    }
    assertThat(options).contains("--budget").isSubsetOf(VALUES.keySet());

    typed.removeIf(each -> each.startsWith("--seed"));
    for (String option : options) {
      String value = VALUES.getOrDefault(option, "").replace("{root}", root().toString());
      typed.add(value.isEmpty() ? option : option + "=" + value);
    }
    typed.add("--force");
    assertThat(run(path, typed.toArray(String[]::new))).as(typed + said()).isLessThan(2);
  }

  private void markAllOpen(OpenReason.Kind kind, String reason) throws IOException {
    try (Stream<Path> files = Files.walk(output())) {
      for (Path file : files.filter(each -> each.endsWith("result.json")).toList()) {
        JsonNode result = StoredJson.mapper().readTree(file.toFile());
        for (JsonNode item : result.get("items")) {
          ((ObjectNode) item)
              .put("verdict", "open")
              .put("reasonKind", kind.label())
              .put("reason", reason)
              .remove("remedy");
        }
        Files.writeString(file, result.toString());
      }
    }
  }
}
