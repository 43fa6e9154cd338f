package org.farkas.jvm.source;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.farkas.jvm.agent.Snapshots.Shape;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;

/** Writes the assertions of JUnit or AssertJ for an expected value. */
@NullMarked
public final class AssertionSource {
  private final TypeNames types;
  private final LiteralSource literals;
  private final ValueSource values;
  private final boolean junit4;
  private final boolean fluent;
  private final List<Step> inputs;
  private final IntFunction<String> earlier;

  /** With {@code earlier}, it gets the expression of a step by its index. */
  public AssertionSource(SourceContext context, List<Step> inputs, IntFunction<String> earlier) {
    this.types = context.types();
    this.literals = context.literals();
    this.values = new ValueSource(context.catalog(), types, earlier);
    this.fluent = context.catalog().unit().classPath().prefersAssertJ();
    this.junit4 = !fluent && context.junit() == JUnit.JUNIT4;
    this.inputs = inputs;
    this.earlier = earlier;
  }

  /** Whether its assertions evaluate the actual value twice. */
  public static boolean needsVariable(Expected expected) {
    return expected instanceof Expected.Parts parts
        && parts.shape() == Shape.BAG
        && !parts.isDefault();
  }

  /**
   * One or two statements.
   *
   * @param actual the expression of the step's result
   */
  public String of(Expected expected, Step step, String actual) {
    if (View.comparesHashes(step)) {
      return (View.EQUAL_HASHES.is(step) ? "assertEquals(" : "assertNotEquals(") + actual + ");";
    }
    Class<?> type = step.type().raw();
    return switch (expected) {
      case Expected.Literal(Object value, double tolerance) ->
          value == null
              ? call("assertNull", actual)
              : type == boolean.class
                  ? call(value.equals(true) ? "assertTrue" : "assertFalse", actual)
                  : tolerance == 0
                      ? exactly(literals.result(step, value, inputs), value, type, actual)
                      : call(
                          "assertEquals",
                          JavaLiterals.of(value),
                          as(JdkTypes.boxed(type), value.getClass(), actual),
                          delta(tolerance, value instanceof Float));
      case Expected.Same(int index) ->
          call(
              isValueOfJdk(inputs.get(index).type().raw()) ? "assertEquals" : "assertSame",
              earlier.apply(index),
              actual);
      case Expected.Text text when values.of(text).isEmpty() ->
          call("assertEquals", JavaLiterals.of(text.text()), receiver(actual) + ".toString()");
      case Expected.Text _, Expected.Constant _ -> call("assertEquals", value(expected), actual);
      case Expected.Size size -> size(size, type, actual).orElseThrow();
      case Expected.Parts parts -> parts(parts, step, actual);
      case Expected.Present _, Expected.Missing _ ->
          View.CAST.is(step) && fluent
              ? actual.replaceFirst(
                  "^\\(([\\w.]+).*?\\) (.*)", "assertThat($2).isInstanceOf($1.class);")
              : View.CAST.is(step)
                  ? call("assertTrue", actual.replaceFirst("^\\((.*?)\\) (.*)", "$2 instanceof $1"))
                  : call("assertNotNull", actual);
    };
  }

  /** JUnit 4 compares floating numbers only with a delta, and no primitive with a boxed value. */
  private String exactly(String expected, Object value, Class<?> type, String actual) {
    if (fluent && type.isPrimitive() && value.toString().equals("NaN")) {
      return that(actual, "isNaN");
    }
    if (fluent && (value instanceof Byte || value instanceof Short)) {
      return equality(JavaLiterals.of(value), actual);
    }
    if (junit4 && type.isPrimitive() && (value instanceof Double || value instanceof Float)) {
      return call("assertEquals", expected, actual, delta(0, value instanceof Float));
    }
    boolean boxed =
        junit4
            && type == value.getClass()
            && (value instanceof Number || value instanceof Character);
    return call(
        "assertEquals", boxed ? types.of(type) + ".valueOf(" + expected + ")" : expected, actual);
  }

  private String parts(Expected.Parts expected, Step step, String actual) {
    Class<?> type = step.type().raw();
    Optional<String> size = expected.asSize().flatMap(each -> size(each, type, actual));
    if (expected.isDefault() && size.isPresent()) {
      return size.get();
    }
    return switch (expected.shape()) {
      case ARRAY -> {
        Class<?> array = values.catalog().visible(expected.type()).orElseThrow();
        double tolerance =
            expected.parts().stream()
                .mapToDouble(
                    each -> each instanceof Expected.Literal literal ? literal.tolerance() : 0)
                .max()
                .orElse(0);
        String typed = type.isArray() ? actual : as(type, array, actual);
        yield tolerance == 0 && !(junit4 && (array == double[].class || array == float[].class))
            ? call("assertArrayEquals", value(expected), typed)
            : call(
                "assertArrayEquals",
                value(expected),
                typed,
                delta(tolerance, array == float[].class));
      }
      case BAG ->
          fluent
              ? that(
                  actual,
                  "hasSize(%d).containsAll".formatted(expected.parts().size()),
                  value(expected))
              : size.orElseThrow()
                  + "\n"
                  + call("assertTrue", actual + ".containsAll(" + value(expected) + ")");
      case LIST, ORDERED, SET, MAP, OPTIONAL, RECORD ->
          call(
              View.ITERATED.is(step) ? "assertIterableEquals" : "assertEquals",
              value(expected),
              actual);
    };
  }

  private Optional<String> size(Expected.Size expected, Class<?> type, String actual) {
    String size = Integer.toString(expected.size());
    String object = receiver(actual);
    if (fluent
        && (type.isArray()
            || Collection.class.isAssignableFrom(type)
            || Map.class.isAssignableFrom(type)
            || type == Optional.class)) {
      return Optional.of(
          expected.size() == 0
              ? that(actual, "isEmpty")
              : type == Optional.class ? that(actual, "isPresent") : that(actual, "hasSize", size));
    }
    if (type.isArray()) {
      return Optional.of(call("assertEquals", size, object + ".length"));
    }
    if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
      return Optional.of(
          expected.size() == 0
              ? call("assertTrue", object + ".isEmpty()")
              : call("assertEquals", size, object + ".size()"));
    }
    return Optional.of(
            call(expected.size() == 0 ? "assertFalse" : "assertTrue", object + ".isPresent()"))
        .filter(_ -> type.getName().startsWith(Optional.class.getName()));
  }

  private static boolean isValueOfJdk(Class<?> type) {
    return Visibility.isJdk(type) && Comparable.class.isAssignableFrom(type);
  }

  private String value(Expected expected) {
    return values.whole(expected).orElseThrow();
  }

  private String as(Class<?> declared, Class<?> wanted, String expression) {
    return declared == wanted ? expression : "(" + types.of(wanted) + ") " + expression;
  }

  /** An expression as it must stand before a dot. */
  public static String receiver(String expression) {
    return expression.startsWith("(") && !expression.startsWith("((")
        ? "(" + expression + ")"
        : expression;
  }

  private static String delta(double tolerance, boolean isFloat) {
    return (tolerance == 0 ? "0.0" : "1e" + Math.round(Math.log10(tolerance)))
        + (isFloat ? "f" : "");
  }

  public String equality(String expected, String actual) {
    return call("assertEquals", expected, actual);
  }

  /** An assertion of JUnit, or its counterpart. */
  private String call(String assertion, String... arguments) {
    if (!fluent) {
      return assertion + "(" + String.join(", ", arguments) + ");";
    }
    return switch (arguments.length) {
      case 1 -> that(arguments[0], assertion.replace("assert", "is"));
      case 2 ->
          that(
              arguments[1],
              switch (assertion) {
                case "assertSame" -> "isSameAs";
                case "assertIterableEquals" -> "containsExactlyElementsOf";
                default -> "isEqualTo";
              },
              arguments[0]);
      default ->
          that(
              arguments[1],
              assertion.equals("assertEquals") ? "isCloseTo" : "containsExactly",
              arguments[0],
              "within(" + arguments[2] + ")");
    };
  }

  private static String that(String actual, String claim, String... arguments) {
    return "assertThat(%s).%s(%s);".formatted(actual, claim, String.join(", ", arguments));
  }
}
