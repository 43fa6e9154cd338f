package org.farkas.app.diff.c;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.proof.same.Method;
import org.farkas.proof.same.SameCheck;
import org.farkas.proof.same.Version;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.testing.CompleteSolver;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each function of {@code pairs.c} counts as affected, and is proved only if it is the same. */
class PairCasesTest {
  private static final String TEXT = Resources.text(PairCasesTest.class, "pairs.c");

  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> pair() throws IOException {
    SameCheck check =
        new SameCheck(version(1), version(2), () -> new CompleteSolver(new BitwuzlaTextSolver()));
    return Pattern.compile("(?m)^int (\\w+)\\(.*// (.*)")
        .matcher(TEXT)
        .results()
        .map(it -> dynamicTest(it.group(1), () -> check(check, it.group(1), it.group(2))));
  }

  private static void check(SameCheck check, String function, String verdict) {
    assertThat(check.affected()).contains(function);
    boolean proved =
        Stream.concat(Stream.of(Method.IN_STEP), Method.OTHERS.stream())
            .map(method -> new SameCheck.Claim(function, List.of(), method))
            .anyMatch(it -> check.check(it, CountedWork.HANG_GUARD_MILLIS).obstacle().isEmpty());
    assertThat(proved ? "same" : "different").as(function).isEqualTo(verdict);
  }

  private Version version(int number) throws IOException {
    Path root = Files.createDirectory(folder.resolve("version" + number));
    Files.writeString(root.resolve("unit.c"), TEXT.replaceAll("«(.*?)¦(.*?)»", "$" + number));
    FileCode.Input input = new FileCode.Input("unit.c", List.of(), "unit.c:");
    FileCode code = FileCode.of(input, root, root);
    return FileCode.linked(List.of(code), List.of(code.outline(root)));
  }
}
