package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.replay.store.StoredJson;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** C++ code that the machine cannot run gets tests from native runs under sanitizers. */
@WithoutLibrarySearch
class CppNativeTest extends CppFixture {
  private static final String WITHOUT_MODELS =
      """
      #include <ctime>
      #include <exception>
      #include <list>
      #include <sstream>
      #include <stdexcept>
      #include <string>
      #include <unordered_map>
      int sensor();
      bool fetch(int *value);

      int streams(const std::string &text) {
        std::istringstream in(text);
        std::string word;
        int number = 0;
        in >> word >> number;
        if (word == "speed") {
          return number > 100 ? 2 : 1;
        }
        return 0;
      }

      static std::unordered_map<int, int> seen = {{1, 10}};

      int remembers(int key) {
        static std::list<int> calls;
        calls.push_back(key);
        if (calls.size() > 1) return -1;
        if (seen.count(key)) return seen[key];
        seen[key] = 1;
        return key == 77777 ? 7 : 0;
      }

      struct Base { int n = 3; virtual ~Base() {} };
      struct Left : virtual Base {};
      struct Right : virtual Base {};
      namespace { struct Both : Left, Right {}; }

      int diamond(int x) {
        Both both;
        if (x == both.n * 1000) return 1;
        return 0;
      }

      int rethrows(int x) {
        std::exception_ptr kept;
        try {
          if (x < 0) throw std::runtime_error("negative");
        } catch (...) {
          kept = std::current_exception();
        }
        if (kept) std::rethrow_exception(kept);
        return x == 4242 ? 1 : 0;
      }

      int stubs() {
        std::ostringstream log;
        int value;
        if (sensor() == 500 && fetch(&value) && value == 9) return 1;
        return 0;
      }

      int buffer(const int *values) {
        std::ostringstream log;
        if (values[20] == 0) return 1;
        return 0;
      }

      std::string stamped(int x) {
        std::ostringstream out;
        out << std::time(nullptr);
        if (x > 5) out << '!';
        return out.str();
      }
      """;

  private static final String FAULTS =
      """
      #include <cassert>
      #include <cstring>
      #include <sstream>
      int overflows(int i) {
        std::ostringstream log;
        int *block = new int[4]();
        int result = 0;
        if (i == 4) result = block[i];
        delete[] block;
        return result;
      }
      int dangles(bool early) {
        std::ostringstream log;
        std::string text(40, 'a'); char &first = text[0];
        if (early) std::string().swap(text);
        return first;
      }
      int copies(bool all) {
        std::ostringstream log;
        char name[4];
        std::strcpy(name, all ? "four" : "one");
        return name[0];
      }
      int adds(bool much) {
        std::ostringstream log; int most = 2147483647;
        return most + (much ? 1 : 0);
      }
      int asserts(bool wrong) {
        std::ostringstream log;
        if (!wrong) log << 1;
        assert(!log.str().empty());
        return 0;
      }
      int follows(const int *p) {
        std::ostringstream log;
        return *p == 3 ? 1 : 0;
      }
      """;

  private static final String UNREPEATABLE =
      """
      #include <cstdlib>
      #include <ctime>
      #include <fstream>
      #include <sstream>
      struct Cell { int n; };
      int uninitialised(bool heap) {
        std::ostringstream log;
        Cell local, *block = new Cell;
        int n = heap ? block->n : local.n;
        delete block;
        return n > 0 ? 1 : 0;
      }
      int by_time() { return std::time(nullptr) % 2 ? 1 : 0; }
      int by_chance() { return std::rand() % 2 ? 1 : 0; }
      int writes_file(int x) {
        std::ofstream out("written-by-a-test");
        return x == 3 ? 1 : 0;
      }
      """;

  private JsonNode project(String text, String budget) throws IOException {
    source(text);
    String out = results().toString();
    assertThat(
            farkas(
                "generate",
                folder.toString(),
                "--out",
                out,
                "--budget",
                budget,
                "--framework",
                "plain"))
        .as(said())
        .isLessThan(2);
    return StoredJson.mapper().readTree(results().resolve("project.json").toFile());
  }

  private static List<String> all(JsonNode project, String list, String... members) {
    List<String> found = new ArrayList<>();
    for (JsonNode each : project.findValue(list)) {
      found.add(
          String.join(" ", List.of(members).stream().map(it -> each.at(it).asText()).toList()));
    }
    return found;
  }

  @Test
  @InTier(Tier.ALL)
  void codeWithoutModelsIsCoveredAndItsTestsAreReused() throws IOException {
    // A run that kept the static list of an earlier one would hide `key == 77777` from the fuzzer.
    assertThat(all(project(WITHOUT_MODELS, "700ms"), "gaps", "/text", "/outcome"))
        .as(said())
        .containsExactly("calls.size() > 1 true");
    String suite = Files.readString(results().resolve("tests/test_unit.cpp"));
    assertThat(suite).contains("diamond(3000), 1", "remembers(77777), 7", "speed");
    assertThat(suite).doesNotContainPattern("stamped\\(\\d+\\), \"");

    project(WITHOUT_MODELS, "700ms");
    assertThat(results().resolve("tests/test_unit.cpp")).hasContent(suite);
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
    assertThat(farkas("explain", results().toString(), "unit.cpp:16")).as(said()).isZero();
    assertThat(words()).contains("confirmed only by native runs under sanitizers");
  }

  @Test
  @InTier(Tier.ALL)
  void aSanitizerReportIsAFindingWithItsLine() throws IOException {
    JsonNode project = project(FAULTS, "300ms");
    assertThat(all(project, "findings", "/kind", "/line"))
        .as(project.toPrettyString())
        .containsExactlyInAnyOrder(
            "access outside the object 8",
            "use of freed memory 16",
            "access outside the object 21",
            "signed integer overflow 26",
            "failing assertion 31");
    assertThat(all(project, "gaps", "/function")).doesNotContain("follows");
  }

  @Test
  @InTier(Tier.ALL)
  void aFileThatCannotBeReadGetsTestsAndNoProofs() throws IOException {
    String text =
        """
        int sensor();
        int limit;
        struct Pool { inline static char bytes[(1 << 30) + 1]; };
        class Gate {
          int twice(int x) { return x == 1234 ? 2 * x : Pool::bytes[5]; }
         public:
          int pass(int x) { return sensor() == 99 && limit > 7 ? twice(x) : x != x ? 1 : 0; }
        };
        """;
    JsonNode project = project(text, "500ms");
    assertThat(all(project, "gaps", "/text", "/outcome", "/verdict"))
        .as(said())
        .containsExactly("x != x true open");
    assertThat(words()).contains("cannot be analysed");
  }

  @Test
  @InTier(Tier.ALL)
  void aRunThatASuiteCannotRepeatIsNoTest() throws IOException {
    JsonNode targets = project(UNREPEATABLE, "200ms").get("targets");
    assertThat(targets.get("notInSuite").asInt()).as(said()).isPositive();
    assertThat(targets.get("covered")).as(said()).isEqualTo(targets.get("notInSuite"));
    assertThat(words()).contains("the native run depends on time", "the native run uses files");
  }
}
