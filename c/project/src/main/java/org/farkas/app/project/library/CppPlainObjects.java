package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.ScratchFolder;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.library.engine.PlainObjects;
import org.farkas.library.engine.PrecompiledHeader;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** The objects of a C++ library's files as the build of its suite compiles them. */
@NullMarked
final class CppPlainObjects {
  private final CppLibrary library;
  private final Map<SuiteBuild.Part, String> objects = new HashMap<>();

  CppPlainObjects(CppLibrary library) {
    this.library = library;
  }

  /** Compilers that run in a folder beside the tests. */
  final class Running implements AutoCloseable {
    private final ScratchFolder folder;
    private final PlainObjects compilers;

    private Running(List<PlainObjects.Source> sources) {
      this.folder = ScratchFolder.createIn(library.context.layout().resolve(""));
      this.compilers = library.compile(build(), sources, folder.path());
    }

    /** Waits for the objects of the files that the library has now. */
    void finish() {
      objects.putAll(compilers.finished(parts()));
    }

    @Override
    public void close() {
      compilers.close();
      folder.close();
    }
  }

  /** Starts on the library's files that have no object. */
  Running start() {
    return new Running(sources().stream().filter(it -> !objects.containsKey(it.part())).toList());
  }

  /** Starts on files that have not joined yet. */
  Running start(List<LateBatch> coming) {
    return new Running(sources(coming));
  }

  /**
   * Precompiles the includes of a new suite. They stand twice in the header, because the suite
   * includes them again, which only files with guards allow.
   */
  Optional<PrecompiledHeader> ofSuite(CppHeaders exposed) throws IOException {
    if (!library.isNew() || !exposed.sources().isEmpty()) {
      return Optional.empty();
    }
    SuiteBuild build =
        SuiteBuild.ofCpp(
            library.unit + ".cpp", library.flagsOfSuite(), List.of(), List.of(), false);
    try (ScratchFolder beside = ScratchFolder.createIn(library.context.layout().resolve(""))) {
      return PrecompiledHeader.of(
          exposed.preamble(it -> it).repeat(2),
          build.parts().getFirst(),
          library.compiler(build.with(library.toolchain), beside.path()));
    }
  }

  private SuiteBuild build() {
    return SuiteBuild.ofCpp(
            library.unit + ".cpp", library.flagsOfSuite(), parts(), List.of(), false)
        .with(library.toolchain);
  }

  boolean areComplete() {
    return objects.keySet().containsAll(parts());
  }

  /** In the order of the files. */
  List<String> all() {
    return parts().stream().map(it -> Objects.requireNonNull(objects.get(it))).toList();
  }

  List<SuiteBuild.Part> parts() {
    return sources().stream().map(PlainObjects.Source::part).toList();
  }

  private List<PlainObjects.Source> sources(List<LateBatch> coming) {
    List<PlainObjects.Source> sources = new ArrayList<>();
    for (LateBatch each : coming) {
      List<String> identity = identity(each.flags(), each.headers());
      each.sources().stream()
          .map(it -> new SuiteBuild.Part(library.pathOf(it), library.suiteFlags(each.flags())))
          .forEach(it -> sources.add(new PlainObjects.Source(it, identity)));
    }
    return sources;
  }

  /** A new header may hide one that a stored object has read, so their paths are compared. */
  private List<String> identity(ClangFlags flags, Set<Path> headers) {
    return List.of(
        library.context.tests().toString(), flags.toolchain().identity(), headers.toString());
  }

  private List<PlainObjects.Source> sources() {
    List<PlainObjects.Source> sources = new ArrayList<>();
    for (LibraryFile each : library.files) {
      List<String> flags = new ArrayList<>(library.suiteFlags(each));
      Optional<TestedMain> ownMain =
          library.main.filter(it -> it.file().source().equals(each.source()));
      if (each.hasMain()) {
        flags.addAll(ownMain.map(TestedMain::flags).orElse(List.of(OtherFile.RENAMES_MAIN)));
      }
      List<String> identity =
          each.measured().isEmpty() || ownMain.isPresent()
              ? List.of()
              : identity(each.flags(), each.headers());
      // No file of a batch configures a header. A later run finds most objects in the cache.
      boolean shares = library.isNew() && each.sources().size() > 1;
      each.sources()
          .forEach(
              it ->
                  sources.add(
                      new PlainObjects.Source(
                          new SuiteBuild.Part(library.pathOf(it), flags), identity, shares)));
    }
    return sources;
  }
}
