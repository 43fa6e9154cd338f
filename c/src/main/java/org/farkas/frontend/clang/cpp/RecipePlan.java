package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRef;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getNumElements;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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
import org.farkas.frontend.clang.cpp.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Chooses the constructors, assignments and public calls that build an object of one class. */
@NullMarked
final class RecipePlan {
  private static final int MOST_CONSTRUCTORS = 4;
  private static final int MOST_METHODS = 8;
  private static final int MOST_FIELDS = 16;
  private static final int MOST_ELEMENTS = 16;
  private static final Pattern INITIALISER = Pattern.compile("(?i)init|initiali[sz]e|begin|setup");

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

  /** Empty if tests cannot build the class, or its fake if it is abstract. */
  Optional<Recipe> of(CXType type, int instance, String name, Place place) {
    String own = CppNames.unqualified(type);
    if (!building.add(own)) {
      return Optional.empty();
    }
    file.observers().add(type);
    boolean fake = CppClasses.isAbstract(type);
    List<CppCall> constructions = constructions(type, fake, name, place);
    building.remove(own);
    if (constructions.isEmpty()) {
      return Optional.empty();
    }
    int selector =
        constructions.size() > 1 ? signature.selector(place.prefix() + name + "_constructor") : -1;
    CppArgument self = new CppArgument.Self(instance);
    List<Step> preparation = new ArrayList<>();
    if (constructions.getFirst().form() != CppCall.Form.BRACES) {
      preparation.addAll(assignments(type, self, name, place));
    }
    initialisation(type, self, name, place).ifPresent(preparation::add);
    List<AstNode> methods = place.calls() > 0 ? mutators(type, place) : List.of();
    for (int number = 1; number <= place.calls() && !methods.isEmpty(); number++) {
      preparation.add(calls(type, methods, self, name + "_call" + number, place));
    }
    return Optional.of(
        new Recipe(built(type), fake, new Step(selector, constructions), preparation));
  }

  /** The recipe that only calls one constructor. */
  Optional<Recipe> only(CXType type, CXCursor constructor, List<CppArgument> values) {
    boolean fake = CppClasses.isAbstract(type);
    if (!classes.isDestructible(type, fake)) {
      return Optional.empty();
    }
    file.observers().add(type);
    CppCall call = construction(type, constructor, values);
    return Optional.of(new Recipe(built(type), fake, new Step(-1, List.of(call)), List.of()));
  }

  private String built(CXType type) {
    return CppClasses.isAbstract(type) ? file.stubs().fake(type) : CppNames.unqualified(type);
  }

  /** A fake forwards its arguments, so they need their exact types. */
  private CppCall construction(CXType type, CXCursor constructor, List<CppArgument> values) {
    boolean exact = CppClasses.isAbstract(type) || file.declarations().overloaded(constructor);
    return new CppCall(signature.id(), CppCall.Form.CONSTRUCTOR, built(type), values, exact, "");
  }

  private List<CppCall> constructions(CXType type, boolean fake, String name, Place place) {
    List<CppCall> calls = new ArrayList<>();
    boolean destructible = classes.isDestructible(type, fake);
    int calling = place.depth() == 0 ? 1 : 0;
    if (destructible && classes.own(type, CXCursor_Constructor).isEmpty()) {
      implicit(type, place.within(name, calling)).ifPresent(calls::add);
    }
    List<AstNode> candidates = new ArrayList<>();
    classes.constructors(type).stream()
        .filter(each -> destructible && CppClasses.isAvailable(each))
        .filter(each -> CppClasses.isCallable(each, fake))
        .forEach(candidates::add);
    classes.visible(type, CXCursor_CXXMethod).stream()
        .filter(each -> !fake && isFactory(each, type, destructible))
        .forEach(candidates::add);
    int most = place.depth() <= 1 ? MOST_CONSTRUCTORS : 1;
    for (AstNode each : candidates) {
      if (calls.isEmpty() || (calls.size() < most && signature.hasRoom())) {
        arguments
            .of(type, each, place.within(name + "_new" + (calls.size() + 1), calling))
            .map(values -> call(type, each, values))
            .ifPresent(calls::add);
      }
    }
    return calls;
  }

  private CppCall call(CXType type, AstNode function, List<CppArgument> values) {
    CXCursor cursor = function.cursor();
    if (function.kind() == CXCursor_Constructor) {
      return construction(type, cursor, values);
    }
    boolean accessor = CppTypes.isReference(CppTypes.result(cursor));
    return arguments.call(
        accessor ? CppCall.Form.ACCESSOR : CppCall.Form.FUNCTION,
        CppNames.callee(cursor),
        cursor,
        values);
  }

  /** Whether it is a static method with a body that returns an object of its class. */
  private static boolean isFactory(AstNode method, CXType type, boolean destructible) {
    CXType result = CppTypes.result(method.cursor());
    return clang_CXXMethod_isStatic(method.cursor()) != 0
        && method.definition().isPresent()
        && CppNames.of(CppTypes.referred(result)).equals(CppNames.unqualified(type))
        && (destructible || CppTypes.isReference(result));
  }

  /** The implicit constructor; for an aggregate with references or constants, a list in braces. */
  private Optional<CppCall> implicit(CXType type, Place place) {
    List<AstNode> fields = classes.own(type, CXCursor_FieldDecl);
    boolean braces =
        fields.stream().allMatch(each -> CppNames.isPublic(each.cursor()))
            && !fields.stream().allMatch(RecipePlan::isAssignable);
    if (!braces) {
      return Optional.of(
              new CppCall(
                  signature.id(), CppCall.Form.CONSTRUCTOR, built(type), List.of(), false, ""))
          .filter(_ -> classes.constructors(type).isEmpty());
    }
    return signature.attempt(
        () -> {
          List<CppArgument> values = new ArrayList<>();
          for (AstNode each : fields) {
            arguments
                .of(CppTypes.within(type, CppTypes.of(each.cursor())), each.spelling(), place)
                .ifPresent(values::add);
          }
          return Optional.of(
                  new CppCall(signature.id(), CppCall.Form.BRACES, built(type), values, false, ""))
              .filter(_ -> values.size() == fields.size());
        });
  }

  private static boolean isAssignable(AstNode field) {
    return !CppTypes.isReference(CppTypes.of(field.cursor()))
        && !CTypeReader.constant(field.type());
  }

  /** Public members are set: always those of an aggregate, else on request of a selector. */
  private List<Step> assignments(CXType type, CppArgument self, String name, Place place) {
    boolean aggregate = classes.constructors(type).isEmpty();
    List<AstNode> fields = classes.visible(type, CXCursor_FieldDecl);
    List<CppCall> calls = new ArrayList<>();
    building.add(CppNames.unqualified(type));
    for (AstNode field : fields) {
      boolean wanted =
          place.uses().used().contains(field.spelling())
              || (aggregate && fields.size() <= MOST_FIELDS);
      if (wanted && isAssignable(field) && !field.spelling().isEmpty()) {
        int first = calls.size();
        assign(
            self,
            field.spelling(),
            CppTypes.within(type, CppTypes.of(field.cursor())),
            place.within(name, 0),
            calls);
        calls.subList(first, calls.size()).stream()
            .filter(call -> file.idle().has(type, field, call.arguments().getLast()))
            .forEach(call -> signature.idle().add(call.id()));
      }
    }
    building.remove(CppNames.unqualified(type));
    int selector =
        aggregate || calls.isEmpty() ? -1 : signature.selector(place.prefix() + name + "_members");
    return calls.stream().map(each -> new Step(selector, List.of(each))).toList();
  }

  private void assign(CppArgument self, String member, CXType type, Place place, List<CppCall> to) {
    if (type.kind() == CXType_ConstantArray) {
      for (int i = 0; i < Math.min(MOST_ELEMENTS, clang_getNumElements(type)); i++) {
        assign(self, member + "[" + i + "]", clang_getArrayElementType(type), place, to);
      }
    } else if (signature.hasRoom()) {
      arguments
          .of(type, CppNames.identifier(member), place)
          .map(
              value ->
                  new CppCall(
                      signature.id(),
                      CppCall.Form.ASSIGNMENT,
                      member,
                      List.of(self, value),
                      false,
                      ""))
          .ifPresent(to::add);
    }
  }

  /**
   * The call of a method such as {@code init}, which finishes the construction. Tests may omit it
   * only if the members that it sets have values without it.
   */
  private Optional<Step> initialisation(CXType type, CppArgument self, String name, Place place) {
    for (AstNode each : classes.methods(type)) {
      if (INITIALISER.matcher(each.spelling()).matches()
          && !file.uses().of(each.spelling()).written().isEmpty()
          && clang_CXXMethod_isConst(each.cursor()) == 0
          && (CppTypes.result(each.cursor()).kind() == CXType_Void
              || file.types().number(CppTypes.result(each.cursor())).isPresent())) {
        Optional<CppCall> call =
            arguments
                .of(type, each, place.within(name + "_" + each.spelling(), 0))
                .map(values -> preparing(type, each.cursor(), self, values));
        if (call.isPresent()) {
          boolean needed = leavesUnset(type, file.uses().of(each.spelling()).written());
          int selector = needed ? -1 : signature.selector(place.prefix() + name + "_initialised");
          return Optional.of(new Step(selector, List.of(call.get()), true));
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

  /**
   * The methods that may change what the unit reads, most members first; then those that may change
   * what these methods read.
   */
  private List<AstNode> mutators(CXType type, Place place) {
    List<AstNode> methods =
        classes.methods(type).stream()
            .filter(each -> clang_CXXMethod_isConst(each.cursor()) == 0)
            .filter(each -> each.definition().isPresent())
            .toList();
    List<AstNode> direct = writing(methods, place.uses().used());
    Set<String> needed = new HashSet<>();
    direct.forEach(each -> needed.addAll(file.uses().of(each.spelling()).used()));
    return Stream.concat(direct.stream(), writing(methods, needed).stream()).distinct().toList();
  }

  private List<AstNode> writing(List<AstNode> methods, Set<String> members) {
    Map<AstNode, Long> counts = new HashMap<>();
    for (AstNode each : methods) {
      Set<String> written = file.uses().of(each.spelling()).written();
      counts.put(each, written.stream().filter(members::contains).count());
    }
    List<AstNode> ranked =
        methods.stream()
            .filter(each -> counts.getOrDefault(each, 0L) > 0)
            .sorted(Comparator.comparingLong(each -> -counts.getOrDefault(each, 0L)))
            .toList();
    // Methods that alone write a member come first, so that the limit cuts only repetitions.
    Set<String> missing = new HashSet<>(members);
    List<AstNode> first = new ArrayList<>();
    for (AstNode each : ranked) {
      if (missing.removeAll(file.uses().of(each.spelling()).written())) {
        first.add(each);
      }
    }
    return Stream.concat(first.stream(), ranked.stream()).distinct().toList();
  }

  private Step calls(
      CXType type, List<AstNode> methods, CppArgument self, String name, Place place) {
    int selector = signature.selector(place.prefix() + name);
    List<CppCall> calls = new ArrayList<>();
    for (AstNode each : methods) {
      if (calls.size() < MOST_METHODS && signature.hasRoom()) {
        arguments
            .of(type, each, place.within(name + "_" + CppNames.identifier(each.spelling()), 0))
            .map(values -> preparing(type, each.cursor(), self, values))
            .ifPresent(calls::add);
      }
    }
    return new Step(selector, calls);
  }

  private CppCall preparing(
      CXType type, CXCursor method, CppArgument self, List<CppArgument> values) {
    CppCall call = method(type, method, self, values);
    file.types()
        .number(CppTypes.within(type, CppTypes.result(method)))
        .ifPresent(result -> signature.compare(call, result));
    if (CppTypes.result(method).kind() == CXType_Void) {
      signature.procedures().add(call.id());
    }
    return call;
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
    return new CppCall(
        signature.id(),
        CppCall.Form.METHOD,
        name,
        Stream.concat(Stream.of(object), values.stream()).toList(),
        overloaded,
        hidden || (constant && overloaded)
            ? (constant ? "const " : "") + CppNames.unqualified(type)
            : "");
  }
}
