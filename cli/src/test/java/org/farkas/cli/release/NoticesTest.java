package org.farkas.cli.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The notices of the release archive name the native code that the libraries really hold. */
class NoticesTest {
  private static final Path LICENSES = CHECKOUT.resolve("scripts/release/licenses");

  private static String notices() throws IOException {
    return Files.readString(LICENSES.resolve("NOTICES.txt"));
  }

  private static byte[] resource(String name) throws IOException {
    try (InputStream in = NoticesTest.class.getResourceAsStream(name)) {
      assertThat(in).as(name).isNotNull();
      return in.readAllBytes();
    }
  }

  private static String first(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @Test
  void gmpAndMpfrHaveTheVersionsOfTheBitwuzlaLibrary(@TempDir Path folder) throws Throwable {
    Path library = Files.write(folder.resolve("copy.so"), resource("/native/libbitwuzlaj.so"));
    try (Arena arena = Arena.ofConfined()) {
      SymbolLookup symbols = SymbolLookup.libraryLookup(library, arena);
      MemorySegment gmp =
          symbols.findOrThrow("__gmp_version").reinterpret(8).get(ValueLayout.ADDRESS, 0);
      MemorySegment mpfr =
          (MemorySegment)
              Linker.nativeLinker()
                  .downcallHandle(
                      symbols.findOrThrow("mpfr_get_version"),
                      FunctionDescriptor.of(ValueLayout.ADDRESS))
                  .invokeExact();
      assertThat(notices())
          .containsPattern("GMP %s +\\S+gmp-%<s.tar".formatted(gmp.reinterpret(32).getString(0)))
          .containsPattern(
              "MPFR %s +\\S+mpfr-%<s.tar".formatted(mpfr.reinterpret(32).getString(0)));
    }
    String pom = Files.readString(CHECKOUT.resolve("pom.xml"));
    assertThat(notices()).contains(first("<bitwuzla.version>(.*)<", pom));
  }

  @Test
  void soPlexAndBoostAreInTheScipLibrary() throws IOException {
    String scip = new String(resource("/ortools-linux-x86-64/libscip.so.10.0"), ISO_8859_1);
    assertThat(scip.contains("5boost14multiprecision")).isTrue();
    assertThat(notices()).contains("Boost", first("(SoPlex \\d+\\.\\d+\\.\\d+)", scip));
  }

  @Test
  void eachNamedLicenceHasItsText() throws IOException {
    assertThat(
            Pattern.compile("\\b(BSD-\\d-Clause|BSL-[\\d.]+|[EM]PL-[\\d.]+|LGPL-[\\d.]+|MIT|Zlib)")
                .matcher(notices())
                .results()
                .map(MatchResult::group))
        .contains("BSL-1.0")
        .allSatisfy(name -> assertThat(LICENSES.resolve(name + ".txt")).isNotEmptyFile());
  }
}
