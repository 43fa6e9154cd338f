package org.farkas.frontend.clang.driver;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The embedded processor that a command line compiles for. Its programs run on this machine, with
 * the flags of {@link CrossFlags}.
 *
 * @param triple as the flags name it; empty if only processor flags reveal the target
 * @param options the flags that take no separate value
 */
@NullMarked
public record CrossTarget(Family family, String triple, List<String> options) {
  private static final Pattern COMPILER =
      Pattern.compile("(?:.*[/\\\\])?([\\w.-]+)-(?:gcc|cc|g\\+\\+|clang)(?:-[\\d.]+)?(?:\\.exe)?");
  private static final Pattern CLANG = Pattern.compile(".*clang(-[\\d.]+)?(\\.exe)?");

  /** Flags that choose predefined macros, and that clang knows. */
  private static final Pattern PROCESSOR =
      Pattern.compile(
          "-m(cpu|arch|fpu|float-abi|abi|mcu|cmodel)=(?!auto$)[\\w.+-]+"
              + "|-m(thumb|arm|cmse|big-endian|(no-)?unaligned-access|(soft|hard)-float)");

  /** Flags with a meaning that no program on this machine has. */
  private static final Pattern NOT_MODELLED =
      Pattern.compile(
          "-mbig-endian|-mabi=(apcs-gnu|atpcs|ilp32e|lp64e)|-mstructure-size-boundary=(?!8$).*"
              + "|-funsigned-bitfields|-fsso-struct=.*");

  /** Processor families, with the triples and the flags that name them. */
  public enum Family {
    ARM(
        "Arm",
        "(arm(?!64)|thumb).*",
        "-mthumb|-marm|-mfloat-abi=.*|-march=armv([4-7].*|8.*-m.*)"
            + "|-mcpu=(cortex-([mr].*|a([5789]|1[257]))|arm\\d.*)"),
    RISC_V("RISC-V", "riscv.*", "-march=rv(32|64).*"),
    MSP430("MSP430", "msp430.*", "-m(mcu|cpu)=(msp|cc)430.*"),
    AVR("AVR", "avr(-.*)?", "-mmcu=.*");

    private final String label;
    private final Pattern triples;
    private final Pattern flags;

    Family(String label, String triples, String flags) {
      this.label = label;
      this.triples = Pattern.compile(triples);
      this.flags = Pattern.compile(flags);
    }

    private static Optional<Family> ofTriple(String triple) {
      return Arrays.stream(values()).filter(f -> f.triples.matcher(triple).matches()).findFirst();
    }
  }

  /** The target that flags choose; empty for this machine and for unknown processors. */
  public static Optional<CrossTarget> of(List<String> flags) {
    String triple = "";
    List<String> options = new ArrayList<>();
    for (int i = 0; i < flags.size(); i++) {
      String flag = flags.get(i);
      if (ClangFlags.takesValue(flag) && i + 1 < flags.size()) {
        i++;
        triple = flag.equals("-target") ? flags.get(i) : triple;
      } else if (flag.matches("--?target=.*")) {
        triple = flag.substring(flag.indexOf('=') + 1);
      } else {
        options.add(flag);
      }
    }
    String named = triple;
    Optional<Family> family =
        named.isEmpty()
            ? Arrays.stream(Family.values())
                .filter(each -> options.stream().anyMatch(each.flags.asMatchPredicate()))
                .findFirst()
            : Family.ofTriple(named);
    return family.map(each -> new CrossTarget(each, named, List.copyOf(options)));
  }

  /** A command's flags, after those that the name of its compiler implies. */
  public static List<String> withImpliedFlags(String compiler, List<String> flags) {
    List<String> all = new ArrayList<>(flags);
    Matcher prefixed = COMPILER.matcher(compiler);
    if (prefixed.matches() && Family.ofTriple(prefixed.group(1)).isPresent()) {
      all.addFirst("--target=" + prefixed.group(1));
    }
    if (CLANG.matcher(compiler).matches() && of(all).filter(CrossTarget::shortEnums).isPresent()) {
      all.addFirst("-fno-short-enums"); // only gcc has short enums by default
    }
    return List.copyOf(all);
  }

  /** The family and the processor, for messages: {@code Arm cortex-m4}. */
  public String name() {
    return family.label
        + value("-mcpu=")
            .or(() -> value("-mmcu="))
            .or(() -> value("-march="))
            .map(" "::concat)
            .orElse("");
  }

  /** Whether pointers and {@code long} have 64 bits. */
  public boolean wide() {
    return family == Family.RISC_V
        && value("-march=")
            .map(arch -> arch.startsWith("rv64"))
            .or(() -> value("-mabi=").map(abi -> abi.startsWith("lp64")))
            .orElse(triple.startsWith("riscv64"));
  }

  /** Whether programs run without an operating system. */
  public boolean bareMetal() {
    return !triple.contains("linux");
  }

  boolean shortInt() {
    return family == Family.AVR || family == Family.MSP430;
  }

  boolean shortEnums() {
    return family == Family.ARM && bareMetal() && !options.contains("-mabi=aapcs-linux");
  }

  /** Why no proof about this machine's program holds for the target, if that is so. */
  public Optional<String> proofObstacle() {
    if (shortInt()) {
      return Optional.of("int has 16 bits on the target");
    }
    if (triple.matches("(arm|thumb)[^-]*eb(v.*|-.*)?|riscv\\d*be.*")) {
      return Optional.of("the target is big-endian");
    }
    return options.stream()
        .filter(NOT_MODELLED.asMatchPredicate())
        .findFirst()
        .map(flag -> flag + " is not modelled");
  }

  /** A flag by which floating-point results differ from IEEE 754, if there is one. */
  public Optional<String> inexactFloats() {
    return FlagMeanings.inexactFloats(options);
  }

  /** The flags with which clang predefines this target's macros. */
  List<String> clangFlags() {
    String forClang =
        switch (family) {
          case ARM -> bareMetal() || !triple.endsWith("hf") ? "arm-none-eabi" : "arm-none-eabihf";
          case RISC_V -> wide() ? "riscv64-unknown-elf" : "riscv32-unknown-elf";
          case MSP430 -> "msp430";
          case AVR -> "avr";
        };
    boolean detailed = triple.matches("(arm|thumb)v[\\w.]+-[\\w.-]+");
    List<String> flags = new ArrayList<>(List.of("--target=" + (detailed ? triple : forClang)));
    options.stream().filter(PROCESSOR.asMatchPredicate()).forEach(flags::add);
    return flags;
  }

  private Optional<String> value(String prefix) {
    return options.reversed().stream()
        .filter(flag -> flag.startsWith(prefix))
        .map(flag -> flag.substring(prefix.length()))
        .findFirst();
  }
}
