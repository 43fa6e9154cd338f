package org.farkas.app.board;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.farkas.job.board.Board;
import org.jspecify.annotations.NullMarked;

/**
 * The memory that an image takes, without its stack and heap.
 *
 * @param ramBytes 0 if the image is not an ELF file
 */
@NullMarked
record ImageSize(long flashBytes, long ramBytes) {
  private static final int ELF_MAGIC = 0x7f454c46;
  private static final int SHT_NOBITS = 8;
  private static final int SHF_WRITE = 1;
  private static final int SHF_ALLOC = 2;

  static ImageSize of(byte[] image) {
    ByteBuffer bytes = ByteBuffer.wrap(image);
    try {
      return bytes.getInt(0) == ELF_MAGIC ? ofElf(bytes) : new ImageSize(image.length, 0);
    } catch (IndexOutOfBoundsException _) {
      return new ImageSize(image.length, 0);
    }
  }

  /** Adds up the sections, as the program {@code size} does. */
  private static ImageSize ofElf(ByteBuffer elf) {
    boolean wide = elf.get(4) == 2;
    elf.order(elf.get(5) == 2 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
    int table = (int) word(elf, wide ? 0x28 : 0x20, wide);
    int entryBytes = elf.getChar(wide ? 0x3a : 0x2e);
    int count = elf.getChar(wide ? 0x3c : 0x30);
    long flash = 0;
    long ram = 0;
    for (int i = 0; i < count; i++) {
      int entry = table + i * entryBytes;
      long flags = word(elf, entry + 8, wide);
      long size = (flags & SHF_ALLOC) == 0 ? 0 : word(elf, entry + (wide ? 32 : 20), wide);
      flash += elf.getInt(entry + 4) == SHT_NOBITS ? 0 : size;
      ram += (flags & SHF_WRITE) == 0 ? 0 : size;
    }
    return new ImageSize(flash, ram);
  }

  private static long word(ByteBuffer elf, int offset, boolean wide) {
    return wide ? elf.getLong(offset) : Integer.toUnsignedLong(elf.getInt(offset));
  }

  /** The limit of the board that it exceeds, in words. */
  Optional<String> excess(Board board) {
    return excess(flashBytes, board.flashBytes(), "flash")
        .or(() -> excess(ramBytes, board.ramBytes(), "RAM"));
  }

  private static Optional<String> excess(long bytes, long limit, String memory) {
    return limit > 0 && bytes > limit
        ? Optional.of(
            "it takes %d bytes of %s, and the limit is %d".formatted(bytes, memory, limit))
        : Optional.empty();
  }
}
