package org.farkas.frontend.clang.nativecode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMContextRef;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.bitcode.Llvm;
import org.jspecify.annotations.NullMarked;

/**
 * Links code that was compiled without the text of a file, as if it stood at the end of that file.
 * It repeats the file's types, so each function must be called in the way that it is defined.
 */
@NullMarked
public final class GeneratedCode {
  private static final List<String> PASSING = List.of("byval", "sret", "inreg");

  private GeneratedCode() {}

  /** Whether the code can be linked with the file. */
  public static boolean fits(Path bitcode, Path generated) {
    LLVMContextRef context = LLVM.LLVMContextCreate();
    try (PointerScope _ = new PointerScope()) {
      return staticsUsed(
              BitcodeFile.parseSymbols(bitcode, context),
              BitcodeFile.parseSymbols(generated, context))
          .isPresent();
    } finally {
      LLVM.LLVMContextDispose(context);
    }
  }

  /** Returns whether it fits; if not, the file is of no further use. */
  static boolean link(BitcodeFile file, Path generated) {
    LLVMModuleRef added = BitcodeFile.parse(generated, file.context());
    Optional<List<LLVMValueRef>> statics = staticsUsed(file.module(), added);
    if (statics.isEmpty()) {
      return false;
    }
    statics.get().forEach(each -> LLVM.LLVMSetLinkage(each, LLVM.LLVMExternalLinkage));
    boolean linked = file.link(added);
    statics.get().forEach(each -> LLVM.LLVMSetLinkage(each, LLVM.LLVMInternalLinkage));
    return linked;
  }

  /** The file's static functions and variables that the code names; empty if it does not fit. */
  private static Optional<List<LLVMValueRef>> staticsUsed(LLVMModuleRef file, LLVMModuleRef added) {
    Map<String, LLVMValueRef> own = new HashMap<>();
    Llvm.symbols(file).forEach(each -> own.put(Llvm.name(each), each));
    List<LLVMValueRef> statics = new ArrayList<>();
    for (LLVMValueRef symbol : Llvm.symbols(added)) {
      String name = Llvm.name(symbol);
      boolean declared = LLVM.LLVMIsDeclaration(symbol) != 0;
      LLVMValueRef other = own.get(declared ? name : name.replace(NativeBitcode.WRAPPER, ""));
      if (other != null && !agree(symbol, other)) {
        DebugLog.log("generated code has another type for %s", name);
        return Optional.empty();
      }
      if (other != null && declared && LLVM.LLVMGetLinkage(other) == LLVM.LLVMInternalLinkage) {
        statics.add(other);
      }
    }
    return Optional.of(statics);
  }

  private static boolean agree(LLVMValueRef generated, LLVMValueRef own) {
    if (!Llvm.exists(LLVM.LLVMIsAFunction(generated))) {
      return Llvm.exists(LLVM.LLVMIsAGlobalVariable(own))
          && LLVM.LLVMIsThreadLocal(generated) == LLVM.LLVMIsThreadLocal(own);
    }
    if (!Llvm.exists(LLVM.LLVMIsAFunction(own))) {
      return false;
    }
    LLVMTypeRef type = LLVM.LLVMGlobalGetValueType(own);
    LLVMTypeRef repeated = LLVM.LLVMGlobalGetValueType(generated);
    if (LLVM.LLVMIsDeclaration(own) != 0 && LLVM.LLVMCountParams(generated) == 0) {
      // A stub without a prototype, or a function that is named only for its address.
      return LLVM.LLVMIsDeclaration(generated) != 0
          || LLVM.LLVMGetReturnType(type).equals(LLVM.LLVMGetReturnType(repeated));
    }
    return type.equals(repeated)
        && LLVM.LLVMGetFunctionCallConv(generated) == LLVM.LLVMGetFunctionCallConv(own)
        && passing(generated).equals(passing(own));
  }

  private static List<Boolean> passing(LLVMValueRef function) {
    List<Boolean> present = new ArrayList<>();
    for (String name : PASSING) {
      int attribute = Llvm.attribute(name);
      for (int i = LLVM.LLVMCountParams(function); i > 0; i--) {
        present.add(Llvm.exists(LLVM.LLVMGetEnumAttributeAtIndex(function, i, attribute)));
      }
    }
    return present;
  }
}
