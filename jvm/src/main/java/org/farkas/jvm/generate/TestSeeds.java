package org.farkas.jvm.generate;

import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.jvm.seeds.Datum;
import org.farkas.jvm.seeds.TestCode;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;

/**
 * What the search of a unit takes from the project's own tests.
 *
 * @param literals of the test classes that use the unit
 * @param sequences their calls of the unit, and constructions of its arguments from any test
 */
@NullMarked
public record TestSeeds(List<Object> literals, List<Sequence> sequences) {
  public static final TestSeeds NONE = new TestSeeds(List.of(), List.of());

  private static final int MAX_CALLS = 200;
  private static final int MAX_OF_TYPE = 8;

  /** Longer sequences would make tests that nobody reads. */
  private static final int MAX_STEPS = 40;

  /** A call at a position of a test, with what happens to its objects before the end. */
  private record Slice(List<Datum.Call> test, int call, int end) {
    /** The positions of the calls that it needs. */
    BitSet calls() {
      BitSet needed = new BitSet();
      needed.set(call);
      for (int i = end; i >= 0; i--) {
        if (needed.get(i) || modifies(test.get(i), needed)) {
          needed.set(i);
          test.get(i).arguments().stream().flatMapToInt(Datum::calls).forEach(needed::set);
        }
      }
      return needed;
    }

    private static boolean modifies(Datum.Call call, BitSet objects) {
      return call.hasReceiver()
          && call.arguments().getFirst().calls().anyMatch(objects::get)
          && (call.arguments().size() > 1
              || !call.name().matches("(get|is|has|to)[A-Z].*|size|hashCode"));
    }
  }

  public static TestSeeds of(Catalog catalog, List<TestCode> code) {
    Set<String> own = catalog.unit().classNames();
    Predicate<Datum.Call> ofUnit = call -> own.contains(call.owner());
    List<TestCode> users =
        code.stream().filter(each -> !Collections.disjoint(each.owners(), own)).toList();
    Choices choices = new GuidedChoices(catalog, new SplittableRandom(0));
    List<Sequence> sequences =
        new ArrayList<>(convert(catalog, choices, slices(users, ofUnit, false), MAX_CALLS));
    for (Class<?> type : argumentTypes(catalog)) {
      Set<String> names =
          catalog.subtypesOf(type).stream().map(Class::getName).collect(Collectors.toSet());
      List<TestCode> makers =
          code.stream().filter(each -> !Collections.disjoint(each.results(), names)).toList();
      List<Slice> made = slices(makers, call -> names.contains(call.result()), true);
      sequences.addAll(convert(catalog, choices, made, MAX_OF_TYPE));
    }
    return new TestSeeds(
        users.stream().flatMap(each -> each.literals().stream()).distinct().toList(),
        sequences.stream().distinct().toList());
  }

  /** The classes of its parameters, and of their elements. */
  private static List<Class<?>> argumentTypes(Catalog catalog) {
    return catalog.entryPoints().all().stream()
        .flatMap(
            each ->
                each.member() instanceof Executable code
                    ? Stream.of(code.getGenericParameterTypes())
                    : Stream.empty())
        .flatMap(each -> JavaType.of(each).parts())
        .<Class<?>>map(JavaType::raw)
        .filter(each -> !each.isArray() && !Visibility.isJdk(each))
        .distinct()
        .toList();
  }

  /**
   * The last call of each test comes first, so that a limit leaves something of each.
   *
   * @param completed whether an object includes the calls that follow its construction
   */
  private static List<Slice> slices(
      List<TestCode> code, Predicate<Datum.Call> wanted, boolean completed) {
    SortedMap<Integer, List<Slice>> byRank = new TreeMap<>();
    for (List<Datum.Call> test : code.stream().flatMap(each -> each.tests().stream()).toList()) {
      for (int i = test.size() - 1, rank = 0; i >= 0; i--) {
        if (wanted.test(test.get(i))) {
          byRank
              .computeIfAbsent(rank++, _ -> new ArrayList<>())
              .add(new Slice(test, i, completed ? test.size() - 1 : i));
        }
      }
    }
    return byRank.values().stream().flatMap(List::stream).toList();
  }

  private static List<Sequence> convert(
      Catalog catalog, Choices choices, List<Slice> slices, int limit) {
    return slices.stream()
        .limit(10L * limit)
        .filter(each -> each.calls().cardinality() <= MAX_STEPS)
        .flatMap(
            each ->
                new CopiedCalls(catalog, choices, each.test())
                    .of(each.calls(), each.call()).stream())
        .distinct()
        .limit(limit)
        .toList();
  }

  /** Changes whenever the seeds do. */
  public String fingerprint() {
    return new ContentHash()
        .add(literals.toString())
        .add(sequences.stream().map(each -> each.calls().toString()).toList())
        .toString();
  }
}
