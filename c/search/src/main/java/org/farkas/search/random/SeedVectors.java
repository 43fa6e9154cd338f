package org.farkas.search.random;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.farkas.search.UnitTask;
import org.farkas.search.shrink.PlainValues;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppEntry;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.MainArguments;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.calls.SelectedCalls;

/**
 * Cheap candidates: a few regular ones (all zero, all one, extremes, full arrays of zeros), then
 * random ones that mix the program's own constants, their neighbours, boundary values, small
 * numbers and copies of other cells. The sequence depends only on the seed. Not thread-safe.
 */
public final class SeedVectors {
  private static final int MOST_ARGUMENTS = 6;

  /** After so many candidates, the objects of C++ get earlier calls. */
  private static final int WITHOUT_CALLS = 12;

  private static final int REGULAR = 4;
  private static final PointerTarget NUMBER = new PointerTarget.Number();

  /** How often a union holds a number where it may hold a pointer, too. */
  private static final int NUMBER_PERCENT = 40;

  /** In a structure of more cells, only the first 16 elements of each array vary. */
  private static final int MOST_DENSE_CELLS = 2_048;

  private static final Pattern LATE_ELEMENT =
      Pattern.compile("\\[(1[6-9]|[2-9]\\d|\\d{3,})]|\\{\\d{4,}}");

  private final InputLayout layout;
  private final SeedScalars scalars;
  private final SplittableRandom random;
  private final List<List<ScalarCell>> cells = new ArrayList<>();

  /** By path, the inputs that are addresses. */
  private final Map<String, Long> addresses;

  /** Where each of its pointers may lead in a candidate. */
  private final List<List<Targets>> targets = new ArrayList<>();

  /**
   * Where a pointer may lead.
   *
   * @param owns how many objects of its own it has: more than one where it has several types
   * @param numbers whether a number may stand in its place
   * @param starts where objects begin that parameters lead to: pointers that share memory mostly
   *     lead there
   */
  private record Targets(
      List<PointerTarget> possible, int owns, boolean numbers, List<PointerTarget> starts) {}

  private final Map<ScalarCell, ShapeOptions.Range> ranges = new IdentityHashMap<>();
  private final List<Aliases.Equal> equalPointers;
  private final TextSeeds texts;
  private final StreamSeeds streams;

  /** The fewest elements that an array of numbers has; 0 if there is none. */
  private final long room;

  private CursorSeeds cursors;

  private Optional<CppEntry> entry = Optional.empty();
  private int produced;

  /**
   * Whether the candidate at hand keeps to what callers mostly do: pointers lead to objects of
   * their own, and numbers beside the arrays would do as their lengths. With many arrays hardly any
   * other run comes to its end.
   */
  private boolean orderly;

  /**
   * @param texts makes the texts that the program may understand, from a source of randomness
   * @param streams adds the streams that functions without source give
   */
  public SeedVectors(
      InputLayout layout,
      ShapeOptions options,
      ProgramConstants constants,
      Function<SplittableRandom, TextSeeds> texts,
      Function<SplittableRandom, StreamSeeds> streams,
      long seed) {
    this.layout = layout;
    this.addresses = BaseAddresses.of(layout);
    this.random = new SplittableRandom(seed);
    this.scalars = new SeedScalars(constants, random);
    this.room =
        layout.objects().stream()
            .filter(SeedVectors::isArray)
            .mapToLong(SeedVectors::elements)
            .min()
            .orElse(0);
    this.cursors = new CursorSeeds(layout, List.of());
    this.equalPointers = Aliases.equal(layout, options);
    this.texts = texts.apply(new SplittableRandom(~seed));
    this.streams = streams.apply(new SplittableRandom(seed ^ Long.MIN_VALUE));
    for (InputObject object : layout.objects()) {
      boolean settable = !(object.origin() instanceof InputObject.InitialVariable);
      List<ScalarCell> own = settable ? ScalarCell.of(object) : List.of();
      own.forEach(cell -> options.rangeAt(cell.path()).ifPresent(range -> ranges.put(cell, range)));
      boolean large = own.size() > MOST_DENSE_CELLS && object.elementType() instanceof CType.Record;
      cells.add(large ? own.stream().filter(this::variesInLargeStructure).toList() : own);

      targets.add(object.slots().stream().map(slot -> targets(object, slot)).toList());
    }
  }

  private static boolean isLate(String path) {
    int end = path.length() - 1;
    int digits = end - 1 - Math.max(path.lastIndexOf('['), path.lastIndexOf('{'));
    boolean far = (path.endsWith("]") && digits > 2) || (path.endsWith("}") && digits > 3);
    return far || LATE_ELEMENT.matcher(path).find();
  }

  private boolean variesInLargeStructure(ScalarCell cell) {
    return ranges.containsKey(cell) || !isLate(cell.path());
  }

  /** Candidates for a unit whose inputs are as large as a guess says. */
  public static SeedVectors of(UnitTask task, ShapeGuess guess, long seed) {
    Set<String> functions = usersFunctions(task);
    ProgramConstants constants = ProgramConstants.of(task.module(), functions);
    InputLayout layout = task.layout(guess);
    SeedVectors seeds =
        new SeedVectors(
            layout,
            task.options(),
            constants,
            random -> TextSeeds.of(task.module(), functions, constants, random),
            random -> StreamSeeds.of(task, random),
            seed);
    seeds.cursors = new CursorSeeds(layout, guess.kin());
    seeds.entry = task.function().entry();
    return seeds;
  }

  /** Those of the unit's functions that are no models of library functions. */
  static Set<String> usersFunctions(UnitTask task) {
    Set<String> functions = new LinkedHashSet<>(task.source().otherFunctions());
    task.source().functions().stream()
        .filter(function -> function.defined() && !function.fromSystemHeader())
        .forEach(function -> functions.add(function.name()));
    functions.retainAll(task.functions());
    return functions;
  }

  /** How many objects a candidate has. */
  int objects() {
    return layout.objects().size();
  }

  /** Whether some inputs are made of texts that the program may understand. */
  boolean writesTexts() {
    return streams.givesInput()
        || texts.known() && layout.objects().stream().anyMatch(InputObject::terminated);
  }

  /** Whether a unit reads standard input or another stream. */
  public static boolean readsLines(UnitTask task) {
    return StreamSeeds.of(task, new SplittableRandom(0)).givesInput()
        || task.layout(ShapeGuess.FIRST).objects().stream().anyMatch(InputObject::holdsInput);
  }

  /** The string literals of a unit's own functions. */
  public static List<String> literals(UnitTask task) {
    return TextSeeds.literals(task.module(), usersFunctions(task));
  }

  /** A candidate did something new: what it gave to be read is worth varying. */
  void keep(InputVector fruitful) {
    for (int id = 0; id < fruitful.objectCount(); id++) {
      if (fruitful.object(id).holdsInput()) {
        texts.keep(new String(fruitful.characters(id), StandardCharsets.ISO_8859_1));
      }
    }
  }

  /** The next candidate. */
  public InputVector next() {
    int index = produced++;
    scalars.beginCandidate();
    orderly = room > 0 && index >= REGULAR && (index < 2 * REGULAR || index % 3 == 1);
    boolean smallOnly = random.nextInt(3) == 0 || orderly && index % 4 != 0;
    int nullPercent = index < 6 || orderly ? 0 : random.nextInt(4) == 0 ? 50 : 8;
    List<ObjectValue> values = new ArrayList<>();
    for (InputObject object : layout.objects()) {
      values.add(value(object, index, smallOnly, nullPercent));
    }
    cursors.arrange(values, random);
    for (Aliases.Equal equal : equalPointers) {
      Aliases.Place from = equal.leader();
      Aliases.Place to = equal.follower();
      PointerTarget target = from.slot().in(values.get(from.object()));
      values.set(to.object(), to.slot().set(values.get(to.object()), target));
    }
    InputVector vector = streams.with(InputVector.of(layout, values), this::contents);
    return MainArguments.of(layout)
        .map(arguments -> arguments.with(vector, index == 0 ? 1 : random.nextInt(MOST_ARGUMENTS)))
        .or(() -> entry.map(it -> withFewCalls(new SelectedCalls(it, vector), index)))
        .orElse(vector);
  }

  /** Few calls make short tests. */
  private InputVector withFewCalls(SelectedCalls given, int index) {
    SelectedCalls result = given;
    for (CppArgument.Step step : given.entry().earlierSteps()) {
      boolean calls = index >= WITHOUT_CALLS && random.nextBoolean();
      result =
          calls
              ? result.with(step, 1 + random.nextInt(step.choices().size()))
              : result.without(step);
    }
    return result.inputs();
  }

  /** What a stream holds that a function without source gives. */
  private String contents() {
    int choice = random.nextInt(100);
    if (choice < 75 && texts.known()) {
      return texts.next(true);
    }
    if (choice < 85) {
      return texts.octets();
    }
    StringBuilder characters = new StringBuilder();
    int length = random.nextInt((int) layout.openedCapacity() + 1);
    for (int i = 0; i < length; i++) {
      characters.append(random.nextInt(6) == 0 ? '\n' : (char) scalars.character());
    }
    return characters.toString();
  }

  private ObjectValue value(InputObject object, int index, boolean smallOnly, int nullPercent) {
    byte[] bytes = new byte[Math.toIntExact(object.sizeBytes())];
    boolean text = object.terminated();

    int most = (int) Math.min(object.count(), 1 << 16);
    boolean lines = object.holdsInput();
    boolean understood = text && texts.known() && random.nextInt(100) < (lines ? 70 : 40);
    String written = understood ? texts.next(lines) : "";
    int length =
        understood ? Math.min(most - 1, written.length()) : text ? random.nextInt(most) : 0;
    boolean uniform = orderly && isArray(object) && (index == REGULAR || random.nextBoolean());
    long bits = 0;
    for (ScalarCell cell : cells.get(object.id())) {
      if (text) {
        long position = cell.bitOffset() / cell.bitWidth();
        bits =
            position >= length
                ? 0
                : understood
                    ? SeedScalars.stored(cell, written.charAt((int) position))
                    : scalars.character(cell);
      } else if (orderly && mayBeLength(object)) {
        bits = index == REGULAR ? room : random.nextLong(room + 1);
      } else if (!uniform || cell.bitOffset() == 0 && index > REGULAR) {
        bits = scalars.scalar(cell, index, smallOnly);
      }
      bits = clampToRange(cell, bits);
      bits = addresses.isEmpty() ? bits : addresses.getOrDefault(cell.path(), bits);
      cell.put(bytes, bits & PlainValues.mask(cell.valueBits()));
    }
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>();
    for (int i = 0; i < object.slots().size(); i++) {
      PointerTarget target = choose(targets.get(object.id()).get(i), nullPercent);
      object.slots().get(i).put(target, bytes, pointers);
    }
    return new ObjectValue(bytes, pointers);
  }

  private static boolean isArray(InputObject object) {
    return elements(object) > 1;
  }

  /** How many numbers an object is an array of; 0 if it is something else. */
  private static long elements(InputObject object) {
    CType type = object.elementType();
    long count = object.count();
    for (; type instanceof CType.Array array; type = array.element()) {
      count *= array.count();
    }
    return !object.terminated() && (type instanceof CType.Int || type instanceof CType.Floating)
        ? count
        : 0;
  }

  private static boolean mayBeLength(InputObject object) {
    return object.count() == 1 && object.elementType() instanceof CType.Int;
  }

  private Targets targets(InputObject owner, PointerSlot slot) {
    List<PointerTarget> possible =
        slot.choices().stream()
            .filter(c -> !(c instanceof PointerTarget.Beyond) && !isEnd(c))
            .toList();
    return new Targets(
        possible,
        layout.own(owner, slot).size(),
        possible.contains(NUMBER),
        possible.stream().filter(this::startsWhereParametersLead).toList());
  }

  private boolean startsWhereParametersLead(PointerTarget target) {
    return target instanceof PointerTarget.Into into
        && into.offsetBytes() == 0
        && layout.objects().get(into.object()).origin() instanceof InputObject.Pointee pointee
        && layout.objects().get(pointee.owner()).origin() instanceof InputObject.Parameter;
  }

  private PointerTarget choose(Targets targets, int nullPercent) {
    List<PointerTarget> possible = targets.possible();
    if (possible.isEmpty()) {
      return new PointerTarget.Null();
    }
    if (targets.numbers() && random.nextInt(100) < NUMBER_PERCENT) {
      return NUMBER;
    }
    boolean nullable = possible.getFirst() instanceof PointerTarget.Null;
    if (possible.size() == 1 || nullable && random.nextInt(100) < nullPercent) {
      return possible.getFirst();
    }
    int first = nullable ? 1 : 0;
    if (targets.owns() > 1 && random.nextInt(4) != 0) {
      int one = first + random.nextInt(targets.owns());
      return possible.get(Math.min(one, possible.size() - 1));
    }
    // The pointer's own object comes first; sharing is tried now and then.
    boolean own =
        orderly || random.nextInt(4) != 0 || possible.get(first) instanceof PointerTarget.Function;
    if (own && !(possible.get(first) instanceof PointerTarget.Function)) {
      return possible.get(first);
    }
    return targets.starts().size() > 1 && random.nextBoolean()
        ? targets.starts().get(random.nextInt(targets.starts().size()))
        : possible.get(first + random.nextInt(possible.size() - first));
  }

  /** Whether nothing can be read there: only comparisons need such pointers. */
  private boolean isEnd(PointerTarget target) {
    return target instanceof PointerTarget.Into into
        && into.offsetBytes() >= layout.objects().get(into.object()).sizeBytes()
        && into.offsetBytes() > 0;
  }

  private long clampToRange(ScalarCell cell, long bits) {
    ShapeOptions.Range range = ranges.get(cell);
    return range == null ? bits : scalars.clamped(cell, bits, range);
  }
}
