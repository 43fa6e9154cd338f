package org.farkas.app.committed.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SuiteMergeTest {
  private static final String ITEM = "static void show_item(void) { put(1); }\n";
  private static final String LIST = "static void show_list(void) { put(2); }\n";
  private static final String BOTH = "static void call_both(void) { show_item(); show_list(); }\n";

  private static SuiteText suite(String text) {
    return new SuiteText(Map.of("test_a.c", text));
  }

  @Test
  void aNewHelperFollowsAllThatItUses() {
    SuiteText old =
        suite(LIST + ITEM + "static void test_old(void) { show_item(); show_list(); }\n");
    SuiteText fresh = suite(ITEM + LIST + BOTH + "static void test_new(void) { call_both(); }\n");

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
