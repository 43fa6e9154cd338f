package org.farkas.jvm.oracle;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Views;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;

/** Finds the methods and fields that show the state of an object without changing it. */
@NullMarked
public final class Observers {
  private static final int MAX_PER_TYPE = 32;
  private static final Pattern QUERY =
      Pattern.compile("(get|is|has)[A-Z]\\w*|get|size|length|count|toString|toByteArray");
  private static final Pattern LOOK_UP =
      Pattern.compile("(get|is|has|contains|find|lookup|count)([A-Z]\\w*)?|indexOf");
  private static final Pattern CHANGING =
      Pattern.compile(
          "hashCode|getAnd.*|.*Or(Create|Add).*|(get)?[nN]ext.*|(previous|pop|poll|remove|read|take|close|increment|decrement).*");

  /** The observers that the JDK declares, after the simple name of their class. */
  private static final Pattern OF_JDK =
      Pattern.compile(
          "\\w+\\.(hasNext|size|getMessage)|(\\w*Entry\\.get(Key|Value))|Atomic\\w+\\.get|Date\\.getTime"
              + "|ByteArrayOutputStream\\.toByteArray|ByteArrayInputStream\\.available"
              + "|Buffer\\.(position|limit)|ByteBuffer\\.array|\\w+Statistics\\.get\\w+"
              + "|(Point|Rectangle|Dimension|Double|Float|\\w+2D|RectangularShape)\\.get([XY][12]?|Width|Height)"
              + "|AffineTransform\\.get(Scale|Shear|Translate)[XY]|Color\\.getRGB");

  /** The classes of libraries whose {@code toString()} is specified, and shows the whole value. */
  private static final Pattern WITH_TEXT =
      Pattern.compile(
          "(.*\\.)?(Json|JSON)(Node|Element|Value|Object|Array)|org\\.joda\\.time\\.\\w+|.*\\.(Object|Array)Node");

  /** A getter that declares one of these connects or waits. */
  private static final Set<Class<?>> OF_ACTIONS =
      Set.of(Exception.class, InterruptedException.class, SQLException.class);

  private final Catalog catalog;
  private final Map<Class<?>, List<Operation>> byType = new HashMap<>();

  public Observers(Catalog catalog) {
    this.catalog = catalog;
  }

  /** The observers of a type, also static ones; those that it declares itself come first. */
  public List<Operation> of(Class<?> type) {
    return byType.computeIfAbsent(
        type,
        _ -> {
          List<Operation> all =
              type.isArray() || JdkTypes.isAtomic(type) || type == void.class
                  ? List.of()
                  : catalog.operations().of(type).stream()
                      .filter(each -> observes(each) && suitsLibrary(type, each))
                      .toList();
          return all.stream()
              .filter(each -> all.stream().noneMatch(other -> isGetterOf(other, each)))
              .limit(MAX_PER_TYPE)
              .toList();
        });
  }

  /** The methods such as {@code get(key)} and {@code contains(element)} of a type. */
  Stream<Operation> lookUpsOf(Class<?> type) {
    return catalog.operations().of(type).stream()
        .filter(
            each ->
                isQuery(each, 1)
                    && !isOfJdk(each)
                    && LOOK_UP.matcher(each.name()).matches()
                    && reached(each).allMatch(method -> method.assigned().isEmpty()));
  }

  /**
   * The method of a builder that makes its product, whose observers show the builder's state. It
   * reads most of the fields that the builder's chained methods change.
   */
  Optional<Operation> productOf(Class<?> type) {
    List<Operation> methods =
        catalog.operations().of(type).stream()
            .filter(each -> each.hasReceiver() && each.kind() == Messages.Kind.METHOD)
            .toList();
    Set<String> settings =
        methods.stream()
            .filter(each -> each.result().isAssignableFrom(type) && !isOfJdk(each))
            .flatMap(this::reached)
            .filter(each -> !each.name().equals("<init>"))
            .flatMap(each -> each.modified().stream())
            .collect(Collectors.toSet());
    ToLongFunction<Operation> uses =
        operation ->
            reached(operation)
                .flatMap(each -> each.read().stream())
                .distinct()
                .filter(settings::contains)
                .count();
    return methods.stream()
        .filter(each -> each.parameters().isEmpty() && !Visibility.isJdk(each.result()))
        .filter(
            each ->
                each.name().matches("build|create")
                    || (!each.result().isAssignableFrom(type)
                        && isQuery(each, 0)
                        && isPure(each)
                        && !reached(each).allMatch(MethodFacts::onlyMovesFields)
                        && uses.applyAsLong(each) > 0))
        .max(Comparator.comparingLong(uses));
  }

  /** Whether it is a chained method of a builder, which only the product shows. */
  public boolean setsUpProduct(Operation operation) {
    return operation.kind() == Messages.Kind.METHOD
        && operation.hasReceiver()
        && operation.result() == operation.owner()
        && productOf(operation.owner()).isPresent();
  }

  /** Whether an observer reads a field that another operation may change. */
  boolean watches(Operation observer, Operation changing) {
    Set<String> read =
        observer.kind() == Messages.Kind.GET_FIELD
            ? Set.of(observer.name())
            : reached(observer).flatMap(each -> each.read().stream()).collect(Collectors.toSet());
    // A call on a field may be a query, so it counts only in a method without a result.
    return reached(changing)
        .filter(each -> !each.name().equals("<init>") || changing.name().equals("<init>"))
        .flatMap(
            each -> (changing.result() == void.class ? each.modified() : each.assigned()).stream())
        .anyMatch(read::contains);
  }

  /** Whether an operation may call a method of this name and descriptor. */
  boolean mayCall(Operation operation, String method) {
    return reached(operation)
        .flatMap(each -> each.calls().stream())
        .anyMatch(each -> method.equals(each.name() + each.descriptor()));
  }

  private Stream<MethodFacts> reached(Operation operation) {
    return catalog.entryPoints().reachedBy(operation).stream();
  }

  private boolean isGetterOf(Operation getter, Operation field) {
    return field.kind() == Messages.Kind.GET_FIELD
        && getter.kind() == Messages.Kind.METHOD
        && (getter.name().matches("(?i)(get|is|has)?" + Pattern.quote(field.name()))
            || (getter.result() == field.result()
                && catalog
                    .entryPoints()
                    .body(getter)
                    .filter(each -> each.read().equals(Set.of(field.name())))
                    .isPresent()));
  }

  private boolean isQuery(Operation operation, int parameters) {
    return operation.kind() != Messages.Kind.CONSTRUCTOR
        && operation.parameters().size() == parameters
        && operation.result() != void.class
        && !catalog.isDeprecated(operation)
        && !asksCollaborator(operation)
        && operation.declaredExceptions().stream().noneMatch(OF_ACTIONS::contains)
        && !CHANGING.matcher(operation.name()).matches();
  }

  /** Such a method shows the answer of a fake, not the state of its object. */
  private boolean asksCollaborator(Operation operation) {
    return reached(operation)
        .flatMap(each -> each.calls().stream())
        .flatMap(each -> catalog.find(each.owner()).stream())
        .anyMatch(catalog.collaborators()::includes);
  }

  private static boolean isOfJdk(Operation operation) {
    return Visibility.isJdk(Objects.requireNonNull(operation.member()).getDeclaringClass());
  }

  /** Whether a class of a library declares an operation. */
  boolean isOfLibrary(Operation operation) {
    Member member = operation.member();
    return member != null
        && operation.owner() != Views.class
        && catalog.isOfLibrary(member.getDeclaringClass());
  }

  /** Whether a class under test has an operation. */
  boolean isUnderTest(Operation operation) {
    return catalog.isUnderTest(operation.owner());
  }

  /** A library may change its texts, and the getters of its containers repeat their elements. */
  private boolean suitsLibrary(Class<?> type, Operation observer) {
    if (!isOfLibrary(observer)) {
      return true;
    }
    boolean hasText =
        WITH_TEXT.matcher(type.getName()).matches() || CharSequence.class.isAssignableFrom(type);
    return observer.name().equals("toString")
        ? hasText
        : !hasText && !Map.class.isAssignableFrom(type) && !Collection.class.isAssignableFrom(type);
  }

  private boolean isPure(Operation operation) {
    return reached(operation).findAny().isPresent()
        && reached(operation)
            .allMatch(each -> each.assigned().isEmpty() || each.name().equals("<init>"));
  }

  private boolean observes(Operation operation) {
    if (!isQuery(operation, 0)) {
      return false;
    }
    Member member = Objects.requireNonNull(operation.member());
    if (isOfJdk(operation)) {
      return OF_JDK
          .matcher(member.getDeclaringClass().getSimpleName() + "." + member.getName())
          .matches();
    }
    if (operation.kind() == Messages.Kind.GET_FIELD) {
      return operation.hasReceiver() || !Modifier.isFinal(member.getModifiers());
    }
    if (catalog.generated().contains(operation)) {
      return operation.owner().isRecord() && !operation.name().equals("toString");
    }
    return QUERY.matcher(operation.name()).matches()
        || (isPure(operation) && showsState(operation))
        || (operation.hasReceiver() && isNamedAfterField(member));
  }

  /** Other results, such as iterators and copies, lead to more objects but show nothing new. */
  private static boolean showsState(Operation operation) {
    Class<?> result = operation.result();
    return JdkTypes.isAtomic(result)
        || (operation.hasReceiver()
            && !result.isAssignableFrom(operation.owner())
            && !operation.name().matches("(new|create|build|to|as)([A-Z].*)?")
            && (!Visibility.isJdk(result)
                || result == Optional.class
                || JdkTypes.container(result).isPresent()));
  }

  private static boolean isNamedAfterField(Member method) {
    return Stream.of(method.getDeclaringClass().getDeclaredFields())
        .anyMatch(
            each ->
                each.getName().equals(method.getName())
                    && ((Method) method).getReturnType() != method.getDeclaringClass());
  }
}
