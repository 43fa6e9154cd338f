package org.farkas.jvm.oracle;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Snapshots.Shape;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.oracle.Expected.Literal;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * Knows what correct code may change at any time: hash codes, times, the places of classes, the
 * JDK's messages, and the last digits of floating results.
 */
@NullMarked
public final class Accidents {
  /**
   * What {@code Object.toString} prints, the list of a class folder, and what the JDK's exceptions
   * say.
   */
  private static final Pattern FOREIGN_TEXT =
      Pattern.compile(
          "[\\w;]@\\p{XDigit}{4,8}\\b(?!\\.\\w)|\\$\\$Lambda|Fake\\d|\\.class\\n"
              + "|javax?\\.[\\w.]+(Exception|Error): |For input string|Cannot invoke \"|out of"
              + " bounds for length|cannot be cast to class");

  private static final Pattern HASH = Pattern.compile("(get)?[hH]ash|.*[hH]ashCode");
  private static final Pattern TIME =
      Pattern.compile(
          "(?i).*(time|elapsed|duration|millis|nanos|seconds|remaining).*|(get)?[aA]ge");
  private static final Pattern CLOCK =
      Pattern.compile(
          "java\\..*\\.(currentTimeMillis|nanoTime|now)\\(.*|java.util.Date.<init>\\(\\)V");

  /** The functions of {@code Math} whose results may differ between JVMs. */
  private static final Pattern APPROXIMATE =
      Pattern.compile(
          "java.lang.Math.(a?(sin|cos|tan)[h2]?|exp|expm1|log\\w*|pow|cbrt|hypot|to(Radians|Degrees))\\(.*");

  private static final Pattern PLACEHOLDER =
      Pattern.compile("[\\x01\\x02]|%[-#+ 0,(\\d$.]*[a-zA-Z]|\\{\\d*}");
  private static final Pattern NO_WORDS =
      Pattern.compile(
          "\\b(null|true|false|NaN|Infinity|[A-Z][A-Z\\d_]+|\\w)\\b|[^a-zA-Z]|(?<=\\d)E");

  /** {@link Messages.Thrown} has only the start of a message of this length. */
  private static final int MAX_MESSAGE_LENGTH = 200;

  private final Catalog catalog;
  private final boolean readsClock;
  private final boolean approximates;

  /** The JDK and the entries of the class path, which lie elsewhere on another machine. */
  private final List<String> places;

  private final Map<String, List<String>> textsByClass = new HashMap<>();

  public Accidents(Catalog catalog) {
    this.catalog = catalog;
    List<String> calls =
        catalog.unit().methods().stream()
            .flatMap(each -> each.calls().stream())
            .map(each -> each.owner() + "." + each.name() + each.descriptor())
            .toList();
    this.places =
        Stream.concat(
                catalog.unit().classPath().entries().stream(),
                Stream.of(Path.of(System.getProperty("java.home"))))
            .map(it -> it.toAbsolutePath().toString())
            .toList();
    this.readsClock = calls.stream().anyMatch(CLOCK.asMatchPredicate());
    this.approximates = calls.stream().anyMatch(APPROXIMATE.asMatchPredicate());
  }

  /**
   * Two objects that hold the time of their creation may be equal in one run and not in the next.
   */
  boolean readsClock() {
    return readsClock;
  }

  /** Whether the result of a step of a test must not be asserted. */
  boolean isAccident(Step step, Expected value, Sequence test) {
    String name = step.operation().name();
    if (value instanceof Literal(Object literal, double _) && literal != null) {
      if (test.steps().stream().flatMap(Step::literals).anyMatch(literal::equals)
          && !value.isDefault()) {
        return HASH.matcher(name).matches() && literal instanceof Number;
      }
      if (literal instanceof String text && name.matches("get(Localized)?Message")) {
        return step.parameters().stream()
                .anyMatch(each -> Throwable.class.isAssignableFrom(each.raw()))
            ? !isOwnText(text, step.parameters().getFirst().raw().getName(), test)
            : hasForeignText(value);
      }
    }
    boolean number = value instanceof Literal(Number _, double _);
    return (number && HASH.matcher(name).matches())
        || (readsClock
            && (number || value instanceof Expected.Text)
            && TIME.matcher(name).matches())
        || hasForeignText(value);
  }

  private boolean hasForeignText(Expected value) {
    return value
        .all()
        .map(
            each ->
                each instanceof Literal(String text, double _)
                    ? text
                    : each instanceof Expected.Text object ? object.text() : "")
        .anyMatch(
            text ->
                FOREIGN_TEXT.matcher(text).find()
                    || places.stream().anyMatch(text::contains)
                    || (approximates && text.matches("(?s).*\\.\\d{13}.*")));
  }

  /** Whether the subject wrote the message of an exception, from its own texts and the inputs. */
  public boolean isOwnMessage(Messages.Thrown thrown, Sequence test) {
    String message = thrown.message();
    return thrown.explicit()
        && !message.isBlank()
        && message.length() < MAX_MESSAGE_LENGTH
        && !hasForeignText(new Literal(message, 0))
        && isOwnText(message, thrown.type(), test);
  }

  private boolean isOwnText(String text, String exceptionClass, Sequence test) {
    List<String> pieces =
        Stream.concat(
                Stream.concat(catalog.unit().classNames().stream(), Stream.of(exceptionClass))
                    .flatMap(each -> textsOf(each).stream()),
                test.steps().stream().flatMap(Step::literals).map(String::valueOf))
            .filter(each -> each.length() > 1)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    String rest = text;
    for (String each : pieces) {
      rest = rest.replace(each, " ");
    }
    return NO_WORDS.matcher(rest).replaceAll("").isEmpty();
  }

  /** The fixed parts of the strings, formats and concatenations in a class of the class path. */
  private List<String> textsOf(String className) {
    ClassPath classPath = catalog.unit().classPath();
    return textsByClass.computeIfAbsent(
        className,
        _ ->
            classPath.entryOf(className).stream()
                .flatMap(_ -> classPath.read(className).methods.stream())
                .flatMap(each -> Stream.of(each.instructions.toArray()))
                .flatMap(
                    each ->
                        each instanceof InvokeDynamicInsnNode dynamic
                            ? Stream.of(dynamic.bsmArgs)
                            : MethodCode.constant(each).stream())
                .filter(String.class::isInstance)
                .flatMap(each -> PLACEHOLDER.splitAsStream((String) each))
                .map(String::strip)
                .toList());
  }

  /**
   * The value with tolerances for the floating numbers that look rounded. Where the subject calls
   * functions such as {@code Math.sin}, single numbers and those in arrays always get one.
   */
  Expected tolerant(Expected value) {
    return tolerant(value, approximates);
  }

  private Expected tolerant(Expected value, boolean always) {
    return switch (value) {
      case Literal(Double number, double _) -> tolerant(number, always, 10, 1e-300);
      case Literal(Float number, double _) -> tolerant(number, always, 5, 1e-37);
      case Expected.Parts(Shape shape, String type, List<Expected> parts) ->
          new Expected.Parts(
              shape,
              type,
              parts.stream()
                  .map(each -> tolerant(each, always && type.matches("\\[[DF]")))
                  .toList());
      default -> value;
    };
  }

  private Expected tolerant(Number number, boolean always, int digits, double least) {
    double size = Math.abs(number.doubleValue());
    if (!Double.isFinite(size) || size == Double.MAX_VALUE || size == Float.MAX_VALUE) {
      return new Literal(number, 0);
    }
    BigDecimal exact = new BigDecimal(number.toString()).stripTrailingZeros();
    if (!always && (exact.precision() <= digits || exact.scale() <= 0) && size < 1e15) {
      return new Literal(number, 0);
    }
    // A result such as sin(PI) is only the rounding error of zero.
    boolean noise = approximates && size < Math.pow(10, -digits - 2);
    int exponent = noise || size == 0 ? 0 : (int) Math.floor(Math.log10(size));
    BigDecimal rounded = noise ? BigDecimal.ZERO : exact.round(new MathContext(digits + 2));
    Number shown =
        number instanceof Float ? (Number) rounded.floatValue() : (Number) rounded.doubleValue();
    return new Literal(
        Double.isFinite(shown.doubleValue()) ? shown : number,
        Math.max(least, Double.parseDouble("1e" + (exponent - digits))));
  }
}
