package org.farkas.emit.stubs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.syntax.Literals;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.ObjectInitialisers;
import org.farkas.emit.values.Place;
import org.farkas.emit.values.Subobjects;
import org.farkas.exec.observe.Accesses;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** Writes what one test says about its {@link Effect}s and about the writes to registers. */
@NullMarked
public record EffectText(
    InputVector inputs, SourceModel source, Map<Integer, Place> places, Addresses addresses) {
  /** A number in an object. */
  private record Part(String text, CType type, ValueSpelling spelling) {
    String spelled(ObjectValue value) {
      String code = spelling.scalar(type, value, 0, (int) type.sizeBytes() * Byte.SIZE);
      return type instanceof CType.Int it && !it.signed() && code.matches("\\d{2,9}")
          ? "0x" + Long.toHexString(Long.parseLong(code))
          : code;
    }
  }

  /** They come after all other set-up, which must not use up the reads. */
  public List<String> reads() {
    return Effect.in(inputs)
        .filter(it -> it.kind() == Effect.Kind.READ)
        .flatMap(
            effect ->
                part(effect).stream()
                    .map(
                        part ->
                            OwnNames.mark("farkas_reads_give(%s, %s);")
                                .formatted(
                                    part.text(),
                                    calls(effect)
                                        .map(it -> part.spelled(values(it)))
                                        .collect(Collectors.joining(", ")))))
        .toList();
  }

  public List<String> ofStubs(Stubs stubs) {
    return Effect.in(inputs)
        .flatMap(
            effect ->
                stubs.find(effect.stub()).stream()
                    .flatMap(
                        stub ->
                            calls(effect).flatMap(call -> statement(effect, stub, call).stream())))
        .toList();
  }

  private Optional<String> statement(Effect effect, Stub stub, StubCall call) {
    ObjectValue values = values(call);
    String format =
        OwnNames.mark("farkas_stub_%s(") + stub.stem() + ", " + (call.call() + 1) + ", %s%s);";
    int bits = effect.bytes() * Byte.SIZE;
    return switch (effect.kind()) {
      case READ, SET ->
          part(effect).map(it -> format.formatted("sets", it.text(), ", " + it.spelled(values)));
      case FILL ->
          Optional.of(
              format.formatted(
                  "fills",
                  nameInStub(effect, stub, source),
                  ", "
                      + effect.number().spelling()
                      + IntStream.range(0, effect.count())
                          .mapToObj(
                              i ->
                                  ", "
                                      + Literals.scalar(
                                          effect.number(), values, (long) i * bits, bits))
                          .collect(Collectors.joining())));
      case CALLBACK ->
          Optional.of(
              format.formatted(
                  "calls_back",
                  nameInStub(effect, stub, source),
                  ((CType.Record) effect.type(source).orElseThrow())
                      .fields().stream()
                          .map(it -> ", " + argument(it, values))
                          .collect(Collectors.joining())));
    };
  }

  private String argument(CType.Field field, ObjectValue values) {
    return field.type() instanceof CType.Pointer pointer
        ? "(__INTPTR_TYPE__)("
            + ObjectInitialisers.address(
                addresses, values.targetAt(field.offsetBits() / Byte.SIZE), pointer, field.name())
            + ")"
        : Literals.scalar(
            field.type(), values, field.offsetBits(), (int) field.type().sizeBytes() * Byte.SIZE);
  }

  /** The statements of a stub that carry out the effects which the tests of a suite plan for it. */
  public static List<String> inStub(Stub stub, EmissionRequest request) {
    SourceModel source = request.source();
    return request.tests().stream()
        .flatMap(it -> Effect.in(it.inputs()))
        .filter(it -> it.stub().equals(stub.irName()))
        .sorted(Comparator.comparing(Effect::name, Comparator.reverseOrder()))
        .map(
            effect -> {
              if (effect.isOfObject()) {
                return OwnNames.mark("farkas_play(") + stub.stem() + ", variables);";
              }
              String name = nameInStub(effect, stub, source);
              return "if (%s%s, %s)) %s;"
                  .formatted(
                      OwnNames.mark("farkas_play("),
                      stub.stem(),
                      name,
                      effect.kind() == Effect.Kind.FILL
                          ? OwnNames.mark("farkas_fill(") + name + ")"
                          : name + "(" + arguments(effect, stub, source) + ")");
            })
        .distinct()
        .toList();
  }

  private static String arguments(Effect effect, Stub stub, SourceModel source) {
    List<String> all = new ArrayList<>();
    int listed = 0;
    for (CType type : effect.callback(source).orElseThrow().parameters()) {
      int given = effect.forwarded(all.size(), source);
      all.add(
          given >= 0
              ? stub.parameterNames().get(given)
              : (type instanceof CType.Pointer ? "(void *)(__INTPTR_TYPE__)" : "")
                  + OwnNames.mark("farkas_argument(" + ++listed + ")"));
    }
    return String.join(", ", all);
  }

  private static String nameInStub(Effect effect, Stub stub, SourceModel source) {
    StringBuilder name = new StringBuilder(stub.parameterNames().get(effect.parameter()));
    List<CType> rows = new ArrayList<>(effect.pointee(source).stream().toList());
    for (int offset : List.of(effect.via(), effect.offset())) {
      if (offset >= 0 && !rows.isEmpty()) {
        Subobjects.path(
                new CType.Array(rows.getLast(), Short.MAX_VALUE),
                offset,
                it -> it instanceof CType.Pointer pointer && rows.add(pointer.pointee()))
            .ifPresent(path -> name.append(path.replaceFirst("^\\[0]\\.", "->")));
      }
    }
    return name.toString();
  }

  public List<String> tracing(List<Accesses.Write> writes) {
    return writes.stream()
        .map(
            it ->
                OwnNames.mark("farkas_trace_writes(")
                    + Place.bare(Objects.requireNonNull(places.get(it.object())).name())
                    + ");")
        .distinct()
        .toList();
  }

  public List<String> checks(List<Accesses.Write> writes) {
    List<String> lines = new ArrayList<>();
    for (Accesses.Write write : writes) {
      Part part = part(write.object(), write.span()).orElseThrow();
      lines.add(
          OwnNames.mark("expect_write(%s, %s);")
              .formatted(
                  part.text(),
                  part.spelled(
                      ObjectValue.zero(Long.BYTES).withBits(0, Long.SIZE, write.value()))));
    }
    if (!lines.isEmpty()) {
      lines.add(OwnNames.mark("expect_no_more_writes();"));
    }
    return lines;
  }

  private Stream<StubCall> calls(Effect effect) {
    return inputs.stubCalls().stream().filter(it -> it.function().equals(effect.name()));
  }

  private ObjectValue values(StubCall call) {
    return inputs.values().get(call.result().orElseThrow());
  }

  private Optional<Part> part(Effect effect) {
    return effect
        .object(inputs.layout())
        .flatMap(it -> part(it.id(), new Accesses.Span(effect.offset(), effect.bytes())));
  }

  /** Bit-fields have no address, so they are named by their word. */
  private Optional<Part> part(int object, Accesses.Span span) {
    return Optional.ofNullable(places.get(object))
        .map(
            place -> {
              List<CType> found = new ArrayList<>();
              long size = place.element().sizeBytes();
              return Subobjects.path(
                      place.element(),
                      span.offset() % size,
                      it -> it.isNumber() && it.sizeBytes() == span.bytes() && found.add(it))
                  .map(
                      path ->
                          new Part(
                              Place.bare(Place.member(place.elementAt(span.offset() / size), path)),
                              found.getLast(),
                              place.spelling().ofPart(found.getLast(), span.offset() * Byte.SIZE)))
                  .orElseGet(
                      () ->
                          new Part(
                              "*(volatile __UINT%d_TYPE__ *)((char *)%s + %d)"
                                  .formatted(
                                      span.bytes() * Byte.SIZE, place.start(), span.offset()),
                              Effect.unsigned((int) span.bytes()),
                              ValueSpelling.PLAIN));
            });
  }
}
