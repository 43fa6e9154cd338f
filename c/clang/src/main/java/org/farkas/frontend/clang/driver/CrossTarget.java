package org.farkas.frontend.clang.driver;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The other processor or system that a command line compiles for. Its programs run on this machine,
 * with the flags of {@link CrossFlags}.
 *
 * @param triple as the flags name it; empty if only processor flags reveal the target
 * @param options the flags that take no separate value
 * @param model its types, if a compiler has named them; they override those of the family
 */
@NullMarked
public record CrossTarget(
    Family family, String triple, List<String> options, Optional<TargetModel> model) {
  /**
   * The other targets whose structures, enums and bit-fields are laid out as {@code TargetLayouts}
   * expects: these processors, with Linux or without a system.
   */
  private static final Pattern KNOWN_LAYOUT =
      Pattern.compile(
          "(?!.*x32)(aarch64|xtensa(?=-esp|-lx106)|mips\\w*|powerpc64le|ppc64le|loongarch64"
              + "|x86_64|i[3-6]86)(-.+)?-(linux(-.*)?|elf|none)");

  /** Flags that choose predefined macros, and that clang knows. */
  private static final Pattern PROCESSOR =
      Pattern.compile(
          "-m(cpu|arch|fpu|float-abi|abi|mcu|cmodel)=(?!auto$)[\\w.+-]+"
              + "|-m(thumb|arm|cmse|big-endian|(no-)?unaligned-access|(soft|hard)-float)|-f(no-)?short-(enums|wchar)");

  /** Flags with a meaning that no program on this machine has. */
  private static final Pattern NOT_MODELLED =
      Pattern.compile(
          "-mbig-endian|-mabi=(apcs-gnu|atpcs|ilp32e|lp64e)|-mstructure-size-boundary=(?!8$).*"
              + "|-funsigned-bitfields|-fsso-struct=.*|-fshort-double|-fopenmp|-fcx-limited-range|-fplan9-extensions"
              + "|-f(wide-)?exec-charset=(?!(?i:utf-?(8|32))).*|-m(long(32|64)|no-bit-align|align-power)");

  /** Processor families, with the triples and the flags that name them. */
  public enum Family {
    ARM(
        "Arm",
        "(arm(?!64)|thumb).*",
        "-mthumb|-marm|-mfloat-abi=.*|-march=armv([4-7].*|8.*-m.*)"
            + "|-mcpu=(cortex-([mr].*|a([5789]|1[257]))|arm\\d.*)"),
    RISC_V("RISC-V", "riscv.*", "-march=rv(32|64).*"),
    MSP430("MSP430", "msp430.*", "-m(mcu|cpu)=(msp|cc)430.*"),
    AVR("AVR", "avr(-.*)?", "-mmcu=.*"),
    /** Any other target. No name or flag reveals it, only a {@link TargetModel}. */
    OTHER("", "(?!)", "(?!)");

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
    CrossTarget read = read(flags);
    Optional<Family> family =
        read.triple.isEmpty()
            ? Arrays.stream(Family.values())
                .filter(each -> read.options.stream().anyMatch(each.flags.asMatchPredicate()))
                .findFirst()
            : Family.ofTriple(read.triple);
    return family
        .map(each -> new CrossTarget(each, read.triple, read.options, read.model))
        .or(() -> read.model.map(_ -> read));
  }

  /** The last triple that flags name. */
  static Optional<String> tripleOf(List<String> flags) {
    return Optional.of(read(flags).triple).filter(triple -> !triple.isEmpty());
  }

  /** A model belongs to the triple before it. */
  private static CrossTarget read(List<String> flags) {
    String triple = "";
    Optional<TargetModel> model = Optional.empty();
    List<String> options = new ArrayList<>();
    for (int i = 0; i < flags.size(); i++) {
      String flag = flags.get(i);
      if (ClangFlags.takesValue(flag) && i + 1 < flags.size()) {
        flag += "=" + flags.get(++i);
        if (!flag.startsWith("-target=")) {
          continue;
        }
      }
      if (flag.matches("--?target=.*")) {
        triple = flag.substring(flag.indexOf('=') + 1);
        model = Optional.empty();
      } else if (flag.startsWith(TargetModel.FLAG)) {
        model = Optional.of(TargetModel.ofFlag(flag));
      } else {
        options.add(flag);
      }
    }
    return new CrossTarget(Family.OTHER, triple, List.copyOf(options), model);
  }

  /** The family and the processor, for messages: {@code Arm cortex-m4}. */
  public String name() {
    return (family == Family.OTHER ? triple : family.label)
        + value("-mcpu=")
            .or(() -> value("-mmcu="))
            .or(() -> value("-march="))
            .map(" "::concat)
            .orElse("");
  }

  /** Whether pointers and {@code long} have 64 bits. */
  public boolean wide() {
    if (model.isPresent()) {
      return model.get().pointerBits() == 64;
    }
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

  /** Whether the constants of its C library may differ from this machine's. */
  public boolean hasOwnLibrary() {
    return bareMetal() || family == Family.OTHER;
  }

  /** Whether only its system differs from this machine. */
  public boolean isX86() {
    return triple.matches("(x86_64|amd64|i[3-6]86)(-.*)?");
  }

  boolean shortInt() {
    return family == Family.AVR || family == Family.MSP430;
  }

  boolean unsignedChar() {
    return model.map(TargetModel::unsignedChar).orElse(!shortInt());
  }

  boolean shortEnums() {
    return model
        .map(TargetModel::shortEnums)
        .orElse(family == Family.ARM && bareMetal() && !options.contains("-mabi=aapcs-linux"));
  }

  /** Why no proof about this machine's program holds for the target, if that is so. */
  public Optional<String> proofObstacle() {
    if (shortInt()) {
      return Optional.of("int has 16 bits on the target");
    }
    Optional<String> difference = model.flatMap(TargetModel::difference);
    if (difference.isPresent()) {
      return difference;
    }
    if (family == Family.OTHER && !KNOWN_LAYOUT.matcher(triple).matches()) {
      return Optional.of("the target's ABI is not modelled");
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

  /** Whether it is an Arm target for which no flag overrides gcc's default of software floats. */
  boolean hasDefaultSoftFloat() {
    return family == Family.ARM
        && !triple.endsWith("hf")
        && options.stream().noneMatch(flag -> flag.matches("-mfloat-abi=.*|-m(soft|hard)-float"));
  }

  /** The flags with which clang predefines this target's macros. */
  List<String> clangFlags() {
    String forClang =
        switch (family) {
          case ARM -> bareMetal() || !triple.endsWith("hf") ? "arm-none-eabi" : "arm-none-eabihf";
          case RISC_V -> wide() ? "riscv64-unknown-elf" : "riscv32-unknown-elf";
          case MSP430 -> "msp430";
          case AVR -> "avr";
          case OTHER -> triple;
        };
    boolean detailed = triple.matches("(arm|thumb)v[\\w.]+-[\\w.-]+");
    List<String> flags = new ArrayList<>(List.of("--target=" + (detailed ? triple : forClang)));
    if (shortEnums()) {
      flags.add("-fshort-enums");
    }
    if (hasDefaultSoftFloat()) {
      flags.add("-mfloat-abi=soft");
    }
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
