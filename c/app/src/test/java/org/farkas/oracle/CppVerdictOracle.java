package org.farkas.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks the verdicts of a project run on the programs of {@link CppStateGenerator}: no branch that
 * random calls take natively may be infeasible. {@code benchmarks/benchmark cpp} starts this file
 * as a program, so it uses no test library.
 */
public final class CppVerdictOracle {
  private static final int BATCH = 2;

  @SuppressWarnings("InlineFormatString") // a whole program would hide the steps of the oracle
  private static final String DRIVER =
      """
      #include <cstdio>
      #include <random>
      #include <set>
      #include <string>
      static std::set<std::string> taken;
      static bool seen(std::string file, int line, bool value) {
        taken.insert(file + ":" + std::to_string(line) + (value ? " true" : " false"));
        return value;
      }
      static std::mt19937 numbers;
      static int any() { return static_cast<int>(numbers()) >> numbers() %% 32; }
      %s
      int main() {
        for (int round = 0; round < 300; round++) {
      %s  }
        for (auto &each : taken) std::puts(each.c_str());
      }
      """;

  /** Runs Farkas with some arguments. */
  public interface Farkas {
    void run(List<String> arguments) throws Exception;
  }

  /**
   * Branches, each with its file, line and outcome.
   *
   * @param wrong those of the infeasible ones that a native run takes
   */
  public record Verdicts(List<String> infeasible, List<String> wrong) {}

  private CppVerdictOracle() {}

  /** Prints the infeasible branches. The arguments are a number of seeds, a folder and Farkas. */
  public static void main(String[] arguments) throws Exception {
    int count = Integer.parseInt(arguments[0]);
    for (int first = 1; first <= count; first += BATCH) {
      Path folder = Files.createTempDirectory(Path.of(arguments[1]), "states");
      Farkas farkas =
          words ->
              new ProcessBuilder(Stream.concat(Stream.of(arguments[2]), words.stream()).toList())
                  .inheritIO()
                  .start()
                  .waitFor();
      Verdicts found = check(first, Math.min(BATCH, count + 1 - first), folder, farkas);
      found.infeasible().forEach(each -> System.out.println("infeasible: " + each));
      found.wrong().forEach(each -> System.out.println("wrong: " + each));
    }
  }

  /** Tests a project with the programs of some seeds. Two files include each even one. */
  public static Verdicts check(int first, int count, Path folder, Farkas farkas) throws Exception {
    Path project = Files.createDirectories(folder.resolve("project"));
    StringBuilder includes = new StringBuilder();
    StringBuilder calls = new StringBuilder();
    for (int seed = first; seed < first + count; seed++) {
      CppStateGenerator.Program program = CppStateGenerator.generate(seed);
      String header = "s%d.hpp".formatted(seed);
      String include = "#include \"%s\"\n".formatted(header);
      Files.writeString(project.resolve(header), spelled(program.header(), "", ""));
      Files.writeString(
          folder.resolve(header),
          spelled(program.header(), "seen(\"%s\", __LINE__, ".formatted(header), ")"));
      append(project.resolve("a.cpp"), include + program.uses());
      append(
          project.resolve(seed % 2 == 0 ? "b.cpp" : "a.cpp"),
          (seed % 2 == 0 ? include : "") + program.otherUses());
      includes.append(include);
      calls.append(program.calls());
    }
    Files.writeString(folder.resolve("driver.cpp"), DRIVER.formatted(includes, calls));
    CppDifferential.output(folder, "g++", "-w", "driver.cpp", "-o", "driver");
    List<String> taken = CppDifferential.output(folder, folder.resolve("driver").toString());

    // A test wins over a proof, so a small budget shows more wrong proofs.
    Path out = folder.resolve("out");
    String options =
        "--criterion=branch --budget=200ms --deterministic --strengthen=off --framework=plain";
    List<String> arguments =
        new ArrayList<>(List.of("generate", project.toString(), "--out=" + out));
    arguments.addAll(List.of(options.split(" ", -1)));
    farkas.run(arguments);
    List<String> infeasible = new ArrayList<>();
    JsonNode result = new ObjectMapper().readTree(out.resolve("project.json").toFile());
    for (JsonNode item :
        result.findValues("gaps").stream().flatMap(JsonNode::valueStream).toList()) {
      if (item.required("verdict").asText().equals("infeasible")) {
        infeasible.add(
            "%s:%s %s"
                .formatted(
                    item.required("file").asText(),
                    item.required("line").asText(),
                    item.required("outcome").asText()));
      }
    }
    if (taken.stream().noneMatch(each -> each.matches("s\\d+\\.hpp:\\d+ true"))
        || !infeasible.stream().allMatch(each -> each.matches("s\\d+\\.hpp:\\d+ (true|false)"))) {
      throw new IOException("the branches cannot be compared: " + infeasible + taken);
    }
    return new Verdicts(infeasible, infeasible.stream().filter(taken::contains).toList());
  }

  private static String spelled(String text, String open, String close) {
    return text.replace(CppStateGenerator.OPEN, open).replace(CppStateGenerator.CLOSE, close);
  }

  private static void append(Path file, String text) throws IOException {
    Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
