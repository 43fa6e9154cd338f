package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.library.engine.MarkedPreamble;
import org.farkas.library.engine.ThunkObject;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The files that the calls of a C++ library include, with the marks of their decisions.
 *
 * @param source empty if they have no decision that is measured
 */
@NullMarked
record MarkedHeaders(CppHeaders exposed, Optional<MeasuredSource> source) {
  /** Reads them with the flags for the checks of the search. */
  static MarkedHeaders read(
      CppHeaders exposed, List<String> flags, GenerateOptions options, LibraryContext context)
      throws IOException {
    boolean mutates =
        context.options().writesSuites()
            && options.work().strengthen()
            && exposed.sources().isEmpty();
    return new MarkedHeaders(
        exposed,
        MeasuredSource.read(
            new MeasuredSource.Request(
                Files.writeString(
                    context.newFolder().resolve("headers.cpp"), exposed.preamble(it -> it)),
                Language.CPP,
                flags,
                options.criterion().onRequest(),
                context.sources().measured(),
                false,
                mutates ? MeasuredSource.Mutated.ALL : MeasuredSource.Mutated.NOTHING),
            context.newFolder()));
  }

  /** What precedes the thunks. The flags are for files without marks. */
  ThunkObject.Headers forThunks(SlotRanges slots, List<String> flags) {
    return source
        .map(it -> ThunkObject.Headers.marked(it, slots.take(it)))
        .orElseGet(
            () -> new ThunkObject.Headers(exposed.preamble(it -> it), flags, Optional.empty()));
  }

  /** The flags with which clang reads the lines that the build's compiler does. */
  List<String> overlay() {
    return source.map(MeasuredSource::overlay).orElse(List.of());
  }

  /** The flags that let a suite mark the same slots as the thunks. */
  List<String> flagsForMeter(ThunkObject thunks, List<String> flagsOfCalls, Path scratch)
      throws IOException {
    List<String> flags = new ArrayList<>(overlay());
    if (source.isPresent()) {
      Set<Path> included = new LinkedHashSet<>(LibraryFile.headersIn(source.get().text()));
      included.addAll(exposed.headers());
      included.addAll(exposed.sources());
      flags.addAll(
          MarkedPreamble.flags(
              source.get(),
              thunks.object().marked().orElseThrow(),
              included,
              Stream.concat(flagsOfCalls.stream(), overlay().stream()).toList(),
              scratch));
    }
    return flags;
  }
}
