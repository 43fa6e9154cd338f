package org.farkas.frontend.clang.driver;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The flags of a build that Farkas replaces with the nearest ones that it supports. The code still
 * gets tests, but no proofs where they matter.
 *
 * @param inexactFloats such as {@code -ffast-math}
 * @param oldStandard one before C++11, which the generated code needs
 */
@NullMarked
public record ReplacedFlags(
    Optional<String> inexactFloats, boolean openMp, Optional<String> oldStandard) {
  private static final String FINITE = "__FINITE_MATH_ONLY__";
  private static final Pattern OPEN_MP = Pattern.compile("-fopenmp(=.*)?");
  private static final Pattern OLD_STANDARD = Pattern.compile("-?-std=(c|gnu)\\+\\+(98|03)|-ansi");
  private static final Pattern PRAGMA = Pattern.compile("(?m)^\\s*#\\s*pragma\\s+omp\\b");

  public static ReplacedFlags of(List<String> flags) {
    return new ReplacedFlags(
        FlagMeanings.inexactFloats(flags),
        flags.stream()
            .skip(flags.lastIndexOf("-fno-openmp") + 1L)
            .anyMatch(OPEN_MP.asMatchPredicate()),
        Optional.empty());
  }

  /** The same for a C++ file with these flags. */
  public ReplacedFlags forCpp(List<String> flags) {
    return new ReplacedFlags(
        inexactFloats,
        openMp,
        Optional.of(ClangFlags.cppStandard(flags)).filter(OLD_STANDARD.asMatchPredicate()));
  }

  /** What takes the place of a flag. Its macro stays, so that the same lines are compiled. */
  List<String> inPlaceOf(String flag) {
    if (openMp && OPEN_MP.matcher(flag).matches()) {
      return List.of("-D_OPENMP=201511");
    }
    if (oldStandard.filter(flag::equals).isPresent()) {
      return List.of(
          flag.contains("gnu") ? "-std=gnu++11" : "-std=c++11",
          "-Wno-narrowing",
          "-Wno-reserved-user-defined-literal");
    }
    // Without -fsingle-precision-constant, expressions would have other types.
    if (inexactFloats.isPresent()
        && FlagMeanings.inexactFloats(List.of(flag)).isPresent()
        && !flag.equals("-fsingle-precision-constant")) {
      return switch (flag) {
        // -O0 says that the build optimises.
        case "-Ofast" -> List.of("-O0", "-D__FAST_MATH__", "-U" + FINITE, "-D" + FINITE);
        case "-ffast-math" -> List.of("-D__FAST_MATH__", "-U" + FINITE, "-D" + FINITE);
        case "-ffinite-math-only" -> List.of("-U" + FINITE, "-D" + FINITE);
        default -> List.of();
      };
    }
    return List.of(flag);
  }

  /** Why a preprocessed file gets no proofs at all. In C, floats are judged for each function. */
  public Optional<String> proofObstacle(String text, Language language) {
    if (openMp && PRAGMA.matcher(text).find()) {
      return Optional.of("it is tested without its OpenMP directives");
    }
    return oldStandard
        .map(_ -> "it is tested as C++11")
        .or(
            () ->
                inexactFloats
                    .filter(_ -> language == Language.CPP)
                    .map("it is tested without %s"::formatted));
  }
}
