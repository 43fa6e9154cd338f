package org.farkas.emit.values;

import org.farkas.source.CType;

/**
 * An expression for a part of an object.
 *
 * @param startBytes where that part starts in the object
 * @param readOnly whether it is, or lies in, a {@code const} member
 */
record Lvalue(String text, long startBytes, boolean readOnly) {
  Lvalue(String text, long startBytes) {
    this(text, startBytes, false);
  }

  /** Whether a type has a {@code const} member at any depth. */
  static boolean hasConstMember(CType type) {
    return switch (type) {
      case CType.Array array -> hasConstMember(array.element());
      case CType.Record record ->
          record.fields().stream().anyMatch(each -> each.constant() || hasConstMember(each.type()));
      default -> false;
    };
  }

  /** The statement that stores a scalar here. */
  String assignment(String value) {
    return readOnly
        ? "__builtin_memcpy((void *)&%1$s, &(__typeof__(%1$s)){%2$s}, sizeof %1$s);"
            .formatted(text, value)
        : text + " = " + value + ";";
  }

  Lvalue element(long index, long offsetBytes) {
    return new Lvalue(operand() + "[" + index + "]", offsetBytes, readOnly);
  }

  /** The text as the operand of a postfix operator. */
  String operand() {
    return text.startsWith("*") ? "(" + text + ")" : text;
  }

  /** A member; an unnamed one has no expression of its own, so this one stays. */
  Lvalue member(CType.Field field, long offsetBytes) {
    boolean constant = readOnly || field.constant();
    return field.name().isEmpty()
        ? new Lvalue(text, startBytes, constant)
        : new Lvalue(
            (text.startsWith("*") ? text.substring(1) + "->" : Place.member(text, "."))
                + field.name(),
            offsetBytes,
            constant);
  }

  /** The address of the byte at an offset of the object, as an untyped pointer. */
  String addressOf(long offsetBytes) {
    return offsetBytes == startBytes
        ? "(void *)&" + text
        : "(char *)&" + text + " + " + (offsetBytes - startBytes);
  }
}
