package org.farkas.frontend.clang;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.base.Deadline;
import org.farkas.frontend.clang.ast.AstNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A walk of a syntax tree starts no process, so it must look at the deadline itself. */
class TreeDeadlineTest {
  @TempDir Path folder;

  private int members(Optional<Budget> deadline) throws IOException {
    return HeaderDeclarations.parsed(
        Files.writeString(folder.resolve("point.c"), "struct point { int x, y; };"),
        List.of(),
        unit -> {
          AstNode point = unit.topLevel().getLast();
          return Deadline.within(deadline, () -> point.children().size());
        });
  }

  @Test
  void aWalkStopsWhenItsTimeIsUp() throws IOException {
    assertThat(members(Optional.empty())).isEqualTo(2);
    assertThatThrownBy(() -> members(Optional.of(Budget.ofMillis(0))))
        .isInstanceOf(Deadline.Passed.class);
  }
}
