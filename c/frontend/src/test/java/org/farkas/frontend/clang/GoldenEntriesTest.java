package org.farkas.frontend.clang;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ContentHash;
import org.farkas.certificate.legacy.LegacyEntries;
import org.farkas.frontend.clang.lowering.CppRuntime;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.cpp.Edition;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stored C++ inputs are parameters of generated entries and results of generated stubs, so released
 * texts must not change. Each line of a golden file has the name of an entry or stub, a hash of its
 * text, and the entry's plan hash.
 */
@InTier(Tier.GATE)
class GoldenEntriesTest {
  private static final Pattern MARKER = Pattern.compile("# 1 \"farkas-((entry|double)/[^/\"]+).*");
  private static final int HASH_DIGITS = 12;
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"first", "second"})
  void releasedTextsAndHashesStay(String edition) throws IOException {
    NativeBuild.resource(folder, "library_values.h");
    Path source = NativeBuild.resource(folder, "library_values.cpp");
    CppOptions options =
        edition.equals("first")
            ? CppOptions.FIRST_EDITION
            : CppOptions.DEFAULT.with(Edition.SECOND);
    Program program =
        ClangFrontEnd.load(
            source,
            List.of(),
            List.of("-std=c++20", "-isystem", folder.toString()),
            MarkRequest.NONE,
            EntryRequest.DIRECT.with(options.with(new LegacyEntries())),
            Files.createDirectory(folder.resolve("scratch")));

    List<String> lines = new ArrayList<>();
    texts(program)
        .forEach(
            (name, text) ->
                lines.add(name + " " + shortened(text.toString()) + planHash(program, name)));
    Path golden = NativeBuild.resource(folder, "library_values_" + edition + ".txt");
    assertThat(lines).containsExactlyElementsOf(Files.readAllLines(golden));
  }

  /** By the name in their line markers, the hashes of the generated definitions. */
  private Map<String, ContentHash> texts(Program program) throws IOException {
    Map<String, ContentHash> texts = new TreeMap<>();
    ContentHash current = new ContentHash();
    // This part of the run-time follows the last entry without a line marker.
    String text =
        Files.readString(program.instrumentedFile()).replace(CppRuntime.streamChecks(), "");
    for (String line : text.lines().toList()) {
      Matcher marker = MARKER.matcher(line);
      if (marker.matches()) {
        current = texts.computeIfAbsent(marker.group(1), _ -> new ContentHash());
      }
      current.add(line.replace(folder.toString(), ""));
    }
    return texts;
  }

  private static String planHash(Program program, String name) {
    return program
        .source()
        .function(name.replace("entry/", ""))
        .flatMap(FunctionInfo::cpp)
        .flatMap(CppFunction::entry)
        .map(entry -> " " + shortened(entry.planHash()))
        .orElse("");
  }

  private static String shortened(String hash) {
    return hash.substring(0, HASH_DIGITS);
  }
}
