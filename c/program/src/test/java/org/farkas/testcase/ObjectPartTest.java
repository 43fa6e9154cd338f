package org.farkas.testcase;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.source.CType;
import org.junit.jupiter.api.Test;

class ObjectPartTest {
  private static final CType POINTER = new CType.Pointer(CType.Int.INT, false, 8);

  /** The second of two {@code struct { int n; int *all[2]; union { int *p; } u; }}. */
  private static ObjectPart second() {
    CType.Record union = new CType.Record("", true);
    union.complete(8, 8, List.of(new CType.Field("p", POINTER, 0, -1)));
    CType.Record record = new CType.Record("struct s", false);
    record.complete(
        32,
        8,
        List.of(
            new CType.Field("n", CType.Int.INT, 0, -1),
            new CType.Field("all", new CType.Array(POINTER, 2), 64, -1),
            new CType.Field("u", union, 192, -1)));
    return ObjectPart.element("*s", new InputObject.Contents(record, 2), 1);
  }

  @Test
  void listsPointersAndWholeUnionsWithTheirPlaces() {
    assertThat(second().pointers(UsedMembers.ALL, 9))
        .extracting(part -> part.path() + " at " + part.offset())
        .containsExactly("s[1].all[0] at 40", "s[1].all[1] at 48", "s[1].u at 56");
  }

  @Test
  void marksTheMembersThatTheUnitNeverNames() {
    assertThat(second().pointers(new UsedMembers(Optional.of(Set.of("u"))), 9))
        .extracting(ObjectPart::used)
        .containsExactly(false, false, true);
  }

  @Test
  void stopsAtTheLimit() {
    assertThat(second().pointers(UsedMembers.ALL, 1)).hasSize(1);
  }
}
