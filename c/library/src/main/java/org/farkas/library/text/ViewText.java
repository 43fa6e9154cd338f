package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.views.Form;
import org.farkas.library.views.ViewPart;
import org.farkas.library.views.ViewPart.Source;
import org.farkas.library.views.Views;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Writes the views of a library as functions, and the calls that show a value. */
@NullMarked
final class ViewText {
  /** A longer list of constants costs more lines than its names are worth. */
  private static final int MAX_NAMES = 48;

  private final LibraryApi api;
  private final Views views;
  private final Pieces pieces;
  private final boolean isCpp;
  private final String free;

  /** The last name is that of the function which frees a block of the library. */
  ViewText(LibraryApi api, Views views, Pieces pieces, String free) {
    this.api = api;
    this.views = views;
    this.pieces = pieces;
    this.isCpp = api.cpp().isPresent();
    this.free = free;
  }

  /** The call that shows an expression, without a semicolon. */
  String show(Form form, String value) {
    return switch (form.kind()) {
      case NUMBER -> number(form, value);
      case REAL -> "show_real(%s)".formatted(value);
      case TEXT -> "show_text(%s)".formatted(value);
      case CHARS ->
          "show_%s(%2$s, sizeof %2$s)".formatted(form.isSigned() ? "chars" : "buffer", value);
      case ITEM -> "show_item(%s)".formatted(value);
      case OBJECT, INLINE ->
          object(
              form.view(),
              value,
              form.byValue(),
              form.type() instanceof CType.Pointer it && it.pointeeConst());
      case BYTES, RANGE, PRESENCE -> "show_set(%s)".formatted(value);
    };
  }

  private String number(Form form, String value) {
    if (form.type().isBool()) {
      return "show_bool(%s)".formatted(value);
    } else if (form.type().isChar()) {
      return "show_char(%s)".formatted(value);
    }
    boolean isEnumeration = form.type() instanceof CType.Enumeration;
    String type = isEnumeration ? api.declare(form.type(), "") : "long";
    if (form.names().isEmpty() || form.names().size() > MAX_NAMES || !type.matches("[\\w :]+")) {
      return "show_int(%s)"
          .formatted(isCpp && isEnumeration ? "(long long)(" + value + ")" : value);
    }
    List<String> arguments = new ArrayList<>(List.of(type, "value"));
    form.names().forEach(it -> arguments.add(it.name()));
    String name =
        pieces.named(
            form.names(),
            "show_" + (isEnumeration ? Identifiers.ofObject(type) : "status"),
            it ->
                pieces.function(
                    it, type + " value", List.of(RowSheet.wrapped("SHOW_NAME(", arguments, ");"))));
    return name + "(" + value + ")";
  }

  /**
   * The call that shows an object.
   *
   * @param isObject whether the expression is the object, and no pointer to it
   */
  String object(int index, String value, boolean isObject, boolean isConstant) {
    if (!views.showsContents(index)) {
      return isObject ? "(void)(%s)".formatted(value) : "show_set(%s)".formatted(value);
    }
    String text = views.standardText(index);
    if (!text.isEmpty() && isObject && text.indexOf("$0") == text.lastIndexOf("$0")) {
      return standard(index, value);
    }
    String name = function(index);
    if (isCpp) {
      return isObject
          ? "%s(%s)".formatted(name, value)
          : "show_pointer(%s, %s)".formatted(name, value);
    }
    Views.View view = views.get(index);
    String cast =
        isConstant && !isConstant(view) ? "(%s)".formatted(api.declare(view.type(), "*")) : "";
    return "%s(%s)".formatted(name, view.byValue() ? value : cast + (isObject ? "&" : "") + value);
  }

  private String standard(int index, String value) {
    String text = views.standardText(index);
    if (text.startsWith("farkas_text(")) {
      return "show_value(%s)".formatted(value);
    }
    boolean isView = views.get(index).type().spelling().equals("std::string_view");
    String operand =
        text.equals("$0") || value.matches("[\\w.>-]+(\\([\\w, ]*\\))?")
            ? value
            : "(" + value + ")";
    return "show_text(%s)".formatted((isView ? "std::string($0)" : text).replace("$0", operand));
  }

  private boolean isConstant(Views.View view) {
    return view.parts().stream()
        .flatMap(ViewPart::singles)
        .filter(it -> it.kind() == ViewPart.Kind.GETTER)
        .allMatch(
            it ->
                api.operations()
                    .get(it.operation())
                    .part(it.inputs().indexOf(new ViewPart.Input(Source.SUBJECT, 0)))
                    .isConstant());
  }

  private String function(int index) {
    Views.View view = views.get(index);
    String type = isCpp ? view.type().spelling() : api.declare(view.type(), "");
    String variant = view.variant().isEmpty() ? "" : "_" + view.variant().replaceFirst(".*\\.", "");
    String parameter =
        isCpp
            ? "const %s &it".formatted(CppSupport.declarable(type))
            : view.byValue()
                ? api.declare(view.type(), "it")
                : (isConstant(view) && api.declare(view.type(), "*").startsWith(type)
                        ? "const "
                        : "")
                    + api.declare(view.type(), "*it");
    return pieces.named(
        index,
        "show_"
            + (RowHelpers.defines("show_" + Identifiers.ofObject(type))
                ? Identifiers.ofType(type)
                : Identifiers.ofObject(type))
            + variant,
        name -> pieces.function(name, parameter, statements(index)));
  }

  private List<String> statements(int index) {
    Views.View view = views.get(index);
    if (!views.standardText(index).isEmpty()) {
      return List.of(standard(index, "it") + ";");
    }
    List<String> all = new ArrayList<>();
    ViewPart first = view.parts().getFirst();
    if (view.parts().size() == 1
        && first.isSingle()
        && first.form().kind().compareTo(Form.Kind.REAL) > 0) {
      all.addAll(
          isCpp || view.byValue() ? List.of() : List.of("if (!it) { show_set(it); return; }"));
      all.addAll(single(view, first, ""));
      return all;
    } else if (!isCpp && view.parts().stream().anyMatch(ViewText::loops)) {
      all.add("long i;");
    }
    all.add(isCpp || view.byValue() ? "show_word(\"{\");" : "if (!show_open(it)) return;");
    view.parts().forEach(it -> all.addAll(part(view, it, true)));
    all.add("show_close();");
    return all;
  }

  private static boolean loops(ViewPart part) {
    return !part.isSingle()
        && (part.kind().compareTo(ViewPart.Kind.IF) < 0
            || part.parts().stream().anyMatch(ViewText::loops));
  }

  private List<String> part(Views.View view, ViewPart part, boolean withLabel) {
    if (part.isSingle()) {
      return single(view, part, withLabel && !part.label().isEmpty() ? "SHOW_AS" : "");
    }
    List<ViewPart> inner = part.parts().subList(part.headSize(), part.parts().size());
    String first = expression(view, part.parts().getFirst());
    List<String> body = new ArrayList<>();
    for (ViewPart each : inner) {
      if (each.isKey()) {
        body.add("const char *key = %s;".formatted(expression(view, each)));
        body.add(
            "if (!key) %s;"
                .formatted(part.kind() == ViewPart.Kind.UNTIL_NULL ? "break" : "continue"));
        body.add("show_text(key);");
      } else {
        body.addAll(
            part.kind() == ViewPart.Kind.SPARSE
                ? single(view, each, "SHOW_AT")
                : part(view, each, inner.size() > 1 || !loops(part)));
      }
    }
    String loop = "for (%si = 0; %%s; i++%%s)".formatted(isCpp ? "long " : "");
    String comma = ", row_put(',')";
    return Pieces.block(
        switch (part.kind()) {
          case COUNTED ->
              loop.formatted(
                  "i < " + (part.parts().getFirst().form().isSigned() ? "" : "(long)") + first,
                  comma);
          case FIXED -> loop.formatted("i < " + part.count(), comma);
          case SPARSE -> loop.formatted("i < " + part.count(), "");
          case UNTIL_NULL -> loop.formatted(inner.getFirst().isKey() ? "" : first, comma);
          case EQUALS ->
              part.label().isEmpty()
                  ? "if (!%s)".formatted(first)
                  : "if (%s == %s)".formatted(first, part.label());
          default -> "if (%s)".formatted(first);
        },
        body);
  }

  /** The macro puts the label before the value; it may be empty. */
  private List<String> single(Views.View view, ViewPart part, String macro) {
    Form form = part.form();
    String value = expression(view, part);
    List<String> before = new ArrayList<>();
    if (part.takes(Source.FRESH)) {
      before.addAll(List.of("std::ostringstream out;", value + ";"));
    } else if (part.takes(Source.OUTPUT)) {
      before.add(api.declare(form.type(), "out") + (form.type().isScalar() ? " = 0;" : " = {0};"));
      before.add(value + ";");
    } else if (form.release() != Form.NONE && part.kind() == ViewPart.Kind.GETTER) {
      before.add(api.declare(form.type(), "out") + " = " + value + ";");
    }
    String shown = before.isEmpty() ? value : "out";
    String call =
        form.other()
            .map(it -> member(view, it))
            .map(
                it ->
                    "show_bytes(%s, %s)"
                        .formatted(shown, form.kind() == Form.Kind.RANGE ? it + " - " + shown : it))
            .orElseGet(() -> show(form, shown));
    List<String> all = new ArrayList<>(before);
    all.add(macro.isEmpty() ? call + ";" : "%s(\"%s\", %s);".formatted(macro, part.label(), call));
    if (form.release() != Form.NONE) {
      ApiOperation release = api.operations().get(form.release());
      all.add(
          release.purpose() == ApiOperation.Purpose.FREE
              ? "%s(%s);".formatted(free, shown)
              : "if (%2$s) %1$s(%2$s);".formatted(release.name(), shown));
    }
    if (before.isEmpty()) {
      return all;
    }
    String joined = "{ " + String.join(" ", all) + " }";
    return joined.length() < RowSheet.WIDTH + 20
        ? List.of(joined)
        : Stream.of(Stream.of("{"), all.stream().map("    "::concat), Stream.of("}"))
            .flatMap(it -> it)
            .toList();
  }

  private String member(Views.View view, CType.Field member) {
    return (isCpp || view.byValue() ? "it." : "it->") + member.name();
  }

  private String expression(Views.View view, ViewPart part) {
    if (part.kind() != ViewPart.Kind.GETTER) {
      return part.member().map(it -> member(view, it)).orElse("")
          + (part.kind() == ViewPart.Kind.MEMBER ? "" : part.label().isEmpty() ? "[i]" : "[0]");
    }
    ApiOperation getter = api.operations().get(part.operation());
    List<String> arguments =
        IntStream.range(0, part.inputs().size())
            .mapToObj(i -> argument(view, getter, i, part.inputs().get(i)))
            .toList();
    return getter
        .cpp()
        .map(it -> it.form().text(arguments.stream().map(CallForm.Operand::new).toList()))
        .orElseGet(() -> getter.name() + "(" + String.join(", ", arguments) + ")");
  }

  private String argument(
      Views.View view, ApiOperation getter, int position, ViewPart.Input input) {
    ApiParameter parameter = getter.part(position);
    boolean isExact = getter.cpp().filter(CppInterface.Call::overloaded).isPresent();
    String type = parameter.cpp().map(CppInterface.Value::spelling).orElse("");
    return switch (input.kind()) {
      case SUBJECT -> {
        String object =
            isCpp && parameter.type() != view.poolType()
                ? CppLiterals.cast("const " + type + " &", "it")
                : "it";
        yield parameter.passes(CppInterface.Passing.POINTER) ? "&" + object : object;
      }
      case INDEX -> isExact ? CppLiterals.cast(type, "i") : "i";
      case INDEXED_ITEM -> "farkas_item(i)";
      case KEY -> isExact && parameter.isLiteral() ? type + "(key)" : "key";
      case CONSTANT -> {
        String number = NamedSteps.number(input.value(), parameter);
        yield parameter.role() == ApiParameter.Role.LENGTH
            ? "sizeof out"
            : isCpp ? CppLiterals.number(number, parameter.declared(), isExact) : number;
      }
      case OUTPUT -> parameter.role() == ApiParameter.Role.DATA ? "out" : "&out";
      case FRESH -> "out";
    };
  }
}
