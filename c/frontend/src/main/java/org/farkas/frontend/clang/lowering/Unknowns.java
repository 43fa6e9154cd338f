package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMAddFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildCondBr;
import static org.bytedeco.llvm.global.LLVM.LLVMConstNull;
import static org.bytedeco.llvm.global.LLVM.LLVMCountIncoming;
import static org.bytedeco.llvm.global.LLVM.LLVMCountParams;
import static org.bytedeco.llvm.global.LLVM.LLVMDeleteFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMFunctionType;
import static org.bytedeco.llvm.global.LLVM.LLVMGetBasicBlockTerminator;
import static org.bytedeco.llvm.global.LLVM.LLVMGetFirstUse;
import static org.bytedeco.llvm.global.LLVM.LLVMGetIncomingBlock;
import static org.bytedeco.llvm.global.LLVM.LLVMGetIncomingValue;
import static org.bytedeco.llvm.global.LLVM.LLVMGetInitializer;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedGlobal;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNumArgOperands;
import static org.bytedeco.llvm.global.LLVM.LLVMGetParam;
import static org.bytedeco.llvm.global.LLVM.LLVMGetUndef;
import static org.bytedeco.llvm.global.LLVM.LLVMGlobalGetValueType;
import static org.bytedeco.llvm.global.LLVM.LLVMInternalLinkage;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAConstant;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAGlobalAlias;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAGlobalValue;
import static org.bytedeco.llvm.global.LLVM.LLVMIsDeclaration;
import static org.bytedeco.llvm.global.LLVM.LLVMPHI;
import static org.bytedeco.llvm.global.LLVM.LLVMPositionBuilderAtEnd;
import static org.bytedeco.llvm.global.LLVM.LLVMRemoveEnumAttributeAtIndex;
import static org.bytedeco.llvm.global.LLVM.LLVMReplaceAllUsesWith;
import static org.bytedeco.llvm.global.LLVM.LLVMSetCurrentDebugLocation2;
import static org.bytedeco.llvm.global.LLVM.LLVMSetGlobalConstant;
import static org.bytedeco.llvm.global.LLVM.LLVMSetInitializer;
import static org.bytedeco.llvm.global.LLVM.LLVMSetLinkage;
import static org.bytedeco.llvm.global.LLVM.LLVMTypeOf;
import static org.bytedeco.llvm.global.LLVM.LLVMVoidTypeInContext;
import static org.farkas.frontend.clang.lowering.ModuleEditor.FUNCTION;
import static org.farkas.frontend.clang.lowering.ModuleEditor.RUNTIME;
import static org.farkas.frontend.clang.lowering.ModuleEditor.attribute;
import static org.farkas.frontend.clang.lowering.ModuleEditor.callsOf;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.instructions;
import static org.farkas.frontend.clang.lowering.ModuleEditor.is;
import static org.farkas.frontend.clang.lowering.ModuleEditor.isCall;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;
import static org.farkas.frontend.clang.lowering.ModuleEditor.operands;
import static org.farkas.frontend.clang.lowering.ModuleEditor.users;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.llvm.LLVM.LLVMBasicBlockRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.exec.library.LibraryModels;
import org.farkas.source.CppStub;
import org.jspecify.annotations.NullMarked;

/**
 * Marks as unsupported what the machine would otherwise get wrong in a C++ program: functions and
 * variables without a definition.
 */
@NullMarked
final class Unknowns {

  private final ModuleEditor editor;

  /** Why the contents of a variable are unknown. */
  private final Map<LLVMValueRef, String> reasons = new HashMap<>();

  Unknowns(ModuleEditor editor) {
    this.editor = editor;
  }

  void mark() {
    editor.globals().forEach(this::classify);
    int known;
    do { // a variable that points to an unknown one is unknown
      known = reasons.size();
      for (LLVMValueRef global : editor.globals()) {
        if (LLVMIsDeclaration(global) == 0 && !name(global).startsWith("_ZT")) {
          reason(LLVMGetInitializer(global))
              .ifPresent(reason -> reasons.putIfAbsent(global, reason));
        }
      }
    } while (reasons.size() > known);
    Set<LLVMValueRef> affected =
        reasons.keySet().stream().flatMap(Unknowns::functionsUsing).collect(Collectors.toSet());
    editor.functions().stream()
        .filter(affected::contains)
        .forEach(function -> instructions(function).forEach(this::markUse));
    List<LLVMValueRef> unknown =
        editor.functions().stream().filter(Unknowns::hasNoMeaning).toList();
    LLVMValueRef callbacks = callbacks();
    unknown.forEach(each -> remove(each, callbacks));
  }

  /**
   * A function that may call every function whose address is taken. It never runs, but it keeps
   * what an unsupported function may call back within that function's reach.
   */
  private LLVMValueRef callbacks() {
    List<LLVMValueRef> taken =
        editor.functions().stream()
            .filter(
                each ->
                    LLVMIsDeclaration(each) == 0
                        && !name(each).startsWith("__farkas_")
                        && isAddressTaken(each))
            .toList();
    LLVMTypeRef type =
        LLVMFunctionType(LLVMVoidTypeInContext(editor.context), new PointerPointer<>(1), 0, 0);
    LLVMValueRef callbacks = LLVMAddFunction(editor.module, RUNTIME + "callbacks", type);
    LLVMBasicBlockRef test = editor.append(callbacks);
    LLVMSetCurrentDebugLocation2(editor.builder, null);
    for (LLVMValueRef each : taken) {
      LLVMBasicBlockRef call = editor.append(callbacks);
      editor.call(
          LLVMGlobalGetValueType(each),
          each,
          IntStream.range(0, LLVMCountParams(each))
              .mapToObj(i -> LLVMGetUndef(LLVMTypeOf(LLVMGetParam(each, i))))
              .toArray(LLVMValueRef[]::new));
      editor.leave(callbacks);
      LLVMBasicBlockRef next = editor.append(callbacks);
      LLVMPositionBuilderAtEnd(editor.builder, test);
      LLVMBuildCondBr(editor.builder, editor.unwinding(), call, next);
      LLVMPositionBuilderAtEnd(editor.builder, next);
      test = next;
    }
    editor.leave(callbacks);
    return callbacks;
  }

  /** Lists for the linker, which keep the entries and the initialisers, do not count. */
  private static boolean isAddressTaken(LLVMValueRef function) {
    return users(function).stream()
        .anyMatch(
            user ->
                isCall(user)
                    ? operands(user).subList(0, LLVMGetNumArgOperands(user)).contains(function)
                    : !isForLinker(user));
  }

  private static boolean isForLinker(LLVMValueRef user) {
    if (exists(LLVMIsAGlobalValue(user))) {
      return name(user).startsWith("llvm.")
          || name(user).equals(StartupLists.INITIALISERS)
          || exists(LLVMIsAGlobalAlias(user));
    }
    return exists(LLVMIsAConstant(user)) && users(user).stream().allMatch(Unknowns::isForLinker);
  }

  private void classify(LLVMValueRef global) {
    String name = name(global);
    if (LLVMIsDeclaration(global) == 0) {
      return;
    }
    if (StandardStreams.VARIABLES.contains(name)) {
      return; // the machine knows them
    }
    LLVMValueRef model =
        LLVMGetNamedGlobal(
            editor.module,
            RUNTIME + (name.matches("_ZTV" + CppLowering.ERRORS) ? "message_table" : name));
    if (name.startsWith("_Z") && exists(model)) {
      LLVMReplaceAllUsesWith(global, model);
    } else if (!name.matches("__dso_handle|_ZSt7nothrow")) {
      reasons.put(
          global,
          "the variable %s, which the file does not define".formatted(Demangler.readable(name)));
    }
    LLVMSetInitializer(global, LLVMConstNull(LLVMGlobalGetValueType(global)));
    LLVMSetLinkage(global, LLVMInternalLinkage);
    LLVMSetGlobalConstant(global, 1);
  }

  private Optional<String> reason(LLVMValueRef value) {
    if (!exists(LLVMIsAConstant(value)) || exists(LLVMIsAGlobalValue(value))) {
      return Optional.ofNullable(reasons.get(value));
    }
    return reasonOfOperands(value);
  }

  private Optional<String> reasonOfOperands(LLVMValueRef user) {
    return operands(user).stream().flatMap(each -> reason(each).stream()).findFirst();
  }

  private static Stream<LLVMValueRef> functionsUsing(LLVMValueRef constant) {
    return users(constant).stream()
        .filter(user -> !exists(LLVMIsAGlobalValue(user)))
        .flatMap(
            user ->
                exists(LLVMIsAConstant(user))
                    ? functionsUsing(user)
                    : Stream.of(LLVM.LLVMGetBasicBlockParent(LLVM.LLVMGetInstructionParent(user))));
  }

  private void markUse(LLVMValueRef instruction) {
    if (!is(instruction, LLVMPHI)) {
      markBefore(instruction, reasonOfOperands(instruction));
      return;
    }
    for (int i = 0; i < LLVMCountIncoming(instruction); i++) {
      markBefore(
          LLVMGetBasicBlockTerminator(LLVMGetIncomingBlock(instruction, i)),
          reason(LLVMGetIncomingValue(instruction, i)));
    }
  }

  private void markBefore(LLVMValueRef place, Optional<String> reason) {
    if (reason.isPresent()) {
      editor.before(place);
      editor.unsupported(reason.get());
    }
  }

  /** Whether a function has neither source nor a model that works in a C++ program. */
  static boolean hasNoMeaning(LLVMValueRef function) {
    LibraryModels.Treatment treatment = LibraryModels.treatment(name(function));
    return LLVMIsDeclaration(function) != 0
        && !name(function).startsWith(CppStub.PREFIX)
        && (name(function).matches("qsort|bsearch") // no exception would pass their models
            || treatment == LibraryModels.Treatment.STUB
            || (treatment == LibraryModels.Treatment.MODELLED_FOR_INPUT
                && !StandardStreams.canRead(function)));
  }

  /** No declaration may remain: it would become a stub, which needs the types of C. */
  private void remove(LLVMValueRef function, LLVMValueRef callbacks) {
    String reason =
        name(function).startsWith(CppStub.REAL)
            ? "a call of %s, for which a stub stands in".formatted(name(function))
            : "a call of %s, which has neither source nor a model"
                .formatted(Demangler.readable(name(function)));
    for (LLVMValueRef call : callsOf(function)) {
      editor.before(call);
      editor.unsupported(reason);
    }
    if (!exists(LLVMGetFirstUse(function))) {
      LLVMDeleteFunction(function);
      return;
    }
    LLVMSetLinkage(function, LLVMInternalLinkage);
    LLVMRemoveEnumAttributeAtIndex(function, FUNCTION, attribute("noreturn"));
    editor.append(function);
    LLVMSetCurrentDebugLocation2(editor.builder, null);
    editor.unsupported(reason);
    editor.call(LLVMGlobalGetValueType(callbacks), callbacks);
    editor.leave(function);
  }
}
