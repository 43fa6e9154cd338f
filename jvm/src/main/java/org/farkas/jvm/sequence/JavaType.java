package org.farkas.jvm.sequence;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A generic type as tests declare it. */
@NullMarked
public sealed interface JavaType {

  /** A class or primitive type; raw if it is generic and has no arguments. */
  record Plain(Class<?> raw, List<JavaType> arguments) implements JavaType {
    public static final JavaType OBJECT = new Plain(Object.class, List.of());
    public static final JavaType STRING = new Plain(String.class, List.of());
  }

  record ArrayOf(JavaType element) implements JavaType {}

  /** {@code ? extends bound}, or {@code ? super bound} if {@code lower}. */
  record Wildcard(JavaType bound, boolean lower) implements JavaType {}

  record Variable(TypeVariable<?> variable) implements JavaType {}

  static JavaType of(Type type) {
    return switch (type) {
      case Class<?> raw ->
          raw.isArray() ? new ArrayOf(of(raw.getComponentType())) : new Plain(raw, List.of());
      case ParameterizedType generic ->
          // Tests write the inner classes of generic classes raw.
          generic.getOwnerType() instanceof ParameterizedType
              ? of(generic.getRawType())
              : new Plain(
                  (Class<?>) generic.getRawType(),
                  Stream.of(generic.getActualTypeArguments()).map(JavaType::of).toList());
      case GenericArrayType array -> new ArrayOf(of(array.getGenericComponentType()));
      case WildcardType wildcard ->
          wildcard.getLowerBounds().length > 0
              ? new Wildcard(of(wildcard.getLowerBounds()[0]), true)
              : new Wildcard(of(wildcard.getUpperBounds()[0]), false);
      default -> new Variable((TypeVariable<?>) type);
    };
  }

  /** A class with its own type variables as arguments. */
  static JavaType generic(Class<?> raw) {
    return raw.isArray() || isInnerOfGeneric(raw)
        ? of(raw)
        : new Plain(raw, Stream.of(raw.getTypeParameters()).map(JavaType::of).toList());
  }

  private static boolean isInnerOfGeneric(Class<?> raw) {
    Class<?> outer = raw.getDeclaringClass();
    return outer != null
        && !Modifier.isStatic(raw.getModifiers())
        && (outer.getTypeParameters().length > 0 || isInnerOfGeneric(outer));
  }

  /** The erasure. */
  default Class<?> raw() {
    return switch (this) {
      case Plain plain -> plain.raw;
      case ArrayOf array -> array.element.raw().arrayType();
      case Wildcard wildcard -> wildcard.lower ? Object.class : wildcard.bound.raw();
      case Variable each -> of(each.variable.getBounds()[0]).raw();
    };
  }

  default List<JavaType> arguments() {
    return List.of();
  }

  /** The type of the values that fit a type argument. */
  default JavaType bound() {
    return this instanceof Wildcard wildcard ? wildcard.bound.bound() : this;
  }

  /** Whether its arguments are missing, so that its members have erased types. */
  default boolean isRaw() {
    return this instanceof Plain plain
        && plain.arguments.isEmpty()
        && (plain.raw.getTypeParameters().length > 0 || isInnerOfGeneric(plain.raw));
  }

  /** Itself and all types inside it. */
  default Stream<JavaType> parts() {
    Stream<JavaType> inner =
        switch (this) {
          case Plain plain -> plain.arguments.stream();
          case ArrayOf array -> Stream.of(array.element);
          case Wildcard wildcard -> Stream.of(wildcard.bound);
          case Variable _ -> Stream.of();
        };
    return Stream.concat(Stream.of(this), inner.flatMap(JavaType::parts));
  }

  /** Replaces variables; one without a binding becomes its erasure. */
  default JavaType with(Map<TypeVariable<?>, JavaType> bindings) {
    return switch (this) {
      case Plain plain ->
          plain.arguments.isEmpty()
              ? this
              : new Plain(
                  plain.raw, plain.arguments.stream().map(each -> each.with(bindings)).toList());
      case ArrayOf array -> new ArrayOf(array.element.with(bindings).bound());
      case Wildcard wildcard -> new Wildcard(wildcard.bound.with(bindings).bound(), wildcard.lower);
      case Variable each ->
          bindings.containsKey(each.variable)
              ? bindings.getOrDefault(each.variable, this)
              : of(raw());
    };
  }

  /** What its arguments make of the variables of its class. */
  default Map<TypeVariable<?>, JavaType> bindings() {
    Map<TypeVariable<?>, JavaType> bindings = new HashMap<>();
    for (int i = 0; i < arguments().size(); i++) {
      bindings.put(raw().getTypeParameters()[i], arguments().get(i));
    }
    return bindings;
  }

  /** The same type seen as one of its supertypes; raw if it is not one. */
  default JavaType as(Class<?> parent) {
    Class<?> raw = raw();
    if (raw == parent) {
      return this;
    }
    if (parent.getTypeParameters().length == 0 || isRaw()) {
      return of(parent);
    }
    return Stream.concat(
            Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
        .map(JavaType::of)
        .filter(each -> parent.isAssignableFrom(each.raw()))
        .findFirst()
        .map(each -> each.with(bindings()).as(parent))
        .orElseGet(() -> of(parent));
  }

  /** Whether a value of this type can be assigned to a variable of the other, without a cast. */
  default boolean fits(JavaType other) {
    if (!other.raw().isAssignableFrom(raw())) {
      return false;
    }
    if (this instanceof ArrayOf from && other instanceof ArrayOf to) {
      return from.element.fits(to.element);
    }
    if (other.arguments().isEmpty()) {
      return true;
    }
    List<JavaType> own = as(other.raw()).arguments();
    return IntStream.range(0, own.size())
        .allMatch(i -> contains(other.arguments().get(i), own.get(i)));
  }

  private static boolean contains(JavaType wanted, JavaType given) {
    if (!(wanted instanceof Wildcard range)) {
      return wanted.equals(given);
    }
    if (given instanceof Wildcard other && other.lower != range.lower) {
      return !range.lower && range.bound.equals(Plain.OBJECT);
    }
    return range.lower ? range.bound.fits(given.bound()) : given.bound().fits(range.bound);
  }

  /** Binds the variables in this type so that it becomes {@code wanted}, as far as possible. */
  default void match(JavaType wanted, Map<TypeVariable<?>, JavaType> bindings) {
    JavaType target = wanted.bound();
    switch (this) {
      case Variable each -> {
        if (!(wanted instanceof Wildcard && target.equals(Plain.OBJECT))) {
          bindings.putIfAbsent(each.variable, target);
        }
      }
      case ArrayOf array -> {
        if (target instanceof ArrayOf other && !other.element.raw().isPrimitive()) {
          array.element.match(other.element, bindings);
        }
      }
      case Wildcard wildcard -> wildcard.bound.match(wanted, bindings);
      case Plain _ -> {
        List<JavaType> own = as(target.raw()).arguments();
        for (int i = 0; i < Math.min(own.size(), target.arguments().size()); i++) {
          own.get(i).match(target.arguments().get(i), bindings);
        }
      }
    }
  }
}
