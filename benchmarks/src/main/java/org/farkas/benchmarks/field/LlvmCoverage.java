package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What llvm-cov says about the functions of an object file or a program. */
@NullMarked
public final class LlvmCoverage {
  static final List<String> FLAGS = List.of("-fprofile-instr-generate", "-fcoverage-mapping");

  /** A range of offsets in a file. {@code code} is false for what the preprocessor skips. */
  record Region(int start, int end, boolean code, boolean executed) {
    boolean contains(int offset) {
      return start <= offset && offset < end;
    }

    int length() {
      return end - start;
    }
  }

  /** One function or template instance; {@code body} includes the braces. */
  record Body(Region body, Share branches, List<Region> regions) {
    Optional<Region> innermost(int offset) {
      return regions.stream()
          .filter(region -> region.contains(offset))
          .min(Comparator.comparingInt(Region::length));
    }
  }

  // The columns of a region and of a branch in the output of llvm-cov export.
  private static final int COUNT = 4;
  private static final int FALSE_COUNT = 5;
  private static final int FILE = 5;
  private static final int KIND = 7;
  private static final int SKIPPED = 2;

  private final Map<Path, List<JsonNode>> functions = new TreeMap<>();

  /** Returns the functions of a file as the project compiles it, with no branch covered. */
  public static LlvmCoverage ofSource(CompileEntry entry, boolean headers, Path scratch)
      throws IOException {
    Path folder = Files.createTempDirectory(scratch, "source");
    Path object = folder.resolve("source.o");
    List<String> flags = new ArrayList<>(FLAGS);
    flags.addAll(List.of("-c", "-o", object.toString()));
    if (headers) {
      flags.add("-femit-all-decls"); // else an unused inline function would have no branches
    }
    entry.compile(flags).require("compiling " + entry.file());
    Files.writeString(folder.resolve("empty.profraw"), "");
    return of(object);
  }

  /** Reads the profiles in the folder of the binary. */
  public static LlvmCoverage of(Path binary) throws IOException {
    Path folder = binary.resolveSibling("");
    String export =
        "llvm-profdata-19 merge -o all.profdata *.profraw && llvm-cov-19 export -skip-expansions"
            + " -instr-profile all.profdata \"$0\" >all.json";
    Command run =
        Command.run(folder, Duration.ofMinutes(2), List.of("sh", "-c", export, binary.toString()));
    LlvmCoverage coverage = new LlvmCoverage();
    if (!run.output().contains("no coverage data found")) {
      run.require("llvm-cov");
      JsonNode all = new ObjectMapper().readTree(folder.resolve("all.json").toFile());
      for (JsonNode function : all.at("/data/0/functions")) {
        Path file = Path.of(function.at("/filenames/0").asText()).normalize();
        coverage.functions.computeIfAbsent(file, _ -> new ArrayList<>()).add(function);
      }
    }
    return coverage;
  }

  /** Returns the files that define a function. */
  public Set<Path> files() {
    return functions.keySet();
  }

  /** Returns the functions and template instances of a file, as llvm-cov exports them. */
  public List<JsonNode> exported(Path file) {
    return functions.getOrDefault(file, List.of());
  }

  /** Returns the name of the C function whose body holds the line. */
  Optional<String> functionAt(Path file, int line) {
    return functions.getOrDefault(file, List.of()).stream()
        .filter(each -> each.at("/regions/0/0").asInt() <= line)
        .filter(each -> line <= each.at("/regions/0/2").asInt())
        .map(each -> each.path("name").asText().replaceFirst(".*[:;]", "")) // FILE:NAME if static
        .findFirst();
  }

  List<Body> bodies(Path file, SourceText source) {
    List<Body> bodies = new ArrayList<>();
    for (JsonNode function : functions.getOrDefault(file, List.of())) {
      List<Region> regions =
          function
              .path("regions")
              .valueStream()
              .filter(region -> region.path(FILE).asInt() == 0)
              .map(region -> region(region, source))
              .toList();
      Share branches =
          function
              .path("branches")
              .valueStream()
              .flatMap(branch -> Stream.of(branch.path(COUNT), branch.path(FALSE_COUNT)))
              .map(count -> new Share(count.asLong() > 0 ? 1 : 0, 1))
              .reduce(Share.NONE, Share::plus);
      regions.stream()
          .filter(Region::code)
          .max(
              Comparator.comparing((Region each) -> source.text().startsWith("{", each.start()))
                  .thenComparingInt(Region::length))
          .filter(body -> branches.whole() > 0 || source.text().startsWith("{", body.start()))
          .ifPresent(body -> bodies.add(new Body(body, branches, regions)));
    }
    return bodies;
  }

  private static Region region(JsonNode region, SourceText source) {
    return new Region(
        source.offset(region.path(0).asInt(), region.path(1).asInt()),
        source.offset(region.path(2).asInt(), region.path(3).asInt()),
        region.path(KIND).asInt() != SKIPPED,
        region.path(COUNT).asLong() > 0);
  }

  /** Sums branches as llvm-cov does: of the instances of a template, the best one counts. */
  static Share branches(Stream<Body> bodies) {
    Map<Integer, Share> best = new TreeMap<>();
    bodies.forEach(
        each ->
            best.merge(
                each.body().start(),
                each.branches(),
                (a, b) -> new Share(Math.max(a.part(), b.part()), Math.max(a.whole(), b.whole()))));
    return best.values().stream().reduce(Share.NONE, Share::plus);
  }
}
