package org.farkas.app.project.library;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.frontend.clang.MeasuredSource;
import org.jspecify.annotations.NullMarked;

/** The decisions of the files that library suites have measured, and of their public headers. */
@NullMarked
public final class MeasuredFiles {
  private final List<MeasuredSource.Model> all = new ArrayList<>();
  private final Map<Path, MeasuredSource.Model> byFile = new HashMap<>();

  private final Map<Path, Long> headerMillis = new HashMap<>();

  private final Set<Path> hosts = new HashSet<>();

  void add(OpenLibrary library) {
    library.marks().forEach(it -> all.add(it.model()));
    for (LibraryFile each : library.own) {
      each.sources().forEach(it -> headerMillis.put(it.file(), library.headerMillis()));
      // The targets of a host are those of headers, which are reported under their own names.
      each.measured()
          .ifPresent(
              text -> {
                if (HeaderHosts.isHost(each.source().file())) {
                  hosts.add(each.source().file());
                } else {
                  each.sources().forEach(it -> byFile.put(it.file(), text.model()));
                }
              });
    }
  }

  /** Whether Farkas has written a file to include headers, and has measured those. */
  public boolean isHost(Path file) {
    return hosts.contains(file);
  }

  public List<MeasuredSource.Model> all() {
    return all;
  }

  /** How long the public headers of a file's C++ library took to compile; else 0. */
  public long headerMillis(Path file) {
    return headerMillis.getOrDefault(file, 0L);
  }

  /** One that has the functions of a source file, which is named from the root. */
  public Optional<MeasuredSource.Model> of(Path file) {
    return Optional.ofNullable(byFile.get(file));
  }
}
