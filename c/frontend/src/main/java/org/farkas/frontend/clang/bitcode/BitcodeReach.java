package org.farkas.frontend.clang.bitcode;

import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.jspecify.annotations.NullMarked;

/**
 * What some definitions of a file use, directly or not. The file's initialisers always count.
 *
 * @param needed the symbols of other files and libraries
 */
@NullMarked
public record BitcodeReach(Set<String> needed, boolean accessesVolatile) {
  public static BitcodeReach of(Path path, Set<String> roots) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(path)) {
      file.keepOnly(roots);
      Set<String> needed = new TreeSet<>();
      boolean accessesVolatile = false;
      for (LLVMValueRef each : file.symbols()) {
        if (LLVM.LLVMIsDeclaration(each) != 0 && !Llvm.name(each).startsWith("llvm.")) {
          needed.add(Llvm.name(each));
        }
      }
      for (LLVMValueRef function : Llvm.functions(file.module())) {
        for (LLVMValueRef each : Llvm.instructions(function)) {
          int opcode = LLVM.LLVMGetInstructionOpcode(each);
          accessesVolatile |=
              (opcode == LLVM.LLVMLoad || opcode == LLVM.LLVMStore)
                  && LLVM.LLVMGetVolatile(each) != 0;
        }
      }
      return new BitcodeReach(needed, accessesVolatile);
    }
  }
}
