package org.farkas.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.cpp.Edition;
import org.junit.jupiter.api.Test;

class EditionTest {
  private static final Path FILE = Path.of("unit.cpp");

  @Test
  void resultsWithoutAnEditionHaveNoLaterFeature() {
    CppOptions stored = CppOptions.stored(FILE, Map.of());

    assertThat(Edition.Feature.values()).noneMatch(stored::has);
    assertThat(stored.settings(FILE)).isEmpty();
  }

  @Test
  void newResultsRecordTheEditionWithAllFeatures() {
    Map<String, String> settings = CppOptions.DEFAULT.settings(FILE);

    assertThat(settings).isEqualTo(Map.of("entryEdition", "3"));
    assertThat(Edition.Feature.values()).allMatch(CppOptions.stored(FILE, settings)::has);
  }

  @Test
  void theSecondEditionIsReadAndWrittenAgain() {
    Map<String, String> settings = Map.of("entryEdition", "2");
    CppOptions stored = CppOptions.stored(FILE, settings);
    assertThat(stored.has(Edition.Feature.SIGNATURE_TEMPLATES)).isFalse();
    assertThat(stored.settings(FILE)).isEqualTo(settings);
  }
}
