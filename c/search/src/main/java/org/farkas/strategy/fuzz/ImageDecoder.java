package org.farkas.strategy.fuzz;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.MainArguments;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.fuzz.Field;
import org.farkas.testcase.fuzz.Fuzzer;
import org.farkas.testcase.fuzz.Image;
import org.farkas.testcase.fuzz.ImageFormat;
import org.jspecify.annotations.NullMarked;

/** Turns a find of the fuzzer into an input vector, with only the stub calls that its run made. */
@NullMarked
final class ImageDecoder {
  private static final int MIN_ELEMENTS = 8;

  private final ImageFormat format;
  private final Image image;
  private final List<ObjectValue> values;

  /** By object, the bytes that its sequences use, or that pointers and lengths count on. */
  private final Map<Integer, Long> usedBytes = new HashMap<>();

  private final SourceModel source;
  private final Map<String, Integer> made;
  private final Fuzzer.Ending ending;

  ImageDecoder(SourceModel source, ImageFormat format, Fuzzer.Find find) {
    this.source = source;
    this.format = format;
    this.image = find.image();
    this.ending = find.ending();
    this.made = find.stubCalls();
    this.values = new ArrayList<>(format.base().values());
    format.blocks().forEach(this::readMemory);
    format.fields().forEach(this::read);
  }

  Fuzzer.Ending ending() {
    return ending;
  }

  /** Whether {@link #compact} differs from {@link #whole}. */
  boolean hasSpareRoom() {
    return usedBytes.keySet().stream()
        .map(format.base()::object)
        .anyMatch(object -> shortened(object).count() < object.count());
  }

  /** The inputs on which the fuzzer ran. */
  InputVector whole() {
    return inputs(object -> object);
  }

  /** The same with short buffers. Its run is another if it reads beyond what they hold. */
  InputVector compact() {
    return inputs(this::shortened);
  }

  private void readMemory(ImageFormat.Block block) {
    if (block instanceof ImageFormat.Memory(int offset, int object, int size)) {
      byte[] bytes = values.get(object).bytes();
      System.arraycopy(image.bytes(offset, size), 0, bytes, 0, size);
      values.set(object, new ObjectValue(bytes, values.get(object).pointers()));
    } else if (block instanceof ImageFormat.Pointer pointer) {
      int index =
          ByteBuffer.wrap(image.bytes(pointer.offset(), Integer.BYTES))
              .order(ByteOrder.LITTLE_ENDIAN)
              .getInt();
      PointerTarget target = pointer.choices().get(Math.floorMod(index, pointer.choices().size()));
      values.set(pointer.object(), pointer.slot().set(values.get(pointer.object()), target));
      if (target instanceof PointerTarget.Into into && into.offsetBytes() > 0) {
        usedBytes.merge(into.object(), into.offsetBytes(), Math::max);
      }
    }
  }

  private void read(Field field) {
    ImageFormat.Block block = format.blocks().get(field.block());
    if (block instanceof ImageFormat.Characters text) {
      byte[] bytes = new byte[values.get(text.object()).sizeBytes()];
      for (int i = 0; i < image.length(field); i++) {
        long cell = CType.IntKind.INPUT_CHARACTER | image.get(field, i);
        ObjectValue.putBits(bytes, (long) i * Short.SIZE, Short.SIZE, cell);
      }
      values.set(text.object(), new ObjectValue(bytes, new TreeMap<>()));
      usedBytes.put(text.object(), (long) image.length(field) * Short.BYTES);
    } else if (block instanceof ImageFormat.Memory memory && field.isSequence()) {
      long end = field.bitOffset(image.length(field)) / Byte.SIZE - memory.offset();
      usedBytes.merge(memory.object(), end, Math::max);
    }
  }

  /** Sizes are powers of two, which leaves room for a solver to extend the test. */
  private InputObject shortened(InputObject object) {
    Long used = usedBytes.get(object.id());
    if (used == null
        || !object.guessedCount()
        || object.origin() instanceof InputObject.StubOutput
        || !(object.elementType() instanceof CType.Int
            || object.elementType() instanceof CType.Floating)) {
      return object;
    }
    long elements = Math.max(MIN_ELEMENTS, used / object.elementType().sizeBytes());
    long count = Long.highestOneBit(2 * elements - 1) + (object.terminated() ? 1 : 0);
    return count < object.count() ? object.withCount(count, List.of()) : object;
  }

  private InputVector inputs(UnaryOperator<InputObject> resized) {
    InputVector base = format.base();
    List<InputObject> objects =
        IntStream.range(0, base.objectCount()).mapToObj(base::object).map(resized).toList();
    List<ObjectValue> cut = new ArrayList<>();
    for (InputObject object : objects) {
      cut.add(values.get(object.id()).resized(object.sizeBytes()));
    }
    int own = base.layout().objects().size();
    InputLayout layout =
        base.layout()
            .with(
                base.layout().function(),
                objects.subList(0, own).stream().map(each -> within(each, objects)).toList());
    InputVector all =
        new InputVector(layout, objects.subList(own, objects.size()), cut, List.of(), List.of());
    InputVector test = withCalls(all);
    return MainArguments.of(layout).map(each -> each.with(test, each.number(test))).orElse(test);
  }

  /** Without the choices of its pointers that lie beyond a shortened object. */
  private static InputObject within(InputObject object, List<InputObject> objects) {
    Predicate<PointerTarget> exists =
        to ->
            !(to instanceof PointerTarget.Into into)
                || into.offsetBytes() <= objects.get(into.object()).sizeBytes();
    return object.withCount(
        object.count(),
        object.slots().stream()
            .map(slot -> slot.withChoices(slot.choices().stream().filter(exists).toList()))
            .toList());
  }

  private InputVector withCalls(InputVector all) {
    List<ObjectValue> own = all.values().subList(0, all.layout().objects().size());
    PlannedCalls plan = new PlannedCalls(InputVector.of(all.layout(), own));
    for (StubCall call : format.base().stubCalls()) {
      if (call.call() < made.getOrDefault(call.function(), 0)) {
        plan.copy(all, call, object -> object);
      }
    }
    for (Field field : format.fields()) {
      if (format.blocks().get(field.block()) instanceof ImageFormat.Results results) {
        int calls = Math.min(image.length(field), made.getOrDefault(results.stub(), 0));
        for (int call = 0; call < calls; call++) {
          int size = results.resultBytes();
          plan.addResult(
              source, results.stub(), call, image.bytes(results.offset() + call * size, size));
        }
      }
    }
    return plan.inputs();
  }
}
