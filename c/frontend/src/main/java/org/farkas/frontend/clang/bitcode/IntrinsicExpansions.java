package org.farkas.frontend.clang.bitcode;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;

/** Intrinsics that are a few plain instructions, or a function of the C library by another name. */
final class IntrinsicExpansions {
  /** What clang makes of these functions where they need not set {@code errno}. */
  private static final Set<String> OF_LIBRARY =
      Set.of(
          "sin", "cos", "tan", "asin", "acos", "atan", "atan2", "sinh", "cosh", "tanh", "exp",
          "exp2", "exp10", "log", "log2", "log10", "pow", "ldexp", "lround", "llround", "lrint",
          "llrint");

  /** By the kind of a floating type: how the names of the library's functions end. */
  private static final Map<Integer, String> SUFFIXES =
      Map.of(
          LLVM.LLVMFloatTypeKind, "f", LLVM.LLVMDoubleTypeKind, "", LLVM.LLVMX86_FP80TypeKind, "l");

  private final Lowering lowering;
  private final LLVMBuilderRef builder;

  IntrinsicExpansions(Lowering lowering) {
    this.lowering = lowering;
    this.builder = lowering.builder();
  }

  Optional<LLVMValueRef> lowered(LLVMValueRef call) {
    if (LLVM.LLVMGetInstructionOpcode(call) != LLVM.LLVMCall
        || Lowering.typeKind(call) == LLVM.LLVMVectorTypeKind) {
      return Optional.empty();
    }
    String operation = Intrinsics.operation(call);
    LLVMTypeRef type = LLVM.LLVMTypeOf(call);
    LLVMValueRef[] arguments = Lowering.arguments(call);
    return switch (operation) {
      case "sadd.sat", "ssub.sat", "uadd.sat", "usub.sat" ->
          Optional.of(saturated(operation, arguments[0], arguments[1]));
      // Not minimumnum and maximumnum: clang 20 compiles those wrongly for x86.
      case "minimum", "maximum" -> Optional.of(extreme(operation, arguments[0], arguments[1]));
      case "canonicalize" ->
          Optional.of(LLVM.LLVMBuildFMul(builder, arguments[0], LLVM.LLVMConstReal(type, 1), ""));
      case "ptrmask" -> Optional.of(masked(arguments[0], arguments[1]));
      // Rounding is to the nearest, and no check is optimised away.
      case "get.rounding", "allow.runtime.check" -> Optional.of(LLVM.LLVMConstInt(type, 1, 0));
      case "frexp" -> library(operation, arguments[0]).map(name -> split(name, type, arguments[0]));
      case "sincos" ->
          applied("sin", arguments[0])
              .flatMap(
                  sine -> applied("cos", arguments[0]).map(cosine -> pair(type, sine, cosine)));
      case "powi" ->
          library("__powi", arguments[0]).map(name -> lowering.call(name, type, arguments));
      default ->
          OF_LIBRARY.contains(operation)
              ? library(operation, arguments[0]).map(name -> lowering.call(name, type, arguments))
              : Optional.empty();
    };
  }

  /** The name of the library's function for a number's type. */
  private Optional<String> library(String function, LLVMValueRef number) {
    return Optional.ofNullable(SUFFIXES.get(Lowering.typeKind(number)))
        .map(function::concat)
        .filter(lowering::isOfLibrary);
  }

  private LLVMValueRef saturated(String operation, LLVMValueRef left, LLVMValueRef right) {
    LLVMTypeRef type = LLVM.LLVMTypeOf(left);
    LLVMValueRef zero = LLVM.LLVMConstNull(type);
    LLVMValueRef ones = LLVM.LLVMConstAllOnes(type);
    boolean adds = operation.contains("add");
    LLVMValueRef wrapped =
        LLVM.LLVMBuildBinOp(builder, adds ? LLVM.LLVMAdd : LLVM.LLVMSub, left, right, "");
    if (operation.startsWith("u")) {
      return select(
          compare(adds ? LLVM.LLVMIntULT : LLVM.LLVMIntUGT, wrapped, left),
          adds ? ones : zero,
          wrapped);
    }
    LLVMValueRef greatest = LLVM.LLVMBuildLShr(builder, ones, LLVM.LLVMConstInt(type, 1, 0), "");
    LLVMValueRef shouldFall = compare(adds ? LLVM.LLVMIntSLT : LLVM.LLVMIntSGT, right, zero);
    LLVMValueRef fell = compare(LLVM.LLVMIntSLT, wrapped, left);
    return select(
        compare(LLVM.LLVMIntEQ, fell, shouldFall),
        wrapped,
        select(shouldFall, LLVM.LLVMConstNot(greatest), greatest));
  }

  /** IEEE 754-2019, 9.6: -0 is less than +0, and a NaN wins. */
  private LLVMValueRef extreme(String operation, LLVMValueRef left, LLVMValueRef right) {
    LLVMValueRef one = LLVM.LLVMConstReal(LLVM.LLVMTypeOf(left), 1);
    LLVMValueRef negative =
        compareReals(LLVM.LLVMRealOLT, lowering.intrinsic("copysign", one, left), one);
    LLVMValueRef less =
        select(
            compareReals(LLVM.LLVMRealOEQ, left, right),
            negative,
            compareReals(LLVM.LLVMRealOLT, left, right));
    LLVMValueRef ordered =
        operation.startsWith("min") ? select(less, left, right) : select(less, right, left);

    return select(
        compareReals(LLVM.LLVMRealORD, left, right),
        ordered,
        select(compareReals(LLVM.LLVMRealUNO, left, left), left, right));
  }

  private LLVMValueRef masked(LLVMValueRef pointer, LLVMValueRef mask) {
    LLVMValueRef address = LLVM.LLVMBuildPtrToInt(builder, pointer, LLVM.LLVMTypeOf(mask), "");
    return LLVM.LLVMBuildIntToPtr(
        builder, LLVM.LLVMBuildAnd(builder, address, mask, ""), LLVM.LLVMTypeOf(pointer), "");
  }

  /** The intrinsic returns fraction and exponent as a pair. */
  private LLVMValueRef split(String frexp, LLVMTypeRef pair, LLVMValueRef number) {
    LLVMTypeRef integer = lowering.integer(Integer.SIZE);
    LLVMValueRef exponent = LLVM.LLVMBuildAlloca(builder, integer, "");
    LLVMValueRef fraction = lowering.call(frexp, LLVM.LLVMTypeOf(number), number, exponent);
    return pair(pair, fraction, LLVM.LLVMBuildLoad2(builder, integer, exponent, ""));
  }

  private Optional<LLVMValueRef> applied(String function, LLVMValueRef number) {
    return library(function, number)
        .map(name -> lowering.call(name, LLVM.LLVMTypeOf(number), number));
  }

  private LLVMValueRef pair(LLVMTypeRef type, LLVMValueRef first, LLVMValueRef second) {
    LLVMValueRef half = LLVM.LLVMBuildInsertValue(builder, LLVM.LLVMConstNull(type), first, 0, "");
    return LLVM.LLVMBuildInsertValue(builder, half, second, 1, "");
  }

  private LLVMValueRef compare(int predicate, LLVMValueRef left, LLVMValueRef right) {
    return LLVM.LLVMBuildICmp(builder, predicate, left, right, "");
  }

  private LLVMValueRef compareReals(int predicate, LLVMValueRef left, LLVMValueRef right) {
    return LLVM.LLVMBuildFCmp(builder, predicate, left, right, "");
  }

  private LLVMValueRef select(LLVMValueRef condition, LLVMValueRef yes, LLVMValueRef no) {
    return LLVM.LLVMBuildSelect(builder, condition, yes, no, "");
  }
}
