package org.farkas.planted.job;

import org.farkas.planted.base.Prints;
import org.farkas.planted.exec.memory.UsesSiblingWhereAllowed;

/** Planted: a neutral package uses a lower layer that belongs to C. */
public final class UsesOneLanguage {
  UsesSiblingWhereAllowed machine;
  Prints neutral;
}
