package org.farkas.benchmarks.field.existing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.MeasuredFile;
import org.farkas.benchmarks.field.NativeResults;
import org.farkas.benchmarks.field.Share;
import org.farkas.benchmarks.field.SourceText;
import org.farkas.benchmarks.field.existing.LlvmPlaces.Origin;
import org.jspecify.annotations.NullMarked;

/** Compares Farkas's measurement of the project's tests with that of llvm-cov, place by place. */
@NullMarked
final class Comparison {
  /**
   * Whether each outcome at a place is covered according to each tool.
   *
   * @param cause applies if they differ
   */
  record Row(String where, boolean mcdc, List<Boolean> farkas, List<Boolean> llvm, Cause cause) {
    /** Returns how many outcomes only one tool has, or only one tool covers. */
    int differing() {
      return Comparison.differing(farkas, llvm);
    }

    int equal() {
      return Math.max(farkas.size(), llvm.size()) - differing();
    }
  }

  final List<Row> rows = new ArrayList<>();

  /** Adds a file, which is named from the project's root. */
  void add(Path name, MeasuredFile file, NativeResults results, LlvmRun run) throws IOException {
    LlvmPlaces llvm = new LlvmPlaces(file.source(), run.functionsOf(name));
    Outcomes farkas = FarkasPlaces.of(results, file, llvm::counterpart);
    Evidence evidence = new Evidence(file, llvm, run.refusedLines(name));
    Set<Place> places = new TreeSet<>(farkas.places());
    Stream.of(Origin.values()).forEach(each -> places.addAll(llvm.madeBy(each).places()));
    for (Place place : places) {
      String where = where(name, file.source(), place);
      boolean mcdc = place.kind() == Place.Kind.DECISION;
      List<Boolean> ours = farkas.at(place);
      List<Boolean> theirs = llvm.madeBy(Origin.PROJECT).at(place);
      List<Boolean> system = llvm.madeBy(Origin.SYSTEM_MACRO).at(place);
      if (ours.size() > theirs.size()) {
        // The project's own statement may test the value of a system macro.
        theirs = Stream.concat(theirs.stream(), system.stream()).toList();
        system = List.of();
      }
      if (llvm.isPooled(place)) {
        // The tools order and negate the conditions of a macro differently.
        ours = ours.stream().sorted().toList().reversed();
        theirs = theirs.stream().sorted().toList().reversed();
      }
      rows.add(new Row(where, mcdc, ours, theirs, evidence.cause(place, ours, theirs)));
      rows.add(new Row(where, mcdc, List.of(), system, Cause.SYSTEM_MACRO));
      List<Boolean> others = llvm.madeBy(Origin.OTHER_LABEL).at(place);
      rows.add(new Row(where, mcdc, List.of(), others, Cause.LABEL_NOT_TAKEN));
    }
  }

  /**
   * What can explain a difference.
   *
   * @param refusedLines where clang says that it keeps no MC/DC record
   */
  private record Evidence(MeasuredFile file, LlvmPlaces llvm, List<Integer> refusedLines) {
    Cause cause(Place place, List<Boolean> ours, List<Boolean> theirs) {
      boolean mcdc = place.kind() == Place.Kind.DECISION;
      int moreOutcomes = ours.size() - theirs.size();
      long moreCovered = share(ours).part() - share(theirs).part();
      if (ours.isEmpty() && file.source().text().startsWith(":", place.offset())) {
        return Cause.RANGE_FOR;
      }
      if (moreOutcomes < 0) {
        return ours.isEmpty() && !file.isCode(place.offset())
            ? Cause.ONLY_IN_TESTS
            : Cause.ONLY_LLVM_HAS;
      }
      if (moreCovered < 0) {
        return Cause.ONLY_LLVM_COVERS;
      }
      if (moreOutcomes == 0) {
        boolean joined =
            mcdc && llvm.repeated.contains(place) && moreCovered == differing(ours, theirs);
        return joined ? Cause.SEVERAL_INSTANCES : Cause.ONLY_FARKAS_COVERS;
      }
      if (!llvm.isCompiled(place)) {
        return ours.contains(true) ? Cause.ONLY_FARKAS_COVERS : Cause.NOT_IN_TESTS;
      }
      if (mcdc && refusedLines.contains(file.source().line(place.offset()))) {
        return Cause.NESTED;
      }
      return place.kind() == Place.Kind.CONDITION && 2 * moreCovered <= moreOutcomes
          ? Cause.FOLDED
          : Cause.ONLY_FARKAS_HAS;
    }
  }

  private static int differing(List<Boolean> one, List<Boolean> other) {
    int common = Math.min(one.size(), other.size());
    return Math.abs(one.size() - other.size())
        + (int) IntStream.range(0, common).filter(i -> !one.get(i).equals(other.get(i))).count();
  }

  private static String where(Path name, SourceText source, Place place) {
    int offset = place.offset();
    String text = source.text().substring(offset, Math.min(source.text().length(), offset + 60));
    return "%s:%d:%d: `%s`"
        .formatted(
            name, source.line(offset), source.column(offset), text.lines().findFirst().orElse(""));
  }

  /** Returns a line for each place that differs. */
  List<String> lines() {
    return rows.stream()
        .filter(row -> row.differing() > 0 && row.cause != Cause.LABEL_NOT_TAKEN)
        .map(
            row ->
                "%s: %s: %s: Farkas [%s], llvm-cov [%s]"
                    .formatted(
                        row.where,
                        row.mcdc ? "MC/DC" : "branches",
                        row.cause.title,
                        digits(row.farkas),
                        digits(row.llvm)))
        .toList();
  }

  private static String digits(List<Boolean> outcomes) {
    return outcomes.stream().map(each -> each ? "1" : "0").collect(Collectors.joining());
  }

  static Share share(List<Boolean> outcomes) {
    return new Share(outcomes.stream().filter(each -> each).count(), outcomes.size());
  }
}
