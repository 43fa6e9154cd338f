package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.Programs;

/** The consistency rules of lcov 2, and its {@code genhtml} if that is on the PATH. */
public final class LcovCheck {
  private LcovCheck() {}

  public static void assertConsistent(Path file) throws Exception {
    assertRules(file);
    String version = Programs.run(file.getParent(), "genhtml", "--version");
    boolean mcdc = Files.readString(file).contains("\nMCDC:");
    if (version.matches(mcdc ? "(?s).* version 2\\.[2-9].*" : "(?s).* version 2\\..*")) {
      List<String> command = new ArrayList<>(List.of("genhtml", "--branch-coverage", "-o", "lcov"));
      command.addAll(mcdc ? List.of("--mcdc-coverage", file.toString()) : List.of(file.toString()));
      Programs.run(file.getParent(), command.toArray(String[]::new));
    }
  }

  /** Needs no source files. */
  public static void assertRules(Path file) throws IOException {
    List<String> records = List.of(Files.readString(file).split("end_of_record\n", 0));
    assertThat(records).allSatisfy(LcovCheck::assertRules);
  }

  private static void assertRules(String record) {
    TreeMap<Integer, Boolean> lines = new TreeMap<>();
    fields(record, "DA").forEach(each -> lines.put(Integer.valueOf(each[0]), hit(each[1])));
    assertThat(lines).isNotEmpty();

    Map<Integer, Boolean> branches = new HashMap<>();
    fields(record, "BRDA")
        .forEach(
            each -> branches.merge(Integer.valueOf(each[0]), hit(each[3]), Boolean::logicalOr));
    branches.forEach((line, taken) -> assertThat(lines).as(record).containsEntry(line, taken));

    Map<String, Boolean> ran = new HashMap<>();
    fields(record, "FNDA").forEach(each -> assertThat(ran.put(each[1], hit(each[0]))).isNull());
    TreeMap<Integer, Boolean> starts = new TreeMap<>();
    fields(record, "FN")
        .forEach(
            each -> starts.merge(Integer.valueOf(each[0]), ran.get(each[1]), Boolean::logicalOr));
    starts.forEach(
        (start, hit) -> {
          Integer next = starts.higherKey(start);
          Map<Integer, Boolean> own =
              next == null ? lines.tailMap(start) : lines.subMap(start, next);
          assertThat(own).as(record).containsKey(start);
          assertThat(own.containsValue(true)).as("line %d of%n%s", start, record).isEqualTo(hit);
        });
  }

  private static Stream<String[]> fields(String record, String tag) {
    return record
        .lines()
        .filter(line -> line.startsWith(tag + ":"))
        .map(line -> line.substring(tag.length() + 1).split(",", -1));
  }

  private static boolean hit(String count) {
    return !count.equals("0") && !count.equals("-");
  }
}
