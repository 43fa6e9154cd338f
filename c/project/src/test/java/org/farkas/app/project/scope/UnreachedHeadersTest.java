package org.farkas.app.project.scope;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.farkas.frontend.scan.HeaderText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which headers are in scope though no module includes them. */
class UnreachedHeadersTest {
  private static final String BODY = "static inline int f(void) { return 1; }\n";

  @TempDir Path root;

  private Path file(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
    return Path.of(path);
  }

  @Test
  void headersOfCodeThatTheBuildSwitchesOffAreLeftOut() throws IOException {
    Path module =
        file("src/a.c", "#include \"util.h\"\n#ifdef _WIN32\n#include \"win.h\"\n#endif\n");
    Path included = file("src/util.h", BODY);
    file("src/win.h", BODY + "#include \"../include/win_more.h\"\n");
    file("include/win_more.h", BODY);
    file("tests/main.c", "");
    file("tests/support/check.h", BODY);
    file("build/CMakeCache.txt", "");
    file("build/generated.h", BODY);
    file("example.c", "");
    file("include/api.h", "int f(void);\n");
    file("include/excluded.h", BODY);
    Path namesake = file("include/util.h", BODY);

    assertThat(
            new UnreachedHeaders(
                    root,
                    root.resolve("out"),
                    root,
                    Set.of(module),
                    each -> !each.endsWith("excluded.h"))
                .besides(Set.of(module, included)))
        .containsExactly(namesake);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "struct s *get(void)\n{ return 0; }",
        "struct A { int f() const & noexcept { return 1; } };",
        "struct A { A() : n{1} {} int n; };",
        "template <class T> auto f(T x) -> std::vector<T> { return {}; }",
        "void f() __attribute__((section(\"a\"), aligned(4))) {}",
        "char quote = '\"'; auto f = [](int) { return \"\"; };"
      })
  void theseDefineFunctions(String text) {
    assertThat(new HeaderText(text).hasFunctionBody()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "int f(void);\nstruct s { int (*g)(int); };",
        "/* if (x) {\n */ // f() {\nconst char *s = \"f() {\";",
        "#define EACH(i) \\\n for (;;) { }\n",
        "struct __attribute__((packed, aligned(4))) { int a; } s; struct alignas(8) { int b; } t;",
        "typedef struct ALIGNED(8) { int a; } s; s one = (s){1};",
        "DECLARE(x)\nnamespace n { enum e { A = (1) }; }"
      })
  void theseDoNot(String text) {
    assertThat(new HeaderText(text).hasFunctionBody()).isFalse();
  }
}
