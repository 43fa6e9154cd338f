package org.farkas.library.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.ir.MutantSwitch;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.run.SymbolTable;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * A file of a library, compiled with sanitizers and with the marks of its decisions.
 *
 * @param marked empty if none of its code is measured
 * @param millis how long its last compilation took
 */
@NullMarked
public record LibraryObject(
    Path object, Optional<Marked> marked, SymbolTable.Linkage symbols, long millis) {
  private static final String CHECKED = "checked.o";

  /** A trap would not tell a null pointer from a misaligned one. */
  private static final List<String> CHECKS =
      List.of(
          "-w",
          "-Wno-everything",
          "-fno-pic",
          "-fno-pie",
          "-fno-omit-frame-pointer",
          "-fno-stack-protector",
          "-fno-common",
          "-fbracket-depth=100000",
          "-fsanitize=address,undefined",
          "-fsanitize-trap=undefined",
          "-fno-sanitize-trap=null",
          "-fno-sanitize-recover=null",
          "-fsanitize-address-use-after-return=never",
          "-fno-sanitize-address-use-after-scope",
          "-fno-sanitize-address-globals-dead-stripping",
          "-fno-sanitize-address-use-odr-indicator",
          "-fno-sanitize-ignorelist");

  private static final List<String> OF_LIBRARY =
      List.of(
          "-gdwarf-4", "-gline-tables-only", "-fsanitize-coverage=func,inline-bool-flag,trace-cmp");

  /** A library goes on after the {@linkplain PassableFault faults} that these checks find. */
  private static final String PASSABLE =
      "null,alignment,signed-integer-overflow,shift,nonnull-attribute,pointer-overflow,"
          + "float-cast-overflow,function,bool";

  private static final List<String> PASSING =
      List.of("-fno-sanitize-trap=" + PASSABLE, "-fsanitize-recover=" + PASSABLE);

  /** The headers of the iterators of maps, lists, deques, hash tables and vectors. */
  private static final List<String> ITERATORS =
      List.of("_tree.h", "_list.h", "_deque.h", "e_policy.h", "l_iterator.h");

  /**
   * The standard library of C++ is most of the code. Only its accesses of memory are checked, and
   * its iterators, which may be null.
   */
  private static final Map<String, String> IGNORED =
      Map.of(
          "-fsanitize-ignorelist=",
          allFilesBut(ITERATORS)
              .map("src:*/include/*c++/*%s\n"::formatted)
              .collect(Collectors.joining("", "[undefined]\n", "")),
          "-fsanitize-coverage-ignorelist=",
          "fun:_ZNSt*\nfun:_ZNKSt*\nfun:_ZSt*\nfun:_ZN9__gnu_cxx*\nfun:_ZNK9__gnu_cxx*\n");

  private static final String C_HOOKS =
      """
      #pragma redefine_extname main %s
      void farkas_guard_arguments(void *);
      #define __builtin_va_start(list, ...) \\
        (__builtin_va_start(list, __VA_ARGS__), farkas_guard_arguments(list))
      void farkas_check_argument(const void *, int, int);
      #define __builtin_va_arg(list, type) __extension__({ \\
        __typeof__(&(list)[0]) farkas_list = (list); \\
        farkas_check_argument( \\
            farkas_list, __builtin_classify_type(*(__typeof__(type) *)0), sizeof(type)); \\
        __builtin_va_arg(farkas_list, type); })
      """
          .formatted(Externals.MAIN);

  private static final String C_SWITCH =
      "extern _Bool __farkas_switch_on(int);\n#define %s(k) __farkas_switch_on(%d + k)\n";

  private static final String CPP_SWITCH =
      MutatedText.ALLOW_NARROWING
          + """
          extern "C" bool __farkas_switch_on(int) noexcept;
          #define %s(k) (!__builtin_is_constant_evaluated() && __farkas_switch_on(%d + k))
          """;

  private static final List<String> OF_MUTANTS =
      List.of(
          "-fno-sanitize=undefined",
          "-mllvm",
          "-asan-instrument-reads=0",
          "-fsanitize-coverage=func,inline-bool-flag,trace-cmp",
          "-g0",
          "-fdata-sections");

  /**
   * With this comparison, clang 20 lets a program add zero to NULL. Earlier versions report that.
   */
  private static final Pattern NULL_PLUS_ZERO = Pattern.compile(" = icmp eq i1 (?=.*!nosanitize)");

  /** A check of a pointer that is NULL for all inputs. An access through it still crashes. */
  private static final Pattern CONSTANT_NULL =
      Pattern.compile("@__ubsan_handle_type_mismatch_v1(?=\\(ptr @\\d+, i64 0\\))");

  private static final String CONSTANT_NULL_HANDLER = "@__ubsan_handle_constant_null";

  /** The decisions of a file. Its slots follow those of the files before it. */
  public record Marked(MeasuredSource.Model model, HitMarks marks, int firstSlot) {
    public int endSlot() {
      return firstSlot + marks.slots();
    }

    /** Gives the name by which a caller knows a function of the model. */
    public UnaryOperator<String> qualifiedNames() {
      Map<String, String> names = new HashMap<>();
      model.functions().forEach(it -> names.put(it.name(), it.qualifiedName()));
      return it -> names.getOrDefault(it, it);
    }

    String text(MeasuredSource source) {
      return marks.stepDeclarations(firstSlot)
          + marks.instrumentSteps(source.text(), source.sites(), source.language() == Language.CPP);
    }

    /** Its part of the slots of all files. */
    public BitSet own(BitSet all) {
      return all.get(firstSlot, endSlot());
    }
  }

  public static LibraryObject of(MeasuredSource source, Marked marked, Path scratch)
      throws IOException {
    Path file = scratch.resolve("marked" + ending(source));
    Files.writeString(file, marked.text(source), StandardCharsets.ISO_8859_1);
    LibraryObject plain =
        source.language() == Language.C
            ? of(file, flagsOf(source), scratch)
            : of(
                expanded(
                    file,
                    flagsOf(source),
                    ofCpp(scratch),
                    scratch.resolve(CHECKED),
                    NativeBuild.CPP_TIMEOUT_MILLIS),
                scratch.resolve(CHECKED));
    return new LibraryObject(plain.object, Optional.of(marked), plain.symbols, plain.millis);
  }

  /**
   * Globs for the ends of all names but those with some endings. Clang's lists have no negation.
   */
  private static Stream<String> allFilesBut(List<String> endings) {
    Map<String, String> before = new TreeMap<>();
    for (String each : endings) {
      for (int i = 1; i <= each.length(); i++) {
        before.merge(each.substring(i), each.substring(i - 1, i), String::concat);
      }
    }
    return before.entrySet().stream().map(it -> "[!%s]%s".formatted(it.getValue(), it.getKey()));
  }

  /** The flags for C++. The search resets the variables by their sections. */
  static List<String> ofCpp(Path scratch) throws IOException {
    List<String> flags = new ArrayList<>(OF_LIBRARY);
    flags.addAll(PASSING);
    for (Map.Entry<String, String> each : new TreeMap<>(IGNORED).entrySet()) {
      Path list = scratch.resolve(each.getKey().replaceAll("\\W", ""));
      flags.add(each.getKey() + Files.writeString(list, each.getValue()));
    }
    flags.addAll(List.of("-fdata-sections", "-ferror-limit=0", "-x", "c++"));
    return flags;
  }

  /** In C, the flags that rename {@code main}, and show each list of arguments to the search. */
  private static List<String> hooks(Language language, Path scratch) throws IOException {
    return language == Language.CPP
        ? List.of()
        : List.of("-include", Files.writeString(scratch.resolve("hooks.h"), C_HOOKS).toString());
  }

  private static String ending(MeasuredSource source) {
    return source.language() == Language.C ? ".c" : ".cpp";
  }

  static List<String> flagsOf(MeasuredSource source) {
    return Stream.concat(source.flags().stream(), Stream.of("-Ulinux", "-Uunix")).toList();
  }

  /** A file without marks. */
  public static LibraryObject of(Path file, List<String> flags, Path scratch) throws IOException {
    if (Language.of(file) == Language.CPP) {
      return compile(file, flags, ofCpp(scratch), scratch.resolve(CHECKED));
    }
    List<String> all =
        Stream.of(flags, OF_LIBRARY, hooks(Language.C, scratch)).flatMap(List::stream).toList();
    Path code = scratch.resolve("checked.ll");
    require(
        run(
            file,
            all,
            Stream.concat(
                    PASSING.stream(),
                    Stream.of("-x", "c", "-S", "-emit-llvm", "-Xclang", "-disable-llvm-passes"))
                .toList(),
            code));
    String checked =
        NULL_PLUS_ZERO
            .matcher(Files.readString(code, StandardCharsets.ISO_8859_1))
            .replaceAll(" = and i1 ");
    Files.writeString(
        code,
        CONSTANT_NULL.matcher(checked).replaceAll(CONSTANT_NULL_HANDLER)
            + "declare void %s(ptr, i64)\n".formatted(CONSTANT_NULL_HANDLER),
        StandardCharsets.ISO_8859_1);
    return compile(code, all, List.of(), scratch.resolve(CHECKED));
  }

  /**
   * Compiles a file with its mutants, whose numbers follow those of the files before it. Only
   * writes are checked, to protect the search. Empty if clang refuses the text, or the time runs
   * out.
   *
   * @param rest the code that follows it
   */
  public static Optional<Path> mutated(
      MeasuredSource source, String rest, int firstNumber, Budget time, Path scratch)
      throws IOException {
    MutatedText text =
        MutatedText.declaring(
            (source.language() == Language.C ? C_SWITCH : CPP_SWITCH)
                .formatted(MutantSwitch.FUNCTION, firstNumber),
            source.text(),
            source.mutants());
    // sanitizer.c knows its variables by the name of this file.
    Path file = scratch.resolve("farkas_mutated" + ending(source));
    Path object = scratch.resolve("mutated.o");
    Path errors = scratch.resolve("errors");
    List<String> last =
        Stream.of(OF_MUTANTS, hooks(source.language(), scratch), CompilerError.storedIn(errors))
            .flatMap(List::stream)
            .toList();
    while (!time.over()) {
      Files.writeString(file, text.forSuites() + rest, StandardCharsets.ISO_8859_1);
      ToolRun run =
          expanded(
                  file,
                  flagsOf(source),
                  last,
                  object,
                  Math.min(time.remainingMillis(), NativeBuild.TIMEOUT_MILLIS))
              .run();
      if (run.succeeded()) {
        return Optional.of(object);
      } else if (!text.dropRefused(CompilerError.read(errors))) {
        DebugLog.log(
            "the mutants of %s do not compile: %.300s", source.model().file(), run.output());
        break;
      }
    }
    return Optional.empty();
  }

  /**
   * The errors of a file.
   *
   * @param step {@code -E} or {@code -fsyntax-only}
   * @param scratch a folder for this check alone
   */
  public static List<CompilerError> errorsOf(
      Path file, List<String> flags, String step, Path scratch) {
    Path object = scratch.resolve("none.o");
    Path errors = scratch.resolve("errors");
    ToolRun run =
        clang(command(file, flags, List.of(step), object), object, NativeBuild.CPP_TIMEOUT_MILLIS)
            .apply(CompilerError.storedIn(errors));
    return run.succeeded() ? List.of() : CompilerError.read(errors);
  }

  /** The preprocessed text of a file; empty if it has errors. */
  public static String preprocessed(Path file, List<String> flags, Path scratch) {
    Path text = scratch.resolve("preprocessed");
    ToolRun run =
        clang(command(file, flags, List.of("-E"), text), text, NativeBuild.CPP_TIMEOUT_MILLIS)
            .apply(List.of());
    return run.succeeded() ? ProjectFiles.text(text, StandardCharsets.ISO_8859_1) : "";
  }

  /** Compiles a text without sanitizers; it has one byte in each char. */
  public static Path plain(String text, List<String> flags, Path scratch) throws IOException {
    Path file = Files.writeString(scratch.resolve("plain.c"), text, StandardCharsets.ISO_8859_1);
    return compile(
            file,
            flags,
            List.of("-fno-sanitize=all", "-Ulinux", "-Uunix"),
            scratch.resolve("plain.o"))
        .object;
  }

  /** A file with sanitizers, but without the hooks of the search. */
  public static LibraryObject compile(Path file, List<String> flags, Path object)
      throws IOException {
    return compile(file, flags, List.of(), object);
  }

  private static LibraryObject compile(
      Path file, List<String> flags, List<String> last, Path object) throws IOException {
    return of(run(file, flags, last, object), object);
  }

  private static LibraryObject of(ObjectCache.Compiled compiled, Path object) throws IOException {
    require(compiled);
    return new LibraryObject(
        object, Optional.empty(), SymbolTable.linkageOf(object), compiled.millis());
  }

  private static void require(ObjectCache.Compiled compiled) {
    LibraryProgram.require(compiled.run(), "it does not compile with sanitizers");
  }

  private static ObjectCache.Compiled run(
      Path file, List<String> flags, List<String> last, Path object) {
    return ObjectCache.Compiled.by(
        clang(
            command(file, flags, last, object),
            object,
            Language.of(file) == Language.CPP
                ? NativeBuild.CPP_TIMEOUT_MILLIS
                : NativeBuild.TIMEOUT_MILLIS),
        List.of());
  }

  /**
   * Compiles a text that already holds the code of the project's headers. In C++, an earlier run
   * may have its object.
   */
  static ObjectCache.Compiled expanded(
      Path file, List<String> flags, List<String> last, Path object, long timeoutMillis) {
    List<String> command = command(file, flags, last, object);
    Function<List<String>, ToolRun> compiler = clang(command, object, timeoutMillis);
    return Language.of(file) == Language.C
        ? ObjectCache.Compiled.by(compiler, List.of())
        : cached(command, ProjectFiles.text(file, StandardCharsets.ISO_8859_1), object, compiler);
  }

  /** Takes the object that an earlier run has made of a C++ text, or else runs the compiler. */
  static ObjectCache.Compiled cached(
      List<String> command, String text, Path object, Function<List<String>, ToolRun> compiler) {
    // Each run has other scratch folders. The text names that of its batch.
    Pattern scratch =
        Pattern.compile(Pattern.quote(object.resolveSibling("..").normalize() + "/") + "[^/]+/");
    List<String> identity =
        Stream.of(command, IGNORED.values().stream().sorted().toList(), List.of(text))
            .flatMap(List::stream)
            .map(it -> scratch.matcher(it).replaceAll(""))
            .toList();
    return ObjectCache.ofUser().compile(identity, Path.of("").toAbsolutePath(), object, compiler);
  }

  static List<String> command(Path file, List<String> flags, List<String> last, Path object) {
    return Stream.of(
            List.of(ClangTools.unpacked().clang().toString()),
            flags,
            BuildSettings.SEMANTICS_FLAGS,
            CHECKS,
            last,
            List.of("-c", file.toString(), "-o", object.toString()))
        .flatMap(List::stream)
        .toList();
  }

  /** Runs a command with further flags. */
  static Function<List<String>, ToolRun> clang(
      List<String> command, Path object, long timeoutMillis) {
    return more -> {
      try (var _ = Activity.COMPILERS.start()) {
        return ToolRun.run(
            Stream.concat(command.stream(), more.stream()).toList(),
            Path.of(object + ".log"),
            timeoutMillis);
      }
    };
  }
}
