package org.farkas.frontend.clang.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LibraryConstantsTest {
  private static final LibraryConstants CONSTANTS =
      new LibraryConstants(
          """
          # 1 "/usr/include/asm-generic/errno-base.h" 1 3 4
          #define EINVAL 22
          # 1 "/usr/include/vendor.h" 1 3 4
          #define NEVER_HEARD_OF 7
          #define REPLACED 8
          #define EOF (-1)
          #define CALLED(x) x
          # 2 "pump.c" 2
          #define REPLACED 9
          #define OWN 1
          """);

  @Test
  void everyConstantOfTheLibraryMayDifferUnlessItIsKnownToBeFixed() {
    assertThat(CONSTANTS.obstacleIn("int x = NEVER_HEARD_OF;"))
        .contains("NEVER_HEARD_OF may have another value on the target");
    assertThat(CONSTANTS.obstacleIn("int x = CALLED(EINVAL + EOF + REPLACED + OWN);")).isEmpty();
    assertThat(CONSTANTS.obstacleIn("/* NEVER_HEARD_OF */")).isEmpty();
  }
}
