package org.farkas.library.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.frontend.clang.api.CallForm.Operand;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * The functions through which the search makes each call of a C++ library. Each stands on a line
 * with its number, so that a compiler's error names the call.
 *
 * @param catches false if the library is built without exceptions
 */
@NullMarked
public record CppThunks(LibraryApi api, CppInterface cpp, boolean catches) {
  private static final String THUNK = "farkas_thunk";
  private static final String FAKE = "farkas_fake";
  private static final String INSTANCE = "farkas_instance";
  private static final String END = "farkas_end";
  private static final int LINES_PER_FAKE = 10_000;
  private static final String UNCHECKED =
      "__attribute__((no_sanitize(\"address\", \"undefined\", \"coverage\"))) ";

  /** What follows the public headers. */
  public String text() {
    return text("");
  }

  /**
   * The same with an error after the instances of each thunk. Clang instantiates in the order of
   * the uses, but forgets which thunk has led to an instance that a constexpr function needs.
   */
  public String textWithEnds() {
    return "\n#line 1 \"%s\"\ntemplate <int N> void farkas_end() { static_assert(N < 0, \"\"); }"
            .formatted(END)
        + text("farkas_end<__LINE__>(); ");
  }

  private String text(String ending) {
    StringBuilder out = new StringBuilder("\n#line 1 \"farkas_support\"\n");
    List.of("thunks", "type", "text").forEach(it -> out.append(CppSupport.part(it)));
    if (cpp.calls().stream().anyMatch(it -> it.form() instanceof CallForm.Collected)) {
      out.append(CppSupport.part("elements"));
    }
    // The suite that the meter runs has the same names, and its own log.
    out.append("namespace {\n").append(CppSupport.part("calls")).append("}\n");
    List<CppInterface.Type> fakes = fakes();
    for (int i = 0; i < fakes.size(); i++) {
      out.append("#line %d \"%s\"\n".formatted(LINES_PER_FAKE * i + 1, FAKE));
      String definition = fakes.get(i).definition();
      out.append(cpp.isStandIn(fakes.get(i)) ? definition : "namespace { " + definition + "}\n");
    }
    // Clang reports a faulty class only at its first use, which must not be some single call.
    out.append("template <class T> char farkas_complete(char (*)[sizeof(T)]);\n");
    out.append("template <class T> char farkas_complete(...);\n");
    out.append("#line 1 \"%s\"\n".formatted(INSTANCE));
    instances()
        .forEach(
            it ->
                out.append("static_assert(sizeof farkas_complete<%s>(0), \"\");\n".formatted(it)));
    out.append("#line 1 \"farkas_support\"\n").append(classifier());
    List<String> names = new ArrayList<>();
    out.append("#line 1 \"%s\"\n".formatted(THUNK));
    for (Call each : cpp.calls()) {
      names.add("farkas_thunk" + names.size());
      out.append(
          "%sstatic void %s(farkas_word *farkas_in, farkas_word *farkas_out) { %s %s}\n"
              .formatted(
                  UNCHECKED,
                  names.getLast(),
                  catches && each.kind() != CppInterface.Kind.PROGRAM
                      ? "try { %s } catch (...) { farkas_classify(); }".formatted(thunk(each))
                      : thunk(each),
                  ending));
    }
    return out
        + "#line 1 \"farkas_support\"\nextern \"C\" {\n"
        + "extern void (*const farkas_thunks[])(farkas_word *, farkas_word *) = {%s};\n"
            .formatted(String.join(", ", names))
        + conversions()
        + "}\n";
  }

  /** The fakes that some call makes. */
  private List<CppInterface.Type> fakes() {
    Set<String> made =
        cpp.calls().stream().map(it -> it.result().spelling()).collect(Collectors.toSet());
    return cpp.classes().values().stream()
        .filter(it -> !it.definition().isEmpty() && made.contains(it.record().spelling()))
        .toList();
  }

  /** The instances of the library's class templates that some call uses. */
  private List<String> instances() {
    return cpp.calls().stream()
        .flatMap(CppThunks::classesOf)
        .filter(it -> it.endsWith(">") && !it.startsWith("std::"))
        .distinct()
        .toList();
  }

  private static Stream<String> classesOf(Call call) {
    return Stream.concat(call.parameters().stream(), Stream.of(call.result()))
        .flatMap(it -> it.objectClass().stream());
  }

  /** The calls that some errors name, each with its first error. */
  public Map<Call, CompilerError> blamed(List<CompilerError> errors) {
    Map<Call, CompilerError> all = new LinkedHashMap<>();
    List<CompilerError> unclaimed = new ArrayList<>();
    for (CompilerError error : errors) {
      List<Call> named = error.places().stream().flatMap(this::callsAt).toList();
      if (error.places().getFirst().file().equals(END)) {
        unclaimed.forEach(earlier -> named.forEach(it -> all.putIfAbsent(it, earlier)));
        unclaimed.clear();
      } else if (named.isEmpty()) {
        unclaimed.add(error);
      } else {
        named.forEach(it -> all.putIfAbsent(it, error));
      }
    }
    return all;
  }

  private Stream<Call> callsAt(CompilerError.Place place) {
    return switch (place.file()) {
      case THUNK -> Stream.of(cpp.calls().get(place.line() - 1));
      case INSTANCE -> {
        String instance = instances().get(place.line() - 1);
        yield cpp.calls().stream()
            .filter(it -> classesOf(it).anyMatch(type -> type.contains(instance)));
      }
      case FAKE -> {
        String fake = fakes().get((place.line() - 1) / LINES_PER_FAKE).record().spelling();
        yield cpp.calls().stream().filter(it -> it.result().spelling().equals(fake));
      }
      default -> Stream.empty();
    };
  }

  private String classifier() {
    if (!catches) {
      return "";
    }
    List<String> all = cpp.exceptions();
    return IntStream.range(0, all.size())
        .mapToObj(
            i ->
                "catch (const %s &thrown) { farkas_keep_message(&thrown); farkas_extra.thrown = %d; }\n"
                    .formatted(all.get(i), i + 1))
        .collect(
            Collectors.joining(
                "",
                "static void farkas_classify() { try { throw; }\n",
                "catch (...) { farkas_keep(\"\", 0); farkas_extra.thrown = -1; } }\n"));
  }

  private String conversions() {
    Set<String> made =
        cpp.calls().stream()
            .flatMap(it -> it.result().objectClass().stream())
            .collect(Collectors.toSet());
    Set<String> absent =
        cpp.classes().values().stream()
            .filter(it -> !it.definition().isEmpty())
            .map(it -> it.record().spelling())
            .filter(it -> !made.contains(it))
            .collect(Collectors.toSet());
    StringBuilder casts = new StringBuilder();
    StringBuilder texts = new StringBuilder();
    for (int i = 0; i < api.types().size(); i++) {
      PoolType each = api.types().get(i);
      String name = each.cpp().map(it -> it.record().spelling()).orElse("");
      for (int base : api.basesOf(each)) {
        if (CLexer.words(name).stream().noneMatch(absent::contains)) {
          casts.append(
              "if (from == %d && to == %d) return farkas_cast<%s>((%s *)object, 0);\n"
                  .formatted(i, base, api.types().get(base).type(), name));
        }
      }
      String text = each.cpp().map(CppInterface.Type::text).orElse("");
      if (!text.isEmpty() && made.contains(name)) {
        texts.append(
            "if (type == %d) farkas_keep(%s);\n"
                .formatted(i, text.replace("$0", "(*(const " + name + " *)object)")));
      }
    }
    return "void *farkas_upcast(int from, int to, void *object) {\n%sreturn 0; }\n".formatted(casts)
        + "void farkas_show(int type, const void *object) {\n%s}\n".formatted(texts);
  }

  private static String argument(Value value, int position) {
    String word = "farkas_in[" + position + "]";
    String type = CppSupport.declarable(value.spelling());
    String pointer = "(%s%s *)%s.pointer".formatted(type, value.isConstant() ? " const" : "", word);
    return switch (value.passing()) {
      case POINTER -> "(" + pointer + ")";
      case REFERENCE, COPY, CONSTRUCTION -> "(*" + pointer + ")";
      case MOVE -> "std::move(*" + pointer + ")";
      case STRING, ELEMENTS -> {
        String element =
            ((CType.Pointer) value.type()).pointee() instanceof CType.Int it
                ? it.spelling()
                : ((CType.Floating) ((CType.Pointer) value.type()).pointee()).spelling();
        String data =
            "((const %s *)%s.pointer, farkas_lengths[%d])".formatted(element, word, position);
        yield type.startsWith("std::array<")
            ? type + "(*" + pointer + ")"
            : type.equals("std::string_view")
                ? type + data
                : type.startsWith("std::initializer_list<")
                    ? "farkas_list" + data
                    : "farkas_temporary<%s>%s.get()".formatted(type, data);
      }
      case PLAIN ->
          "((%s)%s.%s)"
              .formatted(
                  type,
                  word,
                  value.type().isInteger()
                      ? "number"
                      : value.type().isNumber() ? "real" : "pointer");
    };
  }

  /** A store through a reference that a method returns checks that reference first. */
  private static String expression(Call call) {
    List<Operand> all =
        IntStream.range(0, call.parameters().size())
            .mapToObj(i -> new Operand(argument(call.parameters().get(i), i)))
            .toList();
    return call.form() instanceof CallForm.Assignment(CallForm target) && target.isPostfixCall()
        ? "farkas_valid(%s) = %s"
            .formatted(target.text(all.subList(0, all.size() - 1)), all.getLast().text())
        : call.form().text(all);
  }

  private static String thunk(Call call) {
    if (call.kind() == CppInterface.Kind.PROGRAM) {
      return "farkas_out->number = farkas_main(farkas_in[0].number, (char **)farkas_in[1].pointer,"
          + " (char **)farkas_in[2].pointer);";
    }
    Value result = call.result();
    boolean isStandard =
        result.objectClass().filter(it -> it.startsWith("std::")).isPresent()
            && (result.passing() == Passing.COPY || result.passing() == Passing.REFERENCE);
    return storedResult(call)
        + (isStandard
            ? " farkas_note_size(*(const %s *)farkas_out->pointer, 0);"
                .formatted(CppSupport.declarable(result.spelling()))
            : "");
  }

  private static String storedResult(Call call) {
    String value = expression(call);
    Value result = call.result();
    String type = CppSupport.declarable(result.spelling());
    if (result.passing() == Passing.CONSTRUCTION && type.startsWith("std::initializer_list<")) {
      return ("typedef farkas_listed<%1$s> farkas_made; farkas_out->pointer = farkas_scoped(::new"
              + " (farkas_storage(sizeof(farkas_made), alignof(farkas_made)))"
              + " farkas_made(%1$s%2$s));")
          .formatted(type, value);
    } else if (result.passing() == Passing.COPY || result.passing() == Passing.CONSTRUCTION) {
      return ("static_assert(std::is_destructible<%1$s>::value, \"\"); farkas_out->pointer ="
              + " farkas_scoped(::new (farkas_storage(sizeof(%1$s), alignof(%1$s))) %1$s%2$s);")
          .formatted(type, result.passing() == Passing.COPY ? "(" + value + ")" : value);
    } else if (result.passing() == Passing.REFERENCE) {
      return "const %s &farkas_result = %s; farkas_out->pointer = (void *)__builtin_addressof(farkas_result);"
          .formatted(type, value);
    }
    return switch (result.type()) {
      case CType.Void _ -> "(void)(" + value + ");";
      case CType.Pointer _ -> "farkas_out->pointer = (void *)(" + value + ");";
      case CType.Floating _ -> "farkas_out->real = farkas_valid(" + value + ");";
      default -> "farkas_out->number = (long)farkas_valid(" + value + ");";
    };
  }
}
