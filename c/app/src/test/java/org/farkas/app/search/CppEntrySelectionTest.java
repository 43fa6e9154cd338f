package org.farkas.app.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.cfg.CallGraph;
import org.farkas.exec.machine.StaticImage;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.source.CppEntry;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How little of a C++ file is planned, compiled and searched. */
@NullMarked
@InTier(Tier.ALL)
class CppEntrySelectionTest {
  private static final String TEXT =
      """
      #include <new>
      void log_line(int level);
      struct Job { virtual int run(int x) { return x; } };
      class Parser : public Job {
       public:
        int run(int x) override { return digit(x); }
       private:
        int digit(int x) { return x > 9 ? 0 : 1; }
      };
      int first(int (*next)(char)) { return next ? next('a') : 0; }
      int second(int (*next)(long)) { log_line(1); return next ? next(2) : 0; }
      """;

  @TempDir Path folder;

  private Program load(String text, EntryRequest entries) throws IOException {
    Path file = Files.writeString(folder.resolve("unit.cpp"), text);
    Path scratch = Files.createTempDirectory(folder, "scratch");
    return ClangFrontEnd.loader(
            file, List.of(), List.of(), MarkRequest.NONE, scratch, StaticImage::after)
        .apply(entries);
  }

  private static Stream<String> callbacks(Program program) {
    return program.module().functions().keySet().stream()
        .filter(name -> name.startsWith("stub.fake_callback"));
  }

  @Test
  void anEntryIsTheSameWithoutTheOthers() throws IOException {
    Program all = load(TEXT, EntryRequest.DIRECT);
    Program one = load(TEXT, EntryRequest.DIRECT.only(each -> each.name().equals("second")));

    assertThat(one.source().function("first").orElseThrow().callable()).isFalse();
    assertThat(one.source().function("second").orElseThrow().parameters())
        .isEqualTo(all.source().function("second").orElseThrow().parameters());
    assertThat(callbacks(one)).hasSize(1).isSubsetOf(callbacks(all).toList());
    assertThat(one.instrumentedFile().resolveSibling("preamble.pch")).exists();
  }

  private static final String LOG =
      """
      #include <string>
      class Log {
       public:
        void add(std::string line) { lines_ += line.size(); }
        // The call is ambiguous, so it does not compile.
        void mark(std::string line) { lines_ = 1; }
        void mark(std::string line, int = 0) { lines_ = 2; }
        bool empty() const { return lines_ == 0; }
        bool full() const { return lines_ > 9; }
       private:
        unsigned long lines_ = 0;
      };
      """;

  private static Set<String> shared(Program program, String entry) {
    return CallGraph.of(program.module()).reachableFrom(List.of(entry)).stream()
        .filter(name -> name.contains("__farkas_routine_") || name.contains("__farkas_thunk_"))
        .collect(Collectors.toSet());
  }

  private static CppEntry entry(Program program, String name) {
    return program.source().function(name).orElseThrow().cpp().orElseThrow().entry().orElseThrow();
  }

  @Test
  void entriesShareTheirSetUpAndLoseOnlyTheCallThatDoesNotCompile() throws IOException {
    Program all = load(LOG, EntryRequest.DIRECT);
    Program one = load(LOG, EntryRequest.DIRECT.only(each -> each.name().equals("Log_full")));

    assertThat(shared(all, "Log_full"))
        .isNotEmpty()
        .isEqualTo(shared(all, "Log_empty"))
        .isEqualTo(shared(one, "Log_full"));
    for (String name : List.of("Log_empty", "Log_full")) {
      CppEntry entry = entry(all, name);
      assertThat(
              all.source()
                  .function(name)
                  .orElseThrow()
                  .entry()
                  .orElseThrow()
                  .earlierSteps()
                  .getFirst()
                  .choices())
          .filteredOn(call -> entry.omitted().contains(call.id()))
          .isNotEmpty()
          .allMatch(call -> call.callee().equals("mark") && call.arguments().size() == 2);
    }
  }

  @Test
  void aPrivateMethodIsSearchedOnlyThroughEntriesThatBuildItsClass() throws IOException {
    StaticHelpers helpers =
        StaticHelpers.of(
            load(
                TEXT + "extern \"C\" int getpid();\nint third() { return getpid(); }\n",
                EntryRequest.DIRECT));

    assertThat(helpers.calledBy("Parser_run")).contains("Parser_digit");
    assertThat(helpers.callers("Parser_digit")).contains("third");
    assertThat(helpers.calledBy("third")).isEmpty();
  }

  @Test
  void headersThatNeedTheRestOfTheFileAreNotPrecompiled() throws IOException {
    Files.writeString(
        folder.resolve("size.hpp"),
        """
        #include <new>
        struct Late;
        template <class T> int size() { return sizeof(T); }
        inline int late() { return size<Late>(); }
        """);
    Program program =
        load(
            "#include \"size.hpp\"\nstruct Late { int x; };\nint f() { return late(); }\n",
            EntryRequest.DIRECT);

    assertThat(program.instrumentedFile().resolveSibling("preamble.pch")).doesNotExist();
    assertThat(program.source().function("f").orElseThrow().callable()).isTrue();
  }
}
