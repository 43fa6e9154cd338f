package org.farkas.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnedFilesTest {
  private static final byte[] NEW = "new".getBytes(UTF_8);

  @TempDir Path base;

  private OwnedFiles out() {
    return OwnedFiles.in(base.resolve("out"), OwnedFiles.Evidence.NONE);
  }

  private Path usersFile(String path) throws IOException {
    Files.createDirectories(base.resolve(path).getParent());
    return Files.writeString(base.resolve(path), "mine");
  }

  private void assertRefused(OwnedFiles files, String path) {
    assertThatThrownBy(() -> files.write(path, NEW)).hasMessageContaining("did not write it");
  }

  @Test
  void aFileOfTheUserIsNeitherOverwrittenNorDeletedNorMoved() throws IOException {
    out().write("a/own", NEW);
    Path mine = usersFile("out/a/mine");

    assertRefused(out(), "a/mine");
    out().rename("a", "b");
    out().delete("a/mine");
    out().deleteBelow("", _ -> false);

    assertThat(mine).hasContent("mine");
    assertThat(base.resolve("out/a/own")).doesNotExist();
  }

  @Test
  void aFileWithTheSameContentsStaysTheUsers() throws IOException {
    Path mine = usersFile("out/mine");
    out().write("mine", "mine".getBytes(UTF_8));
    out().delete("mine");
    assertThat(mine).exists();
  }

  @Test
  void theNameOfADeletedFileIsFreeForTheUser() throws IOException {
    out().write("a", NEW);
    out().delete("a");
    usersFile("out/a");
    assertRefused(out(), "a");
  }

  @Test
  void aFileThatAnInterruptedRunHasBegunIsKnown() throws IOException {
    Files.writeString(out().reserve("log"), "half");
    out().write("log", NEW);
    assertThat(base.resolve("out/log")).hasContent("new");
  }

  @Test
  void renamedFilesStayKnown() throws IOException {
    out().write("a/own", NEW);
    out().rename("a", "b");
    assertThat(base.resolve("out/b/own")).exists();
    out().deleteBelow("b", _ -> false);
    assertThat(base.resolve("out/b/own")).doesNotExist();
  }

  @Test
  void aLinkInPlaceOfAFileOrFolderProtectsItsTarget() throws IOException {
    out().write("a/index", NEW);
    out().write("b", NEW);
    Path mine = usersFile("site/index");
    Files.move(base.resolve("out/a"), base.resolve("old"));
    Files.createSymbolicLink(base.resolve("out/a"), base.resolve("site"));
    Files.delete(base.resolve("out/b"));
    Files.createSymbolicLink(base.resolve("out/b"), mine);

    assertRefused(out(), "a/index");
    assertRefused(out(), "b");
    out().deleteBelow("a", _ -> false);
    out().deleteBelow("", _ -> false);

    assertThat(base.resolve("out/a/index")).hasContent("mine");
    assertThat(base.resolve("out/b")).isSymbolicLink();
  }

  @Test
  void aStoredPathCannotLeadOutOfTheFolder() throws IOException {
    Path mine = usersFile("source.c");
    OwnedFiles trusting = OwnedFiles.in(Files.createDirectory(base.resolve("out")), _ -> true);
    trusting.delete("../source.c");
    trusting.delete(mine.toString());
    assertThat(mine).exists();
  }

  @Test
  void aTemporaryFolderDoesNotOwnWhatItLinksTo() throws IOException {
    Path mine = usersFile("site/index");
    usersFile("out/copy");
    Files.createSymbolicLink(base.resolve("out/site"), mine.getParent());
    OwnedFiles.addTemporaryFolder(base.resolve("out"));
    try {
      out().write("copy", NEW);
      assertRefused(out(), "site/index");
    } finally {
      OwnedFiles.removeTemporaryFolder(base.resolve("out"));
    }
  }

  @Test
  void onlyTheAdoptedFilesAreTakenOver() throws IOException {
    OwnedFiles files = OwnedFiles.in(base.resolve("out"), OwnedFiles.Evidence.NONE);
    Path earlier = usersFile("out/earlier");
    files.adopt(List.of("earlier"));
    files.write("first", NEW);
    usersFile("out/later");

    files.write("earlier", NEW);
    assertThat(earlier).hasContent("new");
    assertRefused(files, "later");
  }
}
