package org.farkas.emit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Shell;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;

/** The comment at the top of an emitted file: what it is, and how to build and run it. */
public final class SuiteHeader {
  private SuiteHeader() {}

  static void write(SuiteFile file, SuiteTests suite, SuiteStyle style, CodeText out) {
    EmissionRequest request = suite.request();
    boolean findings = file.showsFindings();
    String subject = request.includePath();
    out.line("/*");
    comment(out, (findings ? "Findings in " : "Tests of ") + subject + ", written by Farkas.");
    out.line(" *");
    if (findings) {
      comment(
          out, "Each test below triggers the fault named in its comment. Undefined behaviour may");
      comment(out, "go unnoticed: compile with -fsanitize=address,undefined to detect it.");
    } else {
      comment(out, "The expected values record what the code did when this file was generated.");
      comment(out, "A failing test means that the behaviour has changed, not that it is wrong.");
    }
    out.line(" *");
    style.usage(suite).forEach(line -> comment(out, line));
    if (AccessHooks.areIn(request.compilerFlags()) && request.compilers().withGcc()) {
      out.line(" *");
      comment(
          out,
          "Only the two flags after %s, which redirect accesses, differ for clang:"
              .formatted(AccessHooks.MACRO));
      comment(out, "  " + String.join(" ", AccessHooks.FOR_CLANG));
    }
    for (EmittedFile.LeftOut each : file.leftOut()) {
      out.line(" *");
      comment(out, "Left out: " + each.title() + ": " + each.reason());
    }
    out.line(" */");
  }

  /** A file that only tells which tests are left out. */
  static String alone(SuiteFile file, SuiteTests suite, SuiteStyle style) {
    CodeText out = new CodeText();
    write(file, suite, style, out);
    out.blank();
    if (file.showsFindings()) {
      out.line("int main(void)").open("{");
    } else {
      out.line("int puts(const char *text);").blank();
      out.line("int main(void)").open("{");
      out.line("puts(\"1..0 # SKIP all tests are left out\");");
    }
    out.line("return 0;");
    out.close("}");
    return out.toString();
  }

  /** The command that compiles one C file to a program. */
  static String command(EmissionRequest request, String name) {
    return "%s -o %s %s.c%s %s"
        .formatted(compiler(request), name, name, others(request), libraries(request));
  }

  /** The program's other files, each with a space before it, as words of a command. */
  public static String others(EmissionRequest request) {
    return words(
        request.others().stream()
            .map(each -> each.ownFlags().isEmpty() ? each.path() : each.object()));
  }

  /** Those of them that no {@linkplain #preparations preparation} compiles, likewise. */
  public static String otherSources(EmissionRequest request) {
    return words(
        request.others().stream().filter(each -> each.ownFlags().isEmpty()).map(OtherFile::path));
  }

  /** The objects that a compiler with {@code -c} makes of them, likewise. */
  public static String otherObjects(EmissionRequest request) {
    return words(request.others().stream().map(OtherFile::object));
  }

  private static String words(Stream<String> files) {
    return files.map(each -> " " + Shell.word(each)).collect(Collectors.joining());
  }

  /** Commands that must go before: they make objects of files with flags of their own. */
  public static List<String> preparations(EmissionRequest request) {
    String confinement = Confinement.command(request.source().pointerBytes() == Integer.BYTES);
    return Stream.concat(Stream.of(confinement), preparationsOfOthers(request)).toList();
  }

  private static Stream<String> preparationsOfOthers(EmissionRequest request) {
    return request.others().stream()
        .filter(each -> !each.ownFlags().isEmpty())
        .map(
            each ->
                "%s %s -c %s"
                    .formatted(
                        compiler(request),
                        String.join(" ", each.ownFlags()),
                        Shell.word(each.path())));
  }

  /** The C compiler with the flags that the source needs. */
  public static String compiler(EmissionRequest request) {
    List<String> words = new ArrayList<>(List.of(request.compilers().command()));
    AccessHooks.forCompiler(request.compilers().command(), request.compilerFlags())
        .forEach(flag -> words.add(Shell.word(flag)));
    return String.join(" ", words);
  }

  /** What a program is linked with. */
  public static String libraries(EmissionRequest request) {
    return String.join(" ", request.compilers().libraries()) + " " + Confinement.OBJECT;
  }

  private static void comment(CodeText out, String text) {
    out.line(text.isEmpty() ? " *" : " * " + CharacterText.inComment(text));
  }
}
