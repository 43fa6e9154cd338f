package org.farkas.jvm.classes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredSourcesTest {
  @TempDir Path module;

  @Test
  void whatComesFromIgnoredSourcesIsNoInput() throws IOException {
    Tools.require("git");
    Files.writeString(module.resolve(".gitignore"), "target/\nprivate.txt\nLocalTest.java\n");
    for (String name :
        List.of(
            "src/test/java/p/LocalTest.java",
            "src/test/java/p/SharedTest.java",
            "src/test/resources/p/private.txt",
            "src/test/resources/p/sample.txt",
            "target/test-classes/p/private.txt",
            "target/test-classes/p/sample.txt")) {
      Files.createDirectories(module.resolve(name).getParent());
      Files.writeString(module.resolve(name), name);
    }
    Path built = module.resolve("target/test-classes");

    try (ClassPath classPath = new ClassPath(List.of(built))) {
      assertThat(classPath.testResources()).containsExactly("p/sample.txt");
      assertThat(List.of("p.LocalTest", "p.LocalTest$Inner", "p.SharedTest"))
          .filteredOn(classPath.ignoredSourcesOf(built)::hasClass)
          .containsExactly("p.LocalTest", "p.LocalTest$Inner");
    }
  }
}
