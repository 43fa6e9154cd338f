package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.ClassSource;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Passing;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Use;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/** Chooses the classes that an object of one entry may have, and how the object is passed. */
@NullMarked
public final class ObjectPlan {
  private static final int MOST_DEPTH = 3;
  private static final int MOST_CLASSES = 6;
  private static final String RECEIVER = "object";
  static final String OVERLAPPING = "an object of type %s that is null, or overlaps another input";

  /** The reason of the bound on an object's state. */
  private static final String OTHER_STATE =
      "an object state that none of the tried call sequences builds (library tests make longer"
          + " ones; see --library on, or --private-access)";

  private static final String DERIVED = "an object of another class that is derived from %s";

  private final CppFile file;
  private final CppClasses classes;
  private final EntrySignature signature;
  private final ArgumentPlan arguments;
  private final RecipePlan recipes;

  /** The classes of the objects so far; two of one class could be the same object. */
  private final Set<String> planned = new HashSet<>();

  private Optional<Instance> receiver = Optional.empty();
  private Optional<PositionPlan> positions = Optional.empty();

  ObjectPlan(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
    this.file = file;
    this.classes = file.classes();
    this.signature = signature;
    this.arguments = arguments;
    this.recipes = new RecipePlan(file, signature, arguments);
  }

  /** The object of a method. An abstract class gets its fake, which keeps the class's methods. */
  public Optional<CppArgument> receiver(CXType type, Place place) {
    int id = signature.id();
    receiver =
        recipes
            .of(type, id, RECEIVER, "", place)
            .or(() -> ofDerivedClass(type, id, place))
            .map(
                recipe ->
                    own(
                        id,
                        type,
                        recipe,
                        !classes.isStateless(type) || !isDirect(recipe) || isDerived(recipe, type)
                            ? OTHER_STATE
                            : classes.isClosed(type)
                                ? ""
                                : DERIVED.formatted(CppNames.unqualified(type))));
    planned.add(CppNames.unqualified(type));
    positions =
        receiver.map(_ -> new PositionPlan(file, arguments, type, new CppArgument.Shared(id)));
    return receiver.map(CppArgument.class::cast);
  }

  /** The object of a method whose class tests cannot name. */
  Optional<Instance> receiver(ClassSource source, Place place) {
    AstNode method = source.method();
    Place inner = place.usedBy(file.uses().of(method.spelling()));
    Optional<CppArgument> owner = helper(source.owner(), inner.keeping());
    positions =
        owner.map(
            it ->
                new PositionPlan(
                    file, arguments, source.owner(), new CppArgument.Shared(((Instance) it).id())));
    String type = source.spelling();
    return owner
        .flatMap(_ -> arguments.of(method, inner))
        .map(values -> method(source.owner(), method.cursor(), owner.orElseThrow(), values))
        .map(
            call ->
                inVariable(
                    signature.id(),
                    RECEIVER,
                    type,
                    signature.selector(RECEIVER),
                    ofCall(type, call),
                    CppArgument.OTHER_POSITION,
                    List.of()));
  }

  /** Present once the object of a method is planned. */
  Optional<PositionPlan> positions() {
    return positions;
  }

  private Optional<Recipe> ofDerivedClass(CXType type, int id, Place place) {
    return classes.derived(type).stream()
        .filter(classes::isUsers)
        .limit(MOST_CLASSES)
        .flatMap(
            each -> signature.attempt(() -> recipes.of(each, id, RECEIVER, "", place)).stream())
        .filter(recipe -> !recipe.fake())
        .findFirst();
  }

  private static boolean isDerived(Recipe recipe, CXType type) {
    return !recipe.fake() && !recipe.type().equals(CppNames.unqualified(type));
  }

  /** An object whose method returns another object that a test needs. */
  public Optional<CppArgument> helper(CXType type, Place place) {
    if (place.depth() > MOST_DEPTH) {
      return Optional.empty();
    }
    int id = signature.id();
    String own = CppNames.unqualified(type);
    String name =
        "the_"
            + Cursors.name(clang_getTypeDeclaration(type))
                .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
                .toLowerCase(Locale.ROOT);
    return recipes
        .of(type, id, name, "", place)
        .map(
            recipe ->
                inVariable(
                    id,
                    name,
                    own,
                    signature.selector(place.prefix() + name),
                    recipe,
                    OTHER_STATE,
                    List.of()));
  }

  /** The object that a constructor under test builds. */
  Optional<CppArgument> constructed(CXType type, CXCursor constructor, List<CppArgument> values) {
    return recipes
        .only(type, constructor, values)
        .map(recipe -> own(signature.id(), type, recipe, ""));
  }

  private Instance own(int id, CXType type, Recipe recipe, String beyond) {
    int selector = beyond.isEmpty() ? -1 : signature.selector(RECEIVER);
    List<CppEntry.View> views = new ResultViews(file, signature, RECEIVER).of(type);
    return inVariable(id, RECEIVER, CppNames.unqualified(type), selector, recipe, beyond, views);
  }

  /** An object with one recipe, which is passed by reference and is never null. */
  static Instance inVariable(
      int id,
      String name,
      String type,
      int selector,
      Recipe recipe,
      String beyond,
      List<CppEntry.View> views) {
    Passing passing = new Passing(type + " &", Use.OBJECT, "", false);
    return new Instance(id, name, type, passing, selector, List.of(recipe), -1, beyond, views);
  }

  CppCall method(CXType type, CXCursor method, CppArgument object, List<CppArgument> values) {
    return recipes.method(type, method, object, values);
  }

  /** A variable with a value of a library type, which the call may change or keep. */
  CppArgument variable(CXType parameter, String name, CppArgument value, Place place) {
    CXType target = CppTypes.target(parameter);
    file.observers().add(target);
    String type = CppTypes.text(target).orElse(CppNames.unqualified(target));
    Passing passing = passing(parameter, "", isTested(parameter, place));
    boolean alike = passing.use() == Use.OBJECT && CTypeReader.constant(target);
    return new Instance(
        signature.id(),
        name,
        type,
        passing,
        alike ? -1 : signature.selector(place.prefix() + name + "_object"),
        List.of(holding(type, value)),
        -1,
        alike ? "" : OVERLAPPING.formatted(type),
        views(parameter, name, place));
  }

  Recipe holding(String type, CppArgument value) {
    return ofCall(type, arguments.value(value));
  }

  static Recipe ofCall(String type, CppCall call) {
    return new Recipe(type, false, new CppArgument.Step(-1, List.of(call)), List.of());
  }

  /** An object of a class, or in a smart pointer; empty if none can be built. */
  public Optional<CppArgument> argument(CXType parameter, String name, Place place) {
    CXType target = CppTypes.target(parameter);
    return argument(
        parameter, name, CppTypes.isOwner(target) ? CppTypes.template(target) : "", place);
  }

  Optional<CppArgument> argument(CXType parameter, String name, String owner, Place place) {
    CXType target = CppTypes.target(parameter);
    boolean owned = CppTypes.isOwner(target);
    boolean pointer = parameter.kind() == CXType_Pointer;
    CXType type = owned ? CppTypes.argument(target, 0) : target;
    if ((!owned && !pointer && type.kind() != CXType_Record) || (owned && pointer)) {
      return Optional.empty();
    }
    if (type.kind() == CXType_Record && !PlainTypes.accessible(type)) {
      return Optional.empty(); // tests cannot name even a null pointer to it
    }
    int id = signature.id();
    List<CXType> candidates = new ArrayList<>(List.of(type));
    boolean copied = !owned && parameter.kind() == CXType_Record;
    if (!copied && (classes.isPolymorphic(type) || classes.mayBeCastDown(type))) {
      candidates.addAll(classes.derived(type));
    }
    List<Recipe> found = new ArrayList<>();
    for (CXType each : candidates) {
      // Only the unit and its object's constructor get a choice of classes.
      int most = place.calls() > 0 ? MOST_CLASSES : 1;
      if (place.depth() <= MOST_DEPTH
          && (found.isEmpty() || (found.size() < most && signature.hasRoom()))) {
        recipe(each, id, name, owner, place).ifPresent(found::add);
      }
    }
    if (found.isEmpty() && (!(pointer || owned) || type.kind() == CXType_FunctionProto)) {
      return Optional.empty();
    }
    String typeName = CppNames.unqualified(type);
    Passing passing =
        passing(
            parameter,
            owned ? CppNames.unqualified(target) : "",
            owned || found.isEmpty() || isTested(parameter, place));
    boolean complete =
        planned.add(typeName)
            && (copied || classes.isClosed(type))
            && found.size() == candidates.size()
            && found.stream().allMatch(this::isDirect)
            && candidates.stream()
                .allMatch(each -> classes.isUsers(each) && classes.isStateless(each))
            && !CppTypes.template(target).equals("std::shared_ptr") // it may have other owners
            && (!pointer || passing.nullable());
    return Optional.of(
        new Instance(
            id,
            name,
            typeName,
            passing,
            signature.selector(place.prefix() + name),
            found,
            receiver
                .filter(it -> it.type().equals(typeName) && place.depth() == 0)
                .filter(_ -> !owned && passing.use() != Use.MOVED)
                .map(Instance::id)
                .orElse(-1),
            complete ? "" : beyond(found, type),
            owned || found.isEmpty() ? List.of() : views(parameter, name, place)));
  }

  /**
   * Whether it only calls a constructor. Any other call may change variables, which a user could
   * change again before the unit's call.
   */
  private boolean isDirect(Recipe recipe) {
    return recipe.construction().choices().getFirst().form() == CppCall.Form.CONSTRUCTOR
        && recipe.preparation().stream().noneMatch(CppArgument.Step::isEarlier);
  }

  private String beyond(List<Recipe> found, CXType type) {
    String name = CppNames.unqualified(type);
    if (found.isEmpty()) {
      return "an object of type %s, which tests cannot build".formatted(name);
    }
    if (!classes.isUsers(type) && isDirect(found.getFirst())) {
      return "another value of type " + name;
    }
    boolean hasStates =
        classes.isUsers(type)
            && file.types().read(type).isEmpty()
            && !(classes.isStateless(type) && found.size() == 1);
    if (classes.isClosed(type)) {
      return hasStates ? OTHER_STATE : OVERLAPPING.formatted(name);
    }
    return DERIVED.formatted(name) + (classes.isStateless(type) ? "" : ", or " + OTHER_STATE);
  }

  private Optional<Recipe> recipe(CXType type, int id, String name, String owner, Place place) {
    if ((classes.isUsers(type) || arguments.isReadable(type))
        && file.types().read(type).isEmpty()) {
      return recipes.of(type, id, name, owner, place);
    }
    Optional<CppArgument> value =
        file.types().read(type).isPresent()
            ? arguments.of(type, name + "_value", place)
            : signature.attempt(() -> arguments.temporary(type, name + "_value", place));
    return value
        .map(each -> holding(CppNames.unqualified(type), each))
        .or(() -> arguments.foreign(type, id, name, place));
  }

  /** Null is offered only to code that tests for it; elsewhere it would only yield false alarms. */
  private static boolean isTested(CXType parameter, Place place) {
    return parameter.kind() == CXType_Pointer
        && place.uses().tested().contains(CppNames.unqualified(CppTypes.target(parameter)));
  }

  /** Whether a test passes a copy: that of a shared pointer or of plain members runs no code. */
  private boolean isCopied(CXType parameter) {
    return parameter.kind() == CXType_Record
        && (CppTypes.template(parameter).equals("std::shared_ptr")
            || classes.hierarchy(parameter).stream().allMatch(this::copiesOnlyNumbers));
  }

  private boolean copiesOnlyNumbers(CXType type) {
    return classes.isUsers(type)
        && clang_Type_getNumTemplateArguments(type) <= 0
        && classes.own(type, CXCursor_Destructor).isEmpty()
        && classes.own(type, CXCursor_CXXMethod).stream()
            .noneMatch(it -> it.spelling().equals("operator="))
        && classes.own(type, CXCursor_Constructor).stream()
            .noneMatch(it -> CppClasses.copiesOrMoves(it.cursor()))
        && classes.own(type, CXCursor_FieldDecl).stream()
            .map(it -> it.canonicalType())
            .allMatch(it -> it.kind() == CXType_Pointer || file.types().number(it).isPresent());
  }

  private Passing passing(CXType parameter, String owner, boolean nullable) {
    if (isCopied(parameter)) {
      return new Passing(CppNames.of(parameter), Use.OBJECT, owner, nullable);
    }
    Use use =
        switch (parameter.kind()) {
          case CXType_Pointer -> Use.ADDRESS;
          case CXType_LValueReference -> Use.OBJECT;
          default -> Use.MOVED;
        };
    String type = CppNames.of(parameter) + (parameter.kind() == CXType_Record ? " &&" : "");
    return new Passing(type, use, owner, nullable);
  }

  /** Tests compare the unit's own arguments, if it may change them. */
  private List<CppEntry.View> views(CXType parameter, String name, Place place) {
    CXType target = CppTypes.target(parameter);
    boolean shared =
        parameter.kind() == CXType_Pointer || parameter.kind() == CXType_LValueReference;
    return place.depth() == 0 && shared && !CTypeReader.constant(target)
        ? new ResultViews(file, signature, "final_" + name).of(target)
        : List.of();
  }
}
