package org.farkas.search.reach;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.SharingPlace;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.search.Blocker;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.SharingSensitivity;
import org.farkas.source.VariableInfo;
import org.farkas.source.language.Language.Trait;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.SequenceState;
import org.farkas.testcase.SharedChoices;

/**
 * What a search that has followed everything says of the targets that no run covered: infeasible if
 * none of the places where it stopped early can lead to them, else open with the blockers' reasons.
 */
public final class ProofObstacles {
  private static final Assumption NO_CONSTANT =
      new Assumption(
          Assumption.Kind.NO_SHARING,
          "",
          "input pointers do not point to constants, literals or static locals",
          false);

  private static final Assumption UNRELATED =
      new Assumption(
          Assumption.Kind.NO_SHARING,
          "",
          "pointers of different types do not alias, and do not point just past a member",
          false);

  private static final Assumption RETURNED =
      new Assumption(
          Assumption.Kind.STUB_EFFECTS,
          "",
          "pointers that stubs return or write point to new objects and alias no other pointer",
          false);

  /** Why what depends on memory of several types is not known. */
  private static final String UNTYPED =
      "inputs of different types, or parts of structures, may alias under -fno-strict-aliasing (or"
          + " may_alias), which is not explored";

  private final UnitTask task;
  private final TargetReach reach;
  private final List<Blocker> blockers;
  private final Function<Target, Optional<Blocker>> unconfirmed;
  private final Optional<Blocker> sharing;
  private final List<Blocker> unwatched;

  /**
   * What stands in the way after a search over one layout.
   *
   * @param shared whether the layout lets the inputs' pointers lead into each other's objects
   * @param blockers where the search stopped early
   * @param unconfirmed why a target that the search says is reached was not confirmed by a run
   */
  public ProofObstacles(
      UnitTask task,
      TargetReach reach,
      InputLayout layout,
      boolean shared,
      Collection<Blocker> blockers,
      Function<Target, Optional<Blocker>> unconfirmed) {
    this.task = task;
    this.reach = reach;
    this.blockers = List.copyOf(blockers);
    this.unconfirmed = unconfirmed;
    this.sharing = sharingBlocker(layout, shared);
    this.unwatched = unwatched(layout);
  }

  /** Variables that are too large to be inputs or to be watched: their contents are one choice. */
  private List<Blocker> unwatched(InputLayout layout) {
    Set<String> known = new HashSet<>();

    layout.objects().forEach(object -> object.variable().ifPresent(known::add));
    List<Blocker> result = new ArrayList<>();
    for (String name : task.source().hiddenVariables()) {
      if (task.variables().contains(name)) {
        result.add(
            initialState(
                name,
                task.source().language().has(Trait.GENERATED_ENTRIES)
                    ? "tests do not set it, so it keeps its initial value"
                    : "a variable of another file or an unnamed object, so it keeps its initial"
                        + " value",
                SourceSpan.UNKNOWN));
      }
    }
    for (InputObject object : layout.objects()) {
      if (object.sparse()) {
        result.add(
            initialState(
                object.name(),
                "too large for a proof, so it is only searched for tests",
                SourceSpan.UNKNOWN));
      }
    }
    for (String path : BaseAddresses.of(layout).keySet()) {
      // The checker knows the addresses of parameters only.
      boolean parameter =
          task.function().parameters().stream().anyMatch(each -> each.name().equals(path));
      if (!parameter || !BaseAddresses.given(task.options(), path)) {
        Assumption one =
            new Assumption(
                Assumption.Kind.RANGE,
                path,
                "a register address; only one value is tried (choose it with --range)",
                false);
        result.add(Blocker.everywhere(new OpenReason.InputBound(one)));
      }
    }
    for (VariableInfo variable : task.source().variables()) {
      if (task.variables().contains(variable.irName())
          && !variable.constant()
          && !known.contains(variable.irName())
          && !SequenceState.startsAsInitialised(
              task.function().name(),
              task.source().variables(),
              variable.irName(),
              task.options())) {
        result.add(
            initialState(
                variable.name(),
                "too large to vary, so it keeps its initial value",
                variable.where()));
      }
    }
    return result;
  }

  private static Blocker initialState(String variable, String why, SourceSpan where) {
    Assumption assumption = new Assumption(Assumption.Kind.INITIAL_STATE, variable, why, false);
    return new Blocker(List.of(), new OpenReason.InputBound(assumption), where);
  }

  /** A layout with shared objects that could not list all ways of sharing them. */
  private Optional<Blocker> sharingBlocker(InputLayout layout, boolean shared) {
    if (!shared
        || SharedChoices.complete(layout)
        || !SharingSensitivity.of(task.module(), task.functions())) {
      return Optional.empty();
    }
    return Optional.of(Blocker.everywhere(new OpenReason.InputBound(Assumption.NO_SHARING)));
  }

  /**
   * What the machine noticed of sharing while it ran over a layout whose objects lie apart.
   *
   * @param shared whether the layout lets pointers lead into each other's objects, so that only
   *     what no layout lists was left out
   */
  public static List<Blocker> sharing(Machine machine, boolean shared) {
    return machine.sharingMatters().stream()
        .filter(place -> matters(place.lack(), shared))
        .map(ProofObstacles::blocker)
        .toList();
  }

  /** What it noticed of sharing that a layout with shared objects leaves out, too. */
  public static List<Blocker> untried(Machine machine, Predicate<SharingPlace> ofThese) {
    return machine.sharingMatters().stream()
        .filter(place -> matters(place.lack(), true))
        .filter(ofThese)
        .map(ProofObstacles::blocker)
        .toList();
  }

  private static Blocker blocker(SharingPlace place) {
    return new Blocker(
        place.stack(),
        place.evaluated(),
        cause(place.lack()),
        place.where(),
        growing(place.lack()));
  }

  private static boolean matters(SharingPlace.Lack lack, boolean shared) {
    return switch (lack) {
      case SharingPlace.Sharing _ -> !shared;
      case SharingPlace.Distance _ -> shared; // before, the lack of sharing is in the way
      case SharingPlace.Unlisted _,
          SharingPlace.Unrelated _,
          SharingPlace.Returned _,
          SharingPlace.Untyped _ ->
          true;
    };
  }

  private static OpenReason cause(SharingPlace.Lack lack) {
    return switch (lack) {
      case SharingPlace.Sharing _ -> new OpenReason.InputBound(Assumption.NO_SHARING);
      case SharingPlace.Distance distance -> new OpenReason.InputBound(distance.capacity());
      case SharingPlace.Unlisted _ -> new OpenReason.InputBound(NO_CONSTANT);
      case SharingPlace.Unrelated _ -> new OpenReason.InputBound(UNRELATED);
      case SharingPlace.Returned _ -> new OpenReason.InputBound(RETURNED);
      case SharingPlace.Untyped _ ->
          new OpenReason.OtherBound(UNTYPED).withRemedy(Remedy.Kind.ALIAS);
    };
  }

  /** The guess that can grow to have such inputs. */
  private static Optional<Assumption> growing(SharingPlace.Lack lack) {
    return switch (lack) {
      case SharingPlace.Sharing _ -> Optional.of(Assumption.NO_SHARING);
      case SharingPlace.Distance distance -> Optional.of(distance.capacity());
      case SharingPlace.Unlisted _,
          SharingPlace.Unrelated _,
          SharingPlace.Returned _,
          SharingPlace.Untyped _ ->
          Optional.empty();
    };
  }

  /** What stands between this target and a proof that it is infeasible. */
  public List<Blocker> blocking(Target target) {
    List<Blocker> result = new ArrayList<>();
    for (Blocker blocker : blockers) {
      if (reach.canSatisfy(blocker, target)) {
        result.add(blocker);
      }
    }
    sharing.ifPresent(result::add);
    result.addAll(unwatched);
    unconfirmed.apply(target).ifPresent(result::add);
    return result;
  }

  /** Those targets that nothing blocks. */
  public List<Target> unblocked(Collection<Target> targets) {
    return targets.stream().filter(t -> blocking(t).isEmpty()).toList();
  }

  /** The guesses that block any of these targets. */
  public SequencedSet<Assumption> blockingGuesses(Collection<Target> targets) {
    SequencedSet<Assumption> guesses = new LinkedHashSet<>();
    for (Target target : targets) {
      for (Blocker blocker : blocking(target)) {
        blocker.assumption().ifPresent(guesses::add);
      }
    }
    return guesses;
  }

  /** Why a target stays open, if anything blocks it: what growing could not lift comes first. */
  public Optional<Blocker> reason(Target target) {
    boolean mayThrow = task.source().language().has(Trait.EXCEPTIONS);
    return blocking(target).stream()
        .min(
            Comparator.comparing(
                    (Blocker each) ->
                        each.assumption().equals(Optional.of(Assumption.FAITHFUL_STUBS)))
                .thenComparingInt(each -> rank(each.reason()))
                .thenComparingInt(each -> lasting(each, target))
                .thenComparingInt(each -> mayThrow ? linesBefore(each, target) : 0));
  }

  /** In C++ an unsupported call may call back or throw, so most blockers reach most targets. */
  private static int linesBefore(Blocker blocker, Target target) {
    int lines = target.where().line() - blocker.where().line();
    return lines < 0 ? Integer.MAX_VALUE : lines;
  }

  /**
   * Least for what is taken for granted of the world, which no growth of a guess lifts; and of that
   * for what stands nearest to the target.
   */
  private static int lasting(Blocker blocker, Target target) {
    return blocker.assumption().filter(each -> each.kind() == Assumption.Kind.ENVIRONMENT).isEmpty()
        ? Integer.MAX_VALUE
        : Math.abs(blocker.where().line() - target.where().line());
  }

  /** Gives a target that stays open its reason. */
  public void markOpen(Target target) {
    reason(target)
        .ifPresent(blocker -> task.ledger().markOpen(target, blocker.reason(), blocker.where()));
  }

  private static int rank(OpenReason reason) {
    return switch (reason.kind()) {
      case UNSUPPORTED -> 0;
      case APPROXIMATION -> 1;
      case SOLVER_UNKNOWN -> 2;
      case BOUND -> 3;
      case REPLAY_MISMATCH,
          UNDEFINED_BEHAVIOUR,
          BUDGET,
          NOT_TRIED,
          SURVIVED,
          NOT_REACHED,
          ASSUMPTION,
          UNCONFIRMED ->
          4;
    };
  }
}
