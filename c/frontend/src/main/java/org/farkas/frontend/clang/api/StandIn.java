package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXStaticCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThisExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_NonTypeTemplateParameter;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.clang_equalCursors;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.DependentMembers;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/**
 * A class for the parameter of a class template whose methods the template calls: a policy, or the
 * class that derives from it. Its methods log their calls, and give the answer that a test has set.
 *
 * @param instance the template with its arguments
 * @param derives whether the template takes itself for an object of this class
 */
@NullMarked
record StandIn(String name, String instance, boolean derives, List<Method> methods) {
  /**
   * One method.
   *
   * @param outputs for each argument, whether the method stores its answer there
   */
  record Method(String name, List<Boolean> outputs, boolean answers) {
    private Method merged(Method other) {
      return new Method(
          name,
          IntStream.range(0, outputs.size())
              .mapToObj(i -> outputs.get(i) && other.outputs.get(i))
              .toList(),
          answers || other.answers);
    }

    private String definition() {
      List<String> types = new ArrayList<>();
      List<String> parameters = new ArrayList<>();
      StringBuilder logged = new StringBuilder("farkas_record(\"" + name + "\"");
      StringBuilder stored = new StringBuilder();
      for (int i = 1; i <= outputs.size(); i++) {
        types.add("typename A" + i);
        if (outputs.get(i - 1)) {
          parameters.add("A%1$d &a%1$d".formatted(i));
          stored.append(" a%1$d = static_cast<A%1$d>(answer);".formatted(i));
        } else {
          parameters.add("const A%1$d &a%1$d".formatted(i));
          logged.append(", a").append(i);
        }
      }
      return "  %s%s %s(%s) const { %s);%s%s }\n"
          .formatted(
              types.isEmpty() ? "" : "template <" + String.join(", ", types) + "> ",
              answers ? "int" : "void",
              name,
              String.join(", ", parameters),
              logged,
              stored,
              answers ? " return answer;" : "");
    }
  }

  /** For the first parameter that needs one. The parameters before it get numbers. */
  static Optional<StandIn> of(AstNode template) {
    List<AstNode> parameters = FunctionTemplates.parameters(template);
    List<AstNode> nodes =
        template.children().stream()
            .filter(it -> Cursors.isFunction(it.kind()))
            .flatMap(it -> Syntax.descendants(it.definition().orElse(it)))
            .toList();
    List<String> arguments = new ArrayList<>();
    for (AstNode parameter : parameters) {
      if (parameter.kind() == CXCursor_NonTypeTemplateParameter) {
        arguments.add("4");
        continue;
      }
      Predicate<CXType> isParameter =
          it ->
              TemplateNeeds.bareParameter(CppTypes.target(it))
                  .equals(Optional.of(arguments.size()));
      List<Method> methods = methods(template, nodes, isParameter);
      boolean derives =
          nodes.stream().anyMatch(it -> castsThis(it) && isParameter.test(it.canonicalType()));
      if (derives
          || (!methods.isEmpty()
              && methods.stream().noneMatch(it -> TemplateNeeds.isOfRange(it.name)))) {
        String name = "Fake" + template.spelling() + (derives ? "" : parameter.spelling());
        arguments.add(name);
        return Optional.of(
            new StandIn(
                name,
                "%s<%s>"
                    .formatted(CppNames.qualified(template.cursor()), String.join(", ", arguments)),
                derives,
                methods));
      }
      arguments.add("int");
    }
    return Optional.empty();
  }

  private static boolean castsThis(AstNode node) {
    return node.kind() == CXCursor_CXXStaticCastExpr
        && Syntax.descendants(node.lastChild())
            .noneMatch(it -> DependentMembers.name(it).isPresent())
        && Syntax.holds(node.lastChild(), it -> it.kind() == CXCursor_CXXThisExpr);
  }

  private static List<Method> methods(
      AstNode template, List<AstNode> nodes, Predicate<CXType> isParameter) {
    // In a template, a call such as self() has no type yet.
    Set<String> getters =
        template.children().stream()
            .filter(
                it ->
                    it.kind() == CXCursor_CXXMethod
                        && isParameter.test(CppTypes.result(it.cursor())))
            .map(AstNode::spelling)
            .collect(Collectors.toSet());
    Predicate<AstNode> isObject =
        it ->
            isParameter.test(it.canonicalType())
                || calledMember(it).filter(getters::contains).isPresent();
    SequencedMap<String, Method> methods = new LinkedHashMap<>();
    for (AstNode call : nodes) {
      calledMember(call)
          .filter(_ -> call.child(0).children().stream().limit(1).anyMatch(isObject))
          .map(
              name ->
                  new Method(
                      name,
                      call.children().stream().skip(1).map(it -> isOutput(it, nodes)).toList(),
                      call.parent().kind() != CXCursor_CompoundStmt))
          .ifPresent(it -> methods.merge(it.name + "/" + it.outputs.size(), it, Method::merged));
    }
    return List.copyOf(methods.values());
  }

  private static Optional<String> calledMember(AstNode node) {
    return TemplateNeeds.isCall(node) ? DependentMembers.name(node.child(0)) : Optional.empty();
  }

  /** Whether it is the first use of a local number that has no value, or only zero. */
  private static boolean isOutput(AstNode argument, List<AstNode> nodes) {
    CXCursor variable = argument.referenced();
    if (argument.kind() != CXCursor_DeclRefExpr
        || variable.kind() != CXCursor_VarDecl
        || CTypeReader.constant(argument.type())
        || Syntax.scalarBytes(argument) == 0
        || Syntax.pointerOrArray(argument)) {
      return false;
    }
    List<AstNode> mentions =
        nodes.stream()
            .filter(it -> it.kind() == CXCursor_VarDecl || it.kind() == CXCursor_DeclRefExpr)
            .filter(it -> clang_equalCursors(it.referenced(), variable) != 0)
            .limit(2)
            .toList();
    return mentions.getFirst().kind() == CXCursor_VarDecl
        && mentions.getLast().start() == argument.start()
        && (!Cursors.hasInitialiser(variable)
            || mentions.getFirst().lastChild().integerValue().equals(Optional.of(0L)));
  }

  /** It has no constructor, so it compiles even if its base needs arguments. */
  String definition() {
    return methods.stream()
        .map(Method::definition)
        .collect(
            Collectors.joining(
                "",
                "struct %s%s {\n".formatted(name, derives ? " : " + instance : ""),
                "  int answer = 0;\n};\n"));
  }
}
