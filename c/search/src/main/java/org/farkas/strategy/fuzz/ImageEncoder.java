package org.farkas.strategy.fuzz;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.fuzz.Field;
import org.farkas.testcase.fuzz.Image;
import org.farkas.testcase.fuzz.ImageFormat;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the image that is nearest to a test of any layout. Objects correspond by name and type;
 * what the test lacks keeps its default.
 */
@NullMarked
final class ImageEncoder {
  private final ImageFormat format;
  private final InputVector test;
  private final Map<String, InputObject> byName = new HashMap<>();
  private final Image image;

  private ImageEncoder(ImageFormat format, InputVector test) {
    this.format = format;
    this.test = test;
    this.image = new Image(format.defaults().bytes());
    for (int id = 0; id < test.objectCount(); id++) {
      byName.putIfAbsent(test.object(id).name(), test.object(id));
    }
  }

  static Image of(ImageFormat format, InputVector test) {
    ImageEncoder encoder = new ImageEncoder(format, test);
    format.fields().forEach(encoder::write);
    format.fields().forEach(encoder::fitLength);
    return encoder.image;
  }

  private void write(Field field) {
    switch (format.blocks().get(field.block())) {
      case ImageFormat.Memory block ->
          counterpart(block.object())
              .ifPresent(id -> writeCells(field, block.offset(), test.values().get(id)));
      case ImageFormat.Characters block ->
          counterpart(block.object()).ifPresent(id -> writeText(field, test.characters(id)));
      case ImageFormat.Results block -> writeResults(field, block.stub());
      case ImageFormat.Pointer block ->
          counterpart(block.object())
              .map(id -> test.values().get(id))
              .filter(value -> block.slot().offsetBytes() < value.sizeBytes())
              .ifPresent(value -> image.set(field, 0, choice(block, block.slot().in(value))));
    }
  }

  private Optional<Integer> counterpart(int id) {
    InputObject object = format.base().object(id);
    return Optional.ofNullable(byName.get(object.name()))
        .filter(each -> each.elementType().equals(object.elementType()))
        .map(InputObject::id);
  }

  private void writeCells(Field field, int blockOffset, ObjectValue value) {
    int bits = field.numbers().bits();
    int length = 0;
    for (int i = 0; i < Math.max(1, field.capacity()); i++) {
      long at = field.bitOffset(i) - (long) blockOffset * Byte.SIZE;
      if (at + bits <= (long) value.sizeBytes() * Byte.SIZE) {
        image.set(field, i, value.bits(at, bits));
      }
      length = image.get(field, i) == 0 ? length : i + 1;
    }
    if (field.isSequence()) {
      image.setLength(field, length);
    }
  }

  private void writeText(Field field, byte[] text) {
    image.setLength(field, Math.min(text.length, field.capacity()));
    for (int i = 0; i < image.length(field); i++) {
      image.set(field, i, text[i]);
    }
  }

  private void writeResults(Field field, String stub) {
    for (StubCall call : test.stubCalls()) {
      if (call.function().equals(stub) && call.call() < field.capacity()) {
        call.result()
            .map(id -> test.values().get(id).bits(0, field.numbers().bits()))
            .ifPresent(number -> image.set(field, call.call(), number));
        image.setLength(field, Math.max(image.length(field), call.call() + 1));
      }
    }
  }

  /** A target that is no choice becomes the first one, which is an object if there is any. */
  private int choice(ImageFormat.Pointer block, PointerTarget target) {
    for (int i = 0; i < block.choices().size(); i++) {
      PointerTarget choice = block.choices().get(i);
      if (choice instanceof PointerTarget.Into(int object, long offset)
          ? counterpart(object)
              .map(id -> new PointerTarget.Into(id, offset))
              .equals(Optional.of(target))
          : choice.equals(target)) {
        return i;
      }
    }
    return 0;
  }

  /** Zeros at the end of a buffer are in use if its length says so. */
  private void fitLength(Field number) {
    if (number.lengthOf().isPresent() && !number.isSequence()) {
      Field sequence = format.fields().get(number.lengthOf().getAsInt());
      long length = image.get(number, 0);
      if (length > image.length(sequence) && length <= sequence.capacity()) {
        image.setLength(sequence, (int) length);
      }
    }
  }
}
