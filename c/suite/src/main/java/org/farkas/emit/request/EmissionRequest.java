package org.farkas.emit.request;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.farkas.base.DiagnosticException;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.SourceWords;

/**
 * The suite of a module, to be written.
 *
 * @param unit names the files
 * @param includePath of the pristine source, as the emitted file's {@code #include} spells it:
 *     relative to the emitted file, or absolute
 * @param firstHeaders what the emitted file includes before the source
 * @param others the program's other files, to be linked
 * @param compilers that take the source
 * @param compilerFlags of the compile command, valid from the folder of the emitted file: the
 *     user's ({@code -I}, {@code -D}, {@code -std}), then those that fix the semantics
 * @param stubs functions without source that the file refers to, in the order of their definitions
 * @param endingStubs those of them that never return: to call one ends the process
 * @param releasesMemory whether the unit allocates or frees memory: then the tests' objects must
 *     count as allocated, and the tests free what is left
 * @param seesAddresses whether the unit turns pointers into numbers: then the tests' objects are
 *     aligned as they are when they cover something
 * @param words of the source, which the emitted file must not use for something else
 * @param quiet what compilers say of the source, as far as that is known
 */
public record EmissionRequest(
    SourceModel source,
    String unit,
    List<EmissionTest> tests,
    String includePath,
    List<String> firstHeaders,
    List<OtherFile> others,
    SuiteCompilers compilers,
    List<String> compilerFlags,
    Set<String> stubs,
    Set<String> endingStubs,
    boolean releasesMemory,
    boolean seesAddresses,
    SourceWords words,
    QuietWarnings quiet,
    Workarounds workarounds,
    AssertedCalls assertedCalls,
    PinnedValues pinned) {
  public EmissionRequest {
    tests = TestList.of(tests);
    others = List.copyOf(others);
    compilerFlags = List.copyOf(compilerFlags);
    stubs = Collections.unmodifiableSet(new LinkedHashSet<>(stubs));
    endingStubs = Collections.unmodifiableSet(new LinkedHashSet<>(endingStubs));
  }

  /** The same request for some of its tests. */
  public EmissionRequest only(Predicate<EmissionTest> kept) {
    return with(tests.stream().filter(kept).toList(), others, workarounds);
  }

  /** The same request for a file that links nothing else. */
  public EmissionRequest withoutOthers() {
    return with(tests, List.of(), workarounds);
  }

  /** The same request with these macros undefined before the tests. */
  public EmissionRequest undefining(SortedSet<String> macros) {
    return with(tests, others, workarounds.undefining(macros));
  }

  /** The same request for other tests, without some definitions. */
  public EmissionRequest of(List<EmissionTest> someTests, Set<String> omitted) {
    return with(someTests, others, new Workarounds(omitted, workarounds.macros()));
  }

  /** The same request with what a trial has shown of the compilers. */
  public EmissionRequest compiledBy(SuiteCompilers suited, QuietWarnings warnings) {
    return new EmissionRequest(
        source,
        unit,
        tests,
        includePath,
        firstHeaders,
        others,
        suited,
        compilerFlags,
        stubs,
        endingStubs,
        releasesMemory,
        seesAddresses,
        words,
        warnings,
        workarounds,
        assertedCalls,
        pinned);
  }

  private EmissionRequest with(
      List<EmissionTest> someTests, List<OtherFile> someOthers, Workarounds someWorkarounds) {
    return new EmissionRequest(
        source,
        unit,
        someTests,
        includePath,
        firstHeaders,
        someOthers,
        compilers,
        compilerFlags,
        stubs,
        endingStubs,
        releasesMemory,
        seesAddresses,
        words,
        quiet,
        someWorkarounds,
        assertedCalls,
        pinned);
  }

  /** Whether the emitted file must replace the allocation functions. */
  public boolean replacesAllocations() {
    return releasesMemory || TestList.of(tests).failAllocations();
  }

  /** The tests of the function that a test calls, in their order. */
  public List<EmissionTest> testsOfSameUnit(EmissionTest test) {
    return TestList.of(tests).ofSameUnit(test);
  }

  /** The function that a test calls, as the source declares it. */
  public FunctionInfo functionInfo(EmissionTest test) {
    String name = test.inputs().kind().unit();
    return source
        .function(name)
        .orElseThrow(
            () ->
                DiagnosticException.internal(
                    "no-function-to-emit", "no function '" + name + "' in the source model"));
  }
}
