package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Type_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.exec.library.BufferLengths;
import org.farkas.exec.library.LengthNames;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.QueryCache;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Composed;
import org.farkas.source.CppArgument.Length;
import org.farkas.source.CppArgument.Listed;
import org.farkas.source.CppArgument.Value;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Plans the arguments that are an array together with a length or an end that fits it. */
@NullMarked
record BufferPlan(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
  private static final QueryCache<Boolean> SIZED = new QueryCache<>();
  private static final int BYTES = 64;
  private static final int NUMBERS = 16;
  private static final int STRUCTURES = 4;
  private static final int CHARACTERS = 16;
  private static final String BEGIN = "(?i).*(begin|beg|first|start|from|cur|pos|ptr|data|buf).*";
  private static final String END =
      "_*(last|stop|limit)_?|(.*_|p)?end(_?(?i:doc|ptr|pos|buf|data|text|input|str|p)\\w*|_)?|.*End_?";

  private static final Pattern CLASS_PARAMETER = Pattern.compile("type-parameter-0-(\\d+)");
  private static final Pattern PARAMETER =
      Pattern.compile("(const )?type-parameter-\\d+-\\d+( \\*)?");
  private static final CType BYTE = CppArgument.SELECTOR;

  /** How many elements an array of a plain type gets. */
  static int capacity(CType element) {
    if (element instanceof CType.Record || element instanceof CType.Pointer) {
      return STRUCTURES;
    }
    return element.sizeBytes() == 1 ? BYTES : NUMBERS;
  }

  /** The string of C, or else a short one with any characters. */
  CppArgument withNul(CppArgument.Text string, String name) {
    int selector = signature.selector(name + "_with_nul");
    // With char elements, the last one would have to be NUL.
    CType.Pointer bytes = pointer(BYTE, true);
    Listed listed =
        new Listed(
            signature.array(name + "_bytes", bytes, CHARACTERS),
            signature.selector(name + "_size"),
            CHARACTERS,
            string.type(),
            "char",
            true);
    return new Composed(
        selector, string.type(), List.of(string, listed), List.of("$0", "$1"), 0, "");
  }

  private CType.Pointer pointer(CType element, boolean constant) {
    return new CType.Pointer(element, constant, file.types().characters().sizeBytes());
  }

  /** The arguments for two successive parameters, if they look like an array and its extent. */
  Optional<List<CppArgument>> pair(CXCursor function, int index, Place place) {
    List<CXType> types = CppTypes.parameters(CppTypes.of(function));
    CXType one = types.get(index);
    CXType other = types.get(index + 1);
    String first = CppNames.parameterName(function, index);
    String second = CppNames.parameterName(function, index + 1);
    if (one.kind() == CXType_Pointer && other.kind() == CXType_Pointer) {
      return range(function, index, place);
    }
    if (other.kind() == CXType_Pointer) {
      // The length belongs to this pointer only if none follows it.
      boolean followed =
          index + 2 < types.size()
              && LengthNames.isLength(CppNames.parameterName(function, index + 2));
      return pointee(other)
          .filter(element -> !followed && isLength(one, first, element, second))
          .map(element -> withLength(element, CppNames.unqualified(one), second, place).reversed());
    }
    return pointee(one)
        .filter(element -> isLength(other, second, element, first))
        .map(element -> withLength(element, CppNames.unqualified(other), first, place));
  }

  /** The same for a start and an end. */
  Optional<List<CppArgument>> range(CXCursor function, int index, Place place) {
    List<CXType> types = CppTypes.parameters(CppTypes.of(function));
    String first = CppNames.parameterName(function, index);
    String second = CppNames.parameterName(function, index + 1);
    return pointee(types.get(index))
        .filter(_ -> CppNames.of(types.get(index)).equals(CppNames.of(types.get(index + 1))))
        .filter(_ -> first.matches(BEGIN) && second.matches(END))
        .filter(element -> element.kind() != CXType_Void)
        .map(element -> withEnd(element, first, place));
  }

  /** What a pointer points to, if that can be an array of inputs. */
  private Optional<CXType> pointee(CXType pointer) {
    return Optional.of(pointer)
        .filter(it -> it.kind() == CXType_Pointer)
        .map(it -> clang_getPointeeType(it))
        .filter(it -> it.kind() == CXType_Void || isElement(it));
  }

  private boolean isElement(CXType type) {
    return file.types().read(type).filter(it -> !(it instanceof CType.Array)).isPresent();
  }

  private boolean isLength(CXType type, String name, CXType element, String array) {
    if (!(file.types().number(type).orElse(null) instanceof CType.Int it)
        || it.kind() == CType.IntKind.BOOL) {
      return false;
    }
    if (name.matches("argument\\d+")) {
      return !it.signed() && it.sizeBytes() == file.types().characters().sizeBytes();
    }

    boolean bytes = CppNames.unqualified(element).matches("void|unsigned char|std::byte");
    return BufferLengths.belong(array, name, bytes);
  }

  private List<CppArgument> withLength(CXType element, String type, String name, Place place) {
    boolean untyped = element.kind() == CXType_Void;
    CType.Pointer pointer =
        untyped ? pointer(BYTE, CTypeReader.constant(element)) : file.types().pointerTo(element);
    int capacity = capacity(pointer.pointee());
    String own = place.prefix() + name;
    Value array = new Value(signature.array(own, pointer, capacity), CppNames.of(element) + " *");
    Length length = new Length(signature.selector(own + "_size"), capacity, type);
    return orNull(element, own, place, array, length, "static_cast<%s>(0)".formatted(type));
  }

  /**
   * An array and its extent. Code that tests such pointers may also get null.
   *
   * @param none the extent that goes with null; empty if that is null too
   */
  private List<CppArgument> orNull(
      CXType element, String name, Place place, Value array, CppArgument extent, String none) {
    if (!place.uses().tested().contains(CppNames.unqualified(element))) {
      return List.of(array, extent);
    }
    int selector = signature.selector(name + "_null");
    String pointer = "static_cast<%s>(nullptr)".formatted(array.type());
    List<String> extents = List.of("$0", none.isEmpty() ? pointer : none);
    return List.of(
        new Composed(selector, array.type(), List.of(array), List.of("$0", pointer), 0, ""),
        new Composed(selector, "", List.of(extent), extents, 0, ""));
  }

  private List<CppArgument> withEnd(CXType element, String name, Place place) {
    CType.Pointer pointer = file.types().pointerTo(element);
    int capacity = capacity(pointer.pointee());
    String own = place.prefix() + name;
    Value array = new Value(signature.array(own, pointer, capacity), CppNames.of(element) + " *");
    Length length = new Length(signature.selector(own + "_size"), capacity, "int");
    CppArgument end = Composed.of(array.type(), "$0 + $1", List.of(array, length));
    return orNull(element, own, place, array, end, "");
  }

  /**
   * Builds a class that shows its elements through a pointer, with a constructor that takes a
   * pointer and a length, or two pointers. That constructor may be a template.
   */
  Optional<CppCall> view(CXType type, String name, Place place) {
    if (!SIZED.of(
        type,
        () ->
            ForeignClassPlan.members(arguments, type).stream()
                .anyMatch(it -> it.spelling().matches("size|length|end")))) {
      return Optional.empty();
    }
    List<AstNode> members = ForeignClassPlan.members(arguments, type);
    for (AstNode each : members) {
      boolean template = each.kind() == CXCursor_FunctionTemplate;
      // A class of the user's gets its ordinary constructors, but only the first one further in.
      boolean wanted = template || place.depth() > 1 || !file.classes().isUsers(type);
      List<CXType> declared =
          wanted && ForeignClassPlan.isPublicConstructor(each)
              ? CppDeclarations.parameters(each).stream()
                  .map(it -> CppTypes.of(it.cursor()))
                  .toList()
              : List.of();
      if (declared.size() == 2 && isStart(declared.getFirst(), template)) {
        boolean ranged = CppNames.of(declared.getFirst()).equals(CppNames.of(declared.getLast()));
        Optional<CXType> element = element(type, members, declared.getFirst());
        if (element.isPresent() && (ranged || isCount(declared.getLast()))) {
          Place inner = place.within(name + "_new0", 0);
          List<CppArgument> values =
              ranged
                  ? withEnd(element.get(), name + "_data", inner)
                  : withLength(element.get(), "std::size_t", name + "_data", inner);
          String built = CppNames.unqualified(type);
          return Optional.of(
              new CppCall(signature.id(), CppCall.Form.CONSTRUCTOR, built, values, true, ""));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isStart(CXType type, boolean template) {
    return type.kind() == CXType_Pointer
        || (template && PARAMETER.matcher(CppNames.of(type)).matches());
  }

  private boolean isCount(CXType type) {
    return file.types().number(type).orElse(null) instanceof CType.Int it
        ? it.sizeBytes() >= Integer.BYTES
        : CppNames.of(type).contains("size_type");
  }

  /** The type of a view's elements; empty if the class does not look like a view. */
  private Optional<CXType> element(CXType view, List<AstNode> members, CXType start) {
    List<CXType> shown =
        members.stream()
            .filter(it -> it.kind() == CXCursor_CXXMethod && it.spelling().matches("data|begin"))
            .map(it -> CppTypes.result(it.cursor()))
            .toList();

    Stream<CXType> fields =
        members.stream()
            .filter(it -> it.kind() == CXCursor_FieldDecl)
            .map(it -> CppTypes.of(it.cursor()));
    return Stream.of(Stream.of(start), shown.stream(), fields)
        .flatMap(each -> each)
        .filter(each -> !CppNames.of(each).matches(".*-parameter-[1-9].*"))
        .filter(each -> each.kind() == CXType_Pointer)
        .map(each -> substituted(view, clang_getPointeeType(each)))
        .filter(each -> each.kind() == CXType_Void || isElement(each))
        .findFirst();
  }

  /** The members of a library's view are those of its template, and name its parameters. */
  private static CXType substituted(CXType view, CXType type) {
    Matcher parameter = CLASS_PARAMETER.matcher(CppNames.unqualified(type));
    return parameter.matches() && clang_Type_getNumTemplateArguments(view) > 0
        ? CppTypes.argument(view, Integer.parseInt(parameter.group(1)))
        : type;
  }
}
