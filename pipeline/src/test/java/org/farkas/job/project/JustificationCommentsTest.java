package org.farkas.job.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.farkas.base.SourceSpan;
import org.farkas.report.ModuleReport.Gap;
import org.farkas.report.ModuleReport.GapKind;
import org.farkas.report.Untested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JustificationCommentsTest {
  private static final String C =
      """
      // farkas: justify: only the target
      //   runs this
      struct ring *start(void)
      {
        const char *s = "/* farkas: justify: no comment */ }";
        if (s[0] == '"') return 0; /* farkas: justify true: at the line */
        /*
         * farkas: justify `b > 1` false reviewed=00ff00ff: two
         * lines
         */
        if (a &&
            b > 1)
          return c ? 0 : 1;
      #ifdef A
        if (a) {
      #else
        if (b) {
      #endif
        }
      }
      int next(int a) { // farkas: justify: in the head
        return a;
      }
      """;

  @TempDir Path folder;
  private final List<String> warnings = new ArrayList<>();

  private JustifiedCode code(String name, byte[] text) throws IOException {
    Files.write(folder.resolve(name), text);
    return new JustifiedCode(folder, List.of(), List.of(Untested.ofFile(name, "")));
  }

  private List<String> read(String name, String text) throws IOException {
    return code(name, text.getBytes(StandardCharsets.UTF_8)).comments(warnings::add).stream()
        .map(
            each ->
                String.join(
                    "|",
                    each.subject(),
                    each.text().orElse(""),
                    each.outcome().orElse(""),
                    each.reviewed().orElse(""),
                    each.reason()))
        .toList();
  }

  private String hash(String text) throws IOException {
    JustifiedCode code = code("a.c", text.getBytes(StandardCharsets.UTF_8));
    return code.hash(code.comments(warnings::add).get(1), List.of());
  }

  @Test
  void aCommentAppliesToItsLineTheNextOrAFunctionHoweverTheFileIsSaved() throws IOException {
    for (UnaryOperator<String> saved :
        List.<UnaryOperator<String>>of(
            text -> text,
            text -> "\uFEFF" + text.replace("\n", "\r\n"),
            text ->
                text.replace("\n", " \t\n")
                    .replace("  ", "\t")
                    .replace(": justify t", ":\tjustify\tt"),
            text -> text.replace("// farkas: ", "// farkas:\u00a0").strip())) {
      assertThat(read("a.c", saved.apply(C)))
          .containsExactly(
              "lines 3 to 20||||only the target runs this",
              "line 6||true||at the line",
              "lines 11 to 12|b > 1|false|00ff00ff|two lines",
              "lines 21 to 23||||in the head");
      assertThat(hash(saved.apply(C))).isEqualTo(hash(C));
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  void onlyTheTokensOfItsFunctionChangeTheHash() throws IOException {
    assertThat(
            hash("int x;\n" + C.replace("return a;", "return 0;").replace("c ? 0", "c/* ! */?\n0")))
        .isEqualTo(hash(C));
    assertThat(hash(C.replace("c ? 0", "c ? 2"))).isNotEqualTo(hash(C));
    assertThat(hash(C.replace("no comment", "no  comment"))).isNotEqualTo(hash(C));
  }

  @Test
  void methodsAreFoundInClassesAndNamespaces() throws IOException {
    assertThat(
            read(
                "a.cpp",
                """
                namespace app { extern "C" {
                template <class T> class API(1) Ring : public Base<T> {
                 public:
                  // farkas: justify: constructor
                  Ring() : size{1'000}, text(R"x(" // farkas: justify: raw )x") {
                  }
                  // farkas: justify: template
                  template <class U>
                  auto get(U u = {}) const -> int { return [&] { return 1; }();
                  }
                };
                }}
                """))
        .containsExactly("lines 5 to 6||||constructor", "lines 8 to 10||||template");
    assertThat(
            read(
                "A.java",
                """
                @Uses({String.class}) record A(int x) {
                  /**
                   * farkas: justify raises: method
                   * @param o anything
                   */
                  @SuppressWarnings({"a", "b"})
                  void record(Object o) throws Exception {
                    String s = \"""
                      // farkas: justify: text } \""";
                  }
                }
                """))
        .containsExactly("lines 6 to 10||raises||method");
  }

  @Test
  void malformedOnesGiveWarnings() throws IOException {
    assertThat(
            read(
                "a.c",
                """
                /* Farkas: a tool. Tested with farkas, just once. */
                /* farkas: justify: */
                /* farkas: justify because it is so */
                /* farkas: justfy: typing */
                /* farkas justify: no colon */
                /* NOLINT farkas: justify: after another marker */
                // if (a) return; // farkas: justify: in commented-out code
                // FARKAS_JUSTIFY: as a macro
                """))
        .isEmpty();
    assertThat(warnings)
        .map(each -> each.replaceFirst(": warning.*", ""))
        .containsExactly("a.c:2", "a.c:3", "a.c:4", "a.c:5", "a.c:6", "a.c:7", "a.c:8");
  }

  @Test
  void aReasonMayBeInLatin1() throws IOException {
    byte[] text =
        "int x; // farkas: justify: \u00dcberlauf\u0085".getBytes(StandardCharsets.ISO_8859_1);
    assertThat(code("a.c", text).comments(warnings::add).getFirst().reason())
        .isEqualTo("\u00dcberlauf\u0085");
  }

  @Test
  void theMarkerMayBeATagOrSpanTwoLines() throws IOException {
    assertThat(read("a.c", "// @farkas: justify: tag\nint a;\n// farkas:\n// justify: two\nint b;"))
        .containsExactly("line 2||||tag", "line 5||||two");
    assertThat(warnings).isEmpty();
  }

  @Test
  void oneThatRemovedCodeLeftBehindGivesAWarningAndJustifiesNothing() throws IOException {
    assertThat(
            read(
                "a.c",
                """
                // farkas: justify: deleted

                int one(void) { return 1; }
                // farkas: justify: commented out
                // int removed(void) { return 0; }
                int two(void) { return 2; }
                /* farkas: justify: documented */
                /** Call it as three(); */
                int three(void) { return 3; }
                """))
        .containsExactly("line 9||||documented");
    assertThat(warnings)
        .map(each -> each.replaceFirst(": warning.*directly before its code.*", ""))
        .containsExactly("a.c:1", "a.c:4");
  }

  /** The outcomes of some texts in line 2 that the only comment of a function's body matches. */
  private List<String> justified(String body, String... texts) throws IOException {
    byte[] source = ("void f(void) {\n" + body + "\n}").getBytes(StandardCharsets.UTF_8);
    Justification comment = code("a.c", source).comments(warnings::add).getFirst();
    List<String> matched = new ArrayList<>();
    for (String text : texts) {
      for (String outcome : List.of("true", "false", "taken")) {
        SourceSpan where = new SourceSpan("a.c", 2, 1);
        if (comment.matches(
            new Gap(
                "", "f", where, text, outcome, List.of(), GapKind.OPEN, "", false, false, ""))) {
          matched.add(text + " " + outcome);
        }
      }
    }
    return matched;
  }

  @Test
  void oneAtTheStartOfABlockJustifiesTheOutcomesThatLeadThere() throws IOException {
    String comment = "\n// farkas: justify: why\n";

    assertThat(justified("if (!hook) {" + comment + "return; }", "hook", "!hook"))
        .containsExactly("hook false", "!hook true");
    assertThat(justified("if (a && !(b || !c))" + comment + "return;", "a", "b", "c"))
        .containsExactly("a true", "b false", "c true");
    assertThat(justified("if (a < 1) { if (b) g(); } else {" + comment + "g(); }", "a < 1", "b"))
        .containsExactly("a < 1 false");
    assertThat(justified("while (a)\ng(); // farkas: justify: why", "a")).containsExactly("a true");
    assertThat(
            justified("switch (a) { case 1: g(); case 2:" + comment + "g(); }", "case 1", "case 2"))
        .containsExactly("case 2 taken");
    assertThat(justified("if ((a && b) || (!a && g(c && d))) {" + comment + "g(); }", "a", "c"))
        .isEmpty();
    assertThat(justified("if (a) { g();" + comment + "g(); }", "a")).isEmpty();
    assertThat(justified("if (a) {" + comment + "if (b) g(); }", "a")).isEmpty();
  }

  /** Such a comment matches no target, so the run warns of it. */
  @Test
  void thoseInIncludedHeadersWithoutCodeAreReadToo() throws IOException {
    Files.createDirectory(folder.resolve("include"));
    Files.writeString(folder.resolve("a.h"), "// farkas: justify: beside\nint a(void);");
    Files.writeString(folder.resolve("include/b.h"), "// farkas: justify: elsewhere\nint b(void);");
    Files.writeString(folder.resolve("c.h"), "// farkas: justify: unused\nint c(void);");

    assertThat(read("a.c", "#include \"a.h\"\n#include \"b.h\"\n#include \"missing.h\"\n"))
        .containsExactly("line 2||||beside", "line 2||||elsewhere");
  }
}
