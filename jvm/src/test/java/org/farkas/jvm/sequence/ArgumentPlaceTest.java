package org.farkas.jvm.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ArgumentPlaceTest {
  @Test
  void onlyLiteralsWithValuesVary() throws NoSuchMethodException {
    Operation call =
        Operation.of(Objects.class.getMethod("equals", Object.class, Object.class), Objects.class);
    JavaType any = JavaType.of(Object.class);
    List<Value> values = List.of(Value.NULL, new Value.Literal(7));
    Sequence test = new Sequence(List.of(new Step(1, call, any, List.of(any, any), values)));
    ArgumentPlace second = new ArgumentPlace(0, 1);

    assertThat(ArgumentPlace.all(test)).containsExactly(new ArgumentPlace(0, 0), second);
    assertThat(ArgumentPlace.ofLiterals(test)).containsExactly(second);
    assertThat(second.literal(second.with(test, 8))).isEqualTo(8);
  }
}
