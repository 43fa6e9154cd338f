package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplatePartialSpecialization;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_LinkageSpec;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXCursor_TypeAliasDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TypedefDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isFunctionInlined;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** Walks the public headers once. It lists their free functions, and notes their classes. */
@NullMarked
final class PublicDeclarations {
  private static final int MAX_INSTANCES = 4;
  private static final String INTERNAL = "(?i)_*(details?|internals?|impl|priv(ate)?|std)_*|";

  /** The headers that define a function which only one file may have. */
  final Set<Path> definers = new HashSet<>();

  private final TranslationUnit unit;
  private final Predicate<Path> isPublic;
  private final TemplateProbes probes;
  private final ValueReader values;
  private final SequencedMap<String, List<CXCursor>> functions = new LinkedHashMap<>();

  /** The classes with a public alias. Callers use them even if their namespace is internal. */
  private final Set<String> aliased = new HashSet<>();

  private final List<CXCursor> internalOperators = new ArrayList<>();
  private final Map<String, Path> realPaths = new HashMap<>();

  PublicDeclarations(
      TranslationUnit unit,
      Predicate<Path> isPublic,
      Predicate<Path> isOwn,
      TemplateProbes probes,
      ValueReader values) {
    this.unit = unit;
    // Headers that only include others publish what those declare, wherever they lie.
    this.isPublic =
        unit.topLevel().stream()
                .anyMatch(it -> !Cursors.inSystemHeader(it.cursor()) && isIn(it.cursor(), isPublic))
            ? isPublic
            : isOwn;
    this.probes = probes;
    this.values = values;
  }

  /** Returns the free functions; the overloads of a name form one list. */
  List<List<CXCursor>> read(List<AstNode> topLevel) {
    topLevel.forEach(this::visit);
    return Stream.concat(
            functions.values().stream(),
            internalOperators.stream()
                .filter(it -> isInPublicHeader(it) && takesAliasedClass(it))
                .map(List::of))
        .toList();
  }

  /** Whether callers make objects of a class, and do not only get them. */
  boolean isForCallers(CXType type) {
    CXCursor declaration = clang_getTypeDeclaration(type);
    return isInPublicHeader(declaration)
        && !Cursors.name(declaration).equals("promise_type")
        && !isBaseOfStandIn(type)
        && (aliased.contains(ValueReader.spelled(type))
            || Cursors.scopes(declaration).stream()
                .noneMatch(
                    it -> it.kind() == CXCursor_Namespace && Cursors.name(it).matches(INTERNAL)));
  }

  /** Such an object is only valid as a part of the stand-in. */
  private boolean isBaseOfStandIn(CXType type) {
    return CppTypes.arguments(type).stream()
        .filter(it -> it.kind() == CXType_Record)
        .flatMap(it -> probes.standIn(ValueReader.spelled(it)).stream())
        .anyMatch(StandIn::derives);
  }

  private boolean takesAliasedClass(CXCursor function) {
    return CppTypes.parameters(function).stream()
        .map(CppTypes::referred)
        .anyMatch(it -> aliased.contains(ValueReader.spelled(it)));
  }

  private boolean isInPublicHeader(CXCursor declaration) {
    return isIn(declaration, isPublic);
  }

  boolean isIn(CXCursor declaration, Predicate<Path> headers) {
    String file = unit.fileLocation(new AstNode(unit, declaration, null, 0).location()).file();
    return !file.isEmpty()
        && headers.test(realPaths.computeIfAbsent(file, it -> ProjectFiles.real(Path.of(it))));
  }

  private void visit(AstNode node) {
    CXCursor cursor = node.cursor();
    if (Cursors.inSystemHeader(cursor)) {
      return;
    } else if (node.kind() == CXCursor_Namespace || node.kind() == CXCursor_LinkageSpec) {
      if (node.kind() == CXCursor_LinkageSpec
          || !node.spelling().matches(INTERNAL + "|" + TemplateProbes.NAMESPACE)) {
        if (node.kind() == CXCursor_Namespace) {
          probes.namespaces.add(CppNames.qualified(cursor));
        }
        node.children().forEach(this::visit);
      } else {
        node.children().stream()
            .filter(
                it -> it.kind() == CXCursor_FunctionDecl && it.spelling().matches("operator\\W+"))
            .forEach(it -> internalOperators.add(it.cursor()));
      }
      return;
    } else if (!CppNames.isPublic(cursor) || !isInPublicHeader(cursor)) {
      return;
    }
    if (Cursors.isFunction(node.kind())
        && clang_isCursorDefinition(cursor) != 0
        && clang_Cursor_isFunctionInlined(cursor) == 0
        && clang_getCursorLinkage(cursor) == CXLinkage_External
        && clang_getCursorSemanticParent(cursor).kind() != CXCursor_ClassTemplate
        && clang_getCursorSemanticParent(cursor).kind()
            != CXCursor_ClassTemplatePartialSpecialization) {
      definers.add(ProjectFiles.real(Path.of(unit.fileLocation(node.location()).file())));
    }
    switch (node.kind()) {
      case CXCursor_FunctionDecl, CXCursor_FunctionTemplate -> {
        if (!isMember(cursor) && !node.spelling().equals("main")) {
          functions.computeIfAbsent(CppNames.qualified(cursor), _ -> new ArrayList<>()).add(cursor);
        }
      }
      case CXCursor_FriendDecl ->
          node.children().stream()
              .filter(it -> it.kind() == CXCursor_FunctionDecl)
              .forEach(this::visit);
      case CXCursor_TypedefDecl, CXCursor_TypeAliasDecl -> {
        values.meet(CppTypes.of(cursor));
        if (!isMember(cursor) && CppTypes.of(cursor).kind() == CXType_Record) {
          aliased.add(ValueReader.spelled(CppTypes.of(cursor)));
        }
      }
      case CXCursor_ClassTemplate -> {
        node.children().stream()
            .filter(it -> it.kind() == CXCursor_FunctionTemplate && CppNames.isPublic(it.cursor()))
            .forEach(probes::study);
        instances(node).forEach(values::meet);
      }
      default -> {
        if (CppNames.isClass(node.kind())
            && clang_isCursorDefinition(cursor) != 0
            // A specialisation is for the library's templates, unless a function names it.
            && node.template().isEmpty()
            // Only the compiler makes the promise of a coroutine.
            && !node.spelling().equals("promise_type")) {
          values.meet(CppTypes.of(cursor));
          node.children().forEach(this::visit);
        }
      }
    }
  }

  private static boolean isMember(CXCursor declaration) {
    int scope = clang_getCursorSemanticParent(declaration).kind();
    return CppNames.isClass(scope) || scope == CXCursor_ClassTemplate;
  }

  /**
   * That with default arguments, and those of tests and examples; else one for a stand-in, or for
   * numbers.
   */
  private List<CXType> instances(AstNode template) {
    if (clang_isCursorDefinition(template.cursor()) == 0) {
      return List.of();
    }
    String name = "::" + CppNames.qualified(template.cursor());
    List<CXType> used =
        Stream.concat(Stream.of(""), probes.usedArguments(template.spelling()).stream())
            .flatMap(it -> probes.type(name + "<" + it + ">").stream())
            .limit(MAX_INSTANCES)
            .toList();
    // A template without methods is a trait, for which numbers may be no valid arguments.
    List<CXType> usual =
        Stream.of("<int>", "<int, int>")
            .filter(
                _ -> template.children().stream().anyMatch(it -> it.kind() == CXCursor_CXXMethod))
            .flatMap(it -> probes.type(name + it).stream())
            .toList();
    List<CXType> faked =
        probes.standIn(template).stream()
            .flatMap(it -> Stream.of(it.name(), it.instance()))
            .flatMap(it -> probes.type("::" + it).stream())
            .toList();
    if (!used.isEmpty()) {
      return used;
    }
    return faked.size() == 2 ? faked : usual.stream().limit(1).toList();
  }
}
