package org.farkas.frontend.clang.bitcode;

import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.jspecify.annotations.NullMarked;

/**
 * The symbol table of a bitcode file.
 *
 * @param functions those that it defines for other files, but not as weak
 * @param variables the same of variables
 * @param needed what it uses and does not define
 * @param indivisible whether it has constructor functions or aliases, which no call shows
 */
@NullMarked
public record BitcodeSymbols(
    Set<String> functions, Set<String> variables, Set<String> needed, boolean indivisible) {

  /** Reads the table, but no code. */
  public static BitcodeSymbols of(Path path) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(path)) {
      Set<String> needed = new TreeSet<>();
      Set<String> functions = defined(Llvm.functions(file.module()), needed);
      // The constructors and destructors of C++ have second names.
      defined(Llvm.aliases(file.module()), needed).stream()
          .filter(name -> name.startsWith("_Z"))
          .forEach(functions::add);
      Set<String> variables = defined(Llvm.globals(file.module()), needed);
      boolean indivisible =
          !Llvm.aliases(file.module()).isEmpty()
              || Llvm.exists(LLVM.LLVMGetNamedGlobal(file.module(), "llvm.global_ctors"))
              || Llvm.exists(LLVM.LLVMGetNamedGlobal(file.module(), "llvm.global_dtors"));
      functions.remove("main");
      needed.removeIf(name -> name.startsWith("llvm.") || name.startsWith(NativeChecks.HANDLER));
      return new BitcodeSymbols(functions, variables, needed, indivisible);
    }
  }

  private static Set<String> defined(Iterable<LLVMValueRef> symbols, Set<String> needed) {
    Set<String> defined = new TreeSet<>();
    for (LLVMValueRef each : symbols) {
      int linkage = LLVM.LLVMGetLinkage(each);
      if (LLVM.LLVMIsDeclaration(each) != 0) {
        needed.add(Llvm.name(each));
      } else if (linkage == LLVM.LLVMExternalLinkage || linkage == LLVM.LLVMCommonLinkage) {
        defined.add(Llvm.name(each));
      }
    }
    return defined;
  }

  public boolean defines(String name) {
    return functions.contains(name) || variables.contains(name);
  }
}
