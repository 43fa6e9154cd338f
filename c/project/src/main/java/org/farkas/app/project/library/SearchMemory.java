package org.farkas.app.project.library;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.job.project.ProjectOptions;
import org.farkas.library.engine.FaultSite;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.engine.LossCause;
import org.jspecify.annotations.NullMarked;

/** Tells whether the search of a library is worth repeating, although no decision has changed. */
@NullMarked
final class SearchMemory {
  private static final int HASH_DIGITS = 8;

  private final OpenLibrary library;
  private final Optional<StoredLibrary.Terms> before;
  private final Map<String, String> blockers = new TreeMap<>();

  SearchMemory(OpenLibrary library, Optional<StoredLibrary> stored) {
    this.library = library;
    this.before = stored.map(StoredLibrary::terms);
    before.ifPresent(it -> blockers.putAll(it.blockers()));
  }

  /** This file holds the budget of a search that was still finding targets when it ended. */
  private String unfinishedFile() {
    return ProjectLayout.MODULES + "/.farkas-" + library.unit;
  }

  private long budgetMillis() {
    ProjectOptions options = library.context.options();
    return Math.max(options.askedMillis(), options.totalMillis().orElse(0));
  }

  private List<String> tolerated() {
    return library.tolerated.stream().map(FaultSite::text).sorted().distinct().toList();
  }

  private String hashOf(String file) {
    String text =
        ProjectFiles.text(library.context.root().resolve(file), StandardCharsets.ISO_8859_1);
    return new ContentHash().add(text.replace("\r", "")).toString().substring(0, HASH_DIGITS);
  }

  /**
   * The user may have mended or tolerated a fault, or may give an unfinished search more time. New
   * stubs open further paths too.
   */
  boolean asksForSearch() {
    String earlier =
        ProjectFiles.text(
            library.context.layout().resolve(unfinishedFile()), StandardCharsets.UTF_8);
    return (earlier.matches("\\d{1,18}") && budgetMillis() > Long.parseLong(earlier))
        || library.gainsStubs()
        || before.filter(it -> !it.tolerated().containsAll(tolerated())).isPresent()
        || blockers.entrySet().stream().anyMatch(it -> !hashOf(it.getKey()).equals(it.getValue()));
  }

  void remember(LibrarySearch.Result found) {
    blockers.clear();
    found.losses().stream()
        .filter(it -> it.cause() == LossCause.FAULT || it.cause() == LossCause.PASSED_FAULT)
        .filter(it -> !it.slots().isEmpty())
        .flatMap(it -> it.where().stream())
        .map(it -> library.context.layout().portable(it).file())
        .forEach(it -> blockers.put(it, hashOf(it)));
    library
        .context
        .layout()
        .store(unfinishedFile(), found.unfinished() ? Long.toString(budgetMillis()) : "");
  }

  /** What the record of the suite keeps. */
  StoredLibrary.Terms terms() {
    return new StoredLibrary.Terms(library.stubs(), tolerated(), blockers);
  }
}
