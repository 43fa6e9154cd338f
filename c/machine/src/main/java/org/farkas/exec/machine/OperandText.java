package org.farkas.exec.machine;

import org.farkas.expr.Bits;
import org.jspecify.annotations.NullMarked;

/** An integer operation with the values of its operands, for the message of a finding. */
@NullMarked
final class OperandText {
  private OperandText() {}

  static String of(Op.Binary op, long left, long right) {
    String symbol =
        switch (op.operator()) {
          case ADD -> "+";
          case SUB -> "-";
          case MUL -> "*";
          case UDIV, SDIV -> "/";
          case UREM, SREM -> "%";
          case SHL -> "<<";
          case LSHR, ASHR -> ">>";
          case AND -> "&";
          case OR -> "|";
          case XOR -> "^";
        };
    return number(op, left) + " " + symbol + " " + number(op, right);
  }

  private static String number(Op.Binary op, long bits) {
    return switch (op.operator()) {
      case UDIV, UREM, LSHR -> Long.toUnsignedString(bits);
      default -> Long.toString(Bits.signed(bits, op.width()));
    };
  }
}
