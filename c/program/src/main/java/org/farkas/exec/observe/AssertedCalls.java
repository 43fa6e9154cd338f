package org.farkas.exec.observe;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.base.WeakIdentityCache;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/**
 * Divides stubs into commands, whose calls a test counts and checks in order, and queries, which
 * the code may call as often as it likes.
 *
 * @param all whether every stub counts as a command
 * @param commands functions that return nothing, or whose result some call ignores
 * @param indirectCommands whether some call through a pointer ignores its result
 * @param strict whether callbacks are commands, and tests check the order of different commands
 */
@NullMarked
public record AssertedCalls(
    boolean all, Set<String> commands, boolean indirectCommands, boolean strict) {
  public static final AssertedCalls ALL = new AssertedCalls(true, Set.of(), true);

  /** The name of a pointer to a function that compares, hashes or tells the time. */
  private static final Pattern QUERY =
      Pattern.compile("(?i)(cmp|compar|equal|hash|less|now|clock|millis)\\w*$");

  private static final WeakIdentityCache<Module, AssertedCalls> IGNORED_RESULTS =
      new WeakIdentityCache<>(AssertedCalls::withIgnoredResults);

  /** The slices of a module share their functions. */
  private static final WeakIdentityCache<Function, List<Value>> IGNORED_CALLEES =
      new WeakIdentityCache<>(AssertedCalls::ignoredCallees);

  public AssertedCalls(boolean all, Set<String> commands, boolean indirectCommands) {
    this(all, commands, indirectCommands, false);
  }

  public AssertedCalls withStrict(boolean is) {
    return new AssertedCalls(all, commands, indirectCommands, is);
  }

  /** The commands of a program. */
  public static AssertedCalls commandsOf(Module module, SourceModel source) {
    AssertedCalls ignored = IGNORED_RESULTS.get(module);
    Set<String> commands = new HashSet<>(ignored.commands);
    source.functions().stream()
        .filter(each -> each.type().result() instanceof CType.Void)
        .forEach(each -> commands.add(each.name()));
    return new AssertedCalls(false, Set.copyOf(commands), ignored.indirectCommands);
  }

  private static AssertedCalls withIgnoredResults(Module module) {
    Set<String> commands = new HashSet<>();
    boolean indirect = false;
    for (Function function : module.functions().values()) {
      for (Value callee : IGNORED_CALLEES.get(function)) {
        if (callee instanceof Value.FunctionAddress named) {
          commands.add(named.name());
        } else {
          indirect = true;
        }
      }
    }
    return new AssertedCalls(false, Set.copyOf(commands), indirect);
  }

  private static List<Value> ignoredCallees(Function function) {
    Set<Value> used = usedValues(function);
    return function
        .instructions()
        .filter(Instruction.Call.class::isInstance)
        .map(Instruction.Call.class::cast)
        .filter(call -> call.result().filter(result -> !used.contains(result)).isPresent())
        .map(Instruction.Call::callee)
        .distinct()
        .toList();
  }

  private static Set<Value> usedValues(Function function) {
    Set<Value> used = new HashSet<>();
    for (Block block : function.blocks()) {
      block.phis().forEach(phi -> used.addAll(phi.incoming().values()));
      block.instructions().forEach(each -> used.addAll(Operands.of(each)));
      used.addAll(Operands.of(block.terminator()));
    }
    return used;
  }

  /** Whether a test with these inputs asserts the number and the order of a stub's calls. */
  public boolean isCommand(String stub, InputVector inputs) {
    return all
        || commands.contains(stub)
        || (StubNames.isPointerStub(stub) && (indirectCommands || (strict && mayAct(stub, inputs))))
        || inputs.stubCalls().stream()
            .filter(call -> call.function().equals(stub))
            .anyMatch(
                call ->
                    (call.result().isEmpty() && call.outputs().isEmpty())
                        || writesOutput(call, inputs));
  }

  /** A callback that only reads what its pointers point to, as a comparison does, is a query. */
  private static boolean mayAct(String stub, InputVector inputs) {
    return IntStream.range(0, inputs.objectCount())
        .mapToObj(inputs::object)
        .flatMap(it -> it.slots().stream())
        .filter(it -> it.choices().contains(new PointerTarget.Function(stub)))
        .anyMatch(
            slot ->
                slot.type().pointee() instanceof CType.Function type
                    && !QUERY.matcher(slot.path()).find()
                    && (type.parameters().isEmpty()
                        || !type.parameters().stream()
                            .allMatch(
                                it -> it instanceof CType.Pointer each && each.pointeeConst())));
  }

  /** A structure that is the first argument is taken for a handle, which getters have too. */
  private static boolean writesOutput(StubCall call, InputVector inputs) {
    return call.outputs().tailMap(0).entrySet().stream()
        .anyMatch(
            output ->
                output.getKey() > 0
                    || !(inputs.object(output.getValue()).elementType() instanceof CType.Record));
  }

  /**
   * Suites check the arguments of so many calls of each stub. That of C++ is also in observer.h.
   */
  public static int checkedCalls(Language language) {
    return switch (language) {
      case C -> 16;
      case CPP -> 8;
    };
  }
}
