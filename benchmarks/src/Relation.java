import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.Gene;
import org.jspecify.annotations.NullMarked;

/**
 * A comparison operator, with the arity and the projection tightness of the conditions that it
 * makes (Sakti, 2014, chapter 6). The tightness is the share of the operands' values that satisfy a
 * condition. Floating-point domains count their representable numbers.
 */
@NullMarked
enum Relation {
  EQUAL,
  NOT_EQUAL,
  LESS,
  LESS_OR_EQUAL,
  GREATER,
  GREATER_OR_EQUAL;

  /** The relation that holds exactly when this one does not. */
  Relation negated() {
    return switch (this) {
      case EQUAL -> NOT_EQUAL;
      case NOT_EQUAL -> EQUAL;
      case LESS -> GREATER_OR_EQUAL;
      case LESS_OR_EQUAL -> GREATER;
      case GREATER -> LESS_OR_EQUAL;
      case GREATER_OR_EQUAL -> LESS;
    };
  }

  /** The branch that compares two genes, given by their indices. */
  Branch ofGenes(List<Gene> genes, int left, int right) {
    return left == right
        ? new Branch(Set.of(left), 1, tightness(Gene.integer(0, 0), 0))
        : new Branch(Set.of(left, right), 2, tightness(genes.get(left), genes.get(right)));
  }

  /** The branch that compares a gene with a constant, which has the form of the gene's values. */
  Branch ofGeneAndConstant(List<Gene> genes, int left, long constant) {
    return new Branch(Set.of(left), 1, tightness(genes.get(left), constant));
  }

  /** The tightness of {@code variable OP constant}; the constant has the form of a value. */
  double tightness(Gene variable, long constant) {
    return tightness(variable, new Gene(variable.kind(), constant, constant));
  }

  /** The tightness of {@code left OP right}. Operands of different kinds count as doubles. */
  double tightness(Gene left, Gene right) {
    if (left.kind() != right.kind()) {
      return tightness(asDouble(left), asDouble(right));
    }
    BigInteger all = size(left).multiply(size(right));
    BigInteger less = pairsBelow(left, right, BigInteger.ZERO);
    BigInteger atMost = pairsBelow(left, right, BigInteger.ONE);
    BigInteger solutions =
        switch (this) {
          case EQUAL -> atMost.subtract(less);
          case NOT_EQUAL -> all.subtract(atMost).add(less);
          case LESS -> less;
          case LESS_OR_EQUAL -> atMost;
          case GREATER -> all.subtract(atMost);
          case GREATER_OR_EQUAL -> all.subtract(less);
        };
    return solutions.doubleValue() / all.doubleValue();
  }

  /** The number of pairs of positions with {@code left < right + offset}. */
  private static BigInteger pairsBelow(Gene left, Gene right, BigInteger offset) {
    BigInteger start = first(right).add(offset).subtract(first(left)).subtract(BigInteger.ONE);
    return cappedSum(start.add(size(right)), size(left)).subtract(cappedSum(start, size(left)));
  }

  /** The sum of {@code min(k, cap)} for k from 1 to {@code last}. */
  private static BigInteger cappedSum(BigInteger last, BigInteger cap) {
    return sumUpTo(last).subtract(sumUpTo(last.subtract(cap)));
  }

  private static BigInteger sumUpTo(BigInteger last) {
    return last.signum() > 0
        ? last.multiply(last.add(BigInteger.ONE)).shiftRight(1)
        : BigInteger.ZERO;
  }

  private static BigInteger first(Gene gene) {
    return BigInteger.valueOf(gene.position(gene.least()));
  }

  private static BigInteger size(Gene gene) {
    return BigInteger.valueOf(gene.position(gene.greatest()))
        .subtract(first(gene))
        .add(BigInteger.ONE);
  }

  private static Gene asDouble(Gene gene) {
    return Gene.floating(Gene.Kind.DOUBLE, gene.number(gene.least()), gene.number(gene.greatest()));
  }
}
