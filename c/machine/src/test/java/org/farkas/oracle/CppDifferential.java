package org.farkas.oracle;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.State;
import org.farkas.exec.machine.StaticImage;
import org.farkas.exec.machine.StepResult;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;

/**
 * Compares the machine with g++ on C++ functions {@code unsigned long long run(unsigned)}. The
 * machine runs each input symbolically and then concretely. {@code benchmarks/benchmark cpp} starts
 * this file as a program, so it uses no test library.
 */
public final class CppDifferential {
  private static final long MAX_INSTRUCTIONS = 20_000_000;
  private static final int VECTORS = 4;
  private static final int BATCH = 10;

  private CppDifferential() {}

  /**
   * Prints each difference of the first hierarchies. The arguments are their number and a folder.
   */
  public static void main(String[] arguments) throws Exception {
    int count = Integer.parseInt(arguments[0]);
    for (int first = 1; first <= count; first += BATCH) {
      Path folder = Files.createTempDirectory(Path.of(arguments[1]), "batch");
      hierarchies(first, Math.min(BATCH, count + 1 - first), folder)
          .forEach(each -> System.out.println("difference: " + each));
    }
  }

  /** The differences on the hierarchies of some seeds. */
  static List<String> hierarchies(int first, int count, Path folder) throws Exception {
    List<Integer> seeds = IntStream.range(first, first + count).boxed().toList();
    return differences(
        seeds.stream()
            .map(CppHierarchyGenerator::generate)
            .collect(Collectors.joining("", CppHierarchyGenerator.HEADER, "")),
        seeds.stream().map(seed -> "h" + seed).toList(),
        folder);
  }

  /** The differences on the functions of some namespaces. A run that does not return is one. */
  static List<String> differences(String text, List<String> namespaces, Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("batch.cpp"), text);
    StringBuilder driver =
        new StringBuilder("#include \"batch.cpp\"\n#include <cstdio>\nint main() {\n");
    for (String namespace : namespaces) {
      for (long input : inputs(namespace)) {
        driver.append("std::printf(\"%%llu\\n\", %s::run(%du));\n".formatted(namespace, input));
      }
    }
    Files.writeString(folder.resolve("driver.cpp"), driver + "}\n");
    output(folder, "g++", "-w", "driver.cpp", "-o", "driver");
    Iterator<String> expected = output(folder, folder.resolve("driver").toString()).iterator();
    Program program =
        ClangFrontEnd.loader(
                file,
                List.of(),
                List.of("-w"),
                MarkRequest.NONE,
                Files.createDirectories(folder.resolve("scratch")),
                StaticImage::after)
            .apply(EntryRequest.DIRECT);
    TermContext terms = Simplifications.newContext();
    Machine machine =
        new Machine(program.module(), program.source(), terms, MachineOptions.DEFAULT);
    List<String> differences = new ArrayList<>();
    for (String namespace : namespaces) {
      for (long input : inputs(namespace)) {
        String wanted = expected.next();
        results(program, machine, terms, namespace + "_run", input).stream()
            .filter(each -> !each.equals(wanted))
            .forEach(
                each ->
                    differences.add(
                        "%s::run(%d): %s instead of %s".formatted(namespace, input, each, wanted)));
      }
    }
    return differences;
  }

  private static long[] inputs(String namespace) {
    return new Random(namespace.hashCode()).longs(VECTORS, 0, 1L << Integer.SIZE).toArray();
  }

  private static List<String> results(
      Program program, Machine machine, TermContext terms, String name, long input) {

    FunctionInfo function = program.source().function(name).orElseThrow();
    InputLayout layout =
        LayoutBuilder.build(
            program.source(), function, Set.of(), ShapeOptions.DEFAULT, ShapeGuess.FIRST);
    Term parameter = terms.variable("o0.0.32", Integer.SIZE, Term.VariableKind.INPUT);
    Assignment model = new Assignment(Map.of(parameter, BigInteger.valueOf(input)), Map.of());
    State state = machine.start(layout, ShapeOptions.DEFAULT, model);
    StepResult step = machine.run(state, MAX_INSTRUCTIONS);
    while (step instanceof StepResult.Forked) {
      step = machine.run(state, MAX_INSTRUCTIONS);
    }
    if (!(step instanceof StepResult.Ended ended)) {
      return List.of("no end");
    }
    return List.of(
        result(function, machine.observed(state, ended.end())),
        result(function, machine.runConcretely(state.inputs(model), MAX_INSTRUCTIONS)));
  }

  private static String result(FunctionInfo function, ConcreteRun run) {
    String member = function.cpp().orElseThrow().entry().orElseThrow().result().getFirst().member();
    long offsetBits =
        ((CType.Record) function.type().result())
            .fields().stream()
                .filter(each -> each.name().equals(member))
                .findFirst()
                .orElseThrow()
                .offsetBits();
    return run.returned()
        .map(each -> Long.toUnsignedString(each.value().bits(offsetBits, Long.SIZE)))
        .orElse(run.end().toString());
  }

  static List<String> output(Path folder, String... command) throws Exception {
    Path log = folder.resolve("output.txt");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (!process.waitFor(5, TimeUnit.MINUTES) || process.exitValue() != 0) {
      process.destroyForcibly();
      throw new IOException(command[0] + " failed: " + Files.readString(log));
    }
    return Files.readAllLines(log);
  }
}
