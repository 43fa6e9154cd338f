package org.farkas.app.project.callees;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class DefinitionIndexTest {
  private static DefinitionIndex index(Path root) throws IOException {
    Files.writeString(
        root.resolve("a.c"),
        "extern int depth; static int hidden(void) { return 0; } int step(int n) { return n; }");
    Files.writeString(root.resolve("b.c"), "int width = 1, depth; int step(int n);");
    Files.writeString(
        root.resolve("c.cpp"),
        "namespace n { int Tank::fill(int n) { return n; } int level = make(); }");
    return new DefinitionIndex(
        root,
        Stream.of("b.c", "a.c", "c.cpp")
            .map(name -> new ModuleSource(name, Path.of(name), List.of()))
            .toList());
  }

  @Test
  void aBodyComesBeforeAPrototype(@TempDir Path root) throws IOException {
    DefinitionIndex index = index(root);
    assertThat(index.candidates("step")).map(ModuleSource::name).containsExactly("a.c", "b.c");
    assertThat(index.candidates("depth")).map(ModuleSource::name).containsExactly("b.c");
    assertThat(index.hasFunction("hidden")).isFalse();
  }

  @Test
  void onlyCppSeesTheFilesOfBothLanguages(@TempDir Path root) throws IOException {
    DefinitionIndex index = index(root);
    assertThat(index.candidates("fill")).isEmpty();
    assertThat(index.candidatesForCpp("_ZN1n4Tank4fillEi"))
        .map(ModuleSource::name)
        .containsExactly("c.cpp");
    assertThat(index.candidatesForCpp("width")).map(ModuleSource::name).containsExactly("b.c");
    assertThat(index.candidatesForCpp("make")).isEmpty();
  }
}
