package org.farkas.emit.cpp.values;

import java.util.List;
import org.farkas.source.CppEntry;
import org.farkas.source.CppEntry.DataMember;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;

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

  public static String accessor(DataMember member) {
    return "private_" + member.name();
  }

  public static String definition(DataMember member) {
    return "FARKAS_PRIVATE(%s, %s, %s);\n".formatted(member.owner(), member.name(), member.type());
  }

  /** The call of the accessor, if the node is a private member. */
  static Expression spelled(Expression node) {
    return node instanceof Member(Name object, String step) && step.startsWith(DataMember.HIDDEN)
        ? new Call(
            new Name("private_" + step.substring(DataMember.HIDDEN.length())), List.of(object))
        : node;
  }
}
