package org.farkas.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.farkas.model.Decision;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;

/**
 * A source file and how to build it.
 *
 * @param others further C files of the same program, linked with it
 * @param clangFlags what stands behind {@code --}
 * @param wrap whether signed overflow is defined to wrap around
 * @param allowUncontained whether user code may run where the kernel can't contain it fully
 */
public record SourceRequest(
    Path file,
    List<Path> others,
    List<String> clangFlags,
    MarkRequest marks,
    EntryRequest entries,
    boolean wrap,
    boolean allowUncontained) {
  public SourceRequest {
    others = List.copyOf(others);
    clangFlags = List.copyOf(clangFlags);
  }

  /** What is to be marked besides decisions. */
  public Set<Decision.Kind> onRequest() {
    return marks.kinds();
  }

  /** The same with other marks. */
  public SourceRequest withMarks(Set<Decision.Kind> kinds) {
    MarkRequest other = new MarkRequest(kinds, marks.postcondition(), marks.mutants());
    return new SourceRequest(file, others, clangFlags, other, entries, wrap, allowUncontained);
  }

  /** Returns the same request for other files. */
  public SourceRequest withFiles(Path tested, List<Path> linked) {
    return new SourceRequest(tested, linked, clangFlags, marks, entries, wrap, allowUncontained);
  }

  /** Returns the same request with other entries. */
  public SourceRequest withEntries(EntryRequest others) {
    return new SourceRequest(file, this.others, clangFlags, marks, others, wrap, allowUncontained);
  }

  /** Returns the same request with other compiler flags. */
  public SourceRequest withFlags(List<String> flags) {
    return new SourceRequest(file, others, flags, marks, entries, wrap, allowUncontained);
  }

  /** A file that is the whole program. */
  public SourceRequest(
      Path file,
      List<String> clangFlags,
      Set<Decision.Kind> onRequest,
      boolean wrap,
      boolean allowUncontained) {
    this(
        file,
        List.of(),
        clangFlags,
        new MarkRequest(onRequest),
        EntryRequest.DIRECT,
        wrap,
        allowUncontained);
  }
}
