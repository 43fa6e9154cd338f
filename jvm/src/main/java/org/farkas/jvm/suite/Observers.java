package org.farkas.jvm.suite;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;

/** Finds the methods and fields that show the state of an object without changing it. */
@NullMarked
final class Observers {
  private static final int MAX_PER_TYPE = 24;
  private static final Pattern QUERY =
      Pattern.compile("(get|is|has)[A-Z]\\w*|size|length|count|toString");
  private static final Pattern CHANGING =
      Pattern.compile(
          "hashCode|getAnd.*|(get)?[nN]ext.*|(previous|pop|poll|remove|read|take|close|increment|decrement).*");

  private final Catalog catalog;
  private final Map<Class<?>, List<Operation>> byType = new HashMap<>();

  Observers(Catalog catalog) {
    this.catalog = catalog;
  }

  /** The observers of a type: {@code toString} first, then those that it declares itself. */
  List<Operation> of(Class<?> type) {
    return byType.computeIfAbsent(
        type,
        _ ->
            type.isArray() || type.isEnum() || JdkTypes.isAtomic(type) || type == void.class
                ? List.of()
                : catalog.operations().of(type).stream()
                    .filter(this::observes)
                    .sorted(Comparator.comparing(each -> !each.name().equals("toString")))
                    .limit(MAX_PER_TYPE)
                    .toList());
  }

  /** The method of a builder that makes its product, whose observers show the builder's state. */
  Optional<Operation> productOf(Class<?> type) {
    return catalog.operations().of(type).stream()
        .filter(
            each ->
                each.hasReceiver()
                    && each.parameters().isEmpty()
                    && each.name().matches("build|create")
                    && !Visibility.isJdk(each.result()))
        .findFirst();
  }

  private boolean observes(Operation operation) {
    Class<?> result = operation.result();
    if (!operation.hasReceiver()
        || !operation.parameters().isEmpty()
        || result == void.class
        || catalog.isDeprecated(operation)
        || CHANGING.matcher(operation.name()).matches()) {
      return false;
    }
    if (Visibility.isJdk(Objects.requireNonNull(operation.member()).getDeclaringClass())) {
      return operation
          .name()
          .matches(
              operation.owner().getName().startsWith("java.util.Optional")
                  ? "isPresent|get.*"
                  : "hasNext|size|getMessage");
    }
    EntryPoints entries = catalog.entryPoints();
    boolean pure =
        entries
            .body(operation)
            .filter(
                body ->
                    entries.reachedFrom(body).stream().allMatch(each -> each.assigned().isEmpty()))
            .isPresent();
    return operation.kind() == Messages.Kind.GET_FIELD
        || operation.owner().isRecord()
        || QUERY.matcher(operation.name()).matches()
        || (pure && JdkTypes.isAtomic(result));
  }
}
