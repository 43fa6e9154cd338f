package org.farkas.jvm.agent.inputs;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** Keeps the start of what a run writes to standard output. */
@NullMarked
public final class Printed extends OutputStream {
  public static final Printed OUTPUT = new Printed();

  private static final int MAX_BYTES = 4_096;

  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

  private Printed() {}

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    kept.write(bytes, offset, Math.clamp(MAX_BYTES - (long) kept.size(), 0, length));
  }

  /** The text since the last call. */
  public String take() {
    String text = kept.toString(StandardCharsets.UTF_8);
    kept.reset();
    return text;
  }
}
