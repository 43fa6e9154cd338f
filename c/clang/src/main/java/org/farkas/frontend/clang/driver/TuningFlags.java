package org.farkas.frontend.clang.driver;

import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The families of flags that do not change what a program without undefined behaviour computes.
 * Most of them exist only in gcc or only in clang, and suites must build with both.
 */
@NullMarked
final class TuningFlags {
  private static final String OPTIMISATION =
      """
      (tree|ipa|ira|lra|ssa|sched2?|sel-sched|loop|gcse|cse|isolate|reorder|rerun|move-loop
        |branch|align|version-loops|variable-expansion|auto|live|lifetime|vect|simd)-.*
      | (schedule|selective-scheduling|modulo-sched|graphite|devirtualize|peephole|if-conversion
        |shrink-wrap|inline-(functions-called|small|limit|atomics|stringops)|unroll-(all|compl)).*
      | split-(ivs-in-unroller|loops|paths|wide-types.*) | optimize-(strlen|register-move|crc)
      | (early|partial|indirect)-inlining | (aggressive|unsafe)-loop-optimizations
      | merge-(constants|debug-strings) | allocation-dce | malloc-dce.* | allow-store-data-races | bit-tests | caller-saves
      | code-hoisting | combine-stack-adjustments | compare-elim | conserve-stack | cprop-registers
      | crossjumping | dce | dse | gcse | ree | web | vpt | tracer | ivopts | defer-pop
      | declone-ctor-dtor | delayed-branch | expensive-optimizations | forward-propagate
      | function-cse | guess-branch-probability | hoist-adjacent-loads | limit-function-alignment
      | min-function-alignment | peel-loops | unswitch-loops | predictive-commoning
      | prefetch-loop-arrays | printf-return-value | rename-registers | reschedule-.*
      | section-anchors | stdarg-opt | store-merging | strength-reduce | thread-jumps
      | toplevel-reorder | unit-at-a-time | fold-(simple-inlines|mem-offsets) | late-combine-.*
      """;

  private static final String HARDENING =
      """
      hardened | harden-.* | hardcfr-.* | strub | stack-(check|clash-protection|limit.*|reuse)
      | cf-protection | zero-call-used-regs | vtable-verify | asan-shadow-offset
      """;

  private static final String MESSAGES_AND_DEBUGGING =
      """
      analyzer.* | opt-info.* | diagnostics-.* | max-errors | checking | compare-debug.* | stats
      | .*-report(-.*)? | report-bug | var-tracking.* | emit-(struct|class)-debug-.*
      | eliminate-.* | (limit|standalone)-debug(-info)? | debug-(cpp|types-section|compilation-dir)
      | track-macro-expansion | large-source-files | pretty-templates | concepts-diagnostics-depth
      | record-(gcc-switches|command-line) | working-directory | canon-prefix-map
      | cyclomatic-complexity
      """;

  private static final String OBJECT_FILES =
      """
      canonical-system-headers | pch-.* | random-seed | deps-.* | module-mapper | gnu-unique
      | keep-(inline|static)-functions | fat-lto-objects | use-linker-plugin | whole-program
      | addrsig | integrated-as | (fixed|call-used|call-saved)-(?!point)\\w+ | sync-libcalls
      | strict-volatile-bitfields
      """;

  /** How x86 code is laid out, protected and traced. */
  private static final String MACHINE =
      """
      indirect-branch.* | function-return | retpoline.* | harden-sls | cet-switch | manual-endbr
      | (preferred|incoming)-stack-boundary | stack-alignment | stack-protector-guard.*
      | fentry.* | (record|nop)-mcount | record-return | instrument-return | skip-rax-setup
      | accumulate-outgoing-args | push-args | .*stringop.* | mem(cpy|set)-strategy | branch-cost
      | avx256-split-.* | prefer-avx128 | tune-ctrl | 8bit-idiv | align-data | force-.* | cld | stv
      | fp-ret-in-387 | fancy-math-387 | direct-extern-access | red-zone | cmodel=kernel
      """;

  private static final Pattern ALONE =
      Pattern.compile(
          "(-f(no-)?(%s|%s|%s|%s)|-m(no-)?(%s))(=.*)?|--param=.*|-Qunused-arguments|-fno-freestanding|-no-canonical-prefixes"
              .formatted(OPTIMISATION, HARDENING, MESSAGES_AND_DEBUGGING, OBJECT_FILES, MACHINE),
          Pattern.COMMENTS);

  private static final Set<String> WITH_VALUE = Set.of("--param", "-Xassembler");

  private TuningFlags() {}

  static boolean includes(String flag) {
    return ALONE.matcher(flag).matches();
  }

  /** Whether a flag and its separate value only tune. */
  static boolean includes(String flag, String value) {
    return WITH_VALUE.contains(flag) || (flag.equals("-Xclang") && includes(value));
  }
}
