package org.farkas.jvm.sequence;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.List;
import org.farkas.jvm.agent.fakes.Fake;
import org.farkas.jvm.agent.fakes.PartCall;
import org.farkas.jvm.agent.fakes.PartKind;
import org.jspecify.annotations.NullMarked;

/**
 * What a step adds to the object that it makes: an injected dependency, a property, or an answer of
 * a fake. Parts belong to their step, so an object keeps them wherever the search copies it.
 *
 * @param member the field, the setter, or the method that gives the answer
 * @param parameter the position of the argument that an answer returns or calls
 */
@NullMarked
public record Part(PartKind kind, Member member, int parameter) {
  public static Part of(PartKind kind, Member member) {
    return new Part(kind, member, 0);
  }

  /** Whether its step has an argument for it. */
  public boolean hasValue() {
    return switch (kind) {
      case FIELD, SETTER, CHAINED, RETURN, THROW -> true;
      case ECHO, SELF -> false;
      case CALL_BACK -> function().getParameterCount() == 1;
    };
  }

  /** The method of a setter or an answer. */
  public Method method() {
    return (Method) member;
  }

  /** The method that an answer calls back. */
  public Method function() {
    return Fake.functionOf(method().getParameterTypes()[parameter]).orElseThrow();
  }

  public boolean answers(Method method) {
    return kind.isAnswer() && member.equals(method);
  }

  /** The name of the field, or that of the method without {@code set}, {@code get} or the like. */
  public String property() {
    return member instanceof Method ? property(member.getName()) : member.getName();
  }

  /** A name without {@code set}, {@code get} or the like. */
  public static String property(String method) {
    for (String prefix : List.of("set", "get", "is", "with")) {
      int end = prefix.length();
      if (method.startsWith(prefix)
          && method.length() > end
          && Character.isUpperCase(method.charAt(end))) {
        return Character.toLowerCase(method.charAt(end)) + method.substring(end + 1);
      }
    }
    return method;
  }

  /** The erased type of the property that it sets. */
  public Class<?> propertyType() {
    return member instanceof Field field ? field.getType() : method().getParameterTypes()[0];
  }

  String line() {
    String descriptor = member instanceof Method method ? Operation.descriptor(method) : "";
    return PartCall.line(kind, member, descriptor, parameter, hasValue());
  }
}
