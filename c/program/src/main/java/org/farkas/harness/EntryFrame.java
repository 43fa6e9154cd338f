package org.farkas.harness;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.farkas.harness.Closure.Kind;
import org.farkas.harness.Closure.Variable;
import org.farkas.source.CType;
import org.farkas.source.CallHistory;
import org.farkas.source.CppCall;
import org.farkas.source.EntryWriter;
import org.farkas.source.FunctionInfo;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/**
 * The variables of one entry, and the function into which its statements currently go. The storage
 * of each object is a variable of the entry, so that it has its own bounds.
 */
@NullMarked
final class EntryFrame {
  static final String OUTCOME = "__farkas_out";

  final FileHarness harness;
  private final FunctionInfo function;
  private final StringBuilder declarations = new StringBuilder();

  /** By the name of a pointer, its index in the table; -1 for a variable of its own. */
  private final Map<String, Integer> cells = new HashMap<>();

  private int tableSize;
  private Closure current = new Closure(Kind.ENTRY, null);

  /** The id of the call that an error would cost; empty for the whole entry. */
  private String blamed = "";

  EntryFrame(FileHarness harness, FunctionInfo function) {
    this.harness = harness;
    this.function = function;
  }

  /** The entry's declarations and statements. */
  String body() {
    return (tableSize == 0 ? "" : "void *" + Closure.TABLE + "[" + tableSize + "] = {};\n")
        + declarations
        + current.text;
  }

  void line(String text) {
    current.text.append(text).append('\n');
  }

  /** Writes a hook, if the text has observers. */
  void observe(Function<ObserverText, String> hook) {
    harness.observers.map(hook).ifPresent(this::line);
  }

  Closure scope() {
    return current;
  }

  CType typeOf(int parameter) {
    return function.type().parameters().get(parameter);
  }

  /** A parameter of the entry. */
  Variable parameter(int index) {
    CType type = typeOf(index);
    return new Variable(
        "__fa" + index, FileHarness.abi(type) + (type instanceof CType.Record ? " &" : ""));
  }

  /** The same, or the current element if it is a row of a {@link CallHistory}. */
  Variable element(int index) {
    return CallHistory.elements(typeOf(index))
        .map(row -> new Variable("element " + index, FileHarness.abi(row.element())))
        .orElseGet(() -> parameter(index));
  }

  String input(int index) {
    return current.use(element(index));
  }

  /** The type of a member of the entry's result. */
  CType outputType(String member) {
    return ((CType.Record) function.type().result())
        .fields().stream()
            .filter(each -> each.name().equals(member))
            .findFirst()
            .orElseThrow()
            .type();
  }

  String output(String member) {
    return current.use(
        new Variable(OUTCOME + "." + member, FileHarness.abi(outputType(member)) + " &"));
  }

  /** A pointer that is null until it is assigned. */
  String pointer(String name) {
    int index = cells.computeIfAbsent(name, this::newCell);
    return index < 0
        ? current.use(new Variable(name, current.kind == Kind.BUILDER ? "void *&" : "void *"))
        : current.cell(index);
  }

  private int newCell(String name) {
    if (current.kind != Kind.ENTRY) {
      return tableSize++;
    }
    declarations.append("void *").append(name).append(" = nullptr;\n");
    return -1;
  }

  /** Declares the storage for an object. Findings show its name. */
  Variable storage(String type, String name) {
    String bytes =
        define(
            "storage",
            "typedef unsigned char ",
            "[sizeof(" + type + ")] __attribute__((aligned(alignof(" + type + "))));");
    declarations.append(bytes).append(' ').append(name).append(";\n");
    return new Variable(name, "void *");
  }

  /** The name of a definition that the file's entries share. */
  String define(String kind, String start, String rest) {
    return harness.define(
        new FileHarness.Definition(kind, start, rest),
        new EntryWriter.Place(function.name(), blamed));
  }

  /** Moves statements into a builder, and calls that. */
  void builder(boolean mayThrow, Runnable statements) {
    Closure builder = within(Kind.BUILDER, statements);
    if (!builder.text.isEmpty()) {
      String rest =
          builder.parameters + (mayThrow ? "" : " noexcept") + " {\n" + builder.text + "}";
      atUnit(define("builder", "FARKAS_BUILDER void ", rest) + builder.arguments + ";");
    }
  }

  /** An expression of a type. A builder gets it from a thunk. */
  String thunk(String type, Supplier<String> expression) {
    Supplier<String> typed = () -> "(" + type + ")(" + expression.get() + ")";
    if (current.kind == Kind.ENTRY) {
      return typed.get();
    }
    Closure thunk = within(Kind.THUNK, () -> current.text.append(typed.get()));
    return define(
            "thunk", "static " + type + " ", thunk.parameters + " { return " + thunk.text + "; }")
        + thunk.arguments;
  }

  /** The type of an expression, as any function can name it. */
  String declaredType(Supplier<String> expression) {
    return "decltype("
        + within(Kind.UNEVALUATED, () -> current.text.append(expression.get())).text
        + ")";
  }

  private Closure within(Kind kind, Runnable writer) {
    Closure caller = current;
    Closure callee = new Closure(kind, caller);
    current = callee;
    writer.run();
    current = caller;
    return callee;
  }

  /** Writes something whose errors cost only one call. */
  void blaming(CppCall call, Runnable writer) {
    String outer = blamed;
    blamed = Integer.toString(call.id());
    mark();
    writer.run();
    blamed = outer;
    mark();
  }

  /** Restores the line marker of the entry. */
  void mark() {
    if (current.kind == Kind.ENTRY) {
      current.text.append(
          FileHarness.marker(
              EntryWriter.MARKER + function.name() + (blamed.isEmpty() ? "" : "/" + blamed)));
    }
  }

  /**
   * A path on which something unknown happens. Every prover meets it before the unit's targets, so
   * a limit on the inputs is never taken for a proof.
   */
  void bound(String condition, String reason, String object) {
    String unknown =
        define("bound", "FARKAS_UNSUPPORTED(", ", " + FileHarness.quoted(reason) + ")");
    atUnit("if (" + condition + ") " + unknown + "(" + object + ");");
  }

  /** The machine reports a bound at the line of the entry, which must be that of the unit. */
  private void atUnit(String statement) {
    if (current.kind == Kind.ENTRY) {
      line("# " + function.where().line() + " " + FileHarness.quoted(function.where().file()));
    }
    line(statement);
    mark();
  }
}
