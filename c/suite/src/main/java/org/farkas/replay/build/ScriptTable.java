package org.farkas.replay.build;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.frontend.clang.Program;
import org.farkas.harness.script.Action;
import org.farkas.harness.script.Operand;
import org.farkas.harness.script.Passing;
import org.farkas.harness.script.Script;
import org.farkas.harness.script.Scripts;
import org.farkas.harness.script.Thunk;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Writes the scripts of a file as the tables that {@code scripts.h} interprets. */
@NullMarked
final class ScriptTable {
  private static final Operand ZERO = new Operand.Constant(0);

  private final boolean standalone;
  private final List<Integer> words = new ArrayList<>();
  private final Map<String, Integer> places = new HashMap<>();
  private final Map<String, Integer> symbols = new LinkedHashMap<>();

  /** By the type of their thunks. */
  private final Map<String, String> adapters = new HashMap<>();

  private final StringBuilder text = new StringBuilder();

  private ScriptTable(boolean standalone) {
    this.standalone = standalone;
  }

  /**
   * The tables, and the symbol through which the run-time starts each script.
   *
   * @param standalone whether it must compile without the file's text
   */
  static String text(Scripts scripts, boolean standalone) {
    return scripts.all().isEmpty() ? "" : new ScriptTable(standalone).write(scripts);
  }

  private String write(Scripts scripts) {
    put(scripts.observed() ? 1 : 0);
    scripts
        .routines()
        .forEach(
            (name, routine) -> {
              places.put(name, words.size());
              block(routine.actions());
            });
    StringBuilder starts = new StringBuilder();
    for (Script each : scripts.all()) {
      starts.append(
          "void %s%s(void **farkas_inputs) { __farkas_run_script(__farkas_words, __farkas_symbols, %d, farkas_inputs); }\n"
              .formatted(
                  Harness.CALL_PREFIX, Program.nativeName(each.function().name()), words.size()));
      script(each);
    }
    text.append("void __farkas_run_script(const int *, const void *const *, int, void **);\n");
    text.append("static const void *const __farkas_symbols[] = {\n");
    symbols.keySet().forEach(each -> text.append("(const void *)").append(each).append(",\n"));
    text.append("};\nstatic const int __farkas_words[] = {");
    words.forEach(each -> text.append(each).append(','));
    return text.append("};\n").append(starts).toString();
  }

  private void script(Script script) {
    CType.Function type = script.function().type();
    put(
        (int) type.result().sizeBytes(),
        script.slots(),
        type.parameters().size(),
        script.storage().size());
    type.parameters().forEach(each -> put(Passing.of(each).bytes()));
    for (Script.Storage each : script.storage()) {
      put(declared(each.layout(), "const unsigned " + each.layout() + "[2]"));
    }
    block(script.actions());
  }

  private void block(List<Action> actions) {
    withLength(() -> actions.forEach(each -> withLength(() -> action(each))));
  }

  private void withLength(Runnable writer) {
    int start = words.size();
    put(0);
    writer.run();
    words.set(start, words.size() - start);
  }

  /** The kinds are those of {@code farkas_script_action}. */
  private void action(Action action) {
    switch (action) {
      case Action.Call it -> {
        put(0);
        call(it);
      }
      case Action.Run it -> {
        put(1, Objects.requireNonNull(places.get(it.routine())), it.arguments().size());
        it.arguments().forEach(this::operand);
      }
      case Action.Copy it -> {
        put(2);
        operand(it.from());
        operand(it.to().address());
      }
      case Action.Choose it -> {
        put(3);
        operand(it.selector());
        put(it.cases().size());
        for (Action.Case each : it.cases()) {
          put(each.values().size());
          words.addAll(each.values());
          block(each.actions());
        }
        block(it.otherwise());
      }
      case Action.Bound _ -> put(4);
      case Action.Begin it -> {
        put(5);
        operand(it.step());
        operand(it.id());
      }
      case Action.Guard it -> {
        put(6);
        block(it.actions());
        call(it.handlers());
      }
      case Action.Observe it -> {
        put(7);
        call(it.call());
      }
      case Action.Idle it -> {
        put(8);
        block(it.actions());
      }
    }
  }

  /** The kinds are those of {@code farkas_operand}. */
  private void operand(Operand operand) {
    switch (operand) {
      case Operand.Constant it -> put(0, 0, it.value());
      case Operand.Parameter it -> put(1, it.index(), it.plus());
      case Operand.Slot it -> put(2, it.address().index(), it.address().plus());
    }
  }

  private void call(Action.Call call) {
    Thunk thunk = call.thunk();
    String type =
        thunk.parameters().stream()
            .map(Passing::spelling)
            .collect(Collectors.joining(", ", thunk.givesAddress() ? "void *(" : "void(", ")"));
    String adapter = adapters.computeIfAbsent(type, _ -> adapter(thunk, type));
    put(index(adapter), declared(thunk.name(), adapter + "_type " + thunk.name()));
    operand(call.result().isPresent() ? call.result().get().address() : ZERO);
    put(call.arguments().size());
    call.arguments().forEach(this::operand);
  }

  private String adapter(Thunk thunk, String type) {
    String name = "__farkas_adapter" + adapters.size();
    String call =
        IntStream.range(0, thunk.parameters().size())
            .mapToObj(
                i -> "*(" + thunk.parameters().get(i).spelling() + " *)(farkas_values + " + i + ")")
            .collect(Collectors.joining(", ", "((" + name + "_type *)farkas_thunk)(", ")"));
    text.append(
        """
        typedef __typeof__(%2$s) %1$s_type;
        static void *%1$s(void *farkas_thunk, unsigned long long *farkas_values) { %3$s; }
        """
            .formatted(name, type, thunk.givesAddress() ? "return " + call : call + "; return 0"));
    return name;
  }

  /** The index of something that the file's text defines. */
  private int declared(String name, String declaration) {
    if (standalone && !symbols.containsKey(name)) {
      text.append("extern " + declaration + " __asm__(\"" + Thunk.symbol(name) + "\");\n");
    }
    return index(name);
  }

  private int index(String name) {
    return symbols.computeIfAbsent(name, _ -> symbols.size());
  }

  private void put(int... numbers) {
    for (int each : numbers) {
      words.add(each);
    }
  }
}
