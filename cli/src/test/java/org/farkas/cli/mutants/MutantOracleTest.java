package org.farkas.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.cli.CommandLineFixture;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.model.Decision;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the probes of mutants, and the proofs, with native runs on all 8-bit inputs. */
@InTier(Tier.ALL)
class MutantOracleTest extends CommandLineFixture {
  private static final List<String> CHECKS =
      List.of(
          "-fsanitize=signed-integer-overflow,integer-divide-by-zero,shift-exponent,array-bounds",
          "-fsanitize-minimal-runtime");

  @Test
  void noMutantThatDiffersIsProvedEquivalent() throws IOException {
    String traps = Resources.text(getClass(), "mutation/traps.c");
    Set<String> differing = differing(traps);

    generate(
        traps,
        "--all",
        "--criterion",
        "mutation",
        "--budget",
        "1s",
        "--strengthen",
        "off",
        "--not-null",
        "p");

    JsonNode result = result("modules/unit");
    List<String> equivalent =
        result
            .get("items")
            .valueStream()
            .filter(item -> item.get("verdict").asText().equals("infeasible"))
            .map(item -> item.get("id").asText())
            .toList();
    assertThat(result.get("replayMismatches")).isEmpty();
    assertThat(equivalent).hasSizeGreaterThan(10).doesNotContainAnyElementsOf(differing);
  }

  @Test
  void theProbesOfTheTrapsMissNoDifference() throws IOException {
    assertThat(differing(Resources.text(getClass(), "mutation/traps.c"))).hasSizeGreaterThan(20);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void everyRunInWhichAMutantDiffersPassesItsProbe(int seed) throws IOException {
    Random random = new Random(seed);
    StringBuilder text = new StringBuilder("int g, m[2];\n");
    for (int i = 0; i < 12; i++) {
      text.append(
          "long long f%d(signed char a, unsigned char b, int *p) {\n  %s x = %s;\n  %s\n  %s\n  return %s;\n}\n"
              .formatted(
                  i,
                  oneOf(random, "int", "unsigned", "short", "long", "_Bool"),
                  oneOf(random, "a", "b", "a * 16777216"),
                  statement(random, 2),
                  statement(random, 1),
                  expression(random, 2)));
    }

    assertThat(differing(text.toString())).hasSizeGreaterThan(20);
  }

  private static String statement(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 6)) {
      case 0, 1 ->
          "%s %s %s;"
              .formatted(
                  oneOf(random, "x", "x", "a", "g", "*p", "m[1]"),
                  oneOf(random, "=", "=", "+=", "&=", ">>=", "*="),
                  expression(random, 1));
      case 2 -> oneOf(random, "x++;", "--b;", "return x;");
      case 3 ->
          "if (%s) { %s } else { %s }"
              .formatted(
                  expression(random, 2),
                  statement(random, depth - 1),
                  statement(random, depth - 1));
      default -> "if (%s) { %s }".formatted(expression(random, 2), statement(random, depth - 1));
    };
  }

  private static String expression(Random random, int depth) {
    if (depth == 0) {
      return oneOf(
          random,
          "a",
          "a",
          "b",
          "b",
          "x",
          "x",
          "g",
          "*p",
          "m[b & 1]",
          "0",
          "1",
          "31",
          "255u",
          "-1");
    }
    String left = expression(random, random.nextInt(depth));
    String right = expression(random, depth - 1);
    return switch (random.nextInt(8)) {
      case 0 ->
          "(%s(%s))".formatted(oneOf(random, "-", "~", "!", "(signed char)", "(unsigned)"), right);
      case 1 -> "(%s ? %s : %s)".formatted(right, left, expression(random, 0));
      case 2, 3 ->
          "(%s %s %s)"
              .formatted(
                  left, oneOf(random, "+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>"), right);
      case 4 -> "(%s %s %s)".formatted(left, oneOf(random, "&&", "||"), right);
      default ->
          "(%s %s %s)".formatted(left, oneOf(random, "<", "<=", ">", ">=", "==", "!="), right);
    };
  }

  private static String oneOf(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** The ids of the mutants that differ on some input. Fails if a probe is wrong. */
  private Set<String> differing(String text) throws IOException {
    Path work = Files.createDirectories(folder.resolve("oracle"));
    MarkRequest marks = new MarkRequest(new MutationCriterion().onRequest());
    Program program =
        ClangFrontEnd.load(source(text), List.of(), List.of(), marks, EntryRequest.DIRECT, work);
    SourceModel model = program.source();
    List<String> names = model.functions().stream().map(FunctionInfo::name).toList();
    Files.writeString(
        work.resolve("tables.h"),
        "#define CONDITIONS %d\n#define FUNCTIONS(X) %s\n#define MUTANTS %s\n"
            .formatted(
                model.conditions().size(),
                names.stream().map(name -> "X(" + name + ")").collect(Collectors.joining(" ")),
                model.decisions().stream()
                    .filter(each -> each.kind() == Decision.Kind.MUTANT)
                    .map(
                        each ->
                            "{%d, %d}"
                                .formatted(
                                    names.indexOf(each.function()), each.conditions().getFirst()))
                    .collect(Collectors.joining(", "))));
    Files.writeString(work.resolve("mutated.c"), program.mutated().text().forSuites());
    Files.writeString(work.resolve("oracle.c"), Resources.text(getClass(), "mutation/oracle.c"));
    String clang = program.clangExecutable().toString();
    List<String> renamings =
        Stream.concat(names.stream(), Stream.of("g", "m"))
            .map(name -> "-D" + name + "=probed_" + name)
            .toList();
    run(work, List.of(clang, "-w", "-c", "mutated.c"), CHECKS);
    run(
        work,
        List.of(clang, "-w", "-c", program.instrumentedFile().toString(), "-o", "probed.o"),
        Stream.concat(CHECKS.stream(), renamings.stream()).toList());
    run(
        work,
        List.of(clang, "-w", "-O1", "-no-pie", "oracle.c", "mutated.o", "probed.o"),
        List.of());
    String output = run(work, List.of(work.resolve("a.out").toString()), List.of());
    assertThat(output).as("%s%n%s", text, model.mutants()).doesNotContain("wrong");
    return output.lines().map(line -> line.replace("differs ", "m")).collect(Collectors.toSet());
  }

  private static String run(Path work, List<String> command, List<String> flags) {
    ToolRun run =
        ToolRun.run(
            Stream.concat(command.stream(), flags.stream()).toList(),
            work,
            Path.of("/dev/null"),
            work.resolve("log"),
            300_000);
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output();
  }
}
