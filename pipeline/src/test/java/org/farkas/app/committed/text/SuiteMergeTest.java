package org.farkas.app.committed.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SuiteMergeTest {
  private static final String ITEM = "static void show_item(void) { put(1); }\n";
  private static final String LIST = "static void show_list(void) { put(2); }\n";
  private static final String BOTH = "static void call_both(void) { show_item(); show_list(); }\n";

  private static SuiteText suite(String helpers, String test, String statements) {
    String text =
        """
        %1$sstatic void %2$s(void) { %3$s }
        static const struct farkas_test farkas_tests[] = {
            FARKAS_TEST(%2$s),
        };
        """
            .formatted(helpers, test, statements);
    return new SuiteText(Map.of("test_a.c", text));
  }

  @Test
  void aNewHelperFollowsAllThatItUses() {
    SuiteText old = suite(LIST + ITEM, "test_old", "show_item(); show_list();");
    SuiteText fresh = suite(ITEM + LIST + BOTH, "test_new", "call_both();");

    SuiteText merged =
        SuiteMerge.of(
            old,
            fresh,
            new SuiteMerge.Request(
                Set.of("test_new"), Set.of(), Map.of(), Set.of(), SuiteMerge.Support.UPDATE));

    assertThat(merged.texts().get("test_a.c"))
        .containsSubsequence(LIST.strip(), ITEM.strip(), BOTH.strip());
  }
}
