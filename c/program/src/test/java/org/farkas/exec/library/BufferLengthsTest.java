package org.farkas.exec.library;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BufferLengthsTest {
  @Test
  void aLengthWithAnotherSubjectBelongsOnlyToRawBytes() {
    assertThat(BufferLengths.belong("name", "name_len", false)).isTrue();
    assertThat(BufferLengths.belong("name", "queue_size", false)).isFalse();
    assertThat(BufferLengths.belong("data", "queue_size", true)).isTrue();
    assertThat(BufferLengths.belong("data", "flags", true)).isFalse();
  }

  @Test
  void aLimitIsNoSureSize() {
    assertThat(BufferLengths.isSize("max")).isFalse();
    assertThat(BufferLengths.isSize("buf_len")).isTrue();
  }
}
