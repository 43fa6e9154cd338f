package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXTryStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplatePartialSpecialization;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_LinkageSpec;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TypeAliasDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TypedefDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isPureVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getMangling;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isNull;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorUSR;
import static org.bytedeco.llvm.global.clang.clang_getSpecializedCursorTemplate;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_getTypedefDeclUnderlyingType;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_isExpression;
import static org.bytedeco.llvm.global.clang.clang_isStatement;

import java.lang.foreign.Linker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.exec.library.LibraryModels;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.QueryCache;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.source.cpp.CppOptions;
import org.jspecify.annotations.NullMarked;

/** The functions and variables that the user's text declares, in all namespaces and classes. */
@NullMarked
public final class CppDeclarations {
  private static final QueryCache<Boolean> OVERLOADED = new QueryCache<>();

  private static final int LONGEST_NAME = 80;

  private final List<AstNode> definitions = new ArrayList<>();
  private final List<AstNode> coroutines = new ArrayList<>();
  private final List<AstNode> variables = new ArrayList<>();
  private final List<AstNode> initialised = new ArrayList<>();
  private final List<AstNode> classes = new ArrayList<>();
  private final List<AstNode> aliases = new ArrayList<>();
  private final Map<String, AstNode> undefined = new LinkedHashMap<>();
  private final Map<String, Map<String, AstNode>> overloads = new HashMap<>();
  private final Set<String> taken = new HashSet<>();

  private final TranslationUnit unit;
  private Optional<TemplateInstances> instances = Optional.empty();

  public CppDeclarations(TranslationUnit unit) {
    this.unit = unit;
    unit.topLevel().forEach(this::add);
  }

  /**
   * Adds the instances of templates.
   *
   * @param enter gets each instantiated body that may show more than its template
   * @param look then gets the nodes of that body
   */
  public void addInstances(
      PlainTypes types, CppOptions options, Consumer<AstNode> enter, Consumer<AstNode> look) {
    TemplateInstances found = new TemplateInstances(unit, this, types, options);
    found.walk(enter, look);
    classes.addAll(found.polymorphicClasses());
    instances = Optional.of(found);
  }

  /** Has a finder note the code that stands outside the bodies of the {@link #definitions}. */
  public void noteOtherCode(DecisionFinder finder) {
    initialised.forEach(each -> finder.skipLambdas(CppNames.qualified(each.cursor()), each));
    coroutines.forEach(each -> finder.skipCoroutine(CppNames.qualified(each.cursor()), each));
  }

  public Optional<TemplateInstances> instances() {
    return instances;
  }

  private void add(AstNode node) {
    if (!node.usersText()) {
      return;
    }
    if (CppNames.isClass(node.kind())
        && clang_isCursorDefinition(node.cursor()) != 0
        && !templated(node)) {
      classes.add(node);
    }
    switch (node.kind()) {
      case CXCursor_Namespace,
          CXCursor_LinkageSpec,
          CXCursor_ClassDecl,
          CXCursor_StructDecl,
          CXCursor_UnionDecl,
          CXCursor_ClassTemplate,
          CXCursor_ClassTemplatePartialSpecialization,
          CXCursor_FriendDecl ->
          node.children().forEach(this::add);
      case CXCursor_FunctionDecl,
          CXCursor_CXXMethod,
          CXCursor_Constructor,
          CXCursor_Destructor,
          CXCursor_ConversionFunction,
          CXCursor_FunctionTemplate ->
          addFunction(node);
      case CXCursor_VarDecl -> {
        variables.add(node);
        initialised.add(node);
        taken.add(node.spelling());
      }
      case CXCursor_FieldDecl -> initialised.add(node);
      case CXCursor_TypedefDecl, CXCursor_TypeAliasDecl -> aliases.add(node);
      default -> {}
    }
  }

  private void addFunction(AstNode node) {
    overloads
        .computeIfAbsent(CppNames.qualified(node.cursor()), _ -> new HashMap<>())
        .putIfAbsent(clang_getCursorUSR(node.cursor()).getString(), node);
    taken.add(symbol(node));
    initialised.addAll(parameters(node));
    boolean body =
        node.children().stream()
            .anyMatch(
                each -> each.kind() == CXCursor_CompoundStmt || each.kind() == CXCursor_CXXTryStmt);
    if (body && clang_CXXMethod_isDefaulted(node.cursor()) == 0) {
      definitions.add(node);
    } else if (!body
        && node.children().stream().anyMatch(it -> clang_isStatement(it.kind()) != 0)) {
      coroutines.add(node);
    } else if (lacksBody(node)
        && (!isPure(node) || node.kind() == CXCursor_Destructor)
        && !templated(node)) {
      undefined.putIfAbsent(clang_getCursorUSR(node.cursor()).getString(), node);
    }
  }

  /** Whether only another file can define it. */
  public static boolean lacksBody(AstNode function) {
    CXCursor cursor = function.cursor();
    return !Cursors.isDefined(cursor)
        && clang_CXXMethod_isDefaulted(cursor) == 0
        && clang_getCursorLinkage(cursor) == CXLinkage_External
        && CppClasses.isAvailable(function);
  }

  public static boolean isPure(AstNode method) {
    return clang_CXXMethod_isPureVirtual(method.cursor()) != 0;
  }

  /** The first name that the file gives to an instance of a class template around a function. */
  public Optional<String> instanceAlias(CXCursor function) {
    String name = CppNames.qualified(function);
    for (AstNode alias : aliases) {
      CXType type = clang_getCanonicalType(clang_getTypedefDeclUnderlyingType(alias.cursor()));
      CXCursor template = clang_getSpecializedCursorTemplate(clang_getTypeDeclaration(type));
      if (CppNames.isTemplate(template.kind())
          && name.startsWith(CppNames.qualified(template) + "::")
          && CppNames.isPublic(alias.cursor())
          && !templated(alias)) {
        return Optional.of(CppNames.qualified(alias.cursor()));
      }
    }
    return Optional.empty();
  }

  /** The functions that the file leaves to other files. */
  public Collection<AstNode> undefined() {
    return undefined.values();
  }

  /** The classes that are defined, and the instances of templates that have virtual methods. */
  public List<AstNode> classes() {
    return classes;
  }

  /** The functions with a body, in the order of the text. */
  public List<AstNode> definitions() {
    return definitions;
  }

  /** The variables, fields and parameters, which may have an initialiser or a default value. */
  public List<AstNode> initialised() {
    return initialised;
  }

  public List<AstNode> variables() {
    return variables;
  }

  /** Whether a call needs arguments of exactly the parameters' types. */
  public boolean overloaded(CXCursor function) {
    return instances.isEmpty()
        ? hasRivals(function)
        : OVERLOADED.of(function, () -> hasRivals(function));
  }

  private boolean hasRivals(CXCursor function) {
    AstNode node = new AstNode(unit, function, null, -1);
    // The name of a template's constructor has the parameters; that of its instance does not.
    CXCursor named =
        instances.isPresent() && function.kind() == CXCursor_Constructor
            ? node.written().cursor()
            : function;
    Collection<AstNode> namesakes =
        overloads.getOrDefault(CppNames.qualified(named), Map.of()).values();
    if (instances.isEmpty()) {
      return namesakes.size() > 1;
    }
    return TemplateArguments.areTakenBy(function)
        || (namesakes.size() > 1 && Overloads.compete(node, namesakes));
  }

  /**
   * A new name for a function's entry, which is no symbol of the file or of the C library. The
   * entry of {@code main} takes that name, so it gets arguments as in C; the body is renamed.
   */
  public String entryName(AstNode function) {
    if (isMain(function)) {
      return "main";
    }
    String qualified = CppNames.qualified(function.cursor());
    return entryName(
        CppNames.identifier(qualified), overloads.getOrDefault(qualified, Map.of()).size());
  }

  /** The same for an instance of a template. It also names a folder, so its length is limited. */
  public String instanceName(CXCursor function) {
    String name = CppNames.identifier(CppNames.instance(function));
    return entryName(
        name.length() > LONGEST_NAME ? CppNames.identifier(CppNames.qualified(function)) : name, 1);
  }

  /** The same for a callback that a function registers. */
  public String callbackName(String host) {
    return entryName(host + "_callback", 1);
  }

  private String entryName(String stem, int namesakes) {
    boolean reserved = stem.isEmpty() || stem.equals("main") || isOfCLibrary(stem);
    String name = reserved || namesakes > 1 ? stem + "_1" : stem;
    for (int number = 1; !taken.add(name); number++) {
      name = stem + "_" + number;
    }
    return name;
  }

  /** Whether the C library of this machine, or a model, defines a symbol. */
  public static boolean isOfCLibrary(String symbol) {
    return LibraryModels.treatment(symbol) != LibraryModels.Treatment.STUB
        || Linker.nativeLinker().defaultLookup().find(symbol).isPresent();
  }

  /** Whether a declaration is a template, a specialisation, or a part of one. */
  public static boolean templated(AstNode node) {
    for (AstNode each = node; each != null; each = each.parent()) {
      if (CppNames.isTemplate(each.kind())) {
        return true;
      }
    }
    for (CXCursor scope : Cursors.scopes(node.cursor())) {
      if (CppNames.isTemplate(scope.kind())
          || clang_Cursor_isNull(clang_getSpecializedCursorTemplate(scope)) == 0) {
        return true;
      }
    }
    return false;
  }

  private static boolean isMain(AstNode node) {
    return node.kind() == CXCursor_FunctionDecl
        && CppNames.qualified(node.cursor()).equals("main")
        && clang_Cursor_getMangling(node.cursor()).getString().equals("main");
  }

  /** The mangled name, if there is exactly one and the instrumented text keeps it. */
  public static String symbol(AstNode node) {
    boolean several = node.kind() == CXCursor_Constructor || node.kind() == CXCursor_Destructor;
    return several || templated(node) || isMain(node)
        ? ""
        : clang_Cursor_getMangling(node.cursor()).getString();
  }

  public static boolean hasDefault(AstNode parameter) {
    return parameter.children().stream().anyMatch(each -> clang_isExpression(each.kind()) != 0);
  }

  public static List<AstNode> parameters(AstNode function) {
    return function.children().stream().filter(it -> it.kind() == CXCursor_ParmDecl).toList();
  }
}
