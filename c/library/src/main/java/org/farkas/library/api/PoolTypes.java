package org.farkas.library.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.exec.library.LengthNames;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Numbers the types of an interface, and tells the structures that callers fill from state. */
@NullMarked
public final class PoolTypes {
  private static final int MAX_FIELDS = 14;
  private static final long MAX_BYTES = 1 << 20;

  /** A structure that so many functions may change is state. */
  private static final int MANY_WRITERS = 5;

  /** Of a small state, tests check the members that the project's examples use. */
  private static final int FEW_MEMBERS = 6;

  private static final Pattern GETTER =
      Pattern.compile("(?i)get|size|count|len|num|peek|empty|pop|final|(^|_)(is|has|at|to)(_|$)");

  final List<PoolType> all = new ArrayList<>();
  private final Map<Object, Integer> indexes = new HashMap<>();
  private final List<FunctionInfo> functions;

  private final Set<String> usedMembers;
  private final Map<String, CppInterface.Type> classes;

  PoolTypes(
      List<FunctionInfo> functions,
      Set<String> usedMembers,
      Map<String, CppInterface.Type> classes) {
    this.classes = classes;
    this.usedMembers = usedMembers;
    this.functions = functions;
    // model.h knows the first three.
    Stream.of(CType.Int.CHAR, CType.Int.OCTET, new CType.Void()).forEach(this::indexOf);
  }

  /** Fixtures are read from another file, so structures are compared by their names. */
  static Object key(CType type) {
    if (type instanceof CType.Pointer it) {
      return List.of(key(it.pointee()), it.pointeeConst());
    }
    if (type instanceof CType.Record it) {
      return it.spelling().isEmpty() ? it : it.spelling();
    }
    return List.of(type.sizeBytes(), PoolType.isText(type), type instanceof CType.Floating);
  }

  int indexOf(CType type) {
    return indexes.computeIfAbsent(
        key(type),
        _ -> {
          all.add(
              type instanceof CType.Record it
                  ? describe(it)
                  : new PoolType(type, false, false, List.of()));
          return all.size() - 1;
        });
  }

  /** Whether a test can declare a variable of the type. */
  static boolean isDeclarable(CType.Record type) {
    return type.complete()
        && !type.flexible()
        && !type.spelling().isEmpty()
        && type.sizeBytes() > 0
        && type.sizeBytes() <= MAX_BYTES;
  }

  private static boolean writes(CType parameter, CType.Record type) {
    return parameter instanceof CType.Pointer it
        && !it.pointeeConst()
        && key(it.pointee()).equals(key(type));
  }

  /** Whether the library allocates such objects itself. */
  boolean isReturned(CType.Record type) {
    return functions.stream()
        .map(FunctionInfo::type)
        .anyMatch(
            it ->
                writes(it.result(), type)
                    || it.parameters().stream()
                        .anyMatch(
                            each ->
                                each instanceof CType.Pointer pointer
                                    && writes(pointer.pointee(), type)));
  }

  private long writers(CType.Record type, int firstParameters) {
    return functions.stream()
        .filter(
            it ->
                it.type().parameters().stream()
                    .limit(firstParameters)
                    .anyMatch(each -> writes(each, type)))
        .count();
  }

  private boolean isMostlyRead(CType.Record type) {
    return functions.stream()
                .flatMap(it -> it.type().parameters().stream())
                .filter(
                    it ->
                        it instanceof CType.Pointer each
                            && each.pointeeConst()
                            && key(each.pointee()).equals(key(type)))
                .count()
            > 2 * writers(type, Integer.MAX_VALUE)
        && writers(type, 1) == 0;
  }

  private PoolType describe(CType.Record type) {
    if (classes.containsKey(type.spelling())) {
      return new PoolType(
          type,
          true,
          true,
          type.fields().stream().limit(MAX_FIELDS).toList(),
          Optional.of(classes.get(type.spelling())));
    }
    List<CType.Field> members = members(type, "", 0).toList();
    long callbacks =
        members.stream()
            .filter(
                it ->
                    it.type() instanceof CType.Pointer each
                        && each.pointee() instanceof CType.Function)
            .count();
    boolean hasMethods = writers(type, 1) > Math.max(1, writers(type, Integer.MAX_VALUE) / 3);
    boolean isShared = writers(type, Integer.MAX_VALUE) >= MANY_WRITERS;
    boolean isLinked =
        members.stream()
            .anyMatch(
                it ->
                    it.type() instanceof CType.Pointer each
                        && each.pointee() instanceof CType.Record);
    boolean isState =
        !isDeclarable(type)
            || (2 * callbacks < members.size()
                && (hasMethods
                    || isShared
                    || (isReturned(type) && (isLinked || !isMostlyRead(type)))));
    boolean isPrivate = hasMethods || (isShared && isLinked) || callbacks > 0;
    // Without a getter, callers can only read the members.
    boolean isOpen = callbacks == 0 && !isLinked && !hasGetter(type);
    return new PoolType(
        type,
        isState,
        hasGetter(type),
        members.stream()
            .filter(
                it ->
                    (!isPrivate
                            || (members.size() <= FEW_MEMBERS
                                && (usedMembers.contains(it.name()) || isOpen)
                                && !isBookkeeping(it)))
                        && (isCheckable(it) || ((!isPrivate || isOpen) && hasLength(it, members))))
            .limit(MAX_FIELDS)
            .toList());
  }

  private static boolean isBookkeeping(CType.Field field) {
    return field.name().matches("(?i).*(ref|alloc|capacity).*");
  }

  private boolean hasGetter(CType.Record type) {
    return functions.stream()
        .anyMatch(
            function ->
                function.type().parameters().stream()
                    .anyMatch(
                        it ->
                            it instanceof CType.Pointer each
                                && key(each.pointee()).equals(key(type))
                                && (each.pointeeConst()
                                    || GETTER.matcher(function.name()).find())));
  }

  /** Whether a member points to bytes or integers, and the next one holds their number. */
  private static boolean hasLength(CType.Field field, List<CType.Field> all) {
    int next = all.indexOf(field) + 1;
    return field.type() instanceof CType.Pointer it
        && (it.pointee().isByte() || (it.pointee().isInteger() && isPlainNumber(it.pointee())))
        && next < Math.min(all.size(), MAX_FIELDS)
        && all.get(next).type().isInteger()
        && isCheckable(all.get(next))
        && !isBookkeeping(all.get(next))
        && LengthNames.isLength(all.get(next).name());
  }

  private static boolean isCheckable(CType.Field field) {
    return !field.bitField()
        && switch (field.type()) {
          case CType.Pointer it -> it.pointee().isChar();
          case CType.Array it -> it.element().isChar() && it.count() > 1;
          default -> isPlainNumber(field.type());
        };
  }

  public static boolean isPlainNumber(CType type) {
    return type.isNumber()
        && type.sizeBytes() <= Long.BYTES
        && (type.isInteger() || type.sizeBytes() >= Float.BYTES);
  }

  public static boolean isPrivate(CType.Field member) {
    return member.name().matches("(?i)_.*|.*(reserved|private|internal).*");
  }

  /** Whether some function may fill such a structure. */
  boolean isWritten(CType.Record type) {
    return writers(type, Integer.MAX_VALUE) > 0 || isReturned(type);
  }

  /** The members of a structure and of those in it, with their paths. Unions are left out. */
  static Stream<CType.Field> members(CType.Record type, String path, long offsetBits) {
    return type.fields().stream()
        .filter(it -> !type.union() && !isPrivate(it))
        .flatMap(
            it ->
                it.type() instanceof CType.Record inner
                    ? members(
                        inner,
                        it.name().isEmpty() ? path : path + it.name() + ".",
                        offsetBits + it.offsetBits())
                    : Stream.of(
                        new CType.Field(
                            path + it.name(),
                            it.type(),
                            offsetBits + it.offsetBits(),
                            it.bitWidth())));
  }
}
