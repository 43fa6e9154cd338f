package org.farkas.app.project.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.ir.text.IrPrinter;
import org.farkas.search.UnitCode;
import org.farkas.testcase.ShapeGuess;
import org.jspecify.annotations.NullMarked;

/**
 * Identifies what a function's results depend on: its code, the code and data that it reaches,
 * their types, the summaries of its stubs, and the settings. Lines, comments and unrelated
 * functions are no part of it.
 *
 * @param numbering changes also when only the numbers of its conditions or literals do
 */
@NullMarked
public record Fingerprint(String code, String numbering) {
  private static final Pattern PLACE =
      Pattern.compile(" at (\"[^\"]*\"|\\S+)( \\{)?$", Pattern.MULTILINE);
  private static final Pattern MARK =
      Pattern.compile("(__farkas_(?:condition|begin|end|switch)\\()[^,)]*");
  private static final Pattern LITERAL = Pattern.compile("\\.str(\\.\\d+)*");

  /**
   * Computes it.
   *
   * @param units the function, and its precondition if it has one
   * @param settings flags, options and whatever else it must depend on
   */
  public static Fingerprint of(Program program, List<UnitCode> units, List<String> settings) {
    Module module = program.module();
    StringBuilder text = new StringBuilder();
    SequencedSet<String> symbols = new LinkedHashSet<>();
    TypeDescription types = new TypeDescription(text);
    for (UnitCode unit : units) {
      symbols.addAll(unit.functions());
      unit.stubs().byName().forEach((name, summary) -> text.append(name).append(summary));
      unit.wholeLayout(ShapeGuess.FIRST)
          .objects()
          .forEach(
              object ->
                  types.add(
                      object.name() + " " + object.origin() + " " + object.count(),
                      object.elementType()));
    }
    Deque<String> pending = new ArrayDeque<>(symbols);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      program.source().function(name).ifPresent(function -> types.add(name, function.type()));
      print(module, name, text)
          .flatMap(Operands::symbolsIn)
          .filter(symbols::add)
          .forEach(pending::add);
    }
    // String literals are numbered by their first use in this text, not by their place in the file.
    Map<String, Integer> literals = new HashMap<>();
    String exact = PLACE.matcher(text).replaceAll("");
    String code =
        LITERAL
            .matcher(MARK.matcher(exact).replaceAll("$1"))
            .replaceAll(
                literal ->
                    "literal" + literals.computeIfAbsent(literal.group(), _ -> literals.size()));
    return new Fingerprint(
        new ContentHash().add(settings).add(code).toString(),
        new ContentHash().add(exact).toString());
  }

  /** Prints a function or variable, and returns the values that it uses. */
  private static Stream<Value> print(Module module, String name, StringBuilder text) {
    Global global = module.globals().get(name);
    if (global != null) {
      text.append(IrPrinter.print(global));
      return global.initialiser().stream()
          .flatMap(each -> each.relocations().stream())
          .map(Global.Relocation::target);
    }
    Function function = module.functions().get(name);
    if (function == null) {
      return Stream.empty();
    }
    text.append(IrPrinter.print(function));
    return function.blocks().stream().flatMap(Operands::of);
  }
}
