package org.farkas.certificate.legacy;

import java.util.function.Supplier;
import org.farkas.source.cpp.EntryWriter;
import org.jspecify.annotations.NullMarked;

/** Gives the writers of the entries that stored certificates are about. */
@NullMarked
public record LegacyEntries() implements Supplier<EntryWriter> {
  @Override
  public EntryWriter get() {
    return new SharedFunctions();
  }
}
