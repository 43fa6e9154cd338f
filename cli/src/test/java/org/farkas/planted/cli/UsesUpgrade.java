package org.farkas.planted.cli;

import org.farkas.planted.upgrade.OldFormat;

/** A violation: it is no entry point. */
public final class UsesUpgrade {
  OldFormat step;
}
