package org.farkas.benchmarks.field.whole;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;

/** Chooses the files to mutate from the sources alone, so all versions of Farkas meet the same. */
@NullMarked
final class MutantSample {
  private static final int FILES = 3;

  private MutantSample() {}

  /** The killed mutants: of all, and of those in code that a suite executes. */
  record Kills(Share ofAll, Share ofCovered) {
    static final Kills NONE = new Kills(Share.NONE, Share.NONE);

    Kills plus(Kills other) {
      return new Kills(ofAll.plus(other.ofAll), ofCovered.plus(other.ofCovered));
    }
  }

  /** A file's chance grows with its number of branches. */
  static List<String> files(SortedMap<String, Long> branches) {
    List<String> lots = new ArrayList<>();
    branches.forEach((file, count) -> lots.addAll(Collections.nCopies(count.intValue(), file)));
    Collections.shuffle(lots, new Random(1));
    return lots.stream().distinct().limit(FILES).toList();
  }
}
