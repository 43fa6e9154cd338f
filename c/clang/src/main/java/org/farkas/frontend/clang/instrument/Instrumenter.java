package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.*;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXTryStmt;
import static org.bytedeco.llvm.global.clang.CXLinkage_Internal;
import static org.bytedeco.llvm.global.clang.CXType_Int;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isFunctionInlined;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getResultType;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.source.VolatileReads;
import org.farkas.source.cpp.UnhashedText;

/**
 * Writes the instrumented copy of a preprocessed text, by insertions at byte offsets. The copy does
 * what the text does and calls the run time on the way:
 *
 * <ul>
 *   <li>condition {@code c}: {@code ((c) ? __farkas_condition(2i+1) : __farkas_condition(2i))}
 *   <li>decision {@code d} of several: {@code ((__farkas_begin(k), d) ? __farkas_end(2k+1) :
 *       __farkas_end(2k))}
 *   <li>statement: {@code __farkas_condition(2i+1);} before it, in a block with it where there can
 *       be only one
 *   <li>operand {@code e} of a switch: a statement expression that tells its value and yields it
 *   <li>operand {@code e} of an undefined operation on constants ({@link FoldedOperations}): a
 *       statement expression that yields it, which compilers do not fold
 *   <li>value {@code v} read from a volatile object ({@link VolatileAccesses}): the next one of
 *       {@link VolatileReads}, if one is left, behind the read
 *   <li>operand {@code v} of an operator that reads and writes it: the same lvalue, which holds
 *       that value then
 *   <li>functions that nothing calls are kept
 *   <li>{@code main}: {@link BuildSettings#RENAMED_MAIN}, with the {@code return 0} that only a
 *       {@code main} has of itself
 * </ul>
 */
public final class Instrumenter {
  private static final String DECLARATIONS =
      "extern int __farkas_condition(int); extern int __farkas_begin(int); "
          + "extern int __farkas_end(int); extern void __farkas_switch(int, long long);\n";

  private static final String CPP_TRUTH = "((static_cast<bool>(";

  /** The marks are macros here, so that constant expressions may contain them. */
  private static final String CPP_DECLARATIONS =
      """
      #define __farkas_mark(call, value) (__builtin_is_constant_evaluated() ? (value) : call)
      #define __farkas_condition(i) __farkas_mark(__farkas_condition(i), 0)
      #define __farkas_begin(i) __farkas_mark(__farkas_begin(i), 0)
      #define __farkas_end(i) __farkas_mark(__farkas_end(i), 0)
      #define __farkas_switch(i, value) __farkas_mark(__farkas_switch(i, value), (void)0)
      #define _Bool bool
      #define main %s
      """
          .formatted(BuildSettings.RENAMED_MAIN);

  /**
   * A change of the text at an offset.
   *
   * @param rank order among edits at one offset: closing texts, inner ones first, stand before
   *     opening ones, outer ones first
   */
  private record Edit(int offset, int removed, int rank, String text) {}

  /** A function that the user's text defines, and where. */
  public record Definition(
      String name, int start, int end, boolean fileLocal, boolean inline, boolean returnsInt) {
    public static Definition of(AstNode function) {
      CXType result = clang_getCanonicalType(clang_getResultType(function.type()));
      return new Definition(
          function.spelling(),
          function.start(),
          function.end(),
          clang_getCursorLinkage(function.cursor()) == CXLinkage_Internal,
          clang_Cursor_isFunctionInlined(function.cursor()) != 0,
          result.kind() == CXType_Int);
    }
  }

  private final String text;
  private final int volatileReads;
  private final List<Edit> edits = new ArrayList<>();
  private final StringBuilder declarations = new StringBuilder();
  private final TreeMap<Integer, Integer> origins = new TreeMap<>();

  /**
   * An instrumented text.
   *
   * @param columns the way back from places in it
   */
  public record Instrumented(String text, Columns columns) {}

  private Instrumenter(String text, int volatileReads) {
    this.text = text;
    this.volatileReads = volatileReads;
  }

  /**
   * Instruments a text.
   *
   * @param text one byte a char
   * @param sites outer ones before inner ones
   * @param namesOfMain offsets of {@code main}
   * @param definitions the user's functions
   * @param volatileReads how many reads of volatile objects have values of their own
   * @param declared what else the text declares
   */
  public static Instrumented instrument(
      String text,
      List<Site> sites,
      List<Integer> namesOfMain,
      List<Definition> definitions,
      int volatileReads,
      String declared) {
    Instrumenter instrumenter = new Instrumenter(text, volatileReads);
    instrumenter.wrapAll(sites, false);
    namesOfMain.stream().distinct().forEach(instrumenter::renameMain);
    definitions.forEach(instrumenter::keep);
    String instrumented = instrumenter.apply(DECLARATIONS + declared);
    return new Instrumented(instrumented, new Columns(text, instrumented, instrumenter.origins));
  }

  /** Instruments a C++ text, which may have a definition of {@code main}. */
  public static Instrumented instrumentCpp(
      String text, List<Site> sites, List<Integer> endsOfMain, String declared) {
    Instrumenter instrumenter = new Instrumenter(text, 0);
    instrumenter.wrapAll(sites, true);
    endsOfMain.forEach(end -> instrumenter.returnZero(end, UnhashedText.RETURN_ZERO));
    String marks = DECLARATIONS.replace(");", ") noexcept;");
    String instrumented =
        instrumenter.apply("extern \"C\" { " + marks + "}\n" + CPP_DECLARATIONS + declared);
    return new Instrumented(instrumented, new Columns(text, instrumented, instrumenter.origins));
  }

  /** Instruments a C text that a suite will include. Volatile objects keep their values. */
  public static String forSuites(String text, List<Site> sites, String declared) {
    List<Site> marks = sites.stream().filter(it -> !VolatileAccesses.ofVolatile(it)).toList();
    return wrapped(text, marks, false, DECLARATIONS + declared);
  }

  /** Wraps the sites and changes nothing else. The declarations must define the marks. */
  static String wrapped(String text, List<Site> sites, boolean cpp, String declared) {
    Instrumenter instrumenter = new Instrumenter(text, 0);
    instrumenter.wrapAll(sites, cpp);
    return instrumenter.apply(declared);
  }

  /** Instruments a stretch of a C text with those of the sites that lie in it. */
  public static String excerpt(String text, int start, int end, List<Site> sites, int reads) {
    Instrumenter instrumenter = new Instrumenter(text, reads);
    instrumenter.wrapAll(
        sites.stream().filter(each -> start <= each.start() && each.end() <= end).toList(), false);
    return instrumenter.apply("", start, end);
  }

  private static Site forCpp(Site site) {
    return switch (site) {
      case Site.Condition(int id, int start, int end, Site.Wrapping wrapping)
          when wrapping == Site.Wrapping.TRUTH ->
          new Site.Text(start, end, CPP_TRUTH, cppOutcome("condition", id));
      case Site.Decision(int id, int start, int end) ->
          new Site.Text(
              start, end, CPP_TRUTH + "(__farkas_begin(" + id + "), ", ")" + cppOutcome("end", id));
      default -> site;
    };
  }

  /** Not {@code ?:}, of which clang evaluates both operands if they are constant expressions. */
  private static String cppOutcome(String function, int id) {
    return ") && (__farkas_%1$s(%2$d), true)) || (__farkas_%1$s(%3$d), false))"
        .formatted(function, 2 * id + 1, 2 * id);
  }

  /**
   * Turns the declaration in {@code if (T x = e)} into an initialiser before a marked condition.
   */
  static Site afterDeclaration(int condition, AstNode variable) {
    String marked = "; " + CPP_TRUTH + variable.spelling() + cppOutcome("condition", condition);
    return new Site.Text(variable.start(), variable.end(), "", marked);
  }

  /** Marks a switch on an {@code enum class}, which is not promoted. */
  static Site scopedSwitch(int id, AstNode operand) {
    return switchOn(id, operand, "auto");
  }

  /** The same in a template. The operand may be an object that converts to the label's type. */
  static Site dependentSwitch(int id, AstNode operand, String label) {
    return switchOn(id, operand, "decltype(" + label.replace('\n', ' ') + ")");
  }

  private static Site switchOn(int id, AstNode operand, String type) {
    return new Site.Text(
        operand.start(),
        operand.end(),
        "({ %s __farkas_s%d = (".formatted(type, id),
        "); __farkas_switch(%1$d, (long long)__farkas_s%1$d); __farkas_s%1$d; })".formatted(id));
  }

  /**
   * Has a function compiled even if nothing calls it: a static one, and one that is only {@code
   * inline}, for which C expects another definition elsewhere (C11 6.7.4p7). The second line does
   * that for what GNU C means by {@code extern inline}.
   */
  private void keep(Definition definition) {
    if (definition.fileLocal()) {
      edits.add(new Edit(definition.start(), 0, 0, "__attribute__((used)) "));
    } else if (definition.inline()) {
      declarations.append(
          "extern __typeof__(%1$s) %1$s;\n__inline__ __typeof__(%1$s) %1$s;\n"
              .formatted(definition.name()));
    }
    if (definition.name().equals("main") && definition.returnsInt()) {
      returnZero(definition.end(), " return 0; ");
    }
  }

  private void wrapAll(List<Site> sites, boolean cpp) {
    for (int i = 0; i < sites.size(); i++) {
      wrap(cpp ? forCpp(sites.get(i)) : sites.get(i), i + 1);
    }
  }

  private void wrap(Site site, int order) {
    switch (site) {
      case Site.Condition(int id, int _, int _, Site.Wrapping wrapping) -> {
        String value = "__farkas_c" + id;
        String keep = "); (void)(" + value + outcome("condition", id) + "); " + value + "; })";
        switch (wrapping) {
          case TRUTH -> around(site, order, "((", ")" + outcome("condition", id) + ")");
          case VALUE -> around(site, order, "({ __auto_type " + value + " = (", keep);
          case PROMOTED_VALUE -> around(site, order, "({ __auto_type " + value + " = +(", keep);
        }
      }
      case Site.Statement(int id, int _, int _, boolean alone) -> {
        String mark = "__farkas_condition(" + (2 * id + 1) + "); ";
        around(site, order, alone ? "{ " + mark : mark, alone ? " }" : "");
      }
      case Site.Decision(int id, int _, int _) ->
          around(site, order, "((__farkas_begin(" + id + "), ", ")" + outcome("end", id) + ")");
      case Site.Switch(int id, int _, int _) -> {
        String value = "__farkas_s" + id;
        around(
            site,
            order,
            "({ __auto_type " + value + " = +(",
            "); __farkas_switch(" + id + ", (long long)" + value + "); " + value + "; })");
      }
      case Site.Text(int _, int _, String before, String after) ->
          around(site, order, before, after);
      case Site.Operand(int number, int _, int _) -> {
        String value = "__farkas_v" + number;
        around(site, order, "({ __auto_type " + value + " = +(", "); " + value + "; })");
      }
      case Site.VolatileRead(int number, int _, int _, Site.VolatileValue value) -> {
        VolatileText text = new VolatileText(number, value, volatileReads);
        around(site, order, text.beforeRead(), text.behindRead());
      }
      case Site.VolatileUpdate(
              int number,
              int _,
              int _,
              Site.VolatileValue value,
              Site.Updated updated,
              String member) -> {
        VolatileText text = new VolatileText(number, value, volatileReads);
        around(site, order, text.beforeUpdate(updated), text.behindUpdate(updated, member));
      }
    }
  }

  private static String outcome(String function, int id) {
    String call = "__farkas_" + function + "(";
    return " ? " + call + (2 * id + 1) + ") : " + call + 2 * id + ")";
  }

  private void around(Site site, int order, String open, String close) {
    edits.add(new Edit(site.start(), 0, order, open));
    edits.add(new Edit(site.end(), 0, -order, close));
  }

  private void renameMain(int offset) {
    edits.add(new Edit(offset, "main".length(), Integer.MAX_VALUE, BuildSettings.RENAMED_MAIN));
  }

  /** The offsets at which a C++ function ends. A function-try-block also ends with its handlers. */
  public static List<Integer> ends(AstNode function) {
    AstNode body = function.lastChild();
    return body.kind() == CXCursor_CXXTryStmt
        ? body.children().stream().map(AstNode::end).toList()
        : List.of(body.end());
  }

  private void returnZero(int end, String statement) {
    int brace = end - (text.startsWith("%>", end - 2) ? 2 : 1);
    edits.add(new Edit(brace, 0, 0, statement));
  }

  private String apply(String declared) {
    return apply(declared, 0, text.length());
  }

  private String apply(String declared, int start, int end) {
    edits.sort(Comparator.comparingInt(Edit::offset).thenComparingInt(Edit::rank));
    StringBuilder out = new StringBuilder((end - start) * 2).append(declared);
    int at = start;
    for (Edit edit : edits) {
      origins.put(out.length(), at);
      out.append(text, at, edit.offset()).append(edit.text());
      at = edit.offset() + edit.removed();
    }
    origins.put(out.length(), at);
    return out.append(text, at, end).append(declarations).toString();
  }
}
