package org.farkas.rows;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * What the choice of rows needs to know of an operation.
 *
 * @param resultType the type of the object that it returns, or {@link #NO_TYPE}
 * @param pure whether its calls change nothing
 */
@NullMarked
public record Signature(
    String name, Use use, List<Parameter> parameters, int resultType, boolean pure) {
  public static final int NO_TYPE = -1;

  /** Why a row makes such a step. */
  public enum Use {
    /** It calls the library. */
    CALL,
    /** It builds an argument, or releases an object. */
    HELPER,
    /** It sets state that callers seldom set. */
    INVENTED,
    FAILED_ALLOCATION,
    FAILED_CALLBACK
  }

  /** What a parameter takes. */
  public enum Kind {
    NUMBER,
    REAL,
    /** Text or bytes. */
    DATA,
    /** An array of wider integers. */
    INTEGERS,
    REALS,
    /** An opaque pointer, which may also be data or an object. */
    ITEM,
    OBJECT,
    /** A length or an end, which follows from another argument. */
    DERIVED,
    OTHER
  }

  /** Which numbers a parameter allows: any, one of its choices, or their combinations. */
  public enum Domain {
    OPEN,
    CLOSED,
    FLAGS
  }

  /**
   * A parameter.
   *
   * @param type that of its object, or {@link #NO_TYPE}
   * @param bits the width of a number, or of an element
   * @param variable whether rows of one body may give it different values
   * @param isCell whether it points to one number
   */
  public record Parameter(
      Kind kind,
      int type,
      int bits,
      boolean signed,
      Domain domain,
      List<Long> choices,
      boolean constant,
      boolean nullable,
      boolean variable,
      boolean isStream,
      boolean isCell) {
    /** Whether a number is among its values. */
    boolean allows(long number) {
      int unused = Long.SIZE - bits;
      long fitted = signed ? number << unused >> unused : number << unused >>> unused;
      return fitted == number
          && (signed || number >= 0)
          && (domain != Domain.CLOSED || choices.contains(number));
    }

    /** Whether an argument is text or bytes that the library reads. */
    public boolean isData(Argument argument) {
      return argument.mode() == Argument.Mode.IN_FILE
          || (argument.mode() == Argument.Mode.VALUE
              && (kind == Kind.DATA || kind == Kind.ITEM)
              && (constant || argument.value() == 0 || !argument.bytes().isEmpty()));
    }

    public boolean isNumber(Argument argument) {
      return argument.mode() == Argument.Mode.ITEM
          || (kind == Kind.NUMBER && argument.mode() == Argument.Mode.VALUE && !argument.array());
    }

    /** Whether a body can get such an argument from its rows. */
    public boolean takesFromRows(Argument argument) {
      return variable
          && !argument.counted()
          && (isNumber(argument)
              || (kind == Kind.REAL && !argument.array() && argument.mode() == Argument.Mode.VALUE)
              || (isData(argument)
                  && argument.value() == 0
                  && !argument.hasSample()
                  && !argument.writable()));
    }
  }

  /** The type of the object that a part of a step has, or {@link #NO_TYPE}. */
  public int typeOf(int part) {
    return part == Place.RESULT ? resultType : parameters.get(part).type();
  }

  /** The objects that a step of this operation makes. */
  public List<Place> madeBy(Step step) {
    return IntStream.concat(
            IntStream.range(0, parameters.size())
                .filter(i -> step.arguments().get(i).mode() == Argument.Mode.VALUE),
            IntStream.of(Place.RESULT))
        .filter(it -> typeOf(it) != NO_TYPE)
        .mapToObj(it -> new Place(step.id(), it))
        .toList();
  }
}
