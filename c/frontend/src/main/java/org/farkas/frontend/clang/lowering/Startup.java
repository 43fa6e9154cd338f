package org.farkas.frontend.clang.lowering;

import static org.farkas.frontend.clang.lowering.ModuleEditor.RUNTIME;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.base.SourceSpan;
import org.farkas.exec.library.LibraryModels;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.cpp.ConsoleInput;
import org.farkas.testcase.LayoutBuilder;
import org.jspecify.annotations.NullMarked;

/**
 * A C++ program as {@code main} finds it. The machine runs each initialiser once, and what that
 * leaves in memory becomes the initial contents of the variables. If it cannot run one, reading a
 * variable that this one can reach is unsupported.
 */
@NullMarked
public final class Startup {
  /** Ends the name of a static variable of a linked file, followed by that file's number. */
  public static final String OTHER_FILE = ".file";

  private final SourceModel source;
  private final Initialisers interpreter;
  private final List<String> numeric;
  private Module module;

  /** The variables whose values come from stubs or stand for those of other files. */
  private final Set<String> guessed = new LinkedHashSet<>();

  /**
   * Initialises a module that {@link CppLowering} has prepared.
   *
   * @param foreign the variables that Farkas defines in place of other files
   */
  public Startup(
      Module lowered, SourceModel source, Set<String> foreign, Initialisers interpreter) {
    this.source = source;
    this.interpreter = interpreter;
    this.module = lowered;
    foreign.stream().filter(this::isMutable).forEach(guessed::add);
    change(
        source.variables().stream().map(VariableInfo::irName).filter(foreign::contains).toList(),
        it ->
            new Global(it.name(), it.sizeBytes(), it.alignBytes(), false, false, Optional.empty()));
    this.numeric = take(StartupLists.NUMERIC);
    List<String> immutable = take(StartupLists.IMMUTABLE);
    List<String> initialisers = take(StartupLists.INITIALISERS);
    change(
        List.of(RUNTIME + "library_type"),
        each -> unknown(each, "the type of a standard exception, or a std::error_category"));
    initialisers.forEach(this::run);
    for (String variable : immutable) {
      if (isInitialised(variable) && reach(variable).stream().noneMatch(guessed::contains)) {
        change(reach(variable), Startup::constant);
      }
    }
    // No proof rests on the value of a variable that other files can change.
    change(
        guessed,
        it ->
            new Global(it.name(), it.sizeBytes(), it.alignBytes(), false, false, it.initialiser()));
  }

  private boolean isMutable(String name) {
    Global global = module.globals().get(name);
    return global != null && isMutable(global);
  }

  /** Whether it is a variable of the program, and no constant. */
  public static boolean isMutable(Global global) {
    return !global.constant()
        && !LibraryModels.owns(global.name())
        && !global.name().contains("__farkas_");
  }

  public Module module() {
    return module;
  }

  /**
   * Adds the variables that the source model lacks: the standard streams, the inputs of {@code
   * std::cin}, and numbers that tests cannot set. These are treated like static locals in C: tests
   * find their initial values, and a proof holds for all values.
   */
  public SourceModel described(SourceModel model) {
    List<VariableInfo> variables = new ArrayList<>(model.variables());
    for (String each : numeric) {
      Global global = global(each);
      if (!global.constant()
          && !each.contains(OTHER_FILE)
          && global.sizeBytes() > 0
          && global.sizeBytes() <= LayoutBuilder.MAX_WATCHED_BYTES
          && isKnown(global)
          && variables.stream().noneMatch(known -> known.irName().equals(each))) {
        int width = global.sizeBytes() % Integer.BYTES == 0 ? Integer.BYTES : 1;
        variables.add(variable(Demangler.readable(each), global, width, Optional.of("")));
      }
    }
    if (module.globals().containsKey(ConsoleInput.VALUES)) {
      variables.add(
          variable("cin_value", global(ConsoleInput.VALUES), Long.BYTES, Optional.empty()));
      variables.add(variable("cin_form", global(ConsoleInput.FORMS), 1, Optional.empty()));
    }
    if (module.globals().containsKey(ConsoleInput.CLOCK)) {
      variables.add(
          variable(
              "clock_milliseconds", global(ConsoleInput.CLOCK), Integer.BYTES, Optional.empty()));
    }
    StandardStreams.VARIABLES.stream()
        .filter(each -> module.globals().containsKey(each) && global(each).initialiser().isEmpty())
        .forEach(each -> variables.add(stream(each)));
    return model.withVariables(variables);
  }

  /** A variable of a system header that tests cannot set, as in C. */
  private VariableInfo stream(String name) {
    CType type = new CType.Pointer(new CType.Void(), false, module.pointerBytes());
    return new VariableInfo(
        name,
        name,
        type,
        true,
        false,
        false,
        false,
        false,
        false,
        true,
        Optional.empty(),
        SourceSpan.UNKNOWN);
  }

  private static VariableInfo variable(
      String spelled, Global global, int widthBytes, Optional<String> owner) {
    String integer = widthBytes == 1 ? "char" : widthBytes == Integer.BYTES ? "int" : "long long";
    CType element =
        new CType.Int(
            "unsigned " + integer, 8 * widthBytes, false, CType.IntKind.OTHER, widthBytes);
    long count = global.sizeBytes() / widthBytes;
    CType type = count == 1 ? element : new CType.Array(element, count);
    return new VariableInfo(
        spelled,
        global.name(),
        type,
        false,
        true,
        false,
        false,
        true,
        false,
        false,
        owner,
        SourceSpan.UNKNOWN);
  }

  private Global global(String variable) {
    return Objects.requireNonNull(module.globals().get(variable), variable);
  }

  private static boolean isKnown(Global global) {
    return global.initialiser().filter(each -> each.unsupported().isEmpty()).isPresent();
  }

  /** A static local with a guard is initialised later, by its first use. */
  private boolean isInitialised(String variable) {
    return isKnown(global(variable)) && !variable.startsWith("_ZZ");
  }

  /** Removes a list from the module, and returns its members. */
  private List<String> take(String list) {
    List<String> members = pointees(global(list)).toList();
    SequencedMap<String, Global> globals = new LinkedHashMap<>(module.globals());
    globals.remove(list);
    set(globals);
    return members;
  }

  private void run(String initialiser) {
    Optional<SequencedMap<String, Global>> after = interpreter.after(module, source, initialiser);
    if (after.isPresent()) {
      set(after.get());
      Set<String> reached = reach(initialiser);
      if (reached.stream().anyMatch(it -> it.startsWith(CppStub.PREFIX) || guessed.contains(it))) {
        reached.stream().filter(this::isMutable).forEach(guessed::add);
      }
      return;
    }
    change(
        reach(initialiser),
        each ->
            !isMutable(each)
                ? each
                : unknown(
                    each,
                    "the variable %s, whose initialiser depends on the environment or on unsupported code"
                        .formatted(Demangler.readable(each.name()))));
  }

  /** The variables and functions that one of them names, directly or not, and itself. */
  private Set<String> reach(String start) {
    return Reachable.fromAll(
        List.of(start),
        next -> {
          Function function = module.functions().get(next);
          return function == null
              ? Optional.ofNullable(module.globals().get(next)).stream().flatMap(Startup::pointees)
              : function.blocks().stream().flatMap(Operands::of).flatMap(Startup::symbols);
        });
  }

  private static Stream<String> pointees(Global global) {
    return global.initialiser().stream()
        .flatMap(each -> each.relocations().stream())
        .flatMap(each -> symbols(each.target()));
  }

  private static Stream<String> symbols(Value value) {
    return value instanceof Value.FunctionAddress function
        ? Stream.of(function.name())
        : Operands.variablesIn(value);
  }

  private void change(Iterable<String> variables, UnaryOperator<Global> how) {
    SequencedMap<String, Global> globals = new LinkedHashMap<>(module.globals());
    variables.forEach(each -> globals.computeIfPresent(each, (_, global) -> how.apply(global)));
    set(globals);
  }

  private void set(SequencedMap<String, Global> globals) {
    module = new Module(module.functions(), globals, module.pointerBytes(), module.littleEndian());
  }

  private static Global unknown(Global global, String reason) {
    return new Global(
        global.name(),
        global.sizeBytes(),
        global.alignBytes(),
        false,
        false,
        global
            .initialiser()
            .map(
                each ->
                    new Global.Initialiser(each.bytes(), each.relocations(), Optional.of(reason))));
  }

  private static Global constant(Global global) {
    return new Global(
        global.name(),
        global.sizeBytes(),
        global.alignBytes(),
        true,
        global.internal(),
        global.initialiser());
  }
}
