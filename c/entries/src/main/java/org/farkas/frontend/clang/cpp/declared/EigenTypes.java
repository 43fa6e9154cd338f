package org.farkas.frontend.clang.cpp.declared;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.source.CppArgument.Composed;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Text;
import org.jspecify.annotations.NullMarked;

/**
 * What entries and stubs know of Eigen. Its default constructors leave the coefficients
 * uninitialised, so every value here sets them.
 */
@NullMarked
public final class EigenTypes {
  private static final int DYNAMIC = -1;
  private static final int MOST_COEFFICIENTS = 36;
  private static final int MOST_PLANNED = 16;

  /** Vectors up to this length have a constructor that takes their coefficients. */
  private static final int MOST_LISTED = 4;

  /** Released stubs do not set the coefficients of a larger matrix. */
  private static final int MOST_ROWS_OF_STUBS = 9_999;

  /** The lengths of a dynamic dimension. The last is the usual one, which stubs take. */
  private static final List<Integer> DYNAMIC_SIZES = List.of(0, 1, 2, 6, 3);

  private static final Pattern MATRIX =
      Pattern.compile("Eigen::(?:Matrix|Array)<[^,]+, (-?\\d{1,9}), (-?\\d{1,9}).*");
  private static final Pattern SPACE = Pattern.compile("[^,]+, ([23])\\b.*");

  private EigenTypes() {}

  /** Expressions for a value, in which {@code $n} stands for one of so many coefficients. */
  public record Forms(int coefficients, List<String> texts) {}

  /** The dimensions of a matrix or array. */
  private record Shape(int rows, int columns) {
    static Optional<Shape> of(CXType type) {
      Matcher name = MATRIX.matcher(CppNames.unqualified(type));
      return name.matches()
          ? Optional.of(new Shape(Integer.parseInt(name.group(1)), Integer.parseInt(name.group(2))))
          : Optional.empty();
    }

    boolean isFixed() {
      return rows != DYNAMIC && columns != DYNAMIC;
    }

    boolean isVector() {
      return rows == 1 || columns == 1;
    }

    /** The shape in which each dynamic dimension has a length. */
    Shape with(int length) {
      return new Shape(rows == DYNAMIC ? length : rows, columns == DYNAMIC ? length : columns);
    }

    long count() {
      return (long) rows * columns;
    }
  }

  /** Whether it is a base class, whose template argument is the class of its object. */
  public static boolean isBase(CXType type) {
    return CppTypes.template(type).matches("Eigen::(Matrix|Dense|Eigen|Array|Quaternion)Base");
  }

  /** Whether it is a view that is built from a variable of its template argument. */
  public static boolean isReference(CXType type) {
    return CppTypes.template(type).equals("Eigen::Ref");
  }

  /** Whether stubs can return {@link #planned} values of a type. */
  public static boolean isPlanned(CXType type) {
    return CppTypes.template(type).matches("Eigen::(Matrix|Array|Quaternion|Transform)");
  }

  /** The arguments that an entry builds; empty for expressions, views and other libraries. */
  public static Optional<Forms> forms(CXType type) {
    String own = CppNames.unqualified(type);
    String scalar = CppNames.of(CppTypes.argument(type, 0));
    int size = space(own);
    return switch (CppTypes.template(type)) {
      case "Eigen::Quaternion" -> only(4, call(own, 4));
      case "Eigen::Rotation2D" -> only(1, call(own, 1));
      case "Eigen::AngleAxis" ->
          only(4, "%s($0, Eigen::Matrix<%s, 3, 1>($1, $2, $3))".formatted(own, scalar));
      case "Eigen::Translation" -> only(size, call(own, size));
      case "Eigen::Transform" ->
          only(
              size,
              own + "(" + call("Eigen::Translation<%s, %d>".formatted(scalar, size), size) + ")");
      default ->
          matrix(type).flatMap(it -> it.isFixed() ? fixed(own, it) : Optional.of(dynamic(own, it)));
    };
  }

  private static Optional<Shape> matrix(CXType type) {
    return CppTypes.template(type).isEmpty() ? Optional.empty() : Shape.of(type);
  }

  /** The dimension of a transform or translation; 0 unless it is 2 or 3. */
  private static int space(String type) {
    Matcher space = SPACE.matcher(type);
    return space.matches() ? Integer.parseInt(space.group(1)) : 0;
  }

  private static Optional<Forms> only(int coefficients, String text) {
    return coefficients == 0
        ? Optional.empty()
        : Optional.of(new Forms(coefficients, List.of(text)));
  }

  private static String call(String type, int count) {
    return "%s(%s)".formatted(type, Composed.placeholders(0, count));
  }

  private static Optional<Forms> fixed(String own, Shape shape) {
    if (shape.count() == 0 || shape.count() > MOST_COEFFICIENTS) {
      return only(1, "%1$s(%1$s::Constant($0))".formatted(own));
    }
    int count = (int) shape.count();
    boolean listed = count > 1 && count <= MOST_LISTED && shape.isVector();
    return only(count, listed ? call(own, count) : filled(own + "()", count));
  }

  private static Forms dynamic(String own, Shape shape) {
    List<String> forms = new ArrayList<>(List.of(own + "()"));
    int most = 1;
    for (int size : DYNAMIC_SIZES) {
      Shape sized = shape.with(size);
      if (sized.count() > 0 && sized.count() <= MOST_COEFFICIENTS) {
        int count = (int) sized.count();
        forms.add(filled("%s(%d, %d)".formatted(own, sized.rows(), sized.columns()), count));
        most = Math.max(most, count);
      }
    }
    return new Forms(most, forms);
  }

  private static String filled(String matrix, int count) {
    return "(%s << %s).finished()".formatted(matrix, Composed.placeholders(0, count));
  }

  /** The steps to the first coefficients of a value of a fixed size; none for other types. */
  public static List<UnaryOperator<Expression>> coefficients(CXType type, int most) {
    if (CppTypes.template(type).equals("Eigen::Quaternion")) {
      return Stream.of("w", "x", "y", "z")
          .<UnaryOperator<Expression>>map(name -> it -> it.call(name))
          .toList();
    }
    Shape shape = matrix(type).filter(Shape::isFixed).orElse(new Shape(0, 0));
    return IntStream.range(0, (int) Math.min(most, shape.count()))
        .<UnaryOperator<Expression>>mapToObj(
            i ->
                it ->
                    shape.isVector()
                        ? new Index(it, Integer.toString(i))
                        : new Call(
                            it,
                            List.of(
                                new Text(
                                    "%d, %d".formatted(i / shape.columns(), i % shape.columns())))))
        .toList();
  }

  /** The step from a matrix of a dynamic size to the array of its coefficients. */
  public static Optional<UnaryOperator<Expression>> dynamicElements(CXType type) {
    return matrix(type)
        .filter(it -> !it.isFixed())
        .map(shape -> it -> shape.isVector() ? it : it.call("data"));
  }

  /** Zeros, or the identity of a rotation; empty for all other types. */
  public static Optional<String> zero(CXType type) {
    String name = CppNames.unqualified(type);
    if (CppTypes.template(type).matches("Eigen::(Transform|Quaternion|Rotation2D)")) {
      return Optional.of(name + "::Identity()");
    }
    return ofStub(type)
        .map(it -> it.isFixed() ? "%1$s(%1$s::Zero())".formatted(name) : name + "()");
  }

  private static Optional<Shape> ofStub(CXType type) {
    return Shape.of(type).filter(it -> it.rows() <= MOST_ROWS_OF_STUBS);
  }

  /**
   * The statements of a stub that return a value whose first coefficients are planned.
   *
   * @param coefficient the expression for the n-th one
   */
  public static Optional<String> planned(CXType type, IntFunction<String> coefficient) {
    String name = CppNames.unqualified(type);
    String identity = name + "::Identity()";
    return switch (CppTypes.template(type)) {
      case "Eigen::Quaternion" -> Optional.of(added(name, identity, "coeffs()", 4, coefficient));
      case "Eigen::Transform" ->
          space(name) == 0
              ? Optional.empty()
              : Optional.of(added(name, identity, "translation()", space(name), coefficient));
      default ->
          ofStub(type)
              .map(it -> it.with(DYNAMIC_SIZES.getLast()))
              .map(
                  it -> {
                    String zeros = "%s::Zero(%d, %d)".formatted(name, it.rows(), it.columns());
                    return added(name, zeros, "data()", it.count(), coefficient);
                  });
    };
  }

  private static String added(
      String type, String start, String part, long count, IntFunction<String> coefficient) {
    return IntStream.range(0, (int) Math.min(count, MOST_PLANNED))
        .mapToObj(i -> "value.%s[%d] += %s; ".formatted(part, i, coefficient.apply(i)))
        .collect(Collectors.joining("", "%s value = %s; ".formatted(type, start), "return value;"));
  }
}
