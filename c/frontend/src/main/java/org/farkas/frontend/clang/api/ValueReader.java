package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getOffsetOfField;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_EnumDecl_isScoped;
import static org.bytedeco.llvm.global.clang.clang_Type_getAlignOf;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Says how a test passes or takes a value of some type, and notes the classes that it meets. */
@NullMarked
final class ValueReader {
  /** The classes so far, by their names. Function pointers count as classes. */
  final List<CXType> met = new ArrayList<>();

  final SequencedMap<String, Long> constants = new LinkedHashMap<>();

  boolean hasCommandLines;

  /** The classes of which some call takes an array. */
  final Set<String> arrayElements = new LinkedHashSet<>();

  private final TranslationUnit unit;
  private final CTypeReader plain;
  private final Predicate<CXType> isMoveOnly;
  private final Set<String> usedMembers;
  private final Map<String, CType.Record> records = new HashMap<>();

  ValueReader(TranslationUnit unit, Predicate<CXType> isMoveOnly, Set<String> usedMembers) {
    this.unit = unit;
    this.usedMembers = usedMembers;
    this.plain = new CTypeReader(unit);
    this.isMoveOnly = isMoveOnly;
  }

  /** The name of a type without its qualifiers, as people write it. */
  static String spelled(CXType type) {
    return usual(CppNames.unqualified(type));
  }

  static String usual(String type) {
    return type.replace("std::__cxx11::", "std::")
        .replaceAll("std::basic_(string|string_view|\\w*stream)<char>", "std::$1");
  }

  private static CType pointer(CType to, boolean constant) {
    return new CType.Pointer(to, constant, Long.BYTES);
  }

  static Value text(String name) {
    return new Value(name, pointer(CType.Int.CHAR, true), Passing.STRING, "std::string");
  }

  static Value number(String name, CType.Int type) {
    return new Value(name, type, Passing.PLAIN, type.spelling());
  }

  /** An object of a class that the headers do not declare. */
  Value object(String name, String type, Passing passing, boolean constant) {
    CType.Record record = records.computeIfAbsent(type, _ -> new CType.Record(type, false));
    return new Value(name, pointer(record, constant), passing, type);
  }

  Value object(String name, CXType type, Passing passing, boolean constant) {
    if (!records.containsKey(spelled(type))) {
      CType.Record record = new CType.Record(spelled(type), false);
      records.put(spelled(type), record);
      met.add(clang_getUnqualifiedType(type));
      if (type.kind() == CXType_Record
          && !Cursors.inSystemHeader(type)
          && clang_Type_getSizeOf(type) > 0) {
        record.complete(
            clang_Type_getSizeOf(type), (int) clang_Type_getAlignOf(type), fields(type));
      }
    }
    return object(name, spelled(type), passing, constant);
  }

  /** The parameter that stands for {@code argc} and {@code argv}. */
  Value commandLine() {
    hasCommandLines = true;
    return object("arguments", CommandLines.TYPE, Passing.COPY, true);
  }

  /** Notes a class of the project that tests can name. */
  void meet(CXType type) {
    if (type.kind() == CXType_Record
        && !Cursors.inSystemHeader(type)
        && CppTypes.isSpellable(type)) {
      object("", type, Passing.REFERENCE, false);
    }
  }

  CType.Record record(String type) {
    return records.getOrDefault(type, new CType.Record(type, false));
  }

  private List<CType.Field> fields(CXType type) {
    List<CType.Field> fields = new ArrayList<>();
    for (CXCursor each : unit.fields(type)) {
      if (isOpen(each) && clang_Cursor_isBitField(each) == 0) {
        number(CppTypes.of(each))
            .ifPresent(
                it ->
                    fields.add(
                        new CType.Field(
                            Cursors.name(each), it, clang_Cursor_getOffsetOfField(each), -1)));
      }
    }
    return fields;
  }

  /** Whether a member variable is meant for callers. Their use overrules its name. */
  boolean isOpen(CXCursor field) {
    String name = Cursors.name(field);
    return CppNames.isPublic(field)
        && (name.matches("(?!m_)[A-Za-z]\\w*(?<!_)") || usedMembers.contains(name));
  }

  Optional<CType> number(CXType type) {
    if (type.kind() == CXType_Record || type.kind() == CXType_Pointer) {
      return Optional.empty();
    }
    CType read =
        type.kind() == CXType_Enum || type.kind() < CXType_Pointer
            ? plain.read(clang_getUnqualifiedType(type))
            : new CType.Void();
    if (read instanceof CType.Enumeration it) {
      String name = spelled(type);
      List<CType.EnumConstant> all =
          it.constants().stream()
              .map(each -> new CType.EnumConstant(name + "::" + each.name(), each.value()))
              .toList();
      if (clang_EnumDecl_isScoped(clang_getTypeDeclaration(type)) == 0) {
        all.forEach(each -> constants.put(each.name(), each.value()));
      }
      return Optional.<CType>of(new CType.Enumeration(name, it.underlying(), all))
          .filter(_ -> CppTypes.isSpellable(type) && !name.contains("("));
    }
    return Optional.of(read).filter(it -> it.isNumber() && it.sizeBytes() <= Long.BYTES);
  }

  private static boolean isFunctionPointer(CXType type) {
    return type.kind() == CXType_Pointer
        && clang_getPointeeType(type).kind() == CXType_FunctionProto;
  }

  private static boolean isStream(CXType type) {
    return type.kind() == CXType_Record && spelled(type).equals("_IO_FILE");
  }

  private static boolean isObject(CXType type) {
    return CppTypes.isSpellable(type)
        && !CppTypes.isDependent(type)
        && (isFunctionPointer(type)
            || (type.kind() == CXType_Record
                && (!Cursors.inSystemHeader(type) || StandardTypes.isKnown(type))));
  }

  /** What a pointer of C may lead to. */
  private Optional<CType> pointee(CXType type) {
    if (type.kind() == CXType_Void) {
      return Optional.of(new CType.Void());
    } else if (type.kind() != CXType_Pointer) {
      return isStream(type) ? Optional.of(plain.read(type)) : number(type);
    }
    CXType inner = clang_getPointeeType(type);
    return isObject(inner) && !isFunctionPointer(inner)
        ? Optional.of(object("", inner, Passing.POINTER, CTypeReader.constant(inner)).type())
        : pointee(inner)
            .filter(it -> it.isNumber() || it instanceof CType.Void)
            .map(it -> pointer(it, CTypeReader.constant(inner)));
  }

  private Optional<Value> pointer(String name, CXType type) {
    CXType to = clang_getPointeeType(type);
    return isObject(to) && !isFunctionPointer(to)
        ? Optional.of(object(name, to, Passing.POINTER, CTypeReader.constant(to)))
        : pointee(to)
            .map(
                it ->
                    new Value(
                        name,
                        pointer(it, CTypeReader.constant(to)),
                        Passing.PLAIN,
                        spelled(type).replace("_IO_FILE", "FILE")));
  }

  /** Empty if no test can make such an argument. */
  Optional<Value> parameter(String name, CXType declared) {
    CXType whole = clang_getCanonicalType(declared);
    CXType type = CppTypes.referred(whole);
    if (whole.kind() == CXType_LValueReference && !CTypeReader.constant(type)) {
      return isObject(type)
          ? Optional.of(object(name, type, Passing.REFERENCE, false))
          : pointee(type)
              .filter(it -> it.isScalar() && !it.isByte())
              .map(it -> new Value(name, pointer(it, false), Passing.REFERENCE, spelled(type)));
    }
    Optional<Value> literal = literal(name, type);
    if (literal.isPresent()) {
      return literal;
    } else if (!isObject(type)) {
      Optional<Value> value =
          type.kind() == CXType_Pointer
              ? pointer(name, type)
              : number(type).map(it -> new Value(name, it, Passing.PLAIN, spelled(type)));
      return value.map(it -> whole.kind() == CXType_RValueReference ? it.temporary() : it);
    }
    boolean moves =
        whole.kind() == CXType_RValueReference
            || (!CppTypes.isReference(whole) && isMoveOnly.test(type));
    return Optional.of(object(name, type, moves ? Passing.MOVE : Passing.COPY, !moves));
  }

  /** The same for a reference, but a string or container lies in a variable. */
  Optional<Value> variable(String name, CXType reference) {
    CXType type = CppTypes.referred(clang_getCanonicalType(reference));
    return CTypeReader.constant(type) && literal(name, type).isPresent()
        ? Optional.of(object(name, type, Passing.COPY, true))
        : parameter(name, reference);
  }

  /** A string or a list of numbers, which a test writes in the call. */
  Optional<Value> literal(String name, CXType type) {
    if (CppTypes.text(type).isPresent()) {
      return Optional.of(
          new Value(name, pointer(CType.Int.CHAR, true), Passing.STRING, spelled(type)));
    } else if (!CppTypes.template(type)
        .matches("std::(vector|deque|list|array|initializer_list)")) {
      return Optional.empty();
    }
    int count = CppTypes.extent(type).orElse(0);
    return number(CppTypes.argument(type, 0))
        .filter(it -> !it.isBool() && !(it instanceof CType.Enumeration) && count <= 64)
        .filter(_ -> count > 0 || !CppTypes.template(type).equals("std::array"))
        .map(
            it ->
                new Value(
                    name,
                    new CType.Pointer(it, true, Long.BYTES, count, ""),
                    Passing.ELEMENTS,
                    spelled(type)));
  }

  /** A result that no test can use is ignored. */
  Value result(CXType declared) {
    CXType whole = clang_getCanonicalType(declared);
    CXType type = CppTypes.referred(whole);
    if (isObject(type) && !isFunctionPointer(type)) {
      return whole.kind() == CXType_LValueReference
          ? object("", type, Passing.REFERENCE, CTypeReader.constant(type))
          : whole.kind() == CXType_RValueReference
              ? Value.NOTHING
              : object("", type, Passing.COPY, false);
    }
    return (type.kind() == CXType_Pointer
            ? pointer("", type)
                .filter(
                    it ->
                        it.type() instanceof CType.Pointer each
                            && !(each.pointee() instanceof CType.Pointer)
                            && !(each.pointee() instanceof CType.Opaque))
            : number(type).map(it -> new Value("", it, Passing.PLAIN, spelled(type))))
        .orElse(Value.NOTHING);
  }
}
