package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.expr.Term;
import org.farkas.model.Assumption;

/**
 * One constraint of a path.
 *
 * @param term a Boolean
 * @param assumption what it takes for granted; empty if it follows from the program alone: a branch
 *     taken, or undefined behaviour that did not happen
 */
public record PathConstraint(Term term, Optional<Assumption> assumption) {

  /** The terms of a path, in a list that may be changed. */
  public static List<Term> terms(List<PathConstraint> path) {
    return path.stream().map(PathConstraint::term).collect(Collectors.toCollection(ArrayList::new));
  }
}
