package org.farkas.benchmarks.systems;

import org.jspecify.annotations.NullMarked;

/** A comparison operator of C. */
@NullMarked
enum Relation {
  EQUAL("=="),
  NOT_EQUAL("!="),
  LESS("<"),
  LESS_OR_EQUAL("<="),
  GREATER(">"),
  GREATER_OR_EQUAL(">=");

  final String symbol;

  Relation(String symbol) {
    this.symbol = symbol;
  }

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
}
