package org.farkas.harness.script;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A small compiled function that makes one call.
 *
 * @param givesAddress whether it has a result
 */
@NullMarked
public record Thunk(String name, List<Passing> parameters, boolean givesAddress) {
  /**
   * The symbol of a generated definition. It has the form of a static C++ function, because provers
   * take all symbols that start with {@code __farkas_} for marks without effects.
   */
  public static String symbol(String name) {
    return "_ZL" + name.length() + name + "v";
  }
}
