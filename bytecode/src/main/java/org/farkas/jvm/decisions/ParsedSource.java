package org.farkas.jvm.decisions;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseLabelTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.VariableElement;
import javax.tools.JavaCompiler;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A source file as javac has read it. Errors, such as calls of generated methods, do not matter.
 */
@NullMarked
public record ParsedSource(String text, CompilationUnitTree unit, Trees trees) {
  /** The bodies in the top-level class with this simple name. Their places have no file. */
  public static List<SourceBody> bodies(String text, String className, List<Path> classPath) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(_ -> {}, null, null)) {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
      files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  Writer.nullWriter(),
                  files,
                  _ -> {},
                  List.of("-proc:none"),
                  null,
                  List.of(
                      SimpleJavaFileObject.forSource(Path.of(className + ".java").toUri(), text)));
      CompilationUnitTree unit = task.parse().iterator().next();
      task.analyze();
      BodyScanner scanner = new BodyScanner(new ParsedSource(text, unit, Trees.instance(task)));
      unit.getTypeDecls().stream()
          .filter(
              it -> it instanceof ClassTree type && type.getSimpleName().contentEquals(className))
          .forEach(it -> scanner.scan(it, null));
      return scanner.bodies;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int start(Tree tree) {
    return (int) trees.getSourcePositions().getStartPosition(unit, tree);
  }

  private int end(Tree tree) {
    return (int) trees.getSourcePositions().getEndPosition(unit, tree);
  }

  /** False for what the compiler has added. */
  boolean isWritten(Tree tree) {
    return end(tree) > 0;
  }

  SourceSpan where(Tree tree) {
    int line = (int) unit.getLineMap().getLineNumber(start(tree));
    return new SourceSpan(
        "", line, start(tree) - (int) unit.getLineMap().getStartPosition(line) + 1);
  }

  int lastLine(Tree tree) {
    return (int) unit.getLineMap().getLineNumber(end(tree) - 1L);
  }

  String textOf(Tree tree) {
    return text.substring(start(tree), end(tree)).replaceAll("\\s*\\R\\s*", " ");
  }

  static ExpressionTree bare(ExpressionTree tree) {
    return tree instanceof ParenthesizedTree it ? bare(it.getExpression()) : tree;
  }

  /** The value of a constant, or of a comparison of two integer constants. */
  Optional<Boolean> truth(ExpressionTree tree) {
    if (tree instanceof BinaryTree it
        && value(it.getLeftOperand()) instanceof Long left
        && value(it.getRightOperand()) instanceof Long right) {
      int order = left.compareTo(right);
      return switch (it.getKind()) {
        case EQUAL_TO -> Optional.of(order == 0);
        case NOT_EQUAL_TO -> Optional.of(order != 0);
        case LESS_THAN -> Optional.of(order < 0);
        case LESS_THAN_EQUAL -> Optional.of(order <= 0);
        case GREATER_THAN -> Optional.of(order > 0);
        case GREATER_THAN_EQUAL -> Optional.of(order >= 0);
        default -> Optional.empty();
      };
    }
    return value(tree) instanceof Boolean it ? Optional.of(it) : Optional.empty();
  }

  SourceBody.Switch switchOn(ExpressionTree operand, List<? extends CaseTree> arms, int firstLine) {
    List<SourceBody.Case> cases = new ArrayList<>();
    Optional<SourceBody.Case> fallback = Optional.empty();
    for (CaseTree arm : arms) {
      for (CaseLabelTree label : arm.getLabels()) {
        SourceSpan where = where(label.equals(arm.getLabels().getFirst()) ? arm : label);
        if (label instanceof DefaultCaseLabelTree) {
          fallback = Optional.of(new SourceBody.Case(where, "default", Optional.empty()));
        } else {
          cases.add(
              new SourceBody.Case(
                  where,
                  "case " + textOf(label),
                  label instanceof ConstantCaseLabelTree it
                      ? caseValue(it.getConstantExpression())
                      : Optional.empty()));
        }
      }
    }
    return new SourceBody.Switch(
        where(bare(operand)), textOf(bare(operand)), firstLine, lastLine(operand), cases, fallback);
  }

  private Optional<Object> caseValue(ExpressionTree tree) {
    return switch (value(tree)) {
      case Character it -> Optional.of((int) it);
      case null ->
          tree instanceof IdentifierTree it
              ? Optional.of(it.getName().toString())
              : Optional.empty();
      case Object it -> Optional.of(it);
    };
  }

  private @Nullable Object value(ExpressionTree tree) {
    Object value =
        bare(tree) instanceof LiteralTree literal
            ? literal.getValue()
            : trees.getElement(new TreePath(new TreePath(unit), bare(tree)))
                    instanceof VariableElement variable
                ? variable.getConstantValue()
                : null;
    return value instanceof Integer number ? (Object) number.longValue() : value;
  }
}
