package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code ./farkas}: what it starts Java with does not show. */
@InTier(Tier.GATE)
class LauncherTest {
  private static final Path ROOT = checkout();
  private static final String VERSION = "farkas \\d[\\d.]+( \\(commit \\S+\\))?\n";

  @TempDir Path scratch;

  @Test
  void aCacheForQuickerStartsThatIsNoneChangesNothing() throws Exception {
    Path cache = Files.writeString(scratch.resolve("start.aot"), "this is no cache\n".repeat(999));
    assertThat(output(cache, "")).matches(VERSION);
  }

  @Test
  void noCacheAndOtherJavaOptionsChangeNothing() throws Exception {
    Path cache = Files.createFile(scratch.resolve("start.aot")); // as where Java can make none
    assertThat(output(cache, "")).matches(VERSION);
    assertThat(output(cache, "-Xmx300m -XX:-UseCompactObjectHeaders")).matches(VERSION);
  }

  @Test
  @InTier(Tier.ALL)
  void theHeapFollowsTheMemoryUnlessTheUserGivesItsSize() throws Exception {
    assertThat(heapMebibytes("-XX:MaxRAM=1000m")).isEqualTo(600);
    assertThat(heapMebibytes("-XX:MaxRAM=4000m")).isEqualTo(2400);
    assertThat(heapMebibytes("-XX:MaxRAM=64g")).isBetween(3L << 10, 30L << 10);
    assertThat(heapMebibytes("-XX:MaxRAM=1000m -Xmx800m")).isEqualTo(800);
  }

  private long heapMebibytes(String javaOptions) throws IOException, InterruptedException {
    Path noCache = Files.writeString(scratch.resolve("start.aot"), "");
    Matcher size =
        Pattern.compile(" MaxHeapSize += (\\d+)")
            .matcher(output(noCache, "-XX:+PrintFlagsFinal " + javaOptions));
    assertThat(size.find()).isTrue();
    return Long.parseLong(size.group(1)) >> 20;
  }

  /** What is printed, standard error included. */
  private String output(Path cache, String javaOptions) throws IOException, InterruptedException {
    assumeThat(ROOT.resolve("cli/target/farkas.jar")).exists();
    ProcessBuilder builder =
        new ProcessBuilder(ROOT.resolve("farkas").toString(), "--version")
            .redirectErrorStream(true);
    builder.environment().put("FARKAS_NO_BUILD", "1");
    builder.environment().put("FARKAS_START_CACHE", cache.toString());
    builder.environment().put("FARKAS_JAVA_OPTS", javaOptions);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private static Path checkout() {
    Path here = Path.of("").toAbsolutePath();
    return Files.exists(here.resolve("farkas")) ? here : here.getParent();
  }
}
