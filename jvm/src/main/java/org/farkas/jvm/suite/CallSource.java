package org.farkas.jvm.suite;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.agent.inputs.Inputs;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.source.AssertionSource;
import org.farkas.jvm.source.InputSource;
import org.farkas.jvm.source.SourceContext;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;

/** Writes the expression of each step of one test. */
@NullMarked
final class CallSource {
  private final TestCase test;
  private final TypeNames types;
  private final SourceContext context;
  private final Variables variables;

  /** In a factory method, the parameters that stand for arguments. */
  private final Map<SharedSetUp.Hole, String> filled = new HashMap<>();

  /** The expressions of steps that are not written as they run. */
  private final Map<Step, String> substitutes = new HashMap<>();

  CallSource(TestCase test, SourceContext context, Variables variables) {
    this.test = test;
    this.types = context.types();
    this.context = context;
    this.variables = variables;
  }

  /** From now on, writes a name in the place of an argument. */
  void fill(SharedSetUp.Hole hole, String name) {
    filled.put(hole, name);
  }

  /** From now on, writes another expression for a step. */
  void substitute(Step step, String expression) {
    substitutes.put(step, expression);
  }

  /** A type as this test writes it. */
  JavaType written(JavaType type) {
    return test.erased() ? JavaType.of(type.raw()) : type;
  }

  /** The variable of a step, or its expression if it has none. */
  String reference(Step step) {
    return variables.of(step.id()).orElseGet(() -> expression(step));
  }

  /** The expression of a step, with the calls of its builder but without its other parts. */
  String expression(Step step) {
    if (substitutes.containsKey(step)) {
      return substitutes.get(step);
    }
    StringBuilder text = new StringBuilder(creation(step));
    for (int i = 0; i < step.parts().size(); i++) {
      Part part = step.parts().get(i);
      if (part.kind() == PartKind.CHAINED) {
        text.append(".%s(%s)".formatted(part.member().getName(), valueOf(step, i)));
      }
    }
    return text.toString();
  }

  private String valueOf(Step step, int part) {
    return argument(
        step,
        step.positionOf(part),
        step.parts().get(part).member() instanceof Method setter
            && isOverloaded(setter, step.type().raw()));
  }

  /** The statements that set those properties of a new object that {@code wanted} accepts. */
  List<String> settings(Step step, String variable, Predicate<Part> wanted) {
    return IntStream.range(0, step.parts().size())
        .filter(i -> isStatement(step.parts().get(i)) && wanted.test(step.parts().get(i)))
        .mapToObj(i -> setting(context.catalog(), variable, step.parts().get(i), valueOf(step, i)))
        .toList();
  }

  static boolean isStatement(Part part) {
    return part.kind() == PartKind.FIELD || part.kind() == PartKind.SETTER;
  }

  static String setting(Catalog catalog, String object, Part part, String value) {
    String name = part.member().getName();
    if (part.kind() == PartKind.SETTER) {
      return "%s.%s(%s);".formatted(object, name, value);
    }
    return !catalog.visibility().allows(part.member())
        ? "%s(%s, %s, %s);".formatted(HelperSource.SET_FIELD, object, JavaLiterals.of(name), value)
        : "%s.%s = %s;".formatted(object, name, value);
  }

  private String creation(Step step) {
    Operation operation = step.operation();
    Class<?> owner = operation.owner();
    if (owner == Inputs.class) {
      return new InputSource(context)
          .expression(
              step,
              IntStream.range(0, step.arguments().size())
                  .mapToObj(i -> argument(step, i, false))
                  .toList());
    }
    int first = operation.hasReceiver() ? 1 : 0;
    String diamond = written(step.type()).arguments().isEmpty() ? "" : "<>";
    return switch (operation.kind()) {
      case METHOD ->
          View.of(step)
              .map(each -> view(each, step))
              .orElseGet(() -> target(step) + "." + operation.name() + arguments(step, first));
      case GET_FIELD -> target(step) + "." + operation.name();
      case SET_FIELD -> target(step) + "." + operation.name() + " = " + argument(step, 1, false);
      case CLASS -> types.of(owner) + ".class";
      case ARRAY ->
          "new " + types.of(owner) + " " + list(step, 0, step.arguments().size(), false, "{", "}");
      case CONTAINER ->
          "new "
              + types.of(owner)
              + diamond
              + (isInitialised(step)
                  ? "("
                      + types.of(Arrays.class)
                      + ".asList"
                      + list(step, 0, step.arguments().size(), false, "(", "))")
                  : "()");
      case CONSTRUCTOR ->
          operation.needsObject()
              ? target(step) + ".new " + owner.getSimpleName() + diamond + arguments(step, 1)
              : "new " + types.of(owner) + diamond + arguments(step, 0);
      case FAKE ->
          operation.isMock()
              ? "mock(" + types.of(owner) + ".class)"
              : new FakeSource(test, context, variables, this).of(step);
    };
  }

  /** Whether a step copies a value that is declared as a list, set or map, and so needs no copy. */
  boolean isAlias(Step step) {
    return (View.LIST_OF.is(step) || View.SET_OF.is(step) || View.MAP_OF.is(step))
        && test.sequence().objectOf(step).type().raw() == step.type().raw();
  }

  private String view(View view, Step step) {
    String object = reference(test.sequence().objectOf(step));
    if (isAlias(step)) {
      return object;
    }
    if (view == View.ARGUMENT) {
      Class<?> type = step.type().raw();
      boolean plain =
          type == Object.class
              || (JdkTypes.isAtomic(type) && type != Double.class && type != Float.class);
      return (plain ? "" : "(" + types.of(written(step.type())) + ") ")
          + view.written(object, argument(step, 1, false), argument(step, 2, false));
    }
    return view.written(
        AssertionSource.receiver(object),
        step.arguments().size() > 1 ? argument(step, 1, false) : "",
        view == View.CAST ? types.of(step.type()) : view.named().map(types::of).orElse(""));
  }

  /**
   * The statements that set properties, or fill a container whose constructor takes no elements.
   */
  List<String> filling(Step step, String variable) {
    if (step.operation().kind() != Kind.CONTAINER || isInitialised(step)) {
      return settings(step, variable, _ -> true);
    }
    int width = step.elementWidth();
    return IntStream.range(0, step.arguments().size() / width)
        .mapToObj(
            i ->
                variable
                    + (width == 2 ? ".put" : ".add")
                    + list(step, i * width, (i + 1) * width, false, "(", ");"))
        .toList();
  }

  boolean isInitialised(Step step) {
    return step.elementWidth() == 1
        && !step.arguments().isEmpty()
        && step.operation().owner() != Stack.class
        && !step.arguments().contains(Value.NULL)
        && step.uses().noneMatch(id -> test.sequence().step(id).type().raw().isArray());
  }

  private String target(Step step) {
    if (!step.operation().needsObject()) {
      return types.of(step.operation().owner());
    }
    // A class of another package does not inherit a package-private member.
    boolean hidden =
        !Modifier.isPublic(Objects.requireNonNull(step.operation().member()).getModifiers())
            && step.arguments().getFirst() instanceof Value.Reference used
            && !test.sequence()
                .step(used)
                .type()
                .raw()
                .getPackageName()
                .equals(step.operation().owner().getPackageName());
    String object = argument(step, 0, hidden);
    return AssertionSource.receiver(object);
  }

  String arguments(Step step, int first) {
    int count = step.operation().parameters().size() + (step.operation().hasReceiver() ? 1 : 0);
    return list(step, first, count, isOverloaded(step), "(", ")");
  }

  private String list(Step step, int from, int to, boolean exact, String open, String close) {
    return IntStream.range(from, to)
        .mapToObj(i -> argument(step, i, exact))
        .collect(Collectors.joining(", ", open, close));
  }

  /**
   * With {@code exact}, the argument gets the parameter's own type, so that no overload is chosen.
   */
  String argument(Step step, int position, boolean exact) {
    JavaType parameter = written(step.parameters().get(position));
    Class<?> wanted = parameter.raw();
    Supplier<String> cast = () -> "(" + types.of(parameter) + ") ";
    String name = filled.get(new SharedSetUp.Hole(step, position));
    if (name != null) {
      return name;
    }
    return switch (step.arguments().get(position)) {
      case Value.Literal(Object value) -> {
        String literal = context.literals().argument(step, position, exact);
        if (!exact || wanted.isPrimitive() || (value instanceof String && wanted == String.class)) {
          yield literal;
        }
        yield value != null && value.getClass() == wanted
            ? types.of(wanted) + ".valueOf(" + literal + ")"
            : cast.get() + (literal.matches("-.*|[\\w.]+ [+-] 1") ? "(" + literal + ")" : literal);
      }
      case Value.Reference used -> {
        Step source = test.sequence().step(used);
        Class<?> given = source.type().raw();
        yield (!wanted.isAssignableFrom(given) || (exact && given != wanted) ? cast.get() : "")
            + reference(source);
      }
    };
  }

  private boolean isOverloaded(Step step) {
    if (!(step.operation().member() instanceof Executable code)) {
      return false;
    }
    Class<?> owner =
        step.operation().hasReceiver()
                && step.arguments().getFirst() instanceof Value.Reference used
            ? test.sequence().step(used).type().raw()
            : code.getDeclaringClass();
    return isOverloaded(code, owner);
  }

  private static boolean isOverloaded(Executable code, Class<?> owner) {
    Stream<Executable> all =
        code instanceof Constructor
            ? Stream.of(owner.getDeclaredConstructors())
            : Stream.of(owner, code.getDeclaringClass())
                .flatMap(
                    type ->
                        Stream.concat(
                            Stream.of(type.getMethods()),
                            Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                                .flatMap(each -> Stream.of(each.getDeclaredMethods()))));
    return code.isVarArgs()
        || all.anyMatch(
            each ->
                !each.isSynthetic()
                    && each.getName().equals(code.getName())
                    && each.getParameterCount() == code.getParameterCount()
                    && !Arrays.equals(each.getParameterTypes(), code.getParameterTypes()));
  }

  /** The string, class literal or enum constant. */
  String key(AnswerKey key) {
    return key.isString()
        ? JavaLiterals.of(key.text())
        : types.of(context.catalog().find(key.namedClass()).orElseThrow())
            + "."
            + (key.isClass() ? "class" : key.text());
  }
}
