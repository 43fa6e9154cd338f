package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.*;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.source.CType;
import org.farkas.source.FixedMemory;

/**
 * Collects the memory that a file names by address: constants that it converts to pointers, alone
 * or with something added that varies, as in {@code *(volatile uint8_t *)(BASE + 4 * n)}.
 */
public final class FixedAddresses {
  /** Up to here, constants are offsets or markers rather than addresses. */
  private static final long FIRST_PAGE_BYTES = 4096;

  private static final BigInteger END = BigInteger.ONE.shiftLeft(47);

  private final Function<CXType, CType> types;
  private final boolean cpp;
  private final Function<AstNode, String> texts;
  private final Map<Long, String> macros = new TreeMap<>();
  private final Map<Long, Found> found = new TreeMap<>(Long::compareUnsigned);

  public FixedAddresses(CTypeReader types, Function<AstNode, String> texts) {
    this(types::read, texts, false);
  }

  private FixedAddresses(
      Function<CXType, CType> types, Function<AstNode, String> texts, boolean cpp) {
    this.texts = texts;
    this.types = types;
    this.cpp = cpp;
  }

  /** In C++, an address may also be a constant variable, or the initial value of a member. */
  public static FixedAddresses ofCpp(Function<CXType, CType> types) {
    return new FixedAddresses(types, _ -> "", true);
  }

  /**
   * By variable, who names it: of a constant pointer, clang reads the address where it is used, and
   * nothing in the IR names the pointer.
   */
  private final Map<String, Set<String>> references = new TreeMap<>();

  private record Found(CType type, Set<String> users) {}

  /**
   * Adds the definition of a function or variable.
   *
   * @param name its IR name
   */
  public void add(AstNode node, String name) {
    if (node.kind() == CXCursor_CStyleCastExpr
        || node.kind() == CXCursor_CXXReinterpretCastExpr
        || (Expressions.implicitCast(node)
            && isVoidPointer(Expressions.withoutParentheses(node)))) {
      conversion(node, name);
    } else if ((cpp && node.kind() == CXCursor_MemberRefExpr)
        || (node.kind() == CXCursor_DeclRefExpr
            && node.referenced().kind() == CXCursor_VarDecl
            && clang_getCursorLinkage(node.referenced()) >= CXLinkage_Internal)) {
      String variable = Cursors.name(node.referenced());
      references.computeIfAbsent(variable, _ -> new LinkedHashSet<>()).add(name);
    }
    node.children().forEach(child -> add(child, name));
  }

  /** Whether it is a cast to {@code void *}, from which C converts to the real type by itself. */
  private static boolean isVoidPointer(AstNode node) {
    return node.kind() == CXCursor_CStyleCastExpr
        && node.canonicalTypeKind() == CXType_Pointer
        && clang_getPointeeType(node.canonicalType()).kind() == CXType_Void;
  }

  private void conversion(AstNode cast, String user) {
    if (cast.canonicalTypeKind() != CXType_Pointer) {
      return;
    }
    CXType pointee = clang_getPointeeType(cast.canonicalType());
    if (clang_Type_getSizeOf(pointee) <= 0) {
      return; // void, functions, types that are only declared
    }
    boolean device = CTypeReader.volatileQualified(pointee);
    base(cast.lastChild())
        .filter(address -> address >= (device ? 1 : FIRST_PAGE_BYTES))
        .ifPresent(
            address -> {
              CType type = types.apply(pointed(cast.type()));
              while (type instanceof CType.Array array) {
                type = array.element();
              }
              if (type.sizeBytes() == 0
                  || type instanceof CType.Record record && record.spelling().isEmpty()) {
                return; // tests can't name it
              }
              Found known = found.get(address);
              if (known == null || known.type().sizeBytes() < type.sizeBytes()) {
                Set<String> users = known == null ? new LinkedHashSet<>() : known.users();
                found.put(address, new Found(type, users));
              }
              found.get(address).users().add(user);
              macros.computeIfAbsent(
                  address,
                  _ ->
                      Optional.of(texts.apply(cast)).filter(it -> it.matches("\\w+")).orElse(null));
            });
  }

  private static CXType pointed(CXType pointer) {
    CXType sugared = clang_getPointeeType(pointer);
    CXType pointee =
        sugared.kind() == CXType_Invalid
            ? clang_getPointeeType(clang_getCanonicalType(pointer))
            : sugared;
    return clang_getUnqualifiedType(pointee);
  }

  /** The address, or the constant part of a sum. */
  private Optional<Long> base(AstNode operand) {
    AstNode plain = Expressions.withoutParentheses(operand);
    if (isVoidPointer(plain)) {
      return base(plain.lastChild());
    }
    if (!Expressions.integer(plain)) {
      return Optional.empty();
    }
    if (Expressions.constant(plain) || (cpp && plain.exactIntegerValue().isPresent())) {
      return plain
          .exactIntegerValue()
          .filter(value -> value.signum() > 0 && value.compareTo(END) < 0)
          .map(BigInteger::longValue);
    }
    if (plain.kind() == CXCursor_CStyleCastExpr) {
      return base(plain.lastChild());
    }
    if (plain.binary(CXBinaryOperator_Add)) {
      return base(plain.child(0)).or(() -> base(plain.child(1)));
    }
    return Optional.empty();
  }

  private Set<String> throughVariables(Set<String> users) {
    Set<String> all = new LinkedHashSet<>();
    users.forEach(user -> all.addAll(references.getOrDefault(user, Set.of())));
    return all;
  }

  /** All that was found, by address; what lies within something larger is left out. */
  public List<FixedMemory> all() {
    found.values().forEach(memory -> memory.users().addAll(throughVariables(memory.users())));
    List<FixedMemory> result = new ArrayList<>();
    found.forEach(
        (address, memory) ->
            result.add(
                new FixedMemory(
                    address, memory.type(), memory.users(), macros.getOrDefault(address, ""))));
    return FixedMemory.joined(result);
  }
}
