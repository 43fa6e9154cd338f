package org.farkas.emit.cpp.values;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.Literals;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.plan.CppCheck;
import org.farkas.plan.CppCheck.Kind;
import org.farkas.source.CType;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Text;
import org.farkas.testcase.ObjectValue;

/**
 * The scalars and pointers within a value, and their spelling in C++.
 *
 * @param scoped by its simple name, whether an enumeration is an {@code enum class}, if known
 */
public record CppValues(NamedConstants constants, Map<String, Boolean> scoped) {

  /** The place of a value that has no variable. */
  public static final Expression UNNAMED = new Name("");

  /** Enumerators that are shorter on average are clearer with the name of their type. */
  private static final int TELLING_NAME = 10;

  private static final Pattern INTEGER = Pattern.compile("(-?\\d+|0x\\p{XDigit}+)[ulL]*");
  private static final Map<String, String> SUFFIXES =
      Map.of(
          "unsigned int",
          "u",
          "long",
          "L",
          "unsigned long",
          "ul",
          "long long",
          "LL",
          "unsigned long long",
          "ull");

  /** A scalar or pointer, with the expression that names it. */
  public record Leaf(Expression place, CType type, long offsetBits, int widthBits, ValueSlot slot) {

    String path() {
      return place.text();
    }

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

  public static List<Leaf> leaves(Expression path, CType type, long offsetBits, ValueSlot slot) {
    List<Leaf> leaves = new ArrayList<>();
    switch (type) {
      case CType.Array(CType element, long count) -> {
        for (long i = 0; i < count; i++) {
          leaves.addAll(
              leaves(
                  new Index(path, Long.toString(i)),
                  element,
                  offsetBits + i * element.sizeBytes() * Byte.SIZE,
                  slot));
        }
      }
      case CType.Record record -> {
        for (CType.Field field : record.fields()) {
          Expression member = new Member(path, field.name());
          long offset = offsetBits + field.offsetBits();
          ValueSlot own = ValueSpelling.slotOf(record, field);
          leaves.addAll(
              field.bitField()
                  ? List.of(new Leaf(member, field.type(), offset, field.bitWidth(), own))
                  : leaves(member, field.type(), offset, own));
        }
      }
      default ->
          leaves.add(new Leaf(path, type, offsetBits, (int) type.sizeBytes() * Byte.SIZE, slot));
    }
    return leaves;
  }

  /** Declares a name; the type alone if the name is empty. */
  public static String declaration(CType type, String name) {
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

  /** A scalar by the source's name for it, if there is one. */
  public String literal(Leaf leaf, ObjectValue value) {
    return named(leaf, value)
        .map(name -> leaf.type() instanceof CType.Enumeration ? cast(leaf.type(), name) : name)
        .orElseGet(() -> numeral(leaf, value));
  }

  /** The name has the type of its constant, not that of the leaf. */
  Optional<String> named(Leaf leaf, ObjectValue value) {
    return new ValueSpelling(constants, leaf.slot(), leaf.type())
        .named(leaf.type(), value, leaf.offsetBits(), leaf.widthBits());
  }

  /** A cast that gives a value exactly this type. */
  public static Expression cast(String type, Expression value) {
    return new Call(new Text("static_cast<%s>".formatted(type)), List.of(value));
  }

  private static String cast(CType type, String value) {
    return "static_cast<%s>(%s)".formatted(declaration(type, ""), value);
  }

  /** A scalar as a constant that compares with its type without a warning. */
  private String numeral(Leaf leaf, ObjectValue value) {
    long bits = leaf.bits(value);
    return switch (leaf.type()) {
      case CType.Floating it -> floating(it, number(leaf, value));
      case CType.Enumeration it -> {
        long number = it.underlying().signed() ? Literals.extended(bits, leaf.widthBits()) : bits;
        yield it.constants().stream()
            .filter(each -> each.value() == number)
            .map(each -> enumerator(it, each.name()))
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

  /** An unnamed enumeration is spelled by its first enumerator, which is in the same scope. */
  private String enumerator(CType.Enumeration type, String name) {
    String own = type.spelling().replaceFirst(".*::", "");
    double length =
        type.constants().stream().mapToInt(it -> it.name().length()).average().orElse(0);
    if (length >= TELLING_NAME && !scoped.getOrDefault(own, true)) {
      return type.spelling().substring(0, type.spelling().length() - own.length()) + name;
    }
    return (type.spelling() + "::").replaceFirst("^decltype\\((.*::)?\\w+\\)::$", "$1") + name;
  }

  /** The characters up to a NUL as a string literal. */
  public static String text(ObjectValue characters, int start) {
    int end = start;
    while (end < characters.sizeBytes() && characters.byteAt(end) != 0) {
      end++;
    }
    return text(Arrays.copyOfRange(characters.bytes(), start, end));
  }

  public static String text(byte[] characters) {
    StringBuilder literal = new StringBuilder("\"");
    for (byte each : characters) {
      int code = Byte.toUnsignedInt(each);
      boolean plain = code >= ' ' && code <= '~' && "\"\\?".indexOf(code) < 0;
      int escape = "\"\\\n\r\t".indexOf(code);
      literal.append(
          plain
              ? Character.toString(code)
              : escape < 0 ? "\\%03o".formatted(code) : "\\" + "\"\\nrt".charAt(escape));
    }
    return literal.append('"').toString();
  }

  /** An expression that compares with a string class. */
  public static String string(byte[] characters) {
    String literal = text(characters);
    return hasNul(characters)
        ? "std::string(%s, %d)".formatted(literal, characters.length)
        : literal;
  }

  public static boolean hasNul(byte[] characters) {
    return IntStream.range(0, characters.length).anyMatch(i -> characters[i] == 0);
  }

  /**
   * A value of a plain type. A literal gets the suffix of that type, if there is one.
   *
   * @param exact whether it must have exactly that type
   */
  public static String exactly(String type, String value, boolean exact) {
    String own = type.replaceFirst("^const (?=[\\w: ]+$)", "");
    boolean typed =
        switch (own) {
          case "int" -> value.matches("-?\\d+|INT_M..");
          case "double", "float" -> value.matches("-?(\\d[\\w.-]*|std::numeric_limits.*)");
          case "bool" -> value.matches("true|false");
          case "char" -> value.startsWith("'");
          default -> false;
        };
    if (!exact || typed) {
      return value;
    }
    Matcher number = INTEGER.matcher(value);
    if (SUFFIXES.containsKey(own) && number.matches()) {
      return number.group(1) + SUFFIXES.get(own);
    }
    return own.equals("std::size_t") && number.matches()
        ? "std::size_t{%s}".formatted(value)
        : "static_cast<%s>(%s)".formatted(own, value);
  }

  /** A statement with a list of values, on several lines if it is long. */
  public static String wrapped(String start, List<String> values, String end) {
    return Expression.wrapped(start, Expression.texts(values), end).text();
  }

  /** The check of a scalar against the value that it had in the run. */
  CppCheck expectation(Leaf leaf, ObjectValue value) {
    if (leaf.type() instanceof CType.Floating && Double.isNaN(number(leaf, value))) {
      return new CppCheck(leaf.place(), Kind.NAN, "");
    }
    if (leaf.type().isBool()) {
      return new CppCheck(leaf.place(), leaf.bits(value) == 0 ? Kind.FALSE : Kind.TRUE, "");
    }
    // Without the cast, signs may differ, and a static member may need a definition.
    boolean promoted =
        leaf.type() instanceof CType.Int it && (it.signed() || it.widthBits() < Integer.SIZE);
    String expected =
        named(leaf, value)
            .map(
                name -> promoted && !name.matches("[\\w:]+::\\w+") ? name : cast(leaf.type(), name))
            .orElseGet(() -> numeral(leaf, value));
    return new CppCheck(leaf.place(), Kind.EQ, expected);
  }

  /** The same with a relative tolerance, for a floating-point number. */
  CppCheck approximately(Leaf leaf, ObjectValue value, double relative) {
    double number = number(leaf, value);
    if (!Double.isFinite(number)) {
      return expectation(leaf, value);
    }
    BigDecimal tolerance =
        BigDecimal.valueOf(relative * (Math.abs(number) + 0.001)).round(new MathContext(1));
    String expected =
        "%s, %se%d".formatted(numeral(leaf, value), tolerance.unscaledValue(), -tolerance.scale());
    return new CppCheck(leaf.place(), Kind.NEAR, expected);
  }

  /** For a value that may come from {@code sinf} or the like, which differ between libraries. */
  CppCheck approximately(Leaf leaf, ObjectValue value) {
    return leaf.widthBits() > Double.SIZE
        ? expectation(leaf, value)
        : approximately(leaf, value, leaf.widthBits() == Float.SIZE ? 1e-4 : 1e-6);
  }

  public static double number(Leaf leaf, ObjectValue value) {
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
