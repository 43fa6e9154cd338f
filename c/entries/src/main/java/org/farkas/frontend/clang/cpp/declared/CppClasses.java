package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXAvailability_NotAvailable;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXFinalAttr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThisExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ReturnStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UsingDeclaration;
import static org.bytedeco.llvm.global.clang.CXRefQualifier_RValue;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CX_CXXPrivate;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isCopyConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isMoveConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isPureVirtual;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_CXXRecord_isAbstract;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isAnonymousRecordDecl;
import static org.bytedeco.llvm.global.clang.clang_Type_getCXXRefQualifier;
import static org.bytedeco.llvm.global.clang.clang_getCXXAccessSpecifier;
import static org.bytedeco.llvm.global.clang.clang_getCursorAvailability;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.QueryCache;
import org.jspecify.annotations.NullMarked;

/** The members, bases and derived classes of a file's classes. */
@NullMarked
public final class CppClasses {
  final PlainTypes types;
  private final List<AstNode> defined;
  private final boolean casts;
  private final QueryCache<Boolean> users = new QueryCache<>();
  private final QueryCache<Boolean> closed = new QueryCache<>();
  private final Map<String, List<AstNode>> members = new HashMap<>();
  private final Map<String, List<AstNode>> visible = new HashMap<>();
  private final Map<String, List<AstNode>> derived = new HashMap<>();
  private final Map<String, List<AstNode>> producers = new HashMap<>();

  /**
   * Starts with nothing read.
   *
   * @param defined the classes that the user's text defines
   * @param casts whether the file asks for the classes of objects
   */
  public CppClasses(PlainTypes types, List<AstNode> defined, boolean casts) {
    this.casts = casts;
    this.types = types;
    this.defined = defined;
  }

  /** Drops the cursors that were read, before the scope that holds them is closed. */
  public void forget() {
    members.clear();
    visible.clear();
  }

  /** Whether it is a complete class of the user's that code at file scope can name. */
  public boolean isUsers(CXType type) {
    return users.of(type, () -> types.isUsers(type));
  }

  public static boolean isAbstract(CXType type) {
    return clang_CXXRecord_isAbstract(clang_getTypeDeclaration(type)) != 0;
  }

  /** The class's own members of one kind. */
  public List<AstNode> own(CXType type, int kind) {
    if (type.kind() != CXType_Record) {
      return List.of(); // a base that depends on a template's parameters
    }
    return members.computeIfAbsent(CppNames.unqualified(type), _ -> types.members(type)).stream()
        .filter(each -> each.kind() == kind)
        .toList();
  }

  private List<CXType> bases(CXType type, boolean onlyPublic) {
    return own(type, CXCursor_CXXBaseSpecifier).stream()
        .filter(each -> !onlyPublic || CppNames.isPublic(each.cursor()))
        .map(AstNode::canonicalType)
        .toList();
  }

  /** The class and all its bases, each before its own bases. */
  public List<CXType> hierarchy(CXType type) {
    return Stream.concat(
            Stream.of(type), bases(type, false).stream().flatMap(each -> hierarchy(each).stream()))
        .toList();
  }

  /** The same with only the bases that are public. */
  public List<CXType> publicHierarchy(CXType type) {
    return Stream.concat(
            Stream.of(type),
            bases(type, true).stream().flatMap(each -> publicHierarchy(each).stream()))
        .toList();
  }

  /** The members of some kinds that a class and all its bases declare. */
  public Stream<AstNode> inHierarchy(CXType type, Integer... kinds) {
    return hierarchy(type).stream()
        .flatMap(each -> Stream.of(kinds).flatMap(kind -> own(each, kind).stream()));
  }

  /** The public members of one kind, with the inherited ones that no name hides. */
  public List<AstNode> visible(CXType type, int kind) {
    String key = kind + " " + CppNames.unqualified(type);
    List<AstNode> known = visible.get(key);
    if (known == null) {
      known = inherited(type, kind);
      visible.put(key, known);
    }
    return known;
  }

  private List<AstNode> inherited(CXType type, int kind) {
    List<AstNode> own = own(type, kind);
    Set<String> names = own.stream().map(AstNode::spelling).collect(Collectors.toSet());
    return Stream.concat(
            own.stream().filter(each -> CppNames.isPublic(each.cursor()) && isAvailable(each)),
            bases(type, true).stream()
                .flatMap(base -> visible(base, kind).stream())
                .filter(each -> !names.contains(each.spelling()))
                .filter(each -> !each.spelling().equals("operator=")))
        .toList();
  }

  /** The public methods that need an object and can be called on a variable. */
  public List<AstNode> methods(CXType type) {
    return visible(type, CXCursor_CXXMethod).stream()
        .filter(each -> clang_CXXMethod_isStatic(each.cursor()) == 0)
        .filter(each -> clang_Type_getCXXRefQualifier(each.type()) != CXRefQualifier_RValue)
        .toList();
  }

  /** Like {@link #methods}, but also with those that a template's instance has not used yet. */
  public List<AstNode> publicMethods(CXType type) {
    return publicHierarchy(type).stream()
        .flatMap(each -> own(each, CXCursor_CXXMethod).stream())
        .filter(each -> CppNames.isPublic(each.cursor()))
        .filter(each -> clang_getCursorAvailability(each.cursor()) != CXAvailability_NotAvailable)
        .filter(each -> clang_CXXMethod_isStatic(each.cursor()) == 0)
        .filter(each -> !TemplateArguments.areTakenBy(each.cursor()))
        .toList();
  }

  public static boolean isAvailable(AstNode member) {
    return clang_getCursorAvailability(member.cursor()) != CXAvailability_NotAvailable
        && MemberReader.isSafe(member);
  }

  /** The constructors that it declares, and those that it inherits with {@code using}. */
  public List<AstNode> constructors(CXType type) {
    String name = Cursors.name(clang_getTypeDeclaration(type));
    boolean inherits =
        own(type, CXCursor_UsingDeclaration).stream().anyMatch(it -> it.spelling().equals(name));
    return Stream.concat(
            own(type, CXCursor_Constructor).stream(),
            bases(type, false).stream()
                .filter(_ -> inherits)
                .flatMap(base -> constructors(base).stream())
                .filter(each -> each.template().isEmpty() || !copiesOrMoves(each.cursor())))
        .toList();
  }

  public static boolean copiesOrMoves(CXCursor constructor) {
    return clang_CXXConstructor_isCopyConstructor(constructor) != 0
        || clang_CXXConstructor_isMoveConstructor(constructor) != 0;
  }

  /** Whether a test can destroy it; a fake can also call a protected destructor. */
  public boolean isDestructible(CXType type, boolean byFake) {
    return own(type, CXCursor_Destructor).stream()
        .allMatch(each -> isAvailable(each) && isCallable(each, byFake));
  }

  public static boolean isCallable(AstNode member, boolean byFake) {
    return byFake
        ? clang_getCXXAccessSpecifier(member.cursor()) != CX_CXXPrivate
        : CppNames.isPublic(member.cursor());
  }

  /** Whether all objects of the class are alike: it has no data, and no constructor does work. */
  public boolean isStateless(CXType type) {
    return hierarchy(type).stream()
        .allMatch(
            each ->
                each.kind() == CXType_Record
                    && CppTypes.template(each).isEmpty()
                    && !hasData(each)
                    && own(each, CXCursor_Constructor).stream().allMatch(CppClasses::doesNothing));
  }

  private static boolean doesNothing(AstNode constructor) {
    return clang_CXXMethod_isDefaulted(constructor.cursor()) != 0
        || !isAvailable(constructor)
        || (constructor.children().size() == 1
            && constructor.lastChild().kind() == CXCursor_CompoundStmt
            && constructor.lastChild().children().isEmpty());
  }

  private boolean hasData(CXType type) {
    return !own(type, CXCursor_FieldDecl).isEmpty()
        || Stream.of(CXCursor_UnionDecl, CXCursor_StructDecl)
            .flatMap(kind -> own(type, kind).stream())
            .anyMatch(each -> clang_Cursor_isAnonymousRecordDecl(each.cursor()) != 0);
  }

  /** Whether the file could notice what a method without a body does to its object. */
  public boolean showsState(CXType type, Set<String> usedFields) {
    return hierarchy(type).stream()
        .anyMatch(
            each ->
                each.kind() != CXType_Record
                    || !CppTypes.template(each).isEmpty()
                    || (hasData(each) && own(each, CXCursor_FieldDecl).isEmpty())
                    || own(each, CXCursor_FieldDecl).stream()
                        .anyMatch(
                            field ->
                                CppNames.isPublic(field.cursor())
                                    || usedFields.contains(field.spelling())));
  }

  public boolean isPolymorphic(CXType type) {
    return inHierarchy(type, CXCursor_CXXMethod, CXCursor_Destructor)
        .anyMatch(each -> clang_CXXMethod_isVirtual(each.cursor()) != 0);
  }

  /**
   * Whether no class that the file does not know could act otherwise in its place. The fake of an
   * interface stands for all its implementations.
   */
  public boolean isClosed(CXType type) {
    return closed.of(type, () -> allowsNoOverride(type));
  }

  private boolean allowsNoOverride(CXType type) {
    if (!own(type, CXCursor_CXXFinalAttr).isEmpty()) {
      return true;
    }
    long virtual =
        inHierarchy(type, CXCursor_CXXMethod, CXCursor_ConversionFunction)
            .filter(
                each ->
                    clang_CXXMethod_isVirtual(each.cursor()) != 0
                        && clang_CXXMethod_isPureVirtual(each.cursor()) == 0)
            .count();
    return virtual == 0 && !(casts && (isPolymorphic(type) || hasDerived(type)));
  }

  /** Whether the file casts objects, and derives a class from this one. */
  public boolean mayBeCastDown(CXType type) {
    return casts && type.kind() == CXType_Record && hasDerived(type);
  }

  private boolean hasDerived(CXType type) {
    return !derived(type).isEmpty();
  }

  /** The pure virtual methods that no class of its hierarchy overrides. */
  public List<AstNode> pureMethods(CXType type) {
    Set<String> seen = new HashSet<>();
    return inHierarchy(type, CXCursor_CXXMethod, CXCursor_ConversionFunction)
        .filter(each -> seen.add(overridable(each)))
        .filter(each -> clang_CXXMethod_isPureVirtual(each.cursor()) != 0)
        .toList();
  }

  static String overridable(AstNode method) {
    return method.spelling()
        + CppTypes.parameters(method.cursor()).stream().map(CppNames::of).toList()
        + clang_CXXMethod_isConst(method.cursor())
        + clang_Type_getCXXRefQualifier(method.type());
  }

  /** The classes that the file derives publicly from this one, and that are not abstract. */
  public List<CXType> derived(CXType base) {
    List<AstNode> found =
        derived.computeIfAbsent(
            CppNames.unqualified(base),
            name -> defined.stream().filter(it -> derives(it.canonicalType(), name)).toList());
    return found.stream().map(it -> it.canonicalType()).filter(it -> !isAbstract(it)).toList();
  }

  private boolean derives(CXType type, String base) {
    return bases(type, true).stream()
        .anyMatch(each -> CppNames.unqualified(each).equals(base) || derives(each, base));
  }

  /** The class of the object that a result is, refers to, points to or owns. */
  public static String returned(CXType result) {
    CXType target = CppTypes.target(result);
    return CppNames.of(CppTypes.isOwner(target) ? CppTypes.argument(target, 0) : target);
  }

  /**
   * The public functions outside a class that return one of its objects. Free functions and static
   * methods come first, and among equals those with few parameters.
   *
   * @param definitions all functions of the file
   */
  public List<AstNode> producers(CXType type, List<AstNode> definitions) {
    if (producers.isEmpty()) {
      for (AstNode each : definitions) {
        if (each.kind() == CXCursor_FunctionDecl || each.kind() == CXCursor_CXXMethod) {
          producers
              .computeIfAbsent(returned(CppTypes.result(each.cursor())), _ -> new ArrayList<>())
              .add(each);
        }
      }
    }
    String name = CppNames.unqualified(type);
    return producers.getOrDefault(name, List.of()).stream()
        .filter(each -> CppNames.isPublic(each.cursor()) && !CppDeclarations.templated(each))
        .filter(
            each -> {
              CXType scope = CppTypes.owner(each.cursor());
              return each.kind() == CXCursor_FunctionDecl
                  || (isUsers(scope) && !CppNames.unqualified(scope).equals(name));
            })
        .sorted(
            Comparator.comparing(
                    (AstNode each) ->
                        each.kind() == CXCursor_CXXMethod
                            && clang_CXXMethod_isStatic(each.cursor()) == 0)
                .thenComparingInt(each -> clang_Cursor_getNumArguments(each.cursor())))
        .toList();
  }

  /** Whether a method only returns a member, so that it cannot fail. */
  public static boolean isGetter(AstNode declaration) {
    AstNode method = declaration.definition().orElse(null);
    if (method == null
        || method.children().isEmpty()
        || clang_Cursor_getNumArguments(method.cursor()) != 0) {
      return false;
    }
    List<AstNode> body = method.lastChild().children();
    if (body.size() != 1
        || body.getFirst().kind() != CXCursor_ReturnStmt
        || body.getFirst().children().isEmpty()) {
      return false;
    }
    AstNode value = Expressions.withoutParentheses(body.getFirst().child(0));
    return value.kind() == CXCursor_MemberRefExpr
        && value.children().stream().allMatch(each -> each.kind() == CXCursor_CXXThisExpr);
  }

  public static boolean isConst(AstNode method) {
    return clang_CXXMethod_isConst(method.cursor()) != 0;
  }
}
