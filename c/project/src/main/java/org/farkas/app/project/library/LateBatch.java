package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.library.engine.LibraryObject;
import org.jspecify.annotations.NullMarked;

/**
 * What is known of a batch before it is compiled.
 *
 * @param headers those of the project that it includes, with absolute paths
 */
@NullMarked
record LateBatch(List<ModuleSource> sources, ClangFlags flags, Set<Path> headers) {
  /** Only preprocesses it. */
  static LateBatch of(List<ModuleSource> sources, LibraryContext context) throws IOException {
    ClangFlags flags = LibraryFile.flags(sources.getFirst(), context);
    Path file = new FileBatches(context).file(sources);
    String text = LibraryObject.preprocessed(file, flags.original(), context.newFolder());
    return new LateBatch(sources, flags, LibraryFile.headersIn(text));
  }
}
