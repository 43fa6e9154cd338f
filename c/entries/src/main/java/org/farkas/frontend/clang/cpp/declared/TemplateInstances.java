package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThrowExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DoStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getMangling;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorLexicalParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getTypedefDeclUnderlyingType;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.instrument.CppSyntax;
import org.farkas.source.cpp.CppOptions;
import org.jspecify.annotations.NullMarked;

/** Chooses the instances of a file's templates that tests call, or that proofs are about. */
@NullMarked
public final class TemplateInstances {
  private static final int MOST_INSTANCES = 6;

  /**
   * A function without template parameters.
   *
   * @param request the value of {@code --instantiate} that asks for it; or empty
   * @param made whether the file instantiates it, and not only its class
   */
  public record Instance(CXCursor function, String request, boolean made) {}

  /**
   * The instances of one definition.
   *
   * @param all whether they include every instance that the file makes
   */
  public record Choice(List<Instance> instances, boolean all) {}

  private final TranslationUnit unit;
  private final PlainTypes types;

  // These three have the offset of a definition's name as their key.
  private final Map<Integer, List<CXCursor>> made = new LinkedHashMap<>();
  private final Map<Integer, List<CXCursor>> unused = new HashMap<>();
  private final Map<Integer, List<Instance>> requested = new HashMap<>();

  private final Set<String> seenClasses = new HashSet<>();
  private final Map<String, AstNode> polymorphic = new LinkedHashMap<>();

  TemplateInstances(
      TranslationUnit unit, CppDeclarations declarations, PlainTypes types, CppOptions options) {
    this.unit = unit;
    this.types = types;
    RequestedInstances.in(unit, options).forEach(this::addRequest);
    for (CXCursor each : unit.instantiations()) {
      made.computeIfAbsent(place(node(each)), _ -> new ArrayList<>()).add(each);
      CXCursor scope = clang_getCursorSemanticParent(each);
      addClass(CppTypes.of(scope));
      if (clang_CXXMethod_isVirtual(each) != 0 && types.isUsers(CppTypes.of(scope))) {
        polymorphic.putIfAbsent(CppNames.qualified(scope), node(scope));
      }
    }
    declarations.initialised().forEach(it -> addClass(CppTypes.target(it.canonicalType())));
    declarations.classes().forEach(each -> addBases(each.children()));
  }

  private AstNode node(CXCursor cursor) {
    return new AstNode(unit, cursor, null, -1);
  }

  private int place(AstNode function) {
    return unit.fileLocation(function.definition().orElse(function).location()).offset();
  }

  private void addRequest(String value, AstNode probe) {
    CXType type = clang_getCanonicalType(clang_getTypedefDeclUnderlyingType(probe.cursor()));
    Stream<AstNode> functions =
        type.kind() == CXType_Record
            ? functions(types.members(type))
            : Syntax.descendants(probe)
                .filter(each -> each.kind() == CXCursor_DeclRefExpr)
                .limit(1)
                .map(each -> node(each.referenced()));
    functions.forEach(
        each ->
            requested
                .computeIfAbsent(place(each), _ -> new ArrayList<>())
                .add(new Instance(each.cursor(), value, Cursors.isDefined(each.cursor()))));
  }

  /** A class is instantiated without the members that nothing uses; tests may call these too. */
  private void addClass(CXType type) {
    if (type.kind() == CXType_Record
        && CppNames.of(type).contains("<")
        && seenClasses.add(CppNames.unqualified(type))
        && types.isUsers(type)) {
      List<AstNode> members = types.members(type);
      functions(members)
          .filter(each -> !Cursors.isDefined(each.cursor()))
          .forEach(
              each ->
                  unused.computeIfAbsent(place(each), _ -> new ArrayList<>()).add(each.cursor()));
      addBases(members);
    }
  }

  private void addBases(List<AstNode> members) {
    members.stream()
        .filter(each -> each.kind() == CXCursor_CXXBaseSpecifier)
        .forEach(each -> addClass(each.canonicalType()));
  }

  private static Stream<AstNode> functions(List<AstNode> members) {
    return members.stream()
        .flatMap(it -> it.kind() == CXCursor_FriendDecl ? it.children().stream() : Stream.of(it))
        .filter(each -> clang_Cursor_getNumArguments(each.cursor()) >= 0);
  }

  /** One instance of each template with virtual methods; tests can pass it in place of a base. */
  Collection<AstNode> polymorphicClasses() {
    return polymorphic.values();
  }

  /** Shows the first bodies of each template, whose calls and types no longer depend on it. */
  void walk(Consumer<AstNode> enter, Consumer<AstNode> look) {
    for (List<CXCursor> bodies : made.values()) {
      try (PointerScope _ = new PointerScope()) {
        for (CXCursor each : bodies.subList(0, Math.min(bodies.size(), MOST_INSTANCES))) {
          AstNode function = node(each);
          enter.accept(function);
          List<AstNode> nodes = nodes(function);
          nodes.forEach(look);
          if (nodes.stream().noneMatch(it -> it.kind() == CXCursor_CXXThrowExpr)) {
            break; // the others would only add the types of exceptions
          }
        }
      }
    }
  }

  /** The bodies that the file instantiates from a definition. */
  List<AstNode> made(AstNode definition) {
    int place = unit.fileLocation(definition.location()).offset();
    return made.getOrDefault(place, List.of()).stream().map(this::node).toList();
  }

  /** The instances of a definition. An explicit specialisation is its own instance. */
  public Choice of(AstNode definition) {
    int place = unit.fileLocation(definition.location()).offset();
    List<CXCursor> bodies =
        isDependent(definition.cursor())
            ? made.getOrDefault(place, List.of())
            : List.of(definition.cursor());
    Map<String, Instance> chosen = new LinkedHashMap<>();
    requested
        .getOrDefault(place, List.of())
        .forEach(each -> chosen.putIfAbsent(identity(each.function()), each));
    int most = bodies.size() > 1 ? mostInstances(definition.cursor()) : 1;
    bodies.stream()
        .sorted(Comparator.comparing(each -> !isNameable(each, types)))
        .limit(most)
        .forEach(each -> chosen.putIfAbsent(identity(each), new Instance(each, "", true)));
    if (chosen.values().stream().map(Instance::function).noneMatch(it -> isNameable(it, types))) {
      unused.getOrDefault(place, List.of()).stream()
          .limit(1)
          .filter(each -> MemberReader.mayCompile(node(each)))
          .forEach(each -> chosen.putIfAbsent(identity(each), new Instance(each, "", false)));
    }
    return new Choice(List.copyOf(chosen.values()), bodies.size() <= most);
  }

  /** Each instance costs time to compile. Without branches, only their callees can differ. */
  private int mostInstances(CXCursor definition) {
    try (PointerScope _ = new PointerScope()) {
      List<AstNode> nodes = nodes(node(definition));
      if (nodes.stream().anyMatch(TemplateInstances::branches)) {
        return MOST_INSTANCES;
      }
      return nodes.stream().anyMatch(each -> each.kind() == CXCursor_CallExpr) ? 2 : 1;
    }
  }

  static boolean branches(AstNode node) {
    return switch (node.kind()) {
      case CXCursor_IfStmt,
          CXCursor_SwitchStmt,
          CXCursor_WhileStmt,
          CXCursor_DoStmt,
          CXCursor_ForStmt,
          CXCursor_ConditionalOperator ->
          true;
      default -> Expressions.and(node) || Expressions.or(node);
    };
  }

  private static List<AstNode> nodes(AstNode function) {
    return CppSyntax.code(function).stream().flatMap(Syntax::descendants).toList();
  }

  private static String identity(CXCursor function) {
    return clang_Cursor_getMangling(function).getString();
  }

  private static boolean isDependent(CXCursor function) {
    return Stream.<UnaryOperator<CXCursor>>of(
            each -> clang_getCursorSemanticParent(each), each -> clang_getCursorLexicalParent(each))
        .flatMap(
            parent ->
                Stream.iterate(function, each -> clang_isDeclaration(each.kind()) != 0, parent))
        .anyMatch(each -> CppNames.isTemplate(each.kind()));
  }

  /** Whether a test can name its class and the types of its parameters. */
  public static boolean isNameable(CXCursor function, PlainTypes types) {
    CXCursor scope = clang_getCursorSemanticParent(function);
    return (!CppNames.isClass(scope.kind()) || types.isUsers(CppTypes.of(scope)))
        && CppTypes.parameters(function).stream().allMatch(CppTypes::isSpellable);
  }
}
