package org.farkas.emit.stubs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.source.CType;

/**
 * Definitions of stubs in C. Uses {@code farkas_write(to, from, size)}, which skips NULL, and
 * {@code farkas_end()}, which ends the process with status 0.
 */
public final class StubDefinitions {
  /** The bounds of array parameters may be expressions, which can't be repeated. */
  private static final String QUIET_ABOUT_BOUNDS =
      """
      #pragma GCC diagnostic push
      #if !defined(__clang__)
      #pragma GCC diagnostic ignored "-Wpragmas"
      #pragma GCC diagnostic ignored "-Wvla-parameter"
      #else
      #pragma GCC diagnostic ignored "-Wunknown-warning-option"
      #endif
      #pragma GCC diagnostic ignored "-Warray-parameter"

      """;

  /** What a stub writes may have a flexible array, for which tests have no elements. */
  private static final String QUIET_ABOUT_FLEXIBLE_ARRAYS =
      """
      #if defined(__clang__)
      #pragma clang diagnostic push
      #pragma clang diagnostic ignored "-Wgnu-variable-sized-type-not-at-end"
      #endif

      """;

  private static final String LOUD_ABOUT_FLEXIBLE_ARRAYS =
      """
      #if defined(__clang__)
      #pragma clang diagnostic pop
      #endif

      """;

  private static final String ABOUT_STUBS =
      """
      /*
       * Stubs for functions that have no source here. Each counts its calls, and records the arguments
       * of the first %d. A call returns and writes what its row in the test's plan says.
       * Calls beyond the plan return zero and write nothing.
       */
      """
          .formatted(StubRecord.CALLS);

  private StubDefinitions() {}

  /**
   * The definitions of all stubs, each with what tests set and read; empty text if none.
   *
   * @param parts receives the text of each
   */
  public static String of(Stubs stubs, Map<String, String> parts) {
    CodeText out = new CodeText();
    boolean arrays = stubs.all().stream().anyMatch(Stub::takesArraysOfUnknownLength);
    if (arrays) {
      out.raw(QUIET_ABOUT_BOUNDS);
    }
    boolean flexible = stubs.all().stream().anyMatch(Stub::writesFlexibleArrays);
    if (flexible) {
      out.raw(QUIET_ABOUT_FLEXIBLE_ARRAYS);
    }
    List<String> count =
        stubs.stopTests() ? List.of(OwnNames.mark("farkas_count_down();")) : List.of();
    if (!stubs.all().isEmpty()) {
      out.raw(ABOUT_STUBS).blank();
    }
    for (Stub stub : stubs.all()) {
      CodeText own = new CodeText();
      List<String> noted = new ArrayList<>();
      if (stubs.notesOrder(stub)) {
        noted.add(OwnNames.mark("farkas_command(") + stub.stem() + ");");
      }
      noted.addAll(stub.weak() ? List.of() : count);
      if (stub.planned()) {
        planned(stub, noted, stubs.effectsOf(stub), own);
      } else {
        counted(stub, noted, stubs.effectsOf(stub), own);
      }
      if (!stub.fileLocal()) { // one for function pointers is written only for tests that use it
        parts.put(SuiteParts.stub(stub.irName()), own.toString());
      }
      out.raw(own.toString()).blank();
    }
    if (stubs.forgetCalls()) {
      forgetCalls(stubs, out);
    }
    if (flexible) {
      out.raw(LOUD_ABOUT_FLEXIBLE_ARRAYS);
    }
    if (arrays) {
      out.raw("#pragma GCC diagnostic pop\n\n");
    }
    return out.toString();
  }

  private static void forgetCalls(Stubs stubs, CodeText out) {
    out.line(
        "/* Forgets the stub calls of a test's set-up. The plans go on with their next rows. */");
    out.line(OwnNames.markAll("static __attribute__((unused)) void farkas_forget_calls(void)"));
    out.open("{");
    for (Stub stub : stubs.all()) {
      out.line(
          stub.planned()
              ? OwnNames.mark("farkas_skip_rows(") + stub.stem() + ");"
              : stub.calls() + " = 0;");
    }
    out.lines(orderReset(stubs));
    out.close("}").blank();
  }

  /** Lets the program link without the omitted stubs. These definitions name no type. */
  public static String placeholders(EmissionRequest request) {
    CodeText out = new CodeText();
    ReplacedFunctions replaced = ReplacedFunctions.of(request);
    int number = 0;
    for (String name : request.stubs()) {
      if (request.workarounds().omitted().contains(SuiteParts.stub(name))) {
        String head = "void %s(void)".formatted(OwnNames.mark("farkas_unused_" + ++number));
        out.line("/* No test calls this function. */");
        out.line("%s __asm__(\"%s\");".formatted(head, replaced.symbolOf(name)));
        out.line(head + " { __builtin_trap(); }").blank();
      }
    }
    return out.toString();
  }

  /** A function that counts the calls of all stubs that are commands. */
  public static String total(Stubs stubs) {
    CodeText out = new CodeText();
    out.line(
        "/* The stub calls of the running test, except those of stubs that only return a value."
            + " */");
    out.line("static int " + OwnNames.mark("farkas_stub_calls(void)")).open("{");
    out.line(
        stubs.all().stream()
            .filter(it -> it.command() && !it.weak())
            .map(Stub::calls)
            .collect(Collectors.joining("\n        + ", "return ", ";")));
    return out.close("}").toString();
  }

  /** Statements that forget what the last test planned. */
  public static List<String> resets(Stubs stubs) {
    List<String> statements = new ArrayList<>();
    for (Stub stub : stubs.all()) {
      statements.add(stub.calls() + (stub.planned() ? " = " + stub.plannedCalls() : "") + " = 0;");
    }
    statements.addAll(orderReset(stubs));
    return statements;
  }

  private static List<String> orderReset(Stubs stubs) {
    return stubs.checksOrder() ? List.of(OwnNames.mark("farkas_order_count = 0;")) : List.of();
  }

  private static void counted(Stub stub, List<String> count, List<String> effects, CodeText out) {
    String does =
        stub.summary().acts()
            ? SummaryText.described(stub.summary())
            : stub.ending()
                ? "it never returns, so it ends the test"
                : stub.endsIfZero()
                    ? "it ends the test if its argument is zero"
                    : stub.weak() ? "it runs the weak function" : "it does nothing";
    out.line(
        "/* Stub for "
            + (stub.fileLocal() ? "function pointers" : stub.calledAs() + "()")
            + ": "
            + does
            + ". */");
    StubRecord arguments = new StubRecord(stub);
    out.line("static int " + stub.calls() + ";");
    arguments.declare(out);
    out.blank();
    label(stub, out);
    out.line(head(stub)).open("{");
    InputCalls.handOn(stub, out);
    for (int i = 0; i < stub.parameterNames().size(); i++) {
      if (!arguments.holds(i)) {
        out.line("(void)" + stub.parameterNames().get(i) + ";");
      }
    }
    arguments.record(out);
    out.line(stub.calls() + "++;");
    out.lines(count);
    out.lines(effects);
    if (stub.weak()) {
      out.line(weakCall(stub));
    }
    if (stub.endsIfZero()) {
      out.open("if (!%s) {".formatted(stub.parameterNames().getFirst()));
      out.line(OwnNames.mark("farkas_end();"));
      out.close("}");
    }
    if (stub.summary().acts()) {
      out.line(SummaryText.action(stub));
    } else if (stub.ending()) {
      out.line(OwnNames.mark("farkas_end();"));
    }
    out.close("}");
  }

  private static void planned(Stub stub, List<String> count, List<String> effects, CodeText out) {
    out.line(
        stub.fileLocal()
            ? "/* Stub for function pointers that do not point to a function of the source. */"
            : "/* Stub for " + stub.calledAs() + "(). */");
    if (stub.summary().acts()) {
      out.line("/* Without a row, " + SummaryText.described(stub.summary()) + ". */");
    }
    out.open(stub.rowType() + " {");
    if (stub.returnsValue()) {
      out.line(declare(stub, stub.type().result(), "returns") + ";");
    }
    stub.outputs()
        .forEach(
            (parameter, types) -> {
              for (Stub.Output output : types) {
                out.line("int " + stub.writesMember(parameter, output) + ";");
                out.line(declare(stub, output.type(), stub.outputMember(parameter, output)) + ";");
              }
            });
    stub.numbers().reversed().forEach(key -> out.lines(SummaryText.members(stub, key)));
    if (!stub.returnsValue() && stub.outputs().isEmpty() && stub.numbers().isEmpty()) {
      out.line("int unused; /* a call that has a row only returns */");
    }
    out.close("};");
    out.line("static const " + stub.rowType() + " *" + stub.plan() + ";");
    out.line("static int %s, %s;".formatted(stub.plannedCalls(), stub.calls()));
    StubRecord arguments = new StubRecord(stub);
    arguments.declare(out);
    out.blank();
    body(stub, arguments, count, effects, out);
  }

  private static void body(
      Stub stub, StubRecord arguments, List<String> count, List<String> effects, CodeText out) {
    String call = OwnNames.mark("farkas_call");
    label(stub, out);
    out.line(head(stub)).open("{");
    out.line("static const " + stub.rowType() + " nothing;");
    out.line("const " + stub.rowType() + " *" + call + " = &nothing;");
    if (stub.readsEnvironment()) {
      out.line("char *" + OwnNames.mark("farkas_value;"));
    }
    out.blank();
    for (int i = 0; i < stub.parameterNames().size(); i++) {
      boolean written = stub.outputs().containsKey(i) || i == 0 && stub.writesResult();
      if (!written && !arguments.holds(i)) {
        out.line("(void)" + stub.parameterNames().get(i) + ";");
      }
    }
    InputCalls.handOn(stub, out);
    if (stub.readsEnvironment()) {
      String value = OwnNames.mark("farkas_value");
      out.open(
          "if ("
              + OwnNames.mark("farkas_environment_has(")
              + stub.parameterNames().getFirst()
              + ", &"
              + value
              + ")) {");
      out.line("return " + value + ";");
      out.close("}");
    }
    out.open("if (" + stub.calls() + " < " + stub.plannedCalls() + ") {");
    out.line(call + " = &" + stub.plan() + "[" + stub.calls() + "];");
    out.close("}");
    arguments.record(out);
    out.line(stub.calls() + "++;");
    out.lines(count);
    if (stub.summary().acts()) {
      out.open("if (" + call + " == &nothing) {").line(SummaryText.action(stub)).close("}");
    }
    if (stub.weak()) {
      out.open("if (" + call + " == &nothing) {").line(weakCall(stub)).close("}");
    }
    for (int parameter : stub.outputs().keySet()) {
      for (Stub.Output output : stub.outputs().get(parameter)) {
        String member = call + "->" + stub.outputMember(parameter, output);
        out.open("if (" + call + "->" + stub.writesMember(parameter, output) + ") {");
        String list = OwnNames.mark("farkas_more");
        if (stub.isVariable(parameter)) {
          out.line("__builtin_va_list " + list + ";").blank();
          out.line("__builtin_va_start(%s, %s);".formatted(list, stub.parameterNames().getLast()));
        }
        String to =
            stub.isVariable(parameter)
                ? "__builtin_va_arg(" + list + ", void *)"
                : "(void *)" + stub.parameterNames().get(parameter);
        boolean array = output.array();
        String size =
            array
                ? call + "->" + stub.writesMember(parameter, output) + " * sizeof " + member + "[0]"
                : "sizeof " + member;
        String from = (array ? "" : "&") + member;
        out.call(OwnNames.mark("farkas_write"), List.of(to, from, size), ";");
        if (stub.isVariable(parameter)) {
          out.line("__builtin_va_end(" + list + ");");
        }
        out.close("}");
      }
    }
    if (stub.writesResult()) {
      String to = "(void *)" + stub.parameterNames().getFirst();
      String value = call + "->returns";
      out.call(OwnNames.mark("farkas_write"), List.of(to, "&" + value, "sizeof " + value), ";");
    }
    out.lines(effects);
    SummaryText.use(stub, call, out);
    out.close("}");
  }

  private static void label(Stub stub, CodeText out) {
    if (stub.weak()) {
      out.line(
          "static __typeof__(%1$s) %2$s __attribute__((alias(\"%1$s\")));"
              .formatted(stub.irName(), OwnNames.mark("farkas_weak_" + stub.irName())));
    }
    if (stub.labelled()) {
      out.line(head(stub) + " __asm__(\"" + stub.irName() + "\");");
    }
  }

  private static String weakCall(Stub stub) {
    return "%s%s(%s);"
        .formatted(
            stub.returnsValue() ? "return " : "",
            OwnNames.mark("farkas_weak_" + stub.irName()),
            String.join(", ", stub.parameterNames()));
  }

  private static String head(Stub stub) {
    return (stub.fileLocal() ? "static " : "")
        + head(stub, stub.name().equals("main") ? OwnNames.mark("farkas_user_main") : stub.name());
  }

  /** A function's head with a stub's result and parameters. */
  static String head(Stub stub, String name) {
    List<String> parameters = new ArrayList<>();
    for (int i = 0; i < stub.parameterNames().size(); i++) {
      String qualifiers =
          stub.declaredTypes().get(i) instanceof CType.Array
                  && stub.type().parameters().get(i) instanceof CType.Pointer pointer
              ? pointer.qualifiers()
              : "";
      parameters.add(
          declare(stub, stub.declaredTypes().get(i), stub.parameterNames().get(i), qualifiers));
    }
    if (stub.type().variadic()) {
      parameters.add("...");
    }
    String list = String.join(", ", parameters);
    if (parameters.isEmpty() && stub.type().prototyped()) {
      list = "void";
    }
    return declare(stub, stub.type().result(), name + "(" + list + ")");
  }

  private static String declare(Stub stub, CType type, String name) {
    return declare(stub, type, name, "");
  }

  private static String declare(Stub stub, CType type, String name, String qualifiers) {
    return Declarators.declare(type, name, qualifiers)
        .orElseThrow(
            () ->
                DiagnosticException.unsupported(
                    "type-without-a-name",
                    "no stub can be written for '%s': the type of '%s' has no name"
                        .formatted(stub.name(), name),
                    "give the type a tag or a typedef name"));
  }
}
