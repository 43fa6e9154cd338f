package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/**
 * What the new library tests of a run do to mutants, which are given by their {@link #key}. It only
 * steers the direct searches: no verdict rests on it, and it is not stored.
 *
 * @param survivors those that the tests reach and do not kill
 * @param weaklyTested the functions with so many survivors that a search for them alone pays
 * @param killedDirectly the modules add the survivors that their new tests kill
 */
@NullMarked
public record LibraryKills(
    List<Mutant> killed,
    List<Mutant> survivors,
    List<String> weaklyTested,
    Set<Mutant> killedDirectly) {
  public static LibraryKills empty() {
    return new LibraryKills(
        new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), ConcurrentHashMap.newKeySet());
  }

  /** The mutant without what differs between searches and machines: its number and the root. */
  public static Mutant key(Mutant mutant, ProjectLayout layout) {
    return new Mutant(
        0,
        mutant.function(),
        mutant.kind(),
        layout.portable(mutant.where()),
        mutant.text(),
        mutant.replacement());
  }

  /** Adds those of another library. */
  public void add(LibraryKills other) {
    killed.addAll(other.killed);
    survivors.addAll(other.survivors);
    weaklyTested.addAll(other.weaklyTested);
  }

  /** The part about some functions. */
  LibraryKills in(Collection<String> functions) {
    Set<String> names = Set.copyOf(functions);
    return new LibraryKills(
        killed.stream().filter(it -> names.contains(it.function())).toList(),
        survivors.stream().filter(it -> names.contains(it.function())).toList(),
        weaklyTested.stream().filter(names::contains).toList(),
        ConcurrentHashMap.newKeySet());
  }
}
