package org.farkas.testcase;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.farkas.base.ExtendedFloat;
import org.farkas.source.CType;
import org.farkas.source.TypeBytes;

/**
 * A scalar inside an input object that can vary freely: one symbolic variable. Unions are their
 * widest scalar member and bytes, also where a pointer may stand instead ({@link
 * PointerSlot#mayBeNumber}). Padding is not covered by any cell and is zero.
 *
 * @param bitOffset from the start of the object (little-endian numbering)
 * @param bitWidth number of bits stored there
 * @param valueBits number of low bits that may vary (1 for {@code _Bool}, else {@code bitWidth})
 * @param type the scalar's type: integer, enumeration or floating
 * @param path as a reader would write it: {@code p->items[2].id}
 */
public record ScalarCell(long bitOffset, int bitWidth, int valueBits, CType type, String path) {

  /** The least value of an integer cell's type. */
  public BigInteger least() {
    return signed() ? BigInteger.ONE.shiftLeft(valueBits - 1).negate() : BigInteger.ZERO;
  }

  /** The greatest value of an integer cell's type. */
  public BigInteger greatest() {
    return BigInteger.ONE.shiftLeft(signed() ? valueBits - 1 : valueBits).subtract(BigInteger.ONE);
  }

  /** Whether its values can be negative; false for floating cells. */
  public boolean signed() {
    return type instanceof CType.Enumeration enumeration
        ? enumeration.underlying().signed()
        : type instanceof CType.Int integer && integer.signed() && !integer.isBool();
  }

  /** The value of an integer cell. */
  public BigInteger integer(ObjectValue value) {
    BigInteger bits = value.number(bitOffset, bitWidth);
    return signed() && bits.testBit(bitWidth - 1)
        ? bits.subtract(BigInteger.ONE.shiftLeft(bitWidth))
        : bits;
  }

  /** The value in decimal, or the name of its enumerator. */
  public String text(ObjectValue value) {
    BigInteger number = integer(value);
    return switch (type) {
      case CType.Floating _ when extended() -> ExtendedFloat.ofBits(number).toString();
      case CType.Floating _ when bitWidth == Float.SIZE ->
          Float.toString(Float.intBitsToFloat(number.intValue()));
      case CType.Floating _ -> Double.toString(Double.longBitsToDouble(number.longValue()));
      case CType.Enumeration it ->
          it.constants().stream()
              .filter(each -> BigInteger.valueOf(each.value()).equals(number))
              .map(CType.EnumConstant::name)
              .findFirst()
              .orElse(number.toString());
      default -> number.toString();
    };
  }

  /** The bits that a {@link #text} stands for; empty if it is no value of this cell. */
  public Optional<BigInteger> parse(String text) {
    try {
      if (type instanceof CType.Floating) {
        return Optional.of(
            switch (bitWidth) {
              case Float.SIZE -> BigInteger.valueOf(Float.floatToIntBits(Float.parseFloat(text)));
              case Double.SIZE ->
                  BigInteger.valueOf(Double.doubleToLongBits(Double.parseDouble(text)));
              default -> ExtendedFloat.of(Double.parseDouble(text)).bits();
            });
      }
      List<CType.EnumConstant> constants =
          type instanceof CType.Enumeration it ? it.constants() : List.of();
      return Optional.of(
              constants.stream()
                  .filter(each -> each.name().equals(text))
                  .map(each -> BigInteger.valueOf(each.value()))
                  .findFirst()
                  .orElseGet(() -> new BigInteger(text)))
          .filter(number -> number.compareTo(least()) >= 0 && number.compareTo(greatest()) <= 0);
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Whether inputs of a floating type are varied. */
  public static boolean varies(CType.Floating type) {
    return type.valueBits() == 32
        || type.valueBits() == 64
        || type.valueBits() == ExtendedFloat.BITS;
  }

  /** Whether it is a {@code long double} of the x87. */
  public boolean extended() {
    return type instanceof CType.Floating floating && floating.valueBits() == ExtendedFloat.BITS;
  }

  /** Stores a value of at most 64 bits; for a {@code long double} they are those of a double. */
  public void put(byte[] bytes, long bits) {
    if (extended()) {
      ObjectValue.putNumber(
          bytes, bitOffset, bitWidth, ExtendedFloat.of(Double.longBitsToDouble(bits)).bits());
    } else {
      ObjectValue.putBits(bytes, bitOffset, bitWidth, bits);
    }
  }

  /** The value as {@link #put} takes it; a {@code long double} is rounded. */
  public long get(ObjectValue value) {
    return extended()
        ? Double.doubleToRawLongBits(
            ExtendedFloat.ofBits(value.number(bitOffset, bitWidth)).approximately())
        : value.bits(bitOffset, valueBits);
  }

  /** The free cells of an object in order of offset; pointers are in {@link InputObject#slots}. */
  public static List<ScalarCell> of(InputObject object) {
    if (object.isBlank() || object.sparse() && SparseInputs.isLarge(SparseInputs.typeOf(object))) {
      return List.of();
    }
    List<ScalarCell> cells = new ArrayList<>();
    InputObject.Contents contents = object.contents();
    long stride = contents.element().sizeBytes();
    boolean single = contents.count() == 1;
    for (long i = 0; i < contents.count(); i++) {
      String path = single ? object.name() : elementName(object.name(), i);
      collect(contents.element(), i * stride * 8, path, object.sparse(), cells);
    }
    return List.copyOf(cells);
  }

  /** {@code *p} with index 2 is {@code p[2]}; other names get a subscript. */
  public static String elementName(String name, long index) {
    String base = name.startsWith("*") ? name.substring(1) : name;
    return base + "[" + index + "]";
  }

  /** {@code *p} with member m is {@code p->m}. */
  public static String memberName(String name, String member) {
    if (member.isEmpty()) {
      return name;
    }
    return name.startsWith("*") ? name.substring(1) + "->" + member : name + "." + member;
  }

  static void collect(
      CType type, long bitOffset, String path, boolean sparse, List<ScalarCell> cells) {
    if (sparse && SparseInputs.isLarge(type)) {
      return;
    }
    switch (type) {
      case CType.Int integer ->
          cells.add(
              new ScalarCell(bitOffset, integer.widthBits(), valueBits(integer), integer, path));
      case CType.Enumeration enumeration ->
          cells.add(
              new ScalarCell(
                  bitOffset,
                  enumeration.underlying().widthBits(),
                  enumeration.underlying().widthBits(),
                  enumeration,
                  path));
      case CType.Floating floating -> {
        if (varies(floating)) {
          cells.add(
              new ScalarCell(
                  bitOffset, floating.valueBits(), floating.valueBits(), floating, path));
        }
      }
      case CType.Array array -> {
        for (long i = 0; i < array.count(); i++) {
          long offset = bitOffset + i * array.element().sizeBytes() * 8;
          collect(array.element(), offset, path + "[" + i + "]", sparse, cells);
        }
      }
      case CType.Opaque flag when flag.spelling().equals(CType.Opaque.ATOMIC_FLAG) ->
          collect(
              new CType.Int("_Bool", 8, false, CType.IntKind.BOOL, 1),
              bitOffset,
              path,
              false,
              cells);
      case CType.Record record -> collectRecord(record, bitOffset, path, sparse, cells);
      case CType.Void _, CType.Pointer _, CType.Function _, CType.Opaque _ -> {}
    }
  }

  private static int valueBits(CType.Int type) {
    return switch (type.kind()) {
      case BOOL -> 1;
      case INPUT -> CType.IntKind.INPUT_BITS;
      case CHAR, OTHER -> type.widthBits();
    };
  }

  private static void collectRecord(
      CType.Record record, long bitOffset, String path, boolean sparse, List<ScalarCell> cells) {
    if (record.union()) {
      collectUnion(record, bitOffset, path, sparse, cells);
      return;
    }
    for (CType.Field field : record.fields()) {
      String name = memberName(path, field.name());
      long offset = bitOffset + field.offsetBits();
      if (field.bitField()) {
        if (field.bitWidth() > 0) {
          cells.add(new ScalarCell(offset, field.bitWidth(), field.bitWidth(), field.type(), name));
        }
      } else {
        collect(field.type(), offset, name, sparse, cells);
      }
    }
  }

  /** The widest scalar member, and the bytes that it leaves. */
  private static void collectUnion(
      CType.Record union, long bitOffset, String path, boolean sparse, List<ScalarCell> cells) {
    int before = cells.size();
    BitSet large = sparse ? SparseInputs.largeBytesOfUnion(union) : new BitSet();
    widest(union)
        .filter(_ -> large.isEmpty())
        .ifPresent(
            field ->
                collect(field.type(), bitOffset, memberName(path, field.name()), false, cells));
    int from = cells.size() == before ? 0 : cells.getLast().bitWidth() / Byte.SIZE;
    BitSet pointers = TypeBytes.pointers(union);
    pointers.andNot(TypeBytes.values(union));
    CType.Int octet = new CType.Int("unsigned char", 8, false, CType.IntKind.CHAR, 1);
    for (int i = large.nextClearBit(from); i < union.sizeBytes(); i = large.nextClearBit(i + 1)) {
      if (!pointers.get(i)) {
        cells.add(new ScalarCell(bitOffset + i * 8L, 8, 8, octet, path + "{" + i + "}"));
      }
    }
  }

  /** Integers go before floating members of the same width. */
  private static Optional<CType.Field> widest(CType.Record union) {
    return union.fields().stream()
        .filter(field -> !field.bitField() && !field.name().isEmpty())
        .filter(field -> wholeBits(field.type()) > 0)
        .max(Comparator.comparingLong(field -> wholeBits(field.type())));
  }

  /** Twice the bits of a scalar any bits of which are a value, one more for an integer; or 0. */
  private static long wholeBits(CType type) {
    return switch (type) {
      case CType.Int integer when integer.kind() == CType.IntKind.BOOL -> 0;
      case CType.Int integer when integer.widthBits() <= Long.SIZE -> 2L * integer.widthBits() + 1;
      case CType.Floating floating
          when floating.valueBits() == Integer.SIZE || floating.valueBits() == Long.SIZE ->
          2L * floating.valueBits();
      default -> 0;
    };
  }
}
