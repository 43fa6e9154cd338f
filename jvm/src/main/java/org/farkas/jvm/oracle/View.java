package org.farkas.jvm.oracle;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Views;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The steps of a test that are methods of {@link Views}, and how a test writes each. */
@NullMarked
public enum View {
  /** A test declares a list, which the fake fills. */
  CALLS("calls", null, ""),
  ARRAY_ELEMENT("arrayElement", null, "%1$s[%2$s]"),
  LIST_ELEMENT("listElement", null, "%1$s.get(%2$s)"),
  /** An argument of one of the {@link #CALLS} of a method with several parameters. */
  ARGUMENT("argument", null, "%1$s.get(%2$s).get(%3$s)"),
  MAP_VALUE("mapValue", null, "%1$s.get(%2$s)"),
  ONLY_ELEMENT("onlyElement", null, "%1$s.iterator().next()"),
  /** For {@code assertIterableEquals}. */
  ITERATED("iterated", null, "%1$s"),
  LIST_OF("listOf", ArrayList.class, "new %3$s<>(%1$s)"),
  SET_OF("setOf", HashSet.class, "new %3$s<>(%1$s)"),
  MAP_OF("mapOf", HashMap.class, "new %3$s<>(%1$s)"),
  COLLECTED("collected", Collectors.class, "%1$s.collect(%3$s.toList())"),
  FILE_TEXT("fileText", Files.class, "new String(%3$s.readAllBytes(%1$s), \"UTF-8\")"),
  FUTURE_VALUE("futureValue", null, "%1$s.get()"),
  JOINED("joined", null, "%1$s.join()"),
  /** The arguments of {@code assertEquals}, for the contract of {@code hashCode}. */
  EQUAL_HASHES("equalHashes", null, "%2$s.hashCode(), %1$s.hashCode()"),
  /** The arguments of {@code assertNotEquals}, for objects that are not equal. */
  DIFFERENT_HASHES("differentHashes", null, "%2$s.hashCode(), %1$s.hashCode()"),
  CAST("cast", null, "(%3$s) %1$s");

  private final String method;
  private final @Nullable Class<?> named;
  private final String template;

  View(String method, @Nullable Class<?> named, String template) {
    this.method = method;
    this.named = named;
    this.template = template;
  }

  public static Optional<View> of(Step step) {
    return step.operation().owner() == Views.class
        ? Stream.of(values())
            .filter(each -> each.method.equals(step.operation().name()))
            .findFirst()
        : Optional.empty();
  }

  public boolean is(Step step) {
    return step.operation().owner() == Views.class && method.equals(step.operation().name());
  }

  public static boolean comparesHashes(Step step) {
    return EQUAL_HASHES.is(step) || DIFFERENT_HASHES.is(step);
  }

  Operation operation(Catalog catalog) {
    return catalog.operations().of(Views.class).stream()
        .filter(each -> each.name().equals(method))
        .findFirst()
        .orElseThrow();
  }

  /** The class that the expression names, if it is not the type of the step. */
  public Optional<Class<?>> named() {
    return Optional.ofNullable(named);
  }

  /**
   * The expression, for an object, a second argument, and the name of a class or a third argument.
   */
  public String written(String object, String argument, String className) {
    return template.formatted(object, argument, className);
  }

  /** The method of a fake whose calls a {@link #CALLS} step lists. */
  public static String calledMethod(Step step) {
    return String.valueOf(((Value.Literal) step.arguments().get(1)).value());
  }
}
