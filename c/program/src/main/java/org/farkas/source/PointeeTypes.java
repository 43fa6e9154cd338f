package org.farkas.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What pointers without a type of their own ({@code void *}, or to a type that is only declared)
 * lead to, as the file's own conversions say: where all that is done with such a pointer comes to
 * accesses through one type, objects of that type are what it means.
 *
 * @param parameters by function and index
 * @param variables by IR name
 * @param members by record and member
 * @param results of functions that the file does not define, by name
 * @param written through parameters {@code void *} of functions that the file does not define: the
 *     type of the objects whose addresses a caller passes, or void if it passes anything else;
 *     through any pointer parameter, the array that it passes
 * @param containers by a structure, the larger ones that the file takes it for a part of
 */
public record PointeeTypes(
    Map<Parameter, CType> parameters,
    Map<String, CType> variables,
    Map<Member, CType> members,
    Map<String, CType> results,
    Map<Argument, CType> written,
    Map<CType.Record, List<Container>> containers,
    PointeeGuesses guesses) {
  /** Nothing is known. */
  public static final PointeeTypes NONE =
      new PointeeTypes(
          Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), PointeeGuesses.NONE);

  public PointeeTypes {
    parameters = Map.copyOf(parameters);
    variables = Map.copyOf(variables);
    members = Map.copyOf(members);
    results = Map.copyOf(results);
    written = Map.copyOf(written);
    containers = Map.copyOf(containers);
  }

  /** The same with other guesses. */
  public PointeeTypes with(PointeeGuesses others) {
    return new PointeeTypes(parameters, variables, members, results, written, containers, others);
  }

  /** A parameter of a function that the file defines. */
  public record Parameter(String function, int index) {}

  /** What one function passes to another in one line, or with line 0 in all its calls. */
  public record Argument(String caller, String function, int index, int line) {
    public Argument(String caller, String function, int index) {
      this(caller, function, index, 0);
    }
  }

  /** A member of a struct or union. */
  public record Member(CType.Record record, String name) {}

  /**
   * An object that a pointer of another type may point into.
   *
   * @param offset where it points, in bytes
   */
  public record Container(CType type, long offset) {}

  /** The structures around what a pointer leads to; none if the file knows of none. */
  public List<Container> around(CType pointee) {
    return pointee instanceof CType.Record record
        ? containers.getOrDefault(record, List.of())
        : List.of();
  }

  public Optional<CType> parameter(String function, int index) {
    return Optional.ofNullable(parameters.get(new Parameter(function, index)));
  }

  public Optional<CType> variable(String irName) {
    return Optional.ofNullable(variables.get(irName));
  }

  public Optional<CType> member(CType.Record record, String name) {
    return Optional.ofNullable(members.get(new Member(record, name)));
  }

  /** What the pointer leads to that a function returns. */
  public Optional<CType> result(String function) {
    return Optional.ofNullable(results.get(function));
  }

  /**
   * What a function that the file does not define writes through a {@code void *} if some functions
   * call it: empty unless all pass addresses of objects of one type.
   */
  public Optional<CType> written(Set<String> callers, String function, int parameter) {
    return callers.stream()
        .map(caller -> written.get(new Argument(caller, function, parameter)))
        .filter(Objects::nonNull)
        .reduce(PointeeTypes::common)
        .filter(type -> !(type instanceof CType.Void));
  }

  /** What two calls both pass: of two arrays, the shorter one. Void if they differ otherwise. */
  public static CType common(CType one, CType other) {
    if (one instanceof CType.Array first
        && other instanceof CType.Array second
        && first.element().equals(second.element())) {
      return first.count() <= second.count() ? first : second;
    }
    return one.equals(other) ? one : new CType.Void();
  }

  /** The types of objects that any of the file's functions passes to another for it to write. */
  public List<CType> written(String function, int parameter) {
    return written.entrySet().stream()
        .filter(each -> each.getKey().function().equals(function))
        .filter(each -> each.getKey().index() == parameter)
        .map(Map.Entry::getValue)
        .map(type -> type instanceof CType.Array array ? array.element() : type)
        .filter(type -> !(type instanceof CType.Void))
        .distinct()
        .toList();
  }

  /**
   * The type of a stub for its outputs. If the file passes it an address as its only variable
   * argument, as to {@code ioctl}, it has a last parameter {@code void *} for that.
   */
  public CType.Function withVariableOutput(String stub, CType.Function type, int pointerBytes) {
    if (!type.variadic() || written(stub, type.parameters().size()).isEmpty()) {
      return type;
    }
    List<CType> parameters = new ArrayList<>(type.parameters());
    parameters.add(new CType.Pointer(new CType.Void(), false, pointerBytes));
    return new CType.Function(type.result(), parameters, true, type.prototyped());
  }

  /** All types that such pointers lead to. */
  public Stream<CType> all() {
    return Stream.concat(
        Stream.of(parameters, variables, members, results, written)
            .flatMap(each -> each.values().stream()),
        guesses.all());
  }
}
