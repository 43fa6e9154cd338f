package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.CXTLS_None;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorTLSKind;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.base.Diagnostic;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.frontend.clang.instrument.Instrumenter;
import org.farkas.frontend.clang.lowering.CppRuntime;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.model.Decision;
import org.farkas.model.EdgeModel;
import org.farkas.source.CType;
import org.farkas.source.CompilerChoices;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.DataModel;
import org.farkas.source.FunctionInfo;
import org.farkas.source.Imports;
import org.farkas.source.PointeeTypes;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.WeakDefinitions;
import org.jspecify.annotations.NullMarked;

/** A C++ file that has been read: its model, and its instrumented text with the entries. */
@NullMarked
public final class CppSource {
  /** The apostrophes in {@code 1'000'000}, which would look like the start of a character. */
  private static final Pattern DIGIT_SEPARATOR =
      Pattern.compile("'(?<=\\b\\d[\\w.']{0,80}')(?=\\w)");

  private static final CType.Function NO_ENTRY =
      new CType.Function(new CType.Void(), List.of(), false, true);

  private final List<FunctionInfo> functions;
  private final List<VariableInfo> variables;
  private final DecisionFinder finder;
  private final Instrumenter.Instrumented instrumented;
  private final DataModel dataModel;
  private final boolean effectiveTypes;

  private CppSource(
      TranslationUnit unit,
      OriginalText original,
      String text,
      Set<Decision.Kind> onRequest,
      ClangFlags flags) {
    CppDeclarations declarations = new CppDeclarations(unit);
    dataModel =
        DataModel.of(unit.pointerBytes(), flags.original())
            .standingFor(
                flags.target().map(CrossTarget::name).orElse(""),
                flags.target().map(_ -> "C++ types may be laid out differently on the target"));
    PlainTypes types = new PlainTypes(unit, dataModel);
    ThrownTypes thrown = new ThrownTypes(types);
    finder =
        DecisionFinder.ofCpp(original, DIGIT_SEPARATOR.matcher(text).replaceAll("0"), onRequest);
    finder.observe(thrown::look);
    Map<String, AstNode> named = new LinkedHashMap<>();
    for (AstNode node : declarations.definitions()) {
      String name = declarations.entryName(node);
      named.put(name, node);
      finder.function(name, node);
    }
    finder.finish();
    functions = new ArrayList<>();
    for (Map.Entry<String, AstNode> each : named.entrySet()) {
      EntryPlan plan = new EntryPlan(types, declarations::overloaded);
      functions.add(
          describe(
              each.getKey(),
              each.getValue(),
              plan,
              thrown.all(),
              original.whereNamed(each.getValue())));
    }
    variables =
        declarations.variables().stream()
            .flatMap(each -> input(each, types, original).stream())
            .toList();
    instrumented = Instrumenter.instrumentCpp(text, finder.sites());
    effectiveTypes = flags.effectiveTypes() && !text.contains("may_alias");
  }

  /** Reads a preprocessed text; the result does not need the tree any more. */
  public static CppSource read(
      TranslationUnit unit,
      OriginalText original,
      String text,
      Set<Decision.Kind> onRequest,
      ClangFlags flags) {
    return new CppSource(unit, original, text, onRequest, flags);
  }

  private static FunctionInfo describe(
      String name, AstNode node, EntryPlan plan, List<String> exceptions, SourceSpan where) {
    CXCursor cursor = node.cursor();
    String qualified = CppNames.qualified(cursor);
    boolean friend = node.parent() != null && node.parent().kind() == CXCursor_FriendDecl;
    boolean helper =
        CppDeclarations.templated(node)
            || friend
            || !CppNames.isPublic(cursor)
            || qualified.equals("main");
    Optional<String> obstacle =
        helper
            ? Optional.of(
                "templates, private and protected methods, friends that are defined in a class, and"
                    + " main are not units; test a caller")
            : plan.plan(cursor);
    Optional<CppEntry> entry =
        obstacle.isEmpty() ? Optional.of(plan.entry(exceptions)) : Optional.empty();
    return new FunctionInfo(
        name,
        name,
        entry.isPresent() ? plan.type(name) : NO_ENTRY,
        entry.isPresent() ? plan.parameters() : List.of(),
        helper || clang_getCursorLinkage(cursor) != CXLinkage_External,
        true,
        false,
        false,
        false,
        where,
        Optional.of(
            new CppFunction(
                qualified,
                CppNames.signature(cursor),
                CppDeclarations.symbol(node),
                helper,
                entry,
                obstacle.orElse(""))));
  }

  /** The variable, if tests can set it. */
  private static Optional<VariableInfo> input(
      AstNode node, PlainTypes types, OriginalText original) {
    CXCursor cursor = node.cursor();
    if (clang_isCursorDefinition(cursor) == 0
        || CppDeclarations.templated(node)
        || !CppNames.isPublic(cursor)
        || CTypeReader.constant(node.type())
        || clang_getCursorTLSKind(cursor) != CXTLS_None) {
      return Optional.empty();
    }
    boolean local = clang_getCursorLinkage(cursor) != CXLinkage_External;
    return types
        .read(node.type())
        .map(
            type ->
                new VariableInfo(
                    CppNames.qualified(cursor),
                    CppDeclarations.symbol(node),
                    type,
                    false,
                    true,
                    false,
                    local,
                    true,
                    false,
                    false,
                    Optional.empty(),
                    original.whereNamed(node)));
  }

  public SourceModel model(Path file) {
    // No analysis says where the order of evaluation matters, so every proof names it.
    Set<String> names = functions.stream().map(FunctionInfo::name).collect(Collectors.toSet());
    return new SourceModel(
        file,
        functions,
        variables,
        finder.decisions(),
        finder.conditions(),
        finder.switches(),
        dataModel,
        effectiveTypes,
        new CompilerChoices(Set.of(), Set.of(), names, Set.of(), Set.of(), Map.of()),
        WeakDefinitions.NONE,
        PointeeTypes.NONE,
        List.of(),
        Set.of(),
        Set.of(),
        List.of(),
        Imports.NONE,
        EdgeModel.NONE);
  }

  /** The instrumented text, the run-time functions and the entries, with one byte a char. */
  public String text() {
    StringBuilder added = new StringBuilder("\n# 1 \"farkas-runtime\"\n").append(runtime());
    added.append(CppRuntime.libraryModels());
    for (FunctionInfo function : functions) {
      function
          .cpp()
          .flatMap(CppFunction::entry)
          .ifPresent(entry -> added.append(EntryText.of(function, entry)));
    }
    return instrumented.text()
        + new String(
            added.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  private static String runtime() {
    try (InputStream in =
        Objects.requireNonNull(CppSource.class.getResourceAsStream("runtime.cpp"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Columns columns() {
    return instrumented.columns();
  }

  /** The decisions that are no targets. */
  public List<String> notes() {
    return finder.skipped();
  }

  /** Leaves out the entry that a compiler error is about. Returns whether there is one. */
  public boolean dropEntry(Diagnostic error) {
    for (int i = 0; i < functions.size(); i++) {
      FunctionInfo each = functions.get(i);
      CppFunction cpp = each.cpp().orElseThrow();
      if (cpp.entry().isPresent() && error.where().file().equals(EntryText.MARKER + each.name())) {
        functions.set(
            i,
            new FunctionInfo(
                each.name(),
                each.name(),
                NO_ENTRY,
                List.of(),
                each.fileLocal(),
                true,
                false,
                false,
                false,
                each.where(),
                Optional.of(cpp.refused(error.message().lines().findFirst().orElse("")))));
        return true;
      }
    }
    return false;
  }
}
