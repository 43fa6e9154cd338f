package org.farkas.testcase;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;

/**
 * What the user or a declaration fixes of a scalar parameter: inclusive bounds. For a pointer that
 * is not NULL they are those of all other addresses.
 *
 * @param index of the parameter
 */
public record ParameterRange(
    int index, int widthBits, boolean signed, BigInteger low, BigInteger high) {

  /** Those of a function whose parameters and result are passed as they are written; else none. */
  public static List<ParameterRange> of(FunctionInfo function, ShapeOptions options) {
    List<CType> types = function.type().parameters();
    boolean plain = function.passedAsWritten();
    List<ParameterRange> result = new ArrayList<>();
    for (int i = 0; plain && i < types.size(); i++) {
      of(i, function.parameters().get(i), types.get(i), options).ifPresent(result::add);
    }
    return result;
  }

  private static Optional<ParameterRange> of(
      int index, FunctionInfo.Parameter parameter, CType type, ShapeOptions options) {
    int bits = 8 * (int) type.sizeBytes();
    ScalarCell cell = new ScalarCell(0, bits, bits, type, parameter.name());
    if (type instanceof CType.Pointer) {
      boolean declared = parameter.declaredType() instanceof CType.Array array && array.count() > 0;
      return (declared && !parameter.nullable()) || options.notNullAt(parameter.name())
          ? Optional.of(new ParameterRange(index, bits, false, BigInteger.ONE, cell.greatest()))
          : Optional.empty();
    }
    return options
        .givenRangeAt(parameter.name())
        .filter(_ -> !(type instanceof CType.Floating))
        .map(
            range ->
                new ParameterRange(
                    index,
                    bits,
                    cell.signed(),
                    range.lowInteger().max(cell.least()),
                    range.highInteger().min(cell.greatest())))
        .filter(range -> range.low.compareTo(range.high) <= 0);
  }
}
