package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.text.CLexer;
import org.farkas.emit.syntax.CodeText;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.api.LibraryApi;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * The definition of a fake.
 *
 * @param forSearch whether it tells the search of its arguments, and logs them only on demand
 */
@NullMarked
record FakeText(FakeFunction fake, LibraryApi api, boolean forSearch) {
  private static String name(int position) {
    return "arg" + (position + 1);
  }

  String definition() {
    CType.Function type = fake.type();
    List<String> parameters = new ArrayList<>();
    type.parameters().forEach(it -> parameters.add(api.declare(it, name(parameters.size()))));
    String head =
        api.declare(
            type.result(),
            "%s(%s%s)"
                .formatted(
                    fake.name(),
                    parameters.isEmpty() ? "void" : String.join(", ", parameters),
                    type.variadic() ? ", ..." : ""));
    List<String> body = body();
    CodeText out = new CodeText();
    if (fake.isStub()) {
      out.line("%s __asm__(\"%s\");".formatted(head, fake.label()));
    }
    out.line(fake.isStub() ? head : "static __attribute__((unused)) " + head).open("{");
    List<String> used = CLexer.words(String.join("\n", body));
    IntStream.range(0, parameters.size())
        .mapToObj(FakeText::name)
        .filter(it -> !used.contains(it))
        .forEach(it -> out.line("(void)" + it + ";"));
    return out.lines(body).close("}").toString();
  }

  private List<String> body() {
    List<String> untyped =
        fake.positions(FakeFunction::isUntyped).stream().map(FakeText::name).toList();
    List<String> items = untyped.stream().map("*(const int64_t *)"::concat).toList();
    return switch (fake.kind()) {
      case ALLOCATE -> List.of("return " + allocation(untyped) + ";");
      case FREE -> answering("farkas_free((void *)%s);".formatted(untyped.getLast()));
      case COMPARE ->
          List.of(
              "int64_t left = %s, right = %s;".formatted(items.get(0), items.get(1)),
              "",
              "return (left > right) - (left < right);");
      case EQUAL -> List.of("return %s == %s;".formatted(items.get(0), items.get(1)));
      case HASH ->
          List.of(
              "return %s %% %d;"
                  .formatted(items.getFirst(), fake.answer() == FakeFunction.Answer.ONE ? 2 : 7));
      case COPY -> List.of("return (void *)%s;".formatted(untyped.getFirst()));
      case DEVICE -> answering(transfer(), afterFailedTransfer());
      case READ -> answering(reading());
      case RECORD ->
          Stream.concat(
                  Stream.concat(logging().stream(), outputs()),
                  answering(
                      fake.buffer() >= 0 && api.has(FakeFunction.Kind.READ)
                          ? "farkas_feed(%s, %s);"
                              .formatted(name(fake.buffer()), name(fake.buffer() + 1))
                          : "")
                      .stream())
              .toList();
    };
  }

  /** The caller may not have initialised them. */
  private Stream<String> outputs() {
    return fake.outputs().stream()
        .map(
            at ->
                "if (%1$s != NULL) {\n        *%1$s = %2$s;\n    }"
                    .formatted(
                        name(at),
                        fake.isStub() && fake.pointer(at).pointee().isNumber()
                            ? "farkas_reading"
                            : "0"));
  }

  /** Two sizes are a count and a size, or for a block that grows, the old and the new size. */
  private String allocation(List<String> untyped) {
    List<String> sizes = fake.positions(CType::isInteger).stream().map(FakeText::name).toList();
    boolean grows =
        untyped.size() > 1
            || (!untyped.isEmpty() && fake.label().matches("(?i).*(realloc|resize).*"));
    if (grows) {
      return sizes.size() > 1 && fake.label().matches("(?i).*array.*")
          ? "farkas_reallocarray(%s, %s, %s)"
              .formatted(untyped.getLast(), sizes.get(0), sizes.get(1))
          : "farkas_realloc(%s, %s)".formatted(untyped.getLast(), sizes.getLast());
    }
    return sizes.size() > 1 || fake.label().matches("(?i).*[cz]alloc.*")
        ? "farkas_calloc(%s, %s)".formatted(sizes.getFirst(), sizes.size() > 1 ? sizes.get(1) : "1")
        : "farkas_malloc(%s)".formatted(sizes.getFirst());
  }

  private String transfer() {
    List<Integer> address = fake.addresses();
    String data = name(fake.buffer());
    String size = name(fake.buffer() + 1);
    String memory =
        "farkas_device_at(%s, %s, %s)"
            .formatted(
                address.size() > 1 ? name(address.getFirst()) : "0", name(address.getLast()), size);
    return "memcpy(%s, %s, %s);"
        .formatted(writesDevice() ? memory : data, writesDevice() ? data : memory, size);
  }

  private boolean writesDevice() {
    return fake.pointer(fake.buffer()).pointeeConst()
        || fake.label().matches("(?i).*(write|prog).*");
  }

  /** A caller that misses the failure of a read would otherwise use what lies on its stack. */
  private List<String> afterFailedTransfer() {
    return writesDevice()
        ? List.of()
        : List.of("    memset(%s, 0, %s);".formatted(name(fake.buffer()), name(fake.buffer() + 1)));
  }

  private String reading() {
    String data = name(fake.buffer());
    String size = name(fake.buffer() + 1);
    if (fake.answer() == FakeFunction.Answer.SIZE) {
      return "%2$s = farkas_take%3$s(%1$s, %2$s);"
          .formatted(data, size, fake.pointer(fake.buffer()).pointee().isChar() ? "_line" : "");
    }
    return "if (farkas_take(%1$s, %2$s) < (size_t)%2$s) {\n        return %3$d;\n    }"
        .formatted(data, size, fake.answer() == FakeFunction.Answer.ZERO ? -1 : 0);
  }

  private List<String> answering(String effect) {
    return answering(effect, List.of());
  }

  private List<String> answering(String effect, List<String> onFailure) {
    CType result = fake.type().result();
    List<String> lines = new ArrayList<>();
    if (result.isNumber()) {
      lines.add("if (farkas_callback_countdown-- == 1) {");
      lines.addAll(onFailure);
      lines.addAll(List.of("    return farkas_callback_result;", "}"));
    }
    if (!effect.isEmpty()) {
      lines.add(effect);
    }
    if (result.isNumber()) {
      lines.add(
          "return %s;"
              .formatted(
                  switch (fake.answer()) {
                    case ZERO -> "0";
                    case ONE -> "1";
                    case SIZE -> name(fake.buffer() + 1);
                  }));
    } else if (!(result instanceof CType.Void)) {
      lines.add(
          result instanceof CType.Pointer
              ? "return NULL;"
              : "return (%s){0};".formatted(api.declare(result, "")));
    }
    return lines;
  }

  private List<String> logging() {
    List<String> lines = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (int i = 0; i < fake.type().parameters().size(); i++) {
      String prefix = lines.isEmpty() ? fake.label().replace("farkas_system_", "") + "(" : ", ";
      String start = "(\"%s\", %s".formatted(prefix, name(i));
      CType type = fake.type().parameters().get(i);
      String shows = name(i);
      if (fake.isBuffer(i)) {
        lines.add("farkas_log_data%s, (long)%s);".formatted(start, name(i + 1)));
      } else if (type instanceof CType.Pointer it && it.pointeeConst() && it.pointee().isChar()) {
        lines.add("farkas_log_data" + start + ", -1);");
        shows += " && *" + shows;
      } else if (type instanceof CType.Pointer it && !(it.pointee() instanceof CType.Function)) {
        lines.add("farkas_log_pointer" + start + ");");
      } else if (fake.isDescriptor(i)) {
        lines.add("farkas_log_text(\"%s_\");".formatted(prefix));
      } else if (type.isInteger() && !fake.isBuffer(i - 1)) {
        lines.add("farkas_log_number" + start + ");");
      }
      if (type.isScalar()) {
        notes.add("if (%s) farkas_note(%d);".formatted(shows, (fake.label() + i).hashCode()));
      }
    }
    lines.add("farkas_log_text(\"%s);\");".formatted(lines.isEmpty() ? fake.label() + "(" : ""));
    return forSearch
        ? Stream.of(notes, List.of("if (farkas_observing) {"), lines, List.of("}"))
            .flatMap(List::stream)
            .toList()
        : lines;
  }
}
