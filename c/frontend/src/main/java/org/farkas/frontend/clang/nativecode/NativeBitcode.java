package org.farkas.frontend.clang.nativecode;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.bitcode.Llvm;
import org.farkas.frontend.clang.bitcode.NativeChecks;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.lowering.CppLowering;
import org.farkas.frontend.clang.lowering.CppRuntime;
import org.farkas.source.CppStub;
import org.farkas.source.language.Language;
import org.farkas.testcase.FailedCheck;
import org.jspecify.annotations.NullMarked;

/**
 * Turns clang's bitcode of a file into that of a native program. It uses nothing of the machine's
 * lowering and none of the library models, so every native run checks them.
 *
 * @param language of the tested file
 */
@NullMarked
public record NativeBitcode(Purpose purpose, Language language) {
  /** The name of the tested file in the symbol table. */
  public static final String TESTED_FILE = "unit.c";

  static final String WRAPPER = "__wrap_";

  private static final String SHIFT = "shift_out_of_bounds";
  private static final Pattern ALLOCATION = Pattern.compile(CppRuntime.MODEL + "_Z(nw|na|dl|da).*");

  public enum Purpose {
    /** Confirms tests. It counts the undefined behaviour that the machine does not detect. */
    TRACES,
    /** Has branch distances, and lets the fuzzer avoid what the machine would refuse. */
    SEARCHES,
    SANITIZERS
  }

  /**
   * Writes the bitcode of the tested file.
   *
   * @param parts the file itself, and then its {@link GeneratedCode}
   * @param harness more of such code, which gets no hooks; it is asked for last
   * @return false if the generated code does not fit
   */
  public boolean writeTested(List<Path> parts, Supplier<Optional<Path>> harness, Path output) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.reload(parts.getFirst())) {
      if (!parts.stream().skip(1).allMatch(each -> GeneratedCode.link(file, each))) {
        return false;
      }
      LLVM.LLVMSetSourceFileName(file.module(), TESTED_FILE, TESTED_FILE.length());
      adapt(file, true);
      if (!harness.get().map(each -> GeneratedCode.link(file, each)).orElse(true)) {
        return false;
      }
      file.write(output);
      return true;
    }
  }

  /** Writes the bitcode of another file of the program. */
  public void writeLinked(Path bitcode, Path output) {
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.reload(bitcode)) {
      adapt(file, false);
      file.write(output);
    }
  }

  private static int place(LLVMValueRef instruction) {
    int line = LLVM.LLVMGetDebugLocLine(instruction);
    return line == 0
        ? 0
        : FailedCheck.place(
            LLVM.LLVMGetDebugLocFilename(instruction, new int[1]).getString(), line);
  }

  private void adapt(BitcodeFile file, boolean tested) {
    try (Hooks hooks = new Hooks(file)) {
      if (purpose == Purpose.SEARCHES) {
        LLVM.LLVMStripModuleDebugInfo(file.module());
      } else {
        LLVM.LLVMSetIsNewDbgInfoFormat(file.module(), 0); // declarations become calls
      }
      for (LLVMValueRef each : file.symbols()) {
        String name = Llvm.name(each);
        if (name.equals("main") || name.startsWith("main.")) {
          Llvm.rename(each, BuildSettings.RENAMED_MAIN + name.substring("main".length()));
        }
      }
      if (tested && language.has(Language.Trait.CLASS_LIBRARY)) {
        if (!records()) {
          file.dropObservers();
        }
        file.symbols().forEach(each -> bindRuntime(each, hooks));
        file.dropUnused(name -> name.startsWith(CppRuntime.MODEL));
      }
      NativeChecks checks = new NativeChecks(file);
      checks.remove(name -> !keeps(name));
      Consumer<LLVMValueRef> playing =
          function -> Llvm.instructions(function).forEach(hooks::letTestsPlay);
      Consumer<LLVMValueRef> instrumentation =
          switch (purpose) {
            case TRACES ->
                records()
                    ? playing.andThen(new SanitizerChecks(hooks, checks)::addForRecordings)
                    : playing;
            case SEARCHES -> new OperandRecording(hooks, checks, tested)::addTo;
            case SANITIZERS -> new SanitizerChecks(hooks, checks)::addTo;
          };
      Llvm.functions(file.module()).stream()
          .filter(each -> LLVM.LLVMIsDeclaration(each) == 0)
          .forEach(instrumentation);
      checks.all().stream()
          .filter(
              it -> purpose == Purpose.TRACES && !records() && it.name().equals("pointer_overflow"))
          .forEach(checks::forbidNullBase);
      checks.all().forEach(each -> callHandler(each, hooks));
      if (purpose == Purpose.SANITIZERS) {
        file.run("strip-nonlinetable-debuginfo");
      } else {
        LLVM.LLVMStripModuleDebugInfo(file.module());
      }
    }
  }

  /** Whether the program also makes the recordings of tests. */
  private boolean records() {
    return purpose == Purpose.TRACES && language.has(Language.Trait.CLASS_LIBRARY);
  }

  private boolean keeps(String check) {
    return purpose == Purpose.SANITIZERS
        || switch (check) {
          case SHIFT, "out_of_bounds", "load_invalid_value" -> true;
          case NativeChecks.NULL_ARGUMENT -> language.has(Language.Trait.CLASS_LIBRARY);
          case NativeChecks.SHIFT_EXPONENT -> purpose == Purpose.SEARCHES || records();
          case "invalid_builtin" -> records();
          case "type_mismatch", "pointer_overflow", "vla_bound_not_positive" ->
              purpose == Purpose.TRACES;
          default -> false;
        };
  }

  /** Lets a failed check call the handler of this program, and go on. */
  private void callHandler(NativeChecks.Check check, Hooks hooks) {
    LLVMValueRef end = LLVM.LLVMGetNextInstruction(check.report());
    hooks.before(check.report());
    hooks.call(
        NativeChecks.HANDLER
            + (check.name().equals(NativeChecks.SHIFT_EXPONENT) && !records()
                ? SHIFT
                : check.name())
            + (purpose == Purpose.SANITIZERS ? "" : NativeChecks.MINIMAL),
        hooks.integer(Integer.SIZE, place(check.report())));
    LLVM.LLVMBuildBr(hooks.builder, LLVM.LLVMGetSuccessor(check.branch(), 0));
    LLVM.LLVMInstructionEraseFromParent(check.report());
    LLVM.LLVMInstructionEraseFromParent(end);
  }

  /** Gives a symbol of {@code runtime.cpp} its native meaning. */
  private void bindRuntime(LLVMValueRef symbol, Hooks hooks) {
    String name = Llvm.name(symbol);
    if (records()
        && name.startsWith(CppRuntime.MODEL + "_Zd")
        && LLVM.LLVMIsDeclaration(symbol) == 0) {
      hooks.before(
          Llvm.instructions(symbol).stream()
              .filter(it -> LLVM.LLVMGetInstructionOpcode(it) != LLVM.LLVMAlloca)
              .findFirst()
              .orElseThrow());
      hooks.call(
          "__farkas_observe_new", hooks.integer(Integer.SIZE, name.contains("_Zda") ? 1 : 0));
    }
    boolean traps = name.startsWith(CppLowering.UNSUPPORTED) || name.startsWith(CppStub.REAL);
    if (name.startsWith(CppRuntime.NATIVE) || ALLOCATION.matcher(name).matches()) {
      Llvm.rename(
          symbol, name.replace(CppRuntime.NATIVE, WRAPPER).replace(CppRuntime.MODEL, WRAPPER));
    } else if (name.equals("__libc_single_threaded")) {
      LLVM.LLVMSetInitializer(symbol, null);
    } else if (traps || name.equals("__farkas_presume")) {
      Llvm.rename(symbol, "__farkas_for_machine");
      LLVM.LLVMSetLinkage(symbol, LLVM.LLVMInternalLinkage);
      LLVM.LLVMPositionBuilderAtEnd(
          hooks.builder, LLVM.LLVMAppendBasicBlockInContext(hooks.context, symbol, ""));
      if (traps) {
        hooks.call("llvm.trap");
      }
      LLVM.LLVMBuildRetVoid(hooks.builder);
    }
  }
}
