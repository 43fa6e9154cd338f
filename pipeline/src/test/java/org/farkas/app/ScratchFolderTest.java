package org.farkas.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchFolderTest {
  @TempDir Path parent;

  /** Holds a scratch folder until its standard input ends. */
  public static final class Holder {
    private Holder() {}

    public static void main(String[] arguments) throws IOException {
      try (ScratchFolder folder = ScratchFolder.createIn(Path.of(arguments[0]))) {
        Files.createDirectories(folder.path().resolve("build/deep"));
        System.out.println(folder.path());
        System.in.transferTo(OutputStream.nullOutputStream());
      }
    }
  }

  @Test
  @InTier(Tier.GATE)
  void theFolderOfAnotherRunIsDeletedOnlyAfterThatRunWasKilled() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Process run =
        new ProcessBuilder(java, "-cp", classes, Holder.class.getName(), parent.toString()).start();
    try {
      Path folder = Path.of(run.inputReader(StandardCharsets.UTF_8).readLine());
      ScratchFolder.createIn(parent).close();
      assertThat(folder.resolve("build/deep")).exists();
      run.toHandle().destroyForcibly();
      run.waitFor();
      assertThat(folder).exists();
      ScratchFolder.createIn(parent).close();
      assertThat(parent).isEmptyDirectory();
    } finally {
      run.destroyForcibly();
    }
  }

  @Test
  void otherFoldersStay() throws IOException {
    Path checkout = Files.createDirectory(parent.resolve("farkas2"));
    Path elsewhere = Files.createDirectory(parent.resolve("elsewhere"));
    Path lock = Files.createFile(elsewhere.resolve("farkas.lock"));
    Path link = Files.createSymbolicLink(parent.resolve("farkas3"), elsewhere);
    try (ScratchFolder open = ScratchFolder.createIn(parent)) {
      ScratchFolder.createIn(parent).close();
      assertThat(List.of(checkout, lock, link, open.path())).allMatch(Files::exists);
    }
  }
}
