package org.farkas.app.board;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.job.board.Board;
import org.jspecify.annotations.NullMarked;

/** The emulated boards for which Farkas has start-up code. */
@NullMarked
public enum BuiltInBoard {
  CORTEX_M3(
      "cortex-m3",
      "arm-none-eabi-gcc",
      "-mcpu=cortex-m3 -mthumb",
      // Debian's gcc hides newlib's stdint.h, without which PRId64 is missing and PRIdMAX is wrong.
      "--specs=nosys.specs -D__have_longlong64 -D__int64_t_defined -D__int_least64_t_defined"
          + " -D__int_fast64_t_defined",
      "qemu-system-arm",
      "-M mps2-an385"),
  RISCV32(
      "riscv32",
      "riscv64-unknown-elf-gcc",
      "-march=rv32imac -mabi=ilp32",
      "--specs=picolibc.specs",
      "qemu-system-riscv32",
      "-M virt -bios none"),
  AVR("avr", "avr-gcc", "-mmcu=atmega1284p", "", "simavr", "");

  /** The folder of the start-up files, as the commands name it. */
  public static final String FOLDER = "board";

  private static final long TIMEOUT_MILLIS = 10_000;

  /** The ATmega1284P has 16 KiB; the rest is for the stack and the heap. */
  private static final long AVR_RAM_BYTES = 10 << 10;

  private static final long AVR_FLASH_BYTES = 128 << 10;

  /** No network, monitor or display. The clock counts instructions, so load does not change it. */
  private static final String QEMU_OPTIONS =
      "-nodefaults -nic none -display none -no-reboot -icount shift=0 -chardev stdio,id=out"
          + " -semihosting-config enable=on,target=native,chardev=out";

  private final String label;
  private final String compiler;
  private final String targetFlags;
  private final String specs;
  private final String emulator;
  private final String machine;

  BuiltInBoard(
      String label,
      String compiler,
      String targetFlags,
      String specs,
      String emulator,
      String machine) {
    this.label = label;
    this.compiler = compiler;
    this.targetFlags = targetFlags;
    this.specs = specs;
    this.emulator = emulator;
    this.machine = machine;
  }

  static BuiltInBoard of(Board board) {
    return Stream.of(values())
        .filter(each -> each.label.equals(board.name()))
        .findFirst()
        .orElseThrow();
  }

  public String compiler() {
    return compiler;
  }

  String emulator() {
    return emulator;
  }

  /** A file of the C library that the compiler must find. */
  String libraryFile() {
    return this == RISCV32 ? "picolibc.specs" : "libc.a";
  }

  String libraryPackage() {
    return switch (this) {
      case CORTEX_M3 -> "libnewlib-arm-none-eabi";
      case RISCV32 -> "picolibc-riscv64-unknown-elf";
      case AVR -> "avr-libc";
    };
  }

  /** The start-up files by their paths, which are in {@link #FOLDER}. */
  public Map<String, String> files() {
    String stem = FOLDER + "/" + label;
    return this == AVR
        ? Map.of(stem + ".c", text("avr.c"), stem + ".sh", text("avr.sh"))
        : Map.of(
            stem + ".c", text("qemu.c") + text(label + ".c"),
            stem + ".ld", text(label + ".ld") + text("qemu.ld"));
  }

  private static String text(String name) {
    return Resources.text(BuiltInBoard.class, name);
  }

  /** The C file that is linked with each suite. It must not get the flags of the suite. */
  public String source() {
    return FOLDER + "/" + label + ".c";
  }

  /** The flags for compiling and linking. */
  public String flags() {
    return (targetFlags + " " + specs).strip() + " -DFARKAS_STREAMS";
  }

  /** The flags that must precede those of a suite: one for another AVR uses that one's headers. */
  public List<String> flagsBefore(List<String> suiteFlags) {
    return this == AVR && suiteFlags.stream().anyMatch(flag -> flag.startsWith("-D__AVR_AT"))
        ? List.of("-U__AVR_ATmega1284P__")
        : List.of();
  }

  /** The further flags for linking. A suite's stubs replace the functions of the C library. */
  public String linkFlags() {
    return "-Wl,-z,muldefs "
        + (this == AVR
            ? "-Wl,-u,farkas_board_console,--section-start=.mmcu=0x910000"
            : "-nostartfiles -T %s/%s.ld".formatted(FOLDER, label));
  }

  /** The command that runs an image, whose path follows it. It exits with 0 if all tests pass. */
  public String runCommand() {
    return runCommand("");
  }

  private String runCommand(String argument) {
    return this == AVR
        ? "sh %s/avr.sh".formatted(FOLDER)
        : "%s %s %s%s -kernel".formatted(emulator, machine, QEMU_OPTIONS, argument);
  }

  public Board board() {
    String command = compiler + " " + flags();
    return new Board(
        label,
        "{ test -f start.o || %1$s -Os -c %2$s -o start.o; } && %1$s {flags} {sources} start.o %3$s -o {image}"
            .formatted(command, source(), linkFlags()),
        runCommand(",arg={first}") + " {image}",
        Path.of(""),
        compiler,
        List.of(targetFlags.split(" ", -1)),
        this == AVR ? AVR_FLASH_BYTES : 0,
        this == AVR ? AVR_RAM_BYTES : 0,
        TIMEOUT_MILLIS,
        true);
  }
}
