package org.farkas.certificate.legacy;

import static org.farkas.certificate.legacy.EntryExpressions.parameter;
import static org.farkas.certificate.legacy.EntryExpressions.pointer;
import static org.farkas.certificate.legacy.EntryExpressions.slot;
import static org.farkas.certificate.legacy.EntryExpressions.text;
import static org.farkas.certificate.legacy.EntryVariables.holder;
import static org.farkas.certificate.legacy.EntryVariables.pointerTo;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.ContentHash;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.CallHistory;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the definition of a {@link CppEntry}. It builds and destroys objects in the same order as
 * an emitted test does.
 */
@NullMarked
final class EntryText {

  /** The value of a selector that stands for all that the entry cannot build. */
  public static final int BEYOND = 201;

  private final FunctionInfo function;
  private final CppEntry entry;

  private final CType.Record outcome;
  private final EntryLines lines;

  /** The current elements of rows; the loops of a history declare them. */
  private final Set<String> elements = new HashSet<>();

  private EntryText(FunctionInfo function, CppEntry entry, SharedFunctions shared) {
    this.lines = new EntryLines(function, entry, shared);

    this.function = function;
    this.entry = entry;
    this.outcome = (CType.Record) function.type().result();
  }

  /** The entry, after the shared functions that no earlier entry has defined. */
  public static String of(FunctionInfo function, CppEntry entry, SharedFunctions shared) {
    return new EntryText(function, entry, shared).write();
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of Farkas
  void line(String format, Object... values) {
    lines.line(format, values);
  }

  private String write() {
    lines.mark("");
    line("struct %s {", outcome.spelling());
    for (CType.Field each : outcome.fields()) {
      line(declaration(each));
      lines.passes("__farkas_out." + each.name(), abi(each.type()) + " &");
    }
    List<CType> types = function.type().parameters();
    IntStream.range(0, types.size()).forEach(i -> pass(types.get(i), i));
    String head =
        "static %s %s(%s)"
            .formatted(
                outcome.spelling(),
                CppEntry.identifier(function.name()),
                IntStream.range(0, types.size())
                    .mapToObj(i -> abi(types.get(i)) + " " + nameOf(types.get(i), i))
                    .collect(Collectors.joining(", ")));
    line(" };\n%s __asm__(\"%s\");\n__attribute__((used)) %s {", head, function.name(), head);
    line("%s __farkas_out = {}; __farkas_cxx_start();", outcome.spelling());
    line("#ifdef __cpp_exceptions\ntry\n#endif\n{");
    entry.unit().inOrder().forEach(each -> new EntryVariables(entry, lines).declare(each, ""));

    buildArguments(entry.unit());
    unit();
    line("}\n#ifdef __cpp_exceptions");
    int number = 1;
    for (String type : entry.exceptions()) {
      line("catch (%s const &) { __farkas_out.thrown = %d; }", type, number++);
    }
    line("catch (...) { __farkas_out.thrown = %d; }\n#endif\nreturn __farkas_out; }", number);
    return lines.finish();
  }

  private void pass(CType type, int index) {
    lines.passes(nameOf(type, index), abi(type) + (type instanceof CType.Record ? " &" : ""));
    CallHistory.elements(type)
        .ifPresent(
            row -> {
              lines.passes(parameter(index), abi(row.element()));
              elements.add(parameter(index));
            });
  }

  private static String nameOf(CType type, int index) {
    return CallHistory.elements(type).isPresent() ? HistoryText.row(index) : parameter(index);
  }

  private void unit() {
    CppCall unit = entry.unit();
    line("__farkas_out.step = %d;", unit.id());

    if (entry.result().isEmpty()) {
      line("(void)%s;", text(unit));
    } else if (!entry.result().isEmpty()
        && entry.result().getFirst().path().equals(CppEntry.View.WHOLE)) {
      keep(entry.result(), text(unit));
    } else {
      line("auto &&__farkas_result = %s;", text(unit));
      keep(entry.result(), "__farkas_result");
    }

    for (Instance each : entry.instances()) {
      if (!each.views().isEmpty()) {
        line("if (%s) {", pointer(each.id()));
        keep(each.views(), "(*%s)".formatted(pointer(each.id())));
        line("}");
      }
    }
  }

  private CType typeOf(CppEntry.View view) {
    return outcome.fields().stream()
        .filter(each -> each.name().equals(view.member()))
        .findFirst()
        .orElseThrow()
        .type();
  }

  void keep(List<CppEntry.View> views, String value) {
    for (CppEntry.View view : views) {
      CType type = typeOf(view);
      if (!view.guard().isEmpty()) {
        line("if (__farkas_out.%s > %d)", view.guard(), view.index());
      }
      if (type instanceof CType.Array array) {
        line(
            "__builtin_memcpy(__farkas_out.%1$s, %2$s.data(), %3$s < %4$d ? %3$s : %4$d);",
            view.member(), view.readOf(value), "__farkas_out." + view.guard(), array.count());
      } else {
        line("__farkas_out.%s = (%s)%s;", view.member(), abi(type), view.readOf(value));
      }
    }
  }

  void buildArguments(CppCall call) {
    call.inOrder().forEach(new ArgumentStatements(this)::build);
  }

  public void instance(Instance object) {
    String selector = parameter(object.selector());
    if (!object.beyond().isEmpty()) { // the constructors may all fail
      bound(selector + " == " + (BEYOND + 1), object.beyond(), "nullptr");
    }
    if (object.passing().nullable()) {
      line("if (%s == %d) {} else", selector, Instance.NULL);
    }
    if (object.same() >= 0) {
      line("if (%s == %d) {} else", selector, Instance.SAME);
    }
    for (int i = object.recipes().size() - 1; i > 0; i--) {
      line("if (%s == %d) {", selector, i);
      recipe(object, object.recipes().get(i));
      line("} else");
    }
    line("{");
    object.recipes().stream().findFirst().ifPresent(first -> recipe(object, first));
    line("}");
    if (!object.beyond().isEmpty()) {
      bound(selector + " == " + BEYOND, object.beyond(), "(const void *)" + pointer(object.id()));
    }
  }

  private void recipe(Instance object, Recipe recipe) {
    String self = "__farkas_self" + object.id();
    if (object.instances().anyMatch(EntryVariables::hasHolder)) {
      recipe(object, recipe, self);
    } else {
      lines.statements(
          recipe.construction().choices().getFirst().id(),
          name -> name.equals(self) || elements.contains(name),
          () -> recipe(object, recipe, self));
    }
  }

  private void recipe(Instance object, Recipe recipe, String self) {
    lines.passes(self, pointerTo(recipe.type()));
    line("%s%s;", pointerTo(recipe.type()), self);
    choose(recipe.construction(), true, this::buildArguments);
    recipe.preparation().stream()
        .filter(step -> step.choices().stream().anyMatch(EntryText::needsStatements))
        .forEach(
            step ->
                history(step)
                    .ifPresentOrElse(
                        HistoryText::buildArguments,
                        () -> choose(step, false, this::buildArguments)));
    choose(recipe.construction(), true, call -> construct(object, recipe, call, self));
    line("%s = %s;", pointer(object.id()), self);
    for (Step step : recipe.preparation()) {
      history(step)
          .ifPresentOrElse(HistoryText::makeCalls, () -> choose(step, false, this::prepare));
    }
  }

  private Optional<HistoryText> history(Step step) {
    return CallHistory.of(step, function.type().parameters()::get)
        .map(history -> new HistoryText(this, lines, entry, history));
  }

  private void prepare(CppCall call) {
    line("__farkas_out.step = %s;", lines.id(call.id()));
    CppEntry.View result = entry.earlier().get(call.id());
    if (result == null) {
      line("%s;", preparation(call));
    } else {
      keep(List.of(result), preparation(call));
    }
  }

  /** The expression for a call that prepares an object. It has a value if tests compare one. */
  String preparation(CppCall call) {
    CppEntry.View result = entry.earlier().get(call.id());
    return lines.expression(call, result == null ? "void" : abi(typeOf(result)), text(call));
  }

  static boolean needsStatements(CppCall call) {
    return !call.arguments().stream()
        .allMatch(
            each ->
                each instanceof CppArgument.Value
                    || each instanceof CppArgument.Reference
                    || each instanceof CppArgument.Self);
  }

  private void construct(Instance object, Recipe recipe, CppCall call, String self) {
    line("__farkas_out.step = %s;", lines.id(call.id()));
    String created = recipe.type() + call.initialiser(EntryExpressions.values(call));
    CppCall.Yield yields = call.form().yields();
    boolean owned = !object.passing().owner().isEmpty();
    if (owned && yields != CppCall.Yield.OWNER) {
      line(
          "__farkas_owner%d.reset(%s = %s);",
          object.id(), self, lines.expression(call, pointerTo(recipe.type()), "new " + created));
      return;
    }
    String guarded = "(__farkas_guard_%s.built = %s)";
    String placed = "::new ((void *)&%s) %s";
    String slot = slot(object, recipe);
    line(
        "%s = %s;",
        self,
        switch (yields) {
          case OBJECT ->
              guarded.formatted(
                  slot,
                  lines.expression(
                      call, pointerTo(recipe.type()), placed.formatted(slot, created)));
          case REFERENCE -> "__builtin_addressof(%s)".formatted(text(call));
          case POINTER -> text(call);
          case OWNER ->
              owned
                  ? "static_cast<%s *>((__farkas_owner%d = %s).get())"
                      .formatted(recipe.type(), object.id(), text(call))
                  : guarded.formatted(
                          holder(call),
                          placed.formatted(holder(call), "auto(%s)".formatted(text(call))))
                      + "->get()";
        });
    if (yields == CppCall.Yield.POINTER || yields == CppCall.Yield.OWNER) {
      bound("!" + self, "an object from a call that returns null", "nullptr");
    }
  }

  /**
   * Writes something for the call that a step selects.
   *
   * @param required whether the first call is the default
   */
  private void choose(Step step, boolean required, Consumer<CppCall> writer) {
    line(step.selector() < 0 ? "{" : "switch (%s) {".formatted(parameter(step.selector())));
    for (int i = 0; i < step.choices().size(); i++) {
      CppCall call = step.choices().get(i);
      String label =
          step.usual()
              ? "case %d: break; default:".formatted(Step.SKIP)
              : required && i == 0 ? "default:" : "case %d:".formatted(i + 1);
      line(step.selector() < 0 ? "{" : label + " {");
      if (!entry.omitted().contains(call.id())) {
        lines.marked(
            required && step.choices().size() == 1 ? lines.current() : Integer.toString(call.id()),
            () -> writer.accept(call));
      } else if (required) {
        bound("true", "a constructor that tests cannot call", "nullptr");
      }
      line(step.selector() < 0 ? "}" : "} break;");
    }
    line("}");
  }

  /**
   * A path on which something unknown happens. Every prover finds it in the way of the unit's
   * targets, so a limit on the inputs is never taken for a proof. It has the line of the unit.
   */
  void bound(String condition, String reason, String object) {
    String name = new ContentHash().add(reason).toString().substring(0, 16);
    lines.atUnit(
        "if (%s) FARKAS_BOUND(__farkas_bound_%s, %s, (%s))"
            .formatted(condition, name, quoted(reason), object));
  }

  public static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  private static String declaration(CType.Field member) {
    return member.type() instanceof CType.Array array
        ? " char %s[%d];".formatted(member.name(), array.count())
        : " %s %s;".formatted(abi(member.type()), member.name());
  }

  public static String abi(CType type) {
    return AbiTypes.spell(type).orElseThrow();
  }
}
