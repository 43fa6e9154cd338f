package org.farkas.frontend.clang.cpp.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Composed;
import org.jspecify.annotations.NullMarked;

/** Plans a value of Eigen. Its default constructors leave the coefficients uninitialised. */
@NullMarked
record EigenPlan(ArgumentPlan arguments, CXType type, String name, Place place) {
  private static final int MOST_COEFFICIENTS = 36;

  /** Vectors up to this length have a constructor that takes their coefficients. */
  private static final int MOST_LISTED = 4;

  private static final List<Integer> DYNAMIC_SIZES = List.of(0, 1, 2, 6, 3);
  private static final Pattern DIMENSIONS = Pattern.compile("[^,]+, (-?\\d{1,9}), (-?\\d{1,9}).*");
  private static final Pattern DIMENSION = Pattern.compile("[^,]+, ([23])\\b.*");

  /** The rows and columns of a matrix or array type; -1 stands for a dynamic size. */
  static Optional<List<Integer>> dimensions(CXType type) {
    return Optional.of(DIMENSIONS.matcher(CppNames.unqualified(type)))
        .filter(it -> CppTypes.template(type).matches("Eigen::(Matrix|Array)") && it.matches())
        .map(it -> List.of(Integer.valueOf(it.group(1)), Integer.valueOf(it.group(2))));
  }

  /** Empty for the types that are expressions or views. */
  Optional<CppArgument> value() {
    String own = CppNames.unqualified(type);
    String scalar = CppNames.of(CppTypes.argument(type, 0));
    Matcher space = DIMENSION.matcher(own);
    int size = space.matches() ? Integer.parseInt(space.group(1)) : 0;
    return switch (CppTypes.template(type)) {
      case "Eigen::Quaternion" -> of(4, List.of(own + "($0, $1, $2, $3)"));
      case "Eigen::Rotation2D" -> of(1, List.of(own + "($0)"));
      case "Eigen::AngleAxis" ->
          of(4, List.of("%s($0, Eigen::Matrix<%s, 3, 1>($1, $2, $3))".formatted(own, scalar)));
      case "Eigen::Translation" -> of(size, List.of(call(own, size)));
      case "Eigen::Transform" -> {
        String moved = call("Eigen::Translation<%s, %d>".formatted(scalar, size), size);
        yield of(size, List.of("%s(%s)".formatted(own, moved)));
      }
      default -> dimensions(type).flatMap(it -> matrix(own, it.getFirst(), it.getLast()));
    };
  }

  private static String call(String type, int count) {
    return "%s(%s)".formatted(type, Composed.placeholders(0, count));
  }

  private Optional<CppArgument> matrix(String own, int rows, int columns) {
    if (rows >= 0 && columns >= 0) {
      long count = (long) rows * columns;
      if (count == 0 || count > MOST_COEFFICIENTS) {
        return of(1, List.of("%1$s(%1$s::Constant($0))".formatted(own)));
      }
      boolean listed = count > 1 && count <= MOST_LISTED && Math.min(rows, columns) == 1;
      return of(
          (int) count, List.of(listed ? call(own, (int) count) : filled(own + "()", (int) count)));
    }
    List<String> forms = new ArrayList<>();
    int most = 1;
    for (int size : DYNAMIC_SIZES) {
      int height = rows < 0 ? size : rows;
      int width = columns < 0 ? size : columns;
      if (size == 0) {
        forms.add(own + "()");
      } else if ((long) height * width <= MOST_COEFFICIENTS && height * width > 0) {
        forms.add(filled("%s(%d, %d)".formatted(own, height, width), height * width));
        most = Math.max(most, height * width);
      }
    }
    return of(most, forms);
  }

  private static String filled(String matrix, int count) {
    return "(%s << %s).finished()".formatted(matrix, Composed.placeholders(0, count));
  }

  private Optional<CppArgument> of(int coefficients, List<String> forms) {
    String own = CppNames.unqualified(type);
    return arguments
        .parts(Collections.nCopies(coefficients, CppTypes.argument(type, 0)), name, place)
        .filter(parts -> !parts.isEmpty())
        .map(
            parts ->
                arguments.composed(
                    own,
                    place.prefix() + name + "_form",
                    parts,
                    forms,
                    "another value of type " + own));
  }
}
