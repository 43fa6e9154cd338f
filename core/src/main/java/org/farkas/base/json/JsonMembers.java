package org.farkas.base.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Members of JSON objects that must be there, and of their kind: else a reader learns which. */
public final class JsonMembers {
  private JsonMembers() {}

  /** Thrown where a text is not as it was written; says which member. */
  public static final class Damaged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Damaged(String what) {
      super(what);
    }
  }

  /** The names of an object's members. */
  public static List<String> names(JsonNode node, String name) {
    if (!node.isObject()) {
      throw new Damaged("'" + name + "' is not a JSON object");
    }
    return node.properties().stream().map(Map.Entry::getKey).toList();
  }

  public static String string(JsonNode node, String name) {
    JsonNode value = member(node, name);
    if (!value.isTextual()) {
      throw new Damaged("'" + name + "' is not a string");
    }
    return value.textValue();
  }

  public static boolean flag(JsonNode node, String name) {
    JsonNode value = member(node, name);
    if (!value.isBoolean()) {
      throw new Damaged("'" + name + "' is neither true nor false");
    }
    return value.booleanValue();
  }

  public static int number(JsonNode node, String name) {
    return wholeNumber(member(node, name), name).intValue();
  }

  public static long longNumber(JsonNode node, String name) {
    JsonNode value = wholeNumber(member(node, name), name);
    if (!value.canConvertToLong()) {
      throw new Damaged("'" + name + "' is not an integer");
    }
    return value.longValue();
  }

  /** An integer that must fit an {@code int}. */
  public static int index(JsonNode node, String name) {
    long number = longNumber(node, name);
    if (number != (int) number) {
      throw new Damaged("'" + name + "' is too large");
    }
    return (int) number;
  }

  public static <E extends Enum<E>> E constant(JsonNode node, String name, Class<E> type) {
    String text = string(node, name);
    try {
      return Enum.valueOf(type, text);
    } catch (IllegalArgumentException _) {
      throw new Damaged("'" + name + "' can't be " + text);
    }
  }

  public static JsonNode wholeNumber(JsonNode value, String name) {
    if (!value.isIntegralNumber()) {
      throw new Damaged("'" + name + "' is not an integer");
    }
    return value;
  }

  public static <T> List<T> list(JsonNode node, String name, Function<JsonNode, T> read) {
    JsonNode value = member(node, name);
    if (!value.isArray()) {
      throw new Damaged("'" + name + "' is not a list");
    }
    List<T> result = new ArrayList<>();
    value.forEach(element -> result.add(read.apply(element)));
    return result;
  }

  public static JsonNode member(JsonNode node, String name) {
    JsonNode value = node.get(name);
    if (value == null) {
      throw new Damaged("the member '" + name + "' is missing");
    }
    return value;
  }
}
