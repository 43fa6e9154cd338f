package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXForRangeStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_LambdaExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_MemberPointer;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getResultType;
import static org.bytedeco.llvm.global.clang.clang_isFunctionTypeVariadic;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Syntax;
import org.jspecify.annotations.NullMarked;

/** Finds the {@link Registration registrations} of a file by its syntax. No proof depends on it. */
@NullMarked
public final class RegistrationFinder {
  private static final Pattern CANCELS =
      Pattern.compile("(?i)(un|de)_?(subscribe|register|listen)|remove|detach|disconnect|cancel");

  private final LinkedSymbols linked;
  private final List<Registration> found = new ArrayList<>();

  /** The slots that get the address of a local variable, so that no later call is valid. */
  private final Set<String> synchronous = new HashSet<>();

  public RegistrationFinder(LinkedSymbols linked) {
    this.linked = linked;
  }

  /**
   * Whether the name of a function says that it undoes another one, as {@code timer_cancel} does
   * {@code timer_start}.
   */
  public static boolean cancels(String function, String registering) {
    Matcher word = CANCELS.matcher(function);
    return word.find() && registering.startsWith(function.substring(0, word.start()));
  }

  /** In the order of the text. */
  public List<Registration> all() {
    return found.stream().filter(each -> !synchronous.contains(each.slot().key())).toList();
  }

  /** Takes a node of a function's body. */
  public void look(AstNode call) {
    if (call.kind() != CXCursor_CallExpr) {
      return;
    }
    AstNode callee = referenced(call);
    if (!isFunction(callee) || call.spelling().startsWith("operator") || !isStub(callee)) {
      return;
    }
    int count = CppTypes.parameters(callee.cursor()).size();
    for (int i = 0; i < count && count == clang_Cursor_getNumArguments(call.cursor()); i++) {
      slot(callee.cursor(), i).ifPresent(slot -> add(call, slot));
    }
  }

  private boolean isStub(AstNode function) {
    return CppDeclarations.lacksBody(function)
        && !CppDeclarations.templated(function)
        && !CANCELS.matcher(function.spelling()).find()
        && !linked.defines(function)
        && !CppDeclarations.isOfCLibrary(CppDeclarations.symbol(function));
  }

  private static Optional<Registration.Slot> slot(CXCursor stub, int index) {
    CXType given = CppTypes.referred(CppTypes.parameters(stub).get(index));
    boolean wrapped = CppTypes.template(given).matches("(std|boost)::function");
    CXType type = wrapped ? CppTypes.argument(given, 0) : clang_getPointeeType(given);
    if (type.kind() != CXType_FunctionProto
        || given.kind() == CXType_MemberPointer
        || clang_isFunctionTypeVariadic(type) != 0
        || CppTypes.isReference(clang_getResultType(type))) {
      return Optional.empty();
    }
    String data = dataType(CppTypes.of(stub), type);
    List<Integer> ofStub = positions(data, CppTypes.of(stub));
    List<Integer> ofCallback = positions(data, type);
    if (ofCallback.isEmpty()) {
      return Optional.of(new Registration.Slot(stub, index, type, -1, -1));
    }
    // With more or fewer of them, only the real function knows what the callback gets.
    return ofStub.size() == 1 && ofCallback.size() == 1
        ? Optional.of(
            new Registration.Slot(stub, index, type, ofStub.getFirst(), ofCallback.getFirst()))
        : Optional.empty();
  }

  /** User data is a {@code void *}, or else a pointer to something mutable that both take. */
  private static String dataType(CXType stub, CXType callback) {
    return CppTypes.parameters(callback).stream()
        .filter(_ -> positions("void *", callback).isEmpty())
        .filter(
            each -> each.kind() == CXType_Pointer && !CTypeReader.constant(CppTypes.target(each)))
        .map(CppNames::of)
        .filter(each -> !positions(each, stub).isEmpty())
        .findFirst()
        .orElse("void *");
  }

  private static List<Integer> positions(String type, CXType function) {
    List<CXType> types = CppTypes.parameters(function);
    return IntStream.range(0, types.size())
        .filter(i -> CppNames.of(types.get(i)).equals(type))
        .boxed()
        .toList();
  }

  private void add(AstNode call, Registration.Slot slot) {
    AstNode host = call;
    boolean conditional = false;
    while (host != null && !Cursors.isFunction(host.kind())) {
      conditional |=
          TemplateInstances.branches(host)
              || host.kind() == CXCursor_CXXForRangeStmt
              || host.kind() == CXCursor_LambdaExpr;
      host = host.parent();
    }
    List<AstNode> value = argument(call, slot.index());
    if (value.stream().anyMatch(RegistrationFinder::borrowsLocal)
        || (slot.stubData() >= 0
            && argument(call, slot.stubData()).stream()
                .anyMatch(RegistrationFinder::isLocalObject))) {
      synchronous.add(slot.key());
    }
    if (host == null || host.kind() == CXCursor_Destructor || CppDeclarations.templated(host)) {
      return;
    }
    Optional<AstNode> lambda =
        value.stream().filter(each -> each.kind() == CXCursor_LambdaExpr).findFirst();
    List<AstNode> named =
        value.stream()
            .filter(each -> each.kind() == CXCursor_DeclRefExpr)
            .map(RegistrationFinder::referenced)
            .filter(RegistrationFinder::isFunction)
            .flatMap(each -> each.definition().stream())
            .filter(AstNode::usersText)
            .toList();
    if (lambda.isPresent()) {
      Optional<CXCursor> operator =
          CppDeclarations.parameters(lambda.get()).stream()
              .map(each -> clang_getCursorSemanticParent(each.cursor()))
              .filter(each -> fits(each, slot))
              .findFirst();
      found.add(new Registration(host, slot, operator, Set.of(host.spelling()), conditional));
    } else if (!named.isEmpty()) {
      found.add(
          new Registration(
              host,
              slot,
              Optional.of(named.getFirst().cursor())
                  .filter(it -> named.size() == 1 && fits(it, slot)),
              named.stream().map(AstNode::spelling).collect(Collectors.toSet()),
              conditional));
    }
  }

  private static boolean fits(CXCursor handler, Registration.Slot slot) {
    return CppTypes.parameters(handler).stream()
        .map(CppNames::of)
        .toList()
        .equals(CppTypes.parameters(slot.type()).stream().map(CppNames::of).toList());
  }

  /** The nodes of an argument, and of the initialisers of the local variables that it names. */
  private static List<AstNode> argument(AstNode call, int index) {
    return Syntax.descendants(
            new AstNode(call.unit(), clang_Cursor_getArgument(call.cursor(), index), null, -1))
        .flatMap(
            each ->
                isLocal(each)
                    ? Stream.concat(Stream.of(each), Syntax.descendants(referenced(each)))
                    : Stream.of(each))
        .toList();
  }

  /** Whether a lambda or a bound argument refers to a variable that ends with its function. */
  private static boolean borrowsLocal(AstNode node) {
    if (node.kind() == CXCursor_LambdaExpr) {
      // A closure has a member for each capture, and one by reference has a reference type.
      return node.unit().fields(node.canonicalType()).stream()
              .anyMatch(each -> CppTypes.isReference(CppTypes.of(each)))
          && Syntax.descendants(node)
              .anyMatch(
                  each ->
                      isLocal(each)
                          && referenced(each).start() < node.start()
                          && !CppTypes.isReference(referenced(each).canonicalType()));
    }
    return node.kind() == CXCursor_CallExpr
        && node.spelling().equals("bind")
        && Syntax.descendants(node)
            .filter(
                each -> each.kind() == CXCursor_UnaryOperator || each.spelling().matches("c?ref"))
            .flatMap(Syntax::descendants)
            .anyMatch(RegistrationFinder::isLocalObject);
  }

  private static boolean isLocalObject(AstNode name) {
    return isLocal(name)
        && name.canonicalTypeKind() != CXType_Pointer
        && !CppTypes.isReference(referenced(name).canonicalType());
  }

  private static boolean isLocal(AstNode name) {
    return name.kind() == CXCursor_DeclRefExpr
        && (name.referenced().kind() == CXCursor_ParmDecl
            || (name.referenced().kind() == CXCursor_VarDecl
                && clang_Cursor_hasVarDeclGlobalStorage(name.referenced()) == 0));
  }

  private static boolean isFunction(AstNode node) {
    return node.kind() == CXCursor_FunctionDecl || node.kind() == CXCursor_CXXMethod;
  }

  private static AstNode referenced(AstNode node) {
    return new AstNode(node.unit(), node.referenced(), null, -1);
  }
}
