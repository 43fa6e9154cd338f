package org.farkas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.testing.Modules;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each of these mechanisms has one owner, and no other class of the product builds it again. */
class OneOwnerTest {
  private static final Map<String, String> SOURCES = new HashMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    for (Path file : Modules.files("src/main/java")) {
      SOURCES.merge(
          file.getFileName().toString().replace(".java", ""),
          Files.readString(file),
          String::concat);
    }
  }

  static Stream<Arguments> mechanisms() {
    return Stream.of(
        Arguments.of(
            "a pattern for #include",
            "#(\\\\\\\\[sh]|\\[ \\\\\\\\t])\\*\\+?(\\(\\?:)?include",
            "\"#\\\\s*include\"",
            List.of()),
        Arguments.of(
            "a pattern for TAP",
            "\"(\\(\\?m\\)\\^)?\\(not \\)\\?ok ",
            "\"(not )?ok 1\"",
            List.of("TapVerdict")),
        Arguments.of(
            "a reader of entry names",
            "With\\((VolatileReads|AnyState|RepeatedCalls|PreparedEntry)\\.PREFIX",
            "startsWith(AnyState.PREFIX)",
            List.of("EntryNames")),
        Arguments.of(
            "a cast to the real engine",
            "instanceof ClangEngine|\\(ClangEngine\\)",
            "(ClangEngine) engine",
            List.of()),
        Arguments.of(
            "the start of strengthening",
            "[eE]ngine\\.strengthen\\(",
            "engine.strengthen(task)",
            List.of("FunctionSteps")),
        Arguments.of(
            "a request for strengthening",
            "new SuiteStrengthener\\.Request",
            "new SuiteStrengthener.Request()",
            List.of("FunctionStrengthening")),
        Arguments.of(
            "a choice of checks",
            "new Check\\.(State|Query)\\(",
            "new Check.State(",
            List.of("TestPlanner")),
        Arguments.of(
            "a reader of paths",
            "PathNotation(\\.|::)read",
            "PathNotation.read(path)",
            List.of("RecordedRun")),
        Arguments.of(
            "the text of a C++ statement",
            "\"FARKAS_FILL\\(",
            "\"FARKAS_FILL(",
            List.of("Printer")),
        Arguments.of(
            "a list of distinct values",
            "3, 7, 5, 13",
            "{3, 7, 5, 13}",
            List.of("DistinctNumbers")),
        Arguments.of(
            "a shrinker of calls",
            "everyPair= \\*/ true",
            "/* everyPair= */ true",
            List.of("CallShrinker")),
        Arguments.of(
            "a test for the type of selectors",
            "equals\\(CppArgument\\.SELECTOR",
            "type.equals(CppArgument.SELECTOR)",
            List.of("EntryParameters")),
        Arguments.of(
            "a reader of selectors",
            "selector(\\(\\))?\\)+\\.id\\(\\)",
            "inputs.parameter(step.selector()).id()",
            List.of("SelectedCalls")),
        Arguments.of(
            "the link of a trial",
            "ReplayRuntime\\.(FRAMEWORK_)?TRIAL_FILE",
            "ReplayRuntime.TRIAL_FILE",
            List.of("SuiteCompiler")),
        Arguments.of(
            "an index of definitions",
            "Declaration\\.in\\(",
            "Declaration.in(file)",
            List.of("DefinitionIndex")),
        Arguments.of(
            "a fit of stored bytes",
            "SeedFit\\.of\\(",
            "SeedFit.of(inputs)",
            List.of("StoredTest", "RealCalleeCheck")),
        Arguments.of(
            "a choice of a run by its language", "\\bisCpp\\(", "module.isCpp()", List.of()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mechanisms")
  void onlyItsOwnerHasIt(String mechanism, String sign, String example, List<String> owners) {
    Predicate<String> has = Pattern.compile(sign).asPredicate();

    assertThat(example).matches(has);
    assertThat(SOURCES.keySet().stream().filter(name -> has.test(SOURCES.get(name))))
        .as(mechanism)
        .containsExactlyInAnyOrderElementsOf(owners);
  }

  /** Any other class must go through {@code OwnedFiles}, which spares the user's files. */
  @Test
  void onlyOwnedFilesDeletesOutsideTemporaryFoldersAndCaches() {
    List<String> inTemporaryFolders =
        List.of(
            "BuildInfluences",
            "Campaign",
            "CatchStyle",
            "ClangDriver",
            "CompilerLog",
            "CompilerQuery",
            "CompilerWrapper",
            "CopiedBuild",
            "DependencyLog",
            "EmittedFunctions",
            "EnvironmentProbe",
            "HiddenNames",
            "ImageBuilder",
            "JdkPatch",
            "JoinedSource",
            "NativeBuild",
            "PortableRunner",
            "ReplayServer",
            "Revision",
            "Runner",
            "ScratchFolder",
            "SuiteCompiler",
            "TaskRounds",
            "TaskRun");
    List<String> inCaches =
        List.of(
            "EngineRuntime",
            "HostHeaders",
            "LibraryBitcode",
            "NativeLibraries",
            "ObjectCache",
            "OpenMpHeader",
            "ReplayRuntime",
            "SparkDriver");
    List<String> afterReserving = List.of("ClausalProof");

    assertThat(
            classesWith(
                "Files(\\.|::)(delete|deleteIfExists|move)\\b|(?i:file)(\\(\\))?\\.(delete|renameTo|deleteOnExit)\\("))
        .contains("OwnedFiles")
        .isSubsetOf(
            Stream.of(List.of("OwnedFiles"), inTemporaryFolders, inCaches, afterReserving)
                .flatMap(List::stream)
                .toList());
  }

  /** These classes write by themselves only into temporary folders, or to paths they reserved. */
  @Test
  void aClassThatKnowsAFolderOfTheUserWritesThereThroughOwnedFiles() {
    List<String> knowing =
        classesWith(
            "\\b(OutputFolder|ProjectLayout|CommittedFolder|TestFolder|OwnedFiles|Options\\.(OUT|EXPORT\\w*))\\b|\\.(out|export|testFolder)\\(\\)");

    assertThat(
            classesWith(
                "Files(\\.|::)(write|writeString|copy|newOutputStream|newBufferedWriter|newByteChannel)\\b|new"
                    + " (FileOutputStream|FileWriter|RandomAccessFile)\\(|redirect(Output|Error)\\((?!(\\w+\\.)?Redirect\\.(DISCARD|INHERIT))"))
        .filteredOn(knowing::contains)
        .contains("OwnedFiles")
        .isSubsetOf(
            "OwnedFiles",
            "BuildWorkspace",
            "CLibrary",
            "FolderCopy",
            "FunctionFolders",
            "PathsFile",
            "ProgramExport",
            "Shipment",
            "TaskArchive",
            "TestWorkspace",
            "TrialBuild");
  }

  /** Each of these classes reads a file before it changes it, or has created the folder. */
  @Test
  void fewClassesMayVouchForAFile() {
    assertThat(
            classesWith("OwnedFiles(\\.|::)(rewrite|remove|addTemporaryFolder|withoutRecord)\\b"))
        .containsExactlyInAnyOrder(
            "Backup",
            "CommittedFolder",
            "DiffJob",
            "GitIgnore",
            "LinkWrappers",
            "MergeCommand",
            "ModuleServices",
            "OldBuild",
            "OldFolder",
            "OutputFolder",
            "RowInstaller",
            "RowUpdater",
            "ScratchFolder",
            "SuiteFormatter",
            "TaskRun",
            "TestFolder");
  }

  private static List<String> classesWith(String sign) {
    Predicate<String> has = Pattern.compile(sign).asPredicate();
    return SOURCES.keySet().stream().filter(name -> has.test(SOURCES.get(name))).toList();
  }
}
