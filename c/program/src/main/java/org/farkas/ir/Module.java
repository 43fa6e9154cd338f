package org.farkas.ir;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * A program: functions and globals by name, in order.
 *
 * @param pointerBytes size of a pointer on the target
 * @param littleEndian byte order of the target
 */
public record Module(
    SequencedMap<String, Function> functions,
    SequencedMap<String, Global> globals,
    int pointerBytes,
    boolean littleEndian) {
  /** The name of a function that only an {@linkplain #isOutline outline} has. */
  public static final String OUTLINE = "__farkas_outline";

  public Module {
    functions = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(functions));
    globals = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(globals));
  }

  /**
   * Whether its functions only name what they use, because their code could not be read. It lacks
   * the marks of the targets, so no prover may work on it.
   */
  public boolean isOutline() {
    return functions.containsKey(OUTLINE);
  }

  /** Whether it has the body of a function, or the initial contents of a variable, of this name. */
  public boolean defines(String name) {
    return functions.containsKey(name) && !functions.get(name).declaration()
        || globals.containsKey(name) && globals.get(name).initialiser().isPresent();
  }
}
