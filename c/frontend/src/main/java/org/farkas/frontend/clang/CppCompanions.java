package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ContentHash;
import org.farkas.base.FrontEndPass;
import org.farkas.frontend.clang.ast.BuildDependences;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.bitcode.BitcodeLinker;
import org.farkas.frontend.clang.bitcode.BitcodeSymbols;
import org.farkas.frontend.clang.cpp.declared.LinkedSymbols;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.text.LineMarkers;
import org.farkas.source.BuildDependence;
import org.farkas.source.cpp.UnhashedText;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The C++ and C files that are linked with a C++ file. They get no marks, so their texts are only
 * preprocessed.
 */
@NullMarked
final class CppCompanions {
  private static final String RENAMED_MAIN = "farkas_other_main";
  private static final Pattern WORD = Pattern.compile("[A-Za-z_]\\w*");

  private record Compiled(Path text, Path bitcode, BitcodeSymbols symbols) {}

  private final SequencedMap<Path, Compiled> files = new LinkedHashMap<>();
  private final Set<String> words = new HashSet<>();
  private final Set<String> usersFiles = new HashSet<>();
  private final List<BuildDependence> dependences = new ArrayList<>();
  private Map<Path, Set<String>> functions = Map.of();
  private Optional<String> proofObstacle = Optional.empty();

  /**
   * Compiles the files.
   *
   * @param flags of the tested file
   * @throws DiagnosticException if one does not compile
   */
  CppCompanions(List<Path> others, Path clang, ClangFlags flags, Path scratch) throws IOException {
    for (Path file : others) {
      Language language = Language.of(file);
      ClangDriver driver = ClangFrontEnd.driver(language, clang, scratch);
      String name = "other" + files.size() + (language == Language.CPP ? ".cpp" : ".c");
      Path text = scratch.resolve(name);
      Path bitcode = scratch.resolve(name + BitcodeFile.SUFFIX);
      SourceSizeLimit.checkBytes(file, file);
      ClangFlags own = flags.with(List.of("-Dmain=" + RENAMED_MAIN));
      driver.expand(file, asTheBuildReads(file, driver, own.forLanguage(language), scratch), text);
      String expanded = Files.readString(text, StandardCharsets.ISO_8859_1);
      UserFiles.named(expanded).forEach(each -> usersFiles.add(each.toString()));
      dependences.addAll(BuildDependences.ofWholeFile(file.toString(), expanded, flags));
      String users = usersLines(expanded);
      WORD.matcher(users).results().forEach(each -> words.add(each.group()));
      // The hashes of the program cover the user's lines, and not those of system headers.
      Files.writeString(
          text,
          "/* %s */%s%s".formatted(new ContentHash().add(users), UnhashedText.REST, expanded),
          StandardCharsets.ISO_8859_1);
      Path folder = Files.createTempDirectory(scratch, "other");
      FrontEndPass.assign(folder, file);
      driver
          .in(folder)
          .compileToBitcode(
              text,
              driver.withNativeChecks(flags.forLanguage(language).preprocessed()),
              List.of(),
              bitcode);
      files.put(file, new Compiled(text, bitcode, BitcodeSymbols.of(bitcode)));
    }
  }

  private static String usersLines(String expanded) {
    StringBuilder out = new StringBuilder();
    boolean system = false;
    for (String line : expanded.lines().toList()) {
      Matcher marker = LineMarkers.PATTERN.matcher(line);
      if (marker.matches()) {
        system = LineMarkers.isSystem(marker);
      } else if (!system && !line.isBlank()) {
        out.append(line).append('\n');
      }
    }
    return out.toString();
  }

  /** The files and their headers, without system headers. */
  Set<String> usersFiles() {
    return usersFiles;
  }

  LinkedSymbols symbols(Set<Path> included) {
    Set<String> defined = new HashSet<>();
    Set<String> needed = new HashSet<>();
    for (Compiled each : files.values()) {
      defined.addAll(each.symbols().functions());
      defined.addAll(each.symbols().variables());
      needed.addAll(each.symbols().needed());
    }
    return new LinkedSymbols(defined, needed, words, included);
  }

  /** The bitcode of each file. */
  List<Path> bitcode() {
    return files.values().stream().map(Compiled::bitcode).toList();
  }

  /** The bitcode of the tested file together with that of these files. */
  synchronized Path linkedWith(Path own) {
    if (files.isEmpty()) {
      return own;
    }
    SequencedMap<Path, Path> bitcode = new LinkedHashMap<>();
    files.forEach((file, compiled) -> bitcode.put(file, compiled.bitcode()));
    Path linked = own.resolveSibling("linked-" + own.getFileName());
    functions = BitcodeLinker.link(own, bitcode, linked);
    return linked;
  }

  /** The files as they were last linked. */
  synchronized List<Program.Companion> all() {
    List<Program.Companion> all = new ArrayList<>();
    files.forEach(
        (file, compiled) ->
            all.add(
                new Program.Companion(
                    file,
                    compiled.text(),
                    compiled.symbols().functions().stream()
                        .anyMatch(it -> it.contains(RENAMED_MAIN)),
                    compiled.symbols().needed(),
                    functions.getOrDefault(file, Set.of()))));
    return all;
  }

  /** The code that the build's compiler may give another meaning. */
  List<BuildDependence> dependences() {
    return dependences;
  }

  /** Why one of the files is not what the build compiles. */
  Optional<String> proofObstacle() {
    return proofObstacle;
  }

  private List<String> asTheBuildReads(
      Path file, ClangDriver driver, ClangFlags flags, Path scratch) throws IOException {
    if (flags.target().isPresent()) {
      return flags.original(); // cross-compiled C++ gets no proofs
    }
    CheckedSources sources =
        CheckedSources.scanned(file, driver, flags, Files.createTempDirectory(scratch, "other"));
    sources.followCompiler(file, true);
    proofObstacle = proofObstacle.or(sources.flags()::proofObstacle);
    return sources.flagsFor(file);
  }
}
