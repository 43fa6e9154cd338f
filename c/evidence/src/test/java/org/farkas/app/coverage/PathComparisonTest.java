package org.farkas.app.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.farkas.base.ToolRun;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The board's run-time, compiled for this machine, and the search for the first difference. */
@InTier(Tier.GATE)
class PathComparisonTest {
  private static final String BOARD =
      """
      #include <stdio.h>
      void farkas_report_char(int c) { if (c != 0) putchar(c); }
      int main(void)
      {
          unsigned slot;
          farkas_before_test(1);
          while (scanf("%u", &slot) == 1) __farkas_step(slot);
          farkas_after_test(1);
          return 0;
      }
      """;

  @TempDir Path folder;

  @Test
  void aLongLoopSendsLittleAndEverySlotArrives() {
    int[] path = loop(100_000);
    path[70_000] = 60_000;
    List<String> records = records(path, BoardPath.Window.START);

    assertThat(String.join("", records)).hasSizeLessThan(300);
    assertThat(BoardPath.read(records).slots().stream()).containsExactly(0, 1, 2, 60_000);
    assertThat(compare(path, path)).isEqualTo(new PathComparison.Same());
  }

  @Test
  void slotsArriveWhenTheirTableOverflows() {
    int[] path = IntStream.range(0, 400).map(i -> i % 200 * 129).toArray();

    assertThat(BoardPath.read(records(path, BoardPath.Window.START)).slots().stream())
        .containsExactlyElementsOf(Arrays.stream(path).distinct().boxed().toList());
  }

  @Test
  void theFirstOtherStepIsFoundAnywhere() {
    for (int step : List.of(0, 47, 48, 19_999)) {
      int[] board = loop(20_000);
      board[step] = 7;
      board[19_999] = 7;

      assertDiffers(compare(loop(20_000), board), step, step % 3, 7);
    }
  }

  @Test
  void aPathThatEndsEarlierDiffersWhereItEnds() {
    assertDiffers(compare(loop(100), loop(90)), 90, 0, PathComparison.END);
    assertDiffers(compare(loop(90), loop(500)), 90, PathComparison.END, 0);
  }

  @Test
  void aTraceWithALostLineIsIncomplete() {
    List<String> records = new ArrayList<>(records(loop(48), BoardPath.Window.START));
    assertThat(BoardPath.read(records).end()).isPresent();
    records.remove(1);

    assertThat(BoardPath.read(records).end()).isEmpty();
  }

  private static void assertDiffers(PathComparison.Result result, int step, int host, int board) {
    assertThat(result)
        .isInstanceOfSatisfying(
            PathComparison.Differs.class,
            differs -> {
              assertThat(differs.equalSteps()).isEqualTo(step);
              assertThat(differs.host()).startsWith(host);
              assertThat(differs.board()).startsWith(board);
            });
  }

  private static int[] loop(int steps) {
    return IntStream.range(0, steps).map(i -> i % 3).toArray();
  }

  private PathComparison.Result compare(int[] host, int[] board) {
    return new PathComparison(host, false, window -> BoardPath.read(records(board, window)))
        .compare(BoardPath.read(records(board, BoardPath.Window.START)));
  }

  private List<String> records(int[] path, BoardPath.Window window) {
    try {
      Files.writeString(folder.resolve("board.c"), window.source() + BOARD);
      Path steps =
          Files.write(
              folder.resolve("steps"), Arrays.stream(path).mapToObj(Integer::toString).toList());
      String command = "cc -std=c89 -Wall -Wextra -Werror board.c -o board && ./board";
      ToolRun run =
          ToolRun.run(List.of("sh", "-c", command), folder, steps, folder.resolve("log"), 120_000);
      assertThat(run.succeeded()).as(run.output()).isTrue();
      return run.output().lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
