package org.farkas.app.project.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.WeakIdentityCache;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.LiveCalls;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.ir.text.IrPrinter;
import org.farkas.search.UnitCode;
import org.farkas.source.language.Language;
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

  /** Through function pointers, each function of a module may reach all the others. */
  private static final WeakIdentityCache<Function, Part> FUNCTIONS =
      new WeakIdentityCache<>(
          function -> {
            Part part =
                Part.of(
                    IrPrinter.print(function), function.blocks().stream().flatMap(Operands::of));
            return function.name().startsWith("_Z") ? part.shortened() : part;
          });

  /**
   * What C++ functions may reach through pointers. It is most of a module, so it is hashed once.
   */
  private static final WeakIdentityCache<Module, Fingerprint> THROUGH_POINTERS =
      new WeakIdentityCache<>(
          module ->
              of(
                  closure(
                      module, new LinkedHashSet<>(CallGraph.of(module).addressTaken()), _ -> ""),
                  List.of()));

  /** Whole lines of the hashed text, with and without the numbers of marks, and what they name. */
  private record Part(String exact, String unnumbered, List<String> symbols) {
    static Part of(String text, Stream<Value> used) {
      String exact = PLACE.matcher(text).replaceAll("");
      return new Part(
          exact,
          MARK.matcher(exact).replaceAll("$1"),
          used.flatMap(Operands::symbolsIn).distinct().toList());
    }

    /** Hashes in place of the texts, for C++, where each function reaches thousands of others. */
    Part shortened() {
      Matcher literals = LITERAL.matcher(unnumbered);
      String named = literals.results().map(MatchResult::group).collect(Collectors.joining(" "));
      return new Part(
          new ContentHash().add(exact) + "\n",
          new ContentHash().add(literals.replaceAll("")) + " " + named + "\n",
          symbols);
    }
  }

  /**
   * Computes it.
   *
   * @param units the function, and its precondition if it has one
   * @param settings flags, options and whatever else it must depend on
   */
  public static Fingerprint of(Program program, List<UnitCode> units, List<String> settings) {
    boolean cpp = program.source().language().has(Language.Trait.GENERATED_ENTRIES);
    StringBuilder text = new StringBuilder();
    SequencedSet<String> symbols = new LinkedHashSet<>();
    TypeDescription types = new TypeDescription(text);
    for (UnitCode unit : units) {
      if (cpp) {
        symbols.add(unit.function().name());
        text.append(program.source().effectiveTypes());
      } else {
        symbols.addAll(unit.functions());
        unit.stubs().byName().forEach((name, summary) -> text.append(name).append(summary));
      }
      unit.wholeLayout(ShapeGuess.FIRST)
          .objects()
          .forEach(
              object ->
                  types.add(
                      object.name() + " " + object.origin() + " " + object.count(),
                      object.elementType()));
    }
    List<Part> parts =
        closure(
            program.module(),
            symbols,
            name -> {
              program.source().function(name).ifPresent(each -> types.add(name, each.type()));
              String described = text.toString();
              text.setLength(0);
              return described;
            });
    if (cpp && !units.stream().allMatch(unit -> symbols.containsAll(unit.functions()))) {
      Fingerprint shared = THROUGH_POINTERS.get(program.module());
      parts.add(new Part(shared.numbering, shared.code, List.of()));
    }
    return of(parts, settings);
  }

  /**
   * The parts of some symbols, and of all that they name, which are added to the set.
   *
   * @param before gives the text that precedes the part of a symbol
   */
  private static List<Part> closure(
      Module module, SequencedSet<String> symbols, UnaryOperator<String> before) {
    List<Part> parts = new ArrayList<>();
    Deque<String> pending = new ArrayDeque<>(symbols);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      String text = before.apply(name);
      if (!text.isEmpty()) {
        parts.add(Part.of(text, Stream.empty()));
      }
      if (!name.equals(LiveCalls.CALLBACKS)) {
        parts.add(part(module, name));
        parts.getLast().symbols().stream().filter(symbols::add).forEach(pending::add);
      }
    }
    return parts;
  }

  private static Fingerprint of(List<Part> parts, List<String> settings) {
    // String literals are numbered by their first use in this text, not by their place in the file.
    Map<String, Integer> literals = new HashMap<>();
    String exact = parts.stream().map(Part::exact).collect(Collectors.joining());
    String code =
        LITERAL
            .matcher(parts.stream().map(Part::unnumbered).collect(Collectors.joining()))
            .replaceAll(
                literal ->
                    "literal" + literals.computeIfAbsent(literal.group(), _ -> literals.size()));
    return new Fingerprint(
        new ContentHash().add(settings).add(code).toString(),
        new ContentHash().add(exact).toString());
  }

  private static Part part(Module module, String name) {
    Global global = module.globals().get(name);
    if (global != null) {
      return Part.of(
          IrPrinter.print(global),
          global.initialiser().stream()
              .flatMap(each -> each.relocations().stream())
              .map(Global.Relocation::target));
    }
    Function function = module.functions().get(name);
    return function == null ? Part.of("", Stream.empty()) : FUNCTIONS.get(function);
  }
}
