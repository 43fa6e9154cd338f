package org.farkas.replay.trial;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.board.DeviceMemory;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.dialect.HostCopies;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.InstalledCompilers;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * How one test program is built. Paths are relative to the tests folder.
 *
 * @param needsClang whether gcc does not take the source
 * @param flags for every C file
 * @param pkgConfig the package of the test framework; empty if it has none
 * @param unity the folder of Unity's sources, if the suite needs them and they were found; else
 *     empty
 * @param redirected empty or one; see {@link #forBoard}
 * @param compiler the name or path of the build's compiler; empty if it is the usual one
 */
@NullMarked
public record SuiteBuild(
    String program,
    boolean needsClang,
    List<String> flags,
    List<Part> parts,
    List<String> libraries,
    String pkgConfig,
    boolean needsUnity,
    String unity,
    List<Redirected> redirected,
    String compiler) {
  /** The flags that only this machine's compilers need or know. */
  private static final Pattern OF_HOST =
      Pattern.compile(
          "-m.*|-pthread|-latomic|-f(no-)?(pic|PIC|pie|PIE|plt|stack-clash-protection)"
              + "|-fcf-protection.*");

  private static final Pattern TARGET_MACRO = Pattern.compile("-D(__(?:ARM|riscv|AVR)\\w*)(=.*)?");

  /**
   * What differs on a board if the suite has device registers.
   *
   * @param others the parts after the first
   */
  public record Redirected(List<String> flags, List<Part> others) {}

  /** A build without a framework, which is the same on boards. */
  public SuiteBuild(
      String program,
      boolean needsClang,
      List<String> flags,
      List<Part> parts,
      List<String> libraries) {
    this(program, needsClang, flags, parts, libraries, "", false, "", List.of(), "");
  }

  /** The same for the compiler of a toolchain. */
  public SuiteBuild with(BuildToolchain toolchain) {

    return new SuiteBuild(
        program,
        needsClang,
        flags,
        parts,
        libraries,
        pkgConfig,
        needsUnity,
        unity,
        redirected,
        toolchain.named());
  }

  /** Links even if functions that no test reaches lack their stubs. */
  public SuiteBuild withoutUnusedCode() {
    List<String> sections = List.of("-ffunction-sections", "-fdata-sections");
    return new SuiteBuild(
        program,
        needsClang,
        Stream.concat(flags.stream(), sections.stream()).toList(),
        parts.stream()
            .map(
                it ->
                    it.cpp()
                        ? new Part(
                            it.source(),
                            Stream.concat(it.flags().stream(), sections.stream()).toList())
                        : it)
            .toList(),
        Stream.concat(libraries.stream(), Stream.of("-Wl,--gc-sections")).toList(),
        pkgConfig,
        needsUnity,
        unity,
        redirected,
        compiler);
  }

  public SuiteBuild withAccessHooks() {
    boolean ofCpp = ownParts().stream().allMatch(Part::cpp);
    return new SuiteBuild(
        program,
        needsClang,
        ofCpp ? flags : AccessHooks.added(flags),
        parts.stream()
            .map(it -> ofCpp ? new Part(it.source(), AccessHooks.added(it.flags())) : it)
            .toList(),
        libraries,
        pkgConfig,
        needsUnity,
        unity,
        redirected.stream()
            .map(it -> new Redirected(AccessHooks.added(it.flags()), it.others()))
            .toList(),
        compiler);
  }

  /** The build's compiler for the files of a language, if it is not the usual one. */
  public Optional<String> compilerFor(boolean cpp) {

    return compiler.isEmpty() || cpp != parts.getFirst().cpp()
        ? Optional.empty()
        : Optional.of(compiler);
  }

  /** The compiler that its Makefile takes here; gcc by its own name if it is the usual one. */
  public String hostCompiler(boolean cpp) {
    Language language = cpp ? Language.CPP : Language.C;
    Optional<Path> gcc = Executables.find(language.gnuCompiler()).map(ProjectFiles::real);
    return compilerFor(cpp)
        .filter(name -> Executables.find(name).isPresent() || Files.isExecutable(Path.of(name)))
        .or(
            () ->
                InstalledCompilers.usual(language)
                    .filter(usual -> !gcc.equals(Optional.of(ProjectFiles.real(usual))))
                    .map(usual -> String.valueOf(usual.getFileName())))
        .orElse(language.gnuCompiler());
  }

  /** A file to compile, with the flags that only it gets. */
  public record Part(String source, List<String> flags) {
    public boolean cpp() {
      return Language.of(Path.of(source)) == Language.CPP;
    }

    /** The words that name the file to a compiler; one for C++ must be told of a C file. */
    public List<String> input(boolean cppCompiler) {
      return cppCompiler && !cpp() ? List.of("-x", "c", source) : List.of(source);
    }

    /** The file with its own flags, for a compiler for C++. */
    public List<String> argumentsForCpp() {
      return Stream.concat(flags.stream(), input(true).stream()).toList();
    }
  }

  /**
   * The build of a delivered suite.
   *
   * @param files of the suite, without the program that shows findings
   */
  public static SuiteBuild of(
      EmissionRequest request,
      Optional<Redirected> redirected,
      List<String> files,
      Optional<TestFramework> framework,
      Path folder) {

    Optional<CatchStyle> style =
        framework.filter(CatchStyle.class::isInstance).map(CatchStyle.class::cast);
    Stream<Part> own =
        files.stream().map(file -> new Part(file, style.map(CatchStyle::flag).stream().toList()));
    Stream<Part> others = partsOf(request.others()).stream();
    boolean unity =
        style.isEmpty() && framework.filter(each -> each.packageName().isEmpty()).isPresent();
    return new SuiteBuild(
        "test_" + request.unit(),
        !request.compilers().withGcc(),
        request.compilerFlags(),
        Stream.concat(own, others).toList(),
        Stream.concat(
                style.stream()
                    .flatMap(
                        it ->
                            it
                                .libraries(request.source().pointerBytes() == Integer.BYTES)
                                .stream()),
                request.compilers().libraries().stream())
            .toList(),
        framework.flatMap(TestFramework::packageName).orElse(""),
        unity,
        unity ? unityFolder(request.compilerFlags(), folder) : "",
        redirected.stream().toList(),
        "");
  }

  public static List<Part> partsOf(List<OtherFile> others) {
    return others.stream().map(other -> new Part(other.path(), other.renamings())).toList();
  }

  /**
   * The build of a plain C suite with a cross-compiler, without the flags that choose the board.
   * Its libraries are all the arguments for the linker.
   */
  public SuiteBuild forBoard() {
    Redirected own =
        redirected.isEmpty() ? new Redirected(flags, otherParts()) : redirected.getFirst();
    return new SuiteBuild(
        program,
        needsClang,
        forBoard(redefining(own.flags()), List.of("-ffunction-sections", "-fdata-sections")),
        Stream.concat(Stream.of(parts.getFirst()), own.others().stream()).toList(),
        forBoard(libraries, List.of("-Wl,--gc-sections")),
        pkgConfig,
        needsUnity,
        unity,
        List.of(),
        "");
  }

  /**
   * The target's macros stay, so that the source is the same on every board. Each is undefined
   * first, because a cross-compiler warns if it has its own value.
   */
  private static List<String> redefining(List<String> flags) {
    List<String> result = new ArrayList<>();
    for (String flag : flags) {
      Matcher macro = TARGET_MACRO.matcher(flag);
      if (macro.matches() && !flags.contains("-U" + macro.group(1))) {
        result.add("-U" + macro.group(1));
      }
      result.add(flag);
    }
    return result;
  }

  private static List<String> forBoard(List<String> words, List<String> added) {
    return Stream.concat(
            words.stream()
                .filter(word -> !OF_HOST.matcher(word).matches() && !added.contains(word)),
            added.stream())
        .toList();
  }

  /** The build of the suite of a C++ file. */
  public static SuiteBuild ofCpp(
      String file,
      List<String> flags,
      List<Part> others,
      List<String> libraries,
      boolean needsClang) {
    return new SuiteBuild(
        file.replaceFirst("\\.cpp$", ""),
        needsClang,
        ClangFrontEnd.widthFlags(flags),
        Stream.concat(Stream.of(new Part(file, flags)), others.stream()).toList(),
        libraries);
  }

  /** The folder of Unity's sources among those of some flags; empty text if none has them. */
  public static String unityFolder(List<String> flags, Path folder) {
    return flags.stream()
        .map(flag -> flag.replaceFirst("^-I", ""))
        .filter(path -> !path.isEmpty() && Files.exists(folder.resolve(path).resolve("unity.c")))
        .findFirst()
        .orElse("");
  }

  /** The files with the tests, which lie in the tests folder. The others are the user's code. */
  public List<Part> ownParts() {
    return parts.stream().filter(part -> !part.source().contains("/")).toList();
  }

  /** The header that may hold the supporting code of the first file. */
  public String supportFile() {
    return program + ".h";
  }

  /**
   * The names of its own parts, and of their supporting header if the suite in a folder has one.
   */
  public List<String> ownFiles(Path tests) {
    List<String> names = new ArrayList<>(ownParts().stream().map(Part::source).toList());
    Path header = tests.resolve(supportFile());
    if (!names.isEmpty() && Files.isRegularFile(header)) {
      Path suite = tests.resolve(names.getFirst());
      // The team may have a header of its own with that name.
      if (mentions(header, "written by Farkas")
          && (!Files.exists(suite) || mentions(suite, supportFile()))) {
        names.add(supportFile());
      }
    }
    return names;
  }

  private static boolean mentions(Path file, String text) {
    return ProjectFiles.text(file, StandardCharsets.ISO_8859_1).contains(text);
  }

  /** The same with the libraries of another build too. */
  public SuiteBuild withLibrariesOf(SuiteBuild other) {
    List<String> all =
        libraries.containsAll(other.libraries)
            ? libraries
            : Stream.concat(
                    other.libraries.stream()
                        .filter(it -> !it.startsWith(SuiteCompilers.OVERRIDING)),
                    libraries.stream())
                .distinct()
                .toList();
    return new SuiteBuild(
        program, needsClang, flags, parts, all, pkgConfig, needsUnity, unity, redirected, compiler);
  }

  /** The same with further flags for the linker. */
  public SuiteBuild withLibraries(List<String> more) {
    List<String> all = Stream.concat(more.stream(), libraries.stream()).toList();
    return new SuiteBuild(
        program, needsClang, flags, parts, all, pkgConfig, needsUnity, unity, redirected, compiler);
  }

  /** The build of its own files, with objects in place of the user's. */
  public SuiteBuild withObjects(List<String> objects, boolean clang) {
    return new SuiteBuild(
        program,
        clang,
        flags,
        ownParts(),
        Stream.concat(objects.stream(), libraries.stream()).toList(),
        pkgConfig,
        needsUnity,
        unity,
        List.of(),
        compiler);
  }

  /** The same with further flags for each file. */
  public SuiteBuild withPartFlags(List<String> more) {
    List<Part> all =
        parts.stream()
            .map(
                it ->
                    new Part(
                        it.source(), Stream.concat(it.flags().stream(), more.stream()).toList()))
            .toList();
    return new SuiteBuild(
        program,
        needsClang,
        flags,
        all,
        libraries,
        pkgConfig,
        needsUnity,
        unity,
        redirected,
        compiler);
  }

  /** The same framework with other files, which have all their flags. */
  public SuiteBuild withParts(List<Part> others, boolean clang) {
    return new SuiteBuild(
        program,
        clang,
        widthFlags(),
        others,
        libraries,
        pkgConfig,
        needsUnity,
        unity,
        List.of(),
        compiler);
  }

  public Optional<CatchStyle> catchStyle() {
    return CatchStyle.of(parts.getFirst().flags());
  }

  /** Its framework, as {@code --framework} names it. */
  public String framework() {
    if (pkgConfig.equals("gtest") || libraries.contains("-lgtest")) {
      return "googletest";
    }
    return needsUnity
        ? "unity"
        : pkgConfig.isEmpty() ? catchStyle().map(CatchStyle::name).orElse("plain") : pkgConfig;
  }

  public boolean cpp() {
    return parts.stream().anyMatch(Part::cpp);
  }

  /** The flags of one file. Of those for C files, a C++ file gets only the width. */
  public List<String> flagsOf(Part part) {
    return Stream.concat((part.cpp() ? widthFlags() : flags).stream(), part.flags().stream())
        .toList();
  }

  /** The checksums of the files that the suite compiles copies of, if there are any. */
  public Optional<String> checksums() {
    String unit = program.substring("test_".length());
    return Stream.of(HostCopies.folderOf(unit), DeviceMemory.folderOf(unit))
        .filter(folder -> flags.contains("-I" + folder))
        .map(folder -> folder + "/" + HostCopies.CHECKSUMS)
        .findFirst();
  }

  public List<String> widthFlags() {
    return ClangFrontEnd.widthFlags(flags);
  }

  /** The parts after the first, which has the tests. */
  public List<Part> otherParts() {
    return parts.subList(1, parts.size());
  }

  /** The build with another file in place of one part, and without a framework. */
  public SuiteBuild withPart(int index, Path file) {
    List<Part> all = new ArrayList<>(parts);
    all.set(index, new Part(file.toString(), parts.get(index).flags()));
    return new SuiteBuild(program, needsClang, flags, all, libraries);
  }

  /** The build with one more file and further flags, and without a framework. */
  public SuiteBuild plus(Part part, List<String> more) {
    return new SuiteBuild(
        program,
        needsClang,
        Stream.concat(flags.stream(), more.stream()).toList(),
        Stream.concat(parts.stream(), Stream.of(part)).toList(),
        libraries);
  }
}
