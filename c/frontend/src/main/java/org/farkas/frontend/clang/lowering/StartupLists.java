package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMAddGlobal;
import static org.bytedeco.llvm.global.LLVM.LLVMArrayTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMConstArray2;
import static org.bytedeco.llvm.global.LLVM.LLVMConstIntGetZExtValue;
import static org.bytedeco.llvm.global.LLVM.LLVMDIGlobalVariableExpressionGetVariable;
import static org.bytedeco.llvm.global.LLVM.LLVMDITypeGetName;
import static org.bytedeco.llvm.global.LLVM.LLVMDisposeValueMetadataEntries;
import static org.bytedeco.llvm.global.LLVM.LLVMDoubleTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMFloatTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMGetCalledValue;
import static org.bytedeco.llvm.global.LLVM.LLVMGetDINodeTag;
import static org.bytedeco.llvm.global.LLVM.LLVMGetElementType;
import static org.bytedeco.llvm.global.LLVM.LLVMGetInitializer;
import static org.bytedeco.llvm.global.LLVM.LLVMGetMDKindIDInContext;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedGlobal;
import static org.bytedeco.llvm.global.LLVM.LLVMGetOperand;
import static org.bytedeco.llvm.global.LLVM.LLVMGetTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMGlobalCopyAllMetadata;
import static org.bytedeco.llvm.global.LLVM.LLVMGlobalGetValueType;
import static org.bytedeco.llvm.global.LLVM.LLVMIntegerTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMIsDeclaration;
import static org.bytedeco.llvm.global.LLVM.LLVMIsGlobalConstant;
import static org.bytedeco.llvm.global.LLVM.LLVMIsThreadLocal;
import static org.bytedeco.llvm.global.LLVM.LLVMMetadataAsValue;
import static org.bytedeco.llvm.global.LLVM.LLVMPointerTypeInContext;
import static org.bytedeco.llvm.global.LLVM.LLVMSetInitializer;
import static org.bytedeco.llvm.global.LLVM.LLVMTypeOf;
import static org.bytedeco.llvm.global.LLVM.LLVMValueAsMetadata;
import static org.bytedeco.llvm.global.LLVM.LLVMValueMetadataEntriesGetKind;
import static org.bytedeco.llvm.global.LLVM.LLVMValueMetadataEntriesGetMetadata;
import static org.farkas.frontend.clang.lowering.ModuleEditor.RUNTIME;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.instructions;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;
import static org.farkas.frontend.clang.lowering.ModuleEditor.operands;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.javacpp.SizeTPointer;
import org.bytedeco.llvm.LLVM.LLVMMetadataRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueMetadataEntry;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/** Notes in the module, as arrays of addresses, what {@link Startup} needs to know of it. */
@NullMarked
final class StartupLists {
  /** The functions that run before {@code main}, in their order. */
  static final String INITIALISERS = RUNTIME + "initialisers";

  /** The variables that, with all they point to, never change once they are initialised. */
  static final String IMMUTABLE = RUNTIME + "immutable";

  /** The variables that hold only numbers. */
  static final String NUMERIC = RUNTIME + "numeric";

  /** Containers of numbers and strings: a const one has no mutable part. */
  private static final Pattern VALUE_CLASS =
      Pattern.compile(
          "(\\b(std|__cxx11|basic_string|basic_string_view|char_traits|allocator|vector|array|map|set|less|pair|const|signed|unsigned|bool|char|short|int|long|float|double|\\d+U?L?)\\b|["
              + " ,:<>])++");

  // DWARF 5, section 7.5.3.
  private static final int ARRAY = 0x01;
  private static final int ENUMERATION = 0x04;
  private static final int TYPEDEF = 0x16;
  private static final int BASIC = 0x24;
  private static final int CONST = 0x26;

  /** The operand of a variable's debug information, or a derived type's, that is its type. */
  private static final int TYPE = 3;

  private final ModuleEditor editor;

  StartupLists(ModuleEditor editor) {
    this.editor = editor;
  }

  void add() {
    List<LLVMValueRef> variables =
        editor.globals().stream()
            .filter(each -> LLVMIsDeclaration(each) == 0 && LLVMIsGlobalConstant(each) == 0)
            .filter(each -> !name(each).contains("__farkas_") && !name(each).startsWith("llvm."))
            .toList();
    add(INITIALISERS, initialisers());
    add(
        IMMUTABLE,
        variables.stream()
            .filter(each -> LLVMIsThreadLocal(each) == 0 && isImmutable(each))
            .toList());
    add(
        NUMERIC,
        variables.stream().filter(each -> isNumeric(LLVMGlobalGetValueType(each))).toList());
  }

  private void add(String list, List<LLVMValueRef> members) {
    LLVMValueRef array =
        LLVMConstArray2(
            LLVMPointerTypeInContext(editor.context, 0),
            new PointerPointer<LLVMValueRef>(members.size() + 1L)
                .put(members.toArray(LLVMValueRef[]::new)),
            members.size());
    LLVMSetInitializer(LLVMAddGlobal(editor.module, LLVMTypeOf(array), list), array);
  }

  /** One function for each variable, so that one that cannot be run leaves the others known. */
  private List<LLVMValueRef> initialisers() {
    LLVMValueRef list = LLVMGetNamedGlobal(editor.module, "llvm.global_ctors");
    if (!exists(list)) {
      return List.of();
    }
    return operands(LLVMGetInitializer(list)).stream()
        .sorted(Comparator.comparingLong(each -> LLVMConstIntGetZExtValue(LLVMGetOperand(each, 0))))
        .map(each -> LLVMGetOperand(each, 1))
        .flatMap(
            function ->
                name(function).startsWith("_GLOBAL__")
                    ? instructions(function).stream()
                        .filter(ModuleEditor::isCall)
                        .map(call -> LLVMGetCalledValue(call))
                    : Stream.of(function))
        .toList();
  }

  private static boolean isNumeric(LLVMTypeRef type) {
    return switch (LLVMGetTypeKind(type)) {
      case LLVMIntegerTypeKind, LLVMFloatTypeKind, LLVMDoubleTypeKind -> true;
      case LLVMArrayTypeKind -> isNumeric(LLVMGetElementType(type));
      default -> false; // a structure may hide pointers in a union or in raw storage
    };
  }

  private boolean isImmutable(LLVMValueRef variable) {
    try (SizeTPointer count = new SizeTPointer(1)) {
      LLVMValueMetadataEntry entries = LLVMGlobalCopyAllMetadata(variable, count);
      boolean immutable = false;
      for (int i = 0; i < count.get(); i++) {
        if (LLVMValueMetadataEntriesGetKind(entries, i)
            == LLVMGetMDKindIDInContext(editor.context, "dbg", 3)) {
          LLVMMetadataRef described =
              LLVMDIGlobalVariableExpressionGetVariable(
                  LLVMValueMetadataEntriesGetMetadata(entries, i));
          immutable = hasImmutableType(described, false);
        }
      }
      LLVMDisposeValueMetadataEntries(entries);
      return immutable;
    }
  }

  private boolean hasImmutableType(LLVMMetadataRef node, boolean constant) {
    LLVMValueRef operand = LLVMGetOperand(LLVMMetadataAsValue(editor.context, node), TYPE);
    if (!exists(operand)) {
      return false;
    }
    LLVMMetadataRef type = LLVMValueAsMetadata(operand);
    return switch (LLVMGetDINodeTag(type)) {
      case CONST -> hasImmutableType(type, true);
      case ARRAY, TYPEDEF -> hasImmutableType(type, constant);
      case BASIC, ENUMERATION -> constant;
      default -> constant && isValueClass(type);
    };
  }

  private static boolean isValueClass(LLVMMetadataRef type) {
    try (SizeTPointer length = new SizeTPointer(1)) {
      BytePointer text = LLVMDITypeGetName(type, length);
      String spelled =
          length.get() == 0 ? "" : text.limit(length.get()).getString(StandardCharsets.UTF_8);
      return spelled.contains("std::") && VALUE_CLASS.matcher(spelled).matches();
    }
  }
}
