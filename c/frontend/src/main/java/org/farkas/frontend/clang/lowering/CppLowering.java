package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMAliasGetAliasee;
import static org.bytedeco.llvm.global.LLVM.LLVMAtomicOrderingNotAtomic;
import static org.bytedeco.llvm.global.LLVM.LLVMGetCalledValue;
import static org.bytedeco.llvm.global.LLVM.LLVMGetFirstGlobalAlias;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNextGlobalAlias;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNumOperands;
import static org.bytedeco.llvm.global.LLVM.LLVMGetOperand;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMIsDeclaration;
import static org.bytedeco.llvm.global.LLVM.LLVMLoad;
import static org.bytedeco.llvm.global.LLVM.LLVMRemoveCallSiteEnumAttribute;
import static org.bytedeco.llvm.global.LLVM.LLVMRemoveEnumAttributeAtIndex;
import static org.bytedeco.llvm.global.LLVM.LLVMReplaceAllUsesWith;
import static org.bytedeco.llvm.global.LLVM.LLVMSetOperand;
import static org.bytedeco.llvm.global.LLVM.LLVMSetOrdering;
import static org.farkas.frontend.clang.lowering.ModuleEditor.FUNCTION;
import static org.farkas.frontend.clang.lowering.ModuleEditor.RUNTIME;
import static org.farkas.frontend.clang.lowering.ModuleEditor.attribute;
import static org.farkas.frontend.clang.lowering.ModuleEditor.callsOf;
import static org.farkas.frontend.clang.lowering.ModuleEditor.chain;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.instructions;
import static org.farkas.frontend.clang.lowering.ModuleEditor.is;
import static org.farkas.frontend.clang.lowering.ModuleEditor.isCall;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/**
 * Binds the C++ run-time library to its models, turns exceptions into ordinary control flow, and
 * marks all that remains without a meaning as unsupported. The native program is not changed, so
 * every confirmed run compares the result with the real library.
 */
@NullMarked
public final class CppLowering {
  /** A call of a function with this prefix is unsupported; the rest of the name is the reason. */
  public static final String UNSUPPORTED = "__farkas_unsupported:";

  /** The standard exceptions that have a message, as parts of symbols. */
  static final String ERRORS =
      "St\\d+((logic|runtime|domain|length|range|overflow|underflow)_error|invalid_argument|out_of_range)";

  private static final String WITH_MESSAGE = "_ZNK?" + ERRORS;

  private static final String WITHOUT_MESSAGE =
      "_ZNSt\\d+(exception|bad_alloc|bad_array_new_length|bad_cast)";

  private static final String OUTPUT_STREAM =
      "St7__cxx1119basic_ostringstreamIcSt11char_traitsIcESaIcEE";
  private static final String STRING_STREAM =
      "St7__cxx1118basic_stringstreamIcSt11char_traitsIcESaIcEE";

  /** The symbols that a model of the same name replaces. */
  private static final Pattern LIBRARY =
      Pattern.compile("(_Z|__cxa_|pthread_|__once_proxy|__farkas_guarded).*");

  /** The models that stand for several symbols. */
  private static final Map<Pattern, String> SHARED =
      Stream.of(
              Map.entry(
                  "(%s|%s)D[12]Ev|_ZN(SaIcE|St8ios_base4Init|St18condition_variable)[CD][12]Ev"
                          .formatted(WITH_MESSAGE, WITHOUT_MESSAGE)
                      + "|_ZN(%s|%s)D1Ev".formatted(OUTPUT_STREAM, STRING_STREAM)
                      + "|_ZNSt(9basic_ios|15basic_streambuf)IcSt11char_traitsIcEE[CD]2Ev"
                      + "|_ZNSt18condition_variable10notify_(one|all)Ev",
                  "nothing"),
              Map.entry("_ZN" + OUTPUT_STREAM + "C1Ev", "output_stream"),
              Map.entry("_ZN" + STRING_STREAM + "C1Ev", "string_stream"),
              Map.entry("_ZNKR?" + OUTPUT_STREAM + "3strEv", "output_text"),
              Map.entry("_ZNKR?" + STRING_STREAM + "3strEv", "string_text"),
              Map.entry("_ZNSoC2EPSt15basic_streambuf.*", "output_base"),
              Map.entry(
                  "pthread_(cond_(signal|broadcast|destroy)|(mutexattr|rwlock)_destroy)",
                  "success"),
              Map.entry("_ZNSaIcEC[12]ERKS_|_ZNSo[CD]2Ev", "copy_nothing"),
              Map.entry(WITH_MESSAGE + "C[12]EPKc", "error_of_text"),
              Map.entry(WITH_MESSAGE + "C[12]ERKNSt7__cxx1112basic_string.*", "error_of_string"),
              Map.entry(WITH_MESSAGE + "C[12]E[RO]K?S_", "error_of_error"),
              Map.entry(WITH_MESSAGE + "4whatEv", "message"),
              Map.entry("_ZSt18_Rb_tree_increment.*", "next_node"),
              Map.entry("_ZSt18_Rb_tree_decrement.*", "previous_node"),
              Map.entry("_ZSt29_Rb_tree_insert_and_rebalance.*", "insert_node"),
              Map.entry("_ZSt28_Rb_tree_rebalance_for_erase.*", "erase_node"))
          .collect(
              Collectors.toUnmodifiableMap(
                  each -> Pattern.compile(each.getKey()), Map.Entry::getValue));

  /** The models of functions that headers define. The first orders unrelated pointers. */
  private static final Map<String, String> REDEFINED =
      Map.of(
          "_ZNKSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEE11_M_disjunctEPKc",
              "outside_string",
          "_ZL20__gthread_mutex_lockP15pthread_mutex_t", "lock");

  /** Promises that do not hold for a function that returns because of an exception. */
  private static final List<String> RESULT_PROMISES =
      List.of("nonnull", "dereferenceable", "noundef");

  private final ModuleEditor editor;
  private final int noReturn = attribute("noreturn");
  private final List<Integer> resultPromises =
      RESULT_PROMISES.stream().map(ModuleEditor::attribute).toList();
  private final Map<LLVMValueRef, Boolean> modelled = new HashMap<>();

  private CppLowering(ModuleEditor editor) {
    this.editor = editor;
  }

  /** Lowers a module that was compiled with {@code runtime.cpp}. */
  public static void apply(LLVMModuleRef module) {
    try (ModuleEditor editor = new ModuleEditor(module)) {
      CppLowering lowering = new CppLowering(editor);
      lowering.resolveAliases();
      editor.functions().forEach(lowering::bind);
      lowering.keepLiteralMessages();
      UnsupportedFeatures.mark(editor);
      new StandardStreams(editor).check();
      new DynamicCasts(editor).lower();
      new StartupLists(editor).add();
      new Unwinding(editor).lower();
      new OutputStreams(editor).lower();
      editor.functions().forEach(lowering::simplify);
      new Unknowns(editor).mark();
    }
  }

  private void resolveAliases() {
    for (LLVMValueRef alias :
        chain(LLVMGetFirstGlobalAlias(editor.module), each -> LLVMGetNextGlobalAlias(each))) {
      if (exists(LLVMIsAFunction(LLVMAliasGetAliasee(alias)))) {
        LLVMReplaceAllUsesWith(alias, LLVMAliasGetAliasee(alias));
      }
    }
  }

  /** The message of an exception needs no copy if it is a literal. */
  private void keepLiteralMessages() {
    for (LLVMValueRef call :
        callsOf(LLVMGetNamedFunction(editor.module, RUNTIME + "error_of_text"))) {
      if (name(LLVMGetOperand(call, 1)).startsWith(".str")) {
        LLVMSetOperand(
            call,
            LLVMGetNumOperands(call) - 1,
            LLVMGetNamedFunction(editor.module, RUNTIME + "error_of_literal"));
      }
    }
  }

  private void bind(LLVMValueRef function) {
    String name = name(function);
    if (LLVMIsDeclaration(function) == 0 && !REDEFINED.containsKey(name)) {
      return;
    }
    String modelName =
        SHARED.entrySet().stream()
            .filter(each -> each.getKey().matcher(name).matches())
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(REDEFINED.getOrDefault(name, name));
    LLVMValueRef model = LLVMGetNamedFunction(editor.module, RUNTIME + modelName);
    boolean missing = LIBRARY.matcher(name).matches() && LLVMIsDeclaration(function) != 0;
    if ((missing || REDEFINED.containsKey(name)) && exists(model)) {
      LLVMReplaceAllUsesWith(function, model);
    }
  }

  private void simplify(LLVMValueRef function) {
    if (LLVMIsDeclaration(function) != 0) {
      return;
    }
    LLVMRemoveEnumAttributeAtIndex(function, FUNCTION, attribute("noreturn"));
    RESULT_PROMISES.forEach(each -> LLVMRemoveEnumAttributeAtIndex(function, 0, attribute(each)));
    for (LLVMValueRef instruction : instructions(function)) {
      if (is(instruction, LLVMLoad) && name(LLVMGetOperand(instruction, 0)).startsWith("_ZGV")) {
        LLVMSetOrdering(instruction, LLVMAtomicOrderingNotAtomic); // the guard of a static local
      }
      if (isCall(instruction)
          && !modelled.computeIfAbsent(LLVMGetCalledValue(instruction), CppLowering::isModelled)) {
        LLVMRemoveCallSiteEnumAttribute(instruction, FUNCTION, noReturn);
        resultPromises.forEach(each -> LLVMRemoveCallSiteEnumAttribute(instruction, 0, each));
      }
    }
  }

  private static boolean isModelled(LLVMValueRef callee) {
    return exists(LLVMIsAFunction(callee))
        && LLVMIsDeclaration(callee) != 0
        && !Unknowns.hasNoMeaning(callee);
  }
}
