package field;

import org.jspecify.annotations.NullMarked;

/** A part of a whole, as counts. */
@NullMarked
record Share(long part, long whole) {
  static final Share NONE = new Share(0, 0);

  Share plus(Share other) {
    return new Share(part + other.part, whole + other.whole);
  }

  double ratio() {
    return (double) part / whole;
  }
}
