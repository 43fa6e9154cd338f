package org.farkas.replay.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.stream.Stream;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.junit.jupiter.api.Test;

/** The facts about stubs keep their stored form. */
class SummaryJsonTest {
  private static final String ALL =
      """
      {"f":[{"fact":"allocates","size":0,"count":1,"old":-2,"zeroed":true},\
      {"fact":"releases","parameter":0},{"fact":"neverNull"},\
      {"fact":"returnsOneOf","values":[-1,5000000000]},\
      {"fact":"returnsRange","least":-1,"atMost":2},{"fact":"succeeds","when":"ZERO"},\
      {"fact":"setsErrno"},{"fact":"writesOutput","parameter":1},\
      {"fact":"onlyReads","parameter":2},{"fact":"pointsInto","pointer":-1,"buffer":0},\
      {"fact":"pointsIntoItself","structure":0,"pointer":"at","array":"data"},\
      {"fact":"setsOnly","variables":["errors"]},\
      {"fact":"failsAssertion"}]}\
      """;

  private static StubSummaries read(String text) throws IOException {
    return SummaryJson.read(StoredJson.mapper().readTree(text));
  }

  @Test
  void everyKindIsWrittenAsItWasRead() throws IOException {
    assertThat(SummaryJson.write(read(ALL)).toString()).isEqualTo(ALL);
    assertThat(read(ALL).of("f").facts())
        .<Class<?>>extracting(Object::getClass)
        .containsAll(Stream.of(StubSummary.class.getClasses()).filter(Class::isRecord).toList());
  }

  @Test
  void aDamagedFactIsRefused() {
    assertThatThrownBy(() -> read(ALL.replace("zeroed", "zero"))).hasMessageContaining("'zeroed'");
    assertThatThrownBy(() -> read(ALL.replace("ZERO", "NIL"))).hasMessageContaining("'succeeds'");
    assertThatThrownBy(() -> read(ALL.replace("neverNull", "null"))).hasMessageContaining("'null'");
  }
}
