package org.farkas.jvm.generate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;

/**
 * JTExpert's candidates: an instance, at most one state modifier for each field in the order of
 * declaration, and a method that leads to the goal.
 */
@NullMarked
public final class DomainVectors {
  private static final int MAX_RANDOM_CALLS = 5;

  private final Catalog catalog;
  private final Choices choices;
  private final Set<Component> components;
  private final Map<Class<?>, List<List<Operation>>> modifiers = new HashMap<>();

  public DomainVectors(Catalog catalog, Choices choices, Set<Component> components) {
    this.catalog = catalog;
    this.choices = choices;
    this.components = components;
  }

  /** A random candidate for a goal in this method. */
  public Sequence candidate(MethodFacts method) {
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, Sequence.EMPTY, 0);
    List<Operation> viewfinders = usable(catalog.entryPoints().nearest(method));
    if (!components.contains(Component.SEQUENCES) || viewfinders.isEmpty()) {
      List<Operation> all = usable(catalog.entryPoints().all());
      for (int i = choices.random().nextInt(MAX_RANDOM_CALLS); i >= 0 && !all.isEmpty(); i--) {
        builder.call(choices.any(all), true);
      }
      return builder.sequence();
    }
    Operation viewfinder = choices.any(viewfinders);
    if (viewfinder.hasReceiver()) {
      builder.instance(new Signatures(catalog, choices.random()).receiverFor(viewfinder, null), 0);
    }
    if (viewfinder.kind() == Messages.Kind.METHOD) {
      for (List<Operation> ofField : modifiers(viewfinder.owner())) {
        int chosen = choices.random().nextInt(ofField.size() + 1);
        if (chosen < ofField.size()
            && (viewfinder.hasReceiver() || !ofField.get(chosen).hasReceiver())) {
          builder.call(ofField.get(chosen), true);
        }
      }
    }
    builder.call(viewfinder, true);
    return builder.sequence();
  }

  /** By field, its state modifiers. The fields of enclosing classes and superclasses come first. */
  List<List<Operation>> modifiers(Class<?> owner) {
    return modifiers.computeIfAbsent(
        owner,
        _ ->
            Stream.<Class<?>>iterate(owner, Objects::nonNull, Class::getEnclosingClass)
                .toList()
                .reversed()
                .stream()
                .flatMap(
                    each ->
                        Stream.<Class<?>>iterate(
                            each, it -> it != null && !Visibility.isJdk(it), Class::getSuperclass)
                            .toList()
                            .reversed()
                            .stream())
                .filter(each -> catalog.find(each.getName()).isPresent())
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .map(
                    field ->
                        usable(catalog.entryPoints().modifiersOf(field.getName())).stream()
                            .filter(each -> each.kind() == Messages.Kind.METHOD)
                            .toList())
                .filter(each -> !each.isEmpty())
                .toList());
  }

  private List<Operation> usable(List<Operation> operations) {
    return operations.stream()
        .filter(each -> each.kind() != Messages.Kind.FAKE)
        .filter(
            each ->
                components.contains(Component.ANONYMOUS)
                    || catalog.visibility().allows(each.owner()))
        .toList();
  }
}
