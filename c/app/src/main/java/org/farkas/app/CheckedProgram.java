package org.farkas.app;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Target;
import org.farkas.model.Assumption;
import org.farkas.proof.query.Unit;
import org.farkas.source.SourceModel;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * An open source file, as far as the check of certificates needs it. It cannot search for tests.
 */
@NullMarked
public interface CheckedProgram extends AutoCloseable {
  SourceModel source();

  /** The SHA-256 hash of the file as it was when it was opened. */
  String sourceHash();

  /** Whether these entry points are all that call a static helper. */
  BiPredicate<String, Set<String>> allCallers();

  /** Whether code without source may run a function. */
  boolean mayBeCalledBack(String function);

  /** A hash of the files that it includes, and of the program's other files. */
  String othersHash();

  /** Why the runs of a function prove nothing of its targets, if that is so. */
  Optional<String> proofObstacle(String function);

  /**
   * A hash of the preprocessed text and the flags, without the places of the lines.
   *
   * @param clangFlags as the user gave them
   */
  String programHash(List<String> clangFlags);

  /** A function as the certificate checker takes it. */
  Unit checkable(String function, ShapeOptions shapes, Optional<String> precondition);

  /** The assumptions of every verdict about a function. Certificates list them. */
  List<Assumption> assumptions(String function, ShapeOptions shapes, Optional<String> precondition);

  /**
   * Looks for an invariant that excludes targets. It is only a hint, which the checker confirms.
   */
  Optional<Certificate.Invariant> invariant(
      Unit unit,
      ShapeOptions shapes,
      Optional<String> precondition,
      List<Target> targets,
      Budget budget);

  @Override
  void close();
}
