package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Inputs and habits that applications have more often than libraries. */
@InTier(Tier.GATE)
class ApplicationCodeTest extends SuiteFixture {
  @Test
  void anXmlNodeComesFromText() throws IOException {
    unit(
        """
        import org.w3c.dom.*;
        public class Unit {
          static int berths(Node harbour) {
            return ((Element) harbour).hasAttribute("tidal") ? 2 : 5;
          }
        }
        """);
    Suite suite = generated(TestPlatform.of(classPath));

    assertThat(covered(suite)).isEqualTo(2);
    assertThat(text(suite)).contains("tidal='", ".getDocumentElement()");
  }

  @Test
  void aMapHasTheKeysThatTheCodeLooksUp() throws IOException {
    unit(
        """
        public class Unit {
          static String url(java.util.Map<String, Object> it, boolean secure) {
            String rest = String.join("/", ((String) it.get("user")).trim(), ((String) it.get("host")).trim(),
                ((String) it.get("port")).trim(), ((String) it.get("folder")).trim(), ((String) it.get("file")).trim());
            return secure ? "sftp:" + rest : rest;
          }
        }
        """);

    assertThat(covered(generated(TestPlatform.of(classPath)))).isEqualTo(2);
  }

  @Test
  void anObjectComesFromASeededFactoryRatherThanARandomOne() throws IOException {
    unit(
        """
        import java.util.Random;
        public class Unit {
          static String prize(Lot lot) { return lot.wins ? "cake" : "none"; }
        }
        final class Lot {
          final boolean wins;
          private Lot(boolean wins) { this.wins = wins; }
          static Lot random() { return random(new Random()); }
          static Lot random(Random source) { return new Lot(source.nextInt(3) == 0); }
        }
        """);

    assertThat(covered(generated(TestPlatform.of(classPath)))).isEqualTo(2);
  }

  @Test
  void aThreadEndsWithTheTestThatStartsIt() throws IOException {
    unit(
        """
        public class Unit {
          static Thread last;
          static boolean watch() {
            boolean alone = last == null || !last.isAlive();
            last = new Thread(() -> {
              while (true) {
                try { Thread.currentThread().join(); } catch (InterruptedException e) { continue; }
              }
            });
            last.setDaemon(true);
            last.start();
            return alone;
          }
        }
        """);
    Suite suite =
        tried(
            """
            import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.api.Test;
            class UnitTest {
              @Test void one() { assertTrue(Unit.watch()); }
              @Test void other() { assertTrue(Unit.watch()); }
            }
            """,
            TestPlatform.of(classPath));

    assertThat(failed(suite)).isEmpty();
  }
}
