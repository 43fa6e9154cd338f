package org.farkas.emit.cpp.values;

import java.util.List;
import org.farkas.emit.cpp.tree.Expression;
import org.farkas.emit.cpp.tree.Expression.Call;
import org.farkas.emit.cpp.tree.Expression.Member;
import org.farkas.emit.cpp.tree.Expression.Name;
import org.farkas.source.CppEntry;
import org.farkas.source.CppEntry.DataMember;

/**
 * How tests read private members, with the macro of private.cpp. A recording has the path {@code
 * object.?count} for what a test writes as {@code private_count(object)}.
 */
public final class PrivateAccess {
  private PrivateAccess() {}

  public static List<DataMember> all(CppEntry.Observers observers) {
    return observers.state().keySet().stream()
        .flatMap(name -> of(observers, name).stream())
        .distinct()
        .toList();
  }

  /** The members of one class that need an accessor. */
  public static List<DataMember> of(CppEntry.Observers observers, String name) {
    return observers.state().getOrDefault(name, List.of()).stream()
        .filter(DataMember::hidden)
        .toList();
  }

  /** What follows the dot in a path. */
  public static String step(DataMember member) {
    return "?" + member.name();
  }

  public static String accessor(DataMember member) {
    return "private_" + member.name();
  }

  public static String definition(DataMember member) {
    return "FARKAS_PRIVATE(%s, %s, %s);\n".formatted(member.owner(), member.name(), member.type());
  }

  /** The call of the accessor, if the node is a private member. */
  static Expression spelled(Expression node) {
    return node instanceof Member(Name object, String step) && step.startsWith("?")
        ? new Call(new Name("private_" + step.substring(1)), List.of(object))
        : node;
  }
}
