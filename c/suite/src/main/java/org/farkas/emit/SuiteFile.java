package org.farkas.emit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.board.BoardRuntime;
import org.farkas.emit.board.DeviceMemory;
import org.farkas.emit.body.Pins;
import org.farkas.emit.body.SharedSetUp;
import org.farkas.emit.body.SourceInclude;
import org.farkas.emit.body.TestBody;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.stubs.InputCalls;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.emit.stubs.Stub;
import org.farkas.emit.stubs.StubDefinitions;
import org.farkas.emit.stubs.Stubs;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.RecordDefinitions;
import org.farkas.emit.syntax.TestTables;
import org.farkas.emit.syntax.WordsOfText;
import org.farkas.emit.values.ExternVariables;
import org.farkas.emit.values.Watches;
import org.farkas.model.RunEnd;
import org.farkas.testcase.Effect;

/** The C file of a suite in some style, and what stands beside it. */
public final class SuiteFile {
  private final EmissionRequest request;
  private final SuiteStyle style;
  private final boolean findings;
  private final String name;
  private final Names names;
  private final Stubs stubs;
  private final Watches watches;
  private final SharedSetUp shared;
  private final Pins pins;
  private final List<EmittedFile.LeftOut> leftOut = new ArrayList<>();
  private final Map<String, String> parts = new HashMap<>();

  private SuiteFile(EmissionRequest request, SuiteStyle style, boolean findings) {
    this.request = request;
    this.style = style;
    this.findings = findings;
    this.name = (findings ? "findings_" : "test_") + request.unit();
    this.names = Names.ofFile(request.source(), request.words());
    this.stubs = Stubs.of(request, names);
    this.watches = new Watches(names);
    this.shared = new SharedSetUp(request, names);
    this.pins = new Pins(request, names);
  }

  /** The files of tests that have expectations: the C file comes first. */
  public static List<EmittedFile> tests(EmissionRequest request, SuiteStyle style) {
    return new SuiteFile(request, style, false).write();
  }

  /** The file of tests that show findings: nothing is expected of their results. */
  static EmittedFile findings(EmissionRequest request) {
    return new SuiteFile(request, new FindingsStyle(), true).write().getFirst();
  }

  private List<EmittedFile> write() {
    boolean keepsState = KeptVariables.any(request);
    List<SuiteTests.Entry> candidates = new ArrayList<>();
    for (EmissionTest test : request.tests()) {
      String id = identifier(test.id());
      // A test that stops its call goes on as if the call had returned.
      RunEnd end = test.run().end().equals(RunEnd.STOPPED) ? RunEnd.RETURNED : test.run().end();
      boolean alone = keepsState || end.kind() != RunEnd.Kind.RETURNED;
      String function = names.fresh(findings ? id : "test_" + id);
      candidates.add(new SuiteTests.Entry(request.unit(), id, test.title(), function, end, alone));
    }
    List<SuiteTests.Entry> entries = new ArrayList<>();
    TestTables body = new TestTables(request.words().macros()::contains);
    for (int i = 0; i < candidates.size(); i++) {
      if (add(request.tests().get(i), candidates.get(i), body)) {
        entries.add(candidates.get(i));
      }
    }
    SuiteTests suite = new SuiteTests(request, name, entries, keepsState);
    if (entries.isEmpty()) {
      SuiteStyle plain = findings ? style : new PlainStyle();
      SuiteTests none = new SuiteTests(request.withoutOthers(), name, entries, keepsState);
      return List.of(file(plain.fileName(none), SuiteHeader.alone(this, none, plain), true));
    }
    List<EmittedFile> files = new ArrayList<>();
    files.add(
        file(
            style.fileName(suite),
            assemble(suite, String.join("\n", body.texts(parts)) + "\n"),
            false));
    for (EmittedFile each : style.beside(suite)) {
      files.add(new EmittedFile(each.kind(), each.name(), resolved(each.content()), List.of()));
    }
    return files;
  }

  private EmittedFile file(String fileName, String text, boolean standsAlone) {
    EmittedFile.Kind kind = findings ? EmittedFile.Kind.FINDINGS : EmittedFile.Kind.TESTS;
    parts.replaceAll((_, part) -> spelled(part));
    return new EmittedFile(kind, fileName, resolved(text), leftOut, standsAlone, parts);
  }

  private String resolved(String text) {
    return spelled(LibraryDeclarations.apart(text, request));
  }

  private String spelled(String text) {
    String resolved = OwnNames.resolve(text, request.words().all());
    // gcc reads the suite, too, in the source's character set.
    boolean recoded =
        request.compilerFlags().stream().anyMatch(flag -> flag.startsWith("-finput-charset="));
    return recoded ? CharacterText.ascii(resolved) : resolved;
  }

  boolean showsFindings() {
    return findings;
  }

  List<EmittedFile.LeftOut> leftOut() {
    return leftOut;
  }

  /** Adds a test, or the reason why it is left out. */
  private boolean add(EmissionTest test, SuiteTests.Entry entry, TestTables body) {
    Optional<String> obstacle = test.obstacle();
    if (obstacle.isPresent()) {
      leaveOut(test, obstacle.get());
      return false;
    }
    try {
      body.add(row(test, entry));
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() != Category.UNSUPPORTED) {
        throw e;
      }
      leaveOut(test, e.diagnostic().message());
      return false;
    }

    return true;
  }

  private void leaveOut(EmissionTest test, String reason) {
    leftOut.add(new EmittedFile.LeftOut(test.id(), test.title(), reason));
  }

  /** Externals, stubs, what is reset, the tests. */
  private String body(SuiteTests suite, String tests) {
    CodeText body = new CodeText();
    String externals = ExternVariables.definitions(request, parts);
    if (!externals.isEmpty()) {
      body.raw(externals).blank();
    }
    body.raw(StubDefinitions.of(stubs, parts)).raw(StubDefinitions.placeholders(request));
    if (tests.contains(OwnNames.mark("farkas_stub_calls("))) {
      body.raw(StubDefinitions.total(stubs)).blank();
    }
    String setUp = shared.definitions(tests);
    List<String> padding = watches.definitions(setUp + tests);
    if (!padding.isEmpty()) {
      body.line("/* Padding of the watched types; see farkas_watch_padded(). */");
      body.lines(padding).blank();
    }
    pins.define(body);
    reset(body, Helper.WATCH.usedBy(setUp + tests));
    body.blank();
    body.raw(setUp).raw(tests);
    style.listTests(suite, body);
    return body.toString().stripTrailing() + "\n";
  }

  /** Puts what the tests need before them. */
  private String assemble(SuiteTests suite, String tests) {
    String body = body(suite, tests);
    ReplacedFunctions replaced = ReplacedFunctions.of(request);
    CodeText out = new CodeText();
    out.raw(RecordDefinitions.of(request.source().imports()));
    if (Helper.LIMITS.usedBy(body)) {
      out.raw(Helper.LIMITS.text()).blank();
    }
    out.raw(style.beforeExpectations(suite)).blank();
    if (request.replacesAllocations()) {
      out.raw(style.helper("allocations.c").orElseGet(() -> AllocationWrappers.of(request)));
    }
    for (Helper helper : Helper.values()) {
      if (helper != Helper.LIMITS && helper.usedBy(body)) {
        String text = style.helper(helper.resource()).orElseGet(helper::text);
        if (!text.isEmpty()) {
          out.raw(text).blank();
        }
      }
    }
    String types = style.beforeTests(suite);
    if (!types.isEmpty()) {
      out.raw(types).blank();
    }
    if (style.runsOnBoards()) {
      out.raw(BoardRuntime.missingErrors(request));
    }
    out.raw(request.workarounds().undefinitions());
    out.raw(InputCalls.forwarders(stubs));
    out.raw(replaced.definitions());
    out.raw(body);
    out.raw(replaced.undefinitions()).blank();
    out.raw(style.afterTests(suite));
    String behind = (needsStreams(out.toString()) ? "#include <stdio.h>\n\n" : "") + out;
    CodeText whole = new CodeText();
    SuiteHeader.write(this, suite, style, whole);
    whole.blank();
    if (style.runsOnBoards()) {
      whole.raw(BoardRuntime.mode()).blank();
    }
    Optional<String> redirected = DeviceMemory.inclusion(request).filter(_ -> style.runsOnBoards());
    whole.raw(SourceInclude.of(request, style.included() + behind, redirected)).blank();
    return whole.raw(behind).toString();
  }

  /** Whether tests make streams for another file of the program: the source may know of none. */
  private boolean needsStreams(String text) {
    return !request.others().isEmpty()
        && !Collections.disjoint(WordsOfText.of(text), Set.of("FILE", "stdin"));
  }

  private static String identifier(String id) {
    return id.replaceAll("[^A-Za-z0-9_]", "_");
  }

  private void reset(CodeText out, boolean watching) {
    out.line(
        "/* Resets the state of the previous test. Each test sets the file-scope variables itself."
            + " */");
    out.line("static void " + OwnNames.mark("farkas_reset(void)")).open("{");
    style.resets().forEach(each -> out.line(OwnNames.markAll(each)));
    out.lines(StubDefinitions.resets(stubs));
    out.lines(pins.resets());
    if (stubs.stopTests()) {
      out.line(OwnNames.mark("farkas_calls_left = 0;"));
    }
    if (AccessHooks.areIn(request.compilerFlags())) {
      out.line(OwnNames.mark("farkas_end_accesses();"));
    }
    if (request.tests().stream()
        .flatMap(it -> Effect.in(it.inputs()))
        .anyMatch(it -> stubs.find(it.stub()).isPresent())) {
      out.line(OwnNames.mark("farkas_effects = 0;"));
    }
    if (watching) {
      out.line(OwnNames.mark("farkas_watch_list = 0;"));
    }
    if (stubs.all().stream().anyMatch(Stub::readsEnvironment)) {
      out.line(OwnNames.mark("farkas_environment_count = 0;"));
    }
    if (request.replacesAllocations()) {
      out.line(OwnNames.mark("farkas_failing_count = 0;"));
      out.line(OwnNames.mark("farkas_allocations = 0;"));
      out.line(OwnNames.mark("farkas_input_count = 0;"));
    }
    out.close("}");
  }

  private static void comment(EmissionTest test, CodeText out) {
    // The name says what the title does.
    List<String> lines = new ArrayList<>(test.comments());
    test.finding().ifPresent(what -> lines.add("Finding: " + what));
    RunEnd end = test.run().end();
    switch (end.kind()) {
      case RETURNED, TIMEOUT -> {}
      case STOPPED -> lines.add("The call does not return, so the test stops it.");
      case EXITED -> lines.add("The call exits with status " + end.code() + ".");
      case ABORTED, CRASHED -> lines.add("The call ends with signal " + end.code() + ".");
    }
    lines.forEach(line -> out.line("/* " + CharacterText.inComment(line) + " */"));
  }

  private TestTables.Row row(EmissionTest test, SuiteTests.Entry entry) {
    CodeText comment = new CodeText();
    comment(test, comment);
    CodeText out = new CodeText().open("{").lines(style.first(entry));
    TestBody.write(request, test, stubs, names, watches, shared, out, !findings);
    out.lines(pins.checksOf(test, WordsOfText.of(out.toString()))).lines(style.last(entry));
    String head = comment + style.head(entry);
    String foot = style.foot(entry) + "\n";
    // Boards know the tests of a suite with registers by their text.
    boolean joins =
        !findings && request.source().fixedMemory().isEmpty() && !DeviceMemory.isUsedBy(test);
    return new TestTables.Row(
        SuiteParts.test(test),
        test.inputs().kind().unit(),
        out.toString().substring("{\n".length()),
        statements -> head + "\n{\n" + statements + foot,
        joins ? Optional.of(call -> head + " { " + call + " " + foot) : Optional.empty());
  }
}
