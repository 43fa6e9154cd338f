package org.farkas.frontend.clang.driver;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which attributes the build's compiler honours and Farkas's clang ignores. Both compilers
 * are asked, so an attribute of a later gcc counts until it is listed here as harmless.
 */
@NullMarked
public final class IgnoredAttributes {
  /** These only choose warnings, optimisations, hardening, calling conventions or placement. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          """
          access | nonstring | designated_init | tainted_args | warn_if_not_aligned | fd_arg.*
          | null_terminated_string_arg | nonnull_if_nonzero | flag_enum | expected_throw
          | no(clone|ipa|plt|_icf|_reorder|_stack_limit|_dangling) | no_sanitize.* | no_address_.*
          | externally_visible | stack_protect | simd | symver | strub | cf_check | fentry_.*
          | indirect_(branch|return) | function_return | ms_hook_prologue | nodirect_extern_access
          | (long|short)_?call | isr | interrupt.* | signal | pcs | cmse_.* | OS_(main|task)
          | progmem | near | far | (no)?(micro)?mips(16)?
          """,
          Pattern.COMMENTS);

  /** Clang has these, and most files use no others, so it need not be asked. */
  private static final Pattern COMMON =
      Pattern.compile(
          "packed|aligned|unused|used|weak|section|noreturn|format|nonnull|const|pure|malloc|cold"
              + "|visibility|deprecated|always_inline|noinline|warn_unused_result|fallthrough");

  private IgnoredAttributes() {}

  /** Whether an attribute, named without underscores around it, may change what the code does. */
  public static boolean matters(String name, BuildToolchain toolchain) {
    return !COMMON.matcher(name).matches()
        && !HARMLESS.matcher(name).matches()
        && !CompilerQuery.ofBuiltInClang().hasAttribute(name)
        && toolchain
            .compiler()
            .or(toolchain::gcc)
            .map(compiler -> new CompilerQuery(compiler, Path.of("")).hasAttribute(name))
            .orElse(true);
  }
}
