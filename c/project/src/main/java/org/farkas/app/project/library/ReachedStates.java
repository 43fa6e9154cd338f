package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.app.project.existing.SandboxedCalls;
import org.farkas.app.project.module.MeasuredModule;
import org.farkas.base.FrontEndPass;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.text.LibraryCalls;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * Records the states in which new library tests call the functions with open targets. The searches
 * of these functions start from them.
 *
 * @param plainObjects in the order of the files
 */
@NullMarked
record ReachedStates(CLibrary library, List<String> plainObjects) {
  private static final int MAX_TESTS = 100;

  /** Some calls, and the slots that they reach. */
  record Reaching(LibraryCalls calls, BitSet slots) {}

  /** Returns whether there was anything to record. The slots are those of all passing tests. */
  boolean record(List<Reaching> tests, BitSet covered, RecordedCalls into) throws IOException {
    List<LibraryObject.Marked> open =
        library.marks().filter(it -> !tests.isEmpty() && hasOpenTargets(it, covered)).toList();
    SequencedMap<String, LibraryCalls> chosen = choose(tests, open, covered);
    if (chosen.isEmpty()) {
      return false;
    }
    LibraryContext context = library.context;
    SandboxedCalls recorder = new SandboxedCalls();
    List<Optional<String>> texts =
        library.files.stream()
            .map(
                file ->
                    file.compiled()
                        .marked()
                        .filter(
                            it -> open.stream().anyMatch(each -> each.marks().equals(it.marks())))
                        .flatMap(
                            it ->
                                recorder.instrument(
                                    file.measured().orElseThrow(), it.marks(), it.own(covered))))
            .toList();
    List<String> objects =
        new ArrayList<>(
            context.map(
                IntStream.range(0, texts.size()).boxed().toList(),
                i ->
                    texts.get(i).isEmpty()
                        ? plainObjects.get(i)
                        : compile(texts.get(i).orElseThrow(), i)));
    objects.add(SandboxedCalls.runtime(context.newFolder()).toString());
    recorder.run(library.build(library.printCalls(chosen), objects), into);
    return true;
  }

  /** A criterion need not ask for every row that the tests lack. */
  private boolean hasOpenTargets(LibraryObject.Marked file, BitSet covered) {
    return !MeasuredModule.suffices(library.options.criterion())
        || library.openTargets(file, covered) > 0;
  }

  private String compile(String text, int index) throws IOException {
    String stubs =
        library
            .printer()
            .stubHeader()
            .map(it -> new String(it.content(), StandardCharsets.ISO_8859_1))
            .orElse("");
    MeasuredSource source = library.files.get(index).measured().orElseThrow();
    FrontEndPass.LIBRARY_STATES.countFor(source.model().file());
    List<String> flags = new ArrayList<>(source.flags());
    flags.add(OtherFile.RENAMES_MAIN);
    return LibraryObject.plain(stubs + text, flags, library.context.newFolder()).toString();
  }

  /** A few tests that reach the decisions with open targets. */
  private SequencedMap<String, LibraryCalls> choose(
      List<Reaching> tests, List<LibraryObject.Marked> open, BitSet covered) {
    BitSet left = new BitSet();
    open.forEach(
        file ->
            file.marks()
                .frontier(file.own(covered))
                .keySet()
                .forEach(it -> left.set(file.firstSlot() + it)));
    BitSet frontier = (BitSet) left.clone();
    SequencedMap<String, LibraryCalls> chosen = new LinkedHashMap<>();
    while (chosen.size() < MAX_TESTS) {
      Optional<Reaching> best =
          tests.stream()
              .filter(it -> it.slots.intersects(left))
              .max(Comparator.comparingInt(it -> shared(it.slots, left)));
      if (best.isEmpty()) {
        break;
      }
      left.andNot(best.get().slots);
      chosen.put("row" + chosen.size(), best.get().calls);
    }

    // These programs show nothing, so they lack the getters that the views of their rows call.
    Set<String> called =
        chosen.values().stream().map(LibraryCalls::function).collect(Collectors.toSet());
    tests.stream()
        .filter(it -> it.slots.intersects(frontier) && called.add(it.calls.function()))
        .limit(MAX_TESTS - chosen.size())
        .forEach(it -> chosen.put("row" + chosen.size(), it.calls));
    return chosen;
  }

  private static int shared(BitSet one, BitSet other) {
    BitSet both = (BitSet) one.clone();
    both.and(other);
    return both.cardinality();
  }
}
