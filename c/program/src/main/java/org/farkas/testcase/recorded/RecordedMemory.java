package org.farkas.testcase.recorded;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/** Parts of the memory of a test process at one moment. What was not copied reads as zeros. */
@NullMarked
public record RecordedMemory(List<Block> blocks, int pointerBytes, Map<Long, Symbol> symbols) {
  /** The function or variable at an address, and how far into it the address lies. */
  public record Symbol(String name, long offsetBytes, long sizeBytes) {}

  /** Bytes that were copied. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Block(long address, byte[] bytes) {
    long end() {
      return address + bytes.length;
    }
  }

  private static final int HEAP_ALIGNMENT = 16;

  /** The blocks may overlap. The symbols are those of the addresses that they hold. */
  public RecordedMemory {
    blocks = blocks.stream().sorted(Comparator.comparingLong(Block::address)).toList();
  }

  /** The same with more bytes, at an address that no process has. */
  RecordedMemory with(long address, byte[] bytes) {
    Block added = new Block(address, bytes);
    return new RecordedMemory(
        Stream.concat(blocks.stream(), Stream.of(added)).toList(), pointerBytes, symbols);
  }

  byte[] read(long address, long size) {
    byte[] bytes = new byte[Math.toIntExact(size)];
    for (Block block : blocks) {
      long from = Math.max(address, block.address());
      long to = Math.min(address + size, block.end());
      if (from < to) {
        System.arraycopy(
            block.bytes(),
            (int) (from - block.address()),
            bytes,
            (int) (from - address),
            (int) (to - from));
      }
    }
    return bytes;
  }

  /** The scalars of an object that lay at an address; its padding and its pointers are zero. */
  byte[] scalars(InputObject object, long address) {
    ObjectValue raw = new ObjectValue(read(address, object.sizeBytes()), new TreeMap<>());
    byte[] bytes = new byte[raw.sizeBytes()];
    List<ScalarCell> cells = ScalarCell.of(object);
    for (ScalarCell cell : cells.subList(0, cells.size() - (object.terminated() ? 1 : 0))) {
      long at = cell.bitOffset();
      if (cell.valueBits() <= Long.SIZE) {
        ObjectValue.putBits(bytes, at, cell.valueBits(), raw.bits(at, cell.valueBits()));
      } else {
        ObjectValue.putNumber(bytes, at, cell.valueBits(), raw.number(at, cell.valueBits()));
      }
    }
    return bytes;
  }

  public long pointerAt(long address) {
    byte[] bytes = Arrays.copyOf(read(address, pointerBytes), Long.BYTES);
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong();
  }

  /** How many bytes from an address on were copied. */
  long copiedFrom(long address) {
    long end = address;
    for (Block block : blocks) {
      end = block.address() <= end ? Math.max(end, block.end()) : end;
    }
    return end - address;
  }

  /**
   * The size of the allocation that seems to start at an address, or 0. The allocator of glibc
   * writes it before the block, with flags in the lowest bits.
   */
  long allocationAt(long address) {
    long size = pointerAt(address - pointerBytes) & ~5L;
    boolean plausible =
        (address | size) % HEAP_ALIGNMENT == 0 && size >= 4L * pointerBytes && size < 1 << 20;
    return plausible ? size - pointerBytes : 0;
  }

  /** The start of an allocation that has a short header before an address; else the address. */
  long startOfHeader(long address) {
    long start = address - address % HEAP_ALIGNMENT;
    return allocationAt(start) > address - start ? start : address;
  }

  /** The number of copied bytes before the first NUL. */
  int textLength(long address) {
    byte[] bytes = read(address, copiedFrom(address));
    int length = 0;
    while (length < bytes.length && bytes[length] != 0) {
      length++;
    }
    return length;
  }

  Optional<Symbol> symbolAt(long address) {
    return Optional.ofNullable(symbols.get(address));
  }
}
