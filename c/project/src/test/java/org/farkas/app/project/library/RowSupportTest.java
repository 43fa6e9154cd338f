package org.farkas.app.project.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.junit.jupiter.api.Test;

class RowSupportTest {
  private final SuiteText suite =
      new SuiteText(
          Map.of(
              "test_jar.c",
              """
              static void show_jar(jar *it) { show_int(jar_weight(it)); }
              static void show_lid(lid *it) { show_int(lid_size(it)); }
              static void call_mine(void) { }
              #define WITH_JAR(...) SHOW_CHANGE(show_jar(jar), __VA_ARGS__)
              static void call_open(void) { WITH_JAR(show_lid(jar_open(jar))); }
              static void test_open(void) { ROW(call_open(), "1"); }
              static void test_put(void) { ROW(WITH_JAR(jar_put(jar)), "2"); }
              int main(void) {
                test_open();
                test_put();
              }
              """));

  private Piece piece(String name) {
    return suite.support().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  @Test
  void aViewBelongsToTheTestsThatReachItThroughBodiesAndFixtures() {
    assertThat(RowSupport.testsOf(suite, piece("show_jar")))
        .containsExactly("test_open", "test_put");
    assertThat(RowSupport.testsOf(suite, piece("show_lid"))).containsExactly("test_open");
  }

  @Test
  void aTestTakesAlongTheCodeThatOnlyItHasUsed() {
    assertThat(RowSupport.without(suite, Set.of("test_open")).support().map(Piece::name))
        .containsExactly("show_jar", "call_mine", "WITH_JAR", "main");
  }
}
