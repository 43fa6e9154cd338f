import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** One run of Farkas and one of libFuzzer on a subject, both measured by llvm-cov. */
@NullMarked
final class FuzzTrial {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CLANG = "clang-19";

  /** Counters live in the profile's file, so those of forked tests are kept. */
  private static final String COVERAGE =
      "-w -O0 -fprofile-instr-generate -fcoverage-mapping -mllvm -runtime-counter-relocation";

  /** The files of a library refer to much that the subject never calls. */
  private static final String LINKING = "-no-pie -Wl,--unresolved-symbols=ignore-all -lm";

  private static final Pattern BUILD_COMMAND = Pattern.compile("(?m)^ \\* +gcc (.*)");

  /**
   * Branch outcomes in the functions that have targets.
   *
   * @param seconds of Farkas's whole command
   */
  record Result(int branches, int farkas, int libFuzzer, double seconds) {}

  private record Coverage(int branches, int covered) {}

  private final FuzzSubject subject;
  private final Path folder;
  private final int seconds;
  private final int seed;

  FuzzTrial(FuzzSubject subject, Path folder, int seconds, int seed) {
    this.subject = subject;
    this.folder = folder;
    this.seconds = seconds;
    this.seed = seed;
  }

  Result run() throws IOException, InterruptedException {
    Generated generated = generate();
    Set<String> functions =
        generated
            .result()
            .required("items")
            .valueStream()
            .map(item -> item.required("function").asText())
            .collect(Collectors.toSet());
    runSuite(generated.folder().resolve("tests"));
    runLibFuzzer();
    Coverage farkas = coverage("suite", functions);
    Coverage libFuzzer = coverage("replay", functions);
    if (farkas.branches() != libFuzzer.branches()) {
      throw new IOException(subject.name() + ": the suite and the driver compile different code");
    }
    return new Result(
        farkas.branches(), farkas.covered(), libFuzzer.covered(), generated.seconds());
  }

  private Generated generate() throws IOException, InterruptedException {
    String common = "--criterion branch,condition --scope all --workers 1 --strengthen off";
    List<String> options = new ArrayList<>(List.of(common.split(" ", -1)));
    options.addAll(List.of("--budget", seconds + "s", "--seed", String.valueOf(seed)));
    subject.linked().forEach(file -> options.addAll(List.of("--with", file.toString())));
    options.addAll(subject.options());
    options.add("--");
    options.addAll(subject.flags());
    return Generated.of(Arguments.ROOT, folder, subject.file(), subject.function(), options);
  }

  /** Builds the suite with the commands in its first comment, and runs it. */
  private void runSuite(Path tests) throws IOException, InterruptedException {
    String program = "test_" + subject.function();
    Matcher command = BUILD_COMMAND.matcher(Files.readString(tests.resolve(program + ".c")));
    while (command.find()) {
      shell("cd %s && %s %s %s".formatted(quoted(tests), CLANG, command.group(1), COVERAGE));
    }
    Files.move(tests.resolve(program), folder.resolve("suite"));
    shell("LLVM_PROFILE_FILE=suite%c.profraw ./suite");
  }

  /** Fuzzes optimised code. After a crash, libFuzzer starts again with the time that is left. */
  private void runLibFuzzer() throws IOException, InterruptedException {
    String sources =
        Stream.of(
                subject.flags().stream(),
                Stream.of("-DSUBJECT=\"" + subject.file() + "\"", subject.driver()),
                subject.linked().stream())
            .<Object>flatMap(each -> each)
            .map(FuzzTrial::quoted)
            .collect(Collectors.joining(" "));
    shell("%s -w -O2 -fsanitize=fuzzer %s %s -o fuzzer".formatted(CLANG, sources, LINKING));
    shell("%s %s -fsanitize=fuzzer %s %s -o replay".formatted(CLANG, COVERAGE, sources, LINKING));
    Files.createDirectory(folder.resolve("corpus"));
    double left = seconds;
    for (int start = 0; left >= 0.5; start++) {
      // libFuzzer stops one second after its limit.
      long limit = Math.max(1, Math.round(left) - 1);
      String command =
          "./fuzzer corpus -use_value_profile=1 -timeout=1 -max_total_time=%d -seed=%d"
              .formatted(limit, 1_000 * seed + start);
      left -= tried(command).seconds();
    }
    shell("LLVM_PROFILE_FILE=replay%c.profraw ./replay corpus -runs=0");
  }

  private Coverage coverage(String program, Set<String> functions)
      throws IOException, InterruptedException {
    shell("llvm-profdata-19 merge -o %1$s.profdata %1$s.profraw".formatted(program));
    shell("llvm-cov-19 export %1$s -instr-profile=%1$s.profdata > %1$s.json".formatted(program));
    int branches = 0;
    int covered = 0;
    JsonNode export = JSON.readTree(folder.resolve(program + ".json").toFile());
    for (JsonNode function : export.requiredAt("/data/0/functions")) {
      // Static functions have their file as a prefix, and both programs rename main.
      String name = function.required("name").asText().replaceFirst("^.*[:;]", "");
      boolean renamed = name.equals("farkas_user_main") || name.equals("subject_main");
      if (!name.equals("main") && functions.contains(renamed ? "main" : name)) {
        for (JsonNode branch : function.required("branches")) {
          branches += 2;
          covered += Long.signum(branch.get(4).asLong()) + Long.signum(branch.get(5).asLong());
        }
      }
    }
    return new Coverage(branches, covered);
  }

  private void shell(String command) throws IOException, InterruptedException {
    Measured run = tried(command);
    if (run.exit() != 0) {
      throw new IOException("%s: exit code %d: %s".formatted(command, run.exit(), run.output()));
    }
  }

  private Measured tried(String command) throws IOException, InterruptedException {
    return Measured.timed(List.of("sh", "-c", "cd " + quoted(folder) + " && " + command), folder);
  }

  private static String quoted(Object word) {
    return "'" + word.toString().replace("'", "'\\''") + "'";
  }
}
