package org.farkas.upgrade.c;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ContentHash;
import org.farkas.base.Resources;
import org.farkas.emit.cpp.CppSuite;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the text of an old C++ suite today's supporting code, so that new tests can join it. The
 * inputs and checks of its tests stay. A part that the team has changed stays as a whole.
 */
@NullMarked
final class OldCppSuite {
  /** The code through which the tests of 4939df9d control their stubs. */
  private static final Pattern OLD_RUNTIME =
      Pattern.compile(
          "(?s)/\\* A stub follows the farkas_stub .*?stub->call\\(arguments\\) :"
              + " Result\\(\\);\\s*}\n");

  /** Of that code as it was released, without white space. */
  private static final String OLD_RUNTIME_HASH =
      "e5acf8973eef365d6cabef86d408616a49fa76d31cb604f4d44cc33055964766";

  private static final Pattern STUB_POINTER =
      Pattern.compile("(?m)^farkas_stub<(?:farkas_nothing|(.*?))>\\s*\\*\\s*(\\w+)_current;");
  private static final Pattern PLAN =
      Pattern.compile("\\bfarkas_stub(<[^;]*?>\\s+\\w+\\s*\\(\\s*)(\\w+)_current\\b");
  private static final Pattern CALL = Pattern.compile("\\b(farkas_call\\(\\s*\\w+)_current\\b");

  /** The body of a {@code main} that gives each test a fixed number. */
  private static final Pattern NUMBERED_MAIN =
      Pattern.compile(
          "(?s)( *)(std::printf\\(\"1\\.\\.)\\d+\\\\n\"\\);\n(.*?)(?= *return failed == 0)");

  private OldCppSuite() {}

  /** Converts a text with Unix line ends. A converted text does not change again. */
  static String converted(String text) {
    return withCountedTests(withCurrentStubs(text));
  }

  private static String withCurrentStubs(String text) {
    Matcher runtime = OLD_RUNTIME.matcher(text);
    if (!runtime.find() || !hash(runtime.group()).equals(OLD_RUNTIME_HASH)) {
      return text;
    }
    String old = text.substring(runtime.end());
    String declared = STUB_POINTER.matcher(old).replaceAll("farkas_stub<$1> $2_stub;");
    String planned = PLAN.matcher(declared).replaceAll("farkas_stub_plan$1::$2_stub");
    String rest = CALL.matcher(planned).replaceAll("$1_stub");
    if (STUB_POINTER
        .matcher(old)
        .results()
        .anyMatch(it -> rest.contains(it.group(2) + "_current"))) {
      return text;
    }
    return text.substring(0, runtime.start())
        + CppSuite.resource("stubs.cpp")
        + "\n"
        + Resources.text(OldCppSuite.class, "stub_plan.cpp")
        + rest;
  }

  private static String hash(String code) {
    return ContentHash.ofBytes(code.replaceAll("\\s", "").getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String withCountedTests(String text) {
    return NUMBERED_MAIN
        .matcher(text)
        .replaceFirst(
            main ->
                Matcher.quoteReplacement(
                    "%1$sint count = 0;\n\n%3$s\n%1$s%2$s%%d\\n\", count);\n"
                        .formatted(
                            main.group(1),
                            main.group(2),
                            main.group(3)
                                .replaceAll("farkas_run\\(\\d+,", "farkas_run(++count,"))));
  }
}
