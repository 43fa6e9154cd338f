package org.farkas.emit.syntax;

import java.util.List;
import java.util.stream.Stream;

/**
 * C text that an emitted file carries along, in the order in which it stands there. Each is a file
 * beside this class, and only those that a suite uses are taken.
 */
public enum Helper {
  LIMITS("limits.c", "INT_MIN", "INT_MAX", "LONG_MIN", "LONG_MAX"),
  BOOLEANS("booleans.c", "true", "false"),
  STREAM("farkas_stream.c", "farkas_stream("),
  FILE("farkas_file.c", "farkas_file(", "farkas_reads("),
  READS("farkas_reads.c", "farkas_reads("),
  DEVICE("farkas_device.c", "FARKAS_DEVICE("),
  MAP("farkas_map.c", "farkas_map("),
  STANDARD_INPUT("farkas_input.c", "farkas_standard_input("),
  ENVIRONMENT("farkas_environment.c", "farkas_environment("),
  SET("farkas_set.c", "farkas_set(", "farkas_clear("),
  WATCH(
      "farkas_watch.c",
      "farkas_watch(",
      "farkas_watch_padded(",
      "farkas_changed",
      "farkas_ignore("),
  BITS("farkas_bits.c", "farkas_changed_bits("),
  EFFECTS("farkas_effects.c", "farkas_play("),
  ACCESSES("farkas_accesses.c", "farkas_end_accesses("),
  WRITE("farkas_write.c", "farkas_write("),
  KEEP_TEXT("farkas_keep_text.c", "farkas_keep_text("),
  KEEP_BYTES("farkas_keep_bytes.c", "farkas_keep_bytes("),
  POINTER_AT("farkas_pointer_at.c", "farkas_pointer_at("),
  PLAN("farkas_plan.c", "farkas_plan(", "farkas_answers(", "farkas_returns("),
  SKIP_ROWS("farkas_skip_rows.c", "farkas_skip_rows("),
  NEAR("farkas_near.c", "expect_near(", "farkas_with_near("),
  FREED("farkas_freed.c", "expect_freed("),
  OUTPUT("farkas_output.c", "expect_output("),
  END("farkas_end.c", "farkas_end("),
  STOP("farkas_stop.c", "farkas_count_down(", "FARKAS_UNTIL_IDLE("),
  STOP_IN_STUB("farkas_stop_in_stub.c", "farkas_count_down("),
  STOP_WHEN_IDLE("farkas_stop_when_idle.c", "FARKAS_UNTIL_IDLE("),
  FROM_BITS("from_bits.c", "farkas_float(", "farkas_double("),
  SHOWN(
      "farkas_shown.c",
      "expect_text(",
      "farkas_expect_text(",
      "expect_chars(",
      "expect_call(",
      "expect_nth_call("),
  EXPECT_INT("expect_int.c", "expect_int("),
  EXPECT_UNSIGNED("expect_unsigned.c", "expect_unsigned("),
  EXPECT_TRUE("expect_true.c", "expect_true("),
  EXPECT_DOUBLE("expect_double.c", "expect_double(", "expect_doubles("),
  EXPECT_LONG_DOUBLE("expect_long_double.c", "expect_long_double("),
  EXPECT_POINTER("expect_pointer.c", "expect_pointer("),
  EXPECT_NOT_NULL("expect_not_null.c", "expect_not_null("),
  EXPECT_CHARS("expect_chars.c", "expect_chars("),
  EXPECT_BYTES("expect_bytes.c", "expect_bytes("),
  EXPECT_INTS("expect_ints.c", "expect_ints(", "expect_array("),
  EXPECT_TEXT("expect_text.c", "expect_text(", "farkas_expect_text("),
  EXPECT_OBJECT("expect_object.c", "expect_object("),
  EXPECT_NEAR("expect_near.c", "expect_near("),
  EXPECT_CALL("expect_call.c", "expect_call(", "expect_nth_call("),
  EXPECT_NTH_CALL("expect_nth_call.c", "expect_nth_call("),
  EXPECT_ORDER("expect_order.c", "farkas_command("),
  EXPECT_DOUBLES("expect_doubles.c", "expect_doubles(");

  private final String resource;
  private final List<String> uses;

  Helper(String resource, String... uses) {
    this.resource = resource;
    this.uses = Stream.of(uses).map(OwnNames::markAll).toList();
  }

  /** Whether a text refers to what this helper defines. */
  public boolean usedBy(String text) {
    return uses.stream().anyMatch(text::contains);
  }

  /** The file beside this class. */
  public String resource() {
    return resource;
  }

  public String text() {
    return read(resource);
  }

  /** A C file beside this class. */
  public static String read(String resource) {
    return HelperText.read(Helper.class, resource);
  }
}
