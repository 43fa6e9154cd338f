package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXTemplateArgumentKind_Integral;
import static org.bytedeco.llvm.global.clang.CXTemplateArgumentKind_Type;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getTemplateArgumentKind;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getTemplateArgumentType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getSpecializedCursorTemplate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.Cursors;
import org.jspecify.annotations.NullMarked;

/** Spells the template arguments of an instance of a function template. */
@NullMarked
public final class TemplateArguments {
  private TemplateArguments() {}

  /** Whether a function is an instance or a specialisation of a function template. */
  public static boolean areTakenBy(CXCursor function) {
    return clang_Cursor_getNumArguments(function) >= 0
        && clang_getSpecializedCursorTemplate(function).kind() == CXCursor_FunctionTemplate;
  }

  /**
   * What follows the name in a call, such as {@code <int, 4>}. The list ends before an argument
   * that tests cannot spell or that is better deduced, so it may be empty.
   */
  public static String of(CXCursor function) {
    if (!areTakenBy(function)
        || function.kind() == CXCursor_Constructor
        || Cursors.name(function).matches("operator\\b.*")) {
      return "";
    }
    CXCursor free = asFree(function);
    List<String> spelled = new ArrayList<>();
    for (int i = 0; i < clang_Cursor_getNumTemplateArguments(free); i++) {
      Optional<String> next = argument(free, i);
      if (next.isEmpty()) {
        break;
      }
      spelled.add(next.get());
    }
    return spelled.isEmpty() ? "" : "<" + String.join(", ", spelled) + ">";
  }

  /** The types among the template arguments of a function, without those of packs. */
  static List<CXType> types(CXCursor function) {
    CXCursor free = asFree(function);
    return IntStream.range(0, areTakenBy(function) ? clang_Cursor_getNumTemplateArguments(free) : 0)
        .mapToObj(i -> clang_getCanonicalType(clang_Cursor_getTemplateArgumentType(free, i)))
        .toList();
  }

  /**
   * libclang gives the arguments of a method only if its cursor has the kind of a free function.
   */
  private static CXCursor asFree(CXCursor function) {
    CXCursor free = new CXCursor().put(function);
    free.kind(CXCursor_FunctionDecl);
    return free;
  }

  private static Optional<String> argument(CXCursor function, int index) {
    int kind = clang_Cursor_getTemplateArgumentKind(function, index);
    if (kind == CXTemplateArgumentKind_Type) {
      // After the first place, void is the result of an enable_if.
      return Optional.of(clang_Cursor_getTemplateArgumentType(function, index))
          .map(each -> clang_getCanonicalType(each))
          .filter(each -> !CppTypes.isReference(each) && CppTypes.isSpellable(each))
          .filter(each -> index == 0 || each.kind() != CXType_Void)
          .map(CppNames::of);
    }
    List<String> printed = kind == CXTemplateArgumentKind_Integral ? printed(function) : List.of();
    return printed.size() == clang_Cursor_getNumTemplateArguments(function)
        ? Optional.of(printed.get(index))
        : Optional.empty();
  }

  /** Only clang's printer tells whether a number is an enumerator or a truth value. */
  private static List<String> printed(CXCursor function) {
    String head = Cursors.head(function);
    Matcher name =
        Pattern.compile("\\b" + Pattern.quote(Cursors.name(function)) + "<").matcher(head);
    List<String> arguments = new ArrayList<>();
    int start = name.find() ? name.end() : head.length();
    int depth = 0;
    for (int i = start; i < head.length() && depth >= 0; i++) {
      char next = head.charAt(i);
      depth += next == '<' || next == '(' ? 1 : next == '>' || next == ')' ? -1 : 0;
      if (depth < 0 || (depth == 0 && next == ',')) {
        arguments.add(head.substring(start, i).strip().replace("(anonymous namespace)::", ""));
        start = i + 1;
      }
    }
    return arguments;
  }
}
