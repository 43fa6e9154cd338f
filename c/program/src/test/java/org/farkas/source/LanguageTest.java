package org.farkas.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.farkas.source.language.Language;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LanguageTest {
  @ParameterizedTest
  @CsvSource({
    "a.c, C", "a.h, C", "a, C", "lib.cpp/a, C", "a.cpp.c, C", "a.cppm, C",
    "a.C, CPP", "a.H, CPP", "a.CPP, CPP", "src/a.c++, CPP", "a.b.hpp, CPP", "a.ipp, CPP"
  })
  void theNameOfAFileGivesItsLanguage(String file, Language expected) {
    assertThat(Language.of(Path.of(file))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"-std=c11, true, false", "--std=gnu++20, false, true", "-DX=a++, true, true"})
  void aStandardIsForItsOwnLanguage(String flag, boolean forC, boolean forCpp) {
    assertThat(Language.C.takesFlag(flag)).isEqualTo(forC);
    assertThat(Language.CPP.takesFlag(flag)).isEqualTo(forCpp);
  }
}
