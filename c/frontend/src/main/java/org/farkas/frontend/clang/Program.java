package org.farkas.frontend.clang;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.exec.library.LibraryModels;
import org.farkas.frontend.clang.dialect.HostCopies;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.harness.script.Scripts;
import org.farkas.ir.Module;
import org.farkas.source.SourceModel;
import org.farkas.source.SourceWords;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.language.Language;
import org.farkas.source.marks.UnmarkedCode;

/**
 * One C file, read and instrumented.
 *
 * <p>The instrumented text is the preprocessed file with calls of {@code __farkas_condition},
 * {@code __farkas_begin}, {@code __farkas_end} and {@code __farkas_switch} around its conditions,
 * decisions and switch operands. It compiles with gcc and clang, keeps {@code #include} lines of
 * system headers, and names the user's files and lines by line markers. A function {@code main} is
 * called {@link BuildSettings#RENAMED_MAIN} in it, so that a harness in the same translation unit
 * can have its own; everywhere else, IR included, it stays {@code main}.
 *
 * @param originalFile the file as the user gave it
 * @param instrumentedFile the instrumented text
 * @param companions the program's other files
 * @param clangFlags the user's flags for the original file, without those that name outputs
 * @param instrumentedFlags the flags for the instrumented text: {@code -include} and the like have
 *     been applied already
 * @param toolchain the compilers that build it
 * @param module all of it, linked with the models of library functions
 * @param notes what the user should know about how the files were read
 * @param clangRefusal why only gcc compiles the original files, if that is so
 * @param clangWarnings the names of those that {@code -Wall -Wextra} gives for a C file
 * @param copies what suites compile in place of the original files
 * @param doubles the stubs and fakes of a C++ file
 * @param unmarked the code that has no targets
 * @param mutated the same program with a switch for each of {@link SourceModel#mutants}
 */
public record Program(
    SourceModel source,
    Path originalFile,
    Path instrumentedFile,
    List<Companion> companions,
    List<String> clangFlags,
    List<String> instrumentedFlags,
    BuildToolchain toolchain,
    Bitcode bitcode,
    Module module,
    List<String> notes,
    Optional<String> clangRefusal,
    Set<String> clangWarnings,
    HostCopies copies,
    CppDoubles doubles,
    List<UnmarkedCode> unmarked,
    MutatedProgram mutated) {

  /**
   * The same of a program; what a file defines by itself, the compiler must not take for what it
   * knows.
   */
  public static List<String> semanticsFlags(SourceModel source) {
    List<String> flags = new ArrayList<>(BuildSettings.SEMANTICS_FLAGS);
    source.functions().stream()
        .filter(each -> each.defined() && LibraryModels.names().contains(each.name()))
        .forEach(each -> flags.add("-fno-builtin-" + each.name()));
    return List.copyOf(flags);
  }

  public Program {
    companions = List.copyOf(companions);
    clangFlags = List.copyOf(clangFlags);
    instrumentedFlags = List.copyOf(instrumentedFlags);

    notes = List.copyOf(notes);
  }

  /**
   * Another C file of the program, whose decisions are no targets.
   *
   * @param instrumentedFile its text, in which only operands of undefined operations on constants
   *     are hidden from the compiler
   * @param definesMain whether a program that links it must call its {@code main} something else
   * @param undefined IR names of the functions that it declares and does not define
   * @param functions IR names of the functions whose code comes from it; known only in a C++
   *     program, where they include the inline functions that the tested file does not use
   */
  public record Companion(
      Path originalFile,
      Path instrumentedFile,
      boolean definesMain,
      Set<String> undefined,
      Set<String> functions) {}

  /** The functions whose code comes from the program's other files. */
  public Set<String> linkedFunctions() {
    return source.language().has(Language.Trait.GENERATED_ENTRIES)
        ? companions.stream().flatMap(each -> each.functions().stream()).collect(Collectors.toSet())
        : source.otherFunctions();
  }

  /** The clang that all instrumented builds use. */
  public Path clangExecutable() {
    return toolchain.clang();
  }

  /**
   * What clang has made of the instrumented texts.
   *
   * @param own of the tested file, and then of the entries that were compiled apart from it
   * @param scripts call the thunks of a C++ file
   */
  public record Bitcode(List<Path> own, List<Path> companions, Scripts scripts) {
    public static final Bitcode NONE = new Bitcode(List.of(), List.of(), Scripts.NONE);
  }

  /** The words of the user's files, as far as they can still be read. */
  public SourceWords words() {
    return UserFiles.words(this);
  }

  /** The user's files that the program was made from, including headers. */
  public Set<Path> userFiles() {
    return UserFiles.all(this);
  }

  /** Tells the texts of the user's headers and of the program's other files from other texts. */
  public String hashOfOthers() {
    return UserFiles.hashOfOthers(this);
  }

  /** The name of a function in the instrumented text. */
  public static String nativeName(String function) {
    return function.equals("main") ? BuildSettings.RENAMED_MAIN : function;
  }

  /**
   * The name of a variable in the instrumented text: static locals are called by their function.
   */
  public static String nativeVariable(String irName) {
    return irName.startsWith("main.")
        ? BuildSettings.RENAMED_MAIN + irName.substring("main".length())
        : irName;
  }
}
