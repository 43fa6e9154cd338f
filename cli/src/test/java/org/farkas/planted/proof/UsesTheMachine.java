package org.farkas.planted.proof;

import org.farkas.planted.exec.library.ClosesCycle;
import org.farkas.planted.exec.memory.UsesSiblingWhereAllowed;

/** Planted: the checker uses the machine's memory. It may use the library models. */
public final class UsesTheMachine {
  UsesSiblingWhereAllowed memory;
  ClosesCycle library;
}
