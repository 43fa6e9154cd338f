package org.farkas.cli;

import java.util.List;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;

/**
 * What one run of the program shares.
 *
 * @param budget of the whole run, cancelled when the user interrupts
 * @param clangFlags what stands behind {@code --}
 */
public record Session(
    TerminalConsole console, UnitEngine.Factory engines, Budget budget, List<String> clangFlags) {
  /** The same with these flags, unless the command line has its own. */
  Session withDefaultFlags(List<String> flags) {
    return clangFlags.isEmpty() ? new Session(console, engines, budget, flags) : this;
  }
}
