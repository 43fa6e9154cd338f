package org.farkas.app.project.library;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class MainDeclarationTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          int main(void) {}                                       | int main()
          auto main() noexcept -> int {}                          | int main() noexcept
          int main(int, char **const words) try {} catch (...) {} | int main(int, char **)
          int main(int n, TCHAR const *const words[]) {}          | int main(int, const char *const *)
          int main(int n __attribute__((a, b)), char **, char **) | int main(int, char **, char **)
          struct A { int main(long); }; int A::main(long) {} int main() {} | int main()
          """)
  void itHasTheTypesOfTheDefinition(String text, String declaration) {
    assertThat(MainDeclaration.of(text))
        .contains(declaration + " __asm__(\"farkas_other_main\");\n");
  }

  @Test
  void aFunctionInANamespaceIsNoProgram() {
    assertThat(MainDeclaration.of("namespace tool { int main(int count) { return count; } }"))
        .isEmpty();
  }
}
