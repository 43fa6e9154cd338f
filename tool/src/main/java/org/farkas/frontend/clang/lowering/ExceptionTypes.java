package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMGetInitializer;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAGlobalVariable;
import static org.bytedeco.llvm.global.LLVM.LLVMIsDeclaration;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;
import static org.farkas.frontend.clang.lowering.ModuleEditor.operands;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/** Numbers the types of exceptions, and finds their bases in their {@code type_info} objects. */
@NullMarked
final class ExceptionTypes {
  private static final String ROOT = "_ZTISt9exception";
  private static final String LOGIC = "_ZTISt11logic_error";
  private static final String RUN_TIME = "_ZTISt13runtime_error";

  /** The bases of the classes whose {@code type_info} is in the library. */
  private static final Map<String, String> BASES =
      Map.ofEntries(
          Map.entry(LOGIC, ROOT),
          Map.entry(RUN_TIME, ROOT),
          Map.entry("_ZTISt9bad_alloc", ROOT),
          Map.entry("_ZTISt20bad_array_new_length", "_ZTISt9bad_alloc"),
          Map.entry("_ZTISt12domain_error", LOGIC),
          Map.entry("_ZTISt16invalid_argument", LOGIC),
          Map.entry("_ZTISt12length_error", LOGIC),
          Map.entry("_ZTISt12out_of_range", LOGIC),
          Map.entry("_ZTISt11range_error", RUN_TIME),
          Map.entry("_ZTISt14overflow_error", RUN_TIME),
          Map.entry("_ZTISt15underflow_error", RUN_TIME));

  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<Integer, Set<String>> thrown = new TreeMap<>();

  /** The number of a type, from 1. */
  int number(LLVMValueRef typeInfo) {
    return numbers.computeIfAbsent(name(typeInfo), _ -> numbers.size() + 1);
  }

  /**
   * Records that a type is thrown. Returns false if a handler may need an adjusted address, as for
   * pointers and multiple inheritance, or if its bases are unknown.
   */
  boolean addThrown(LLVMValueRef typeInfo) {
    Set<String> names = new HashSet<>();
    thrown.put(number(typeInfo), names);
    return addWithBases(typeInfo, names);
  }

  private static boolean addWithBases(LLVMValueRef typeInfo, Set<String> names) {
    String name = name(typeInfo);
    names.add(name);
    if (!exists(LLVMIsAGlobalVariable(typeInfo)) || name.matches("_ZTI[PM].*")) {
      return false;
    }
    if (LLVMIsDeclaration(typeInfo) != 0) {
      for (String base = BASES.get(name); base != null; base = BASES.get(base)) {
        names.add(base);
      }
      return names.contains(ROOT) || name.matches("_ZTI[a-z]");
    }
    // Itanium C++ ABI 2.9.5: table and name, then one public base at offset 0, or a list of bases.
    List<LLVMValueRef> members = operands(LLVMGetInitializer(typeInfo));
    return members.size() == 2 || (members.size() == 3 && addWithBases(members.getLast(), names));
  }

  /** The numbers of the thrown types that a handler of this type catches. */
  List<Integer> caughtBy(LLVMValueRef typeInfo) {
    String name = name(typeInfo);
    return thrown.entrySet().stream()
        .filter(each -> each.getValue().contains(name))
        .map(Map.Entry::getKey)
        .toList();
  }
}
