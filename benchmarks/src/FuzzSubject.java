import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A function that both Farkas and libFuzzer get.
 *
 * @param linked the other files that it needs
 * @param flags for the compiler
 * @param options for Farkas
 * @param driver libFuzzer's entry; it includes the file that the macro {@code SUBJECT} names
 */
@NullMarked
record FuzzSubject(
    String name,
    Path file,
    String function,
    List<Path> linked,
    List<String> flags,
    List<String> options,
    Path driver) {
  private static final int RULES = 700;

  private static final String RULES_DRIVER =
      """
      #include <stddef.h>
      #define main subject_main
      #include SUBJECT
      static const unsigned char *next, *end;
      int __VERIFIER_nondet_int(void) { return next < end ? *next++ % 8 : 0; }
      int LLVMFuzzerTestOneInput(const unsigned char *data, size_t size)
      {
          next = data, end = data + size;
          mode = 0, gear = 0, load = 5, heat = 7;
          subject_main();
          return 0;
      }
      """;

  /** The subjects under {@code fuzz-drivers} in a folder of working copies, by name. */
  static List<FuzzSubject> in(Path folder) throws IOException {
    Path drivers = folder.resolve("fuzz-drivers");
    List<FuzzSubject> subjects = new ArrayList<>();
    try (Stream<Path> children = Files.isDirectory(drivers) ? Files.list(drivers) : Stream.of()) {
      for (Path each : children.filter(Files::isDirectory).sorted().toList()) {
        subjects.add(read(folder, each));
      }
    }
    return subjects;
  }

  private static FuzzSubject read(Path folder, Path own) throws IOException {
    Properties recipe = new Properties();
    try (Reader reader = Files.newBufferedReader(own.resolve("subject.properties"))) {
      recipe.load(reader);
    }
    for (String key : List.of("repository", "file", "function")) {
      if (!recipe.containsKey(key)) {
        throw new IOException("%s/subject.properties has no key '%s'".formatted(own, key));
      }
    }
    Path copy = folder.resolve(recipe.getProperty("repository"));
    return new FuzzSubject(
        own.getFileName().toString(),
        copy.resolve(recipe.getProperty("file")),
        recipe.getProperty("function"),
        words(recipe, "with").map(copy::resolve).toList(),
        words(recipe, "flags").map(flag -> flag.replace("{copy}", copy.toString())).toList(),
        words(recipe, "options").toList(),
        own.resolve("driver.c"));
  }

  private static Stream<String> words(Properties recipe, String key) {
    return Stream.of(recipe.getProperty(key, "").split("\\s+")).filter(word -> !word.isEmpty());
  }

  /** Writes a state machine of 700 random rules, whose events are the results of a stub. */
  static FuzzSubject manyRules(Path scratch) throws IOException {
    Random random = new Random(3);
    StringBuilder text =
        new StringBuilder(
            """
            extern int __VERIFIER_nondet_int(void);
            int mode = 0, gear = 0, load = 5, heat = 7;
            int step(int event)
            {
            """);
    IntStream.range(0, RULES).forEach(number -> text.append(rule(number, random)));
    text.append(
        """
            return -1;
        }
        int main(void)
        {
            for (;;) {
                int event = __VERIFIER_nondet_int();
                if (event < 1 || event > 6) return 0;
                step(event);
            }
        }
        """);
    return new FuzzSubject(
        "many-rules",
        Files.writeString(scratch.resolve("rules.c"), text),
        "main",
        List.of(),
        List.of(),
        List.of("--globals", "initial"),
        Files.writeString(scratch.resolve("rules_driver.c"), RULES_DRIVER));
  }

  private static String rule(int number, Random random) {
    return """
        if (event == %d && (%s)) {
            load = (load * %d / 10 + %d) %% 300 - 150; heat = (heat + load + %d) / 5 %% 400 - 100;
            mode = %d; gear = %d; return %d;
        }
    """
        .formatted(
            random.nextInt(1, 7),
            Stream.generate(() -> state(random))
                .limit(Math.max(1, random.nextInt(4)))
                .collect(Collectors.joining(" || ")),
            random.nextInt(2, 10),
            random.nextInt(999),
            random.nextInt(999),
            random.nextInt(5),
            random.nextInt(3),
            number);
  }

  private static String state(Random random) {
    return "(mode == %d && gear == %d && load %s %d && heat %s %d)"
        .formatted(
            random.nextInt(5),
            random.nextInt(3),
            random.nextBoolean() ? "<" : ">",
            random.nextInt(-200, 200),
            random.nextBoolean() ? "<" : ">",
            random.nextInt(-200, 200));
  }
}
