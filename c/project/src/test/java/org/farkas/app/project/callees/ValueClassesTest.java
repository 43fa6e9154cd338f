package org.farkas.app.project.callees;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.source.cpp.IncludedSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files a module includes for its value classes. */
class ValueClassesTest {
  private static final String AGE = "int T::age() const { return n; }";
  @TempDir Path root;
  private final List<String> refusals = new ArrayList<>();

  /** For a class with further members and definitions, and a module that uses it. */
  private List<IncludedSource> included(
      String members, String definitions, String module, String... flags) throws IOException {
    Files.writeString(
        root.resolve("t.h"),
        "#pragma once\nint port(int); int half(int);\nstruct T { T(int); int age() const; int n; %s };"
            .formatted(members));
    List<ModuleSource> files =
        List.of(
            source("a", module + "\nint f(T &t) { return t.age(); }"),
            source("t", "T::T(int x) : n(x) {}\n" + definitions, flags),
            source("half", "int half(int x) { return x / 2; }"));
    try (ProjectCode code = new ProjectCode(root, files, 1)) {
      return new ValueClasses(code)
          .of(files.getFirst(), Set.of(Path.of("a.cpp")), refusals::add)
          .included();
    }
  }

  private ModuleSource source(String name, String text, String... flags) throws IOException {
    Files.writeString(root.resolve(name + ".cpp"), "#include \"t.h\"\n" + text);
    return new ModuleSource(name, Path.of(name + ".cpp"), List.of(flags));
  }

  @Test
  void anAccessorBringsItsHelpers() throws IOException {
    assertThat(included("", "int T::age() const { return half(n); }", ""))
        .extracting(IncludedSource::path)
        .containsExactly("t.cpp", "half.cpp");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqrt(n) + pow(n, 2) + hypot(n, 1) + atan2(n, 1)", "log_line(n)"})
  void anAccessorMayUseMathematicsAndLog(String result) throws IOException {
    assertThat(
            included(
                "",
                "#include <math.h>\nint log_line(int);\nint T::age() const { return %s; }"
                    .formatted(result),
                ""))
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"char *name;", "const T *origin;", "T *part; T(const T &other) : n(other.n) {}"})
  void aValueMayHaveBuffersAndParts(String member) throws IOException {
    assertThat(included(member, AGE, "")).hasSize(1);
  }

  @Test
  void aCommandDoesNotMakeTheAccessorsStubs() throws IOException {
    assertThat(
            included(
                "void send();", AGE + "void T::send() { port(n); }", "void g(T t) { t.send(); }"))
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "virtual void run() {}",
        "T(const T &) = delete;",
        "static T &instance();",
        "int &shared = n;",
        "T *next;"
      })
  void aClassWithAnIdentityStaysAStub(String member) throws IOException {
    assertThat(included(member, AGE, "")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"port(n)", "*(volatile int *)64", "getchar()"})
  void aDriverStaysAStub(String result) throws IOException {
    assertThat(
            included(
                "", "#include <stdio.h>\nint T::age() const { return %s; }".formatted(result), ""))
        .isEmpty();
  }

  @Test
  void localNamesAndMacrosAreKeptApart() throws IOException {
    assertThat(
            included(
                "",
                "#ifndef STEP\nstatic int scale(long) { return 1; }\n#endif\n" + AGE,
                "#define STEP 2\nstatic int scale(int) { return 2; }"))
        .containsExactly(new IncludedSource("t.cpp", List.of("scale"), List.of("STEP")));
  }

  @Test
  void anOverloadOfTheModuleMustNotCaptureACall() throws IOException {
    assertThat(
            included(
                "",
                "int T::age() const { return half(1L); }",
                "static int half(long) { return 9; }"))
        .noneMatch(it -> it.path().equals("t.cpp"));
    assertThat(refusals).contains("'half' could change its meaning in t.cpp");
  }

  @Test
  void aFileThatDependsOnItsOwnFlagsIsRefused() throws IOException {
    assertThat(included("", AGE, "", "-DWIDE")).hasSize(1);
    assertThat(included("", "#ifdef WIDE\n#endif\n" + AGE, "", "-DWIDE")).isEmpty();
  }
}
