package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.TemplateArguments;
import org.farkas.source.CppArgument;
import org.jspecify.annotations.NullMarked;

/**
 * Plans the arguments that a method gets from its own container, as in {@code
 * list.erase(list.begin())}. Their types need no name.
 *
 * @param container the class of the object that has the elements
 * @param object stands for that object
 */
@NullMarked
record PositionPlan(CppFile file, ArgumentPlan arguments, CXType container, CppArgument object) {
  private static final Pattern ITERATOR = Pattern.compile(".*\\b(const_)?(reverse_)?iterator\\b.*");

  /**
   * Empty unless a parameter is an iterator of the container, or a private type that it returns.
   */
  Optional<CppArgument> of(CXCursor function, int index, String prefix) {
    List<CXType> types = CppTypes.parameters(function);
    CXType parameter = types.get(index);
    CXType type = CppTypes.referred(parameter);
    if (parameter.kind() == CXType_LValueReference && !CTypeReader.constant(type)) {
      return Optional.empty();
    }
    if (type.kind() != CXType_Record
        && type.kind() != CXType_Pointer
        && type.kind() != CXType_Enum) {
      return Optional.empty();
    }
    String name = CppNames.unqualified(type);
    List<AstNode> sources =
        file.classes().publicMethods(container).stream()
            .filter(each -> clang_Cursor_getNumArguments(each.cursor()) == 0)
            .filter(each -> CppNames.unqualified(CppTypes.result(each.cursor())).equals(name))
            .toList();
    List<String> forms = new ArrayList<>();
    if (!sources.isEmpty() && isIterator(function, index, type)) {
      boolean follows = index > 0 && has(types.get(index - 1), name);
      boolean leads = index + 1 < types.size() && has(types.get(index + 1), name);
      // The end is no element, and does not start a range.
      boolean removes = Cursors.name(function).matches("(erase|remove).*");
      first(sources, "c?r?end").filter(_ -> follows || !(leads || removes)).ifPresent(forms::add);
      first(sources, "c?r?begin").ifPresent(forms::add);
    }
    if (forms.isEmpty() && type.kind() != CXType_Pointer && !CppTypes.isSpellable(type)) {
      first(sources, "\\w+").ifPresent(forms::add);
    }
    return Optional.of(forms)
        .filter(each -> !each.isEmpty())
        .map(
            _ ->
                arguments.composed(
                    "",
                    prefix + CppNames.parameterName(function, index) + "_position",
                    List.of(object),
                    forms,
                    CppArgument.OTHER_POSITION));
  }

  /** All arguments of a call that prepares the object; empty unless it gives one of them. */
  Optional<List<CppArgument>> all(CXCursor method, ArgumentPlan.Place place) {
    List<CXType> types = CppTypes.parameters(method);
    List<Optional<CppArgument>> positions =
        IntStream.range(0, types.size()).mapToObj(i -> of(method, i, place.prefix())).toList();
    if (positions.stream().allMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    List<CppArgument> values = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      CXType type = types.get(i);
      String name = CppNames.parameterName(method, i);
      positions.get(i).or(() -> arguments.of(type, name, place)).ifPresent(values::add);
    }
    return Optional.of(values).filter(_ -> values.size() == types.size());
  }

  private static boolean has(CXType parameter, String type) {
    return CppNames.unqualified(CppTypes.referred(parameter)).equals(type);
  }

  /** Only its declaration tells an iterator from another pointer. A template takes any range. */
  private boolean isIterator(CXCursor function, int index, CXType type) {
    String declared =
        clang_getTypeSpelling(clang_getCursorType(clang_Cursor_getArgument(function, index)))
            .getString();
    return ITERATOR.matcher(declared).matches()
        || (type.kind() == CXType_Record
            && (!CppTypes.isSpellable(type)
                || (!TemplateArguments.areTakenBy(function) && looksLikeIterator(type))));
  }

  /** The {@code end()} of an interval returns an ordinary value. */
  private boolean looksLikeIterator(CXType type) {
    return CppNames.unqualified(type).matches("(?i).*iterator.*")
        || file.classes().publicMethods(type).stream()
            .filter(each -> clang_Cursor_getNumArguments(each.cursor()) == 0)
            .anyMatch(each -> each.spelling().matches("operator(\\*|->)"));
  }

  /** The call of a method with such a name; one that needs no cast is preferred. */
  private Optional<String> first(List<AstNode> methods, String names) {
    return methods.stream()
        .filter(each -> each.spelling().matches(names))
        .map(each -> "%s.%s()".formatted(receiver(each), each.spelling()))
        .min(Comparator.comparingInt(String::length));
  }

  private String receiver(AstNode method) {
    return CppClasses.isConst(method) && file.declarations().overloaded(method.cursor())
        ? "static_cast<const %s &>($0)".formatted(CppNames.unqualified(container))
        : "$0";
  }
}
