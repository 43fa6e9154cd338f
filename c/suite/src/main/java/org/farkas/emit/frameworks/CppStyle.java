package org.farkas.emit.frameworks;

import java.util.List;
import java.util.Set;
import org.farkas.base.Shell;
import org.farkas.emit.SuiteHeader;
import org.farkas.emit.SuiteTests;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.syntax.CodeText;

/** A framework for C++: the tests' bodies are C beside a C++ file, since the unit is C. */
abstract sealed class CppStyle extends TestFramework permits GoogleTest, CppUTest, CatchStyle {
  CppStyle(String name, String title, String packageName, String header, String debianPackage) {
    super(name, title, packageName, header, debianPackage);
  }

  @Override
  public final boolean cpp() {
    return true;
  }

  @Override
  public final String fileName(SuiteTests suite) {
    return suite.name() + "_cases.c";
  }

  @Override
  public final List<EmittedFile> beside(SuiteTests suite) {
    CodeText out = new CodeText();
    out.line(
        "/* Tests of %s. For build instructions, see %s. */"
            .formatted(suite.request().unit(), fileName(suite)));
    runner(suite, out);
    return List.of(EmittedFile.beside(suite.name() + ".cpp", out.toString()));
  }

  @Override
  public final String afterTests(SuiteTests suite) {
    return shared("guard.c") + "\n" + own("fixture.c", suite);
  }

  /** Writes the C++ file. */
  abstract void runner(SuiteTests suite, CodeText out);

  /** Declares the functions of the C file, and defines what they call. */
  final void declare(SuiteTests suite, CodeText out) {
    out.raw(own("head.cpp", suite));
    Set<SuiteTests.Entry> firsts = suite.firstOfFunctions();
    suite
        .entries()
        .forEach(
            each ->
                out.raw(firsts.contains(each) ? "\n" : "")
                    .line("void %s(void);".formatted(each.function())));
    out.raw(own("fixture.cpp", suite));
  }

  /** How to build the two files. */
  final Usage twoFiles(SuiteTests suite) {
    String name = Shell.word(suite.name());
    String found = packageName().orElseThrow();
    String width = suite.request().source().pointerBytes() == Integer.BYTES ? " -m32" : "";
    return new Usage(this, suite, name)
        .preparing(suite)
        .building(
            "%s $(pkg-config --cflags %s) -c %s_cases.c%s"
                .formatted(
                    SuiteHeader.compiler(suite.request()),
                    found,
                    name,
                    SuiteHeader.otherSources(suite.request())),
            "g++%s $(pkg-config --cflags %s) -o %s %s.cpp %s_cases.o%s \\"
                .formatted(
                    width, found, name, name, name, SuiteHeader.otherObjects(suite.request())),
            "    $(pkg-config --libs %s) %s"
                .formatted(found, SuiteHeader.libraries(suite.request())));
  }
}
