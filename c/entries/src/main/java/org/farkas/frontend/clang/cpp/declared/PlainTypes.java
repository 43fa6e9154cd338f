package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_InitListExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_LinkageSpec;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Double;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Float;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_LongLong;
import static org.bytedeco.llvm.global.clang.CXType_MemberPointer;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isAnonymousRecordDecl;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_Type_getAlignOf;
import static org.bytedeco.llvm.global.clang.clang_Type_getOffsetOf;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getFieldDeclBitWidth;
import static org.bytedeco.llvm.global.clang.clang_getNumElements;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getResultType;
import static org.bytedeco.llvm.global.clang.clang_getTemplateCursorKind;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.QueryCache;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.source.CType;
import org.farkas.source.language.DataModel;
import org.jspecify.annotations.NullMarked;

/**
 * The C++ types whose values are inputs as in C: numbers, enumerations, structures with nothing but
 * public members of such types, and arrays of and pointers to these. Every bit pattern of their
 * members is an object that a test can build.
 */
@NullMarked
public final class PlainTypes {
  public static final CType BOOL = new CType.Int("bool", 8, false, CType.IntKind.BOOL, 1);

  private static final QueryCache<Boolean> ACCESSIBLE = new QueryCache<>();

  private final TranslationUnit unit;
  private final CTypeReader numbers;
  private final MemberReader members;
  private final boolean signedChar;
  private final Map<String, CType.Record> records = new HashMap<>();
  private final Map<String, Optional<CType>> known = new HashMap<>();
  private final Set<String> withInitialisers = new HashSet<>();

  public PlainTypes(TranslationUnit unit, DataModel model) {
    this.members = new MemberReader(unit);
    this.signedChar = model.signedChar();
    this.unit = unit;
    this.numbers = new CTypeReader(unit);
  }

  /** Empty if the type is not plain. */
  public Optional<CType> read(CXType type) {
    return known.computeIfAbsent(
        CppNames.of(type),
        _ -> plain(type, new HashSet<>()) ? Optional.of(convert(type)) : Optional.empty());
  }

  /** Empty unless the type is a number or an enumeration. */
  public Optional<CType> number(CXType type) {
    return read(type).filter(each -> each.isNumber());
  }

  /** The type {@code const char *}. */
  public CType characters() {
    return new CType.Pointer(
        new CType.Int("char", Byte.SIZE, signedChar, CType.IntKind.CHAR, 1),
        true,
        unit.pointerBytes());
  }

  public List<AstNode> members(CXType type) {
    return members.of(type);
  }

  /** Whether it is a structure that is only declared, so that a pointer to it is a handle. */
  public static boolean isHandle(CXType type) {
    return type.kind() == CXType_Record && clang_Type_getSizeOf(type) < 0 && nameable(type);
  }

  private boolean plain(CXType sugared, Set<String> seen) {
    CXType type = clang_getCanonicalType(sugared);
    return switch (type.kind()) {
      case CXType_Pointer ->
          clang_getPointeeType(type).kind() == CXType_Void
              || isHandle(clang_getPointeeType(type))
              || (clang_getPointeeType(type).kind() != CXType_ConstantArray
                  && plain(clang_getPointeeType(type), seen));
      case CXType_ConstantArray ->
          clang_getNumElements(type) > 0 && plain(clang_getArrayElementType(type), seen);
      case CXType_Record -> !seen.add(CppNames.unqualified(type)) || plainRecord(type, seen);
      case CXType_Enum ->
          (nameable(type) || UnnamedEnums.isSpelled(type))
              && numbers.read(type) instanceof CType.Enumeration;
      case CXType_Float, CXType_Double -> true;
      default ->
          type.kind() >= CXType_Bool
              && type.kind() <= CXType_LongLong
              && numbers.read(type) instanceof CType.Int
              && clang_Type_getSizeOf(type) <= Long.BYTES;
    };
  }

  /** Whether code at file scope can name a class or enumeration, and without template arguments. */
  static boolean nameable(CXType type) {
    return accessible(type) && CppNames.unqualified(type).matches("[\\w: ]+");
  }

  /** Whether neither it nor a template argument is local, or a private or protected member. */
  public static boolean accessible(CXType type) {
    return ACCESSIBLE.of(type, () -> hasPublicScopes(type));
  }

  private static boolean hasPublicScopes(CXType type) {
    for (CXCursor scope : Cursors.scopes(clang_getTypeDeclaration(clang_getCanonicalType(type)))) {
      int kind = scope.kind();
      boolean named =
          CppNames.isClass(kind)
              || kind == CXCursor_EnumDecl
              || kind == CXCursor_Namespace
              || kind == CXCursor_LinkageSpec;
      if (!named || !CppNames.isPublic(scope) || !hasSpellableArguments(CppTypes.of(scope))) {
        return false;
      }
    }
    return true;
  }

  /** See {@link CppClasses#isUsers}. */
  boolean isUsers(CXType type) {
    return type.kind() == CXType_Record
        && clang_Type_getSizeOf(type) > 0
        && !Cursors.inSystemHeader(type)
        && accessible(type)
        && (!CppNames.unqualified(type).contains("(") || hasSpellableSignatures(type));
  }

  /** Whether tests can name all parts of the function types in a type and in its scopes. */
  private static boolean hasSpellableSignatures(CXType type) {
    Stream<CXType> parts =
        switch (type.kind()) {
          case CXType_FunctionProto ->
              Stream.concat(
                  Stream.of(clang_getResultType(type)), CppTypes.parameters(type).stream());
          case CXType_Pointer,
              CXType_MemberPointer,
              CXType_LValueReference,
              CXType_RValueReference ->
              Stream.of(clang_getPointeeType(type));
          case CXType_Record ->
              Cursors.scopes(clang_getTypeDeclaration(type)).stream()
                  .flatMap(scope -> CppTypes.arguments(CppTypes.of(scope)).stream());
          default -> Stream.empty();
        };
    return CppTypes.isSpellable(type) && parts.allMatch(PlainTypes::hasSpellableSignatures);
  }

  private static boolean hasSpellableArguments(CXType type) {
    return CppTypes.arguments(type).stream().allMatch(CppTypes::isSpellable);
  }

  private boolean plainRecord(CXType type, Set<String> seen) {
    CXCursor declaration = clang_getTypeDeclaration(type);
    List<AstNode> members = members(type);
    return isUsers(type)
        && declaration.kind() != CXCursor_UnionDecl
        && members.stream().anyMatch(each -> each.kind() == CXCursor_FieldDecl)
        && members.stream().allMatch(each -> plainMember(type, each, seen));
  }

  private boolean plainMember(CXType owner, AstNode member, Set<String> seen) {
    CXCursor cursor = member.cursor();
    return switch (member.kind()) {
      case CXCursor_CXXBaseSpecifier, CXCursor_Constructor, CXCursor_Destructor -> false;
      case CXCursor_FunctionTemplate -> clang_getTemplateCursorKind(cursor) != CXCursor_Constructor;
      case CXCursor_CXXMethod, CXCursor_ConversionFunction ->
          clang_CXXMethod_isVirtual(cursor) == 0 && !member.spelling().equals("operator=");
      case CXCursor_FieldDecl ->
          CppNames.isPublic(cursor)
              && !CTypeReader.constant(member.type())
              && !CppTypes.isReference(CppTypes.of(cursor))
              && (CppTypes.template(owner).isEmpty() || isFieldOfInstance(owner, member))
              && plain(member.type(), seen);
      default -> clang_Cursor_isAnonymousRecordDecl(cursor) == 0;
    };
  }

  private static boolean isFieldOfInstance(CXType owner, AstNode field) {
    return clang_Cursor_isBitField(field.cursor()) == 0
        && clang_Type_getOffsetOf(owner, field.spelling()) >= 0
        && !CTypeReader.constant(field.type());
  }

  private CType convert(CXType sugared) {
    CXType type = clang_getCanonicalType(sugared);
    String name = CppNames.unqualified(type);
    return switch (type.kind()) {
      case CXType_Pointer -> pointerTo(clang_getPointeeType(type));
      case CXType_ConstantArray ->
          new CType.Array(convert(clang_getArrayElementType(type)), clang_getNumElements(type));
      case CXType_Void -> new CType.Void();
      case CXType_Record -> record(type, name);
      default -> {
        CType number = numbers.read(clang_getUnqualifiedType(type));
        yield number instanceof CType.Enumeration it
            ? new CType.Enumeration(name, it.underlying(), it.constants())
            : number;
      }
    };
  }

  /** A generated structure with these members, laid out as the compiler does. */
  public static CType.Record structure(String name, SequencedMap<String, CType> members) {
    List<CType.Field> fields = new ArrayList<>();
    long size = 0;
    int alignment = 1;
    for (Map.Entry<String, CType> each : members.entrySet()) {
      CType type = each.getValue();
      long offset = Math.ceilDiv(size, type.alignBytes()) * type.alignBytes();
      fields.add(new CType.Field(each.getKey(), type, offset * Byte.SIZE, -1));
      size = offset + type.sizeBytes();
      alignment = Math.max(alignment, type.alignBytes());
    }
    CType.Record record = new CType.Record(name, false);
    record.complete(Math.ceilDiv(size, alignment) * alignment, alignment, fields);
    return record;
  }

  /** A pointer to a plain type. */
  public CType.Pointer pointerTo(CXType pointee) {
    return new CType.Pointer(convert(pointee), CTypeReader.constant(pointee), unit.pointerBytes());
  }

  /** The plain structures that have been read and may have default member initialisers. */
  public Set<String> withInitialisers() {
    return withInitialisers;
  }

  /** The length of an array is an expression, too. */
  private static boolean hasInitialiser(AstNode field) {
    return field.children().stream()
        .anyMatch(
            each ->
                clang_isExpression(each.kind()) != 0
                    && (field.canonicalTypeKind() != CXType_ConstantArray
                        || each.canonicalTypeKind() == CXType_ConstantArray
                        || each.kind() == CXCursor_InitListExpr));
  }

  private CType record(CXType type, String name) {
    CType.Record known = records.get(name);
    if (known != null) {
      return known;
    }
    CType.Record record = new CType.Record(name, false);
    records.put(name, record);
    if (isHandle(type)) {
      return record;
    }
    List<CType.Field> fields = new ArrayList<>();
    for (AstNode member : members(type)) {
      CXCursor field = member.cursor();
      if (member.kind() == CXCursor_FieldDecl && !member.spelling().isEmpty()) {
        int width = clang_Cursor_isBitField(field) != 0 ? clang_getFieldDeclBitWidth(field) : -1;
        if (hasInitialiser(member.written())) {
          withInitialisers.add(name);
        }
        fields.add(
            new CType.Field(
                member.spelling(),
                convert(member.type()),
                clang_Type_getOffsetOf(type, member.spelling()),
                width));
      }
    }
    record.complete(clang_Type_getSizeOf(type), (int) clang_Type_getAlignOf(type), fields);
    return record;
  }
}
