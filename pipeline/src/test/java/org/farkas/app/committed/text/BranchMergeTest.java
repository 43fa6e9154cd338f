package org.farkas.app.committed.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BranchMergeTest {
  private static final String BASE =
      "import a.A;\n\nclass T {\n  @Test\n  void one() {\n    f(1);\n  }\n}\n";

  private static String with(String text, String name) {
    return text.replace("\nclass", "import a." + name + ";\n\nclass")
        .replace("\n}", "\n\n  @Test\n  void " + name + "() {}\n}");
  }

  @Test
  void additionsAtOnePlaceFollowEachOther() {
    assertThat(BranchMerge.of("T.java", BASE, with(BASE, "B"), with(BASE.replace("1", "2"), "C")))
        .hasValue(with(with(BASE.replace("1", "2"), "B"), "C"));
  }

  @Test
  void aTestThatBothSidesChangeIsAConflict() {
    String edited = BASE.replace("1", "2");
    String deleted = "import a.A;\n\nclass T {\n}\n";
    assertThat(BranchMerge.of("T.java", BASE, edited, BASE.replace("1", "3"))).isEmpty();
    assertThat(BranchMerge.of("T.java", BASE, edited, deleted)).isEmpty();
    assertThat(BranchMerge.of("T.java", BASE, deleted, edited)).isEmpty();
    assertThat(BranchMerge.of("T.java", BASE, deleted, BASE)).hasValue(deleted);
  }
}
