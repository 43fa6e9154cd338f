package org.farkas.jvm.sequence;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Chooses type arguments, and gives the parameter and result types of an operation under them. */
@NullMarked
public record Signatures(Catalog catalog, RandomGenerator random) {
  private static final List<Class<?>> USUAL_ARGUMENTS =
      List.of(String.class, Integer.class, Double.class, java.util.concurrent.TimeUnit.class);

  /** The types of one use of an operation; a receiver is the first parameter. */
  public record Signature(List<JavaType> parameters, JavaType result) {}

  /** A type for a variable of this class, which may be assigned to {@code wanted} if possible. */
  public JavaType instantiate(Class<?> raw, @Nullable JavaType wanted) {
    JavaType generic = JavaType.generic(raw);
    Map<TypeVariable<?>, JavaType> bindings = new HashMap<>();
    if (wanted != null) {
      generic.match(wanted, bindings);
    }
    bind(raw.getTypeParameters(), bindings);
    return generic.with(bindings);
  }

  /** A type for the receiver of an operation whose result should be {@code wanted}. */
  public JavaType receiverFor(Operation operation, @Nullable JavaType wanted) {
    Map<TypeVariable<?>, JavaType> bindings = new HashMap<>();
    if (wanted != null
        && operation.member() instanceof Method method
        && method.getDeclaringClass() == operation.owner()) {
      JavaType.of(method.getGenericReturnType()).match(wanted, bindings);
    }
    bind(operation.owner().getTypeParameters(), bindings);
    return JavaType.generic(operation.owner()).with(bindings);
  }

  /**
   * The types of an operation.
   *
   * @param receiver the declared type of its receiver, if it has one
   * @return empty if a test cannot write them
   */
  public Optional<Signature> of(
      Operation operation, @Nullable JavaType receiver, @Nullable JavaType wanted) {
    Member member = operation.member();
    List<JavaType> parameters = new ArrayList<>();
    Map<TypeVariable<?>, JavaType> bindings = new HashMap<>();
    boolean erased = false;
    JavaType result = JavaType.of(operation.result());
    if (receiver != null && member != null) {
      Class<?> named =
          catalog.visibility().allows(operation.owner())
              ? operation.owner()
              : member.getDeclaringClass();
      JavaType seen = receiver.as(named);
      parameters.add(seen);
      erased = seen.isRaw() || seen.as(member.getDeclaringClass()).isRaw();
      bindings.putAll(seen.as(member.getDeclaringClass()).bindings());
    } else if (!(member instanceof Method || member instanceof Field)) {
      result = instantiate(operation.owner(), wanted);
      erased = result.isRaw();
      bindings.putAll(result.bindings());
    }
    if (member instanceof Method method && !erased && wanted != null) {
      JavaType.of(method.getGenericReturnType()).match(wanted, bindings);
    }
    if (member instanceof Executable code) {
      bind(code.getTypeParameters(), bindings);
      parameters.addAll(parametersOf(code, erased, bindings));
    }
    if (!erased && (operation.kind() == Messages.Kind.METHOD || member instanceof Field)) {
      Type declared =
          member instanceof Method method
              ? method.getGenericReturnType()
              : ((Field) Objects.requireNonNull(member)).getGenericType();
      result = JavaType.of(declared).with(bindings);
    }
    if (operation.kind() == Messages.Kind.SET_FIELD) {
      parameters.add(erased ? JavaType.of(operation.parameters().getFirst()) : result);
      result = JavaType.of(void.class);
    }

    boolean writable =
        parameters.stream()
            .allMatch(
                each -> !(each instanceof JavaType.Wildcard) && catalog.visibility().allows(each));
    return writable
        ? Optional.of(new Signature(parameters, catalog.visibility().denotable(result)))
        : Optional.empty();
  }

  /** The generic signature of an inner class's constructor lacks the outer instance. */
  private static List<JavaType> parametersOf(
      Executable code, boolean erased, Map<TypeVariable<?>, JavaType> bindings) {
    Type[] generic = erased ? code.getParameterTypes() : code.getGenericParameterTypes();
    int hidden = code.getParameterCount() - generic.length;
    return IntStream.range(0, code.getParameterCount())
        .mapToObj(
            i ->
                JavaType.of(i < hidden ? code.getParameterTypes()[i] : generic[i - hidden])
                    .with(bindings))
        .toList();
  }

  /** The types of the parameters of a fake's method. Its own type variables become their bounds. */
  public static List<JavaType> parametersOfFake(JavaType fake, Method method) {
    return parametersOf(
            method, fake.as(method.getDeclaringClass()).isRaw(), bindingsOfFake(fake, method, null))
        .stream()
        .map(JavaType::bound)
        .toList();
  }

  /**
   * The type of the result of a fake's method.
   *
   * @param wanted stands for the method's own type variables, where it fits their bounds
   */
  public static JavaType returnOfFake(JavaType fake, Method method, @Nullable Class<?> wanted) {
    return fake.as(method.getDeclaringClass()).isRaw()
        ? JavaType.of(method.getReturnType())
        : JavaType.of(method.getGenericReturnType())
            .with(bindingsOfFake(fake, method, wanted))
            .bound();
  }

  private static Map<TypeVariable<?>, JavaType> bindingsOfFake(
      JavaType fake, Method method, @Nullable Class<?> wanted) {
    Map<TypeVariable<?>, JavaType> bindings = fake.as(method.getDeclaringClass()).bindings();
    for (TypeVariable<?> each : method.getTypeParameters()) {
      JavaType bound = JavaType.of(each.getBounds()[0]).with(bindings).bound();
      bindings.put(
          each,
          wanted != null && bound.raw().isAssignableFrom(wanted) ? JavaType.of(wanted) : bound);
    }
    return bindings;
  }

  /** The type of a property of an object. */
  public static JavaType ofProperty(JavaType object, Part part) {
    JavaType owner = object.as(part.member().getDeclaringClass());
    if (part.member() instanceof Field field) {
      return owner.isRaw()
          ? JavaType.of(field.getType())
          : JavaType.of(field.getGenericType()).with(owner.bindings()).bound();
    }
    return parametersOfFake(object, part.method()).getFirst();
  }

  private void bind(TypeVariable<?>[] variables, Map<TypeVariable<?>, JavaType> bindings) {
    for (TypeVariable<?> variable : variables) {
      JavaType given = bindings.get(variable);
      if (given == null || !satisfies(given.raw(), variable)) {
        bindings.put(variable, choose(variable, bindings));
      }
    }
  }

  private static boolean satisfies(Class<?> type, TypeVariable<?> variable) {
    return Stream.of(variable.getBounds())
        .allMatch(bound -> JavaType.of(bound).raw().isAssignableFrom(type));
  }

  private JavaType choose(TypeVariable<?> variable, Map<TypeVariable<?>, JavaType> bindings) {
    JavaType bound = JavaType.of(variable.getBounds()[0]);
    // Values that are only Comparable could not be compared with each other.
    boolean recursive =
        bound.raw() == Comparable.class || bound.parts().anyMatch(JavaType.of(variable)::equals);
    if (!recursive
        && variable.getBounds().length == 1
        && (bound.raw() != Object.class
            || bound instanceof JavaType.Variable
            || random.nextInt(6) == 0)) {
      return bound.with(bindings).bound();
    }
    List<Class<?>> usual =
        USUAL_ARGUMENTS.stream().filter(each -> satisfies(each, variable)).limit(2).toList();
    List<Class<?>> fitting =
        usual.isEmpty()
            ? catalog.subtypesOf(bound.raw()).stream()
                .filter(
                    each ->
                        each.getTypeParameters().length == 0
                            && satisfies(each, variable)
                            && catalog.visibility().allows(each))
                .toList()
            : usual;
    return JavaType.of(
        fitting.isEmpty() ? bound.raw() : fitting.get(random.nextInt(fitting.size())));
  }
}
