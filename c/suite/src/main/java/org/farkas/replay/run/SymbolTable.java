package org.farkas.replay.run;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.nativecode.NativeBitcode;

/**
 * Functions and variables of a linked executable: the little-endian ELF symbol table (System V ABI,
 * "Symbol Table"). Static locals are in it under their IR names. The executable is linked to fixed
 * addresses, so that values are addresses.
 */
public final class SymbolTable {
  /** A function or variable; a thread-local one's address is negative, see below. */
  public record Symbol(String name, long address, long sizeBytes, boolean function) {}

  private static final int SECTION_SYMBOLS = 2;
  private static final int SECTION_DYNAMIC_SYMBOLS = 11;
  private static final int FILE_RELOCATABLE = 3;
  private static final int TYPE_OBJECT = 1;
  private static final int TYPE_FUNCTION = 2;
  private static final int TYPE_FILE = 4;
  private static final int TYPE_COMMON = 5;
  private static final int TYPE_THREAD_LOCAL = 6;
  private static final int SEGMENT_THREAD_LOCAL = 7;
  private static final int MACHINE_X86_64 = 62;
  private static final int MACHINE_386 = 3;
  private static final int CLASS_64 = 2;

  private final Map<String, Symbol> symbols = new HashMap<>();

  private final NavigableMap<Long, Symbol> byAddress = new TreeMap<>();
  private final boolean relocatable;

  private SymbolTable(List<Symbol> all, boolean relocatable) {
    this.relocatable = relocatable;
    for (Symbol each : all) {
      symbols.putIfAbsent(each.name(), each);
      // Of several names, such as malloc and __libc_malloc, programs use the shortest.
      byAddress.merge(
          each.address(),
          each,
          (one, other) -> one.name().length() <= other.name().length() ? one : other);
    }
  }

  /** The table of any program or library; empty if it is none, or cannot be read. */
  public static Optional<SymbolTable> ofAnyFile(Path file) {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer elf =
          channel
              .map(FileChannel.MapMode.READ_ONLY, 0, channel.size())
              .order(ByteOrder.LITTLE_ENDIAN);
      if (!text(elf, 0).startsWith("\177ELF")) {
        return Optional.empty();
      }
      SymbolTable full = parse(elf, "", SECTION_SYMBOLS);
      return Optional.of(full.symbols.isEmpty() ? parse(elf, "", SECTION_DYNAMIC_SYMBOLS) : full);
    } catch (IOException | RuntimeException _) {
      return Optional.empty();
    }
  }

  /**
   * The global symbols of an object file.
   *
   * @param strong those of the defined ones that no other file may define
   * @param functions all that it defines, also the local ones
   */
  public record Linkage(
      Set<String> defined, Set<String> strong, Set<String> needed, Set<String> functions) {}

  /** Reads an object file. */
  public static Linkage linkageOf(Path object) throws IOException {
    ByteBuffer elf = ByteBuffer.wrap(Files.readAllBytes(object)).order(ByteOrder.LITTLE_ENDIAN);
    Linkage all = new Linkage(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    int table = (int) word(elf, 0, 0x28, 0x20);
    int sectionBytes = elf.getShort(wide(elf) ? 0x3a : 0x2e);
    for (int i = 0; i < (elf.getShort(wide(elf) ? 0x3c : 0x30) & 0xffff); i++) {
      int header = table + i * sectionBytes;
      if (elf.getInt(header + 4) == SECTION_SYMBOLS) {
        int link = elf.getInt(header + (wide(elf) ? 0x28 : 0x18));
        int names = (int) word(elf, table + link * sectionBytes, 0x18, 0x10);
        int start = (int) word(elf, header, 0x18, 0x10);
        for (int entry = start;
            entry < start + word(elf, header, 0x20, 0x14);
            entry += symbolBytes(elf)) {
          String name = text(elf, names + elf.getInt(entry));
          int info = elf.get(entry + (wide(elf) ? 4 : 12)) & 0xff;
          int binding = info >>> 4;
          boolean defined = elf.getShort(entry + (wide(elf) ? 6 : 14)) != 0;
          if (binding != 0) {
            (defined ? all.defined() : all.needed()).add(name);
          }
          if (binding == 1 && defined) {
            all.strong().add(name);
          }
          if ((info & 0xf) == TYPE_FUNCTION && defined) {
            all.functions().add(name);
          }
        }
      }
    }
    return all;
  }

  /** Whether its addresses count from the place at which the file is loaded. */
  public boolean relocatable() {
    return relocatable;
  }

  /** The function or variable that an address lies in. */
  public Optional<Symbol> at(long address) {
    return Optional.ofNullable(byAddress.floorEntry(address))
        .map(Map.Entry::getValue)
        .filter(each -> address - each.address() < Math.max(1, each.sizeBytes()));
  }

  public Optional<Symbol> find(String name) {
    return Optional.ofNullable(symbols.get(name));
  }

  /**
   * Reads an executable's table.
   *
   * @param runtimeFile the source file whose local symbols are ours, not the unit's
   */
  static SymbolTable read(Path executable, String runtimeFile) {
    try {
      byte[] bytes = Files.readAllBytes(executable);
      return parse(
          ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN), runtimeFile, SECTION_SYMBOLS);
    } catch (IOException | IndexOutOfBoundsException e) {
      throw DiagnosticException.resources(
          "replay-executable-unreadable",
          "can't read the symbols of the replay executable: " + e,
          "free some space in the scratch folder and run again");
    }
  }

  private static SymbolTable parse(ByteBuffer elf, String runtimeFile, int section) {
    long sectionTable = word(elf, 0, 0x28, 0x20);
    int sectionBytes = elf.getShort(wide(elf) ? 0x3a : 0x2e) & 0xffff;
    int sectionCount = elf.getShort(wide(elf) ? 0x3c : 0x30) & 0xffff;
    List<Symbol> symbols = new ArrayList<>();
    long threadBlock = threadBlockBytes(elf);
    for (int i = 0; i < sectionCount; i++) {
      int header = Math.toIntExact(sectionTable + (long) i * sectionBytes);
      if (elf.getInt(header + 4) == section) {
        long link = elf.getInt(header + (wide(elf) ? 0x28 : 0x18));
        int names = Math.toIntExact(sectionTable + link * sectionBytes);
        int start = Math.toIntExact(word(elf, header, 0x18, 0x10));
        int count = Math.toIntExact(word(elf, header, 0x20, 0x14) / symbolBytes(elf));
        collect(
            elf,
            start,
            count,
            Math.toIntExact(word(elf, names, 0x18, 0x10)),
            runtimeFile,
            threadBlock,
            symbols);
      }
    }
    return new SymbolTable(symbols, elf.getShort(0x10) == FILE_RELOCATABLE);
  }

  /** Size of the thread-local variables, which end at the thread pointer; 0 if there are none. */
  private static long threadBlockBytes(ByteBuffer elf) {
    int table = Math.toIntExact(word(elf, 0, 0x20, 0x1c));
    int entryBytes = elf.getShort(wide(elf) ? 0x36 : 0x2a) & 0xffff;
    int count = elf.getShort(wide(elf) ? 0x38 : 0x2c) & 0xffff;
    int machine = elf.getShort(0x12);
    for (int i = 0; i < count; i++) {
      int header = table + i * entryBytes;
      if (elf.getInt(header) == SEGMENT_THREAD_LOCAL
          && (machine == MACHINE_X86_64 || machine == MACHINE_386)) {
        long alignment = Math.max(1, word(elf, header, 0x30, 0x1c));
        return Math.ceilDiv(word(elf, header, 0x28, 0x14), alignment) * alignment;
      }
    }
    return 0;
  }

  private static void collect(
      ByteBuffer elf,
      int start,
      int count,
      int names,
      String runtimeFile,
      long threadBlock,
      List<Symbol> symbols) {
    boolean ours = false;
    boolean tested = false;
    int first = 0;
    for (int i = 0; i < count; i++) {
      int entry = start + i * symbolBytes(elf);
      int info = elf.get(entry + (wide(elf) ? 4 : 12)) & 0xff;
      int type = info & 0xf;
      boolean local = info >>> 4 == 0;
      String name = text(elf, names + elf.getInt(entry));
      if (type == TYPE_FILE) {
        ours = !name.isEmpty() && name.equals(runtimeFile);
        tested = name.equals(NativeBitcode.TESTED_FILE);
      }
      boolean function = type == TYPE_FUNCTION;
      long address = word(elf, entry, 8, 4);
      boolean variable = type == TYPE_OBJECT || type == TYPE_COMMON;
      if (type == TYPE_THREAD_LOCAL && threadBlock > 0) {
        variable = true;
        address -= threadBlock;
      }
      if (address != 0 && (function || variable) && !(local && ours)) {
        // the C library's versioned names: the part before the @ is what C sees
        int version = name.indexOf('@');
        String plain = version > 0 ? name.substring(0, version) : name;
        // A linked file may have a static of the same name, and may come first in the table.
        symbols.add(
            local && tested ? first++ : symbols.size(),
            new Symbol(plain, address, word(elf, entry, 16, 8), function));
      }
    }
  }

  private static boolean wide(ByteBuffer elf) {
    return elf.get(4) == CLASS_64;
  }

  private static int symbolBytes(ByteBuffer elf) {
    return wide(elf) ? 24 : 16;
  }

  /** An address or size in an entry, by its offset there in 64-bit and in 32-bit files. */
  private static long word(ByteBuffer elf, int entry, int offset64, int offset32) {
    return wide(elf)
        ? elf.getLong(entry + offset64)
        : Integer.toUnsignedLong(elf.getInt(entry + offset32));
  }

  private static String text(ByteBuffer elf, int start) {
    int end = start;
    while (elf.get(end) != 0) {
      end++;
    }
    byte[] bytes = new byte[end - start];
    elf.get(start, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
