package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isPureVirtual;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_getSpecializedCursorTemplate;
import static org.bytedeco.llvm.global.clang.clang_getTemplateCursorKind;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.InstanceMembers;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/**
 * Plans the objects of class templates in system headers that no expression builds. As the last
 * resort, an object has its default value.
 */
@NullMarked
record ForeignClassPlan(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
  private static final int INSERTIONS = 2;
  private static final int MOST_ASSIGNMENTS = 16;

  /** Zeros are no valid value of these. */
  private static final Set<String> OPAQUE = Set.of("_IO_FILE", "__va_list_tag");

  /** Whether it is a class of a system header, and no instance of a template. */
  static boolean isReadable(CXType type) {
    return isForeign(type)
        && !CppNames.unqualified(type).matches(".*<.*|" + LibraryValuePlan.CLASSES)
        && clang_Type_getSizeOf(type) > 0;
  }

  static boolean isForeign(CXType type) {
    return type.kind() == CXType_Record
        && Cursors.inSystemHeader(type)
        && PlainTypes.accessible(type)
        && !OPAQUE.contains(CppNames.unqualified(type))
        && !CppNames.unqualified(type).matches(".*\\((lambda|unnamed|anonymous).*");
  }

  /** What a class declares; for an instance of a template, what the template declares. */
  static List<AstNode> members(ArgumentPlan arguments, CXType type) {
    CXCursor declaration = clang_getTypeDeclaration(type);
    List<AstNode> own = arguments.node(declaration).children();
    CXCursor template = clang_getCursorDefinition(clang_getSpecializedCursorTemplate(declaration));
    return clang_isDeclaration(template.kind()) == 0
            || own.stream().anyMatch(each -> clang_isDeclaration(each.kind()) != 0)
        ? own
        : arguments.node(template).children();
  }

  private static boolean isConstructor(AstNode member) {
    return member.kind() == CXCursor_Constructor
        || (member.kind() == CXCursor_FunctionTemplate
            && clang_getTemplateCursorKind(member.cursor()) == CXCursor_Constructor);
  }

  static boolean isPublicConstructor(AstNode member) {
    return isConstructor(member) && isUsable(member);
  }

  private static boolean isUsable(AstNode member) {
    return CppNames.isPublic(member.cursor()) && CppClasses.isAvailable(member);
  }

  /** Empty if tests cannot build the class. */
  Optional<Recipe> recipe(CXType type, int instance, String name, Place place) {
    String template = CppTypes.template(type);
    List<AstNode> members = isForeign(type) ? members(arguments, type) : List.of();
    if (template.isEmpty() || members.isEmpty()) {
      return Optional.empty();
    }
    String own = CppNames.unqualified(type);
    if (own.matches("std::basic_(i|o|io)?(string)?stream<char>")) {
      return Optional.of(stream(own, name, place));
    }
    CXType first = CppTypes.argument(type, 0);
    Place inner = place.within(name, 0);
    Optional<CppArgument> argument =
        switch (template) {
          case "std::atomic" -> arguments.of(first, "value", inner);
          case "std::lock_guard", "std::unique_lock", "std::shared_lock" ->
              arguments.lvalue(first, name + "_mutex", place);
          default -> Optional.empty();
        };
    if (argument.isPresent()) {
      return Optional.of(ObjectPlan.ofCall(own, construction(own, List.of(argument.get()))));
    }
    CppArgument self = new CppArgument.Self(instance);
    return arguments
        .view(type, name, place)
        .filter(_ -> !template.startsWith("std::"))
        .map(call -> ObjectPlan.ofCall(own, call))
        .or(
            () ->
                hasDefault(type, members)
                    ? Optional.of(filled(type, self, inner))
                    : Optional.empty());
  }

  private Recipe stream(String declared, String name, Place place) {
    boolean output = declared.startsWith("std::basic_os");
    String type =
        "std::%sstringstream"
            .formatted(output ? "o" : declared.startsWith("std::basic_is") ? "i" : "");
    List<CppArgument> text =
        output
            ? List.of()
            : List.of(
                new CppArgument.Text(
                    signature.value(place.prefix() + name + "_text", file.types().characters()),
                    "std::string"));
    return ObjectPlan.ofCall(type, construction(type, text));
  }

  private CppCall construction(String type, List<CppArgument> values) {
    return signature.call(CppCall.Form.CONSTRUCTOR, type, values);
  }

  private Recipe filled(CXType type, CppArgument self, Place place) {
    String own = CppNames.unqualified(type);
    Step construction = new Step(-1, List.of(construction(own, List.of())));
    return new Recipe(own, false, construction, filling(type, self, place));
  }

  private static boolean hasDefault(CXType type, List<AstNode> members) {
    List<AstNode> constructors = members.stream().filter(ForeignClassPlan::isConstructor).toList();
    return !CppClasses.isAbstract(type)
        && members.stream().noneMatch(it -> clang_CXXMethod_isPureVirtual(it.cursor()) != 0)
        && members.stream().allMatch(it -> it.kind() != CXCursor_Destructor || isUsable(it))
        && (constructors.isEmpty()
            || constructors.stream()
                .filter(ForeignClassPlan::isUsable)
                .anyMatch(
                    it ->
                        CppDeclarations.parameters(it).stream()
                            .allMatch(CppDeclarations::hasDefault)));
  }

  /** The calls and assignments that give a new object its contents. */
  private List<Step> filling(CXType type, CppArgument self, Place place) {
    String method =
        switch (CppTypes.template(type)) {
          case "std::queue", "std::stack", "std::priority_queue" -> "push";
          case "std::vector", "std::deque", "std::list" -> "push_back";
          case "std::map", "std::unordered_map", "std::set", "std::unordered_set" -> "emplace";
          default -> "";
        };
    if (method.isEmpty()) {
      return assignments(type, self, place);
    }
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < INSERTIONS && signature.hasRoom(); i++) {
      String name = "element" + i;
      signature
          .attempt(() -> arguments.parts(CppTypes.item(type), name, place))
          .map(values -> Stream.concat(Stream.of(self), values.stream()).toList())
          .map(
              values ->
                  new CppCall(
                      signature.id(), CppCall.Form.METHOD, method, values, values.size() > 2, ""))
          .ifPresent(
              call -> {
                signature.procedures().add(call.id());
                steps.add(new Step(signature.selector(place.prefix() + name), List.of(call)));
              });
    }
    return steps;
  }

  /** Sets the numbers of a class that is nothing but an array of them, or its public members. */
  private List<Step> assignments(CXType type, CppArgument self, Place place) {
    List<Step> steps = new ArrayList<>();
    List<AstNode> members = members(arguments, type);
    boolean indexed = members.stream().anyMatch(it -> isChanging(it, "operator[]"));
    boolean pointing = members.stream().anyMatch(it -> isChanging(it, "data"));
    Optional<CXType> number = indexed || pointing ? numberIn(type) : Optional.empty();
    if (number.isPresent()) {
      long count = clang_Type_getSizeOf(type) / clang_Type_getSizeOf(number.get());
      for (int i = 0; i < Math.min(count, MOST_ASSIGNMENTS); i++) {
        assign(self, (indexed ? "[" : "data()[") + i + "]", number.get(), place, steps);
      }
    } else if (!CppTypes.template(type).startsWith("std::") && clang_Type_getSizeOf(type) > 0) {
      InstanceMembers.of(arguments.node(clang_getTypeDeclaration(type))).stream()
          .filter(it -> it.kind() == CXCursor_FieldDecl)
          .filter(it -> CppNames.isPublic(it.cursor()) && it.spelling().matches("[A-Za-z]\\w*"))
          .filter(it -> !CTypeReader.constant(it.type()))
          .filter(it -> it.canonicalTypeKind() != CXType_Pointer)
          .filter(it -> !CppTypes.isReference(it.canonicalType()))
          .filter(it -> place.uses().used().contains(it.spelling()))
          .limit(MOST_ASSIGNMENTS)
          .forEach(it -> assign(self, it.spelling(), it.canonicalType(), place, steps));
    }
    return steps;
  }

  private static boolean isChanging(AstNode member, String name) {
    return member.kind() == CXCursor_CXXMethod
        && member.spelling().equals(name)
        && isUsable(member)
        && !CppClasses.isConst(member);
  }

  /** The type argument of which the object is a plain array, as far as its name and size show. */
  private Optional<CXType> numberIn(CXType type) {
    long size = clang_Type_getSizeOf(type);
    List<Long> extents =
        Pattern.compile("[<,] ?(\\d{1,9})\\b")
            .matcher(CppNames.unqualified(type))
            .results()
            .map(each -> Long.valueOf(each.group(1)))
            .toList();
    long product = extents.stream().filter(it -> it > 0).reduce(1L, (one, other) -> one * other);
    return CppTypes.arguments(type).stream()
        .filter(each -> each.kind() != CXType_Invalid && file.types().number(each).isPresent())
        .filter(each -> size == product * clang_Type_getSizeOf(each))
        .findFirst();
  }

  private void assign(CppArgument self, String member, CXType type, Place place, List<Step> to) {
    if (signature.hasRoom()) {
      arguments
          .of(type, CppNames.identifier(member), place)
          .map(value -> signature.call(CppCall.Form.ASSIGNMENT, member, List.of(self, value)))
          .ifPresent(call -> to.add(new Step(-1, List.of(call))));
    }
  }
}
