package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.farkas.base.Background;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.rows.Step;
import org.jspecify.annotations.NullMarked;

/** The search of a C++ library on the processors that its last batches leave idle. */
@NullMarked
final class EarlySearch {
  /** After each such time, it looks whether the files have joined. */
  private static final long SLICE_MILLIS = 1_500;

  private EarlySearch() {}

  /** Searches until all files have joined the library. Returns the corpus so far. */
  static List<List<Step>> untilComplete(CppLibrary library, LibrarySeeds seeds) throws IOException {
    if (library.isComplete()) {
      return List.of();
    }
    LibraryContext context = library.context;
    LibrarySearch.Request usual =
        seeds.request(seeds.slotsOf(_ -> true), new BitSet(), _ -> true, Stream.of(), SLICE_MILLIS);
    LibrarySearch.Request first = usual.with(usual.limits().beside(SLICE_MILLIS));
    LibraryApi api = library.api();
    Path engine = library.engine();
    AtomicBoolean isComplete = new AtomicBoolean();
    LibraryContext.Task<LibrarySearch.Request, List<List<Step>>> search =
        it -> LibrarySearch.explore(engine, api, it, isComplete::get);
    try (Background<List<List<Step>>> early =
        Background.start("early search", () -> context.run(search, first))) {
      try {
        library.complete();
      } finally {
        isComplete.set(true);
      }
      return early.result();
    }
  }
}
