package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumConstantDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_Int128;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_LongDouble;
import static org.bytedeco.llvm.global.clang.CXType_MemberPointer;
import static org.bytedeco.llvm.global.clang.CXType_NullPtr;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_UInt128;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_Type_getClassType;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getNumElements;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.EigenTypes;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Composed;
import org.farkas.source.CppArgument.Value;
import org.jspecify.annotations.NullMarked;

/** Plans the values that one expression builds, other than strings and containers. */
@NullMarked
record LibraryValuePlan(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
  /** The classes here that are no instances of templates. */
  static final String CLASSES =
      "std::(monostate|type_index|error_(code|condition))|boost::system::error_code";

  private static final int ARRAY_START = 32;
  private static final int MOST_ALTERNATIVES = 16;
  private static final int MOST_MEMBERS = 4;
  private static final int LEAST_ROWS = 4;
  private static final Pattern BITSET = Pattern.compile("std::bitset<(\\d{1,9}).*");
  static final CType INT = CType.Int.INT;
  private static final CType DOUBLE = new CType.Floating("double", 64, 8, 8);
  static final CType BITS = new CType.Int("unsigned long long", 64, false, CType.IntKind.OTHER, 8);

  /** The argument for a parameter whose reference or pointer is no variable of its own type. */
  Optional<CppArgument> direct(CXType type, String name, Place place) {
    CXType target = CppTypes.target(type);
    if (CppTypes.template(target).equals("std::initializer_list") && CppTypes.isReference(type)) {
      return arguments.of(target, name, place); // a copy in a variable would lose the elements
    }
    if (EigenTypes.isBase(target) && type.kind() == CXType_LValueReference) {
      return arguments
          .lvalue(CppTypes.argument(target, 0), name, place)
          .map(it -> only(target, "$0", List.of(it), name, place));
    }
    if (target.kind() == CXType_FunctionProto && CppTypes.isReference(type)) {
      CppArgument callback =
          new CppArgument.Callback(
              -1, "__typeof__(%s) *".formatted(CppNames.of(target)), file.stubs().callback(target));
      return Optional.of(
          arguments.composed(
              "",
              place.prefix() + name,
              List.of(callback),
              List.of("*$0"),
              "a callback that is not a stub"));
    }
    return target.kind() == CXType_ConstantArray ? rows(type, name, place) : Optional.empty();
  }

  /** A pointer to arrays of plain elements, or a reference to an array of them. */
  private Optional<CppArgument> rows(CXType type, String name, Place place) {
    CXType array = CppTypes.target(type);
    String own = place.prefix() + name;
    long length = clang_getNumElements(array);
    if (file.types().read(array).isEmpty() || length > ArgumentPlan.MOST_FIXED_ELEMENTS) {
      return Optional.empty();
    }
    if (type.kind() == CXType_LValueReference) {
      CType.Pointer rows = file.types().pointerTo(clang_getArrayElementType(array));
      return Optional.of(length)
          .filter(count -> count > 1)
          .map(
              _ ->
                  new CppArgument.Reference(
                      signature.array(own, rows, (int) length), CppNames.of(array)));
    }
    int count = (int) Math.max(LEAST_ROWS, length);
    Value value =
        new Value(signature.array(own, file.types().pointerTo(array), count), CppNames.of(type));
    String beyond = "a null pointer, or an array with more than %d rows".formatted(count);
    return Optional.of(
        arguments.composed(value.type(), own + "_rows", List.of(value), List.of("$0"), beyond));
  }

  /** Empty for a type that has no such expression. */
  Optional<CppArgument> of(CXType type, String name, Place place) {
    String own = CppNames.unqualified(type);
    return switch (type.kind()) {
      case CXType_NullPtr -> Optional.of(Composed.of(own, "nullptr", List.of()));
      case CXType_LongDouble -> Optional.of(converted(type, "double", DOUBLE, name, place));
      case CXType_Int128, CXType_UInt128 ->
          Optional.of(converted(type, "unsigned long long", BITS, name, place));
      case CXType_Enum ->
          file.types()
              .number(Cursors.underlying(type))
              .filter(_ -> PlainTypes.accessible(type) && !own.contains("("))
              .map(_ -> enumerators(type, name, place));
      case CXType_MemberPointer -> Optional.of(memberPointer(type, name, place));
      case CXType_Record -> ofClass(type, name, place);
      default -> Optional.empty();
    };
  }

  private Optional<CppArgument> ofClass(CXType type, String name, Place place) {
    String own = CppNames.unqualified(type);
    String template = CppTypes.template(type);
    CXType first = CppTypes.argument(type, 0);
    return switch (template.isEmpty() ? own : template) {
      case "std::tuple", "std::complex", "std::chrono::time_point" ->
          constructed(type, name, place);
      case "std::variant", "boost::variant" -> variant(type, name, place);
      case "std::monostate" -> Optional.of(Composed.of(own, own + "{}", List.of()));
      case "std::bitset" -> Optional.of(bitset(type, name, place));
      case "std::weak_ptr" ->
          arguments
              .held(first, "std::shared_ptr<%s>".formatted(CppNames.of(first)), name, place)
              .map(it -> wrapping(type, it, name, place));
      case "boost::shared_ptr" ->
          arguments
              .held(first, own, name, place)
              .map(it -> only(type, "$0", List.of(it), name, place));
      case "std::error_code", "std::error_condition", "boost::system::error_code" -> {
        String form = CppTypes.errorCode(type, "$0");
        List<CppArgument> parts = List.of(number("int", INT, name, place));
        yield Optional.of(some(type, parts, List.of(own + "()", form), name, place));
      }
      case "std::type_index" -> {
        List<String> forms =
            Stream.of("int", "double", "bool", "void")
                .map("std::type_index(typeid(%s))"::formatted)
                .toList();
        yield Optional.of(some(type, List.of(), forms, name, place));
      }
      default -> {
        if (template.endsWith("::optional") && ForeignClassPlan.isForeign(type)) {
          yield arguments
              .parts(List.of(first), name, place)
              .map(parts -> some(type, parts, List.of(own + "()", own + "($=0)"), name, place));
        }
        if (template.equals("std::reference_wrapper") || EigenTypes.isReference(type)) {
          yield arguments.lvalue(first, name, place).map(it -> wrapping(type, it, name, place));
        }
        yield EigenTypes.forms(type)
            .flatMap(
                forms ->
                    arguments
                        .parts(Collections.nCopies(forms.coefficients(), first), name, place)
                        .map(parts -> some(type, parts, forms.texts(), name, place)));
      }
    };
  }

  /** A {@code std::array} of numbers that is too long for all of them to be inputs. */
  Optional<CppArgument> longArray(CXType type, String name, Place place) {
    CXType element = CppTypes.argument(type, 0);
    String form =
        "%s{{%s}}".formatted(CppNames.unqualified(type), Composed.placeholders(0, ARRAY_START));
    return file.types()
        .read(element)
        .flatMap(_ -> arguments.parts(Collections.nCopies(ARRAY_START, element), name, place))
        .map(parts -> only(type, form, parts, name, place));
  }

  /** A type whose values are exactly those that a constructor gets from its components. */
  private Optional<CppArgument> constructed(CXType type, String name, Place place) {
    List<CXType> types = CppTypes.components(type);
    String own = CppNames.unqualified(type);
    String form = "%s(%s)".formatted(own, Composed.placeholders(0, types.size()));
    return arguments.parts(types, name, place).map(parts -> Composed.of(own, form, parts));
  }

  private Optional<CppArgument> variant(CXType type, String name, Place place) {
    String own = CppNames.unqualified(type);
    List<CXType> all = CppTypes.arguments(type);
    List<String> names = all.stream().map(CppNames::of).toList();
    List<CppArgument> parts = new ArrayList<>();
    List<String> forms = new ArrayList<>();
    for (int i = 0; i < Math.min(all.size(), MOST_ALTERNATIVES); i++) {
      Optional<CppArgument> part = arguments.of(all.get(i), name + "_" + i, place.ofElement());
      if (part.isPresent()) {
        boolean unique = Collections.frequency(names, names.get(i)) == 1;
        String index = unique ? "" : "std::in_place_index<%d>, ".formatted(i);
        forms.add("%s(%s$=%d)".formatted(own, index, parts.size()));
        parts.add(part.get());
      }
    }
    // Only a variant of numbers always has a value.
    boolean complete =
        parts.size() == all.size()
            && all.stream().allMatch(it -> file.types().number(it).isPresent());
    String beyond = complete ? "" : "a std::variant without a value, or with another alternative";
    return Optional.of(forms)
        .filter(it -> !it.isEmpty())
        .map(_ -> arguments.composed(own, place.prefix() + name + "_index", parts, forms, beyond));
  }

  private CppArgument bitset(CXType type, String name, Place place) {
    String own = CppNames.unqualified(type);
    Matcher bits = BITSET.matcher(own);
    List<CppArgument> parts = List.of(number("unsigned long long", BITS, name, place));
    return bits.matches() && Integer.parseInt(bits.group(1)) <= Long.SIZE
        ? Composed.of(own, own + "($0)", parts)
        : only(type, own + "($0)", parts, name, place);
  }

  private CppArgument enumerators(CXType type, String name, Place place) {
    String own = CppNames.unqualified(type);
    List<String> forms =
        arguments.node(clang_getTypeDeclaration(type)).children().stream()
            .filter(each -> each.kind() == CXCursor_EnumConstantDecl)
            .limit(MOST_ALTERNATIVES)
            .map(each -> own + "::" + each.spelling())
            .toList();
    return some(type, List.of(), forms.isEmpty() ? List.of(own + "()") : forms, name, place);
  }

  /** Null is offered only if no public member has the type. */
  private CppArgument memberPointer(CXType type, String name, Place place) {
    CXType owner = clang_getCanonicalType(clang_Type_getClassType(type));
    String wanted = CppNames.of(clang_getPointeeType(type));
    List<String> forms =
        Stream.concat(
                file.classes().own(owner, CXCursor_FieldDecl).stream()
                    .filter(it -> clang_Cursor_isBitField(it.cursor()) == 0),
                file.classes().own(owner, CXCursor_CXXMethod).stream()
                    .filter(it -> clang_CXXMethod_isStatic(it.cursor()) == 0)
                    .filter(
                        it ->
                            file.classes().own(owner, CXCursor_CXXMethod).stream()
                                    .filter(other -> other.spelling().equals(it.spelling()))
                                    .count()
                                == 1))
            .filter(it -> CppNames.isPublic(it.cursor()) && CppClasses.isAvailable(it))
            .filter(it -> CppNames.of(it.type()).equals(wanted))
            .limit(MOST_MEMBERS)
            .map(it -> "&%s::%s".formatted(CppNames.unqualified(owner), it.spelling()))
            .toList();
    String none = "static_cast<%s>(nullptr)".formatted(CppNames.unqualified(type));
    return some(type, List.of(), forms.isEmpty() ? List.of(none) : forms, name, place);
  }

  private CppArgument converted(
      CXType type, String spelling, CType narrower, String name, Place place) {
    String form = "static_cast<%s>($0)".formatted(CppNames.unqualified(type));
    return only(type, form, List.of(number(spelling, narrower, name, place)), name, place);
  }

  private CppArgument number(String spelling, CType type, String name, Place place) {
    return new Value(signature.value(place.prefix() + name + "_value", type), spelling);
  }

  private CppArgument wrapping(CXType type, CppArgument part, String name, Place place) {
    return only(type, CppNames.unqualified(type) + "($0)", List.of(part), name, place);
  }

  private CppArgument only(
      CXType type, String form, List<CppArgument> parts, String name, Place place) {
    return some(type, parts, List.of(form), name, place);
  }

  /** Forms that build only some values of a type. */
  private CppArgument some(
      CXType type, List<CppArgument> parts, List<String> forms, String name, Place place) {
    String own = CppNames.unqualified(type);
    return arguments.composed(
        own, place.prefix() + name + "_form", parts, forms, "another value of type " + own);
  }
}
