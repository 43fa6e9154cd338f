package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXField_isMutable;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.Resources;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MemberUses;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.harness.FileHarness;
import org.farkas.source.CppEntry.DataMember;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the data members that tests compare beyond an entry's views: private and protected ones,
 * and public arrays and containers.
 */
@NullMarked
public final class ObjectState {
  private static final int MOST_MEMBERS = 24;

  /** Functions whose results change between runs. */
  static final String UNSTABLE =
      "now|time|clock|clock_gettime|gettimeofday|rand|random|getenv|getpid|get_id";

  private final PlainTypes types;
  private final CppClasses classes;
  private final MemberUses uses;
  private final Set<String> used;
  private final Set<String> unstable;

  ObjectState(PlainTypes types, CppClasses classes, MemberUses uses) {
    this.types = types;
    this.classes = classes;
    this.uses = uses;
    this.used = uses.usedAnywhere();
    this.unstable = uses.assignedByCallersOf(Pattern.compile(UNSTABLE).asMatchPredicate());
  }

  /** A member with the type of its field. */
  record Found(DataMember member, CXType type) {}

  /** Those of a class and its public bases that the file uses. */
  public List<Found> of(CXType type) {
    Set<String> names = new HashSet<>(unstable);
    Set<String> returned = new HashSet<>();
    classes.methods(type).stream()
        .filter(CppClasses::isGetter)
        .map(getter -> uses.of(getter.spelling()).used())
        .filter(members -> members.size() == 1)
        .forEach(returned::addAll);
    List<CXType> owners = classes.publicHierarchy(type);
    List<String> ownerNames = owners.stream().map(CppNames::unqualified).toList();
    List<Found> found = new ArrayList<>();
    for (CXType owner : owners) {
      String name = CppNames.unqualified(owner);
      if (!classes.isUsers(owner)
          || !isNameable(owner)
          || name.contains(",")
          || ownerNames.indexOf(name) != ownerNames.lastIndexOf(name)) {
        continue;
      }
      for (AstNode field : classes.own(owner, CXCursor_FieldDecl)) {
        CXType own = field.canonicalType();
        boolean open = CppNames.isPublic(field.cursor());
        if (names.add(field.spelling())
            && isState(field)
            && !CppTypes.isReference(own)
            && !(open && types.number(own).isPresent())) {
          boolean hidden = !open && !returned.contains(field.spelling());
          spelling(own)
              .map(it -> new Found(new DataMember(name, field.spelling(), it, hidden), own))
              .ifPresent(found::add);
        }
      }
    }
    return found.stream()
        .sorted(Comparator.comparing(each -> !each.member().hidden()))
        .limit(MOST_MEMBERS)
        .toList();
  }

  /** A mutable member is a cache or a lock. */
  private boolean isState(AstNode field) {
    return used.contains(field.spelling())
        && field.spelling().matches("\\w+")
        && clang_Cursor_isBitField(field.cursor()) == 0
        && clang_CXXField_isMutable(field.cursor()) == 0;
  }

  /** A private enumeration is read as a number. */
  private Optional<String> spelling(CXType type) {
    if (isNameable(type)) {
      return Optional.of(CppNames.of(type));
    }
    return Optional.of("long long").filter(_ -> type.kind() == CXType_Enum);
  }

  private boolean isNameable(CXType type) {
    if ((CppNames.of(type).contains("(") && !classes.isUsers(type)) || CppTypes.isDependent(type)) {
      return false;
    }
    return switch (type.kind()) {
      case CXType_Pointer -> isNameable(clang_getPointeeType(type));
      case CXType_ConstantArray -> isNameable(clang_getArrayElementType(type));
      case CXType_Enum -> PlainTypes.accessible(type);
      case CXType_Record ->
          PlainTypes.accessible(type)
              && CppTypes.arguments(type).stream()
                  .allMatch(each -> each.kind() == CXType_Invalid || isNameable(each));
      default -> types.number(type).isPresent() || CppNames.unqualified(type).equals("void");
    };
  }

  /**
   * The overloads of {@link FileHarness#KEEP}, for the text with all mutants.
   *
   * @param members by the name of a class
   */
  public static String keepers(Map<String, List<DataMember>> members) {
    StringBuilder out =
        new StringBuilder("\n# 1 \"farkas-state\"\n")
            .append(Resources.text(ObjectState.class, "state.cpp"));
    List<DataMember> all = members.values().stream().flatMap(List::stream).distinct().toList();
    for (DataMember each : all) {
      out.append(
          """
          void __farkas_keep%1$d(const ::%2$s &);
          template <class P, P p> struct __farkas_keeper%1$d {
            friend void __farkas_keep%1$d(const ::%2$s &object) { __farkas_keep(object.*p); }
          };
          template struct __farkas_keeper%1$d<decltype(&::%2$s::%3$s), &::%2$s::%3$s>;
          """
              .formatted(all.indexOf(each), each.owner(), each.name()));
    }
    members.forEach(
        (name, own) -> {
          out.append("static void %s(const ::%s *object) {".formatted(FileHarness.KEEP, name));
          own.forEach(it -> out.append(" __farkas_keep%d(*object);".formatted(all.indexOf(it))));
          out.append(" }\n");
        });
    return out.toString();
  }
}
