package org.farkas.source.entries;

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.source.CallCounts;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.FurtherArguments;
import org.farkas.source.VolatileReads;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.stubs.StubSummaries;
import org.jspecify.annotations.NullMarked;

/**
 * Which functions tests call, and how. The front end adds the entry functions that this needs.
 *
 * @param units empty for all; other functions get no data-flow probes and no prepared entries
 * @param preconditions functions that say which inputs of a call are valid
 * @param further what variadic functions get
 * @param volatileReads see {@link VolatileReads}; 0 if volatile objects keep what they hold
 * @param stubs what the project's other files and its configuration say of functions without source
 * @param filter the C++ functions that may need an entry; see {@link #wanted}
 */
@NullMarked
public record EntryRequest(
    Set<String> units,
    CallCounts calls,
    Set<String> preconditions,
    FurtherArguments further,
    int volatileReads,
    Preparations preparations,
    StubSummaries stubs,
    CppOptions cpp,
    Predicate<FunctionInfo> filter) {
  @SuppressWarnings("UnnecessaryLambda") // requests are compared, so it must be one object
  private static final Predicate<FunctionInfo> ALL = _ -> true;

  /** One direct call of any function. */
  public static final EntryRequest DIRECT = direct(0);

  public EntryRequest {
    units = Set.copyOf(units);
    preconditions = Set.copyOf(preconditions);
  }

  /** A request without a filter. */
  public EntryRequest(
      Set<String> units,
      CallCounts calls,
      Set<String> preconditions,
      FurtherArguments further,
      int volatileReads,
      Preparations preparations,
      StubSummaries stubs,
      CppOptions cpp) {
    this(units, calls, preconditions, further, volatileReads, preparations, stubs, cpp, ALL);
  }

  /** A request without summaries. */
  public EntryRequest(
      Set<String> units,
      CallCounts calls,
      Set<String> preconditions,
      FurtherArguments further,
      int volatileReads,
      Preparations preparations) {
    this(
        units,
        calls,
        preconditions,
        further,
        volatileReads,
        preparations,
        StubSummaries.NONE,
        CppOptions.DEFAULT);
  }

  public EntryRequest with(StubSummaries others) {
    return new EntryRequest(
        units, calls, preconditions, further, volatileReads, preparations, others, cpp, filter);
  }

  public EntryRequest with(CppOptions others) {
    return new EntryRequest(
        units, calls, preconditions, further, volatileReads, preparations, stubs, others, filter);
  }

  /** The same for the C++ functions that pass a filter, in place of the units. */
  public EntryRequest only(Predicate<FunctionInfo> functions) {
    return new EntryRequest(
        Set.of(),
        calls,
        preconditions,
        further,
        volatileReads,
        preparations,
        stubs,
        cpp,
        functions);
  }

  /** The C++ functions that get an entry. */
  public Predicate<FunctionInfo> wanted() {
    return filter.and(this::isUnit);
  }

  /** A template stands for its instances. All overloads match, which does no harm. */
  private boolean isUnit(FunctionInfo function) {
    Optional<CppFunction.Instance> instance = function.cpp().flatMap(CppFunction::instance);
    return units.isEmpty()
        || units.contains(function.name())
        || function.template().filter(units::contains).isPresent()
        || isNamed(function.qualifiedName())
        || instance.filter(each -> isNamed(each.templateQualifiedName())).isPresent();
  }

  private boolean isNamed(String qualifiedName) {
    String name = qualifiedName.replace(" ", "");
    return units.stream()
        .map(each -> each.replace(" ", ""))
        .anyMatch(each -> each.equals(name) || each.startsWith(name + "("));
  }

  /** One call of any function, with values for so many reads of volatile objects. */
  public static EntryRequest direct(int reads) {
    return new EntryRequest(
        Set.of(), CallCounts.ONE, Set.of(), FurtherArguments.NONE, reads, Preparations.NONE);
  }

  public EntryRequest with(CallCounts others) {
    return new EntryRequest(
        units, others, preconditions, further, volatileReads, preparations, stubs, cpp, filter);
  }

  public EntryRequest with(Preparations others) {
    return new EntryRequest(
        units, calls, preconditions, further, volatileReads, others, stubs, cpp, filter);
  }

  /** The same for every function of a file, with {@linkplain CallCounts#automatic repetition}. */
  public EntryRequest ofModule() {
    return new EntryRequest(
        Set.of(),
        calls.automatic(),
        preconditions,
        further,
        volatileReads,
        preparations,
        stubs,
        cpp,
        filter);
  }
}
