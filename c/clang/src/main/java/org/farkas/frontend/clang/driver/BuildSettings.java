package org.farkas.frontend.clang.driver;

import java.util.ArrayList;
import java.util.List;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Names and flags that every build of the user's code must agree on. */
@NullMarked
public final class BuildSettings {
  /** The name of the user's {@code main} in the instrumented text. */
  public static final String RENAMED_MAIN = "farkas_user_main";

  /** Flags that fix what the program means; the same for bitcode, replay and emitted tests. */
  public static final List<String> SEMANTICS_FLAGS = List.of("-O0", "-ffp-contract=off");

  /** Flags for bitcode: they make clang emit a check wherever a declaration forbids NULL. */
  public static final List<String> SANITIZER_FLAGS =
      List.of("-fsanitize=nonnull-attribute", "-fsanitize-trap=nonnull-attribute");

  /** Flags for the bitcode of generated code that is compiled without the user's text. */
  public static final List<String> GENERATED_FLAGS =
      List.of("-g0", "-fno-builtin", "-fno-sanitize=all");

  private BuildSettings() {}

  /** The flags that follow the user's for bitcode in which no branch is removed. */
  public static List<String> bitcodeFlags(List<String> userFlags) {
    List<String> flags = new ArrayList<>(SEMANTICS_FLAGS);
    flags.addAll(
        List.of("-Xclang", "-disable-O0-optnone", "-g", "-gdwarf-4", "-fno-discard-value-names"));
    // Without LLVM's passes, an always_inline function stays a function with targets of its own.
    flags.addAll(List.of("-Xclang", "-disable-llvm-passes"));
    // Native programs have fixed addresses, and the sanitizers walk their stacks.
    flags.addAll(List.of("-fno-pic", "-fno-pie", "-funwind-tables"));
    flags.addAll(List.of("-fbracket-depth=100000", "-c", "-emit-llvm"));
    if (!FlagMeanings.allowsNull(userFlags)) {
      flags.addAll(SANITIZER_FLAGS);
    }
    return flags;
  }

  /**
   * Further flags for bitcode from which native programs are derived; each keeps some of the
   * checks. Checks of pointers would make the library of C++ slow to compile. The exponent of a
   * shift traps, so that its check can be told from that of the base.
   */
  public static List<String> nativeChecks(Language language) {
    String checks =
        "shift-base,array-bounds,vla-bound,"
            + (language.has(Language.Trait.CLASS_LIBRARY)
                ? "enum,bool,integer-divide-by-zero,float-cast-overflow,builtin"
                : "null,pointer-overflow,float-cast-overflow,builtin");
    return List.of(
        "-fsanitize=shift-exponent," + checks,
        "-fsanitize-trap=shift-exponent",
        "-fsanitize-recover=" + checks,
        "-fsanitize-minimal-runtime");
  }
}
