package org.farkas.emit.cpp.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.source.CType;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Assignment;
import org.farkas.source.tree.Statement.Fill;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;

/**
 * Gives an input object its value, in few lines.
 *
 * @param spelling the expression for a scalar or pointer of the value
 * @param withInitialisers the structures in which {@code = {}} may not give zeros
 */
record CppInitialisers(
    Function<CppValues.Leaf, Expression> spelling,
    ObjectValue value,
    Set<String> withInitialisers) {

  /** The initialiser of a number, or of an array of numbers. */
  Optional<String> whole(CType type, List<CppValues.Leaf> leaves) {
    if (type instanceof CType.Array array && array.element().isNumber()) {
      return Optional.of(
          text(leaves).orElseGet(() -> CppValues.wrapped("{", elements(leaves), "}")));
    }
    return type.isNumber()
        ? Optional.of(spelling.apply(leaves.getFirst()).text())
        : Optional.empty();
  }

  /**
   * The assignments to the parts of any object.
   *
   * @param fresh whether it has just been initialised with {@code = {}}
   */
  List<Statement> assignments(CType type, List<CppValues.Leaf> leaves, boolean fresh) {
    boolean zeroed = fresh && startsAsZero(type);
    List<Statement> lines = new ArrayList<>();
    for (List<CppValues.Leaf> part : arrays(leaves)) {
      List<CppValues.Leaf> set = part.stream().filter(each -> !zeroed || !isZero(each)).toList();
      if (set.size() > 1 && part.getFirst().place() instanceof Index(Expression array, _)) {
        List<String> elements = elements(part);
        lines.add(
            new Fill(
                array,
                elements.isEmpty() ? List.of(spelling.apply(part.getFirst()).text()) : elements));
      } else {
        set.forEach(each -> lines.add(new Assignment(each.place(), spelling.apply(each))));
      }
    }
    return lines;
  }

  /** Whether {@code {}} gives the value. */
  boolean isEmpty(CType type, List<CppValues.Leaf> leaves) {
    return startsAsZero(type) && leaves.stream().allMatch(this::isZero);
  }

  /** Groups the elements of each array of numbers; any other leaf stands alone. */
  static List<List<CppValues.Leaf>> arrays(List<CppValues.Leaf> leaves) {
    List<List<CppValues.Leaf>> parts = new ArrayList<>();
    for (CppValues.Leaf leaf : leaves) {
      if (!leaf.type().isNumber()
          || !(leaf.place() instanceof Index it)
          || it.index().equals("0")) {
        parts.add(new ArrayList<>());
      }
      parts.getLast().add(leaf);
    }
    return parts;
  }

  /** Without the zeros at the end. */
  private List<String> elements(List<CppValues.Leaf> leaves) {
    return leaves.reversed().stream()
        .dropWhile(this::isZero)
        .map(spelling)
        .map(Expression::text)
        .toList()
        .reversed();
  }

  /** A string literal, if the characters are readable and end with zeros. */
  private Optional<String> text(List<CppValues.Leaf> leaves) {
    long length =
        leaves.stream()
            .map(each -> each.bits(value))
            .takeWhile(it -> it >= ' ' && it <= '~')
            .count();
    boolean text =
        leaves.getFirst().type().isChar()
            && length < leaves.size()
            && leaves.stream().skip(length).allMatch(this::isZero);
    return text ? Optional.of(CppValues.text(value, 0)) : Optional.empty();
  }

  private boolean isZero(CppValues.Leaf leaf) {
    return leaf.type() instanceof CType.Pointer
        ? CppObjects.target(leaf, value) instanceof PointerTarget.Null
        : leaf.bits(value) == 0;
  }

  private boolean startsAsZero(CType type) {
    return switch (type) {
      case CType.Array array -> startsAsZero(array.element());
      case CType.Record record ->
          !withInitialisers.contains(record.spelling())
              && record.fields().stream().map(CType.Field::type).allMatch(this::startsAsZero);
      default -> true;
    };
  }
}
