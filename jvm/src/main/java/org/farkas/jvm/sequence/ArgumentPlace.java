package org.farkas.jvm.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * An argument in a test.
 *
 * @param step the index of its step
 */
@NullMarked
public record ArgumentPlace(int step, int position) {
  public static List<ArgumentPlace> all(Sequence test) {
    List<ArgumentPlace> places = new ArrayList<>();
    for (int i = 0; i < test.size(); i++) {
      for (int position = 0; position < test.steps().get(i).arguments().size(); position++) {
        places.add(new ArgumentPlace(i, position));
      }
    }
    return places;
  }

  /** The literals that may vary: neither null, nor the text that stands for a value of the JDK. */
  public static List<ArgumentPlace> ofLiterals(Sequence test) {
    return all(test).stream().filter(place -> place.varies(test.steps().get(place.step))).toList();
  }

  private boolean varies(Step call) {
    return call.arguments().get(position) instanceof Value.Literal(Object value)
        && value != null
        && JdkTypes.texts(call.operation().owner()).isEmpty();
  }

  /** The literal that stands here, which must not be null. */
  public Object literal(Sequence test) {
    return Objects.requireNonNull(
        ((Value.Literal) test.steps().get(step).arguments().get(position)).value());
  }

  /** The test with this literal here. */
  public Sequence with(Sequence test, Object literal) {
    return test.with(step, test.steps().get(step).with(position, new Value.Literal(literal)));
  }
}
