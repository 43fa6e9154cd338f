package org.farkas.source;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * How a function of the program runs the user's function. Stored tests and certificates have only
 * the name of such an entry, and {@link #of} is the one reader of these names.
 */
@NullMarked
public sealed interface EntryKind
    permits EntryKind.Direct,
        CallSequence,
        PreparedEntry,
        EntryKind.WithReads,
        EntryKind.FromAnyState {
  /** The user's function itself, or its generated entry in C++. */
  record Direct(String unit) implements EntryKind {
    @Override
    public String name() {
      return unit;
    }
  }

  /** Another entry, with values for the {@linkplain VolatileReads reads of volatile objects}. */
  record WithReads(EntryKind inner) implements EntryKind {
    @Override
    public String unit() {
      return inner.unit();
    }

    @Override
    public String name() {
      return VolatileReads.nameOf(inner.name());
    }
  }

  /** See {@link AnyState}. */
  record FromAnyState(String unit) implements EntryKind {
    @Override
    public String name() {
      return AnyState.nameOf(unit);
    }
  }

  static EntryKind of(String name) {
    return name.startsWith("__farkas_") ? EntryNames.parsed(name) : new Direct(name);
  }

  /** The user's function that is called. */
  String unit();

  /** Its name in the program. */
  String name();

  default EntryKind withoutReads() {
    return this instanceof WithReads(EntryKind inner) ? inner : this;
  }

  default boolean readsVolatile() {
    return this instanceof WithReads;
  }

  default boolean isAnyState() {
    return this instanceof FromAnyState;
  }

  /** Whether it is C code that the front end has added. */
  default boolean isAdded() {
    return !(this instanceof Direct) && !isAnyState();
  }

  default Optional<CallSequence> sequence() {
    return withoutReads() instanceof CallSequence calls ? Optional.of(calls) : Optional.empty();
  }

  /** The calls of the unit that have arguments of their own. */
  default int calls() {
    return sequence().map(CallSequence::calls).orElse(1);
  }

  /** See {@link RepeatedCalls}. */
  default boolean repeats() {
    return this instanceof CallSequence calls && calls.repeated();
  }

  default Optional<PreparedEntry> prepared() {
    return withoutReads() instanceof PreparedEntry entry ? Optional.of(entry) : Optional.empty();
  }

  default boolean isPrepared() {
    return withoutReads() instanceof PreparedEntry;
  }
}
