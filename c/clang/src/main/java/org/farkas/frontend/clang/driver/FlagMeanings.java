package org.farkas.frontend.clang.driver;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;

/** Flags that change which rules of C and of IEEE 754 a program is compiled by. */
public final class FlagMeanings {
  private static final int MAX_DEPTH = 4;

  private static final Set<String> UNTYPED = Set.of("-fno-strict-aliasing", "-relaxed-aliasing");

  /** What lets floats be computed otherwise than IEEE 754 says. */
  private static final Pattern INEXACT =
      Pattern.compile(
          "-Ofast|-f(fast-math|finite-math-only|unsafe-math-optimizations|associative-math"
              + "|reciprocal-math|approx-func)|-fno-signed-zeros"
              + "|-fno-honor-(nans|infinities)|-ffp-model=(fast|aggressive)"
              + "|-fdenormal-fp-math(-f32)?=(?!ieee).*|-mdaz-ftz|-menable-no-(nans|infs)"
              + "|-menable-unsafe-fp-math|-mreassociate|-fsingle-precision-constant"
              + "|-ffp-contract=(?!off).*");

  private static final Pattern EXACT =
      Pattern.compile("-fno-fast-math|-ffp-model=(precise|strict)");

  private static final Pattern TARGET = Pattern.compile("--?target=(.*)");

  /** What this machine runs. */
  private static final Pattern RUNNING =
      Pattern.compile("(x86_64|amd64|i[3-6]86)-(.+-)?linux(-.*)?");

  private FlagMeanings() {}

  /** Whether memory must be accessed through its own type: the last flag about it decides. */
  static boolean effectiveTypes(List<String> flags) {
    List<String> all = expanded(flags, 0);
    return UNTYPED.stream()
        .allMatch(flag -> all.lastIndexOf(flag) <= all.lastIndexOf("-fstrict-aliasing"));
  }

  /** Whether nothing follows from it that a pointer should not be NULL: the last flag decides. */
  static boolean allowsNull(List<String> flags) {
    List<String> all = expanded(flags, 0);
    return all.lastIndexOf("-fno-delete-null-pointer-checks")
        > all.lastIndexOf("-fdelete-null-pointer-checks");
  }

  /**
   * Refuses flags by which floats would not be what IEEE 754 makes of them.
   *
   * @throws DiagnosticException if there is one that no later flag takes back
   */
  static void requireExactFloats(List<String> flags) {
    Optional<String> inexact = inexactFloats(flags);
    if (inexact.isPresent()) {
      throw DiagnosticException.user(
          "inexact-floats",
          inexact.get()
              + " allows floating-point results that differ from IEEE 754, which Farkas does not"
              + " support",
          "remove the flag; tests and verdicts then use IEEE 754 arithmetic");
    }
  }

  /** The first such flag that no later one takes back. */
  static Optional<String> inexactFloats(List<String> flags) {
    SequencedSet<String> inexact = new LinkedHashSet<>();
    for (String flag : expanded(flags, 0)) {
      if (flag.startsWith("-O")) {
        inexact.remove("-Ofast"); // the last level of optimisation holds
      }
      if (INEXACT.matcher(flag).matches()) {
        inexact.add(flag);
      } else if (EXACT.matcher(flag).matches()) {
        inexact.clear();
      } else if (flag.equals("-ffp-contract=off")) {
        inexact.removeIf(each -> each.startsWith("-ffp-contract="));
      } else {
        inexact.remove(opposite(flag));
      }
    }
    return inexact.stream().findFirst();
  }

  /**
   * Refuses {@code -funsigned-bitfields}, which clang accepts and ignores.
   *
   * @throws DiagnosticException if no later flag cancels it
   */
  static void requireSignedBitFields(List<String> flags) {
    List<String> all = expanded(flags, 0);
    if (all.lastIndexOf("-funsigned-bitfields") > all.lastIndexOf("-fsigned-bitfields")) {
      throw DiagnosticException.user(
          "bad-flag",
          "-funsigned-bitfields is not supported: clang ignores it, so verdicts would be wrong",
          "declare the bit-fields unsigned, and remove the flag");
    }
  }

  /**
   * Refuses other processors and systems, whose programs can't be run here.
   *
   * @throws DiagnosticException if the last flag about it names one
   */
  public static void requireTargetOfThisMachine(List<String> flags) {
    Optional<String> target = Optional.empty();
    List<String> all = expanded(flags, 0);
    for (int i = 0; i < all.size(); i++) {
      Matcher named = TARGET.matcher(all.get(i));
      if (named.matches()) {
        target = Optional.of(named.group(1));
      } else if (all.get(i).equals("-target") && i + 1 < all.size()) {
        target = Optional.of(all.get(i + 1));
      } else if (all.get(i).matches("-m16|-mx32")) {
        target = Optional.of(all.get(i));
      }
    }
    target
        .filter(name -> !runsHere(name))
        .ifPresent(
            name -> {
              throw DiagnosticException.user(
                  "foreign-target",
                  "programs for '" + name + "' can't be run on this machine",
                  "remove the flag: Farkas confirms every test by running it on this machine, with"
                      + " its native type sizes or with -m32");
            });
  }

  /** Whether this machine runs the programs of a triple. */
  static boolean runsHere(String triple) {
    return RUNNING.matcher(triple).matches();
  }

  /** Whether they choose 32-bit x86. */
  public static boolean narrow(List<String> flags) {
    List<String> all = expanded(flags, 0);
    int narrow = all.lastIndexOf("-m32");
    int wide = all.lastIndexOf("-m64");
    return narrow > wide
        || wide < 0
            && all.stream()
                .anyMatch(flag -> flag.matches("(--target=)?i[3-6]86-(.+-)?linux(-.*)?"));
  }

  private static String opposite(String flag) {
    return flag.startsWith("-fno-")
        ? "-f" + flag.substring("-fno-".length())
        : flag.startsWith("-f") ? "-fno-" + flag.substring("-f".length()) : flag;
  }

  /** With the contents of the files that hold flags; clang itself says what is wrong with them. */
  private static List<String> expanded(List<String> flags, int depth) {
    List<String> result = new ArrayList<>();
    for (String flag : flags) {
      if (!flag.startsWith("@") || depth == MAX_DEPTH) {
        result.add(flag);
        continue;
      }
      try {
        String text = Files.readString(Path.of(flag.substring(1)), StandardCharsets.ISO_8859_1);
        result.addAll(
            expanded(List.of(text.replaceAll("[\"'\\\\]", "").strip().split("\\s+")), depth + 1));
      } catch (IOException | InvalidPathException _) {
        result.add(flag);
      }
    }
    return result;
  }
}
