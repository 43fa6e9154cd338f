package org.farkas.emit.values;

import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.source.CType;

/**
 * An object of the emitted text.
 *
 * @param name an lvalue that stands for the whole object
 * @param element the type of its elements
 * @param array whether it is declared as an array of elements; otherwise it is one element
 */
public record Place(String name, CType element, long count, boolean array, ValueSpelling spelling) {
  /** An object whose values are spelled by their types alone. */
  public Place(String name, CType element, long count, boolean array) {
    this(name, element, count, array, ValueSpelling.PLAIN);
  }

  /** An expression as a whole argument, where a register needs no parentheses. */
  public static String bare(String text) {
    return text.replaceFirst("^\\((\\*\\w+)\\)$", "$1");
  }

  /** An lvalue with a path of members; {@code (*p).a} is written {@code p->a}. */
  public static String member(String lvalue, String path) {
    return lvalue.startsWith("(*") && path.startsWith(".") && lvalue.matches("\\(\\*\\w+\\)")
        ? lvalue.substring(2, lvalue.length() - 1) + "->" + path.substring(1)
        : lvalue + path;
  }

  /** The same object with another spelling of its values. */
  public Place spelled(ValueSpelling other) {
    return new Place(name, element, count, array, other);
  }

  /** Another object for the same values. */
  public Place named(String other) {
    return new Place(other, element, count, array, spelling);
  }

  /** One element as an lvalue. */
  public String elementAt(long index) {
    if (array) {
      return name + "[" + index + "]";
    }
    return index == 0 ? name : "(&" + name + ")[" + index + "]";
  }

  /** The address of one element; {@code index} may be the count. */
  public String addressOf(long index) {
    if (!array) {
      return index == 0 ? "&" + name : "&" + name + " + " + index;
    }
    if (index == 0) {
      return name;
    }
    boolean composed = element instanceof CType.Record && index < count;
    return composed ? "&" + name + "[" + index + "]" : name + " + " + index;
  }

  /** The address of the whole object, of whatever pointer type. */
  public String start() {
    return array ? name : "&" + name;
  }
}
