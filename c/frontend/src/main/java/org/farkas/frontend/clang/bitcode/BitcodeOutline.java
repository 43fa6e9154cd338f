package org.farkas.frontend.clang.bitcode;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.CppStub;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the {@linkplain Module#isOutline outline} of a C++ program whose bitcode cannot be lowered,
 * read or initialised. Each function starts with an unsupported instruction, so all its tests come
 * from native runs. The calls that follow give it its scope, stubs and variables.
 */
@NullMarked
public final class BitcodeOutline {
  private static final String REASON = "a file that Farkas cannot analyse";

  /** Larger variables are no inputs. */
  private static final long MOST_VARIABLE_BYTES = 1 << 20;

  private final ModuleContext context;
  private final SequencedMap<String, Global> globals = new LinkedHashMap<>();

  private BitcodeOutline(ModuleContext context) {
    this.context = context;
  }

  public static Module read(Path bitcode, Columns columns) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(bitcode)) {
      file.dropObservers();
      return new BitcodeOutline(ModuleContext.of(file, "", columns)).module(file);
    }
  }

  private Module module(BitcodeFile file) {
    Llvm.globals(file.module()).forEach(this::addVariable);
    SequencedMap<String, Function> functions = new LinkedHashMap<>();
    for (LLVMValueRef each : Llvm.functions(file.module())) {
      if (isKept(each)) {
        Function signature = FunctionReader.signature(context, each);
        boolean stub = LLVM.LLVMIsDeclaration(each) != 0;
        functions.put(signature.name(), stub ? signature : withBody(signature, usedBy(each)));
      }
    }
    Function marker =
        new Function(
            Module.OUTLINE,
            new Type.Void(),
            List.of(),
            List.of(),
            true,
            true,
            false,
            Set.of(),
            0,
            List.of(),
            SourceSpan.UNKNOWN);
    functions.put(Module.OUTLINE, withBody(marker, Set.of()));
    return new Module(
        functions, globals, context.types().pointerBytes(), context.types().littleEndian());
  }

  /** Any other declaration would become a stub of C. */
  private boolean isKept(LLVMValueRef function) {
    return LLVM.LLVMIsDeclaration(function) == 0
        || context.name(function).startsWith(CppStub.PREFIX);
  }

  private void addVariable(LLVMValueRef variable) {
    String name = context.name(variable);
    if (LLVM.LLVMIsDeclaration(variable) != 0
        || LLVM.LLVMIsGlobalConstant(variable) != 0
        || name.startsWith("llvm.")
        || name.contains("__farkas_")) {
      return;
    }
    LLVMTypeRef type = LLVM.LLVMGlobalGetValueType(variable);
    long sizeBytes = context.types().allocatedBytes(type);
    int alignBytes = context.types().alignBytes(type);
    if (sizeBytes <= MOST_VARIABLE_BYTES) {
      globals.put(name, new Global(name, sizeBytes, alignBytes, false, false, Optional.empty()));
    }
  }

  /** The functions and variables that a body names, also through tables of virtual methods. */
  private Set<Value> usedBy(LLVMValueRef function) {
    Set<Value> used = new LinkedHashSet<>();
    Set<LLVMValueRef> seen = new HashSet<>();
    Deque<LLVMValueRef> users = new ArrayDeque<>(Llvm.instructions(function));
    while (!users.isEmpty()) {
      for (LLVMValueRef operand : Llvm.operands(users.remove())) {
        if (!Llvm.exists(operand)
            || !Llvm.exists(LLVM.LLVMIsAConstant(operand))
            || !seen.add(operand)) {
          continue;
        }
        if (!Llvm.exists(LLVM.LLVMIsAFunction(operand))) {
          users.add(operand);
        } else if (isKept(operand)) {
          used.add(new Value.FunctionAddress(context.name(operand)));
        }
        if (Llvm.exists(LLVM.LLVMIsAGlobalVariable(operand))
            && globals.containsKey(context.name(operand))) {
          used.add(new Value.GlobalAddress(context.name(operand), 0));
        }
      }
    }
    return used;
  }

  private static Function withBody(Function signature, Set<Value> used) {
    SourceSpan where = signature.where();
    List<Instruction> body = new ArrayList<>();
    body.add(new Instruction.Unsupported(Optional.empty(), REASON, where));
    for (Value each : used) {
      body.add(
          each instanceof Value.FunctionAddress
              ? new Instruction.Call(Optional.empty(), each, List.of(), List.of(), false, where)
              : new Instruction.Call(
                  Optional.empty(),
                  new Value.FunctionAddress(Module.OUTLINE),
                  List.of(each),
                  List.of(0L),
                  true,
                  where));
    }
    Optional<Value> result =
        Optional.of(signature.result())
            .filter(type -> !(type instanceof Type.Void))
            .map(type -> new Value.Undefined(type, false));
    Block block = new Block(0, "outline", List.of(), body, new Terminator.Return(result, where));
    return signature.withBlocks(List.of(block), signature.parameters().size());
  }
}
