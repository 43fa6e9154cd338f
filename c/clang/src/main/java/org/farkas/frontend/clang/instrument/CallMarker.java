package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXTLS_None;
import static org.bytedeco.llvm.global.clang.CX_SC_Extern;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getStorageClass;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCursorTLSKind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.declarations.DeclarationDescriber;
import org.farkas.frontend.clang.declarations.References;
import org.farkas.source.CType;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/** Writes the {@link CallMarks} of a file. */
@NullMarked
public final class CallMarker {
  private static final int MAX_ROOTS = 48;
  private static final long MAX_VARIABLE_BYTES = 8 << 10;

  /** A function with one of these words cannot have a variable with a cleanup. */
  private static final Pattern UNFIT =
      Pattern.compile(
          "\\b(constexpr|consteval|co_await|co_yield|co_return|_*(musttail|naked)_*)\\b");

  private final String text;
  private final boolean cpp;
  private final PointerTable table;
  private final ArgumentRoots arguments;
  private final CalleeMarker callees;
  private final CTypeReader types;
  private final Map<String, References> references = new HashMap<>();
  private final Map<String, AstNode> variables = new LinkedHashMap<>();
  private final List<CallMarks.Entry> entries = new ArrayList<>();
  private final List<Site> sites = new ArrayList<>();
  private final Set<String> aliases = new LinkedHashSet<>();
  private final StringBuilder prototypes = new StringBuilder();
  private final StringBuilder definitions = new StringBuilder();

  /**
   * Prepares for the functions of a preprocessed text.
   *
   * @param all the user's functions with a body, measured or not
   */
  public CallMarker(TranslationUnit unit, String text, boolean cpp, List<AstNode> all) {
    this.text = text;
    this.cpp = cpp;
    this.types = new CTypeReader(unit);
    this.table = new PointerTable(unit.pointerBytes());
    this.arguments = new ArgumentRoots(types, unit.pointerBytes(), cpp);
    if (!cpp) {
      all.forEach(each -> references.put(each.spelling(), References.of(each)));
      for (AstNode node : unit.topLevel()) {
        if (node.kind() == CXCursor_VarDecl && node.usersText()) {
          variables.put(node.spelling(), node);
        }
      }
    }
    this.callees = new CalleeMarker(text, types, table, references.keySet(), sites);
  }

  /**
   * Marks a function.
   *
   * @param decides whether it has a decision; if not, only its callees can make a call interesting
   */
  public void add(AstNode function, RecordedCalls.Key key, boolean decides) {
    AstNode body = function.lastChild();
    Set<String> reached = cpp ? Set.of() : reachedFrom(function.spelling());
    if (body.kind() != CXCursor_CompoundStmt || (!decides && reached.size() < 2)) {
      if (!cpp) {
        callees.addCallsIn(body);
      }
      return;
    }
    List<ArgumentRoots.Root> roots = arguments.of(function);
    List<AstNode> used = variablesOf(reached);
    if (roots.size() <= MAX_ROOTS
        && (!cpp || roots.stream().anyMatch(ArgumentRoots.Root::isRecorded))
        && isFit(function)) {
      mark(body, roots, used);
      entries.add(
          new CallMarks.Entry(key, roots.size(), used.stream().map(AstNode::spelling).toList()));
    }
    if (!cpp && isFit(function)) {
      callees.addCallsIn(body);
    }
  }

  /** A cleanup would also turn a loop by tail calls into a deep recursion. */
  private boolean isFit(AstNode function) {
    String own = text.substring(function.start(), function.end());
    String tailCall = "\\breturn\\s+" + Pattern.quote(function.spelling()) + "\\s*\\(";
    return !UNFIT.matcher(own).find() && !Pattern.compile(tailCall).matcher(own).find();
  }

  private Set<String> reachedFrom(String function) {
    Set<String> reached =
        Reachable.fromAll(
            List.of(function),
            name ->
                Stream.ofNullable(references.get(name))
                    .flatMap(named -> named.functions().keySet().stream()));
    reached.retainAll(references.keySet());
    return reached;
  }

  private List<AstNode> variablesOf(Set<String> functions) {
    Set<String> named = new HashSet<>();
    functions.forEach(
        each -> named.addAll(Objects.requireNonNull(references.get(each)).variables()));
    return variables.entrySet().stream()
        .filter(each -> named.contains(each.getKey()))
        .map(Map.Entry::getValue)
        .filter(CallMarker::isInput)
        .limit(MAX_ROOTS)
        .toList();
  }

  private static boolean isInput(AstNode variable) {
    long size = clang_Type_getSizeOf(variable.type());
    return size > 0
        && size <= MAX_VARIABLE_BYTES
        && clang_getCursorTLSKind(variable.cursor()) == CXTLS_None
        && DeclarationDescriber.irName(variable).equals(variable.spelling())
        && (isExtern(variable) || !CTypeReader.constant(variable.type()));
  }

  private static boolean isExtern(AstNode variable) {
    return clang_Cursor_getStorageClass(variable.cursor()) == CX_SC_Extern;
  }

  private void mark(AstNode body, List<ArgumentRoots.Root> roots, List<AstNode> used) {
    int number = entries.size();
    List<CType> all = new ArrayList<>(roots.stream().map(ArgumentRoots.Root::type).toList());
    String head =
        "static __inline__ unsigned __farkas_enter%d(const void **__farkas_roots)"
            .formatted(number);
    prototypes.append(head).append(";\n");
    definitions.append(head).append(" {");
    for (AstNode variable : used) {
      definitions.append(
          " __farkas_roots[%d] = (const void *)&%s;".formatted(all.size(), nameOf(variable)));
      all.add(types.read(variable.type()));
    }
    definitions.append(
        (" return __farkas_enter ? __farkas_enter(&__farkas_this_unit, %d, %d, __farkas_roots)"
                + " : 0; }\n")
            .formatted(number, table.list(all)));
    StringBuilder start = new StringBuilder();
    for (int i = 0; i < roots.size(); i++) {
      start.append(roots.get(i).statements(i));
    }
    sites.add(
        new Site.Text(
            body.start(),
            body.end(),
            ("{ unsigned __farkas_call __attribute__((cleanup(__farkas_end_call))) ="
                    + " __farkas_due(%1$d) ? ({ const void *__farkas_roots[%2$d]; %3$s"
                    + "__farkas_enter%1$d(__farkas_roots); }) : 0; ")
                .formatted(number, all.size() + 1, start),
            " }"));
  }

  /** If only dead code uses a variable of another file, the program may not define it. */
  private String nameOf(AstNode variable) {
    if (!isExtern(variable)) {
      return variable.spelling();
    }
    aliases.add(
        "static __typeof__(%1$s) __farkas_weak_%1$s __attribute__((weakref(\"%1$s\")));\n"
            .formatted(variable.spelling()));
    return "__farkas_weak_" + variable.spelling();
  }

  /** Empty if no function is recorded. */
  public Optional<CallMarks> finish() {
    String declarations =
        """
        static const unsigned __farkas_types[] = %2$s;
        static int __farkas_waits[%1$d];
        static struct __farkas_function __farkas_functions[%1$d];
        static struct __farkas_unit __farkas_this_unit = {__farkas_hits, __farkas_offset,
            __farkas_slots, __farkas_types, __farkas_waits, __farkas_functions};
        """
            .formatted(entries.size(), table.text());
    return entries.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new CallMarks(
                new CallMarks.Legend(entries, callees.all()),
                sites,
                CallMarks.header() + declarations + prototypes,
                "\n" + String.join("", aliases) + definitions));
  }
}
