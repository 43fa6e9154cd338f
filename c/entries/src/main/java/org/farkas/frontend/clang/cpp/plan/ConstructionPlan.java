package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXFinalAttr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isCopyConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isDefaultConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isExplicit;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.QueryCache;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MethodRoles;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the calls that give a test an object of one class. It prefers public constructors and the
 * class's own factories, then a generated subclass, then other functions that return the class.
 */
@NullMarked
final class ConstructionPlan {
  private static final QueryCache<List<String>> HOOKS = new QueryCache<>();
  private static final int MOST_CONSTRUCTORS = 4;

  /** So many functions outside a class are tried as sources of its objects. */
  private static final int MOST_SOURCES = 4;

  /**
   * The calls among which a test chooses.
   *
   * @param built the class of the object
   * @param fake whether Farkas generates that class
   */
  record Choices(String built, boolean fake, List<CppCall> calls) {}

  private final CppFile file;
  private final CppClasses classes;
  private final EntrySignature signature;
  private final ArgumentPlan arguments;
  private final CXType type;

  /** The template of the smart pointer that must own the object; or empty. */
  private final String owner;

  private final List<CppCall> calls = new ArrayList<>();
  private boolean fake;
  private boolean withHooks;

  ConstructionPlan(
      CppFile file, EntrySignature signature, ArgumentPlan arguments, CXType type, String owner) {
    this.file = file;
    this.classes = file.classes();
    this.signature = signature;
    this.arguments = arguments;
    this.type = type;
    this.owner = owner;
    this.fake = CppClasses.isAbstract(type);
  }

  /** Empty if tests cannot get an object. */
  Optional<Choices> all(String name, Place place) {
    if (needsHooks(place)) {
      fake = true;
      withHooks = true;
      addOwn(name, place);
      if (!calls.isEmpty()) {
        return choices();
      }
      fake = CppClasses.isAbstract(type);
      withHooks = false;
    }
    addOwn(name, place);
    if (calls.isEmpty() && !fake && canDerive()) {
      fake = true;
      addOwn(name, place);
      fake = !calls.isEmpty();
    }
    if (calls.isEmpty() || (!fake && place.depth() == 0 && isBuiltByFriends())) {
      fake = false;
      addSource(name, place);
    }
    return choices();
  }

  /** The call of one constructor. */
  Optional<Choices> only(CXCursor constructor, List<CppArgument> values) {
    fake |= !classes.isDestructible(type, fake) && canDerive();
    calls.add(construction(constructor, values, false));
    return choices();
  }

  private Optional<Choices> choices() {
    return calls.isEmpty() ? Optional.empty() : Optional.of(new Choices(built(), fake, calls));
  }

  private String built() {
    return fake ? file.stubs().fake(type, withHooks) : CppNames.unqualified(type);
  }

  private boolean needsHooks(Place place) {
    if (!classes.isUsers(type)) {
      return false;
    }
    List<String> hooks =
        HOOKS.of(
            type,
            () -> new MethodRoles(classes).hooks(type).stream().map(AstNode::spelling).toList());
    return hooks.stream().anyMatch(place.uses().callees()::contains)
        && !hooks.contains(arguments.unit)
        && canDerive();
  }

  private boolean canDerive() {
    return classes.own(type, CXCursor_CXXFinalAttr).isEmpty()
        && clang_getTypeDeclaration(type).kind() != CXCursor_UnionDecl
        && classes.isDestructible(type, owner.isEmpty());
  }

  /** An iterator or a handle may have a public constructor that gives only an empty one. */
  private boolean isBuiltByFriends() {
    return signature.hasRoom()
        && !classes.own(type, CXCursor_FriendDecl).isEmpty()
        && calls.stream().allMatch(each -> each.form() == CppCall.Form.CONSTRUCTOR)
        && classes.constructors(type).stream()
            .filter(each -> !CppNames.isPublic(each.cursor()))
            .anyMatch(
                each ->
                    clang_Cursor_getNumArguments(each.cursor()) > 0
                        && clang_CXXConstructor_isCopyConstructor(each.cursor()) == 0);
  }

  private void addOwn(String name, Place place) {
    boolean destructible = classes.isDestructible(type, fake);
    boolean shared = needsSharedOwner();
    boolean constructible = destructible || (owner.isEmpty() && !canDerive());
    if (destructible && classes.own(type, CXCursor_Constructor).isEmpty()) {
      implicit(inner(name, place)).map(each -> shared ? shared(each) : each).ifPresent(calls::add);
    }
    if (destructible && !fake && !shared) {
      arguments.view(type, name, place).ifPresent(calls::add);
    }
    List<AstNode> candidates = new ArrayList<>();
    classes.constructors(type).stream()
        .filter(each -> constructible && CppClasses.isAvailable(each))
        .filter(each -> CppClasses.isCallable(each, fake))
        .forEach(candidates::add);
    // The stub of a factory in another file is the only source of a singleton.
    boolean stubbed = candidates.isEmpty() && calls.isEmpty();
    classes.visible(type, CXCursor_CXXMethod).stream()
        .filter(each -> !fake && clang_CXXMethod_isStatic(each.cursor()) != 0)
        .filter(each -> each.definition().isPresent() || stubbed)
        .filter(each -> yields(each).isPresent())
        .forEach(candidates::add);
    int most = place.depth() <= 1 ? MOST_CONSTRUCTORS : 1;
    for (AstNode each : candidates) {
      if (calls.isEmpty() || (calls.size() < most && signature.hasRoom())) {
        arguments
            .of(each, inner(name + "_new" + (calls.size() + 1), place))
            .map(
                values ->
                    each.kind() == CXCursor_Constructor
                        ? construction(each.cursor(), values, shared)
                        : factory(each, values))
            .ifPresent(calls::add);
      }
    }
  }

  private static Place inner(String name, Place place) {
    return place.within(name, place.depth() == 0 ? 1 : 0);
  }

  /** A fake and {@code make_shared} forward their arguments, so these need their exact types. */
  private CppCall construction(CXCursor constructor, List<CppArgument> values, boolean shared) {
    boolean exact = fake || file.declarations().overloaded(constructor);
    CppCall call =
        classes.isDestructible(type, fake)
            ? new CppCall(signature.id(), CppCall.Form.CONSTRUCTOR, built(), values, exact, "")
            : new CppCall(
                signature.id(), CppCall.Form.POINTER_FUNCTION, "new " + built(), values, exact, "");
    return shared && call.form() == CppCall.Form.CONSTRUCTOR ? shared(call) : call;
  }

  private boolean needsSharedOwner() {
    return owner.isEmpty()
        && classes.publicHierarchy(type).stream()
            .anyMatch(each -> CppTypes.template(each).equals("std::enable_shared_from_this"));
  }

  private static CppCall shared(CppCall construction) {
    return new CppCall(
        construction.id(),
        CppCall.Form.OWNER_FUNCTION,
        "std::make_shared<%s>".formatted(construction.callee()),
        construction.arguments(),
        true,
        "");
  }

  private CppCall factory(AstNode function, List<CppArgument> values) {
    return arguments.call(
        CppCall.Form.of(yields(function).orElseThrow(), false),
        CppNames.callee(function.cursor()),
        function.cursor(),
        values);
  }

  /** How a function returns an object of the class; empty if tests cannot use its result. */
  private Optional<CppCall.Yield> yields(AstNode function) {
    CXType result = CppTypes.result(function.cursor());
    if (!CppClasses.returned(result).equals(CppNames.unqualified(type))) {
      return Optional.empty();
    }
    CppCall.Yield yields =
        CppTypes.isOwner(CppTypes.referred(result))
            ? CppCall.Yield.OWNER
            : result.kind() == CXType_Pointer
                ? CppCall.Yield.POINTER
                : CppTypes.isReference(result) ? CppCall.Yield.REFERENCE : CppCall.Yield.OBJECT;
    boolean usable =
        switch (yields) {
          case OBJECT -> classes.isDestructible(type, false);
          case REFERENCE, POINTER -> owner.isEmpty();
          case OWNER ->
              !CppTypes.isReference(result)
                  && (!owner.equals("std::unique_ptr") || owner.equals(CppTypes.template(result)));
        };
    return usable ? Optional.of(yields) : Optional.empty();
  }

  /** Adds the call of a free function, or of a method of another class. */
  private void addSource(String name, Place place) {
    Place inner = inner(name + "_new" + (calls.size() + 1), place);
    classes.producers(type, file.declarations().definitions()).stream()
        .filter(each -> yields(each).isPresent())
        .limit(MOST_SOURCES)
        .flatMap(each -> signature.attempt(() -> source(each, inner)).stream())
        .findFirst()
        .ifPresent(calls::add);
  }

  private Optional<CppCall> source(AstNode function, Place place) {
    CXCursor cursor = function.cursor();
    CXCursor scope = clang_getCursorSemanticParent(cursor);
    if (!CppNames.isClass(scope.kind()) || clang_CXXMethod_isStatic(cursor) != 0) {
      return arguments.of(function, place).map(values -> factory(function, values));
    }
    CXType other = CppTypes.of(scope);
    Optional<CppArgument> object =
        arguments.objects().helper(other, place.usedBy(file.uses().of(function.spelling())));
    return object
        .flatMap(_ -> arguments.of(function, place))
        .map(values -> arguments.objects().method(other, cursor, object.orElseThrow(), values))
        .map(
            call ->
                new CppCall(
                    call.id(),
                    CppCall.Form.of(yields(function).orElseThrow(), true),
                    call.callee(),
                    call.arguments(),
                    call.overloaded(),
                    call.receiver()));
  }

  /** Whether a public member has an explicit constructor that needs no arguments. */
  private boolean isExplicit(AstNode field) {
    return CppNames.isPublic(field.cursor())
        && classes.isUsers(field.canonicalType())
        && classes.constructors(field.canonicalType()).stream()
            .anyMatch(
                each ->
                    clang_CXXConstructor_isDefaultConstructor(each.cursor()) != 0
                        && clang_CXXMethod_isExplicit(each.cursor()) != 0);
  }

  /** The implicit constructor; for an aggregate with references or constants, a list in braces. */
  private Optional<CppCall> implicit(Place place) {
    List<AstNode> fields = classes.own(type, CXCursor_FieldDecl);
    boolean braces =
        fields.stream().allMatch(each -> CppNames.isPublic(each.cursor()))
            && !fields.stream().allMatch(RecipePlan::isAssignable);
    if (!braces) {
      // Braces would initialise each member of an aggregate as if from empty braces.
      boolean explicit = fields.stream().anyMatch(this::isExplicit);
      CppCall.Form form = explicit ? CppCall.Form.FUNCTION : CppCall.Form.CONSTRUCTOR;
      return Optional.of(signature.call(form, built(), List.of()))
          .filter(_ -> classes.constructors(type).isEmpty());
    }
    return signature.attempt(
        () -> {
          List<CppArgument> values = new ArrayList<>();
          for (AstNode each : fields) {
            arguments.of(each.canonicalType(), each.spelling(), place).ifPresent(values::add);
          }
          return Optional.of(signature.call(CppCall.Form.BRACES, built(), values))
              .filter(_ -> values.size() == fields.size());
        });
  }
}
