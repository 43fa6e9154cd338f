package org.farkas.emit;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.emit.board.BoardRuntime;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.OwnNames;
import org.jspecify.annotations.NullMarked;

/** Plain programs that take the expectations and the runner from one header. */
@NullMarked
public final class SharedRuntimeStyle extends PlainStyle {
  public static final String HEADER = "farkas_test.h";

  /** The helpers that need nothing of the C library, so that every suite can include them. */
  private static final List<Helper> SHARED =
      Stream.of(Helper.values())
          .filter(
              each ->
                  each.resource().startsWith("expect_")
                      || Set.of(
                              Helper.SET,
                              Helper.WATCH,
                              Helper.WRITE,
                              Helper.KEEP_TEXT,
                              Helper.KEEP_BYTES,
                              Helper.PLAN,
                              Helper.SKIP_ROWS,
                              Helper.NEAR,
                              Helper.SHOWN,
                              Helper.OUTPUT,
                              Helper.FROM_BITS)
                          .contains(each))
          .toList();

  private static final String TEXT = text();
  private static final String WRAPPERS =
      AllocationWrappers.of(ReplacedFunctions.ALLOCATORS) + Helper.FREED.text();
  private static final String WANTS_WRAPPERS = "FARKAS_WRAP_ALLOCATIONS";
  private static final String WANTS_ACCESSES = "FARKAS_ACCESSES";

  private final boolean sharesWrappers;

  private SharedRuntimeStyle(boolean sharesWrappers) {
    this.sharesWrappers = sharesWrappers;
  }

  /** This style, or a self-contained one if the source uses a name of the header otherwise. */
  public static SuiteStyle orPlain(EmissionRequest request) {
    if (!fits(TEXT, request)) {
      return new PlainStyle();
    }
    return new SharedRuntimeStyle(
        request.replacesAllocations()
            && AllocationWrappers.areUsual(request)
            && fits(WRAPPERS, request));
  }

  private static boolean fits(String text, EmissionRequest request) {
    return Collections.disjoint(request.words().all(), OwnNames.in(text))
        && LibraryDeclarations.apart(text, request).equals(text);
  }

  /** The contents of {@link #HEADER}. */
  public static String header() {
    return OwnNames.resolve(
        TEXT
            + "\n#ifdef "
            + WANTS_WRAPPERS
            + "\n"
            + WRAPPERS
            + "#endif\n"
            + "\n#ifdef "
            + WANTS_ACCESSES
            + "\n"
            + Helper.ACCESSES.text()
            + "#endif\n",
        Set.of());
  }

  private static String text() {
    CodeText out = new CodeText();
    out.line(
        "/* Expectations and the test runner for the suites in this folder, written by Farkas. */");
    out.raw(Helper.read("processes.c")).blank();
    out.raw(PlainStyle.runtime()).blank();
    out.line("#pragma GCC diagnostic push");
    out.line("#pragma GCC diagnostic ignored \"-Wunused-function\"").blank();
    SHARED.forEach(each -> out.raw(each.text()).blank());
    out.line("#ifndef " + BoardRuntime.FREESTANDING);
    out.line(OwnNames.markAll("static void farkas_reset(void);")).blank();
    out.raw(
        ProgramUsage.testRunner(
            true,
            "static int farkas_main(const struct farkas_test *farkas_tests, int count, int argc,"
                + " char **argv)\n"
                + "{"));
    return out.line("#endif").blank().line("#pragma GCC diagnostic pop").toString();
  }

  @Override
  public String included() {
    return sharesWrappers ? TEXT + WRAPPERS : TEXT;
  }

  @Override
  public String beforeExpectations(SuiteTests suite) {
    return ProgramUsage.facts(suite)
        + suite.oneProcess(ProgramUsage.LIBRARY)
        + (sharesWrappers ? "#define " + WANTS_WRAPPERS + "\n" : "")
        + (AccessHooks.areIn(suite.request().compilerFlags())
            ? "#ifndef %1$s\n#define %1$s 0 /* the build defines it if it redirects accesses */\n#endif\n"
                .formatted(WANTS_ACCESSES)
            : "")
        + "#include \""
        + HEADER
        + "\"\n";
  }

  @Override
  public Optional<String> helper(String resource) {
    return (sharesWrappers && Set.of("allocations.c", Helper.FREED.resource()).contains(resource))
            || resource.equals(Helper.ACCESSES.resource())
            || SHARED.stream().anyMatch(each -> each.resource().equals(resource))
        ? Optional.of("")
        : Optional.empty();
  }

  @Override
  public String afterTests(SuiteTests suite) {
    return PlainStyle.MAIN;
  }
}
