package org.farkas.source.cpp;

import java.util.List;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Writes the definitions of the {@linkplain CppEntry entries} of one text. */
@NullMarked
public interface EntryWriter {
  /** Line markers give each generated definition a file of its own, so that an error names it. */
  String MARKER = "farkas-entry/";

  /**
   * What a line marker names.
   *
   * @param call the id of the call that an error there would cost; empty for the whole entry
   */
  record Place(String entry, String call) {}

  /** What all its entries need. It precedes the stubs. */
  String prelude();

  /** The definitions that an entry needs and that no earlier entry has needed. */
  String write(FunctionInfo function, CppEntry entry);

  /** The places in entries that an error under a line marker is about. */
  List<Place> blamedFor(Place marker);
}
