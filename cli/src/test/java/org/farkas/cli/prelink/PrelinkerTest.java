package org.farkas.cli.prelink;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrelinkerTest {
  @TempDir Path folder;
  private Path file;

  @BeforeEach
  void linkTwice() throws IOException {
    file =
        Files.createDirectories(folder.resolve("org/farkas/cli/prelink"))
            .resolve("CallSites.class");
    try (InputStream in = CallSites.class.getResourceAsStream("CallSites.class")) {
      Files.copy(in, file);
    }
    Prelinker.main(new String[] {folder.toString(), folder.toString()});
  }

  @Test
  void linkedCodeGivesTheResultsOfTheJdk() throws IOException, ReflectiveOperationException {
    assertThat(ClassFile.of().parse(file).methods())
        .filteredOn(
            it ->
                it.code()
                    .orElseThrow()
                    .elementStream()
                    .anyMatch(InvokeDynamicInstruction.class::isInstance))
        .extracting(it -> it.methodName().stringValue())
        .containsExactly("toString");
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      assertThat(loader.loadClass(CallSites.class.getName()).getMethod("results").invoke(null))
          .isEqualTo(CallSites.results());
    }
  }

  @Test
  void theLambdasOfADeletedClassAreDeleted() throws IOException {
    Files.delete(file);
    assertThat(file.getParent()).isNotEmptyDirectory();

    Prelinker.main(new String[] {folder.toString()});

    assertThat(file.getParent()).isEmptyDirectory();
  }
}
