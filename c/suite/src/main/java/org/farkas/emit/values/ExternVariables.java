package org.farkas.emit.values;

import java.util.Map;
import java.util.Optional;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.linked.LinkerTables;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.source.CType;
import org.farkas.source.VariableInfo;

/**
 * Definitions of variables that the source declares {@code extern} and nobody defines, and
 * declarations of those that it declares in functions only, or without their length.
 */
public final class ExternVariables {
  /** Room for an array whose length is not declared. */
  private static final long UNKNOWN_ARRAY_BYTES = 16;

  private ExternVariables() {}

  /**
   * The definitions; empty text if none is needed.
   *
   * @param parts receives the text of each
   */
  public static String definitions(EmissionRequest request, Map<String, String> parts) {
    CodeText out = new CodeText();
    for (VariableInfo variable : request.source().variables()) {
      String part = SuiteParts.variable(variable.irName());
      if (!request.workarounds().omitted().contains(part)) {
        line(variable)
            .ifPresent(
                line -> {
                  parts.put(part, line + "\n");
                  out.line(line);
                });
      } else if (missing(variable)) {
        out.line(placeholder(variable));
      }
    }
    String text = out + LinkerTables.ends(request.source());
    return text.isEmpty() ? "" : "/* Variables of other files. */\n" + text;
  }

  private static boolean missing(VariableInfo variable) {
    return !variable.defined()
        && !variable.fromSystemHeader()
        && variable.enclosingFunction().isEmpty();
  }

  private static Optional<String> line(VariableInfo variable) {
    if (missing(variable) && variable.name().equals("_impure_ptr")) {
      return Optional.of(
          "#ifndef _GLOBAL_REENT /* newlib has its own */\n" + definition(variable) + "\n#endif");
    }
    if (missing(variable)) {
      return Optional.of(definition(variable));
    }
    String storage = variable.threadLocal() ? "extern __thread " : "extern ";
    if (variable.completed()
        && !variable.hidden()
        && variable.type() instanceof CType.Array array) {
      return Optional.of(
          "%1$s__typeof__(%2$s[0]) %2$s[%3$d];".formatted(storage, variable.name(), array.count()));
    }
    if (variable.hidden() && variable.defined()) {
      return Optional.of(
          storage
              + (bytesOnly(variable)
                  ? bytes(variable)
                  : declared(variable, variable.type(), variable.constant())));
    }
    return Optional.empty();
  }

  /** Storage that names no type of the source. */
  private static String placeholder(VariableInfo variable) {
    return "%schar %s[%d] __asm__(\"%s\") __attribute__((aligned(%d)));"
        .formatted(
            variable.threadLocal() ? "__thread " : "",
            bytesOf(variable),
            Math.max(UNKNOWN_ARRAY_BYTES, variable.type().sizeBytes()),
            variable.irName(),
            Math.max(UNKNOWN_ARRAY_BYTES, variable.type().alignBytes()));
  }

  /**
   * Whether a variable is but bytes to tests: it is declared in functions only, and its type has no
   * name that means something elsewhere.
   */
  static boolean bytesOnly(VariableInfo variable) {
    return variable.hidden()
        && variable.type().sizeBytes() > 0
        && Declarators.spell(variable.type()).isEmpty();
  }

  /**
   * Whether the declaration can neither be referred to nor, perhaps, be said again: types here do
   * not tell what pointers promise beside {@code const}, such as {@code volatile struct device *},
   * and compilers refuse two declarations of one name that differ there.
   */
  private static boolean renamed(VariableInfo variable) {
    return variable.hidden()
        && (variable.type().containsPointer() && !(variable.type() instanceof CType.Record)
            || !variable.name().equals(variable.irName())
            || variable.completed() && !variable.defined())
        && Declarators.spell(variable.type()).isPresent();
  }

  /**
   * What tests call a variable. They set a constant of another file under another name than the
   * source has for it, which makes it no constant.
   */
  static String storageOf(VariableInfo variable) {
    if (bytesOnly(variable)) {
      return bytesOf(variable);
    }
    if (variable.foreignConstant() && Declarators.spell(variable.type()).isPresent()) {
      return OwnNames.mark("farkas_constant_" + variable.name());
    }
    return renamed(variable)
        ? OwnNames.mark("farkas_variable_" + variable.name())
        : variable.name();
  }

  /** Whether tests can only read it, since its type has no name. */
  public static boolean unnamedConstant(VariableInfo variable) {
    return variable.foreignConstant() && storageOf(variable).equals(variable.name());
  }

  private static String bytesOf(VariableInfo variable) {
    return OwnNames.mark("farkas_object_" + variable.name());
  }

  private static String bytes(VariableInfo variable) {
    return "unsigned char %s[%d] __asm__(\"%s\") __attribute__((aligned(%d)));"
        .formatted(
            bytesOf(variable),
            variable.type().sizeBytes(),
            variable.irName(),
            variable.type().alignBytes());
  }

  private static String definition(VariableInfo variable) {
    String name = variable.name();
    if (bytesOnly(variable)) {
      return (variable.threadLocal() ? "__thread " : "") + bytes(variable);
    }
    if (variable.type() instanceof CType.Record record && !record.complete()) {
      return placeholder(variable);
    }
    if (variable.foreignConstant()
        && !variable.threadLocal()
        && variable.type().sizeBytes() > 0
        && !unnamedConstant(variable)) {
      return Declarators.declare(variable.type(), storageOf(variable)).orElseThrow()
          + " __asm__(\"%s\");".formatted(variable.irName());
    }
    String storage = variable.threadLocal() ? "__thread " : "";
    if (variable.type() instanceof CType.Array array && array.count() < 0) {
      long count = Math.max(1, UNKNOWN_ARRAY_BYTES / Math.max(1, array.element().sizeBytes()));
      return variable.hidden()
          ? storage
              + declared(
                  variable, new CType.Array(array.element(), count), variable.foreignConstant())
          : "%s__typeof__(%s[0]) %s[%d];".formatted(storage, name, name, count);
    }
    if (variable.hidden()) {
      return storage + declared(variable, variable.type(), variable.foreignConstant());
    }
    return "%s__typeof__(%s) %s;".formatted(storage, name, name);
  }

  /** What a variable is, whose declaration can't be referred to. */
  private static String declared(VariableInfo variable, CType type, boolean constant) {
    Optional<String> text =
        renamed(variable)
            ? Declarators.declare(type, storageOf(variable), constant)
                .map(as -> as + " __asm__(\"%s\")".formatted(variable.irName()))
            : Declarators.declare(type, variable.name(), constant);
    return text.map(as -> as + ";")
        .orElseThrow(
            () ->
                DiagnosticException.unsupported(
                    "type-without-a-name",
                    variable.where(),
                    "the variable '%s' of another file can't be defined: its type has no name"
                        .formatted(variable.name()),
                    "give the type a tag or a typedef name"));
  }
}
