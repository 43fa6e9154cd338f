package org.farkas.app.project.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LibraryCreditTest {
  private static Mutant mutant(String function, int line) {
    return new Mutant(
        0, function, Mutant.Kind.RELATIONAL, new SourceSpan("a.c", line, 7), "a < b", "a <= b");
  }

  @Test
  void anExecutorGetsTheKillsInItsOwnFunctions() {
    LibraryCredit credit = LibraryCredit.empty(Path.of("/driver"));
    credit
        .kills()
        .add(
            new LibraryKills(
                List.of(mutant("own", 1), mutant("other", 5)),
                List.of(mutant("own", 2), mutant("other", 6)),
                List.of("own", "other"),
                Set.of()));

    String sent = RecordJson.write(credit.packed(Set.of(), List.of("own")));

    assertThat(RecordJson.parse(sent, LibraryCredit.Packed.class).at(Path.of("/executor")).kills())
        .isEqualTo(
            new LibraryKills(
                List.of(mutant("own", 1)), List.of(mutant("own", 2)), List.of("own"), Set.of()));
  }
}
