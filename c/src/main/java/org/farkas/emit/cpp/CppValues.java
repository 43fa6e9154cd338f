package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.Literals;
import org.farkas.source.CType;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** The scalars and pointers within a value, and their spelling in C++. */
@NullMarked
final class CppValues {
  private CppValues() {}

  /** A scalar or pointer, with the expression that names it. */
  record Leaf(String path, CType type, long offsetBits, int widthBits) {
    long offsetBytes() {
      return offsetBits / Byte.SIZE;
    }

    long bits(ObjectValue value) {
      return value.bits(offsetBits, widthBits);
    }

    boolean skipped(SkippedBytes.Mask mask) {
      return mask.touches(
          offsetBytes(), Math.ceilDiv(offsetBits % Byte.SIZE + widthBits, Byte.SIZE));
    }
  }

  static List<Leaf> leaves(String path, CType type, long offsetBits) {
    List<Leaf> leaves = new ArrayList<>();
    switch (type) {
      case CType.Array(CType element, long count) -> {
        for (long i = 0; i < count; i++) {
          leaves.addAll(
              leaves(
                  path + "[" + i + "]", element, offsetBits + i * element.sizeBytes() * Byte.SIZE));
        }
      }
      case CType.Record record -> {
        for (CType.Field field : record.fields()) {
          String member = path + "." + field.name();
          long offset = offsetBits + field.offsetBits();
          leaves.addAll(
              field.bitField()
                  ? List.of(new Leaf(member, field.type(), offset, field.bitWidth()))
                  : leaves(member, field.type(), offset));
        }
      }
      default -> leaves.add(new Leaf(path, type, offsetBits, (int) type.sizeBytes() * Byte.SIZE));
    }
    return leaves;
  }

  /** Declares a name; the type alone if the name is empty. */
  static String declaration(CType type, String name) {
    return switch (type) {
      case CType.Array(CType element, long count) -> declaration(element, name + "[" + count + "]");
      case CType.Pointer pointer ->
          declaration(pointer.pointee(), (pointer.pointeeConst() ? "const *" : "*") + name);
      case CType.Void _ -> ("void " + name).strip();
      case CType.Int it -> (it.spelling() + " " + name).strip();
      case CType.Enumeration it -> (it.spelling() + " " + name).strip();
      case CType.Floating it -> (it.spelling() + " " + name).strip();
      default -> (type + " " + name).strip();
    };
  }

  /** A scalar as a constant that compares with its type without a warning. */
  static String literal(Leaf leaf, ObjectValue value) {
    long bits = leaf.bits(value);
    return switch (leaf.type()) {
      case CType.Floating it -> floating(it, number(leaf, value));
      case CType.Enumeration it -> {
        long number = it.underlying().signed() ? Literals.extended(bits, leaf.widthBits()) : bits;
        yield it.constants().stream()
            .filter(each -> each.value() == number)
            .map(each -> it.spelling() + "::" + each.name())
            .findFirst()
            .orElse("static_cast<%s>(%d)".formatted(it.spelling(), number));
      }
      default -> {
        String text = Literals.scalar(leaf.type(), value, leaf.offsetBits(), leaf.widthBits());
        boolean unsigned =
            leaf.type() instanceof CType.Int it && !it.signed() && it.widthBits() >= Integer.SIZE;
        yield unsigned && !text.contains("u") ? text + "u" : text;
      }
    };
  }

  /** The characters up to a NUL as a string literal. */
  static String text(ObjectValue characters, int start) {
    int end = start;
    while (end < characters.sizeBytes() && characters.byteAt(end) != 0) {
      end++;
    }
    return text(Arrays.copyOfRange(characters.bytes(), start, end));
  }

  static String text(byte[] characters) {
    StringBuilder literal = new StringBuilder("\"");
    for (byte each : characters) {
      int code = Byte.toUnsignedInt(each);
      boolean plain = code >= ' ' && code <= '~' && "\"\\?".indexOf(code) < 0;
      literal.append(plain ? Character.toString(code) : "\\%03o".formatted(code));
    }
    return literal.append('"').toString();
  }

  /** The statement that compares a scalar with the value that it had in the run. */
  static String expectation(Leaf leaf, ObjectValue value) {
    if (leaf.type() instanceof CType.Floating && Double.isNaN(number(leaf, value))) {
      return "EXPECT_TRUE(std::isnan(%s));".formatted(leaf.path());
    }
    if (leaf.type() instanceof CType.Int it && it.kind() == CType.IntKind.BOOL) {
      return "EXPECT_%s(%s);".formatted(leaf.bits(value) == 0 ? "FALSE" : "TRUE", leaf.path());
    }
    return "EXPECT_EQ(%s, %s);".formatted(leaf.path(), literal(leaf, value));
  }

  private static double number(Leaf leaf, ObjectValue value) {
    long bits = leaf.bits(value);
    return leaf.widthBits() == Float.SIZE
        ? Float.intBitsToFloat((int) bits)
        : Double.longBitsToDouble(bits);
  }

  private static String floating(CType.Floating type, double number) {
    boolean single = type.valueBits() == Float.SIZE;
    if (Double.isFinite(number)) {
      return single ? (float) number + "f" : Double.toString(number);
    }
    return "%sstd::numeric_limits<%s>::%s()"
        .formatted(
            number < 0 ? "-" : "",
            single ? "float" : "double",
            Double.isNaN(number) ? "quiet_NaN" : "infinity");
  }
}
