package org.farkas.frontend.clang.bitcode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.llvm.LLVM.LLVMContextRef;
import org.bytedeco.llvm.LLVM.LLVMDiagnosticHandler;
import org.bytedeco.llvm.LLVM.LLVMDiagnosticInfoRef;
import org.bytedeco.llvm.LLVM.LLVMErrorRef;
import org.bytedeco.llvm.LLVM.LLVMMemoryBufferRef;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMPassBuilderOptionsRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.source.observers.ObserverText;

/**
 * A bitcode file (or LLVM's textual form of one, named {@code *.ll}) in memory, in a context of its
 * own. Used by one thread; values taken from it are invalid once it is closed.
 *
 * <p>LLVM reports a file that was cut off or overwritten at its start; it has no checksum, and
 * single flipped bits may bring it down with the process. So whoever keeps bitcode for later runs
 * must check that it is still what the compiler wrote.
 */
public final class BitcodeFile implements AutoCloseable {
  /** How the files' names end, behind the name of the C file. */
  public static final String SUFFIX = ".bc";

  /** How the name ends if the source is C++. */
  public static final String CPP_SUFFIX = ".cpp" + SUFFIX;

  /** The same for the program with mutants. */
  public static final String CPP_MUTANTS_SUFFIX = "+mutants" + CPP_SUFFIX;

  private static final String TEXT_SUFFIX = ".ll";
  private static final byte[] MAGIC = {'B', 'C', (byte) 0xC0, (byte) 0xDE};

  private final Path file;
  private final LLVMContextRef context;
  private final LLVMModuleRef module;

  private BitcodeFile(Path file, LLVMContextRef context, LLVMModuleRef module) {
    this.file = file;
    this.context = context;
    this.module = module;
  }

  /**
   * Loads and verifies a file.
   *
   * @throws DiagnosticException if it can't be read or is damaged
   */
  public static BitcodeFile load(Path file) {
    BitcodeFile loaded = reload(file);
    LLVMModuleRef module = loaded.module;
    BytePointer verdict = new BytePointer((BytePointer) null);
    if (LLVM.LLVMVerifyModule(module, LLVM.LLVMReturnStatusAction, verdict) != 0) {
      String reason = Llvm.take(verdict).strip();
      loaded.close();
      throw damaged(file, reason);
    }
    // Variables' names as calls that can be walked; see the note on debug records in package-info.
    LLVM.LLVMSetIsNewDbgInfoFormat(module, 0);
    return loaded;
  }

  /** Loads a file that has been verified before. The names of its variables cannot be walked. */
  public static BitcodeFile reload(Path file) {
    ClangTools.loadLibraries();
    LLVMContextRef context = LLVM.LLVMContextCreate();
    try {
      return new BitcodeFile(file, context, parse(file, context));
    } catch (DiagnosticException e) {
      LLVM.LLVMContextDispose(context);
      throw e;
    }
  }

  /** Reads the symbols of a file into a context, without the bodies of its functions. */
  public static LLVMModuleRef parseSymbols(Path file, LLVMContextRef context) {
    LLVMModuleRef module = new LLVMModuleRef();
    LLVM.LLVMContextSetDiagnosticHandler(context, Silence.HANDLER, null);
    if (LLVM.LLVMGetBitcodeModuleInContext2(context, buffer(file), module) != 0) {
      throw damaged(file, "its symbols cannot be read");
    }
    return module;
  }

  /** Reads a file into a context, which then owns the module. */
  public static LLVMModuleRef parse(Path file, LLVMContextRef context) {
    LLVMModuleRef module = new LLVMModuleRef();
    BytePointer message = new BytePointer((BytePointer) null);
    if (LLVM.LLVMParseIRInContext(context, buffer(file), module, message) != 0) {
      throw damaged(file, Llvm.take(message).strip());
    }
    return module;
  }

  /** A parser takes the buffer over. */
  private static LLVMMemoryBufferRef buffer(Path file) {
    byte[] content;
    try {
      content = Files.readAllBytes(file);
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "bitcode-unreadable", "can't read the compiler's output: " + e, "run again");
    }
    if (!file.toString().endsWith(TEXT_SUFFIX) && !startsWithMagic(content)) {
      throw damaged(file, "it is not a bitcode file");
    }
    return LLVM.LLVMCreateMemoryBufferWithMemoryRangeCopy(
        new BytePointer(content), content.length, new BytePointer("bitcode"));
  }

  private static boolean startsWithMagic(byte[] content) {
    return content.length > MAGIC.length && Arrays.equals(content, 0, 4, MAGIC, 0, 4);
  }

  private static DiagnosticException damaged(Path file, String reason) {
    return DiagnosticException.resources(
        "bitcode-damaged",
        "the compiler's output %s is damaged: %s".formatted(file.getFileName(), reason),
        "check for a full disk or a killed compiler, then run again");
  }

  public LLVMModuleRef module() {
    return module;
  }

  public LLVMContextRef context() {
    return context;
  }

  Path file() {
    return file;
  }

  /** The functions, variables and aliases. */
  public List<LLVMValueRef> symbols() {
    return Llvm.symbols(module);
  }

  /** Removes the definitions that neither these names nor the initialisers use. */
  void keepOnly(Set<String> names) {
    for (LLVMValueRef each : symbols()) {
      // This linkage lets LLVM drop a definition that nothing uses, and keeps its name.
      if (ModuleContext.strong(each)
          && !names.contains(Llvm.name(each))
          && (!Llvm.exists(LLVM.LLVMIsAGlobalAlias(each)) || Llvm.name(each).startsWith("_Z"))) {
        LLVM.LLVMSetLinkage(each, LLVM.LLVMLinkOnceODRLinkage);
      }
    }
    run("globaldce");
  }

  boolean hasFunction(String name) {
    return Llvm.exists(LLVM.LLVMGetNamedFunction(module, name));
  }

  /** Removes some definitions if nothing else uses them, and the code that only they use. */
  public void dropUnused(Predicate<String> unwanted) {
    Map<LLVMValueRef, Integer> linkages = new HashMap<>();
    for (LLVMValueRef each : symbols()) {
      int linkage = LLVM.LLVMGetLinkage(each);
      if (LLVM.LLVMIsDeclaration(each) != 0 || linkage == LLVM.LLVMAppendingLinkage) {
        continue;
      }
      boolean drops = unwanted.test(Llvm.name(each));
      if (drops
          || !Llvm.isUsed(each)
          || (Llvm.exists(LLVM.LLVMIsAGlobalVariable(each))
              && LLVM.LLVMIsGlobalConstant(each) == 0)) {
        linkages.put(each, linkage);
        LLVM.LLVMSetLinkage(each, drops ? LLVM.LLVMLinkOnceODRLinkage : LLVM.LLVMExternalLinkage);
      }
    }
    run("globaldce");
    for (LLVMValueRef each : symbols()) {
      LLVM.LLVMSetLinkage(each, linkages.getOrDefault(each, LLVM.LLVMGetLinkage(each)));
    }
  }

  /** Moves a module of the same context into this one. Returns whether they can be linked. */
  public boolean link(LLVMModuleRef other) {
    LLVM.LLVMContextSetDiagnosticHandler(context, Silence.HANDLER, null);
    return LLVM.LLVMLinkModules2(module, other) == 0;
  }

  /** Without a handler, LLVM ends the process after an error. */
  private static final class Silence extends LLVMDiagnosticHandler {
    static final Silence HANDLER = new Silence().retainReference();

    @Override
    public void call(LLVMDiagnosticInfoRef message, Pointer context) {}
  }

  public void write(Path output) {
    if (LLVM.LLVMWriteBitcodeToFile(module, output.toString()) != 0) {
      throw FullDisk.failure(output.resolveSibling(""), FullDisk.SCRATCH_ADVICE);
    }
  }

  /** Removes the {@linkplain ObserverText observers} and their calls. What they call stays. */
  public void dropObservers() {
    for (LLVMValueRef function : Llvm.functions(module)) {
      if (Llvm.name(function).contains(ObserverText.SYMBOL)) {
        for (LLVMValueRef user : new LinkedHashSet<>(Llvm.users(function))) {
          if (Llvm.exists(LLVM.LLVMIsACallInst(user))) {
            replaceByZero(user);
            LLVM.LLVMInstructionEraseFromParent(user);
          }
        }
        replaceByZero(function);
        LLVM.LLVMDeleteFunction(function);
      }
    }
  }

  private static void replaceByZero(LLVMValueRef value) {
    if (Llvm.isUsed(value)) {
      LLVM.LLVMReplaceAllUsesWith(value, LLVM.LLVMConstNull(LLVM.LLVMTypeOf(value)));
    }
  }

  /** Runs optimiser passes, in the syntax of LLVM's {@code opt -passes}. */
  public void run(String passes) {
    run(passes, options -> LLVM.LLVMRunPasses(module, passes, null, options));
  }

  /** Likewise, on one function. */
  void run(String passes, LLVMValueRef function) {
    run(passes, options -> LLVM.LLVMRunPassesOnFunction(function, passes, null, options));
  }

  private static void run(String passes, Function<LLVMPassBuilderOptionsRef, LLVMErrorRef> runner) {
    LLVMPassBuilderOptionsRef options = LLVM.LLVMCreatePassBuilderOptions();
    try {
      LLVMErrorRef error = runner.apply(options);
      if (error != null && !error.isNull()) {
        BytePointer message = LLVM.LLVMGetErrorMessage(error);
        String text = message.getString();
        LLVM.LLVMDisposeErrorMessage(message);
        throw DiagnosticException.internal("bitcode-pass", passes + ": " + text);
      }
    } finally {
      LLVM.LLVMDisposePassBuilderOptions(options);
    }
  }

  @Override
  public void close() {
    LLVM.LLVMDisposeModule(module);
    LLVM.LLVMContextDispose(context);
  }
}
