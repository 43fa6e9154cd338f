package org.farkas.jvm.generate;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Settables;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Usage;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Gives a step its parts: dependencies, properties and the answers of a fake. */
@NullMarked
final class PartBuilder {
  /** Fakes that answer with fakes get answers of their own down to this level. */
  private static final int MAX_NESTING = 3;

  private static final int MAX_ANSWERS = 4;
  private static final int MAX_KEYED_ANSWERS = 12;
  private static final int MAX_PROPERTIES = 16;

  /** A type with no more methods gets an answer for each, since the JDK may be their caller. */
  private static final int FEW_METHODS = 3;

  /** A text that is looked up is often a setting, which the code goes on to parse. */
  private static final List<String> SETTINGS =
      List.of("true", "true", "false", "0", "1", "10", "1,2", "{\"a\":1}");

  private final Catalog catalog;
  private final Choices choices;
  private final SequenceBuilder builder;
  private int nesting;

  PartBuilder(Catalog catalog, Choices choices, SequenceBuilder builder) {
    this.catalog = catalog;
    this.choices = choices;
    this.builder = builder;
  }

  private Usage usage() {
    return choices.usage().orElse(catalog.usage());
  }

  /** A new step with all its dependencies, and with the answers and properties that may be read. */
  Step completed(Step bare, int depth) {
    Step step = bare;
    if (step.isFake() && nesting < (builder.isLong() ? MAX_NESTING - 1 : MAX_NESTING)) {
      boolean few =
          step.operation().fakedMethods().size() <= FEW_METHODS
              && !catalog.collaborators().includes(step.type().raw());
      for (Method each : usage().calledOn(step.operation())) {
        step = choices.isComplete() || choices.chance(0.92) ? withAnswers(step, each) : step;
      }
      for (Method each : step.operation().fakedMethods()) {
        if (((few && !step.operation().style().isOfClass()) || choices.isNeeded(each))
            && each.getReturnType() != void.class
            && !step.answered().contains(each)) {
          step = withAnswers(step, each);
        }
      }
    }
    if (!Settables.takesParts(step.operation())
        || (step.isFake() && !catalog.isUnderTest(step.type().raw()))) {
      return step;
    }
    for (Part each : catalog.settables().injectedInto(step.type().raw())) {
      boolean optional =
          catalog.collaborators().includes(each.propertyType())
              && !catalog.collaborators().isRequired(each.propertyType());
      step =
          optional && !choices.isComplete() && choices.chance(0.1)
              ? step
              : withProperty(step, each, depth);
    }
    List<Part> properties = catalog.settables().propertiesOf(step.type().raw());
    if (properties.isEmpty() || choices.usage().isEmpty()) {
      return step;
    }
    double read = choices.isComplete() ? 1 : choices.chance(0.7) ? 0.95 : 0.5;
    double other = choices.isComplete() && depth <= 3 ? 1 : choices.chance(0.15) ? 0.8 : 0;
    for (Part each : properties) {
      boolean simple =
          JdkTypes.isAtomic(each.propertyType()) || depth < (choices.isComplete() ? 2 : 3);
      if ((step.parts().size() < MAX_PROPERTIES || (choices.isComplete() && isWanted(each)))
          && choices.chance(isWanted(each) ? read : simple && !builder.isLong() ? other : 0)) {
        step = withProperty(step, each, depth);
      }
    }
    return step;
  }

  private boolean isWanted(Part property) {
    return usage().reads(property.property()) || choices.isNeeded(property.member());
  }

  /** The step with one more answer or property, if it can have one. */
  Step extended(Step step) {
    if (step.isFake() && !step.operation().fakedMethods().isEmpty()) {
      List<Method> called = new ArrayList<>(usage().calledOn(step.operation()));
      called.addAll(step.answered());
      return withAnswer(
          step, choices.any(called.isEmpty() ? step.operation().fakedMethods() : called));
    }
    List<Part> unset =
        catalog.settables().propertiesOf(step.type().raw()).stream()
            .filter(each -> !step.parts().contains(each))
            .toList();
    return unset.isEmpty()
        ? step
        : withProperty(step, choices.weighted(unset, each -> isWanted(each) ? 10 : 1), 1);
  }

  Step withProperty(Step step, Part property, int depth) {
    JavaType type = Signatures.ofProperty(step.type(), property);
    if (!catalog.visibility().allows(type) || choices.isTooSlow(property)) {
      return step;
    }
    Value value = builder.value(type, depth + 1);
    return value.equals(Value.NULL)
        ? step
        : step.withPart(step.parts().size(), property, type, value);
  }

  /** The first answers of a method. A loop needs {@code true} and then {@code false}. */
  Step withAnswers(Step fake, Method method) {
    boolean ignored = method.getReturnType() == void.class || usage().ignoresResultOf(method);
    if (ignored && functions(fake, method).isEmpty() && !choices.chance(0.1)) {
      return fake;
    }
    if (method.getReturnType() == boolean.class
        && method.getName().matches("(has)?([nN]ext|More).*")
        && choices.chance(0.7)) {
      Part part = Part.of(PartKind.RETURN, method);
      JavaType type = JavaType.of(boolean.class);
      return fake.withPart(0, part, type, new Value.Literal(false))
          .withPart(0, part, type, new Value.Literal(true));
    }
    List<AnswerKey> keys = choices.keysOf(method);
    if (!ignored && !keys.isEmpty() && choices.chance(keys.getFirst().isClass() ? 0.9 : 0.5)) {
      return withKeyedAnswers(fake, method, keys, choices.chance(0.7) ? 1 : 0.5);
    }
    Step step = withAnswer(fake, method);
    for (int i = 1; i < Math.min(MAX_ANSWERS, usage().resultTypesOf(method).size()); i++) {
      step = choices.chance(0.5) ? withAnswer(step, method) : step;
    }
    return step;
  }

  /**
   * The fake with answers for a share of the keys that have none. It must have no other answers.
   */
  Step withKeyedAnswers(Step fake, Method method, List<AnswerKey> keys, double share) {
    Step step = fake;
    for (AnswerKey key : keys) {
      List<AnswerKey> given = step.keysOf(method);
      // Mockito would choose otherwise between keys in different positions.
      if (given.size() < MAX_KEYED_ANSWERS
          && given.stream().allMatch(each -> each.position() == key.position() && !each.equals(key))
          && choices.chance(share)) {
        step = with(step, Part.returning(method, key));
      }
    }
    return step;
  }

  /** The fake with a further answer, which comes after those that the method has. */
  Step withAnswer(Step fake, Method method) {
    if (!fake.keysOf(method).isEmpty()) {
      return withKeyedAnswers(fake, method, choices.keysOf(method), 0.5);
    }
    return fake.answersOf(method).size() >= MAX_ANSWERS
        ? fake
        : answer(fake, method).map(part -> with(fake, part)).orElse(fake);
  }

  private Step with(Step fake, Part part) {
    List<Integer> earlier = fake.answersOf(part.method());
    int index =
        earlier.isEmpty()
            ? (int) fake.parts().stream().filter(each -> each.kind().isAnswer()).count()
            : earlier.getLast() + 1;
    JavaType type = typeOf(fake, part);
    if (!catalog.visibility().allows(type)) {
      return fake;
    }
    Value value = part.hasValue() ? valueOf(part, type) : Value.NULL;
    return part.kind() == PartKind.THROW && value.equals(Value.NULL)
        ? fake
        : fake.withPart(index, part, type, value);
  }

  private Optional<Part> answer(Step fake, Method method) {
    Class<?> result = Signatures.returnOfFake(fake.type(), method, null).raw();
    if (!exceptions(method).isEmpty()
        && !choices.isComplete()
        && choices.chance(result == void.class ? 0.5 : 0.1)) {
      return Optional.of(Part.of(PartKind.THROW, method));
    }
    List<Part> functions = functions(fake, method);
    boolean needsResult =
        result != void.class
            && !usage().ignoresResultOf(method)
            && functions.stream().noneMatch(Part::returnsResultOfCallback);
    if (!functions.isEmpty() && choices.chance(needsResult ? 0.3 : 0.8)) {
      return Optional.of(choices.any(functions));
    }
    if (result == void.class) {
      return Optional.empty();
    }
    if (result != Object.class
        && result.isAssignableFrom(fake.type().raw())
        && !fake.operation().isFunction()
        && fake.operation().style() != Style.STATIC
        && choices.chance(0.8)) {
      return Optional.of(Part.of(PartKind.SELF, method));
    }
    int echoed =
        Signatures.parametersOfFake(fake.type(), method)
            .indexOf(Signatures.returnOfFake(fake.type(), method, null));
    boolean stores = method.getName().matches("(save|merge|persist|store|insert|update|create).*");
    return Optional.of(
        echoed >= 0 && !result.isPrimitive() && choices.chance(stores ? 0.85 : 0.15)
            ? Part.echo(method, echoed)
            : Part.of(PartKind.RETURN, method));
  }

  /** The answers that call a function among the arguments. */
  private List<Part> functions(Step fake, Method method) {
    List<Part> found = new ArrayList<>();
    Class<?>[] parameters = method.getParameterTypes();
    boolean primitive =
        method.getReturnType().isPrimitive() && method.getReturnType() != void.class;
    for (int i = 0; i < parameters.length && !primitive; i++) {
      for (Method each : catalog.usage().callbacksOf(parameters[i])) {
        if (each.getParameterCount() <= 1
            && catalog.visibility().allows(each)
            && (fake.operation().isMock() || each.getExceptionTypes().length == 0)) {
          found.add(Part.callingBack(method, i, each));
        }
      }
    }
    return found;
  }

  /** The exceptions that the code catches and the method may throw. */
  private List<Class<?>> exceptions(Method method) {
    List<Class<?>> found = new ArrayList<>();
    for (Class<?> caught : usage().caught()) {
      if (caught.isAssignableFrom(RuntimeException.class)) {
        found.add(IllegalStateException.class);
      } else if (RuntimeException.class.isAssignableFrom(caught)) {
        found.add(caught);
      }
      for (Class<?> declared : method.getExceptionTypes()) {
        if (declared.isAssignableFrom(caught) || caught.isAssignableFrom(declared)) {
          found.add(declared.isAssignableFrom(caught) ? caught : declared);
        }
      }
    }
    found.removeIf(
        each -> each == InterruptedException.class || each == NullPointerException.class);
    return found;
  }

  private JavaType typeOf(Step fake, Part answer) {
    Method method = answer.method();
    if (answer.kind() == PartKind.THROW) {
      return JavaType.of(choices.any(exceptions(method)));
    }
    if (answer.kind() == PartKind.CALL_BACK && answer.hasValue()) {
      JavaType function = Signatures.parametersOfFake(fake.type(), method).get(answer.parameter());
      return Signatures.parametersOfFake(function, answer.function()).getFirst();
    }
    AnswerKey key = answer.key();
    List<Class<?>> hints =
        key != null && key.isClass() && method.getTypeParameters().length > 0
            ? catalog.find(key.text()).stream().toList()
            : usage().resultTypesOf(method);
    int call = fake.answersOf(method).size();
    Class<?> hint =
        hints.isEmpty()
            ? null
            : call < hints.size() && choices.chance(0.5) ? hints.get(call) : choices.any(hints);
    JavaType type = Signatures.returnOfFake(fake.type(), method, hint);
    return hint != null && type.raw() == Object.class ? JavaType.of(hint) : type;
  }

  /** A value for a part. A result with an empty form is null only if the code checks for that. */
  Value valueOf(Part part, JavaType type) {
    Class<?> raw = type.raw();
    boolean checked =
        part.kind() == PartKind.RETURN && catalog.usage().checksResultOf(part.method());
    boolean nullable =
        part.kind() == PartKind.RETURN
            ? !raw.isPrimitive() && raw != Optional.class && JdkTypes.container(raw).isEmpty()
            : catalog.collaborators().includes(raw) && !catalog.collaborators().isRequired(raw);
    if (checked
        ? choices.chance(0.25)
        : nullable && !choices.isComplete() && choices.chance(0.08)) {
      return Value.NULL;
    }
    if (raw == String.class
        && part.kind() == PartKind.RETURN
        && part.method().getParameterCount() > 0
        && choices.chance(0.25)) {
      return new Value.Literal(choices.any(SETTINGS));
    }
    nesting++;
    Value value = builder.value(type, nesting);
    nesting--;
    return value;
  }
}
