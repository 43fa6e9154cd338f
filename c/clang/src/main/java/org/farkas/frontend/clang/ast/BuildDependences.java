package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_LinkageSpec;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalCursor;
import static org.bytedeco.llvm.global.clang.clang_getCursorLocation;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.farkas.frontend.clang.driver.IgnoredAttributes;
import org.farkas.frontend.clang.text.CompilerSpecifics;
import org.farkas.source.BuildDependence;
import org.farkas.source.BuildDependence.Construct;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the declarations that the build's compiler may give another meaning: those with a
 * {@linkplain CompilerSpecifics compiler-specific construct}, and those that use such a type,
 * constant, variable or prototype. Calls of defined functions are left to the call graph.
 */
@NullMarked
public final class BuildDependences {
  private record Declared(AstNode node, SourceSpan start, int lastLine, boolean hasBody) {
    static Declared of(AstNode node) {
      SourceSpan start = OriginalText.presumed(node.rangeStart());
      SourceSpan end = OriginalText.presumed(node.rangeEnd());
      int lastLine = end.file().equals(start.file()) ? end.line() : Integer.MAX_VALUE;
      return new Declared(node, start, lastLine, BuildDependences.hasBody(node));
    }

    BuildDependence dependingOn(Construct cause) {
      return new BuildDependence(start.file(), start.line(), lastLine, cause);
    }

    boolean includes(SourceSpan place) {
      return place.file().equals(start.file())
          && place.line() >= start.line()
          && place.line() <= lastLine;
    }
  }

  private final List<Declared> declarations = new ArrayList<>();
  private final Map<Declared, Construct> causes = new LinkedHashMap<>();

  private BuildDependences() {}

  /** Reads a parsed file with its preprocessed text. */
  public static List<BuildDependence> in(TranslationUnit unit, String text, ClangFlags flags) {
    Map<SourceSpan, Construct> constructs = constructs(text, flags);
    if (constructs.isEmpty()) {
      return List.of();
    }
    BuildDependences found = new BuildDependences();
    unit.topLevel().stream()
        .filter(each -> !each.inSystemHeader())
        .forEach(each -> found.add(new AstNode(unit, each.cursor(), null, each.index())));
    constructs.forEach(
        (line, construct) -> found.at(line).forEach(it -> found.causes.putIfAbsent(it, construct)));
    found.addUsers();
    return found.causes.entrySet().stream()
        .map(each -> each.getKey().dependingOn(each.getValue()))
        .toList();
  }

  /** For a preprocessed text that is not parsed: all of a file, and all of such a header. */
  public static List<BuildDependence> ofWholeFile(String file, String text, ClangFlags flags) {
    return constructs(text, flags).values().stream()
        .distinct()
        .flatMap(
            cause ->
                Stream.of(file, cause.where().file())
                    .map(each -> new BuildDependence(each, 1, Integer.MAX_VALUE, cause)))
        .toList();
  }

  /** The dependence of the function around an expression, which a message calls by this text. */
  public static Optional<BuildDependence> around(AstNode expression, String text) {
    Construct cause = new Construct(text, OriginalText.presumed(expression.rangeStart()));
    return Stream.iterate(expression, it -> it != null, AstNode::parent)
        .filter(BuildDependences::hasBody)
        .findFirst()
        .map(function -> Declared.of(function).dependingOn(cause));
  }

  private static Map<SourceSpan, Construct> constructs(String text, ClangFlags flags) {
    return CompilerSpecifics.in(
        text,
        name -> IgnoredAttributes.matters(name, flags.toolchain()),
        flags.target().filter(CrossTarget::hasOwnLibrary).isPresent());
  }

  private void add(AstNode node) {
    boolean container = node.kind() == CXCursor_Namespace || node.kind() == CXCursor_LinkageSpec;
    if (!container) {
      declarations.add(Declared.of(node));
    }
    if (!hasBody(node)) {
      node.children().stream()
          .filter(each -> clang_isDeclaration(each.kind()) != 0)
          .filter(each -> container || Syntax.holds(each, BuildDependences::hasBody))
          .forEach(this::add);
    }
  }

  private static boolean hasBody(AstNode node) {
    return (Cursors.isFunction(node.kind()) || node.kind() == CXCursor_FunctionTemplate)
        && clang_isCursorDefinition(node.cursor()) != 0;
  }

  /** The innermost declarations on a line. An attribute on a line of its own has two neighbours. */
  private List<Declared> at(SourceSpan line) {
    List<Declared> around = declarations.stream().filter(it -> it.includes(line)).toList();
    if (!around.isEmpty()) {
      Set<AstNode> outer =
          around.stream()
              .filter(it -> it.start().line() < line.line() || it.lastLine() > line.line())
              .flatMap(it -> Stream.ofNullable(it.node().parent()))
              .collect(Collectors.toSet());
      return around.stream().filter(it -> !outer.contains(it.node())).toList();
    }
    List<Declared> inFile =
        declarations.stream().filter(it -> it.start().file().equals(line.file())).toList();
    return Stream.of(
            inFile.reversed().stream()
                .filter(it -> it.lastLine() < line.line())
                .findFirst()
                .filter(it -> !it.hasBody()),
            inFile.stream().filter(it -> it.start().line() > line.line()).findFirst())
        .flatMap(Optional::stream)
        .toList();
  }

  private void addUsers() {
    for (int known = 0; ; ) {
      List<Declared> used = causes.keySet().stream().filter(it -> !it.hasBody()).toList();
      if (used.size() == known) {
        return;
      }
      known = used.size();
      for (Declared each : declarations) {
        if (!causes.containsKey(each)) {
          named(each.node(), each.hasBody())
              .map(cursor -> OriginalText.presumed(clang_getCursorLocation(cursor)))
              .flatMap(place -> used.stream().filter(it -> it.includes(place)))
              .flatMap(it -> Stream.ofNullable(causes.get(it)))
              .findFirst()
              .ifPresent(cause -> causes.put(each, cause));
        }
      }
    }
  }

  /** The declarations that a node names, without those that only the methods of a class name. */
  private static Stream<CXCursor> named(AstNode node, boolean inFunction) {
    CXCursor referenced = node.referenced();
    Stream<CXCursor> own =
        clang_isDeclaration(referenced.kind()) == 0
            ? Stream.empty()
            : Stream.of(referenced, clang_getCanonicalCursor(referenced));
    return Stream.concat(
        own,
        node.children().stream()
            .filter(each -> inFunction || !hasBody(each))
            .flatMap(each -> named(each, inFunction)));
  }
}
