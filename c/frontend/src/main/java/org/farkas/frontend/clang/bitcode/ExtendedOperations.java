package org.farkas.frontend.clang.bitcode;

import java.util.Optional;
import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.ExtendedFloat;

/**
 * Turns operations on {@code long double} into calls of the models in {@code extended.c} and {@code
 * long_doubles.c}. Conversions with types that those do not know stay, and are unsupported.
 */
final class ExtendedOperations {
  private final Lowering lowering;
  private final LLVMBuilderRef builder;
  private final LLVMTypeRef word;

  /** The widths of the fields of a narrower format. */
  private record Format(int exponentBits, int fractionBits) {
    static Optional<Format> of(LLVMValueRef value) {
      return switch (Lowering.typeKind(value)) {
        case LLVM.LLVMFloatTypeKind -> Optional.of(new Format(8, 23));
        case LLVM.LLVMDoubleTypeKind -> Optional.of(new Format(11, 52));
        default -> Optional.empty();
      };
    }

    int bits() {
      return 1 + exponentBits + fractionBits;
    }
  }

  ExtendedOperations(Lowering lowering) {
    this.lowering = lowering;
    this.builder = lowering.builder();
    this.word = lowering.integer(Long.SIZE);
  }

  Optional<LLVMValueRef> lowered(LLVMValueRef instruction) {
    if (LLVM.LLVMGetNumOperands(instruction) == 0) {
      return Optional.empty();
    }
    LLVMValueRef first = LLVM.LLVMGetOperand(instruction, 0);
    if (!isExtended(instruction) && !isExtended(first)) {
      return Optional.empty();
    }
    LLVMTypeRef type = LLVM.LLVMTypeOf(instruction);
    int opcode = LLVM.LLVMGetInstructionOpcode(instruction);
    return switch (opcode) {
      case LLVM.LLVMFAdd -> binary("__extended_add", type, instruction);
      case LLVM.LLVMFSub -> binary("__extended_subtract", type, instruction);
      case LLVM.LLVMFMul -> binary("__extended_multiply", type, instruction);
      case LLVM.LLVMFDiv -> binary("__extended_divide", type, instruction);
      case LLVM.LLVMFRem -> binary("fmodl", type, instruction);
      case LLVM.LLVMFNeg ->
          Optional.of(withSign(first, LLVM.LLVMBuildNot(builder, bits(first), "")));
      case LLVM.LLVMFCmp ->
          binary("__extended_compare", lowering.integer(Integer.SIZE), instruction)
              .map(order -> isIn(order, lowering.constant(LLVM.LLVMGetFCmpPredicate(instruction))));
      case LLVM.LLVMSIToFP, LLVM.LLVMUIToFP -> ofInteger(first, type, opcode == LLVM.LLVMSIToFP);
      case LLVM.LLVMFPToSI, LLVM.LLVMFPToUI -> toInteger(first, type, opcode == LLVM.LLVMFPToSI);
      case LLVM.LLVMFPExt -> Format.of(first).map(format -> widened(first, format, type));
      case LLVM.LLVMFPTrunc -> Format.of(instruction).map(format -> narrowed(first, format, type));
      case LLVM.LLVMCall ->
          intrinsic(Intrinsics.operation(instruction), type, Lowering.arguments(instruction));
      default -> Optional.empty();
    };
  }

  private static boolean isExtended(LLVMValueRef value) {
    return Lowering.typeKind(value) == LLVM.LLVMX86_FP80TypeKind;
  }

  private Optional<LLVMValueRef> binary(String model, LLVMTypeRef type, LLVMValueRef instruction) {
    return Optional.of(
        lowering.call(
            model, type, LLVM.LLVMGetOperand(instruction, 0), LLVM.LLVMGetOperand(instruction, 1)));
  }

  private Optional<LLVMValueRef> intrinsic(
      String operation, LLVMTypeRef type, LLVMValueRef[] arguments) {
    return switch (operation) {
      case "fabs" ->
          Optional.of(
              withSign(arguments[0], LLVM.LLVMConstNull(lowering.integer(ExtendedFloat.BITS))));
      case "copysign" -> Optional.of(withSign(arguments[0], bits(arguments[1])));
      case "is.fpclass" ->
          Optional.of(
              isIn(
                  lowering.call("__extended_class", lowering.integer(Integer.SIZE), arguments[0]),
                  arguments[1]));
      case "minnum" -> library("fminl", type, arguments);
      case "maxnum" -> library("fmaxl", type, arguments);
      case "sqrt", "floor", "ceil", "trunc", "round", "roundeven", "rint", "nearbyint" ->
          library(operation + "l", type, arguments);
      default -> Optional.empty();
    };
  }

  private Optional<LLVMValueRef> library(String name, LLVMTypeRef type, LLVMValueRef[] arguments) {
    return lowering.isOfLibrary(name)
        ? Optional.of(lowering.call(name, type, arguments))
        : Optional.empty();
  }

  private LLVMValueRef bits(LLVMValueRef number) {
    return LLVM.LLVMBuildBitCast(builder, number, lowering.integer(ExtendedFloat.BITS), "");
  }

  /** A number with the highest of some bits as its sign. */
  private LLVMValueRef withSign(LLVMValueRef number, LLVMValueRef bits) {
    LLVMTypeRef type = LLVM.LLVMTypeOf(bits);
    LLVMValueRef mask =
        LLVM.LLVMBuildLShr(builder, LLVM.LLVMConstAllOnes(type), LLVM.LLVMConstInt(type, 1, 0), "");
    LLVMValueRef magnitude = LLVM.LLVMBuildAnd(builder, bits(number), mask, "");
    LLVMValueRef sign = LLVM.LLVMBuildAnd(builder, bits, LLVM.LLVMConstNot(mask), "");
    return LLVM.LLVMBuildBitCast(
        builder, LLVM.LLVMBuildOr(builder, sign, magnitude, ""), LLVM.LLVMTypeOf(number), "");
  }

  private LLVMValueRef isIn(LLVMValueRef bit, LLVMValueRef set) {
    return LLVM.LLVMBuildIsNotNull(builder, LLVM.LLVMBuildAnd(builder, bit, set, ""), "");
  }

  private Optional<LLVMValueRef> ofInteger(LLVMValueRef number, LLVMTypeRef type, boolean signed) {
    if (LLVM.LLVMGetIntTypeWidth(LLVM.LLVMTypeOf(number)) > Long.SIZE) {
      return Optional.empty();
    }
    LLVMValueRef wide = LLVM.LLVMBuildIntCast2(builder, number, word, signed ? 1 : 0, "");
    return Optional.of(
        lowering.call("__extended_of_integer", type, wide, lowering.constant(signed ? 1 : 0)));
  }

  private Optional<LLVMValueRef> toInteger(LLVMValueRef number, LLVMTypeRef type, boolean signed) {
    int bits = LLVM.LLVMGetIntTypeWidth(type);
    if (bits > Long.SIZE) {
      return Optional.empty();
    }
    LLVMValueRef wide =
        lowering.call(
            "__extended_to_integer",
            word,
            number,
            lowering.constant(signed ? 1 : 0),
            lowering.constant(bits));
    return Optional.of(LLVM.LLVMBuildTruncOrBitCast(builder, wide, type, ""));
  }

  private LLVMValueRef widened(LLVMValueRef number, Format format, LLVMTypeRef type) {
    LLVMValueRef bits = LLVM.LLVMBuildBitCast(builder, number, lowering.integer(format.bits()), "");
    return converted(
        "__extended_widen", type, LLVM.LLVMBuildZExtOrBitCast(builder, bits, word, ""), format);
  }

  private LLVMValueRef narrowed(LLVMValueRef number, Format format, LLVMTypeRef type) {
    LLVMValueRef wide = converted("__extended_narrow", word, number, format);
    LLVMValueRef bits =
        LLVM.LLVMBuildTruncOrBitCast(builder, wide, lowering.integer(format.bits()), "");
    return LLVM.LLVMBuildBitCast(builder, bits, type, "");
  }

  private LLVMValueRef converted(
      String model, LLVMTypeRef type, LLVMValueRef value, Format format) {
    return lowering.call(
        model,
        type,
        value,
        lowering.constant(format.exponentBits()),
        lowering.constant(format.fractionBits()));
  }
}
