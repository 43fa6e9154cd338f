package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiOperation.Purpose;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.SystemStubs;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The surroundings of a library. The search and the suite compile the same text.
 *
 * @param preamble includes the public headers, and declares what they do not
 * @param stubs the functions of the suite that replace those of the system
 * @param project the path of the project's root from the suite's folder, with a slash at its end
 */
@NullMarked
public record SupportText(LibraryApi api, String preamble, Set<String> stubs, String project) {
  /** What the public headers and the supporting code may rely on. */
  public static final String STANDARD_HEADERS =
      Stream.of("errno", "stddef", "stdint", "stdio", "stdlib", "string")
          .map("#include <%s.h>\n"::formatted)
          .collect(Collectors.joining());

  /** The prefix of the symbols in the copy of a library that has its mutants. */
  public static final String MUTATED = "farkas_mutated_";

  private static final List<String> SYSTEM_PARTS =
      Stream.of(
              "error",
              "null",
              "zero",
              "ready",
              "poll",
              "random",
              "random_device",
              "entropy",
              "time",
              "time_point",
              "zone",
              "locale",
              "setting",
              "paths",
              "temporary",
              "socket",
              "unexpected")
          .map(it -> part("system/" + it, true))
          .toList();

  private static final String OF_ENGINE =
      """
      typedef union { long number; double real; void *pointer; } farkas_word;
      void *farkas_malloc(size_t), *farkas_calloc(size_t, size_t), *farkas_realloc(void *, size_t);
      void *farkas_reallocarray(void *, size_t, size_t);
      void farkas_free(void *), farkas_fail_allocation(int), farkas_note(long), farkas_unusable(void);
      void farkas_guard_arguments(void *);
      long farkas_item_number(const void *);
      extern int farkas_observing, farkas_mutating;
      #define abort farkas_unusable
      """;

  static String part(String name, boolean needed) {
    return needed ? Resources.text(SupportText.class, name + ".c") + "\n" : "";
  }

  /** The definitions of some stubs for the system, which are valid in C and C++. */
  static String systemParts(Set<String> stubs) {
    return SYSTEM_PARTS.stream()
        .filter(text -> stubs.stream().anyMatch(it -> text.contains(it + "(")))
        .collect(Collectors.joining());
  }

  /** The statements that prepare these stubs for the next test. */
  static List<String> systemResets(Set<String> stubs) {
    List<String> all = new ArrayList<>();
    if (stubs.contains("farkas_system_random")) {
      all.add("farkas_chance = 0;");
    }
    if (stubs.contains("farkas_system_draw")) {
      all.add("farkas_draws = 0;");
    }
    return all;
  }

  private String shared(boolean forSearch, Predicate<String> used) {
    return part("checksum", true)
        + part("callbacks", forSearch || !api.fakes().isEmpty())
        + part("device", api.has(FakeFunction.Kind.DEVICE))
        + part("pipe", api.has(FakeFunction.Kind.READ))
        + part("readings", api.operation("farkas_set_reading").isPresent())
        + systemParts(stubs)
        + api.fakes().stream()
            .filter(it -> it.isStub() || used.test(it.name()))
            .map(it -> new FakeText(it, api, forSearch).definition() + "\n")
            .collect(Collectors.joining());
  }

  /**
   * Whether the search has a function that a suite uses as a stub. A committed one may have others.
   */
  public boolean defines(String stub) {
    return SYSTEM_PARTS.stream().anyMatch(it -> it.contains(stub + "("))
        || api.fakes().stream().anyMatch(it -> it.name().equals(stub));
  }

  /** The definitions for some rows. */
  public String forRows(RowSheet sheet, boolean checksLeaks) {
    Set<String> words = sheet.words();
    String rare = RowHelpers.withoutInline(RowHelpers.rare(words));
    String check =
        RowHelpers.part("check.c")
            .replace("RESETS", String.join("\n    ", resets()))
            .replace("!CHECKS_LEAKS", checksLeaks ? "0" : "1");
    return RowHelpers.withoutInline(RowHelpers.common(false))
        + forCalls(words)
        + check
        + rare
        + sheet.support();
  }

  /** The definitions for statements with some words. */
  public String forCalls(Set<String> words) {
    return part(
            "items",
            api.has(Role.ANY) || !api.fakes().isEmpty() || words.contains("farkas_item_number"))
        + part("allocations", api.operation("farkas_fail_allocation").isPresent())
        + part("streams", api.has(Role.STREAM))
        + shared(false, words::contains)
        + ListAdapter.of(api).stream()
            .filter(it -> words.contains(ListAdapter.calleeOf(it.operation())))
            .map(it -> it.definition(call -> call))
            .collect(Collectors.joining())
        + part("tolerated", words.contains("farkas_tolerates"))
        + FolderText.of(words, project)
        + part("program", words.contains("farkas_program"));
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
    all.addAll(systemResets(stubs));
    return all;
  }

  /** The file through which the search calls each operation. */
  public String thunks() {
    StringBuilder out = new StringBuilder(preamble + OF_ENGINE + shared(true, _ -> true));
    if (!api.has(FakeFunction.Kind.DEVICE)) {
      out.append("unsigned long farkas_device_checksum(void) { return 0; }\n");
    }
    Stream.concat(
            api.operations().stream().filter(this::isOfLibrary).map(ApiOperation::name),
            api.macros().values().stream().flatMap(Set::stream))
        .distinct()
        .map(
            it ->
                "extern __typeof__(%1$s) %2$s%1$s __attribute__((weak));\n".formatted(it, MUTATED))
        .forEach(out::append);
    for (ListAdapter each : ListAdapter.of(api)) {
      out.append(
          each.definition(
              call ->
                  "(farkas_guard_arguments(rest), %s)"
                      .formatted(ofEitherCopy(each.operation(), call))));
    }
    if (api.has(Purpose.PROGRAM)) {
      out.append(
          "int farkas_other_main(int, char **, char **), %sfarkas_other_main(int, char **, char **) __attribute__((weak));\n"
              .formatted(MUTATED));
    }
    List<String> names = new ArrayList<>();
    for (ApiOperation each : api.operations()) {
      names.add("farkas_thunk" + names.size());
      out.append(
          "__attribute__((no_sanitize(\"address\", \"undefined\"))) static void %s(farkas_word *farkas_in, farkas_word *farkas_out) { %s }\n"
              .formatted(names.getLast(), thunk(each)));
    }
    return out
        + "void (*const farkas_thunks[])(farkas_word *, farkas_word *) = {%s};\nvoid *const farkas_callbacks[] = {%s};\n"
            .formatted(String.join(", ", names), String.join(", ", api.callbacks()));
  }

  private boolean isOfLibrary(ApiOperation operation) {
    return (operation.purpose() == Purpose.CALL || operation.purpose() == Purpose.FIXTURE)
        && !api.macros().containsKey(operation.name());
  }

  private static String member(ApiParameter parameter) {
    return parameter.declared().isInteger()
        ? "number"
        : parameter.role() == Role.REAL ? "real" : "pointer";
  }

  /** The search builds structures and arrays itself. */
  private String thunk(ApiOperation operation) {
    return switch (operation.purpose()) {
      case LITERAL, ZEROED, ARRAY, ASSIGN -> "";
      case PROGRAM ->
          "farkas_out->number = (farkas_mutating && %1$s%2$s ? %1$s%2$s : %2$s)(farkas_in[0].number, farkas_in[1].pointer, farkas_in[2].pointer);"
              .formatted(MUTATED, "farkas_other_main");
      case CALL, FIXTURE, FREE, FEED, VIEW, FAIL_ALLOCATION, FAIL_CALLBACK ->
          api.macros().containsKey(operation.name()) ? expansion(operation) : call(operation);
    };
  }

  /** With mutants, a macro calls the second copy of the library. */
  private String expansion(ApiOperation macro) {
    Set<String> callees = api.macros().getOrDefault(macro.name(), Set.of());
    return callees.stream()
            .map(it -> "#define %1$s %2$s%1$s\n".formatted(it, MUTATED))
            .collect(Collectors.joining("", "if (farkas_mutating) {\n", call(macro) + "\n"))
        + callees.stream()
            .map("#undef %s\n"::formatted)
            .collect(Collectors.joining("", "", "} else { " + call(macro) + " }"));
  }

  /** With mutants, a call goes to the second copy of the library. */
  private static String ofEitherCopy(ApiOperation operation, String call) {
    return "farkas_mutating && %1$s%2$s ? %1$s%3$s : %3$s"
        .formatted(MUTATED, operation.name(), call);
  }

  private String call(ApiOperation operation) {
    boolean needsCasts = operation.isVariadic() || api.macros().containsKey(operation.name());
    List<String> arguments = new ArrayList<>();
    for (ApiParameter each : operation.parameters()) {
      String word = "farkas_in[%d].%s".formatted(arguments.size(), member(each));
      arguments.add(
          each.isByValue()
              ? "*(%s)%s".formatted(api.declare(each.declared(), "*"), word)
              : needsCasts ? "((%s)%s)".formatted(api.declare(each.declared(), ""), word) : word);
    }
    String value =
        "%s(%s)".formatted(ListAdapter.calleeOf(operation), String.join(", ", arguments));
    if (isOfLibrary(operation) && !operation.passesList()) {
      value = ofEitherCopy(operation, value);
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

  /** The fakes and helpers that an installed file may need. Its calls reach the real system. */
  public InstalledText installed(String includes) {
    Set<String> missing =
        api.fakes().stream()
            .filter(it -> it.isStub() && !SystemStubs.isStub(it.label()))
            .map(FakeFunction::name)
            .collect(Collectors.toSet());
    return new InstalledText(
        Language.C,
        includes,
        words ->
            InstalledText.part("heap.c")
                + part("items", true)
                + part("streams", true)
                + shared(false, words::contains)
                + ListAdapter.of(api).stream()
                    .map(it -> it.definition(call -> call))
                    .collect(Collectors.joining()),
        missing,
        resets());
  }
}
