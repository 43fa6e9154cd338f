package org.farkas.library.api;

import java.util.List;
import java.util.Optional;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * A parameter or result of an operation, or a member of a structure that a test writes.
 *
 * @param type the index of the {@link PoolType} that it points to
 * @param partner the position of its length, or of the buffer whose length it is; -1 if none
 * @param choices named or likely numbers; for a callback, the functions with their indexes
 * @param member present if its value goes into a structure
 * @param cpp how C++ passes it; empty in a C library
 */
@NullMarked
public record ApiParameter(
    String name,
    CType declared,
    Role role,
    int type,
    int partner,
    Domain domain,
    List<CType.EnumConstant> choices,
    Optional<StructMember> member,
    Optional<CppInterface.Value> cpp) {

  /** What a test passes. {@code model.h} has the same names. */
  public enum Role {
    /** Only NULL; of a result, that it is ignored. */
    NOTHING,
    NUMBER,
    REAL,
    LENGTH,
    /** An array of numbers. */
    DATA,
    /** The end of such an array, or of the one that a variable points into. */
    END,
    /** A void pointer without a length. */
    ANY,
    /** The address of one number. */
    CELL,
    OBJECT,
    /** The address of a pointer. */
    VARIABLE,
    CALLBACK,
    STREAM
  }

  /** Which numbers are allowed: any, one of the choices, or their combinations. */
  public enum Domain {
    OPEN,
    CLOSED,
    FLAGS
  }

  /** The number that it is or points to. */
  public Optional<CType.Int> integer() {
    return integer(role == Role.CELL ? pointee() : declared);
  }

  public static Optional<CType.Int> integer(CType type) {
    return switch (type) {
      case CType.Int it -> Optional.of(it);
      case CType.Enumeration it -> Optional.of(it.underlying());
      default -> Optional.empty();
    };
  }

  public CType pointee() {
    return declared instanceof CType.Pointer it ? it.pointee() : declared;
  }

  /** Whether the object that it leads to is constant. */
  public boolean isConstant() {
    return (role == Role.VARIABLE ? pointee() : declared) instanceof CType.Pointer it
        && it.pointeeConst();
  }

  /** Whether a result is an object of its own. */
  public boolean isByValue() {
    return declared instanceof CType.Record || passes(Passing.COPY) || passes(Passing.CONSTRUCTION);
  }

  public boolean isReference() {
    return passes(Passing.REFERENCE);
  }

  /** Whether a test writes it in the call, as a string or a list. */
  public boolean isLiteral() {
    return passes(Passing.STRING) || passes(Passing.ELEMENTS) || isEmbeddedArray();
  }

  public boolean isEmbeddedArray() {
    return member.filter(StructMember::isArray).isPresent();
  }

  public boolean mayBeNull() {
    return declared instanceof CType.Pointer
        && !isEmbeddedArray()
        && (cpp.isEmpty() || passes(Passing.PLAIN) || passes(Passing.POINTER));
  }

  public boolean passes(Passing how) {
    return cpp.filter(it -> it.passing() == how).isPresent();
  }

  ApiParameter of(CppInterface.Value value) {
    return new ApiParameter(
        name, declared, role, type, partner, domain, choices, member, Optional.of(value));
  }

  ApiParameter of(StructMember place) {
    return new ApiParameter(
        name, declared, role, type, partner, domain, choices, Optional.of(place), cpp);
  }

  /** As in {@code int a[4]}; 0 if the declaration does not say. */
  public long elements() {
    return declared instanceof CType.Pointer it ? Math.max(0, it.elements()) : 0;
  }

  ApiParameter pairedWith(int position, Role other) {
    return new ApiParameter(name, declared, other, type, position, domain, choices, member, cpp);
  }

  ApiParameter choosing(Domain other, List<CType.EnumConstant> values) {
    return new ApiParameter(name, declared, role, type, partner, other, values, member, cpp);
  }
}
