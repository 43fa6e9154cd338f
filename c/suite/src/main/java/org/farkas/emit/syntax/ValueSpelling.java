package org.farkas.emit.syntax;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.exec.stubs.ErrorNames;
import org.farkas.source.CType;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.constants.SlotNames;
import org.farkas.source.constants.ValueSlot;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/**
 * Spells the scalars of one object as the source does: with its macros, enumerators and characters.
 * A spelling may contain operators, such as {@code MAX + 1}.
 *
 * @param slot that of the object; its members have their own
 * @param element the object's type, or that of its elements
 * @param errors the numbers that come from a value which a stub of the test gives {@code errno}
 */
@NullMarked
public record ValueSpelling(
    NamedConstants constants, ValueSlot slot, CType element, Set<Long> errors) {
  /** Spells values by their types alone. */
  public static final ValueSpelling PLAIN =
      new ValueSpelling(NamedConstants.NONE, ValueSlot.NONE, new CType.Void());

  /** For a test whose stubs set no errors. */
  public ValueSpelling(NamedConstants constants, ValueSlot slot, CType element) {
    this(constants, slot, element, Set.of());
  }

  /** The scalar at a place of the object; see {@link Literals#scalar}. */
  public String scalar(CType type, ObjectValue value, long bitOffset, int bitWidth) {
    return named(type, value, bitOffset, bitWidth)
        .orElseGet(() -> Literals.scalar(type, value, bitOffset, bitWidth));
  }

  /** The source's spelling of an integer; empty if it has none, or if the type's own is as good. */
  public Optional<String> named(CType type, ObjectValue value, long bitOffset, int bitWidth) {
    CType stored = type instanceof CType.Enumeration it ? it.underlying() : type;
    if (!(stored instanceof CType.Int integer)
        || integer.kind() == CType.IntKind.BOOL
        || bitWidth > Long.SIZE) {
      return Optional.empty();
    }
    long bits = value.bits(bitOffset, bitWidth);
    BigInteger number =
        integer.signed()
            ? BigInteger.valueOf(Literals.extended(bits, bitWidth))
            : new BigInteger(Long.toUnsignedString(bits));
    SlotNames names = names(type, bitOffset);
    if (type instanceof CType.Enumeration enumeration) {
      // Compilers warn of the enumerators of other types, but not of a combination of flags.
      boolean listed =
          enumeration.constants().stream().anyMatch(each -> each.value() == number.longValue());
      return names.spell(number).filter(text -> !listed && text.contains("|"));
    }
    boolean character =
        names.holdsCharacters()
            && number.signum() > 0
            && number.bitLength() < Byte.SIZE
            && CharacterText.readable(number.intValue());
    return names
        .spell(number)
        .or(() -> bitWidth == Integer.SIZE && !names.has(number) ? error(number) : Optional.empty())
        .or(
            () ->
                Optional.of(number.intValue())
                    .filter(_ -> character)
                    .map(CharacterText::character));
  }

  /**
   * The name of an error that reaches a slot through arithmetic, as in {@code return -errno}. Its
   * number would be wrong with another C library.
   */
  private Optional<String> error(BigInteger number) {
    long magnitude = number.abs().longValue();
    if (!ErrorNames.varies(magnitude)) {
      return Optional.empty();
    }
    String sign = number.signum() < 0 ? "-" : "";
    if (errors.contains(number.longValue())) {
      return Optional.of(sign + ErrorNames.of(magnitude));
    }
    return number.signum() < 0
        ? constants
            .namesOf(number.abs())
            .filter(ErrorNames::isName)
            .sorted()
            .findFirst()
            .map(sign::concat)
        : Optional.empty();
  }

  /** Whether the source treats the integers at a place of the object as characters. */
  public boolean holdsCharacters(CType type, long bitOffset) {
    return names(type, bitOffset).holdsCharacters();
  }

  /** The spelling for an array within the object, or for what a pointer within it points to. */
  public ValueSpelling ofPart(CType leaf, long bitOffset) {
    return new ValueSpelling(constants, slotAt(slot, element, bitOffset, leaf), leaf, errors);
  }

  /** The slot of a member. */
  public static ValueSlot slotOf(CType.Record record, CType.Field field) {
    return ValueSlot.member(
        record.fields().stream().map(CType.Field::name).filter(name -> !name.isEmpty()).toList(),
        field.name());
  }

  private SlotNames names(CType type, long bitOffset) {
    return constants.of(slotAt(slot, element, bitOffset, type));
  }

  /** The slot of a scalar or pointer in an object. Its type tells the members of a union apart. */
  private static ValueSlot slotAt(ValueSlot whole, CType type, long bitOffset, CType leaf) {
    long sizeBits = type.sizeBytes() * Byte.SIZE;
    long offset = sizeBits == 0 ? bitOffset : bitOffset % sizeBits;
    if (type instanceof CType.Array array) {
      return slotAt(whole, array.element(), offset, leaf);
    }
    if (!(type instanceof CType.Record record)) {
      return type.equals(leaf) ? whole : ValueSlot.NONE;
    }
    List<ValueSlot> found =
        record.fields().stream()
            .filter(field -> holds(field, offset))
            .map(
                field ->
                    slotAt(slotOf(record, field), field.type(), offset - field.offsetBits(), leaf))
            .filter(each -> !each.equals(ValueSlot.NONE))
            .toList();
    return found.size() == 1 ? found.getFirst() : ValueSlot.NONE;
  }

  private static boolean holds(CType.Field field, long bitOffset) {
    long bits = field.bitField() ? field.bitWidth() : field.type().sizeBytes() * Byte.SIZE;
    return bitOffset >= field.offsetBits() && bitOffset < field.offsetBits() + bits;
  }
}
