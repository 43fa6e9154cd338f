package org.farkas.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.plan.RecordedObjects.Role;
import org.farkas.plan.RecordedObjects.Root;
import org.farkas.source.CppEntry;
import org.farkas.source.CppEntry.DataMember;
import org.farkas.source.CppEntry.Observer;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.junit.jupiter.api.Test;

/** The unit writes the members speed and hours of a pump by name, but not its label or its log. */
class ObjectPartsTest {
  private static final Name PUMP = new Name("pump");
  private static final CppCheck SPEED = equal(PUMP.call("speed"), "3");
  private static final CppCheck HOURS = equal(new Member(PUMP, "?hours"), "0");
  private static final CppCheck LABEL = equal(new Member(PUMP, "label"), "0");
  private static final CppCheck LOG_SIZE = equal(new Member(PUMP, "log").call("size"), "1u");
  private static final CppCheck LOG_ENTRY = equal(new Index(new Member(PUMP, "log"), "0"), "7");
  private static final List<CppCheck> ALL = List.of(SPEED, HOURS, LABEL, LOG_SIZE, LOG_ENTRY);

  private final ObjectParts rules =
      new ObjectParts(
          new CppEntry.Effects(
              false,
              "",
              false,
              Set.of("speed", "hours"),
              Set.of(),
              new CppEntry.Observers(
                  Map.of(
                      "Pump",
                      List.of(
                          new Observer("speed()", true, Set.of("speed")),
                          new Observer("label", true, Set.of("label")),
                          new Observer("log", true, Set.of("log")))),
                  Map.of("Pump", List.of(new DataMember("Pump", "hours", "int", true))),
                  Map.of(),
                  List.of(),
                  Set.of(),
                  Set.of(),
                  Set.of())),
          false);

  private static CppCheck equal(Expression value, String expected) {
    return new CppCheck(value, CppCheck.Kind.EQ, expected);
  }

  private static Set<String> topics(List<CppCheck> checks) {
    return checks.stream().map(CppCheck::topic).collect(Collectors.toSet());
  }

  private static RecordedObjects pump(Role role, List<CppCheck> parts, CppCheck... changed) {
    return new RecordedObjects(
        List.of(new Root("pump", role, parts, topics(parts), topics(List.of(changed)))), false);
  }

  @Test
  void onlyAnEarlyTestComparesAnUnchangedPrivateMember() {
    assertThat(rules.chosen(pump(Role.PASSED, ALL), Set.of(), true)).containsExactly(SPEED, HOURS);
    assertThat(rules.chosen(pump(Role.PASSED, ALL), Set.of(), false)).containsExactly(SPEED);
  }

  @Test
  void theObjectOfAConstMethodIsComparedOnlyWhereItChanges() {
    assertThat(rules.chosen(pump(Role.READ, ALL, LABEL), Set.of(), true)).containsExactly(LABEL);
    assertThat(ObjectParts.lastResort(pump(Role.READ, ALL))).isNotEmpty();
  }

  @Test
  void aChangedElementComesWithTheSizeThatGuardsIt() {
    assertThat(rules.chosen(pump(Role.OTHER, ALL, LOG_ENTRY), Set.of(), true))
        .containsExactly(LOG_SIZE, LOG_ENTRY);
  }

  @Test
  void whatAnotherTestChangesIsCompared() {
    assertThat(rules.chosen(pump(Role.OTHER, ALL), Set.of(LABEL.topic()), true))
        .containsExactly(LABEL);
  }

  @Test
  void aConstructorIsNotCheckedForWhatAStubHasBuilt() {
    RecordedObjects built = pump(Role.BUILT, ALL);
    assertThat(rules.chosen(built, Set.of(), true)).isEqualTo(ALL);
    assertThat(rules.chosen(new RecordedObjects(built.roots(), true), Set.of(), true))
        .containsExactly(SPEED, HOURS, LOG_SIZE, LOG_ENTRY);
    assertThat(
            rules.chosen(
                new RecordedObjects(pump(Role.BUILT, List.of(LOG_SIZE)).roots(), true),
                Set.of(),
                true))
        .isEmpty();
  }

  @Test
  void aPrivateMemberThatAGetterShowsIsComparedOnce() {
    CppCheck member = equal(new Member(PUMP, "?speed"), "3");
    assertThat(rules.chosen(pump(Role.BUILT, List.of(SPEED, member)), Set.of(), true))
        .containsExactly(SPEED);
  }

  @Test
  void theLastResortIsAFewPartsOfTheUnitsOwnObject() {
    assertThat(ObjectParts.lastResort(pump(Role.PASSED, ALL))).containsExactly(SPEED, HOURS, LABEL);
    assertThat(ObjectParts.lastResort(pump(Role.OTHER, ALL))).isEmpty();
  }
}
