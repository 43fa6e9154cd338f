package org.farkas.library.api;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.emit.syntax.Declarators;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * What the tests of a library can do.
 *
 * @param macros the operations that are macros, with the functions of the library that each calls
 * @param uncallable the public functions without an operation, with the reason
 * @param callbacks the names of the fakes and public functions that callback parameters choose from
 */
@NullMarked
public record LibraryApi(
    List<ApiOperation> operations,
    List<PoolType> types,
    List<FakeFunction> fakes,
    List<String> callbacks,
    Map<String, Set<String>> macros,
    Map<String, String> uncallable,
    HeaderDeclarations headers,
    Optional<CppInterface> cpp) {

  /**
   * What an interface is made from.
   *
   * @param missing the project's functions that the library calls, but does not define
   * @param macros see {@link LibraryApi#macros}; they are among the functions
   * @param hasMain whether the files make a program
   * @param failsAllocations whether a test can make the library's allocations fail
   */
  public record Request(
      List<FunctionInfo> functions,
      List<FunctionInfo> fixtures,
      List<FunctionInfo> missing,
      Collection<String> systemStubs,
      HeaderDeclarations headers,
      UsageExamples examples,
      Map<String, Set<String>> macros,
      boolean hasMain,
      boolean failsAllocations) {}

  public static LibraryApi of(Request request) {
    return new ApiBuilder(request, Map.of()).build();
  }

  /** The operations of a C++ library, in the order of its calls. */
  public static LibraryApi of(CppInterface cpp, UsageExamples examples) {
    HeaderDeclarations names =
        new HeaderDeclarations(
            List.of(),
            cpp.constants(),
            new LinkedHashMap<>(),
            Map.of(),
            cpp.names(),
            Optional.empty());
    return new ApiBuilder(
            new Request(
                List.of(), List.of(), List.of(), List.of(), names, examples, Map.of(), false,
                false),
            cpp.classes())
        .build(cpp);
  }

  public Optional<ApiOperation> operation(Scenario.Operation step) {
    return operations.stream()
        .filter(it -> it.name().equals(step.name()) && it.overload().equals(step.overload()))
        .findFirst();
  }

  /** The indexes of the classes that a class converts to. */
  public List<Integer> basesOf(PoolType type) {
    List<String> names = type.cpp().map(CppInterface.Type::bases).orElse(List.of());
    return IntStream.range(0, names.isEmpty() ? 0 : types.size())
        .filter(
            i -> types.get(i).type() instanceof CType.Record it && names.contains(it.spelling()))
        .boxed()
        .toList();
  }

  public Optional<ApiOperation> operation(String name) {
    return operations.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  /** The index of the type of the arrays that a pointer to a pointer can take; -1 if none. */
  public int listTypeOf(ApiParameter parameter) {
    return IntStream.range(0, parameter.role() == ApiParameter.Role.VARIABLE ? types.size() : 0)
        .filter(i -> PoolTypes.key(types.get(i).type()).equals(PoolTypes.key(parameter.pointee())))
        .findFirst()
        .orElse(-1);
  }

  public boolean has(ApiOperation.Purpose purpose) {
    return operations.stream().anyMatch(it -> it.purpose() == purpose);
  }

  public boolean has(FakeFunction.Kind kind) {
    return fakes.stream().anyMatch(it -> it.kind() == kind);
  }

  public boolean has(ApiParameter.Role role) {
    return operations.stream()
        .flatMap(it -> it.parameters().stream())
        .anyMatch(it -> it.role() == role);
  }

  /** The bytes of an object; 0 if a test cannot declare one. */
  public long sizeOf(PoolType type) {
    return type.type() instanceof CType.Record it && !PoolTypes.isDeclarable(it)
        ? 0
        : type.type().voidAsBytes().sizeBytes();
  }

  /** The value of a number, or of names that {@code " | "} joins. */
  public long valueOf(String text, ApiParameter parameter) {
    Map<String, Long> own = new HashMap<>();
    if (parameter.pointee() instanceof CType.Enumeration type) {
      type.constants().forEach(it -> own.put(it.name(), it.value()));
    }
    return valueOf(text, it -> own.getOrDefault(it, headers.constants().getOrDefault(it, 0L)));
  }

  static long valueOf(String text, ToLongFunction<String> constants) {
    return Stream.of(text.split(" \\| ", -1))
        .mapToLong(
            it -> it.matches("-?\\d+") ? new BigInteger(it).longValue() : constants.applyAsLong(it))
        .reduce(0, (one, other) -> one | other);
  }

  /** A declaration with the type names of the headers. */
  public String declare(CType type, String name) {
    return Declarators.declare(named(type), name).orElse("void *" + name);
  }

  private CType named(CType type) {
    return switch (type) {
      case CType.Record _ -> typedef(type).orElse(type);
      case CType.Pointer it
          when it.pointee() instanceof CType.Record && typedef(it.pointee()).isEmpty() ->
          typedef(it).orElse(it);
      case CType.Pointer it -> it.to(named(it.pointee()), 0);
      default -> type;
    };
  }

  private Optional<CType> typedef(CType type) {
    return headers.typedefs().entrySet().stream()
        .filter(it -> it.getValue().equals(type))
        .findFirst()
        .map(it -> new CType.Opaque(it.getKey(), type.sizeBytes(), type.alignBytes(), ""));
  }
}
