package org.farkas.rows;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The numbers of an array, whose bytes are in little-endian order. A real is a double's bits. */
@NullMarked
final class Elements {
  private Elements() {}

  static List<Long> of(Signature.Parameter parameter, Argument argument) {
    String data = argument.data();
    int width = Math.max(1, parameter.bits() / Byte.SIZE);
    int unused = Long.SIZE - Byte.SIZE * width;
    List<Long> all = new ArrayList<>();
    for (int at = 0; at + width <= data.length(); at += width) {
      long bits = 0;
      for (int i = width - 1; i >= 0; i--) {
        bits = bits << Byte.SIZE | data.charAt(at + i);
      }
      all.add(
          isFloat(parameter)
              ? Double.doubleToLongBits(Float.intBitsToFloat((int) bits))
              : bits << unused >> unused);
    }
    return all;
  }

  static Argument with(Signature.Parameter parameter, Argument argument, List<Long> elements) {
    StringBuilder data = new StringBuilder();
    for (long each : elements) {
      long bits =
          isFloat(parameter) ? Float.floatToIntBits((float) Double.longBitsToDouble(each)) : each;
      for (int shift = 0; shift < parameter.bits(); shift += Byte.SIZE) {
        data.append((char) (bits >> shift & 0xff));
      }
    }
    return argument.withData(data.toString());
  }

  /** A small number in the form of the parameter's elements. */
  static long of(Signature.Parameter parameter, long number) {
    return parameter.kind() == Signature.Kind.REALS
        ? Double.doubleToLongBits(number / 2.0)
        : number;
  }

  static boolean areIn(Signature.Parameter parameter, Argument argument) {
    return (parameter.kind() == Signature.Kind.INTEGERS || parameter.kind() == Signature.Kind.REALS)
        && argument.mode() == Argument.Mode.VALUE
        && !argument.bytes().isEmpty();
  }

  private static boolean isFloat(Signature.Parameter parameter) {
    return parameter.kind() == Signature.Kind.REALS && parameter.bits() == Float.SIZE;
  }
}
