package org.farkas.emit.request;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * What a suite does differently so that it compiles.
 *
 * @param omitted the {@link SuiteParts stubs and variables} that it does not define; no test uses
 *     them
 * @param macros that it undefines before its tests, because the source uses their names otherwise
 */
@NullMarked
public record Workarounds(Set<String> omitted, SortedSet<String> macros) {
  /** Among the omitted parts, it makes a suite write numbers for the source's constants. */
  public static final String CONSTANTS = "the names of constants";

  public static final Workarounds NONE = new Workarounds(Set.of(), new TreeSet<>());

  public Workarounds {
    omitted = Set.copyOf(omitted);
    macros = Collections.unmodifiableSortedSet(new TreeSet<>(macros));
  }

  /** The same with these macros undefined. */
  public Workarounds undefining(SortedSet<String> names) {
    return new Workarounds(omitted, names);
  }

  /** The lines that undefine the macros; empty text if there are none. */
  public String undefinitions() {
    StringBuilder out = new StringBuilder();
    macros.forEach(name -> out.append("#undef ").append(name).append('\n'));
    return out.isEmpty()
        ? ""
        : "/* The source declares these names, and macros would hide them. */\n" + out + "\n";
  }
}
