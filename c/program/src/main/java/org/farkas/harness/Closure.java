package org.farkas.harness;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A function that is being written. What it uses of its caller becomes a parameter. Names and
 * numbers count from their first use, so the same code gets the same text in every entry.
 */
@NullMarked
final class Closure {
  enum Kind {
    ENTRY,
    BUILDER,
    /** An expression in a function of its own. */
    THUNK,
    /** The operand of {@code decltype}. */
    UNEVALUATED
  }

  /**
   * A variable of an entry or builder.
   *
   * @param name in an entry
   * @param type of a parameter that takes it
   */
  record Variable(String name, String type) {}

  /** The entry's array with the addresses of the objects that builders make. */
  static final String TABLE = "__farkas_objects";

  final Kind kind;
  final StringBuilder text = new StringBuilder();
  final StringJoiner parameters = new StringJoiner(", ", "(", ")");
  final StringJoiner arguments = new StringJoiner(", ", "(", ")");

  private final @Nullable Closure caller;
  private final Map<Variable, String> locals = new HashMap<>();

  /** By the caller's expression, the name of the parameter. */
  private final Map<String, String> captured = new HashMap<>();

  private int firstId = -1;
  private int firstCell = -1;

  Closure(Kind kind, @Nullable Closure caller) {
    this.kind = kind;
    this.caller = caller;
  }

  /** The name for a variable that this function declares. */
  String declare(Variable variable) {
    return locals.computeIfAbsent(variable, _ -> "__fl" + locals.size());
  }

  String use(Variable variable) {
    String local = locals.get(variable);
    if (local != null) {
      return local;
    }
    return caller == null ? variable.name() : capture(variable.type(), it -> it.use(variable));
  }

  /** The expression for the id of a call or an instance. */
  String id(int id) {
    if (caller == null) {
      return Integer.toString(id);
    }
    firstId = firstId < 0 ? id : firstId;
    return capture("int", it -> it.id(firstId)) + (id == firstId ? "" : " + " + (id - firstId));
  }

  /** An element of the {@link #TABLE}. A thunk gets only its value. */
  String cell(int index) {
    if (caller == null) {
      return TABLE + "[" + index + "]";
    }
    if (kind != Kind.BUILDER) {
      return capture("void *", it -> it.cell(index));
    }
    firstCell = firstCell < 0 ? index : firstCell;
    return capture("void **", it -> "&" + it.cell(firstCell)) + "[" + (index - firstCell) + "]";
  }

  private String capture(String type, Function<Closure, String> expression) {
    if (kind == Kind.UNEVALUATED) {
      return "__farkas_any<" + type + ">()";
    }
    return captured.computeIfAbsent(
        expression.apply(Objects.requireNonNull(caller)),
        argument -> {
          String name = "__fc" + captured.size();
          parameters.add(type + " " + name);
          arguments.add(argument);
          return name;
        });
  }
}
