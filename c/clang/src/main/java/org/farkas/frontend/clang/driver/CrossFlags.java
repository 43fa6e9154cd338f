package org.farkas.frontend.clang.driver;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Translates a cross-compiler's flags into those of the nearest model on this machine. */
@NullMarked
public final class CrossFlags {
  /** The {@code -f} and {@code -m} flags that change what C means; the others only tune code. */
  private static final Pattern MEANINGFUL =
      Pattern.compile(
          "-f(no-)?((un)?signed-char|short-enums|short-wchar|wrapv|strict-aliasing|strict-overflow"
              + "|common|builtin(-.*)?|ms-extensions|gnu89-inline|delete-null-pointer-checks|asm"
              + "|dollars-in-identifiers|pack-struct(=.*)?)"
              + "|-f(macro-prefix-map|input-charset|bracket-depth)=.*"
              + "|-m(no-)?(ms-bitfields|align-double)");

  /** Flags that choose the toolchain and its C library, or tune its code. */
  private static final Pattern OF_TOOLCHAIN =
      Pattern.compile(
          "-[fmB].*|--?target=.*|--(sysroot|gcc-toolchain|param|config|rtlib|picolibc-\\w+)=.*"
              + "|-nostd(lib)?inc|-Ofast|-no-canonical-prefixes|-E[BL]|-G\\d+");

  /** Instruction sets, which this machine's compilers need for intrinsics and macros. */
  private static final Pattern OF_X86 =
      Pattern.compile("-march=.*|-m(no-)?(sss?e|avx|fma|bmi|aes|pclmul|popcnt|lzcnt|f16c)[\\w.]*");

  private static final Set<String> OF_TOOLCHAIN_WITH_VALUE =
      Set.of("-target", "--sysroot", "-isysroot", "--param", "-mllvm", "-Xassembler");

  /** The macros that name a processor and its features, as opposed to its types. */
  private static final Pattern TARGET_MACRO =
      Pattern.compile(
          "#define"
              + " (?!__ARM_(?:ACLE|FP16))(__(?:arm|ARM|thumb|THUMB|VFP_FP|SOFTFP|APCS|riscv|AVR|MSP430)\\w*|AVR|MSP430)"
              + " (.*)");

  private static final Path AVR_LIBC = Path.of("/usr/lib/avr/include");
  private static final Map<List<String>, List<String>> MACROS = new ConcurrentHashMap<>();

  private CrossFlags() {}

  /** The flags for this machine; unchanged if they choose no {@link CrossTarget}. */
  public static List<String> forHost(List<String> flags) {
    return CrossTarget.of(flags).map(target -> forHost(flags, target)).orElse(flags);
  }

  private static List<String> forHost(List<String> flags, CrossTarget target) {
    List<String> host = model(target);
    List<String> last = new ArrayList<>();
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      if (OF_TOOLCHAIN_WITH_VALUE.contains(flag) && rest.hasNext()) {
        rest.next();
      } else if (flag.matches("-I.+|-isystem.+")
          || (flag.matches("-I|-isystem") && rest.hasNext())) {
        String joined = flag.replaceFirst("^-(I|isystem)", "");
        String folder = joined.isEmpty() ? rest.next() : joined;
        if (holdsStandardHeaders(folder)) {
          last.addAll(List.of("-idirafter", folder)); // this machine's C library comes first
        } else {
          // System headers would keep the target's assembly.
          (flag.startsWith("-I") ? host : last).add("-I" + folder);
        }
      } else if (ClangFlags.takesValue(flag) && rest.hasNext()) {
        host.addAll(List.of(flag, rest.next()));
      } else if (flag.equals("-ffreestanding")) {
        host.add("-fno-builtin");
      } else if (isKept(flag, target)) {
        host.add(flag);
      }
    }
    if (target.family() == CrossTarget.Family.AVR && Files.isDirectory(AVR_LIBC)) {
      last.addAll(List.of("-idirafter", AVR_LIBC.toString()));
    }
    host.addAll(last);
    return host;
  }

  private static List<String> model(CrossTarget target) {
    List<String> flags = new ArrayList<>();
    if (!target.wide()) {
      flags.add("-m32");
    }
    if (target.unsignedChar()) {
      flags.add("-funsigned-char");
    }
    if (target.shortEnums()) {
      flags.add("-fshort-enums");
    }
    if (target.bareMetal()) {
      flags.addAll(List.of("-Ulinux", "-Uunix", "-Ui386"));
    }
    return flags;
  }

  private static boolean isKept(String flag, CrossTarget target) {
    if (flag.startsWith("-fpack-struct") && target.shortInt()) {
      return false; // their usual flag; it would break the structures of this machine's C library
    }
    return MEANINGFUL.matcher(flag).matches()
        || (target.isX86() && OF_X86.matcher(flag).matches())
        || !OF_TOOLCHAIN.matcher(flag).matches();
  }

  private static boolean holdsStandardHeaders(String folder) {
    try {
      return Stream.of(List.of("stdio.h", "stdlib.h"), List.of("stddef.h", "stdarg.h"))
          .anyMatch(names -> names.stream().allMatch(name -> Files.exists(Path.of(folder, name))));
    } catch (InvalidPathException _) {
      return false;
    }
  }

  /** A character constant becomes its number, as in gcc, so that commands need no quotes. */
  static String definition(String name, String value) {
    String plain = value.matches("'.'") ? Integer.toString(value.charAt(1)) : value;
    return "-D" + name + (plain.equals("1") ? "" : "=" + plain);
  }

  /**
   * The target's predefined macros as {@code -D} flags.
   *
   * @throws org.farkas.base.DiagnosticException if clang does not know the processor
   */
  public static List<String> macros(CrossTarget target, ClangDriver driver) {
    if (target.family() == CrossTarget.Family.OTHER) {
      return List.of(); // BuildCompiler has put them among the flags
    }
    return MACROS.computeIfAbsent(
        target.clangFlags(),
        flags ->
            TARGET_MACRO
                .matcher(driver.predefinedMacros(flags))
                .results()
                .map(macro -> definition(macro.group(1), macro.group(2)))
                .toList());
  }
}
