package org.farkas.cli.existing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.cli.fixtures.ProjectFixture;

/** A Java project with tests of its own. */
abstract class JavaMeasureFixture extends ProjectFixture {
  /** Writes a class whose argument, from 1 to 4, chooses one of its five branches. */
  void grade(String module, String name) throws IOException {
    file(
        module + "src/main/java/t/" + name + ".java",
        """
        package t;
        public class %s {
          public static int of(int grade) {
            switch (grade) {
              case 1: return 10;
              case 2: return 20;
              case 3: return 30;
              case 4: return 40;
              default: return 0;
            }
          }
        }
        """
            .formatted(name));
  }

  int measure(String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("measure", root().toString(), "--out", output().toString()));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  /** By the grades of such a class, the existing tests that cover them; 0 is the default. */
  Map<Integer, List<String>> coveringTests(String className) throws IOException {
    Map<Integer, List<String>> tests = new TreeMap<>();
    for (JsonNode item : result(output(), className).get("items")) {
      if (item.path("byExistingTests").asBoolean()) {
        tests.put(
            Integer.valueOf("0" + item.get("text").asText().replaceAll("\\D", "")),
            item.get("tests")
                .valueStream()
                .map(each -> each.asText().replace("existing: ", ""))
                .toList());
      }
    }
    return tests;
  }

  /** The hashes of the project's files, without the output folder. */
  Map<String, String> tree() throws IOException {
    Map<String, String> hashes = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root())) {
      all.filter(each -> !each.startsWith(output()))
          .forEach(each -> hashes.put(each.toString(), ContentHash.ofFile(each)));
    }
    return hashes;
  }
}
