package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CX_CXXPrivate;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCXXAccessSpecifier;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalCursor;
import static org.bytedeco.llvm.global.clang.clang_getNumElements;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.cpp.HiddenAccess;
import org.jspecify.annotations.NullMarked;

/**
 * Plans the use of methods and data members that are not public. Each goes through a generated
 * function, which gets the member from an explicit instantiation, so the class stays as it is.
 */
@NullMarked
public record HiddenMembers(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
  private static final int MOST_ELEMENTS = 16;

  /** Whether tests may call a method that is not public. */
  public static boolean mayCall(CXCursor method, CppFile file) {
    return method.kind() == CXCursor_CXXMethod
        && (file.options().privateAccess() || isForSubclasses(declaration(method, file)));
  }

  /** The base class of a private virtual method invites others to override it. */
  private static boolean isForSubclasses(CXCursor method) {
    return clang_getCXXAccessSpecifier(method) != CX_CXXPrivate
        || clang_CXXMethod_isVirtual(method) != 0;
  }

  /** The method of the most distant public base that it overrides; else the method itself. */
  private static CXCursor declaration(CXCursor method, CppFile file) {
    CXCursor found = clang_getCanonicalCursor(method);
    if (clang_CXXMethod_isVirtual(method) == 0) {
      return found;
    }
    String name = Cursors.name(method);
    String type = CppNames.of(CppTypes.of(method));
    for (CXType base : file.classes().publicHierarchy(CppTypes.owner(method))) {
      for (AstNode each : file.classes().own(base, CXCursor_CXXMethod)) {
        if (each.spelling().equals(name)
            && file.classes().isUsers(CppTypes.owner(each.cursor()))
            && clang_CXXMethod_isVirtual(each.cursor()) != 0
            && CppNames.of(each.canonicalType()).equals(type)) {
          found = each.cursor();
        }
      }
    }
    return found;
  }

  /**
   * The call of such a method; empty if tests cannot name its types.
   *
   * @param values start with the object, unless the method is static
   */
  Optional<CppCall> call(CXCursor definition, List<CppArgument> values) {
    CXCursor method = declaration(definition, file);
    String name = Cursors.name(method);
    String owner = CppNames.unqualified(CppTypes.owner(method));
    boolean constant = clang_CXXMethod_isConst(method) != 0;
    boolean overloaded = file.declarations().overloaded(method);
    if (CppNames.isPublic(method)) {
      String receiver = (constant ? "const " : "") + owner;
      return Optional.of(
          new CppCall(signature.id(), CppCall.Form.METHOD, name, values, overloaded, receiver));
    }
    CXType result = CppTypes.result(method);
    List<CXType> types = CppTypes.parameters(method);
    if (values.size() != types.size() + (isStatic(method) ? 0 : 1)
        || !Stream.concat(Stream.of(result), types.stream()).allMatch(HiddenMembers::isNameable)) {
      return Optional.empty();
    }
    List<String> declared = new ArrayList<>();
    List<String> passed = new ArrayList<>();
    for (CXType each : types) {
      String parameter = "a" + passed.size();

      declared.add(CppTypes.declarable(each) + parameter);
      passed.add(CppTypes.forwarded(each, parameter));
    }
    String pointer =
        "%s(%s*member)(%s)%s"
            .formatted(
                CppTypes.declarable(result),
                isStatic(method) ? "" : owner + "::",
                types.stream().map(CppNames::of).collect(Collectors.joining(", ")),
                constant ? " const" : "");
    if (!isStatic(method)) {
      declared.addFirst("%s%s &object".formatted(constant ? "const " : "", owner));
    }
    String function =
        (isForSubclasses(method) ? HiddenAccess.CALL : HiddenAccess.CALL_PRIVATE)
            + identifier(method)
            + suffix(method);
    String body =
        "return %s(%s);"
            .formatted(isStatic(method) ? "member" : "(object.*member)", String.join(", ", passed));
    String head =
        "%s%s(%s)".formatted(CppTypes.declarable(result), function, String.join(", ", declared));
    declare(function, head, pointer, body, "&%s::%s".formatted(owner, name));
    return Optional.of(
        signature.call(
            isStatic(method) ? CppCall.Form.FUNCTION : CppCall.Form.HIDDEN, function, values));
  }

  private static boolean isStatic(CXCursor method) {
    return clang_CXXMethod_isStatic(method) != 0;
  }

  /** Tells it from the other methods of its name. */
  private String suffix(CXCursor method) {
    String name = Cursors.name(method);
    List<String> types =
        file.classes().own(CppTypes.owner(method), CXCursor_CXXMethod).stream()
            .filter(each -> each.spelling().equals(name))
            .map(each -> CppNames.of(each.canonicalType()))
            .toList();
    return types.size() > 1 ? "_" + (types.indexOf(CppNames.of(CppTypes.of(method))) + 1) : "";
  }

  private static String identifier(CXCursor member) {
    return CppNames.identifier(
        CppNames.unqualified(CppTypes.owner(member)) + "_" + Cursors.name(member));
  }

  private static boolean isNameable(CXType type) {
    CXType target = CppTypes.target(type);
    return switch (target.kind()) {
      case CXType_Pointer -> isNameable(target);
      case CXType_Record, CXType_Enum ->
          PlainTypes.accessible(target) && !CppNames.of(target).contains("(unnamed");
      default -> !CppTypes.isDependent(target);
    };
  }

  private void declare(
      String function, String head, String parameters, String body, String member) {
    file.stubs()
        .declarations()
        .put(
            function,
            """
            %2$s;
            template <%3$s> struct farkas_%1$s {
              friend %2$s { %4$s }
            };
            template struct farkas_%1$s<%5$s>;
            """
                .formatted(function, head, parameters, body, member));
  }

  /** With {@code --private-access}, a selector sets the hidden members that the unit uses. */
  public List<Step> assignments(CXType type, CppArgument self, String name, Place place) {
    if (!file.options().privateAccess() || place.depth() > 0) {
      return List.of();
    }
    List<CppCall> calls = new ArrayList<>();
    Set<String> wanted = new HashSet<>(place.uses().used());
    for (CXType owner : file.classes().publicHierarchy(type)) {
      for (AstNode field : file.classes().own(owner, CXCursor_FieldDecl)) {
        if (file.classes().isUsers(owner) && isSettable(field) && wanted.remove(field.spelling())) {
          assign(owner, field, self, place.within(name, 0), calls);
        }
      }
    }
    if (calls.isEmpty()) {
      return List.of();
    }
    int selector = signature.selector(place.prefix() + name + HiddenAccess.SELECTOR);
    return calls.stream().map(each -> new Step(selector, List.of(each))).toList();
  }

  /** The class may own what a pointer points to, and would delete a test's variable. */
  private static boolean isSettable(AstNode field) {
    CXType type = field.canonicalType();
    return !CppNames.isPublic(field.cursor())
        && field.spelling().matches("\\w+")
        && clang_Cursor_isBitField(field.cursor()) == 0
        && !CppTypes.isReference(type)
        && type.kind() != CXType_Pointer
        && !CTypeReader.constant(field.type());
  }

  private void assign(
      CXType owner, AstNode field, CppArgument self, Place place, List<CppCall> to) {
    CXType type = field.canonicalType();
    boolean array = type.kind() == CXType_ConstantArray;
    CXType element = array ? clang_getArrayElementType(type) : type;
    // A private enumeration is set from a number.
    boolean number = element.kind() == CXType_Enum && !isNameable(element);
    CXType given = number ? Cursors.underlying(element) : element;
    boolean plain = file.types().read(given).filter(each -> !each.containsPointer()).isPresent();
    boolean library =
        CppTypes.text(given).isPresent()
            || CppTypes.template(given).matches("std::(vector|array|optional)");
    if (!(plain || library) || given.kind() == CXType_ConstantArray || !isNameable(given)) {
      return;
    }
    String ownerName = CppNames.unqualified(owner);
    String member = "%s::%s".formatted(ownerName, field.spelling());
    for (int i = 0; i < (array ? Math.min(MOST_ELEMENTS, clang_getNumElements(type)) : 1); i++) {
      String function =
          HiddenAccess.SET_PRIVATE + CppNames.identifier(member) + (array ? "_" + i : "");
      Optional<CppArgument> value =
          arguments.of(given, field.spelling() + (array ? "_" + i : ""), place);
      if (value.isEmpty()) {
        return;
      }
      String target = array ? "(object.*member)[%d]".formatted(i) : "object.*member";
      declare(
          function,
          "void %s(%s &object, %svalue)"
              .formatted(function, ownerName, CppTypes.declarable(clang_getUnqualifiedType(given))),
          "class Pointer, Pointer member",
          (number ? "%1$s = static_cast<__typeof__(%1$s)>(value);" : "%s = value;")
              .formatted(target),
          "decltype(&%1$s), &%1$s".formatted(member));
      CppCall call = signature.call(CppCall.Form.HIDDEN, function, List.of(self, value.get()));
      signature.procedures().add(call.id());
      to.add(call);
    }
  }
}
