package org.farkas.emit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Shell;
import org.farkas.emit.board.BoardRuntime;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.request.PinnedValues;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.emit.request.Workarounds;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.model.RunEnd;
import org.farkas.source.SourceModel;
import org.farkas.source.SourceWords;
import org.jspecify.annotations.NullMarked;

/**
 * The files of a suite that includes no source file, in any style. Its tests come as text.
 *
 * @param preamble what stands in place of the source
 * @param support definitions that the tests use
 * @param resets statements that run before each test
 * @param others the files that it is linked with
 * @param libraries the linker's flags for libraries beside the usual ones
 */
@NullMarked
public record LinkedSuite(
    String unit,
    Optional<? extends SuiteStyle> framework,
    String preamble,
    String support,
    List<String> resets,
    List<OtherFile> others,
    List<String> flags,
    List<String> libraries) {
  private String head(String program, boolean findings) {
    return findings
        ?
"""
/*
 * Public calls that end in a fault of the library, found by Farkas.
 *
 * Build and run in this folder:
 *   %s
 *   ./%s
 */
"""
            .formatted(sanitizedBuild(program).replace("*/", "*''/"), program)
        :
"""
/*
 * Tests of a library through its public interface, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder: make %1$s && ./%1$s
 */
"""
            .formatted(program);
  }

  private String sanitizedBuild(String program) {
    String start = "cc -g -w -fsanitize=address,undefined ";
    Map<List<String>, List<String>> groups =
        others.stream()
            .collect(
                Collectors.groupingBy(
                    OtherFile::renamings,
                    LinkedHashMap::new,
                    Collectors.mapping(OtherFile::path, Collectors.toList())));
    List<String> commands = new ArrayList<>(List.of(Confinement.command(false)));
    List<String> inputs = new ArrayList<>(List.of(program + ".c"));
    groups.forEach(
        (own, paths) -> {
          inputs.add(program + inputs.size() + ".o");
          commands.add(start + words(flags, own, paths) + " -r -nostdlib -o " + inputs.getLast());
        });
    inputs.addAll(libraries);
    commands.add(start + words(flags, inputs, List.of(Confinement.OBJECT, "-lm", "-o", program)));
    return String.join("\n *   ", commands);
  }

  private static String words(List<String> first, List<String> second, List<String> third) {
    return Stream.of(first, second, third)
        .flatMap(List::stream)
        .map(Shell::word)
        .collect(Collectors.joining(" "));
  }

  /**
   * One test.
   *
   * @param id its name without {@code test_}
   * @param alone whether it changes variables that no test can reset
   */
  public record Body(String id, String statements, boolean alone) {}

  /** Styles ask it for names and flags. */
  public EmissionRequest request() {
    return new EmissionRequest(
        new SourceModel(
            Path.of(unit + ".c"),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Long.BYTES),
        unit,
        List.of(),
        "",
        List.of(),
        others,
        SuiteCompilers.BOTH,
        flags,
        Set.of(),
        Set.of(),
        /* releasesMemory= */ true,
        /* seesAddresses= */ false,
        SourceWords.NONE,
        QuietWarnings.NONE,
        Workarounds.NONE,
        AssertedCalls.ALL,
        PinnedValues.NONE);
  }

  /** The texts by their names; that with the tests comes first. */
  public SequencedMap<String, String> files(List<Body> tests) {
    return files(
        tests,
        "test_",
        framework
            .map(SuiteStyle.class::cast)
            .orElseGet(() -> SharedRuntimeStyle.orPlain(request())));
  }

  /** A program that runs each body in a process, and expects nothing. */
  public String findings(List<Body> runs) {
    return files(runs, "finding_", new FindingsStyle()).firstEntry().getValue();
  }

  private SequencedMap<String, String> files(List<Body> tests, String prefix, SuiteStyle style) {
    EmissionRequest request = request();
    SuiteTests suite =
        new SuiteTests(
            request,
            (style instanceof FindingsStyle ? "findings_" : prefix) + unit,
            tests.stream()
                .map(
                    it ->
                        new SuiteTests.Entry(
                            unit, it.id, prefix + it.id, prefix + it.id, RunEnd.RETURNED, it.alone))
                .toList(),
            tests.stream().anyMatch(Body::alone));
    CodeText body = new CodeText().raw(support);
    body.line("static void farkas_reset(void)").open("{").lines(style.resets()).lines(resets);
    body.lines(List.of("farkas_failing_count = 0;", "farkas_input_count = 0;")).close("}").blank();
    for (int i = 0; i < tests.size(); i++) {
      SuiteTests.Entry entry = suite.entries().get(i);
      body.line(style.head(entry))
          .open("{")
          .lines(style.first(entry))
          .raw(tests.get(i).statements)
          .lines(style.last(entry))
          .close(style.foot(entry))
          .blank();
    }
    style.listTests(suite, body);
    SequencedMap<String, String> files = new LinkedHashMap<>();
    files.put(
        style.fileName(suite),
        before(suite, style, OwnNames.markAll(body.toString()))
            + body
            + "\n"
            + style.afterTests(suite));
    style.beside(suite).forEach(it -> files.put(it.name(), it.content()));
    files.replaceAll((_, text) -> OwnNames.resolve(text, Set.of()));
    return files;
  }

  private String before(SuiteTests suite, SuiteStyle style, String body) {
    CodeText out = new CodeText().raw(head(suite.name(), style instanceof FindingsStyle)).blank();
    out.raw(style.runsOnBoards() ? BoardRuntime.mode() + "\n" : "").raw(preamble).blank();
    out.raw(style.beforeExpectations(suite)).blank();
    out.raw(
        style
            .helper("allocations.c")
            .orElseGet(() -> AllocationWrappers.of(ReplacedFunctions.ALLOCATORS)));
    Stream.of(Helper.values())
        .filter(
            it ->
                (it.resource().startsWith("expect_") || it == Helper.SHOWN)
                    && !(style instanceof FindingsStyle)
                    && it.usedBy(body))
        .map(it -> style.helper(it.resource()).orElseGet(it::text))
        .filter(it -> !it.isEmpty())
        .forEach(it -> out.raw(it).blank());
    return out.raw(style.beforeTests(suite)).toString();
  }
}
