package org.farkas.app.board;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the records of a suite from other output. A record ends with a CRC-16 of its text, whose
 * start value is the key that the image was built with.
 */
@NullMarked
record CheckedLines(int key) {
  private static final Pattern RECORD = Pattern.compile("(.*) ~([0-9a-f]{4})", Pattern.DOTALL);
  private static final int POLYNOMIAL = 0x1021;

  /** With a new key, what an earlier image has left on a serial line is no record. */
  static CheckedLines withNewKey() {
    return new CheckedLines(ThreadLocalRandom.current().nextInt(1, 1 << 15));
  }

  /** The text of a record; empty for any other line. */
  Optional<String> record(RunningCommand.Line line) {
    Matcher parts = RECORD.matcher(line.bytes());
    return parts.matches() && check(parts.group(1)) == Integer.parseInt(parts.group(2), 16)
        ? Optional.of(new RunningCommand.Line(parts.group(1), false).text())
        : Optional.empty();
  }

  int check(String bytes) {
    int check = key;
    for (int i = 0; i < bytes.length(); i++) {
      check ^= bytes.charAt(i) << 8;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        check = ((check << 1) ^ ((check & 0x8000) == 0 ? 0 : POLYNOMIAL)) & 0xffff;
      }
    }
    return check;
  }
}
