package org.farkas.app.project.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.job.project.FileFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectSourcesTest {
  @TempDir Path folder;
  private final List<String> notes = new ArrayList<>();

  private Path file(String path, String text) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /** The last word of each command is its file. */
  private Path database(String path, String... commands) throws IOException {
    List<String> entries = new ArrayList<>();
    for (String command : commands) {
      entries.add(
          "{\"directory\": \".\", \"file\": \"%s\", \"command\": \"%s\"}"
              .formatted(command.substring(command.lastIndexOf(' ') + 1), command));
    }
    return file(path, entries.toString());
  }

  private ProjectSources read(Path given, String... excludes) {
    Path database = Files.isDirectory(given) ? given.resolve(CompilationDatabase.FILE_NAME) : given;
    return ProjectSources.of(
        given,
        CompilationDatabase.read(database, _ -> Optional.of(BuildTarget.UNKNOWN)),
        new FileFilter(List.of(), List.of(excludes)),
        notes::add);
  }

  private static List<String> described(ProjectSources sources) {
    return sources.files().stream().map(each -> each.file() + " " + each.flags()).toList();
  }

  @Test
  void theFilesOfAUnityBuildGetItsFlags() throws IOException {
    Path first = file("a.c", "");
    file("b.c", "");
    file(
        "build/CMakeFiles/p.dir/Unity/unity_0_c.c",
        "/* generated */\n#include \"" + first + "\"\n");
    file("build/q.p/q-unity0.c", "#include<../b.c>\n");
    Path database =
        database(
            "build/commands.JSON",
            "cc -DP -c CMakeFiles/p.dir/Unity/unity_0_c.c",
            "cc -DQ -c q.p/q-unity0.c");
    assertThat(described(read(database))).containsExactly("a.c [-DP]", "b.c [-DQ]");
  }

  @Test
  void aPrecompiledHeaderIsTracedToItsText() throws IOException {
    file("a.c", "");
    file("pch/all.h", "");
    Path database =
        database(
            "compile_commands.json",
            "cc -Ip -include all.h -c a.c",
            "cc -x c-header -o p/all.h.gch -c pch/all.h");
    assertThat(described(read(database))).containsExactly("a.c [-Ip, -include, pch/all.h]");
  }

  @Test
  void filesOutsideTheProjectMoveItsRootOnlyIfTheyAreChosen() throws IOException {
    file("app/one.c", "");
    file("sdk/kernel.c", "");
    database("app/compile_commands.json", "cc -c one.c", "cc -c ../sdk/kernel.c");

    assertThat(described(read(folder.resolve("app"))))
        .containsExactly("app/one.c []", "sdk/kernel.c []");
    assertThat(notes.getLast()).contains("--exclude ..");
    assertThat(read(folder.resolve("app"), "..").chosen(new FileFilter(List.of(), List.of(".."))))
        .extracting(ModuleSource::file)
        .containsExactly(Path.of("one.c"));
  }

  @Test
  void aCommandIsReadOnlyWhenItsFileNeedsIt() throws IOException {
    List<ModuleSource> files =
        read(database("compile_commands.json", "cc -DA -c a.c", "cc @gone.rsp -c b.c")).files();
    assertThat(files.getFirst().flags()).containsExactly("-DA");
    assertThatThrownBy(() -> files.getLast().flags().size()).hasMessageContaining("@gone.rsp");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "[", "[null]", "[1]", "[] []", "[{\"file\": \"a.c\"}]"})
  void whatIsNoDatabaseIsRefused(String text) throws IOException {
    Path database = file("compile_commands.json", text);
    assertThatThrownBy(() -> read(database)).hasMessageContaining("invalid compilation database");
  }
}
