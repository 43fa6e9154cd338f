package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.testcase.ShapeOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShapeArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "x=0..100, 0, 100",
    "x=-5..-1, -5, -1",
    "x=0x10..0xff, 16, 255",
    "x=-0x80..0x7f, -128, 127",
    "x=0.5..1.5, 0.5, 1.5",
    "x=1e3..2e3, 1000, 2000",
    "x=0..18446744073709551615, 0, 18446744073709551615"
  })
  void rangesAreReadInAnyOfCsNotations(String text, String low, String high) {
    Settings settings = new Settings(List.of(new Setting(Options.RANGE, text)));
    assertThat(ShapeArguments.parse(settings).ranges())
        .containsEntry("x", new ShapeOptions.Range(low, high));
  }

  @Test
  void pathsAreKeptAsTheyAre() {
    ShapeOptions shapes =
        ShapeArguments.parse(
            new Settings(
                List.of(
                    new Setting(Options.RANGE, "s->level=0..5"),
                    new Setting(Options.LENGTH, "list->items = 3"),
                    new Setting(Options.STRING, "name=0"),
                    new Setting(Options.BUFFER, "data"),
                    new Setting(Options.NOT_NULL, "p"),
                    new Setting(Options.NOT_NULL, "p->next"))));
    assertThat(shapes.ranges()).containsOnlyKeys("s->level");
    assertThat(shapes.lengths()).containsEntry("list->items", 3L);
    assertThat(shapes.strings()).containsEntry("name", 0L);
    assertThat(shapes.buffers()).containsExactly("data");
    assertThat(shapes.notNull()).containsExactlyInAnyOrder("p", "p->next");
    assertThat(shapes.globalsAreInputs()).isTrue();
  }
}
