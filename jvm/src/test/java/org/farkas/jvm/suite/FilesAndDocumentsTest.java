package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Jdk;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Files, streams and documents are inputs. */
@InTier(Tier.GATE)
class FilesAndDocumentsTest extends SuiteFixture {
  private static final String FILES =
      """
      import java.nio.file.*;
      public class Unit {
        static int size(Path file) throws Exception { return Files.exists(file) ? Files.readAllBytes(file).length : -1; }
        static void greet(Path file) throws Exception { Files.writeString(file, "hello"); }
        static void escape(Path file) throws Exception { Files.writeString(file.resolve("../../x"), "hello"); }
      }
      """;

  @Test
  void filesLieInATemporaryFolder() throws IOException {
    unit(FILES);
    Suite suite = generated(TestPlatform.of(classPath));

    assertThat(covered(suite)).isEqualTo(2);
    assertThat(text(suite))
        .contains("@TempDir Path tempDir", "assertEquals(\"hello\", new String(Files.readAllBytes(")
        .doesNotContain("escape");
  }

  @Test
  @InTier(Tier.ALL)
  void junit4HasARuleForTheFolder() throws IOException {
    unit(FILES, "junit4.12");
    Suite suite = generated(new TestPlatform(JUnit.JUNIT4, Jdk.own()));

    assertThat(covered(suite)).isEqualTo(2);
    assertThat(text(suite)).contains("@Rule public TemporaryFolder");
  }

  @Test
  @InTier(Tier.ALL)
  void readersGetPropertiesResourcesAndTheOutputOfAWriter() throws IOException {
    extra.add(Files.createDirectories(folder.resolve("test-classes")));
    Files.writeString(extra.getFirst().resolve("sample.txt"), "Wikipedia");
    unit(
        """
        import java.io.*;
        public class Unit {
          private static long sum(byte[] bytes) {
            java.util.zip.Checksum sum = new java.util.zip.Adler32();
            sum.update(bytes);
            return sum.getValue();
          }
          static boolean isSample(byte[] bytes) { return sum(bytes) == 0x11E60398; }
          static byte[] write() { return Double.toHexString(Math.E).getBytes(); }
          static boolean isOwn(byte[] bytes) { return sum(bytes) == sum(write()); }
          static boolean hasPort(String text) throws IOException {
            java.util.Properties all = new java.util.Properties();
            all.load(new StringReader(text));
            return !all.getProperty("port", "").isEmpty();
          }
        }
        """);
    Suite suite = generated(TestPlatform.of(classPath));
    assertThat(covered(suite)).as(text(suite)).isEqualTo(6);
    assertThat(text(suite)).contains("resource(\"sample.txt\")");
  }

  @Test
  @InTier(Tier.ALL)
  void jsonHasTheNamesOfTheCode() throws Exception {
    for (Class<?> each : List.of(JsonNode.class, JsonParser.class, JsonView.class)) {
      extra.add(Path.of(each.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }
    unit(
        """
        public class Unit {
          static int kind(String json) throws Exception {
            return new com.fasterxml.jackson.databind.ObjectMapper().readTree(json).has("sealed") ? 1 : 2;
          }
        }
        """);

    assertThat(covered(generated(TestPlatform.of(classPath)))).isEqualTo(2);
  }

  @Test
  @InTier(Tier.ALL)
  void noTestAsksForTheSizeOfAFolder() throws IOException {
    unit(
        "public class Unit { static long size(java.io.File f) { return f.isDirectory() ? f.length()"
            + " : -1; } }");

    assertThat(covered(generated(TestPlatform.of(classPath)))).isEqualTo(1);
  }

  @Test
  void noTestReadsStandardInput() throws IOException {
    unit(
        "public class Unit { static int key(boolean asks) throws Exception { return asks ?"
            + " System.in.read() : 0; } }");

    assertThat(covered(generated(TestPlatform.of(classPath)))).isEqualTo(1);
  }

  @Test
  void aMethodThatOthersCoverStillHasATestOfItsMainPath() throws IOException {
    unit(
        """
        import java.util.concurrent.*;
        public class Unit {
          private int total;
          public int getTotal() { return total; }
          public Future<String> add(int amount) {
            total += amount;
            return CompletableFuture.completedFuture("booked");
          }
          public boolean isFull() { return total > 9; }
        }
        """);
    assertThat(text(generated(TestPlatform.of(classPath))))
        .contains("void add", "assertEquals(\"booked\"")
        .doesNotContain("void getTotal");
  }

  @Test
  @InTier(Tier.ALL)
  void streamsGrowAndDocumentsHaveTheNamesOfTheCode() throws IOException {
    unit(
        """
        import java.io.*;
        public class Unit {
          static boolean isNew(InputStream source) throws IOException {
            DataInputStream in = new DataInputStream(source);
            in.readFully(new byte[200]);
            return in.readUnsignedByte() > 1;
          }
          static int kind(String xml) throws Exception {
            return javax.xml.parsers.DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(new org.xml.sax.InputSource(new StringReader(xml)))
                .getDocumentElement().hasAttribute("sealed") ? 1 : 2;
          }
        }
        """);
    Suite suite = generated(TestPlatform.of(classPath));

    assertThat(covered(suite)).as(text(suite)).isEqualTo(4);
    assertThat(text(suite)).contains("padded(", " sealed='");
  }
}
