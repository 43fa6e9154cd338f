package org.farkas.search;

import java.util.List;
import java.util.Optional;
import org.farkas.criteria.Ledger;
import org.farkas.model.Mutant;
import org.farkas.model.RunFault;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.trace.Trace;

/**
 * A test that the real program has confirmed.
 *
 * @param number its number in the ledger
 * @param unknown bytes of its results that mean nothing
 * @param usable the part of its native trace that is credited: what native run and machine agree
 *     on, up to the first undefined behaviour
 * @param fault how the run goes wrong behind what is credited: undefined behaviour, a failing
 *     assertion; empty if the machine ran it to its end without. Only tests without are emitted in
 *     the suite
 * @param kills the mutants for which a suite keeps it
 * @param faithful whether its stubs behave like the functions that they replace
 * @param nativeOnly whether the machine could not follow it, so that sanitizers checked it instead
 */
public record Candidate(
    int number,
    InputVector inputs,
    NativeRun run,
    UnknownBytes unknown,
    Trace usable,
    Optional<RunFault> fault,
    List<Mutant> kills,
    boolean faithful,
    boolean nativeOnly) {
  /** A test that is not known to kill any mutant. */
  public Candidate(
      int number,
      InputVector inputs,
      NativeRun run,
      UnknownBytes unknown,
      Trace usable,
      Optional<RunFault> fault) {
    this(number, inputs, run, unknown, usable, fault, List.of(), true, false);
  }

  /** Tells a ledger what it covers and what it kills. */
  public void creditTo(Ledger ledger) {
    ledger.credit(number, usable);
    ledger.expectedKills().add(number, kills);
  }

  public Candidate withNumber(int other) {
    return new Candidate(other, inputs, run, unknown, usable, fault, kills, faithful, nativeOnly);
  }

  public Candidate withKills(List<Mutant> mutants) {
    return new Candidate(
        number, inputs, run, unknown, usable, fault, List.copyOf(mutants), faithful, nativeOnly);
  }

  public Candidate withFaithfulStubs(boolean are) {
    return new Candidate(number, inputs, run, unknown, usable, fault, kills, are, nativeOnly);
  }

  public Candidate withNativeOnly(boolean is) {
    return new Candidate(number, inputs, run, unknown, usable, fault, kills, faithful, is);
  }

  /** Whether nothing goes wrong in the run. */
  public boolean clean() {
    return fault.isEmpty();
  }
}
