package org.farkas.frontend.clang.driver;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * The basic types of a compiler's target. Results record it as a flag, so later commands need no
 * compiler to get the same model.
 */
@NullMarked
public record TargetModel(
    int intBits,
    int longBits,
    int pointerBits,
    boolean unsignedChar,
    boolean shortEnums,
    boolean bigEndian) {
  static final String FLAG = "--data-model=";

  private static final Pattern TEXT =
      Pattern.compile(
          "int(\\d{1,3}),long(\\d{1,3}),pointer(\\d{1,3})"
              + "(,unsigned-char)?(,short-enums)?(,big-endian)?");

  /** The model that predefined macros describe; empty if they do not say enough. */
  static Optional<TargetModel> ofMacros(Map<String, String> macros) {
    String order = macros.getOrDefault("__BYTE_ORDER__", "");
    TargetModel model =
        new TargetModel(
            bits(macros, "INT"),
            bits(macros, "LONG"),
            bits(macros, "POINTER"),
            macros.containsKey("__CHAR_UNSIGNED__"),
            "1".equals(macros.get("__ARM_SIZEOF_MINIMAL_ENUM")),
            !order.equals("__ORDER_LITTLE_ENDIAN__"));
    return order.isEmpty() || model.intBits == 0 || model.longBits == 0 || model.pointerBits == 0
        ? Optional.empty()
        : Optional.of(model);
  }

  private static int bits(Map<String, String> macros, String type) {
    String bytes = macros.getOrDefault("__SIZEOF_" + type + "__", "");
    String charBits = macros.getOrDefault("__CHAR_BIT__", "8");
    return bytes.matches("\\d") && charBits.matches("\\d\\d?")
        ? Integer.parseInt(bytes) * Integer.parseInt(charBits)
        : 0;
  }

  /**
   * Reads what {@link #flag} wrote.
   *
   * @throws DiagnosticException if it is something else
   */
  static TargetModel ofFlag(String flag) {
    Matcher text = TEXT.matcher(flag.substring(FLAG.length()));
    if (!text.matches()) {
      throw DiagnosticException.user(
          "bad-flag",
          flag + " is not a data model",
          "remove it, and name the target: -- --target=TRIPLE");
    }
    return new TargetModel(
        Integer.parseInt(text.group(1)),
        Integer.parseInt(text.group(2)),
        Integer.parseInt(text.group(3)),
        text.group(4) != null,
        text.group(5) != null,
        text.group(6) != null);
  }

  String flag() {
    return "%sint%s,long%s,pointer%s".formatted(FLAG, intBits, longBits, pointerBits)
        + (unsignedChar ? ",unsigned-char" : "")
        + (shortEnums ? ",short-enums" : "")
        + (bigEndian ? ",big-endian" : "");
  }

  /** How it differs from every model of this machine, if it does. */
  Optional<String> difference() {
    if (intBits != 32) {
      return Optional.of("int has %s bits on the target".formatted(intBits));
    }
    if (longBits != pointerBits || (longBits != 32 && longBits != 64)) {
      return Optional.of(
          "long has %s bits and pointers have %s on the target".formatted(longBits, pointerBits));
    }
    return bigEndian ? Optional.of("the target is big-endian") : Optional.empty();
  }
}
