package org.farkas.jvm.suite;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Settables;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.source.SourceContext;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The mocks that tests give to the class under test, as {@code @Mock} fields, and the object under
 * test, if it can be created before the mocks have their answers.
 */
@NullMarked
final class MockFields {
  private final Catalog catalog;
  private final ParameterNames parameters;
  private final SequencedMap<String, JavaType> fields = new LinkedHashMap<>();
  private final IdentityHashMap<TestCase, Map<Step, String>> bound = new IdentityHashMap<>();
  private final String subjectName;
  private @Nullable Wiring wiring;

  /** How the object under test gets the fields: as arguments, and through its parts. */
  private record Wiring(
      Operation constructor, JavaType type, List<String> arguments, Map<Part, String> parts) {}

  MockFields(Catalog catalog, List<TestCase> tests) {
    this.catalog = catalog;
    this.parameters = new ParameterNames(catalog.unit().classPath());
    Map<Wiring, List<Map.Entry<TestCase, Step>>> uses = new LinkedHashMap<>();
    for (TestCase test : tests) {
      test.sequence().prefix(test.regular()).steps().stream()
          .filter(
              each ->
                  each.operation().owner() == catalog.top()
                      && Settables.takesParts(each.operation()))
          .findFirst()
          .ifPresent(
              subject ->
                  bind(test, subject)
                      .filter(_ -> isEarly(test, subject))
                      .ifPresent(
                          each ->
                              uses.computeIfAbsent(each, _ -> new ArrayList<>())
                                  .add(Map.entry(test, subject))));
    }
    Variables names = new Variables(Sequence.EMPTY, parameters);
    fields.keySet().forEach(names::fresh);
    this.subjectName = names.fresh(Variables.shortened(Variables.after(catalog.top())));
    uses.entrySet().stream()
        .max(Comparator.comparingInt(each -> each.getValue().size()))
        .ifPresent(
            most -> {
              wiring = most.getKey();
              most.getValue()
                  .forEach(
                      each ->
                          bound
                              .computeIfAbsent(each.getKey(), _ -> new HashMap<>())
                              .put(each.getValue(), subjectName));
            });
  }

  /** Gives fields to the mocks of a step. Empty unless they are all that its constructor needs. */
  private Optional<Wiring> bind(TestCase test, Step subject) {
    Map<Step, String> own = bound.computeIfAbsent(test, _ -> new HashMap<>());
    List<String> arguments = new ArrayList<>();
    Map<Part, String> parts = new LinkedHashMap<>();
    for (int i = 0; i < subject.arguments().size(); i++) {
      if (subject.arguments().get(i) instanceof Value.Reference used
          && test.sequence().step(used).operation().isMock()) {
        Step mock = test.sequence().step(used);
        String name = parameters.of(subject, i).orElse(Variables.after(mock.type().raw()));
        if (!own.containsKey(mock)
            && !own.containsValue(name)
            && fields.computeIfAbsent(name, _ -> mock.type()).equals(mock.type())) {
          own.put(mock, name);
          subject
              .partAt(i)
              .ifPresentOrElse(part -> parts.put(part, name), () -> arguments.add(name));
        }
      }
    }
    return Optional.of(new Wiring(subject.operation(), subject.type(), arguments, parts))
        .filter(_ -> !own.isEmpty() && arguments.size() == subject.positionOf(0));
  }

  /** Whether the object may be created first: no test is about that, and it calls no mock. */
  private static boolean isEarly(TestCase test, Step subject) {
    int index = test.sequence().indexOf(subject.id());
    return subject.operation().kind() == Kind.CONSTRUCTOR
        && index < test.regular() - 1
        && Objects.requireNonNull(test.run().result()).fakeCalls().stream()
            .noneMatch(each -> each.firstStep() == index);
  }

  /** The field that holds the result of a step. */
  Optional<String> fieldOf(TestCase test, Step step) {
    return Optional.ofNullable(bound.getOrDefault(test, Map.of()).get(step));
  }

  /** Whether the set-up method gives this part to the object under test. */
  boolean isWired(Part part) {
    return wiring != null && wiring.parts.containsKey(part);
  }

  List<String> names() {
    return Stream.concat(
            fields.keySet().stream(), Stream.of(subjectName).filter(_ -> wiring != null))
        .toList();
  }

  List<String> declarations(TypeNames types) {
    List<String> lines = new ArrayList<>();
    fields.forEach(
        (name, type) ->
            lines.add(
                "@%s private %s %s;"
                    .formatted(types.of("org.mockito.Mock"), types.of(type), name)));
    if (wiring != null) {
      String annotation =
          isInjectable(wiring) ? "@" + types.of("org.mockito.InjectMocks") + " " : "";
      lines.add("%sprivate %s %s;".formatted(annotation, types.of(wiring.type), subjectName));
    }
    return lines;
  }

  /** The statements of the set-up method. */
  List<String> setUp(SourceContext context) {
    if (fields.isEmpty()) {
      return List.of();
    }
    String annotations = "org.mockito.MockitoAnnotations";
    boolean opens =
        catalog.unit().classPath().read(annotations).methods.stream()
            .anyMatch(each -> each.name.equals("openMocks"));
    List<String> lines = new ArrayList<>();
    lines.add(context.types().of(annotations) + (opens ? ".openMocks" : ".initMocks") + "(this);");
    if (wiring != null && !isInjectable(wiring)) {
      lines.add(
          "%s = new %s%s(%s);"
              .formatted(
                  subjectName,
                  context.types().of(catalog.top()),
                  wiring.type.arguments().isEmpty() ? "" : "<>",
                  String.join(", ", wiring.arguments)));
      wiring.parts.forEach(
          (part, name) -> lines.add(CallSource.setting(catalog, subjectName, part, name)));
    }
    return lines;
  }

  /**
   * Whether {@code @InjectMocks} does the same. It takes the largest constructor, fills fields only
   * after one without parameters, and goes by types.
   */
  private boolean isInjectable(Wiring how) {
    boolean largest =
        Stream.of(catalog.top().getDeclaredConstructors())
            .allMatch(
                each ->
                    each.equals(how.constructor.member())
                        || each.getParameterCount() < how.arguments.size());
    List<Class<?>> places =
        how.parts.isEmpty()
            ? how.constructor.parameters()
            : Stream.<Class<?>>iterate(catalog.top(), Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(each -> (each.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0)
                .<Class<?>>map(Field::getType)
                .toList();
    return largest
        && (how.arguments.isEmpty() || how.parts.isEmpty())
        && fields.size() == how.arguments.size() + how.parts.size()
        && fields.values().stream()
            .allMatch(
                mock ->
                    places.stream().filter(each -> each.isAssignableFrom(mock.raw())).count() == 1);
  }
}
