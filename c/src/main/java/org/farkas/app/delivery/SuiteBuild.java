package org.farkas.app.delivery;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.dialect.HostCopies;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * How one test program is built. Paths are relative to the tests folder.
 *
 * @param needsClang whether gcc does not take the source
 * @param flags for every C file
 * @param pkgConfig the package of the test framework; empty if it has none
 * @param unity the folder of Unity's sources, if the suite needs them and they were found; else
 *     empty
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
    String unity) {

  /** A file to compile, with the flags that only it gets. */
  public record Part(String source, List<String> flags) {
    public boolean cpp() {
      return Language.of(Path.of(source)) == Language.CPP;
    }
  }

  /**
   * The build of a delivered suite.
   *
   * @param files of the suite, without the program that shows findings
   */
  public static SuiteBuild of(
      EmissionRequest request, List<String> files, Optional<TestFramework> framework, Path folder) {
    Stream<Part> own = files.stream().map(file -> new Part(file, List.of()));
    Stream<Part> others =
        request.others().stream().map(other -> new Part(other.path(), other.renamings()));
    boolean unity = framework.filter(each -> each.packageName().isEmpty()).isPresent();
    return new SuiteBuild(
        "test_" + request.unit(),
        !request.compilers().withGcc(),
        request.compilerFlags(),
        Stream.concat(own, others).toList(),
        request.compilers().libraries(),
        framework.flatMap(TestFramework::packageName).orElse(""),
        unity,
        unity ? unityFolder(request.compilerFlags(), folder) : "");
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
        libraries,
        "",
        false,
        "");
  }

  private static String unityFolder(List<String> flags, Path folder) {
    return flags.stream()
        .map(flag -> flag.replaceFirst("^-I", ""))
        .filter(path -> !path.isEmpty() && Files.exists(folder.resolve(path).resolve("unity.c")))
        .findFirst()
        .orElse("");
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
    String folder = HostCopies.folderOf(program.substring("test_".length()));
    return flags.contains("-I" + folder)
        ? Optional.of(folder + "/" + HostCopies.CHECKSUMS)
        : Optional.empty();
  }

  public List<String> widthFlags() {
    return ClangFrontEnd.widthFlags(flags);
  }
}
