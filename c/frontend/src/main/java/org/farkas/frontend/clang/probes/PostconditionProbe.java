package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXCursor_ReturnStmt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.model.Decision;
import org.farkas.model.Probe;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.marks.Postcondition;
import org.farkas.testcase.OracleBinding;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a unit check its postcondition at each return. A violation passes a probe and then fails
 * like an assertion. What the postcondition sees as {@code old_x} is copied at the unit's entry.
 */
@NullMarked
final class PostconditionProbe {
  private static final String CHECK = "__farkas_check_postcondition";
  private static final String RESULT = "__farkas_result";
  private static final long MAX_COPIED_BYTES = 1 << 16;

  private final Postcondition postcondition;
  private final ProbeMarks marks;
  private final UnmarkedCopies copies;
  private final Map<String, OldValueUse> uses = new HashMap<>();
  private final List<Stretch> returnedValues = new ArrayList<>();
  private final List<Stretch> plainReturns = new ArrayList<>();
  private final StringBuilder entry = new StringBuilder();
  private Optional<Stretch> body = Optional.empty();

  PostconditionProbe(Postcondition postcondition, ProbeMarks marks, String text) {
    this.postcondition = postcondition;
    this.marks = marks;
    this.copies = new UnmarkedCopies(text);
  }

  void add(AstNode function, List<AstNode> evaluated) {
    copies.add(function);
    if (function.spelling().equals(postcondition.function())) {
      evaluated.stream()
          .filter(Syntax::namesParameter)
          .forEach(name -> uses.merge(name.spelling(), OldValueUse.of(name), OldValueUse::and));
    }
    if (function.spelling().equals(postcondition.unit())) {
      body = Optional.of(Stretch.of(Syntax.body(function)));
      for (AstNode node : evaluated) {
        if (node.kind() == CXCursor_ReturnStmt && node.children().isEmpty()) {
          plainReturns.add(Stretch.of(node));
        } else if (node.kind() == CXCursor_ReturnStmt) {
          returnedValues.add(Stretch.of(node.child(0)));
        }
      }
    }
  }

  /**
   * Adds the probe, and returns the text to append to the file.
   *
   * @throws DiagnosticException if the postcondition does not fit the unit
   */
  String finish(SourceModel source) {
    if (body.isEmpty()) {
      return ""; // The choice of functions reports this.
    }
    FunctionInfo unit = source.function(postcondition.unit()).orElseThrow();
    OracleBinding binding = OracleBinding.ofPostcondition(source, unit, postcondition.function());
    if (unit.name().equals("main") || binding.function().equals(unit)) {
      throw refused(
          unit,
          "'%s' cannot have this postcondition".formatted(unit.name()),
          "name another function");
    }
    List<String> arguments = new ArrayList<>();
    List<String> parameters = new ArrayList<>();
    List<String> passed = new ArrayList<>();
    for (int i = 0; i < binding.arguments().size(); i++) {
      arguments.add(argument(source, unit, binding, i));
      passed.add(marks.temporary());
      parameters.add(
          spell(unit, CallSequence.parameterTypes(binding.function()).get(i))
              + " "
              + passed.getLast());
    }
    String signature =
        "int %s(%s)"
            .formatted(CHECK, parameters.isEmpty() ? "void" : String.join(", ", parameters));
    insert(unit, signature, "%s(%s)".formatted(CHECK, String.join(", ", arguments)));
    return copies.of(postcondition.function())
        + "%s { return %s(%s) != 0; }\n"
            .formatted(
                signature,
                UnmarkedCopies.nameOf(postcondition.function()),
                String.join(", ", passed));
  }

  private void insert(FunctionInfo unit, String signature, String holds) {
    String probe =
        marks.add(
            Decision.Kind.POSTCONDITION,
            unit.name(),
            unit.where(),
            postcondition.function(),
            Probe.of("violated"));
    String check =
        "__farkas_condition(2 * %s); if (!%s) { %s__farkas_fail(\"%s() returns 0\", \"\", 0, \"\"); } "
            .formatted(
                probe,
                holds,
                ProbeMarks.pass("1", probe),
                Postcondition.ASSERTION + postcondition.function());
    boolean nothing = unit.type().result() instanceof CType.Void;
    marks.wrap(
        body.orElseThrow(),
        ("{ extern %s; extern void __farkas_fail(const char *, const char *, unsigned, const char"
                + " *) __asm__(\"__assert_fail\") __attribute__((__noreturn__)); %s")
            .formatted(signature, entry),
        nothing ? " " + check + "}" : " }");
    plainReturns.forEach(each -> marks.wrap(each, "if (({ %s0; })) {} else ".formatted(check), ""));
    for (Stretch value : returnedValues) {
      if (nothing) {
        marks.wrap(value, "({ ", "; %s(void)0; })".formatted(check));
      } else {
        marks.wrap(
            value,
            "({ %s %s = (".formatted(spell(unit, unit.type().result()), RESULT),
            "); %s%s; })".formatted(check, RESULT));
      }
    }
  }

  private String argument(SourceModel source, FunctionInfo unit, OracleBinding binding, int index) {
    FunctionInfo.Parameter own = binding.function().parameters().get(index);
    return switch (binding.arguments().get(index)) {
      case OracleBinding.Result _ -> RESULT;
      case OracleBinding.After(int parameter) -> passed(unit, parameter);
      case OracleBinding.Before(int parameter) -> {
        CType type = CallSequence.parameterTypes(unit).get(parameter);
        if (type instanceof CType.Pointer pointer) {
          yield pointee(
              binding.function(), own, unit.parameters().get(parameter), pointer.pointee());
        }
        requireShallow(binding.function(), own, type);
        yield passed(unit, parameter);
      }
      case OracleBinding.VariableBefore(String irName) -> {
        VariableInfo variable =
            source.variables().stream()
                .filter(each -> each.irName().equals(irName))
                .findFirst()
                .orElseThrow();
        requireShallow(binding.function(), own, variable.type());
        String copy = marks.temporary();
        entry.append(
            "__typeof_unqual__(%2$s) %1$s; __builtin_memcpy(&%1$s, (void *)&%2$s, sizeof %1$s); "
                .formatted(copy, variable.name()));
        yield copy;
      }
    };
  }

  /** The argument as the caller passed it; the unit may assign to its parameter. */
  private String passed(FunctionInfo unit, int parameter) {
    String copy = marks.temporary();
    String type = spell(unit, CallSequence.parameterTypes(unit).get(parameter));
    String cast = type.endsWith("*") ? "(void *)" : "";
    entry.append(
        "%s %s = %s%s; ".formatted(type, copy, cast, unit.parameters().get(parameter).name()));
    return copy;
  }

  private String pointee(
      FunctionInfo judge,
      FunctionInfo.Parameter own,
      FunctionInfo.Parameter pointer,
      CType element) {
    requireShallow(judge, own, element);
    long count =
        Optional.ofNullable(postcondition.lengths().get(pointer.name()))
            .or(() -> declaredLength(pointer))
            .or(() -> declaredLength(own))
            .or(() -> use(own).elements().stream().boxed().findFirst())
            .filter(
                n ->
                    n == 0
                        || (element.sizeBytes() > 0 && n <= MAX_COPIED_BYTES / element.sizeBytes()))
            .orElseThrow(
                () ->
                    refused(
                        judge,
                        "Farkas cannot tell how many elements to copy for '%s'"
                            .formatted(own.name()),
                        "give --length %1$s=N or --string %1$s=N, for at most 64 KiB"
                            .formatted(pointer.name())));
    if (count == 0) {
      String same = marks.temporary();
      entry.append("void *%s = (void *)%s; ".formatted(same, pointer.name()));
      return same;
    }
    String copy = marks.temporary();
    String address = marks.temporary();
    entry.append(
        ("__typeof_unqual__(*%3$s) %1$s[%4$d]; void *%2$s = 0;"
                + " if (%3$s) { __builtin_memcpy(%1$s, (void *)%3$s, sizeof %1$s); %2$s = %1$s; } ")
            .formatted(copy, address, pointer.name(), count));
    return address;
  }

  private static Optional<Long> declaredLength(FunctionInfo.Parameter parameter) {
    return parameter.declaredType() instanceof CType.Array array && array.count() > 0
        ? Optional.of(array.count())
        : Optional.empty();
  }

  private OldValueUse use(FunctionInfo.Parameter parameter) {
    return uses.getOrDefault(parameter.name(), OldValueUse.NONE);
  }

  private void requireShallow(FunctionInfo judge, FunctionInfo.Parameter own, CType copied) {
    if (copied instanceof CType.Pointer || (copied.containsPointer() && !use(own).onlyNumbers())) {
      throw refused(
          judge,
          "'%s' holds pointers, and what they point to is not copied before the call"
              .formatted(own.name()),
          "read only its numbers in the postcondition");
    }
  }

  private static String spell(FunctionInfo unit, CType type) {
    return AbiTypes.spell(type)
        .orElseThrow(
            () ->
                refused(
                    unit,
                    "'%s' passes a structure that has no name".formatted(unit.name()),
                    "give the type a tag or a typedef name"));
  }

  private static DiagnosticException refused(FunctionInfo function, String message, String advice) {
    return DiagnosticException.user("bad-postcondition", function.where(), message, advice);
  }
}
