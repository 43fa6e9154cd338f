package org.farkas.emit.frameworks;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.base.Shell;
import org.farkas.emit.SuiteHeader;
import org.farkas.emit.SuiteTests;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;

/**
 * Unity: a C file as Ceedling wants it, with {@code setUp}, {@code tearDown} and {@code test_...},
 * and a runner beside it, as Ceedling would make it.
 */
final class Unity extends TestFramework {
  Unity() {
    super("unity", "Unity", "", "unity.h", "");
  }

  @Override
  public Pattern allPassed(int tests) {
    return Pattern.compile("(?m)^" + tests + " Tests 0 Failures 0 Ignored");
  }

  private static String runner(SuiteTests suite) {
    return "run_" + suite.name();
  }

  @Override
  public List<String> usage(SuiteTests suite) {
    String compiler = SuiteHeader.compiler(suite.request());
    String name = Shell.word(suite.name());
    return new Usage(this, suite, name)
        .preparing(suite)
        .building(
            compiler
                + " -I UNITY -o %1$s %1$s.c run_%1$s.c%2$s UNITY/unity.c %3$s"
                    .formatted(
                        name,
                        SuiteHeader.others(suite.request()),
                        SuiteHeader.libraries(suite.request())),
            "(UNITY is the folder of Unity's unity.c and unity.h)")
        .running("runs all tests")
        .more(
            "Ceedling accepts this test file and generates its own runner. Use run_%s.c"
                .formatted(name),
            "if you do not use Ceedling. Give Ceedling %s as a support file."
                .formatted(Confinement.SOURCE),
            "")
        .processes();
  }

  @Override
  public String head(SuiteTests.Entry test) {
    return (test.alone() ? "static void " : "void ") + test.body() + "(void)";
  }

  @Override
  public String afterTests(SuiteTests suite) {
    CodeText out = new CodeText();
    nameOtherFiles(suite, out);
    out.raw(shared("guard.c")).blank().raw(own("fixture.c", suite));
    if (!suite.alone().isEmpty()) {
      out.blank().raw(shared("ending_type.c")).blank();
      out.raw(process(suite, ".c"));
    }
    for (SuiteTests.Entry each : suite.alone()) {
      out.blank().open("void %s(void)\n{".formatted(each.function()));
      out.line(
          marked("farkas_expect_end(")
              + "%s, %s, __LINE__);".formatted(each.body(), each.ending()));
      out.close("}");
    }
    return out.toString();
  }

  /** Ceedling links what a test names so, and finds it by name among the project's sources. */
  private static void nameOtherFiles(SuiteTests suite, CodeText out) {
    List<OtherFile> others = suite.request().others();
    if (others.isEmpty()) {
      return;
    }
    out.line("/* The program's other files, for Ceedling. */");
    out.line("#ifdef TEST_SOURCE_FILE");
    for (OtherFile each : others) {
      String name = Path.of(each.path()).getFileName().toString();
      if (!each.renamings().isEmpty()) {
        out.line(
            "/* %s must be compiled with %s */"
                .formatted(
                    CharacterText.inComment(name),
                    CharacterText.inComment(String.join(" ", each.renamings()))));
      }
      if (!each.renamings().contains(OtherFile.RENAMES_MAIN)) {
        out.line("TEST_SOURCE_FILE(%s)".formatted(CharacterText.string(name)));
      }
    }
    out.line("#endif").blank();
  }

  @Override
  public List<EmittedFile> beside(SuiteTests suite) {
    CodeText out = new CodeText();
    out.line("/* Runs the tests of %s.c without Ceedling. */".formatted(suite.name()));
    out.line("#include \"unity.h\"").blank();
    out.line("extern void setUp(void);");
    out.line("extern void tearDown(void);");
    Set<SuiteTests.Entry> firsts = suite.firstOfFunctions();
    suite
        .entries()
        .forEach(
            each ->
                out.raw(firsts.contains(each) ? "\n" : "")
                    .line("extern void %s(void);".formatted(each.function())));
    out.blank().open("int main(void)\n{");
    out.line("UnityBegin(\"%s.c\");".formatted(suite.name()));
    for (SuiteTests.Entry each : suite.entries()) {
      out.raw(firsts.contains(each) ? "\n" : "");
      out.line("/* %s */".formatted(CharacterText.inComment(each.title())));
      out.line("RUN_TEST(%s);".formatted(each.function()));
    }
    out.line("return UnityEnd() != 0;");
    out.close("}");
    return List.of(EmittedFile.beside(runner(suite) + ".c", out.toString()));
  }
}
