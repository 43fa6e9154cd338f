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
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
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
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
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
  private static final String INTERNAL =
      "(?i)_*(details?|internals?|impl|priv(ate)?|std)_*|details?_\\w+|\\w+_(details?|internal)";

  /** The headers that define a function which only one file may have. */
  final Set<Path> definers = new HashSet<>();

  /** The qualified names of the functions that callers can use, with or without a call here. */
  final Set<String> offered = new TreeSet<>();

  private final TranslationUnit unit;
  private final boolean withInternals;
  private final Predicate<Path> isPublic;
  private final TemplateProbes probes;
  private final ValueReader values;
  private final SequencedMap<String, List<CXCursor>> functions = new LinkedHashMap<>();

  /** The classes with a public alias. Callers use them even if their namespace is internal. */
  private final Set<String> aliased = new HashSet<>();

  private final List<CXCursor> internalOperators = new ArrayList<>();
  private final DeclarationFiles files;

  /** By their qualified names, the class templates that may still lack an instance. */
  private final SequencedMap<String, AstNode> templates = new LinkedHashMap<>();

  PublicDeclarations(
      TranslationUnit unit, Exposure exposure, TemplateProbes probes, ValueReader values) {
    this.unit = unit;
    this.files = new DeclarationFiles(unit);
    this.withInternals = exposure.withInternals();
    // Headers that only include others publish what those declare, wherever they lie.
    this.isPublic =
        !withInternals
                && unit.topLevel().stream()
                    .anyMatch(
                        it ->
                            !Cursors.inSystemHeader(it.cursor())
                                && isIn(it.cursor(), exposure.isPublic()))
            ? exposure.isPublic()
            : exposure.isOwn();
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
                .noneMatch(it -> it.kind() == CXCursor_Namespace && isHidden(it)));
  }

  /** A header library may lie whole in an unnamed namespace. An inner one holds helpers. */
  private boolean isHidden(CXCursor namespace) {
    String name = Cursors.name(namespace);
    boolean isInternal =
        name.isEmpty()
            ? clang_getCursorSemanticParent(namespace).kind() == CXCursor_Namespace
            : name.matches(INTERNAL);
    return name.equals(TemplateProbes.NAMESPACE) || (isInternal && !withInternals);
  }

  /** Notes a function that is meant for callers. */
  void offer(CXCursor function) {
    if (CallReader.isUsable(function) && !CallReader.isReserved(function)) {
      offered.add(CppNames.qualified(function));
    }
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
    return files.isIn(declaration, headers);
  }

  private void visit(AstNode node) {
    CXCursor cursor = node.cursor();
    if (Cursors.inSystemHeader(cursor)) {
      return;
    } else if (node.kind() == CXCursor_Namespace || node.kind() == CXCursor_LinkageSpec) {
      if (node.kind() == CXCursor_LinkageSpec || !isHidden(cursor)) {
        if (node.kind() == CXCursor_Namespace && !node.spelling().isEmpty()) {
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
        node.children().stream()
            .filter(it -> it.kind() == CXCursor_CXXMethod)
            .forEach(it -> offer(it.cursor()));
        meetInstances(node);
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

  /** That with default arguments, and those of tests and examples. */
  private void meetInstances(AstNode template) {
    if (clang_isCursorDefinition(template.cursor()) == 0) {
      return;
    }
    probes.meetsTemplates = true;
    String name = CppNames.qualified(template.cursor());
    Stream.concat(Stream.of(name + "<>"), probes.used.ofClass(template).stream())
        .flatMap(it -> probes.type("::" + it).stream())
        .toList()
        .stream()
        .limit(MAX_INSTANCES)
        .forEach(values::meet);
    templates.put(name, template);
    // The answers must be ready if a later reading finds no instance.
    usual(template);
  }

  /** Gives the next class template without an instance one. Returns false if none is left. */
  boolean inventInstance() {
    Map<String, String> known = new HashMap<>();
    for (CXType each : values.met) {
      if (!CppTypes.template(each).isEmpty() && !Cursors.inSystemHeader(each)) {
        CXCursor declaration = clang_getTypeDeclaration(each);
        templates.remove(CppNames.qualified(declaration));
        new AstNode(unit, declaration, null, 0)
            .template()
            .ifPresent(it -> noteArguments(it, each, known));
      }
    }
    if (templates.isEmpty()) {
      return false;
    }
    // A template that uses others stands after them, and its instance brings theirs.
    AstNode template = templates.pollLastEntry().getValue();
    likeOthers(template, known)
        .map(List::of)
        .orElseGet(() -> usual(template))
        .forEach(values::meet);
    return true;
  }

  /** A name such as {@code T} says nothing about its type. */
  private static void noteArguments(AstNode template, CXType instance, Map<String, String> known) {
    List<AstNode> parameters = FunctionTemplates.parameters(template);
    List<CXType> arguments = CppTypes.arguments(instance);
    for (int i = 0; i < Math.min(parameters.size(), arguments.size()); i++) {
      if (parameters.get(i).spelling().length() > 1 && arguments.get(i).kind() != CXType_Invalid) {
        known.putIfAbsent(parameters.get(i).spelling(), CppNames.of(arguments.get(i)));
      }
    }
  }

  /** Parameters of the same name take the same types in all templates of a library. */
  private Optional<CXType> likeOthers(AstNode template, Map<String, String> known) {
    List<String> arguments =
        FunctionTemplates.parameters(template).stream()
            .map(AstNode::spelling)
            .takeWhile(known::containsKey)
            .map(known::get)
            .toList();
    return arguments.isEmpty()
            || !hasMethods(template)
            || probes.standIn(template).filter(StandIn::derives).isPresent()
        ? Optional.empty()
        : probes.type(
            "::%s<%s>"
                .formatted(CppNames.qualified(template.cursor()), String.join(", ", arguments)));
  }

  /** A template without methods is a trait, for which other types may be no valid arguments. */
  private static boolean hasMethods(AstNode template) {
    return template.children().stream().anyMatch(it -> it.kind() == CXCursor_CXXMethod);
  }

  /** A stand-in with its instance, or else an instance for numbers. */
  private List<CXType> usual(AstNode template) {
    List<CXType> ofNumbers =
        Stream.of("<int>", "<int, int>")
            .filter(_ -> hasMethods(template))
            .flatMap(it -> probes.type("::" + CppNames.qualified(template.cursor()) + it).stream())
            .toList();
    List<CXType> faked =
        probes.standIn(template).stream()
            .flatMap(it -> Stream.of(it.name(), it.instance()))
            .flatMap(it -> probes.type("::" + it).stream())
            .toList();
    return faked.size() == 2 ? faked : ofNumbers.stream().limit(1).toList();
  }
}
