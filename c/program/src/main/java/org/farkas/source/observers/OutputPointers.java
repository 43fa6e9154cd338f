package org.farkas.source.observers;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/** The types of the pointers that a unit may set in the plain objects of a test. */
@NullMarked
public final class OutputPointers {
  private final Set<String> found = new TreeSet<>();
  private final Set<String> records = new HashSet<>();

  private OutputPointers() {}

  /** Their {@linkplain #spelling spellings}. */
  static Set<String> in(List<FunctionInfo> functions, List<VariableInfo> variables) {
    OutputPointers pointers = new OutputPointers();
    variables.forEach(each -> pointers.add(each.type()));
    for (FunctionInfo function : functions) {
      for (CType given :
          function.defined() ? function.type().parameters() : List.of(function.type().result())) {
        pointers.add(given instanceof CType.Pointer it ? it.pointee() : given);
      }
    }
    return pointers.found;
  }

  private void add(CType type) {
    switch (type) {
      case CType.Pointer it -> {
        found.add(spelling(it));
        add(it.pointee());
      }
      case CType.Array it -> add(it.element());
      case CType.Record it when it.complete() && records.add(it.spelling()) ->
          it.fields().forEach(each -> add(each.type()));
      default -> {}
    }
  }

  /** The type as which a value is observed. */
  public static String spelling(CType type) {
    return switch (type) {
      case CType.Pointer it -> spelling(it.pointee()) + (it.pointeeConst() ? " const *" : " *");
      case CType.Int it when it.spelling().equals("char") -> "char";
      case CType.Enumeration it -> it.spelling();
      case CType.Int _, CType.Floating _, CType.Record _ -> AbiTypes.spell(type).orElse("void");
      default -> "void";
    };
  }
}
