package org.farkas.report;

/** Something that a reader must know of a test's place in the test program. */
public sealed interface Remark {
  String reason();

  /** The test is among the data only. */
  record LeftOut(String reason, Kind kind) implements Remark {
    /** Why a test is not in the suite. */
    public enum Kind {
      /** No suite can hold it. */
      UNFIT,
      /** It should be in the suite, but Farkas has failed to write it so that it passes. */
      LOST,
      /** It tries to reach beyond its folder. */
      WITHHELD
    }

    public LeftOut(String reason) {
      this(reason, Kind.UNFIT);
    }

    public boolean lost() {
      return kind == Kind.LOST;
    }
  }

  /** Volatile objects change between the test's reads, so only the instrumented text can run it. */
  record Instrumented() implements Remark {
    @Override
    public String reason() {
      return "it needs volatile objects that change between reads; run it with 'farkas replay'";
    }
  }

  /** The test faults, but the suite holds it: its format has only inputs, and expects nothing. */
  record Faulting() implements Remark {
    @Override
    public String reason() {
      return "it faults after reaching its targets";
    }
  }

  /** The test is one of the project's own. */
  record Existing() implements Remark {
    @Override
    public String reason() {
      return "it is one of the project's own tests";
    }
  }

  /** The test stands in the suite of a whole library. */
  record OfLibrary() implements Remark {
    @Override
    public String reason() {
      return "it uses only the public interface";
    }
  }

  /** The test stands in the program, but its results are not compared. */
  record NotCompared(String reason) implements Remark {}
}
