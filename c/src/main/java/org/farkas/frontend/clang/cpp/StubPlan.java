package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ExceptionSpecificationKind_BasicNoexcept;
import static org.bytedeco.llvm.global.clang.CXCursor_ExceptionSpecificationKind_DynamicNone;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isInlineNamespace;
import static org.bytedeco.llvm.global.clang.clang_getCursorExceptionSpecificationType;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorSpelling;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getResultType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isAttribute;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isFunctionTypeVariadic;

import java.lang.foreign.Linker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.SourceSpan;
import org.farkas.exec.library.LibraryModels;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the {@link CppStub stubs} of a file: for functions without a body, for the pure virtual
 * methods of fakes, and for callbacks. All are inline, so the program gets only those that it uses.
 */
@NullMarked
final class StubPlan {
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern NO_RETURN = Pattern.compile("(?i)noreturn");

  private final PlainTypes types;
  private final CppClasses classes;
  private final String text;
  private final Set<String> usedFields;
  private final Optional<List<String>> caught;
  private final boolean guarded;
  private final Map<String, Integer> mentions = new HashMap<>();
  private final Set<String> names = new HashSet<>();
  private final Map<String, String> fakes = new HashMap<>();
  private final Map<String, CppStub> callbacks = new HashMap<>();
  private final Map<String, String> declarations = new LinkedHashMap<>();
  private final Map<CppStub, FunctionInfo> stubs = new LinkedHashMap<>();

  /** A function as far as a stub depends on it; a callback has no declaration. */
  record Shape(String name, CXType type, Optional<AstNode> declaration) {
    boolean is(int kind) {
      return declaration.filter(each -> each.kind() == kind).isPresent();
    }
  }

  /**
   * Starts without stubs.
   *
   * @param text the preprocessed file
   * @param usedFields the names of the data members that the file's functions mention
   * @param caught expressions that the file's handlers catch; empty if it has no handler
   * @param guarded whether an exception would run a destructor of the file
   */
  StubPlan(
      PlainTypes types,
      CppClasses classes,
      String text,
      Set<String> usedFields,
      Optional<List<String>> caught,
      boolean guarded) {
    this.guarded = guarded;
    this.types = types;
    this.classes = classes;
    this.text = text;
    this.usedFields = usedFields;
    this.caught = caught;
    IDENTIFIER
        .matcher(text)
        .results()
        .forEach(each -> mentions.merge(each.group(), 1, Integer::sum));
  }

  /** The stubs, each with the stub of C that it calls. */
  Map<CppStub, FunctionInfo> stubs() {
    return stubs;
  }

  /** Of fakes and callbacks, by name. */
  Map<String, String> declarations() {
    return declarations;
  }

  /** Whether anything but its declaration may name it. */
  boolean isMentioned(AstNode declaration) {
    return mentions.getOrDefault(declaration.spelling(), 2) > 1;
  }

  /** Adds a function that the file declares and does not define. The C library keeps its own. */
  void declared(AstNode function) {
    CXCursor cursor = function.cursor();
    String symbol = CppDeclarations.symbol(function);
    boolean library =
        !symbol.isEmpty()
            && (LibraryModels.treatment(symbol) != LibraryModels.Treatment.STUB
                || Linker.nativeLinker().defaultLookup().find(symbol).isPresent());
    if (!library
        && !function.spelling().matches("main|operator (new|delete).*")
        && (isMentioned(function) || clang_CXXMethod_isVirtual(cursor) != 0)) {
      add(new Shape(CppNames.qualified(cursor), CppTypes.of(cursor), Optional.of(function)), "");
    }
  }

  /** The name of the class that implements an abstract one with stubs. */
  String fake(CXType type) {
    String base = CppNames.unqualified(type);
    String known = fakes.get(base);
    if (known != null) {
      return known;
    }
    String name =
        fresh("Fake" + clang_getCursorSpelling(clang_getTypeDeclaration(type)).getString());
    fakes.put(base, name);
    StringBuilder out = new StringBuilder("struct %s final : %s {\n".formatted(name, base));
    if (!classes.constructors(type).isEmpty()) {
      out.append(
          """
            template <typename... Arguments>
            explicit %s(Arguments &&...arguments)
                : %s(static_cast<Arguments &&>(arguments)...) {}
          """
              .formatted(name, base));
    }
    for (AstNode method : classes.pureMethods(type)) {
      CXType own = CppTypes.of(method.cursor());
      Optional<AstNode> declaration = Optional.of(method);
      out.append(
          "  %s override;\n".formatted(head(new Shape(method.spelling(), own, declaration))));
      add(new Shape(name + "::" + method.spelling(), own, declaration), name);
    }
    declarations.put(name, out.append("};\n").toString());
    return name;
  }

  /** The function that stands for all callbacks of a type. */
  CppStub callback(CXType type) {
    return callbacks.computeIfAbsent(
        CppNames.of(type),
        _ -> {
          Shape shape = new Shape(fresh("fake_callback"), type, Optional.empty());
          declarations.put(shape.name(), "");
          return add(shape, shape.name());
        });
  }

  private String fresh(String stem) {
    String name = stem;
    for (int number = 2; mentions.containsKey(name); number++) {
      name = stem + number;
    }
    mentions.put(name, 1);
    return name;
  }

  private CppStub add(Shape shape, String owner) {
    String stem = CppNames.identifier(shape.name());
    String name = stem;
    for (int number = 2; !names.add(name); number++) {
      name = stem + "_" + number;
    }
    List<CXType> declared = CppTypes.parameters(shape.type());
    List<CppStub.Passed> passed = new ArrayList<>();
    List<CppStub.Part> parts = new ArrayList<>();
    List<FunctionInfo.Parameter> parameters = new ArrayList<>();
    boolean incomplete = clang_isFunctionTypeVariadic(shape.type()) != 0;
    for (int i = 0; i < declared.size(); i++) {
      if (pass(shape, i, passed, parameters)) {
        parts.addAll(StubArguments.pointedTo(passed.getLast()));
      } else {
        incomplete |= !isInert(declared.get(i));
        parts.addAll(new StubArguments(types, classes).parts(declared.get(i), i));
      }
    }
    CXType result = clang_getResultType(shape.type());
    StubResults.Outcome outcome = new StubResults(types).outcome(shape, result);
    boolean returns = !neverReturns(shape);
    boolean throwing = caught.isPresent() && !isNoexcept(shape);
    CppStub stub =
        new CppStub(
            name,
            shape.declaration().map(each -> CppNames.signature(each.cursor())).orElse("callback"),
            owner,
            friendDeclaration(shape) + "inline " + head(shape) + initialisers(shape),
            declared.size(),
            passed,
            parts,
            outcome.spelling(),
            returns ? outcome.ending() : StubResults.SKIPPED + "farkas_exit(0);",
            throwing ? caught.orElseThrow() : List.of(),
            incomplete
                || throwing
                || (guarded && !isNoexcept(shape) && !isOfC(shape))
                || !outcome.complete()
                || (owner.isEmpty() && changesObject(shape)));
    stubs.put(
        stub,
        new FunctionInfo(
            stub.symbol(),
            new CType.Function(
                outcome.type(), passed.stream().map(CppStub.Passed::type).toList(), false, true),
            parameters,
            false,
            false,
            false,
            false,
            SourceSpan.UNKNOWN));
    return stub;
  }

  static boolean isResult(CType type) {
    return !(type instanceof CType.Array);
  }

  /** Hands a parameter on to the stub of C, if it is a number, or points to something plain. */
  private boolean pass(
      Shape shape, int index, List<CppStub.Passed> passed, List<FunctionInfo.Parameter> named) {
    CXType type = CppTypes.parameters(shape.type()).get(index);
    CXType referred = CppTypes.referred(type);
    boolean written = CppTypes.isReference(type) && !CTypeReader.constant(referred);
    Optional<CType> plain =
        types
            .read(referred)
            .filter(each -> isResult(each) && (written || !(each instanceof CType.Record)));
    if (plain.isEmpty()) {
      return false;
    }
    CType own = written ? types.pointerTo(referred) : plain.get();
    CType declared =
        written
            ? new CType.Array(plain.get(), 1)
            : shape
                .declaration()
                .map(each -> clang_getCursorType(clang_Cursor_getArgument(each.cursor(), index)))
                .flatMap(types::read)
                .filter(CType.Array.class::isInstance)
                .orElse(own);
    if (declared instanceof CType.Array array && own instanceof CType.Pointer pointer) {
      own = pointer.to(pointer.pointee(), array.count());
    }
    passed.add(new CppStub.Passed(index, written, own));
    named.add(
        new FunctionInfo.Parameter(
            shape
                .declaration()
                .map(each -> ArgumentPlan.parameterName(each.cursor(), index))
                .orElse(""),
            declared));
    return true;
  }

  /** Whether a real function could neither change the program nor call it through an argument. */
  private boolean isInert(CXType type) {
    CXType target = CppTypes.target(type);
    boolean readOnly = type.kind() == CXType_Record || CTypeReader.constant(target);
    return PlainTypes.isHandle(target)
        || (readOnly
            && (CppTypes.text(target).isPresent()
                || types.read(target).filter(each -> !each.containsPointer()).isPresent()));
  }

  /** Whether the real method could change its object visibly, or call its virtual methods. */
  private boolean changesObject(Shape shape) {
    return shape
        .declaration()
        .filter(each -> clang_CXXMethod_isStatic(each.cursor()) == 0)
        .map(each -> clang_getCursorSemanticParent(each.cursor()))
        .filter(scope -> CppNames.isClass(scope.kind()))
        .map(CppTypes::of)
        .filter(
            owner ->
                classes.showsState(owner, usedFields)
                    || (classes.isPolymorphic(owner) && !shape.is(CXCursor_Destructor)))
        .isPresent();
  }

  private boolean neverReturns(Shape shape) {
    return NO_RETURN.matcher(CppNames.of(shape.type())).find()
        || shape.declaration().stream()
            .flatMap(each -> each.children().stream())
            .filter(each -> clang_isAttribute(each.kind()) != 0)
            .filter(each -> each.start() < each.end() && each.end() <= text.length())
            .anyMatch(each -> NO_RETURN.matcher(text.substring(each.start(), each.end())).find());
  }

  private static boolean isOfC(Shape shape) {
    return shape
        .declaration()
        .map(CppDeclarations::symbol)
        .filter(name -> !name.isEmpty() && !name.startsWith("_Z"))
        .isPresent();
  }

  private static boolean isNoexcept(Shape shape) {
    return shape.is(CXCursor_Destructor)
        || CppNames.of(shape.type()).matches(".*\\)[ a-z&]* (noexcept|throw\\(\\))")
        || shape
            .declaration()
            .map(each -> clang_getCursorExceptionSpecificationType(each.cursor()))
            .filter(
                kind ->
                    kind == CXCursor_ExceptionSpecificationKind_BasicNoexcept
                        || kind == CXCursor_ExceptionSpecificationKind_DynamicNone)
            .isPresent();
  }

  /**
   * Only its class may have declared a friend. Its namespace must declare it too before it can be
   * defined by its qualified name.
   */
  private static String friendDeclaration(Shape shape) {
    Optional<AstNode> friend =
        shape
            .declaration()
            .filter(it -> it.parent() != null && it.parent().kind() == CXCursor_FriendDecl);
    if (friend.isEmpty() || !shape.is(CXCursor_FunctionDecl) || !shape.name().contains("::")) {
      return "";
    }
    String text =
        "inline %s;".formatted(head(new Shape(friend.get().spelling(), shape.type(), friend)));
    CXCursor scope = clang_getCursorSemanticParent(friend.get().cursor());
    for (; clang_isDeclaration(scope.kind()) != 0; scope = clang_getCursorSemanticParent(scope)) {
      if (scope.kind() == CXCursor_Namespace) {
        text =
            "%snamespace %s { %s }"
                .formatted(
                    clang_Cursor_isInlineNamespace(scope) != 0 ? "inline " : "",
                    clang_getCursorSpelling(scope).getString(),
                    text);
      }
    }
    return text + "\n";
  }

  private static String head(Shape shape) {
    List<CXType> declared = CppTypes.parameters(shape.type());
    List<String> parameters = new ArrayList<>();
    declared.forEach(each -> parameters.add(CppTypes.declarable(each) + "a" + parameters.size()));
    if (clang_isFunctionTypeVariadic(shape.type()) != 0) {
      parameters.add("...");
    }
    boolean typed =
        Stream.of(CXCursor_Constructor, CXCursor_Destructor, CXCursor_ConversionFunction)
            .noneMatch(shape::is);
    boolean constant =
        shape.declaration().filter(each -> clang_CXXMethod_isConst(each.cursor()) != 0).isPresent();
    return (typed ? CppTypes.declarable(clang_getResultType(shape.type())) : "")
        + "%s(%s)".formatted(shape.name(), String.join(", ", parameters))
        + (constant ? " const" : "")
        + (isNoexcept(shape) && !shape.is(CXCursor_Destructor) ? " noexcept" : "");
  }

  /** A constructor sets its members to zero, or to the argument that a reference can bind. */
  private String initialisers(Shape shape) {
    if (!shape.is(CXCursor_Constructor)) {
      return "";
    }
    CXType owner =
        CppTypes.of(clang_getCursorSemanticParent(shape.declaration().orElseThrow().cursor()));
    List<String> parameters = CppTypes.parameters(shape.type()).stream().map(CppNames::of).toList();
    List<String> members = new ArrayList<>();
    for (AstNode field : classes.own(owner, CXCursor_FieldDecl)) {
      CXType type = CppTypes.of(field.cursor());
      int source = CppTypes.isReference(type) ? parameters.indexOf(CppNames.of(type)) : -1;
      if (!field.spelling().isEmpty()
          && (type.kind() != CXType_Record || types.read(type).isPresent())) {
        members.add("%s(%s)".formatted(field.spelling(), source < 0 ? "" : "a" + source));
      }
    }
    return members.isEmpty() ? "" : " : " + String.join(", ", members);
  }
}
