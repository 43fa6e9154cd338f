package org.farkas.frontend.clang.nativecode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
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
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(bitcode)) {
      return link(file, generated);
    }
  }

  /** Returns whether it fits; if not, the file is of no further use. */
  static boolean link(BitcodeFile file, Path generated) {
    LLVMModuleRef added = BitcodeFile.parse(generated, file.context());
    Map<String, LLVMValueRef> own = new HashMap<>();
    file.symbols().forEach(each -> own.put(Llvm.name(each), each));
    Set<String> statics = new HashSet<>();
    for (LLVMValueRef symbol :
        Stream.concat(Llvm.functions(added).stream(), Llvm.globals(added).stream()).toList()) {
      String name = Llvm.name(symbol);
      boolean declared = LLVM.LLVMIsDeclaration(symbol) != 0;
      LLVMValueRef other = own.get(declared ? name : name.replace(NativeBitcode.WRAPPER, ""));
      if (other == null) {
        continue;
      }
      if (!agree(symbol, other)) {
        DebugLog.log("generated code has another type for %s", name);
        return false;
      }
      if (declared && LLVM.LLVMGetLinkage(other) == LLVM.LLVMInternalLinkage) {
        statics.add(name);
        LLVM.LLVMSetLinkage(other, LLVM.LLVMExternalLinkage);
      }
    }
    if (!file.link(added)) {
      return false;
    }
    file.symbols().stream()
        .filter(each -> statics.contains(Llvm.name(each)))
        .forEach(each -> LLVM.LLVMSetLinkage(each, LLVM.LLVMInternalLinkage));
    return true;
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
