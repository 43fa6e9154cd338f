package org.farkas.app.project.library;

import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.library.engine.LibraryObject;
import org.jspecify.annotations.NullMarked;

/** Gives each text of a library the next free slots. Safe for several threads. */
@NullMarked
final class SlotRanges {
  private int next;

  SlotRanges(int firstSlot) {
    this.next = firstSlot;
  }

  synchronized LibraryObject.Marked take(MeasuredSource text) {
    LibraryObject.Marked marked =
        new LibraryObject.Marked(text.model(), new HitMarks(text.model()), next);
    next = marked.endSlot();
    return marked;
  }
}
