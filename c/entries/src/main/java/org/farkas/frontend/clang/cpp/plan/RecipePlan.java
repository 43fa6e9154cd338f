package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRef;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getNumElements;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.InnerMember;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Chooses the constructors, assignments and public calls that build an object of one class. */
@NullMarked
final class RecipePlan {
  private static final int MOST_FIELDS = 16;
  private static final int MOST_ELEMENTS = 16;
  private static final Pattern INITIALISER = Pattern.compile("(?i)init|initiali[sz]e|begin|setup");

  private static final Pattern SETTER =
      Pattern.compile("(?i)set|link|attach|connect|bind|register|use|inject");

  private final CppFile file;
  private final CppClasses classes;
  private final EntrySignature signature;
  private final ArgumentPlan arguments;

  /** The classes whose constructions are being planned; they are no arguments of these. */
  private final Set<String> building = new HashSet<>();

  RecipePlan(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
    this.file = file;
    this.classes = file.classes();
    this.signature = signature;
    this.arguments = arguments;
  }

  /**
   * Empty if tests cannot build the class, or its fake if it is abstract.
   *
   * @param owner the template of the smart pointer that must own the object; or empty
   */
  Optional<Recipe> of(CXType type, int instance, String name, String owner, Place place) {
    String own = CppNames.unqualified(type);
    if (!building.add(own)) {
      return Optional.empty();
    }
    file.observers().add(type);
    Optional<ConstructionPlan.Choices> found =
        new ConstructionPlan(file, signature, arguments, type, owner).all(name, place);
    building.remove(own);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    List<CppCall> constructions = found.get().calls();
    int selector =
        constructions.size() > 1 ? signature.selector(place.prefix() + name + "_constructor") : -1;
    CppArgument self = new CppArgument.Self(instance);
    Map<String, AstNode> setters = setters(type, place);
    List<Step> preparation = new ArrayList<>();
    Set<String> wired = new HashSet<>();
    setters.forEach(
        (member, setter) ->
            wiring(type, setter, leavesUnset(type, Set.of(member)), self, name, place)
                .ifPresent(
                    step -> {
                      preparation.add(step);
                      wired.add(member);
                    }));
    if (constructions.getFirst().form() != CppCall.Form.BRACES) {
      preparation.addAll(assignments(type, self, name, place, wired));
    }
    initialisation(type, self, name, place).ifPresent(preparation::add);
    preparation.addAll(
        new HiddenMembers(file, signature, arguments).assignments(type, self, name, place));

    preparation.addAll(
        new EarlierCallPlan(
                file,
                signature,
                arguments,
                type,
                self,
                (method, values) -> preparing(type, method.cursor(), self, values))
            .steps(name, place, Set.copyOf(setters.values())));
    return Optional.of(
        new Recipe(
            found.get().built(),
            found.get().fake(),
            new Step(selector, constructions),
            preparation));
  }

  /** The recipe that only calls one constructor. */
  Optional<Recipe> only(CXType type, CXCursor constructor, List<CppArgument> values) {
    Optional<ConstructionPlan.Choices> found =
        new ConstructionPlan(file, signature, arguments, type, "").only(constructor, values);
    found.ifPresent(_ -> file.observers().add(type));
    return found.map(it -> new Recipe(it.built(), it.fake(), new Step(-1, it.calls()), List.of()));
  }

  /**
   * By member, the methods such as {@code linkDriver(Driver *)} that give the object a pointer
   * which the unit uses and no constructor gets.
   */
  private Map<String, AstNode> setters(CXType type, Place place) {
    Map<String, AstNode> setters = new LinkedHashMap<>();
    if (place.depth() > 1) {
      return setters;
    }
    for (AstNode method : classes.methods(type)) {
      List<CXType> parameters = CppTypes.parameters(method.cursor());
      if (parameters.size() != 1 || !SETTER.matcher(method.spelling()).lookingAt()) {
        continue;
      }
      String target = CppClasses.returned(parameters.getFirst());
      boolean constructed =
          classes.constructors(type).stream()
              .flatMap(each -> CppTypes.parameters(each.cursor()).stream())
              .anyMatch(each -> CppClasses.returned(each).equals(target));
      classes
          .inHierarchy(type, CXCursor_FieldDecl)
          .filter(field -> !constructed && place.uses().used().contains(field.spelling()))
          .filter(field -> file.uses().of(method.spelling()).written().contains(field.spelling()))
          .filter(field -> pointsTo(field.canonicalType(), target))
          .findFirst()
          .ifPresent(field -> setters.putIfAbsent(field.spelling(), method));
    }
    return setters;
  }

  private static boolean pointsTo(CXType member, String target) {
    return (CppTypes.isOwner(member)
            || (member.kind() == CXType_Pointer && CppTypes.target(member).kind() == CXType_Record))
        && CppClasses.returned(member).equals(target);
  }

  /**
   * Tests may omit the call only if the unit tests such a pointer.
   *
   * @param unset whether the pointer has no value without the call
   */
  private Optional<Step> wiring(
      CXType type, AstNode setter, boolean unset, CppArgument self, String name, Place place) {
    CXType parameter = CppTypes.parameters(setter.cursor()).getFirst();
    boolean optional =
        !unset && place.uses().tested().contains(CppNames.unqualified(CppTypes.target(parameter)));
    if (optional && !signature.hasRoom()) {
      return Optional.empty();
    }
    String own = name + "_" + setter.spelling();
    building.add(CppNames.unqualified(type));
    Optional<List<CppArgument>> values =
        arguments.of(setter, place.within(own, place.depth() == 0 && !optional ? 1 : 0));
    building.remove(CppNames.unqualified(type));
    return values.map(
        it ->
            new Step(
                optional ? signature.selector(place.prefix() + own) : -1,
                List.of(preparing(type, setter.cursor(), self, it))));
  }

  static boolean isAssignable(AstNode field) {
    return !CppTypes.isReference(field.canonicalType()) && !CTypeReader.constant(field.type());
  }

  /** Public members are set: always those of an aggregate, else on request of a selector. */
  private List<Step> assignments(
      CXType type, CppArgument self, String name, Place place, Set<String> wired) {
    boolean aggregate = classes.constructors(type).isEmpty();
    List<AstNode> fields = classes.visible(type, CXCursor_FieldDecl);
    List<CppCall> calls = new ArrayList<>();
    CppCall.Form form =
        clang_getTypeDeclaration(type).kind() == CXCursor_UnionDecl
            ? CppCall.Form.UNION_ASSIGNMENT
            : CppCall.Form.ASSIGNMENT;
    building.add(CppNames.unqualified(type));
    for (AstNode field : fields) {
      boolean wanted =
          place.uses().used().contains(field.spelling())
              || (aggregate && fields.size() <= MOST_FIELDS);
      if (wanted
          && !wired.contains(field.spelling())
          && isAssignable(field)
          && !field.spelling().isEmpty()) {
        int first = calls.size();
        assign(form, self, field.spelling(), field.canonicalType(), place.within(name, 0), calls);
        calls.subList(first, calls.size()).stream()
            .filter(call -> file.idle().has(type, field, call.arguments().getLast()))
            .forEach(call -> signature.idle().add(call.id()));
      }
    }
    for (InnerMember each : InnerMember.of(type, classes)) {
      CXType own = each.field().canonicalType();
      if (place.uses().used().contains(each.field().spelling())
          && isAssignable(each.field())
          && file.types().read(own).isPresent()) {
        assign(CppCall.Form.UNION_ASSIGNMENT, self, each.path(), own, place.within(name, 0), calls);
      }
    }
    building.remove(CppNames.unqualified(type));
    int selector =
        aggregate || calls.isEmpty() ? -1 : signature.selector(place.prefix() + name + "_members");
    return calls.stream().map(each -> new Step(selector, List.of(each))).toList();
  }

  private void assign(
      CppCall.Form form,
      CppArgument self,
      String member,
      CXType type,
      Place place,
      List<CppCall> to) {
    if (type.kind() == CXType_ConstantArray) {
      for (int i = 0; i < Math.min(MOST_ELEMENTS, clang_getNumElements(type)); i++) {
        assign(form, self, member + "[" + i + "]", clang_getArrayElementType(type), place, to);
      }
    } else if (signature.hasRoom()) {
      arguments
          .of(type, CppNames.identifier(member), place)
          .map(value -> signature.call(form, member, List.of(self, value)))
          .ifPresent(to::add);
    }
  }

  /**
   * The call of a method such as {@code init}, which finishes the construction. Tests may omit it
   * only if the members that it sets have values without it.
   */
  private Optional<Step> initialisation(CXType type, CppArgument self, String name, Place place) {
    for (AstNode each : classes.methods(type)) {
      // A test of init itself starts without it; an earlier call can still be one of it.
      boolean unit = place.depth() == 0 && each.spelling().equals(arguments.unit);
      if (INITIALISER.matcher(each.spelling()).matches()
          && !unit
          && !file.uses().of(each.spelling()).written().isEmpty()
          && !CppClasses.isConst(each)
          && (CppTypes.result(each.cursor()).kind() == CXType_Void
              || file.types().number(CppTypes.result(each.cursor())).isPresent())) {
        Optional<CppCall> call =
            arguments
                .of(each, place.within(name + "_" + each.spelling(), 0))
                .map(values -> preparing(type, each.cursor(), self, values));
        if (call.isPresent()) {
          boolean needed = leavesUnset(type, file.uses().of(each.spelling()).written());
          int selector = needed ? -1 : signature.selector(place.prefix() + name + "_initialised");
          return Optional.of(new Step(selector, List.of(call.get()), Step.Kind.USUAL));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether the constructors seem to give one of these members no value. */
  private boolean leavesUnset(CXType type, Set<String> members) {
    List<AstNode> constructors =
        classes.own(type, CXCursor_Constructor).stream()
            .filter(each -> clang_CXXMethod_isDefaulted(each.cursor()) == 0)
            .flatMap(each -> each.definition().stream())
            .filter(each -> each.kind() == CXCursor_Constructor)
            .toList();
    Set<String> unset = new HashSet<>(members);
    for (AstNode each : constructors) {
      unset.removeAll(file.uses().of(each.spelling()).written());
      each.children().stream()
          .filter(child -> child.kind() == CXCursor_MemberRef)
          .forEach(child -> unset.remove(child.spelling()));
    }
    return !constructors.isEmpty()
        && classes.own(type, CXCursor_FieldDecl).stream()
            .filter(field -> unset.contains(field.spelling()))
            .filter(field -> field.canonicalTypeKind() != CXType_Record)
            .anyMatch(
                field ->
                    field.written().children().stream()
                        .noneMatch(it -> clang_isExpression(it.kind()) != 0));
  }

  private CppCall preparing(
      CXType type, CXCursor method, CppArgument self, List<CppArgument> values) {
    return arguments.preparing(method(type, method, self, values), CppTypes.result(method));
  }

  /** The call of a method. A fake's methods hide the overloads of its base class. */
  CppCall method(CXType type, CXCursor method, CppArgument object, List<CppArgument> values) {
    String name = CppNames.member(method);
    boolean overloaded = file.declarations().overloaded(method);
    boolean constant = clang_CXXMethod_isConst(method) != 0;
    boolean hidden =
        CppClasses.isAbstract(type)
            && (name.equals("operator=")
                || classes.pureMethods(type).stream().anyMatch(it -> it.spelling().equals(name)));
    // An object of a derived class stands in if tests cannot build the method's own class.
    boolean derived =
        object instanceof CppArgument.Instance instance
            && instance.recipes().stream()
                .anyMatch(each -> !each.fake() && !each.type().equals(instance.type()));
    return new CppCall(
        signature.id(),
        CppCall.Form.METHOD,
        derived ? CppNames.unqualified(type) + "::" + name : name,
        Stream.concat(Stream.of(object), values.stream()).toList(),
        overloaded,
        hidden || (constant && overloaded)
            ? (constant ? "const " : "") + CppNames.unqualified(type)
            : "");
  }
}
