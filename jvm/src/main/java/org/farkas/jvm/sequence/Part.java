package org.farkas.jvm.sequence;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.PartCall;
import org.farkas.jvm.agent.fakes.PartKind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a step adds to the object that it makes: an injected dependency, a property, or an answer of
 * a fake. Parts belong to their step, so an object keeps them wherever the search copies it.
 *
 * @param member the field, the setter, or the method that gives the answer
 * @param parameter the position of the argument that an answer returns or calls
 * @param callback the method of that argument which it calls
 * @param key present if an answer is only for the calls with this argument; then all answers of its
 *     method have keys
 */
@NullMarked
public record Part(
    PartKind kind,
    Member member,
    int parameter,
    @Nullable Method callback,
    @Nullable AnswerKey key) {
  public static Part of(PartKind kind, Member member) {
    return new Part(kind, member, 0, null, null);
  }

  public static Part echo(Method method, int parameter) {
    return new Part(PartKind.ECHO, method, parameter, null, null);
  }

  public static Part callingBack(Method method, int parameter, Method callback) {
    return new Part(PartKind.CALL_BACK, method, parameter, callback, null);
  }

  public static Part returning(Method method, AnswerKey key) {
    return new Part(PartKind.RETURN, method, 0, null, key);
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
    return Objects.requireNonNull(callback);
  }

  /** Whether an answer returns the result of its callback, and not null. */
  public boolean returnsResultOfCallback() {
    return method().getReturnType() == Object.class && function().getReturnType() != void.class;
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
    return new PartCall(
            kind,
            member.getDeclaringClass().getName(),
            member.getName(),
            descriptor,
            parameter,
            hasValue(),
            callback == null ? "" : Operation.key(callback),
            key)
        .line();
  }
}
