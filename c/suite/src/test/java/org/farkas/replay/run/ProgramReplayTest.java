package org.farkas.replay.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.FrontEndPass;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.model.RunEnd;
import org.farkas.replay.InputSketch;
import org.farkas.replay.NativeUnit;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.NativeProgram;
import org.farkas.replay.build.ReplaySource;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.farkas.testing.Modules;
import org.farkas.testing.Sampled;
import org.farkas.trace.TraceReader;
import org.farkas.trace.TraceWord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** From a C file through the front end to native runs. */
class ProgramReplayTest {
  @TempDir Path scratch;

  private Program load(String text) throws IOException {
    Path file = Files.writeString(scratch.resolve("unit.c"), text);
    return ClangFrontEnd.load(file, List.of(), scratch);
  }

  private static InputSketch inputs(Program program, String function) {
    Set<String> variables =
        program.source().variables().stream()
            .filter(v -> !v.constant() && !v.fromSystemHeader() && v.defined())
            .map(VariableInfo::irName)
            .collect(Collectors.toSet());
    return new InputSketch(program.source(), function, variables);
  }

  private NativeReplay start(Program program) {
    NativeProgram built = NativeBuild.build(ReplaySource.of(program), scratch);
    return NativeReplay.start(built, ReplayOptions.DEFAULT, scratch);
  }

  @Test
  void decisionsLeaveTheTraceThatTheReaderKnows() throws IOException {
    Program program =
        load(
            """
            static int f(int a, int b) {
              if (a > 3 && (b == 1 || a == 5)) { return 1; }
              switch (b) { case 2: return 2; default: return 3; }
            }
            int g(int a) { return f(a, 2); }
            """);
    try (NativeReplay replay = start(program)) {
      NativeRun run = replay.run(inputs(program, "f").set("a", 5).set("b", 9).vector(), 1_000);
      assertThat(run.returned().orElseThrow().bits(0, 32)).isEqualTo(1);
      assertThat(new TraceReader(program.source()).read(run.trace()).rows()).hasSize(1);
      NativeRun other = replay.run(inputs(program, "g").set("a", 0).vector(), 1_000);
      assertThat(other.returned().orElseThrow().bits(0, 32)).isEqualTo(2);
      assertThat(new TraceReader(program.source()).read(other.trace()).selections()).hasSize(1);
      assertThat(TraceWord.kind(other.trace().word(0))).isEqualTo(TraceWord.ENTER);
    }
  }

  private int compilations(Program program) {
    return FrontEndPass.counts().get(program.originalFile()).get(FrontEndPass.BITCODE);
  }

  @Test
  void structuresArePassedWithoutCompilingTheFileAgain() throws IOException {
    Program program =
        load(
            """
            typedef struct { float x; union { char c; int i; }; unsigned bits : 3; } Mixed;
            struct __attribute__((packed)) tight { char c; int i; };
            struct large { long all[5]; };
            Mixed stub(struct large, struct tight);
            static Mixed f(Mixed m, struct tight t, struct large l, int last) {
              if (!last) stub(l, t);
              m.i = last;
              return m;
            }
            """);
    try (NativeReplay replay = start(program)) {
      NativeRun run = replay.run(inputs(program, "f").set("last", 7).vector(), 1_000);
      assertThat(run.returned().orElseThrow().bits(32, 32)).isEqualTo(7);
    }
    assertThat(NativeBuild.buildForSearches(ReplaySource.of(program), scratch)).isPresent();
    assertThat(compilations(program)).isEqualTo(1);
  }

  @Test
  void anotherCallingConventionGetsAHarnessInTheSameFile() throws IOException {
    Program program = load("__attribute__((ms_abi)) int f(int a) { return a + 1; }");
    try (NativeReplay replay = start(program)) {
      NativeRun run = replay.run(inputs(program, "f").set("a", 41).vector(), 1_000);
      assertThat(run.returned().orElseThrow().bits(0, 32)).isEqualTo(42);
    }
    assertThat(compilations(program)).isEqualTo(2);
  }

  @Test
  void theSanitizersThatAreDerivedFromBitcodeFindEachFaultAtItsLine() throws IOException {
    String text =
        """
        struct Box { int n = 1; ~Box() { n = 0; } int *at() { return &n; } int one() { return 1; } };
        struct Guard { int &n; ~Guard() { n++; } }; [[gnu::nonnull]] void take(void *) {}
        int f(int k) {
          int row[2] = {}, *p = row, most = 2147483647, zero = 0; Box *none = nullptr; double big = 1e30;
          for (int i = 0; i < 2; i++) { int n = *Box().at(); Guard g[1] = {{n}}, h{n}; if (i) break; }
          if (k == 6) return p[2]; // BEYOND_OBJECT
          if (k == 7) { { int gone = 1; p = &gone; } return *p; } // USE_AFTER_SCOPE
          if (k == 8) { p = Box().at(); return *p; } // USE_AFTER_SCOPE
          if (k == 9) return none->one(); // NULL_POINTER
          if (k == 10) return *(int *)((char *)p + 1); // MISALIGNED
          if (k == 11) return most * 2; // SIGNED_OVERFLOW
          if (k == 12) return (-most - 1) / (zero - 1); // SIGNED_OVERFLOW
          if (k == 13) return 1 / zero; // DIVISION_BY_ZERO
          if (k == 14) return 1 >> most; // SHIFT
          if (k == 15) return most << 2; // SHIFT
          if (k == 16) none += k; // POINTER_OVERFLOW
          if (k == 17) return *(bool *)&most; // INVALID_VALUE
          if (k == 18) return big; // FLOAT_CAST
          if (k == 19) return __builtin_clz(zero); // INVALID_ARGUMENT
          if (k == 20) __builtin_unreachable(); // UNREACHABLE
          if (k == 21) take(none); // NULL_POINTER
          return 0;
        }
        """;
    Program program =
        ClangFrontEnd.load(
            Files.writeString(scratch.resolve("unit.cpp"), text), List.of(), scratch);
    try (NativeReplay replay = start(program)) {
      int line = 0;
      for (String code : text.lines().toList()) {
        InputVector inputs = inputs(program, "f").set("k", ++line).vector();
        assertThat(
                replay
                    .runSanitized(inputs, 0, 5_000)
                    .orElseThrow()
                    .problem()
                    .map(it -> it.kind() + " " + it.where().line())
                    .orElse(""))
            .isEqualTo(code.contains("//") ? code.replaceAll(".*// ", "") + " " + line : "");
      }
    }
    assertThat(compilations(program)).isEqualTo(1);
  }

  @Test
  void libraryFunctionsWithoutModelAreStubs() throws IOException {
    Program program =
        load(
            """
            #include <stdio.h>
            #include <stdlib.h>
            #include <time.h>
            int f(void) {
              FILE *log = fopen("log", "w");
              if (log != NULL) { fprintf(log, "%d", 1); fclose(log); return -1; }
              printf("%s", "nothing");
              return rand() + (int)time(NULL);
            }
            """);
    assertThat(ReplaySource.of(program).stubs()).contains("fopen", "fclose", "rand", "time");
    assertThat(ReplaySource.of(program).stubs()).doesNotContain("printf", "fprintf");
    try (NativeReplay replay = start(program)) {
      NativeRun run =
          replay.run(
              inputs(program, "f").stubReturns("rand", 0, NativeUnit.INT, 12).vector(), 1_000);
      assertThat(run.returned().orElseThrow().bits(0, 32)).isEqualTo(12);
      assertThat(run.stubCalls().keySet()).containsExactly("fopen", "rand", "time");
    }
  }

  @Test
  void stubsOfTheLibraryMayReturnFunctionPointers() throws IOException {
    Program program =
        load(
            """
            #include <signal.h>
            int f(void) { void (*old)(int) = signal(SIGINT, SIG_IGN); if (old) old(2); return 1; }
            """);
    CType.Pointer handler =
        (CType.Pointer) program.source().function("signal").orElseThrow().type().result();
    String stub = StubNames.forPointerTo((CType.Function) handler.pointee());
    InputSketch inputs = inputs(program, "f");
    ObjectValue pointer = ObjectValue.zero(8).withPointer(0, new PointerTarget.Function(stub));
    int result = inputs.dynamic(new InputObject.StubResult("signal", 0), handler, pointer);
    inputs.stubCall(new StubCall("signal", 0, Optional.of(result), new TreeMap<>()));
    try (NativeReplay replay = start(program)) {
      NativeRun run = replay.run(inputs.vector(), 1_000);
      assertThat(run.end()).isEqualTo(RunEnd.RETURNED);
      assertThat(run.stubCalls()).containsEntry("signal", 1).containsEntry(stub, 1);
    }
  }

  @Test
  void threadLocalVariablesAreReadBack() throws IOException {
    Program program =
        load(
            """
            static _Thread_local long first = 1;
            _Thread_local char second[3] = {4, 5, 6};
            long f(void) { static _Thread_local int calls = 7; second[2] = 9; return ++calls + first; }
            """);
    try (NativeReplay replay = start(program)) {
      NativeRun run = replay.run(inputs(program, "f").vector(), 1_000);
      assertThat(run.returned().orElseThrow().bits(0, 64)).isEqualTo(9);
      assertThat(run.variables().keySet()).containsExactly("f.calls", "first", "second");
      assertThat(run.variables().get("f.calls").bits(0, 32)).isEqualTo(8);
      assertThat(run.variables().get("first").bits(0, 64)).isEqualTo(1);
      assertThat(run.variables().get("second").bytes()).containsExactly(4, 5, 9);
    }
  }

  static Stream<Path> ownPrograms() throws IOException {
    Path checkout = Modules.ROOT.toAbsolutePath().normalize();
    try (Stream<Path> files =
        Stream.concat(
            Files.walk(checkout.resolve("examples")),
            Files.walk(checkout.resolve("benchmarks/data/subjects")))) {
      return files.filter(file -> file.toString().endsWith(".c")).sorted().toList().stream();
    }
  }

  /** All zero and NULL is a run like any other: it ends, and its trace makes sense. */
  @ParameterizedTest
  @MethodSource("ownPrograms")
  @Sampled(every = 5)
  void everyFunctionOfOurOwnProgramsRuns(Path file) {
    Program program = ClangFrontEnd.load(file, List.of(), scratch);
    List<FunctionInfo> functions =
        program.source().functions().stream()
            .filter(f -> f.defined() && !f.fromSystemHeader())
            .toList();
    try (NativeReplay replay = start(program)) {
      for (FunctionInfo function : functions) {
        NativeRun run = replay.run(inputs(program, function.name()).vector(), 1_000);
        new TraceReader(program.source()).read(run.trace());
        assertThat(run.end().kind())
            .as(function.name())
            .isIn(RunEnd.Kind.RETURNED, RunEnd.Kind.CRASHED, RunEnd.Kind.TIMEOUT);
        assertThat(run.end()).as(function.name()).isNotEqualTo(RunAnswer.OVERWRITTEN);
      }
    }
  }
}
