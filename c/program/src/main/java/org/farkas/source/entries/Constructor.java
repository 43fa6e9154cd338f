package org.farkas.source.entries;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * A function that builds a structure. Stored tests depend on these rules, because they name only
 * the function.
 *
 * @param position of the parameter that gets the structure or the pointer; negative for a result
 */
@NullMarked
public record Constructor(FunctionInfo function, CType.Record type, Form form, int position) {
  private static final Set<String> INITIALISERS =
      Set.of("init", "initialize", "initialise", "create", "construct", "new", "setup", "open");
  private static final Set<String> MAKERS =
      Set.of("make", "alloc", "allocate", "copy", "clone", "dup", "parse", "load", "from");

  private static final Pattern BETWEEN_WORDS =
      Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

  /** How a constructor hands over what it has built. */
  public enum Form {
    /** {@code T *f(...)}. */
    RETURNS_POINTER,
    /** {@code f(T **out, ...)}. */
    STORES_POINTER,
    /** {@code f_init(T *self, ...)}. */
    INITIALISES,
    /** {@code T f_init(...)}. */
    RETURNS_VALUE;

    /** Whether the caller provides the memory of the structure. */
    public boolean inPlace() {
      return this == INITIALISES || this == RETURNS_VALUE;
    }
  }

  /** What a function builds, if anything. An opaque type goes before a complete one. */
  public static Optional<Constructor> of(FunctionInfo function) {
    List<CType> types = function.type().parameters();
    CType result = function.type().result();
    Stream<Constructor> pointers =
        Stream.concat(
                HandleTypes.writable(result).stream()
                    .map(type -> new Constructor(function, type, Form.RETURNS_POINTER, -1)),
                IntStream.range(0, types.size())
                    .boxed()
                    .flatMap(
                        i ->
                            HandleTypes.output(types.get(i)).stream()
                                .map(
                                    type ->
                                        new Constructor(function, type, Form.STORES_POINTER, i))))
            .sorted(Comparator.comparing(each -> each.type.complete()))
            .limit(1)
            .filter(
                each ->
                    types.stream()
                        .flatMap(it -> HandleTypes.pointee(it).stream())
                        .noneMatch(each.type::equals));
    return pointers.findFirst().or(() -> inPlace(function));
  }

  private static Optional<Constructor> inPlace(FunctionInfo function) {
    if (!isNamed(function, INITIALISERS)) {
      return Optional.empty();
    }
    if (function.type().result() instanceof CType.Record type && !type.spelling().isEmpty()) {
      return Optional.of(new Constructor(function, type, Form.RETURNS_VALUE, -1));
    }
    List<CType> types = function.type().parameters();
    List<String> words = words(function.name());
    return IntStream.range(0, types.size())
        .boxed()
        .flatMap(
            i ->
                HandleTypes.writable(types.get(i)).filter(CType.Record::complete).stream()
                    .map(type -> new Constructor(function, type, Form.INITIALISES, i)))
        .min(
            Comparator.comparingLong(
                each -> -words(each.type.spelling()).stream().filter(words::contains).count()));
  }

  /** Whether its name says that it makes something new, as opposed to appending to a list. */
  public boolean startsAnew() {
    return form != Form.STORES_POINTER || !type.complete() || makes(function);
  }

  /** Whether its name says that it makes something new. */
  public static boolean makes(FunctionInfo function) {
    return isNamed(function, INITIALISERS) || isNamed(function, MAKERS);
  }

  /** Whether a function has the name of one that initialises. */
  public static boolean initialises(FunctionInfo function) {
    return isNamed(function, INITIALISERS);
  }

  /** Whether one of the words in a function's name is among these. */
  public static boolean isNamed(FunctionInfo function, Set<String> words) {
    return words(function.name()).stream().anyMatch(words::contains);
  }

  private static List<String> words(String name) {
    return Stream.of(BETWEEN_WORDS.split(name)).map(word -> word.toLowerCase(Locale.ROOT)).toList();
  }
}
