package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** What a Java subject does ends a candidate, never the run, and does not reach the suite. */
class JavaIsolationTest extends JavaFixture {
  @Test
  @InTier(Tier.ALL)
  void effectsEndOneCandidateAndTheContainerStopsThoseThatAreHidden() throws IOException {
    Path victim = folder.resolve("victim");
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Path file =
          java(
              "Wild",
              """
              import java.io.*;
              import java.net.*;
              public class Wild {
                public static int act(int what) throws Exception {
                  if (what == 1) System.exit(3);
                  if (what == 2) while (true) {}
                  if (what == 3) return new long[Integer.MAX_VALUE - 8].length;
                  if (what == 4) new FileOutputStream("%1$s").close();
                  if (what == 5) new Socket(InetAddress.getLoopbackAddress(), %2$d).close();
                  if (what == 6) Thread.sleep(1_000_000);
                  if (what == 7) { new Thread(() -> { while (true) {} }).start(); }
                  if (what == 8) return new File(".").list().length;
                  if (what == 9) return new FileInputStream("pom.xml").read();
                  return what;
                }
                public static String hidden() {
                  return attempt(FileOutputStream.class, new Class<?>[] {String.class}, "%1$s")
                      + attempt(Socket.class, new Class<?>[] {InetAddress.class, int.class}, InetAddress.getLoopbackAddress(), %2$d)
                      + attempt(FileInputStream.class, new Class<?>[] {String.class}, "%3$s");
                }
                private static String attempt(Class<?> type, Class<?>[] parameters, Object... arguments) {
                  try { type.getConstructor(parameters).newInstance(arguments); return "done "; }
                  catch (ReflectiveOperationException e) { return "refused "; }
                }
              }
              """
                  .formatted(
                      victim,
                      server.getLocalPort(),
                      Files.writeString(folder.resolve("private"), "text")));
      assertThat(generateFor(file, "--budget", "2s")).as(said()).isEqualTo(ZERO_WITH_GAPS);

      server.setSoTimeout(1);
      assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
    }
    assertThat(victim).doesNotExist();
    Map<Integer, String> reasons = reasons(result("Wild"));
    assertThat(reasons).containsOnlyKeys(5, 6, 7, 8, 9, 10, 11, 12, 13);
    assertThat(List.copyOf(reasons.values()))
        .zipSatisfy(
            List.of(
                "ends the JVM",
                "runs too long",
                "huge array",
                "writes a file",
                "uses the network",
                "sleeps or waits",
                "leaves a thread running",
                "reads the file system",
                "reads the file system"),
            (reason, expected) -> assertThat(reason).contains(expected));
    assertThat(tests("Wild", "Test")).doesNotContain("hidden(");
  }

  @Test
  @InTier(Tier.ALL)
  void staticStateIsRestoredAndUnstableValuesAreNotAsserted() throws Exception {
    String source =
        """
        import java.util.*;
        public class Tickets {
          private static int next;
          private static final List<String> NAMES = new ArrayList<>();
          public static int take(String name) { NAMES.add(name); return ++next == 2 ? -NAMES.size() : next; }
          public static int year() { return java.time.Year.now().getValue(); }
          public static int offset() { return TimeZone.getDefault().getRawOffset(); }
          public static String amount() { return String.format("%.1f", 1.5); }
          public static boolean coin() { return new Random().nextBoolean(); }
          public static int identity() { return Tickets.class.hashCode(); }
        }
        """;
    assertThat(generateFor(java("Tickets", source))).as(said()).isZero();

    String suite = tests("Tickets", "Test");
    assertThat(suite)
        .contains(
            "assertEquals(-2, Tickets.take(",
            "field(\"Tickets\", \"next\")",
            "field(\"Tickets\", \"NAMES\")");
    for (String method : List.of("year", "offset", "amount", "coin", "identity")) {
      assertThat(suite).doesNotContainPattern("assert(Equals|True|False)\\(.*Tickets\\." + method);
    }
    assertThat(underJunit("Tickets", source, 8)).endsWith(0L);
  }

  @Test
  @InTier(Tier.ALL)
  void aCrashOfTheJvmIsAFindingWithADisabledTest() throws IOException {
    Path file =
        java(
            "Raw",
            """
            public class Raw {
              public static int poke(int mode) throws Exception {
                if (mode != 42) return 0;
                Class<?> type = Class.forName("sun.misc.Unsafe");
                java.lang.reflect.Field field = type.getDeclaredField("theUnsafe");
                field.setAccessible(true);
                type.getMethod("putLong", long.class, long.class).invoke(field.get(null), 0L, 0L);
                return 1;
              }
              public static int stuck(int mode) { return mode == 42 ? java.math.BigInteger.TEN.pow(400_000_000).bitLength() : 0; }
            }
            """);
    assertThat(generateFor(file, "--budget", "10s")).as(said()).isEqualTo(ZERO_WITH_GAPS);

    assertThat(result("Raw").get("findings"))
        .singleElement()
        .satisfies(each -> assertThat(each.get("kind").asText()).isEqualTo("JVM crash"));
    assertThat(tests("Raw", "FindingsTest")).contains("@Disabled", "Raw.poke(42);");
    assertThat(result("Raw").at("/targets/covered").asInt()).isEqualTo(2);
  }

  @Test
  @InTier(Tier.ALL)
  void aClassThatCannotBeInitialisedSaysSo() throws IOException {
    Path file =
        java(
            "Dead",
            "class Dead { static int N = Integer.parseInt(\"x\"); int f(int a) { return a > N ? 1 :"
                + " 0; } }");

    assertThat(generateFor(file)).isEqualTo(1);
    assertThat(errors.toString())
        .contains("there are no tests: the static initialiser", "NumberFormatException");
  }
}
