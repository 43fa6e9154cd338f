package org.farkas.certificate;

import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Target;
import org.farkas.ir.CodePoint;
import org.farkas.model.Assumption;

/**
 * What shows that targets are infeasible: claims, an argument for them and what it takes for
 * granted. Pure data, complete in itself, so that anyone can check it again.
 *
 * @param id unique within a unit's results
 * @param file and {@code function}: the unit
 * @param checked present once the checker has confirmed it in any legal surroundings, apart from
 *     accepted assumptions; a prover's own certificate lists what it assumes of them
 */
public record Certificate(
    String id,
    String file,
    String function,
    List<Claim> claims,
    Argument argument,
    List<Assumption> assumptions,
    Optional<Checked> checked) {
  /**
   * The checker's answer.
   *
   * @param ownCallsOnly whether its claims about callees leave out the calls of other entry points
   */
  public record Checked(String solver, boolean ownCallsOnly) {}

  /** As a prover makes it. */
  public Certificate(
      String id,
      String file,
      String function,
      List<Claim> claims,
      Argument argument,
      List<Assumption> assumptions) {
    this(id, file, function, claims, argument, assumptions, Optional.empty());
  }

  public Certificate {
    claims = List.copyOf(claims);
    assumptions = List.copyOf(assumptions);
  }

  /** The same under another name. */
  public Certificate withId(String other) {
    return new Certificate(other, file, function, claims, argument, assumptions, checked);
  }

  /** The same without the claims about some targets. */
  public Certificate without(Set<String> targets) {
    List<Claim> rest = claims.stream().filter(each -> !targets.contains(each.target())).toList();
    return new Certificate(id, file, function, rest, argument, assumptions, checked);
  }

  /** No input within the assumptions satisfies this target's label. */
  public record Claim(String target, SourceSpan where, String text, String outcome) {
    public static Claim of(Target target) {
      return new Claim(target.id(), target.where(), target.text(), target.outcome());
    }
  }

  /** Why the claims hold. */
  public sealed interface Argument {}

  /**
   * All ways through the unit were written as one formula, loops unrolled: no input satisfies the
   * claimed labels, nor comes to a place where the ways were left.
   *
   * @param iterations how often each loop was unrolled before an abstraction took its place
   * @param loopFacts what the abstractions suppose of loops, checked to be inductive
   */
  public record Unrolling(int iterations, List<String> loopFacts) implements Argument {
    public Unrolling {
      loopFacts = List.copyOf(loopFacts);
    }
  }

  /**
   * k-induction: the first time in a run at which a claimed label is satisfied lies in none of the
   * first iterations of the loops around it, nor behind k iterations in a row that begin with
   * anything and satisfy none. So there is no such time.
   *
   * @param window k
   * @param iterations how often each loop was unrolled, from its start; at least k
   * @param loops in which the k iterations begin with anything, and in what
   * @param loopFacts what is supposed of loops at the start of those k, checked to hold at the
   *     start of the last k that were unrolled, and behind k for which it holds
   */
  public record KInduction(int window, int iterations, List<Havoc> loops, List<String> loopFacts)
      implements Argument {
    public KInduction {
      loops = List.copyOf(loops);
      loopFacts = List.copyOf(loopFacts);
    }
  }

  /**
   * What may be anything where some iterations of a loop begin.
   *
   * @param loop function and number of the loop
   * @param where its header
   * @param registers that change, as {@code %N}, with the variable's name where it is known
   * @param memory objects that are written to
   */
  public record Havoc(String loop, SourceSpan where, List<String> registers, List<String> memory) {
    public Havoc {
      registers = List.copyOf(registers);
      memory = List.copyOf(memory);
    }
  }

  /**
   * Where a block of a function begins, some row holds of all its registers, in any activation. A
   * block without a row never runs; of one that is not listed nothing is known. Each block by
   * itself leads from its rows only to rows of others, and none comes to a claimed label's marks.
   */
  public record Intervals(List<RangesAt> ranges) implements Argument {
    public Intervals {
      ranges = List.copyOf(ranges);
    }
  }

  /**
   * What registers may be where a block begins, its phis evaluated.
   *
   * @param rows one of these holds
   */
  public record RangesAt(String function, int block, List<List<RegisterRange>> rows) {
    public RangesAt {
      rows = rows.stream().map(List::copyOf).toList();
    }
  }

  /**
   * What an integer register may be: within both bounds, and as a signed number {@code remainder}
   * modulo {@code modulus}.
   *
   * @param variable the source variable's name, or empty
   */
  public record RegisterRange(
      int register,
      String variable,
      int bits,
      BigInteger low,
      BigInteger high,
      BigInteger lowUnsigned,
      BigInteger highUnsigned,
      BigInteger modulus,
      BigInteger remainder) {}

  /**
   * All ways through the unit were followed, and none satisfies a claimed label.
   *
   * @param definitions the terms that the constraints name, as text, operands before their users
   * @param tree closed or empty; its constraints are texts over the definitions
   */
  public record Exhaustion(List<String> definitions, ExplorationTree<String> tree)
      implements Argument {
    /** Of a committed proof. The checker follows the paths itself, and needs no tree. */
    public static final Exhaustion WITHOUT_TREE =
        new Exhaustion(List.of(), new ExplorationTree<>(List.of()));

    public Exhaustion {
      definitions = List.copyOf(definitions);
      if (!tree.nodes().isEmpty() && !tree.closed()) {
        throw new IllegalArgumentException("the exploration tree is not closed");
      }
    }
  }

  /** How an invariant was found. */
  public enum Method {
    /** What abstraction refinement left of its model. */
    REFINEMENT,
    /** Facts at the headers of loops. */
    INVARIANTS;

    /** Its name in files. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * An inductive invariant, place by place. Runs begin within it, no piece of code leads out of it,
   * and none leads from it to a claimed label.
   *
   * @param variables by their names in the terms
   * @param definitions the terms that facts and addresses name, as text, operands first
   */
  public record Invariant(
      Method method,
      SequencedMap<String, StateVariable> variables,
      List<String> definitions,
      List<Fact> facts)
      implements Argument {
    public Invariant {
      variables = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(variables));
      definitions = List.copyOf(definitions);
      facts = List.copyOf(facts);
    }
  }

  /**
   * Something that holds whenever a run stands at a place.
   *
   * @param stack the code points of the frames, outermost first
   */
  public record Fact(List<CodePoint> stack, String holds) {
    public Fact {
      stack = List.copyOf(stack);
    }
  }
}
