package org.farkas.jvm.generate;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.inputs.Inputs;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Makes the files, bytes, dates and amounts of the default search as a programmer would. */
@NullMarked
record InputBuilder(Catalog catalog, Choices choices, SequenceBuilder builder) {
  private static final JavaType BYTES = JavaType.of(byte[].class);
  private static final JavaType PATH = JavaType.of(Path.class);
  private static final int MAX_LISTED_BYTES = 48;

  /** Empty for another type, and at times, so that other means are tried too. */
  Optional<Step> of(Class<?> type, int depth) {
    if (choices.usage().isEmpty()) {
      return Optional.empty();
    }
    if ((type == Path.class || type == File.class)
        && catalog.unit().classPath().hasTemporaryFolders()) {
      return Optional.of(
          type == Path.class ? path(depth) : input("toFile", builder.value(PATH, depth)));
    }
    if (type == byte[].class) {
      return bytes();
    }
    if ((type == Document.class || type == Element.class || type == Node.class)
        && choices.chance(0.9)) {
      return choices
          .xml()
          .map(it -> input("document", it))
          .map(it -> type == Document.class ? it : input("element", it.result()));
    }
    return Visibility.isJdk(type)
            && (choices.isComplete() || choices.chance(type == Pattern.class ? 0.9 : 0.5))
        ? Optional.ofNullable(plain(type))
        : Optional.empty();
  }

  /** The name of a file, for code that takes it as a string. */
  Optional<Step> fileName() {
    return choices.opensFiles()
            && catalog.unit().classPath().hasTemporaryFolders()
            && choices.chance(0.3)
        ? Optional.of(input("nameOf", path(1).result()))
        : Optional.empty();
  }

  private Step path(int depth) {
    List<String> endings =
        catalog.unit().constants().stream()
            .map(String::valueOf)
            .filter(it -> it.matches("\\.[a-z]{1,10}"))
            .toList();
    String ending = endings.isEmpty() || choices.chance(0.2) ? ".txt" : choices.any(endings);
    if (choices.chance(0.25)) {
      return input("path", "output" + ending);
    }
    if (choices.chance(0.1)) {
      return input("folder");
    }
    Step file =
        input(
            "file",
            "input" + ending,
            choices.chance(0.5) ? text().result() : builder.value(BYTES, Math.min(depth, 2)));
    return choices.chance(0.15) ? input("folder") : file;
  }

  private Step text() {
    return input("encoded", choices.literal(String.class));
  }

  static Optional<String> asText(byte[] bytes) {
    return Optional.of(new String(bytes, StandardCharsets.UTF_8))
        .filter(it -> it.matches("[\\s[^\\p{Cntrl}\\x{fffd}]]*"));
  }

  /** A sample, what the test has written so far, a resource of the project's tests, or a text. */
  private Optional<Step> bytes() {
    Optional<byte[]> sample = choices.sample();
    if (sample.isPresent()) {
      return sample
          .flatMap(InputBuilder::asText)
          .map(it -> input("encoded", it))
          .or(() -> sample.map(it -> input("decoded", Base64.getEncoder().encodeToString(it))));
    }
    List<Step> outputs = builder.instancesOf(ByteArrayOutputStream.class);
    if (!outputs.isEmpty() && choices.chance(0.6)) {
      return builder.callOn(
          choices.any(outputs), operation(ByteArrayOutputStream.class, "toByteArray("));
    }
    List<String> resources = catalog.unit().classPath().testResources();
    if (!resources.isEmpty() && choices.chance(0.1)) {
      return Optional.of(input("resource", choices.any(resources)));
    }
    return choices.chance(0.25) ? Optional.of(text()) : Optional.empty();
  }

  /** Dates lie far in the past or in the future. */
  private @Nullable Step plain(Class<?> type) {
    int year = choices.chance(0.5) ? 2020 : 2100;
    Instant time = LocalDate.of(year, 1, 15).atTime(10, 30).toInstant(ZoneOffset.UTC);
    return switch (type.getName()) {
      case "java.util.Date", "java.sql.Date", "java.sql.Timestamp" ->
          call(type, "<init>(J)", time.toEpochMilli());
      case "java.time.Instant", "java.time.OffsetDateTime", "java.time.ZonedDateTime" ->
          call(type, "parse(Ljava/lang/CharSequence;)", time.toString());
      case "java.time.LocalDate" -> call(type, "of(III)", year, 1, 15);
      case "java.time.LocalDateTime" -> call(type, "of(IIIII)", year, 1, 15, 10, 30);
      case "java.util.regex.Pattern" ->
          call(type, "compile(Ljava/lang/String;)", choices.any(List.of(".*", "[a-z]+", "[0-9]+")));
      case "java.math.BigDecimal" -> call(type, "<init>(I)", choices.literal(int.class));
      default -> null;
    };
  }

  /** The test with more bytes, if its code has read beyond their end. */
  static Sequence grown(
      Catalog catalog, Choices choices, Sequence test, Messages.@Nullable Thrown thrown) {
    List<Step> readers =
        test.steps().stream()
            .filter(it -> it.operation().owner() != Inputs.class || it.type().raw() != byte[].class)
            .filter(it -> it.parameters().contains(BYTES))
            .toList();
    if (thrown == null
        || !thrown.type().matches(".*(EOF|BufferUnderflow)Exception")
        || readers.isEmpty()) {
      return test;
    }
    Step reader = choices.any(readers);
    int position = reader.parameters().indexOf(BYTES);
    if (!(reader.arguments().get(position) instanceof Value.Reference used)) {
      return test;
    }
    Step bytes = test.step(used);
    if (bytes.operation().hasElements()
        && bytes.arguments().size() < MAX_LISTED_BYTES
        && choices.chance(0.5)) {
      List<Value> values = new ArrayList<>(bytes.arguments());
      for (int i = choices.random().nextInt(1, 9); i > 0; i--) {
        values.add(new Value.Literal(choices.literal(byte.class)));
      }
      return test.with(
          test.indexOf(bytes.id()),
          new Step(
              bytes.id(),
              bytes.operation(),
              bytes.type(),
              Collections.nCopies(values.size(), JavaType.of(byte.class)),
              values));
    }
    if (bytes.operation().name().equals("padded")
        && bytes.arguments().getLast() instanceof Value.Literal(Integer after)) {
      return test.with(
          test.indexOf(bytes.id()), bytes.with(2, new Value.Literal(2 * after + Long.BYTES)));
    }
    // A header of a fixed size may precede the bytes that matter.
    List<Object> sizes =
        catalog.unit().constants().stream()
            .filter(it -> it instanceof Integer size && size > MAX_LISTED_BYTES / 2)
            .toList();
    boolean skips = !sizes.isEmpty() && choices.chance(0.5);
    SequenceBuilder builder =
        new SequenceBuilder(catalog, choices, test, test.indexOf(reader.id()));
    Step padded =
        new InputBuilder(catalog, choices, builder)
            .input(
                "padded",
                skips ? choices.any(sizes) : 0,
                used,
                skips ? 0 : 16 << choices.random().nextInt(7));
    return builder.replacingNext(reader.with(position, padded.result()));
  }

  private Step input(String name, Object... arguments) {
    return call(Inputs.class, name + "(", arguments);
  }

  private Step call(Class<?> owner, String start, Object... arguments) {
    Operation operation = operation(owner, start);
    return builder.insert(
        operation,
        JavaType.of(operation.result()),
        operation.parameters().stream().map(JavaType::of).toList(),
        Stream.of(arguments)
            .map(it -> it instanceof Value value ? value : new Value.Literal(it))
            .toList());
  }

  /** The member whose name and descriptor start so. */
  private Operation operation(Class<?> owner, String start) {
    return catalog.operations().of(owner).stream()
        .filter(
            it ->
                start.startsWith(it.name())
                    && Operation.key(Objects.requireNonNull(it.member())).startsWith(start))
        .findFirst()
        .orElseThrow();
  }
}
