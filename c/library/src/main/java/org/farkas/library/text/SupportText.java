package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/**
 * The surroundings of a library. The search and the suite compile the same text.
 *
 * @param preamble includes the public headers, and declares what they do not
 * @param hasSystemStubs whether the library calls the operating system
 * @param hasFiles whether it opens or closes streams
 */
@NullMarked
public record SupportText(
    LibraryApi api, String preamble, boolean hasSystemStubs, boolean hasFiles) {
  /** What the public headers and the supporting code may rely on. */
  public static final String STANDARD_HEADERS =
      Stream.of("errno", "stddef", "stdint", "stdio", "stdlib", "string")
          .map("#include <%s.h>\n"::formatted)
          .collect(Collectors.joining());

  /** The prefix of the symbols in the copy of a library that has its mutants. */
  public static final String MUTATED = "farkas_mutated_";

  private static final String OF_ENGINE =
      """
      typedef union { long number; double real; void *pointer; } farkas_word;
      void *farkas_malloc(size_t), *farkas_calloc(size_t, size_t), *farkas_realloc(void *, size_t);
      void *farkas_reallocarray(void *, size_t, size_t);
      void farkas_free(void *), farkas_fail_allocation(int), farkas_note(long), farkas_unusable(void);
      long farkas_item_number(const void *);
      extern int farkas_observing, farkas_mutating;
      #define abort farkas_unusable
      """;

  private static String part(String name, boolean needed) {
    return needed ? Resources.text(SupportText.class, name + ".c") + "\n" : "";
  }

  private String shared(boolean forSearch, Predicate<String> used) {
    return part("checksum", true)
        + part("callbacks", forSearch || !api.fakes().isEmpty())
        + part("device", api.has(FakeFunction.Kind.DEVICE))
        + part("pipe", api.has(FakeFunction.Kind.READ))
        + part("readings", api.operation("farkas_set_reading").isPresent())
        + part("system", hasSystemStubs)
        + api.fakes().stream()
            .filter(it -> it.isStub() || used.test(it.name()))
            .map(it -> new FakeText(it, api, forSearch).definition() + "\n")
            .collect(Collectors.joining());
  }

  /** The definitions for some tests. Only the callbacks depend on the tests. */
  public String forSuite(List<LibraryTest> tests) {
    Set<ScenarioValue> values =
        tests.stream()
            .flatMap(it -> it.scenario().operations().stream())
            .flatMap(it -> it.arguments().values().stream())
            .collect(Collectors.toSet());
    return part("items", api.has(Role.ANY) || !api.fakes().isEmpty())
        + part("allocations", api.operation("farkas_fail_allocation").isPresent())
        + part("files", hasFiles)
        + part("streams", api.has(Role.STREAM))
        + shared(false, name -> values.contains(new ScenarioValue.Callback(name)));
  }

  /** The statements that prepare the surroundings for the next test. */
  public List<String> resets() {
    List<String> all = new ArrayList<>(List.of("errno = 0;"));
    if (!api.fakes().isEmpty()) {
      all.addAll(List.of("farkas_callback_countdown = 0;", "farkas_calls();"));
    }
    if (api.has(FakeFunction.Kind.DEVICE)) {
      all.add("memset(farkas_device_bytes, 0, farkas_device_size);");
    }
    if (api.has(FakeFunction.Kind.READ)) {
      all.add("farkas_pipe_start = farkas_pipe_end = 0;");
    }
    api.operation("farkas_set_reading").ifPresent(_ -> all.add("farkas_reading = 0;"));
    if (hasSystemStubs) {
      all.add("farkas_chance = 0;");
    }
    if (hasFiles) {
      all.add("farkas_given_count = 0;");
    }
    return all;
  }

  /** The file through which the search calls each operation. */
  public String thunks() {
    StringBuilder out = new StringBuilder(preamble + OF_ENGINE + shared(true, _ -> true));
    if (!api.has(FakeFunction.Kind.DEVICE)) {
      out.append("unsigned long farkas_device_checksum(void) { return 0; }\n");
    }
    List<String> names = new ArrayList<>();
    for (ApiOperation each : api.operations()) {
      names.add("farkas_thunk" + names.size());
      if (isOfLibrary(each)) {
        out.append(
            "extern __typeof__(%1$s) %2$s%1$s __attribute__((weak));\n"
                .formatted(each.name(), MUTATED));
      }
      out.append(
          "__attribute__((no_sanitize(\"address\", \"undefined\"))) static void %s(farkas_word *farkas_in, farkas_word *farkas_out) { %s }\n"
              .formatted(names.getLast(), thunk(each)));
    }
    return out
        + "void (*const farkas_thunks[])(farkas_word *, farkas_word *) = {%s};\nvoid *const farkas_callbacks[] = {%s};\n"
            .formatted(String.join(", ", names), String.join(", ", api.callbacks()));
  }

  private static boolean isOfLibrary(ApiOperation operation) {
    return operation.purpose() == ApiOperation.Purpose.CALL
        || operation.purpose() == ApiOperation.Purpose.FIXTURE;
  }

  private static String member(ApiParameter parameter) {
    return parameter.declared().isInteger()
        ? "number"
        : parameter.role() == Role.REAL ? "real" : "pointer";
  }

  private String thunk(ApiOperation operation) {
    List<String> arguments = new ArrayList<>();
    for (ApiParameter each : operation.parameters()) {
      arguments.add(
          (operation.isStructure() ? "." + each.name() + " = " : "")
              + (each.isByValue() ? "*(%s)".formatted(api.declare(each.declared(), "*")) : "")
              + "farkas_in[%d].%s".formatted(arguments.size(), member(each)));
    }
    String list = String.join(", ", arguments);
    String value = operation.isStructure() ? "{" + list + "}" : operation.name() + "(" + list + ")";
    if (isOfLibrary(operation)) {
      value =
          "farkas_mutating && %1$s%2$s ? %1$s%3$s : %3$s"
              .formatted(MUTATED, operation.name(), value);
    }
    ApiParameter result = operation.result();
    if (result.role() == Role.NOTHING) {
      return value + ";";
    }
    return result.isByValue()
        ? "%s = %s; memcpy(farkas_out->pointer, &farkas_made, sizeof farkas_made);"
            .formatted(api.declare(result.declared(), "farkas_made"), value)
        : "farkas_out->%s = %s;".formatted(member(result), value);
  }
}
