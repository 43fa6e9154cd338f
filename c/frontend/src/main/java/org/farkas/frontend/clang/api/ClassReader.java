package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_UsingDeclaration;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isCopyConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isMoveConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isPureVirtual;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_CXXRecord_isAbstract;
import static org.bytedeco.llvm.global.clang.clang_getCursorDisplayName;
import static org.bytedeco.llvm.global.clang.clang_getNumOverloadedDecls;
import static org.bytedeco.llvm.global.clang.clang_getOverloadedDecl;
import static org.bytedeco.llvm.global.clang.clang_getTemplateCursorKind;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** The members and bases of classes, also of the instances of templates. */
@NullMarked
final class ClassReader {
  private final TranslationUnit unit;
  private final TemplateProbes probes;
  private final Map<String, List<CXCursor>> members = new HashMap<>();

  ClassReader(TranslationUnit unit, TemplateProbes probes) {
    this.unit = unit;
    this.probes = probes;
  }

  private AstNode declaration(CXType type) {
    return new AstNode(unit, clang_getTypeDeclaration(type), null, 0);
  }

  /** The declarations in the text of a class or of its template. */
  List<AstNode> written(CXType type) {
    AstNode own = declaration(type);
    AstNode text = own.children().isEmpty() ? own.template().orElse(own) : own;
    return text.definition().orElse(text).children();
  }

  static boolean constructs(CXCursor member) {
    return member.kind() == CXCursor_Constructor
        || (member.kind() == CXCursor_FunctionTemplate
            && clang_getTemplateCursorKind(member) == CXCursor_Constructor);
  }

  private static boolean isCopying(CXCursor member) {
    return clang_CXXConstructor_isCopyConstructor(member) != 0
        || clang_CXXConstructor_isMoveConstructor(member) != 0;
  }

  private static boolean isFunction(CXCursor member) {
    return Cursors.isFunction(member.kind()) || member.kind() == CXCursor_FunctionTemplate;
  }

  /** Its functions and function templates, with those that it takes from its bases by name. */
  List<CXCursor> functions(CXType type) {
    return members.computeIfAbsent(
        ValueReader.spelled(type),
        name -> {
          List<AstNode> all = written(type);
          if (declaration(type).children().isEmpty() && !all.isEmpty()) {
            all =
                probes.members(
                    name,
                    all.stream()
                        .map(AstNode::cursor)
                        .filter(it -> isFunction(it) && !constructs(it) && CppNames.isPublic(it))
                        .map(Cursors::name)
                        .filter(it -> it.matches("\\w+|operator(\\W+| bool)"))
                        .distinct()
                        .toList());
          }
          return all.stream()
              .flatMap(
                  it ->
                      it.kind() == CXCursor_UsingDeclaration && CppNames.isPublic(it.cursor())
                          ? IntStream.range(0, clang_getNumOverloadedDecls(it.referenced()))
                              .mapToObj(i -> clang_getOverloadedDecl(it.referenced(), i))
                          : Stream.of(it.cursor()))
              .filter(ClassReader::isFunction)
              // No class inherits the copying constructors of its base.
              .filter(it -> !isCopying(it) || ValueReader.spelled(CppTypes.owner(it)).equals(name))
              .toList();
        });
  }

  /** What its constant iterators give, if it has some. */
  Optional<CXType> elementOf(CXType type) {
    return probes.anyType(
        "decltype(*static_cast<const %s *>(nullptr)->begin())"
            .formatted(ValueReader.spelled(type)));
  }

  /** Its public bases, the nearest first. */
  List<CXType> bases(CXType type) {
    List<CXType> all = new ArrayList<>(List.of(type));
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      unit.bases(all.get(i)).stream()
          .filter(CppNames::isPublic)
          .map(CppTypes::of)
          .filter(it -> it.kind() == CXType_Record && seen.add(ValueReader.spelled(it)))
          .forEach(all::add);
    }
    return all.subList(1, all.size());
  }

  /** The class, and its bases outside the standard library. */
  Stream<CXType> lineage(CXType type) {
    return Stream.concat(Stream.of(type), bases(type).stream())
        .filter(it -> !Cursors.inSystemHeader(it));
  }

  private Stream<CXCursor> writtenOf(CXType type, int kind) {
    return written(type).stream().filter(it -> it.kind() == kind).map(AstNode::cursor);
  }

  boolean declaresConstructor(CXType type) {
    return written(type).stream().anyMatch(it -> constructs(it.cursor()));
  }

  boolean isDestructible(CXType type) {
    return writtenOf(type, CXCursor_Destructor).allMatch(CallReader::isUsable);
  }

  boolean isAbstract(CXType type) {
    return clang_CXXRecord_isAbstract(clang_getTypeDeclaration(type)) != 0;
  }

  boolean isPolymorphic(CXType type) {
    return lineage(type)
        .flatMap(it -> written(it).stream())
        .anyMatch(it -> clang_CXXMethod_isVirtual(it.cursor()) != 0);
  }

  boolean isMoveOnly(CXType type) {
    if (type.kind() != CXType_Record || Cursors.inSystemHeader(type)) {
      return CppTypes.template(type).equals("std::unique_ptr")
          || (type.kind() == CXType_Record
              && !CppTypes.isOwner(type)
              && CppTypes.arguments(type).stream().limit(2).anyMatch(this::isMoveOnly));
    }
    List<CXCursor> all = writtenOf(type, CXCursor_Constructor).toList();
    return all.stream().anyMatch(it -> clang_CXXConstructor_isMoveConstructor(it) != 0)
        && all.stream()
            .noneMatch(
                it -> clang_CXXConstructor_isCopyConstructor(it) != 0 && CallReader.isUsable(it));
  }

  /** The pure methods that no class on the way to it overrides. */
  List<CXCursor> pureMethods(CXType type) {
    Set<String> seen = new HashSet<>();
    return lineage(type)
        .flatMap(it -> functions(it).stream())
        .filter(it -> it.kind() != CXCursor_Destructor)
        .filter(it -> seen.add(clang_getCursorDisplayName(it).getString()))
        .filter(it -> clang_CXXMethod_isPureVirtual(it) != 0)
        .toList();
  }

  /** See {@link CppInterface.Type#hides}. */
  Set<String> hides(CXType type) {
    Set<String> names = new HashSet<>();
    // The compiler declares it for each class.
    lineage(type).forEach(owner -> names.add(ValueReader.spelled(owner) + "::operator="));
    lineage(type)
        .forEach(
            owner ->
                written(owner).stream()
                    .map(AstNode::cursor)
                    .filter(ClassReader::isFunction)
                    .filter(it -> clang_CXXMethod_isVirtual(it) == 0 || !CppNames.isPublic(it))
                    .forEach(
                        it -> names.add(ValueReader.spelled(owner) + "::" + Cursors.name(it))));
    return names;
  }
}
