package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.engine.LossCause;
import org.farkas.report.LibraryFunnel;
import org.farkas.rows.Row;
import org.farkas.rows.Step;
import org.jspecify.annotations.NullMarked;

/** Says which public functions a search could not call, and what keeps tests from which targets. */
@NullMarked
final class LibraryLosses {
  /** The report has so many causes. */
  private static final int MAX_LOSSES = 12;

  static final String NO_OBJECT = "no-object";
  private static final String UNSUPPORTED = "unsupported";

  private final OpenLibrary library;
  private final LibrarySeeds seeds;
  private final LibrarySearch.Result found;
  private final BitSet covered;
  private final Map<LibraryObject.Marked, Integer> openTargets = new HashMap<>();

  /** Takes the slots that the suite covers. */
  LibraryLosses(LibrarySeeds seeds, LibrarySearch.Result found, BitSet covered) {
    this.library = seeds.library();
    this.seeds = seeds;
    this.found = found;
    this.covered = covered;
  }

  /** The outcome of each public function, and the losses. The suite has only these rows. */
  LibraryFunnel funnel(Collection<Row> rows) {
    return new LibraryFunnel(functions(rows), losses());
  }

  private List<LibraryFunnel.Function> functions(Collection<Row> rows) {
    Function<Integer, String> name = it -> library.api().operations().get(it).name();
    Set<String> called =
        rows.stream()
            .flatMap(it -> it.steps().stream())
            .map(Step::operation)
            .map(name)
            .collect(Collectors.toSet());
    Set<String> succeeded =
        rows.stream()
            .flatMap(it -> it.successes().stream())
            .map(name)
            .flatMap(
                it ->
                    Stream.concat(
                        Stream.of(it), library.api().macros().getOrDefault(it, Set.of()).stream()))
            .collect(Collectors.toSet());
    return Stream.concat(library.functions(), library.uncallable().keySet().stream())
        .distinct()
        .sorted()
        .map(
            it ->
                succeeded.contains(it)
                    ? new LibraryFunnel.Function(it, LibraryFunnel.Function.SUCCEEDED, "")
                    : failure(it, called.contains(it)))
        .toList();
  }

  private LibraryFunnel.Function failure(String name, boolean isCalled) {
    if (library.api().operation(name).isEmpty()) {
      return new LibraryFunnel.Function(name, UNSUPPORTED, whyUncallable(name));
    }
    Optional<String> type = unmadeTypeOf(name);
    if (type.isPresent()) {
      return new LibraryFunnel.Function(name, NO_OBJECT, unbuilt(type.get()));
    }
    Optional<LibrarySearch.Loss> loss =
        found.losses().stream()
            .filter(it -> it.functions().contains(name))
            .filter(it -> !isCalled || it.cause() != LossCause.MISUSE)
            .findFirst();
    return loss.map(it -> new LibraryFunnel.Function(name, it.cause().word(), detail(it)))
        .orElseGet(
            () ->
                isCalled
                    ? new LibraryFunnel.Function(
                        name, "only-errors", "each call returns NULL or a negative number")
                    : new LibraryFunnel.Function(name, "no-test", "no test with a check needs it"));
  }

  private String whyUncallable(String function) {
    return library.uncallable().getOrDefault(function, "its inputs are restricted");
  }

  private static String unbuilt(String type) {
    return "no test could build a '%s'".formatted(type);
  }

  private Optional<String> unmadeTypeOf(String function) {
    LibraryApi api = library.api();
    return api.operation(function).stream()
        .flatMap(it -> it.parameters().stream())
        .filter(it -> it.role() == ApiParameter.Role.OBJECT)
        .map(it -> api.types().get(it.type()))
        .filter(found.unmade()::contains)
        .map(it -> api.declare(it.type(), ""))
        .findFirst();
  }

  /** The functions that lack an object, by its type. */
  private Map<String, Set<String>> withoutObjects() {
    return library
        .functions()
        .filter(it -> unmadeTypeOf(it).isPresent())
        .collect(
            Collectors.groupingBy(
                it -> unmadeTypeOf(it).orElseThrow(), TreeMap::new, Collectors.toSet()));
  }

  /** Of the types that no test can build, the one that blocks the most targets; may be empty. */
  String blockingType() {
    return withoutObjects().entrySet().stream()
        .map(it -> Map.entry(it.getKey(), targetsIn(seeds.slotsOf(it.getValue()::contains))))
        .filter(it -> it.getValue() > 0)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse("");
  }

  List<LibraryFunnel.Loss> losses() {
    List<LibraryFunnel.Loss> all = new ArrayList<>();
    found.losses().stream()
        .sorted(
            Comparator.<LibrarySearch.Loss>comparingInt(it -> -it.slots().cardinality())
                .thenComparingLong(it -> -it.runs()))
        .limit(MAX_LOSSES)
        .forEach(
            it ->
                all.add(
                    new LibraryFunnel.Loss(
                        it.cause().word(),
                        detail(it),
                        it.runs(),
                        // No test should cover what only a misuse reaches.
                        it.cause() == LossCause.MISUSE ? 0 : targetsIn(it.slots()),
                        it.example().map(library::inOneLine).orElse(""),
                        advice(it))));
    withoutObjects()
        .forEach(
            (type, functions) ->
                all.add(
                    new LibraryFunnel.Loss(
                        NO_OBJECT,
                        unbuilt(type),
                        0,
                        targetsIn(seeds.slotsOf(functions::contains)),
                        "",
                        "name a function that builds one under fixtures:")));
    library
        .uncallable()
        .forEach(
            (name, why) ->
                all.add(
                    new LibraryFunnel.Loss(
                        UNSUPPORTED,
                        "no test can call %s, because %s".formatted(name, why),
                        0,
                        targetsIn(seeds.slotsOf(name::equals)),
                        "",
                        "")));
    return all.stream()
        .filter(it -> it.targets() > 0 || it.runs() > 0)
        .sorted(Comparator.comparingInt(it -> -it.targets()))
        .limit(MAX_LOSSES)
        .toList();
  }

  /** How many more targets the suite would cover with some slots. */
  private int targetsIn(BitSet slots) {
    BitSet both = (BitSet) covered.clone();
    both.or(slots);
    return library
        .marks()
        .filter(it -> !it.own(both).equals(it.own(covered)))
        .mapToInt(
            it ->
                openTargets.computeIfAbsent(it, _ -> library.openTargets(it, covered))
                    - library.openTargets(it, both))
        .sum();
  }

  private String place(LibrarySearch.Loss loss) {
    return loss.where()
        .map(library.context.layout()::portable)
        .map(it -> " at %s:%d".formatted(it.file(), it.line()))
        .orElse("");
  }

  private String detail(LibrarySearch.Loss loss) {
    return switch (loss.cause()) {
      case LIMIT -> "the calls need more files, objects or checks than one test may have";
      case FAULT -> "the library has undefined behaviour" + place(loss);
      case PASSED_FAULT -> loss.passed().orElseThrow().fault().kind().label() + place(loss);
      case MISUSE -> "the calls break a rule of the interface";
      case ASSERTION -> "the library aborts" + place(loss);
      case CRASH -> "the library crashes, or accesses a fixed address";
      case TOO_LONG -> "the calls take too long";
      case MEMORY -> "the calls need too much memory";
      case EXIT -> "the library ends the process";
      case LEAK -> "no public function frees the memory that the calls allocate";
      case UNSTABLE -> "the results depend on addresses, or on memory that is not initialised";
      case SYSTEM_CALL -> "the library " + loss.detail();
      case OUTSIDE_PATH -> "the library uses a path outside its folder, such as " + loss.detail();
      case NO_FOLDER -> "the library needs real files, and its tests get none here";
      case STANDARD_STREAM -> "the library reads or changes a standard stream";
      case MISSING_FUNCTION ->
          "the library calls %s, which tests do not run".formatted(loss.detail());
    };
  }

  private String advice(LibrarySearch.Loss loss) {
    return switch (loss.cause()) {
      case PASSED_FAULT ->
          "mend it, or add %s under tolerate: in farkas.yaml"
              .formatted(loss.passed().orElseThrow().text());
      case FAULT -> "mend it; the next run then searches behind it";
      case ASSERTION, CRASH, EXIT, UNSTABLE ->
          "if these calls are invalid, name a function that builds valid objects under fixtures:";
      case LEAK -> "if the library leaks, mend it; else declare its destructor in a public header";
      case TOO_LONG, MEMORY, LIMIT -> "a smaller sample in the project's tests may help";
      case NO_FOLDER ->
          library.hasFolder()
              ? "Farkas confines writes with Landlock, which needs Linux 5.13; run farkas doctor"
              : "suites for Unity have no folder; direct tests stand in with stubs";
      case SYSTEM_CALL, OUTSIDE_PATH, STANDARD_STREAM, MISSING_FUNCTION ->
          "direct tests stand in with stubs; a fixture can also build objects without this call";
      case MISUSE -> "";
    };
  }
}
