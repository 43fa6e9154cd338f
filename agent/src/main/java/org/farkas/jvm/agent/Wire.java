package org.farkas.jvm.agent;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The binary form of {@link Messages}. Unlike Java serialisation it creates only those records and
 * plain values, so a child cannot make Farkas run code.
 */
@NullMarked
public final class Wire {
  private static final int MAGIC = 0xFA12CA5E;
  private static final int MAX_LENGTH = 1 << 24;
  private static final int FIRST_TYPE = 128;
  private static final List<Messages.Kind> KINDS = List.of(Messages.Kind.values());

  private static final List<Class<?>> TYPES =
      List.of(
          Messages.Setup.class,
          Messages.SwitchKeys.class,
          Messages.Ready.class,
          Messages.Run.class,
          Messages.RunTest.class,
          Messages.Wanted.class,
          Messages.End.class,
          Messages.Frame.class,
          Messages.Thrown.class,
          Messages.Comparison.class,
          Messages.Snapshot.class,
          Messages.Snapshot.Form.class,
          Messages.Result.class,
          Messages.Batch.class,
          Messages.Mutated.class,
          FakeCalls.class,
          AnswerKey.class,
          Messages.Halted.class,
          Variation.class,
          Variation.Outcome.class,
          SideEffect.class,
          Messages.EndOfSuite.class);

  private static final RecordComponent[][] COMPONENTS = new RecordComponent[TYPES.size()][];
  private static final Constructor<?>[] CONSTRUCTORS = new Constructor<?>[TYPES.size()];

  static {
    for (int i = 0; i < TYPES.size(); i++) {
      COMPONENTS[i] = TYPES.get(i).getRecordComponents();
      CONSTRUCTORS[i] = TYPES.get(i).getDeclaredConstructors()[0];
    }
  }

  private Wire() {}

  public static void send(DataOutputStream out, Record message) throws IOException {
    append(out, message);
    out.flush();
  }

  static void append(DataOutputStream out, Record message) throws IOException {
    out.writeInt(MAGIC);
    try {
      write(out, message);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Reads one message.
   *
   * @throws IOException if the stream ends or holds something else, such as a crash report
   */
  public static Object receive(DataInputStream in) throws IOException {
    try {
      if (in.readInt() == MAGIC && read(in) instanceof Record message) {
        return message;
      }
      throw new IOException("no message");
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IOException("damaged message", e);
    }
  }

  private static void write(DataOutputStream out, @Nullable Object value)
      throws IOException, ReflectiveOperationException {
    switch (value) {
      case null -> out.write('0');
      case String text when isLatin(text) ->
          bytes(out, 't', text.getBytes(StandardCharsets.ISO_8859_1));
      case String text -> {
        head(out, 's', text.length());
        byte[] bytes = new byte[2 * text.length()];
        ByteBuffer.wrap(bytes).asCharBuffer().put(text);
        out.write(bytes);
      }
      case Integer number -> head(out, 'I', number);
      case List<?> list -> {
        head(out, 'l', list.size());
        for (Object each : list) {
          write(out, each);
        }
      }
      // Most of a candidate is these, and reflection is slow.
      case Messages.Slot(int index) -> head(out, 'r', index);
      case Messages.Call call -> {
        head(out, 'c', KINDS.indexOf(call.kind()));
        write(out, String.join("\0", call.owner(), call.name(), call.descriptor(), call.parts()));
        write(out, call.arguments());
      }
      case Record message -> {
        int type = TYPES.indexOf(message.getClass());
        head(out, FIRST_TYPE + type, 0);
        for (RecordComponent each : COMPONENTS[type]) {
          write(out, each.getAccessor().invoke(message));
        }
      }
      case Enum<?> constant -> {
        int index =
            Arrays.asList(constant.getDeclaringClass().getEnumConstants()).indexOf(constant);
        head(out, FIRST_TYPE + TYPES.indexOf(constant.getDeclaringClass()), index);
      }
      case Long number -> wide(out, 'J', number);
      case Double number -> wide(out, 'D', Double.doubleToLongBits(number));
      case Boolean flag -> head(out, 'Z', flag ? 1 : 0);
      case Float number -> head(out, 'F', Float.floatToIntBits(number));
      case Character letter -> head(out, 'C', letter);
      case Short number -> head(out, 'S', number);
      case Byte number -> head(out, 'B', number);
      case BitSet bits -> bytes(out, 'b', bits.toByteArray());
      case byte[] bytes -> bytes(out, 'a', bytes);
      case Map<?, ?> map -> {
        head(out, 'm', map.size());
        for (Map.Entry<?, ?> each : map.entrySet()) {
          write(out, each.getKey());
          write(out, each.getValue());
        }
      }
      default -> throw new IllegalArgumentException("no wire form: " + value.getClass());
    }
  }

  private static boolean isLatin(String text) {
    return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1)
        .equals(text);
  }

  private static void head(DataOutputStream out, int tag, int number) throws IOException {
    out.write(tag);
    out.writeInt(number);
  }

  private static void wide(DataOutputStream out, int tag, long bits) throws IOException {
    head(out, tag, (int) (bits >> 32));
    out.writeInt((int) bits);
  }

  private static void bytes(DataOutputStream out, int tag, byte[] bytes) throws IOException {
    head(out, tag, bytes.length);
    out.write(bytes);
  }

  private static @Nullable Object read(DataInputStream in)
      throws IOException, ReflectiveOperationException {
    int tag = in.readUnsignedByte();
    if (tag == '0') {
      return null;
    }
    int number = in.readInt();
    return switch (tag) {
      case 'I' -> number;
      case 'J' -> (long) number << 32 | Integer.toUnsignedLong(in.readInt());
      case 'D' ->
          Double.longBitsToDouble((long) number << 32 | Integer.toUnsignedLong(in.readInt()));
      case 'Z' -> number != 0;
      case 'F' -> Float.intBitsToFloat(number);
      case 'C' -> (char) number;
      case 'S' -> (short) number;
      case 'B' -> (byte) number;
      case 's' -> ByteBuffer.wrap(in.readNBytes(2 * length(number))).asCharBuffer().toString();
      case 't' -> new String(in.readNBytes(length(number)), StandardCharsets.ISO_8859_1);
      case 'a' -> in.readNBytes(length(number));
      case 'b' -> BitSet.valueOf(in.readNBytes(length(number)));
      case 'r' -> new Messages.Slot(number);
      case 'c' -> {
        String[] texts = String.valueOf(read(in)).split("\0", 4);
        in.skipNBytes(1);
        yield new Messages.Call(
            KINDS.get(number), texts[0], texts[1], texts[2], texts[3], values(in, in.readInt()));
      }
      case 'l' -> values(in, number);
      case 'm' -> {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = length(number); i > 0; i--) {
          map.put(read(in), read(in));
        }
        yield map;
      }
      default -> {
        int type = tag - FIRST_TYPE;
        yield TYPES.get(type).isEnum()
            ? TYPES.get(type).getEnumConstants()[number]
            : CONSTRUCTORS[type].newInstance(values(in, COMPONENTS[type].length).toArray());
      }
    };
  }

  private static List<@Nullable Object> values(DataInputStream in, int count)
      throws IOException, ReflectiveOperationException {
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = length(count); i > 0; i--) {
      values.add(read(in));
    }
    return values;
  }

  private static int length(int number) throws IOException {
    if (number < 0 || number > MAX_LENGTH) {
      throw new IOException("bad length " + number);
    }
    return number;
  }
}
