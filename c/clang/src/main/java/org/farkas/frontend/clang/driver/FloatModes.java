package org.farkas.frontend.clang.driver;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.source.language.FloatMode;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Finds how a build may evaluate floating-point code. The level of optimisation is not recorded, so
 * the answer holds for all levels.
 */
@NullMarked
final class FloatModes {
  /** The flags that can give x86 code an instruction for fused multiply-add, or take it away. */
  private static final Pattern OF_X86_FUSION =
      Pattern.compile("-march=[\\w.-]+|-m(no-)?(fma4?|xop|avx(512|10)[\\w.-]*)");

  private FloatModes() {}

  /** The mode of these flags, as the build gives them to its compiler. */
  static FloatMode of(List<String> flags, BuildToolchain toolchain) {
    Optional<CrossTarget> other = CrossTarget.of(flags).filter(each -> !each.isX86());
    if (other.isEmpty() && usesX87(flags)) {
      return FloatMode.EXTENDED;
    }
    return allowsContraction(flags, toolchain)
            && other.map(FloatModes::canFuse).orElseGet(() -> x86CanFuse(flags))
        ? FloatMode.FUSED
        : FloatMode.STRICT;
  }

  private static boolean usesX87(List<String> flags) {
    boolean narrow = FlagMeanings.narrow(CrossFlags.forHost(flags));
    return last(flags, "-mfpmath=").map(unit -> !unit.equals("sse")).orElse(narrow);
  }

  /** Clang contracts by default. So does gcc, except in the ISO modes of C. */
  private static boolean allowsContraction(List<String> flags, BuildToolchain toolchain) {
    boolean isoModeOfGcc =
        toolchain.compiler().isPresent()
            && toolchain.isGcc()
            && !toolchain.standIn()
            && !toolchain.cross()
            && toolchain.language() == Language.C
            && last(flags, "-std=").filter(name -> !name.startsWith("gnu")).isPresent();
    return last(flags, "-ffp-contract=").map(it -> !it.equals("off")).orElse(!isoModeOfGcc);
  }

  private static boolean x86CanFuse(List<String> flags) {
    List<String> chosen = flags.stream().filter(OF_X86_FUSION.asMatchPredicate()).toList();
    if (chosen.isEmpty()) {
      return false;
    }
    Map<String, String> macros = CompilerQuery.ofBuiltInClang().macros(chosen);
    // The build may run on a newer machine than this one.
    return chosen.contains("-march=native")
        || macros.containsKey("__FMA__")
        || macros.containsKey("__FMA4__");
  }

  private static boolean canFuse(CrossTarget target) {
    return switch (target.family()) {
      case ARM -> defines(target, "__ARM_FEATURE_FMA");
      case RISC_V -> last(target.options(), "-march=").isEmpty() || defines(target, "__riscv_flen");
      case AVR, MSP430 -> false;
      case OTHER -> true;
    };
  }

  private static boolean defines(CrossTarget target, String macro) {
    return CompilerQuery.ofBuiltInClang().macros(target.clangFlags()).containsKey(macro);
  }

  private static Optional<String> last(List<String> flags, String prefix) {
    return flags.reversed().stream()
        .filter(flag -> flag.startsWith(prefix))
        .map(flag -> flag.substring(prefix.length()))
        .findFirst();
  }
}
