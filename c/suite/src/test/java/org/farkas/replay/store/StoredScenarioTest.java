package org.farkas.replay.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.model.RunEnd;
import org.farkas.source.CallCounts;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.entries.Preparations;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.SeedFit.Misfit;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.Stop;
import org.farkas.testcase.calls.Repetitions;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios survive being stored, and give inputs again, also for a changed source. */
@InTier(Tier.GATE)
class StoredScenarioTest {
  private static final String SHAPES =
      """
      #include <stdio.h>
      enum mode { OFF, ECO = -4 };
      struct base { int kind; };
      struct named { struct base base; const char *name; };
      struct packet { short length; long data[]; };
      struct node {
        struct node *next; enum mode mode; int flag : 3; _Bool on; float gain; long double wide;
        union { long number; char *text; int *place; } word;
        struct { double limits[2]; };
        int (*visit)(struct node *);
      };
      struct node head;
      int f(struct node *n, struct base *b, struct packet *p, void *raw, FILE *in, int (*rows)[2]) {
        static int calls;
        return ++calls + head.flag + *((struct named *)b)->name + *(short *)raw + getchar();
      }
      """;

  private static final String STACK =
      """
      struct stack { int top; int items[4]; };
      void init(struct stack *s, int fill) { s->top = 0; s->items[0] = fill; }
      void push(struct stack *s, int item, const char *tag) { s->items[s->top++ & 3] = item; }
      void clear(struct stack *s) { s->top = 0; }
      int pop(struct stack *s, int fallback) { return s->top ? s->items[--s->top] : fallback; }
      """;

  private static final String OVEN =
      """
      enum mode { OFF, ECO, FULL };
      struct oven { int heat; enum mode mode; struct oven *next; };
      int f(struct oven *oven, int low, int high) { return oven->heat > low && oven->heat < high; }
      """;

  private static final PreparedEntry PREPARED =
      new PreparedEntry(
          "pop", "", "", List.of(), List.of("init"), List.of("push", "clear", "pop"), 3, false);

  @TempDir Path folder;

  private SourceModel load(String name, String text, EntryRequest entries) throws IOException {
    Path own = Files.createTempDirectory(folder, "unit");
    return ClangFrontEnd.load(
            Files.writeString(own.resolve(name), text),
            List.of(),
            List.of("-w"),
            MarkRequest.NONE,
            entries,
            own)
        .source();
  }

  private SourceModel load(String text) throws IOException {
    return load("unit.c", text, EntryRequest.DIRECT);
  }

  private static InputLayout layout(SourceModel source, String entry, String... variables) {
    return LayoutBuilder.build(
        source,
        source.function(entry).orElseThrow(),
        Set.of(variables),
        ShapeOptions.DEFAULT,
        ShapeGuess.FIRST);
  }

  /** Small numbers where they choose calls, and any bits elsewhere. */
  private static InputVector random(InputLayout layout, Random random) {
    List<ObjectValue> values = new ArrayList<>();
    for (InputObject object : layout.objects()) {
      byte[] bytes = new byte[(int) object.sizeBytes()];
      SortedMap<Long, PointerTarget> pointers = new TreeMap<>();
      boolean control = object.name().startsWith("__") || Repetitions.holdsTimes(object);
      for (ScalarCell cell : ScalarCell.of(object)) {
        long bits =
            control || random.nextBoolean()
                ? random.nextInt(3)
                : random.nextLong() >> random.nextInt(64);
        cell.put(bytes, cell.valueBits() == 1 ? bits & 1 : bits);
      }
      for (PointerSlot slot : object.slots()) {
        PointerTarget target = slot.choices().get(random.nextInt(slot.choices().size()));
        slot.put(
            target instanceof PointerTarget.Beyond ? new PointerTarget.Null() : target,
            bytes,
            pointers);
      }
      values.add(new ObjectValue(bytes, pointers));
    }
    return new InputVector(layout, List.of(), values, List.of(), List.of(2), Stop.inStubCall(3));
  }

  private static String text(InputVector inputs, Optional<Scenario> scenario) {
    StoredTest test = new StoredTest("t", inputs, RunEnd.RETURNED, Optional.empty(), scenario);
    return SuiteStore.text(
        new StoredSuite("f", Path.of("unit.c"), "", List.of(), new TreeMap<>(), List.of(test)));
  }

  private static StoredTest stored(InputVector inputs, Optional<Scenario> scenario) {
    return SuiteStore.parse(text(inputs, scenario), "suite").tests().getFirst();
  }

  private static void assertRoundTrips(SourceModel source, InputLayout layout) throws Misfit {
    Random random = new Random(1);
    for (int i = 0; i < 60; i++) {
      InputVector inputs = random(layout, random);
      Optional<Scenario> scenario = Scenario.of(inputs, source);
      StoredTest test = stored(inputs, scenario);
      assertThat(test.scenario()).isPresent().isEqualTo(scenario);
      InputVector again = test.scenario().orElseThrow().inputs(layout, source);
      assertThat(Scenario.of(again, source)).isEqualTo(scenario);
      assertThat(again.failingAllocations()).containsExactly(2);
      assertThat(again.stop()).isEqualTo(Stop.inStubCall(3));
      assertThat(test.fitted(source).inputs().orElseThrow().values()).isEqualTo(inputs.values());
    }
  }

  private static ObjectValue valueOf(InputVector inputs, String name) {
    return inputs.layout().objects().stream()
        .filter(each -> each.name().equals(name))
        .map(each -> inputs.values().get(each.id()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void directSequentialAndRepeatedCallsComeBack() throws Exception {
    SourceModel source =
        load("unit.c", SHAPES, EntryRequest.DIRECT.with(new CallCounts(1, Map.of("f", 100))));
    assertRoundTrips(source, layout(source, "f", "head", InputObject.StandardInput.STATE));
    assertRoundTrips(source, layout(source, CallSequence.nameOf("f", 2), "head"));
    assertRoundTrips(source, layout(source, RepeatedCalls.nameOf("f"), RepeatedCalls.TIMES));
  }

  @Test
  void preparedCallsComeBackAndFollowReorderedParameters() throws Exception {
    EntryRequest entries = EntryRequest.DIRECT.with(Preparations.of(List.of(PREPARED)));
    SourceModel source = load("unit.c", STACK, entries);
    SourceModel changed =
        load(
            "unit.c",
            STACK.replace("int item, const char *tag", "const char *tag, int item"),
            entries);
    InputLayout layout = layout(source, PREPARED.name());
    assertRoundTrips(source, layout);
    Random random = new Random(2);
    for (int i = 0; i < 20; i++) {
      InputVector inputs = random(layout, random);
      InputVector fitted =
          stored(inputs, Scenario.of(inputs, source)).fitted(changed).inputs().orElseThrow();
      assertThat(Scenario.of(fitted, changed)).isEqualTo(Scenario.of(inputs, source));
      assertThat(fitted.layout().objects()).anyMatch(InputObject::isBlank);
    }
  }

  @Test
  void aScenarioOfCppIsReadAsItWasWrittenAndItsTestRunsFromItsBytes() throws IOException {
    SourceModel source =
        load(
            "unit.cpp",
            """
            class Tank {
              int level;
             public:
              explicit Tank(int start) : level(start) {}
              void fill(int litres) { level += litres; }
              bool above(const Tank *other, int (*read)()) const { return level > read(); }
            };
            """,
            EntryRequest.DIRECT);
    FunctionInfo above =
        source.functions().stream()
            .filter(each -> each.qualifiedName().equals("Tank::above"))
            .findFirst()
            .orElseThrow();
    Random random = new Random(3);
    for (int i = 0; i < 20; i++) {
      InputVector inputs = random(layout(source, above.name()), random);
      Optional<Scenario> scenario = Scenario.of(inputs, source);
      StoredTest test = stored(inputs, scenario);
      assertThat(test.scenario()).isPresent().isEqualTo(scenario);
      assertThat(test.fitted(source).inputs().orElseThrow().values()).isEqualTo(inputs.values());
    }
  }

  @Test
  void aScenarioOfCppNamesTheParametersThatItsValuesReachNow() throws IOException {
    String box = "int area(int width, int height) { return width * height; }";
    SourceModel source = load("unit.cpp", box, EntryRequest.DIRECT);
    SourceModel changed =
        load(
            "unit.cpp",
            box.replace("int width, int height", "int height, int width"),
            EntryRequest.DIRECT);
    InputVector inputs =
        random(layout(source, "area"), new Random(1))
            .withValue(0, ObjectValue.zero(4).withBits(0, 32, 3));

    InputVector fitted =
        stored(inputs, Scenario.of(inputs, source)).fitted(changed).inputs().orElseThrow();

    assertThat(Scenario.of(fitted, changed).orElseThrow().operations().getLast().arguments())
        .containsEntry("height", new ScenarioValue.Scalar("3"));
  }

  @Test
  void aTestWithACallbackKeepsItsIdIfAStructureGainsAMember() throws IOException {
    String text =
        "struct s { int n; int (*read)(struct s *); }; int f(struct s *p) { return p->read(p); }";
    SourceModel source = load(text);
    SourceModel changed = load(text.replace("int n;", "long more[2]; int n;"));
    Random random = new Random(4);
    List<Scenario> all = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      InputVector inputs = random(layout(source, "f"), random);
      all.add(Scenario.of(inputs, source).orElseThrow());
      InputVector fitted =
          stored(inputs, Optional.of(all.getLast())).fitted(changed).inputs().orElseThrow();
      assertThat(Scenario.of(fitted, changed).orElseThrow().id()).isEqualTo(all.getLast().id());
    }
    assertThat(all.toString()).contains("Callback");
  }

  @Test
  void aNaNKeepsItsPayload() throws Exception {
    SourceModel source = load("int f(double x) { return x != x; }");
    InputVector inputs =
        random(layout(source, "f"), new Random(1))
            .withValue(0, ObjectValue.zero(8).withBits(0, 64, 0xfff0_0000_0000_0123L));
    Scenario scenario = stored(inputs, Scenario.of(inputs, source)).scenario().orElseThrow();
    assertThat(scenario.inputs(inputs.layout(), source).values()).isEqualTo(inputs.values());
  }

  /** An oven with the heat 70 in the mode ECO that points to itself, between 5 and 90. */
  private static InputVector oven(SourceModel source) {
    InputLayout layout = layout(source, "f");
    PointerTarget oven = new PointerTarget.Into(3, 0);
    InputVector inputs = random(layout, new Random(1));
    return inputs
        .withValue(0, ObjectValue.zero(8).withPointer(0, oven))
        .withValue(1, ObjectValue.zero(4).withBits(0, 32, 5))
        .withValue(2, ObjectValue.zero(4).withBits(0, 32, 90))
        .withValue(
            3,
            ObjectValue.zero(layout.objects().get(3).sizeBytes())
                .withBits(0, 32, 70)
                .withBits(32, 32, 1)
                .withPointer(8, oven));
  }

  private SeedFit.Fitted ovenIn(String changed) throws IOException {
    SourceModel source = load(OVEN);
    return stored(oven(source), Scenario.of(oven(source), source)).fitted(load(changed));
  }

  @Test
  void aTestSurvivesAReorderedParameterAndANewMember() throws IOException {
    SeedFit.Fitted fitted =
        ovenIn(
            OVEN.replace(
                    "struct oven *oven, int low, int high", "int high, struct oven *oven, int low")
                .replace("{ int heat;", "{ char *label; int heat;")
                .replace("OFF, ECO", "OFF, WARM, ECO"));

    InputVector inputs = fitted.inputs().orElseThrow();
    ObjectValue oven = valueOf(inputs, "*oven");
    assertThat(fitted.byName()).isTrue();
    assertThat(inputs.values().getFirst().bits(0, 32)).isEqualTo(90);
    assertThat(inputs.values().get(2).bits(0, 32)).isEqualTo(5);
    assertThat(List.of(oven.bits(64, 32), oven.bits(96, 32))).containsExactly(70L, 2L);
    assertThat(oven.pointers())
        .containsEntry(0L, new PointerTarget.Null())
        .containsEntry(16L, inputs.values().get(1).pointers().get(0L));
  }

  @Test
  void parametersOfOneTypeFollowTheirNamesUnlessTheyAreRenamed() throws IOException {
    InputVector swapped =
        ovenIn(OVEN.replace("int low, int high", "int high, int low")).inputs().orElseThrow();
    InputVector renamed = ovenIn(OVEN.replace("low", "least")).inputs().orElseThrow();

    assertThat(swapped.values().get(1).bits(0, 32)).isEqualTo(90);
    assertThat(renamed.values().get(1).bits(0, 32)).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({
    "int heat;, _Bool heat;",
    "int heat;, char *heat;",
    "heat, warmth",
    "int high, int high[2]"
  })
  void aValueWithoutAPlaceIsNotGuessed(String before, String after) throws IOException {
    assertThat(ovenIn(OVEN.replace(before, after)).inputs()).isEmpty();
  }

  @Test
  void aTestWithoutAScenarioFitsOnlyByItsBytes() throws IOException {
    SourceModel source = load(OVEN);
    StoredTest test = stored(oven(source), Optional.empty());

    assertThat(test.fitted(source).inputs()).isPresent();
    assertThat(test.fitted(load(OVEN.replace("{ int heat;", "{ long id; int heat;"))).reason())
        .isEqualTo("'oven' has another type now");
  }

  @Test
  void aDamagedScenarioIsNamedAsSuch() throws IOException {
    SourceModel source = load(OVEN);
    String text = text(oven(source), Scenario.of(oven(source), source));

    assertThatThrownBy(() -> SuiteStore.parse(text.replace("\"call\"", "\"cell\""), "suite"))
        .hasMessageContaining("the member 'call' is missing");
  }
}
