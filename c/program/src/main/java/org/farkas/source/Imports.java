package org.farkas.source;

import java.util.List;
import java.util.Set;

/**
 * What only the program's other files say of the outside, and the file under test therefore has no
 * declaration of.
 *
 * @param functions IR names of functions without source
 * @param records the structures and unions in their types, and in those of variables and device
 *     memory: whoever writes C for the file under test must define them
 */
public record Imports(Set<String> functions, List<CType.Record> records) {
  /** Of a program that is one file. */
  public static final Imports NONE = new Imports(Set.of(), List.of());

  public Imports {
    functions = Set.copyOf(functions);
    records = List.copyOf(records);
  }
}
