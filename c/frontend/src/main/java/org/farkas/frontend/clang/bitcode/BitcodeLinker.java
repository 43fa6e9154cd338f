package org.farkas.frontend.clang.bitcode;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.frontend.clang.lowering.Startup;
import org.jspecify.annotations.NullMarked;

/**
 * Links the bitcode of a C++ file with that of other files. This precedes the lowering, which needs
 * all classes, exceptions and initialisers of the program in one module.
 */
@NullMarked
public final class BitcodeLinker {

  private BitcodeLinker() {}

  /**
   * Writes the linked program. Of an inline function, the first file's copy is kept.
   *
   * @param others the bitcode of each source file
   * @return for each source file, the functions whose code comes from it
   * @throws DiagnosticException if a name is defined twice
   */
  public static Map<Path, Set<String>> link(
      Path own, SequencedMap<Path, Path> others, Path output) {
    Map<Path, Set<String>> added = new HashMap<>();
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(own)) {

      Set<String> known = bodies(file.module());
      for (Map.Entry<Path, Path> each : others.entrySet()) {
        LLVMModuleRef other = BitcodeFile.parse(each.getValue(), file.context());
        prepare(other, each.getKey(), Startup.OTHER_FILE + (added.size() + 1), file.module());
        if (!file.link(other)) {
          throw DiagnosticException.user(
              "defined-twice",
              each.getKey() + " cannot be linked with the other files",
              "do not link this file");
        }
        Set<String> bodies = bodies(file.module());
        bodies.removeIf(name -> !known.add(name));
        added.put(each.getKey(), bodies);
      }
      file.write(output);
    }
    return added;
  }

  private static Set<String> bodies(LLVMModuleRef module) {
    return Llvm.functions(module).stream()
        .filter(function -> LLVM.LLVMIsDeclaration(function) == 0)
        .map(Llvm::name)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static void prepare(LLVMModuleRef other, Path source, String suffix, LLVMModuleRef own) {
    for (LLVMValueRef variable : Llvm.globals(other)) {
      if (ModuleContext.internal(variable) && LLVM.LLVMIsGlobalConstant(variable) == 0) {
        rename(variable, suffix);
      }
      requireUnique(variable, source, own);
    }
    for (LLVMValueRef function : Llvm.functions(other)) {
      // The code of an extern template has no marks here, so a proof would miss its targets.
      LLVMValueRef present = LLVM.LLVMGetNamedFunction(own, Llvm.name(function));
      if (LLVM.LLVMGetLinkage(function) == LLVM.LLVMWeakODRLinkage
          && Llvm.exists(present)
          && LLVM.LLVMIsDeclaration(present) != 0) {
        rename(function, suffix);
      }
      requireUnique(function, source, own);
    }
  }

  private static void rename(LLVMValueRef symbol, String suffix) {
    Llvm.rename(symbol, Llvm.name(symbol) + suffix);
  }

  /** LLVM would rename a local symbol of the first file, such as an entry. */
  private static void requireUnique(LLVMValueRef symbol, Path source, LLVMModuleRef own) {
    String name = Llvm.name(symbol);
    LLVMValueRef function = LLVM.LLVMGetNamedFunction(own, name);
    LLVMValueRef present = Llvm.exists(function) ? function : LLVM.LLVMGetNamedGlobal(own, name);
    if (Llvm.exists(present)
        && !ModuleContext.internal(symbol)
        && (ModuleContext.internal(present)
            || (ModuleContext.strong(present) && ModuleContext.strong(symbol)))) {
      throw DiagnosticException.user(
          "defined-twice",
          "%s is defined in %s and in another file of the program"
              .formatted(Demangler.readable(name), source),
          "give only one of the two files");
    }
  }
}
