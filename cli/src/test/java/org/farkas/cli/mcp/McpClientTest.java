package org.farkas.cli.mcp;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.farkas.cli.fixtures.RepositoryFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The assertions are in {@code mcp-client.cjs}. */
class McpClientTest extends RepositoryFixture {
  @Test
  void theOfficialClientUsesAllTools() throws Exception {
    drive(4);
  }

  @Test
  @InTier(Tier.ALL)
  void manyCallsLeaveNoProcessAndNeedNoMoreMemory() throws Exception {
    drive(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "cpp"})
  @InTier(Tier.ALL)
  void aLibrarySuiteMeetsMutants(String ending) throws Exception {
    requireClient();
    file("include/fee.h", "int fee(int minutes);\n");
    file(
        "src/fee." + ending,
        "#include \"../include/fee.h\"\nint fee(int minutes) { return minutes * 3 + 1; }\n");
    generateAndCommit("--library=on", "--strengthen=off");

    runClient(ending);
  }

  private static void requireClient() {
    Tools.require("node", "git");
    Tools.require(
        Optional.ofNullable(System.getenv("NODE_PATH"))
            .filter(it -> Files.exists(Path.of(it, "@modelcontextprotocol/sdk")))
            .isPresent(),
        "@modelcontextprotocol/sdk in NODE_PATH");
  }

  private void drive(int furtherCalls) throws Exception {
    requireClient();
    file(
        "fee.c",
        """
        int fee(int minutes)
        {
            if (minutes > 30)
                return 200;
            return 0;
        }
        """);
    generateAndCommit("--library=off");

    runClient(String.valueOf(furtherCalls));
  }

  private void runClient(String task) throws Exception {
    must(
        "FARKAS_NO_BUILD=1 node '%s' '%s' %s"
            .formatted(
                Path.of("src/test/resources/mcp-client.cjs").toRealPath(),
                Path.of("../farkas").toRealPath(),
                task));
  }
}
