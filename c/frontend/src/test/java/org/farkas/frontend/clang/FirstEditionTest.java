package org.farkas.frontend.clang;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored C++ tests of commit 4939df9d need the parameters, calls and stubs of that version. */
class FirstEditionTest {
  @TempDir Path folder;

  @Test
  void entriesAndStubsKeepTheirMeaning() throws IOException {
    Program program =
        ClangFrontEnd.load(
            NativeBuild.resource(folder, "first_edition.cpp"),
            List.of(),
            List.of(),
            MarkRequest.NONE,
            EntryRequest.DIRECT.with(CppOptions.FIRST_EDITION),
            folder);

    List<String> lines =
        program.source().functions().stream()
            .filter(each -> program.module().functions().containsKey(each.name()))
            .map(FirstEditionTest::line)
            .toList();
    assertThat(lines)
        .containsAll(Files.readAllLines(NativeBuild.resource(folder, "first_edition.txt")));
  }

  private static String line(FunctionInfo function) {
    return "%s %s %s"
        .formatted(
            function.name(),
            function.cpp().flatMap(CppFunction::entry).map(it -> it.planHash()).orElse("stub"),
            function.parameters().stream().map(FunctionInfo.Parameter::name).toList());
  }
}
