package org.farkas.planted.cli;

import org.farkas.planted.upgrade.OldFormat;

/** Not a violation: it is an entry point. */
public final class OutputFolders {
  OldFormat step;
}
