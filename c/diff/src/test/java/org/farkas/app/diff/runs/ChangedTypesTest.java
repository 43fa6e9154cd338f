package org.farkas.app.diff.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.farkas.frontend.clang.Load;
import org.farkas.source.FunctionInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangedTypesTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          int                  | unsigned             | true  | true
          int                  | float                | false | true
          enum { A, B }        | enum { A, B, C }     | true  | false
          enum { A, B }        | enum { B, A }        | true  | true
          struct { int a; }    | struct { int a, b; } | true  | false
          struct { int a, b; } | struct { int b, a; } | true  | true
          """)
  void aPointeeThatChanges(String before, String after, boolean callable, boolean reinterprets) {
    ChangedTypes types = new ChangedTypes();

    assertThat(types.add(taking(before), taking(after))).isEqualTo(callable);
    assertThat(types.reinterprets()).isEqualTo(reinterprets);
  }

  private FunctionInfo taking(String type) {
    return Load.model(folder, "typedef " + type + " T; void f(T *p) {}")
        .function("f")
        .orElseThrow();
  }
}
