package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The farkas.yaml keys, JSON members and codes of release 0.1.0 still exist. */
@InTier(Tier.FAST)
class InterfaceCompatibilityTest extends CompatibilityFixture {
  /** The commands that had these errors now succeed. */
  private static final Set<String> NO_LONGER_ERRORS =
      Set.of("no-function-chosen", "output-of-another-unit");

  /** Deeper members belong to a definition that contains itself. */
  private static final int MAX_DEPTH = 8;

  @Test
  void unknownFlagsAndValuesAreReportedBeforeAMissingFile() {
    for (String command : List.of("generate", "list", "replay", "certify")) {
      run(command + " MISSING --unknown");
      assertThat(said()).as(command).contains("[bad-option]");
    }
    String enumerated =
        "criterion scope strategy framework globals aliases external-aliases measure";
    for (String flag : enumerated.split(" ", -1)) {
      String criterion = flag.equals("criterion") ? "" : " --criterion paths";
      run("generate MISSING" + criterion + " --" + flag + " unknown");
      assertThat(said()).as(flag).contains("[bad-option]", "unknown");
    }
  }

  @Test
  void aConfigurationWithEveryKeyGivesTheStoredVerdicts() throws IOException {
    for (String unit : List.of("scalars", "pointers", "variadic", "enumerated", "stateful")) {
      // The functions have different criteria and frameworks, so each needs its own folder.
      JsonNode stored = storedResult("configured/out/" + unit);
      String file = copied(stored.at("/unit/file").asText());
      assertThat(farkas("generate", file, "--function", unit, "--out", copied("new/" + unit)))
          .as(said())
          .isLessThan(2);
      JsonNode current = result(folder.resolve("new/" + unit), unit);
      assertKeeps(stored, current);
      for (String member :
          List.of("/criterion", "/strategy", "/seed", "/precondition", "/paths/aliases")) {
        assertThat(current.at(member)).as(unit + member).isEqualTo(stored.at(member));
      }
    }
    assertThat(folder.resolve("new/scalars/tests/run_test_unit.c")).as("framework").exists();
  }

  /** The schema also has the members that no stored result contains. */
  @Test
  void theResultSchemaKeepsEveryMember() throws IOException {
    JsonNode stored = JSON.readTree(RELEASE.resolve("result.schema.json").toFile());
    JsonNode current = JSON.readTree(Path.of("../docs/formats/result.schema.json").toFile());
    assertThat(declaredMembers(current, current, ""))
        .contains("/items[]/verdict")
        .containsAll(declaredMembers(stored, stored, ""));
  }

  @Test
  void everyErrorCodeAndExitCodeIsDocumented() throws IOException {
    String page = Files.readString(Path.of("../docs/reference/errors.md"));
    assertThat(Files.readAllLines(RELEASE.resolve("error-codes.txt")))
        .filteredOn(code -> !NO_LONGER_ERRORS.contains(code))
        .isNotEmpty()
        .allMatch(code -> page.contains("| `" + code + "` |"));
    assertThat(List.of(0, 1, 2, 3, 4, 5, 130)).allMatch(code -> page.contains("| " + code + " |"));
  }

  private int run(String line) {
    return farkasInRealTime(
        Stream.of(line.split(" ", -1))
            .map(word -> word.equals("MISSING") ? copied("missing.c") : word)
            .toList());
  }

  private static Set<String> declaredMembers(JsonNode root, JsonNode schema, String path) {
    if (path.chars().filter(it -> it == '/').count() > MAX_DEPTH) {
      return Set.of();
    } else if (schema.has("$ref")) {
      return declaredMembers(root, root.at(schema.get("$ref").asText().substring(1)), path);
    }
    Set<String> members = new TreeSet<>(Set.of(path));
    if (schema.has("items")) {
      members.addAll(declaredMembers(root, schema.get("items"), path + "[]"));
    }
    schema
        .path("properties")
        .forEachEntry(
            (name, member) -> members.addAll(declaredMembers(root, member, path + "/" + name)));
    return members;
  }
}
