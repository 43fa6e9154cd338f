package org.farkas.job.options;

import static org.farkas.job.options.Option.Dialect.NOT_CPP;
import static org.farkas.job.options.Option.Dialect.ONLY_CPP;
import static org.farkas.job.options.Option.Effect.SAME_RESULTS;
import static org.farkas.job.options.Option.Form.BY_NAME;
import static org.farkas.job.options.Option.Form.LIST;
import static org.farkas.job.options.Option.Form.PAIRS;
import static org.farkas.job.options.Option.Form.PATH;
import static org.farkas.job.options.Option.Form.PATHS;
import static org.farkas.job.options.Option.Form.WHOLE_LIST;
import static org.farkas.job.options.Option.Group.BUILDING;
import static org.farkas.job.options.Option.Group.CODE;
import static org.farkas.job.options.Option.Group.COMMITTED;
import static org.farkas.job.options.Option.Group.COMMON;
import static org.farkas.job.options.Option.Group.ENUMERATION;
import static org.farkas.job.options.Option.Group.EVOLVE;
import static org.farkas.job.options.Option.Group.INPUTS;
import static org.farkas.job.options.Option.Group.LEVELLING;
import static org.farkas.job.options.Option.Group.OTHER;
import static org.farkas.job.options.Option.Group.OWN_TESTS;
import static org.farkas.job.options.Option.Group.PARALLEL;
import static org.farkas.job.options.Option.Group.REPORTS;
import static org.farkas.job.options.Option.Group.SEARCH;
import static org.farkas.job.options.Option.Group.STRATEGY_CHOICE;
import static org.farkas.job.options.Option.Group.TREES;
import static org.farkas.job.options.Option.Language.C;
import static org.farkas.job.options.Option.Language.JAVA;
import static org.farkas.job.options.Option.Level.COMMAND_LINE;
import static org.farkas.job.options.Option.Level.FILE;
import static org.farkas.job.options.Option.Level.PROJECT;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.farkas.job.options.Option.Default;
import org.farkas.job.options.Option.Trait;
import org.jspecify.annotations.NullMarked;

/**
 * The table of all options of {@code generate}, in the order of the help. It is long because it is
 * the one place that declares them.
 */
@NullMarked
public final class Options {
  private static final List<Option<?>> DECLARED = new ArrayList<>();

  private static final Trait DEFAULT_OUT = new Default("farkas-out");
  private static final Trait CLASS_PATH_FLAGS = new Option.Aliases(List.of("--classpath", "-cp"));
  private static final Trait ONLY_DYNAMOSA =
      new Option.Refusal(
          "is for C; for Java, --strategy chooses the algorithm", "remove --algorithm");

  public static final Option<String> FUNCTION =
      text("function", "NAME", COMMON, LIST, COMMAND_LINE, C, SAME_RESULTS)
          .help(
              "Test only this function (repeatable).",
              "The tests of all other functions stay as they are.");
  public static final Option<String> CLASS =
      text("class", "NAME", COMMON, LIST, COMMAND_LINE, JAVA, SAME_RESULTS)
          .help(
              "Test only this class, such as com.acme.Account (repeatable).",
              "The tests of all other classes stay as they are.");
  public static final Option<String> INCLUDE =
      text("include", "GLOB", COMMON, WHOLE_LIST, PROJECT, SAME_RESULTS)
          .help("Test only the files that match (repeatable).");
  public static final Option<String> EXCLUDE =
      text("exclude", "GLOB", COMMON, LIST, PROJECT, SAME_RESULTS)
          .help("Skip the files and headers that match (repeatable).");
  public static final Option<String> CRITERION =
      text("criterion", "NAMES", COMMON)
          .help(
              "What to cover, such as branch or mcdc,mutation. The default is mcdc for C and C++,"
                  + " and branch for Java.",
              "'farkas help strategies' lists all criteria.");
  public static final Option<String> FRAMEWORK =
      text("framework", "NAME", COMMON, SAME_RESULTS)
          .help(
              "C: plain (default), cmocka, check, unity, cpputest or test-comp. C and C++:"
                  + " googletest (default for C++), catch2 or doctest. Java: junit4, junit5 or"
                  + " junit6 (default: the project's).",
              "Use unity for Ceedling.");
  public static final Option<Long> TOTAL_BUDGET =
      declare("total-budget", "TIME", Values::millis, COMMON, PROJECT, SAME_RESULTS)
          .help(
              "Time for the whole run, such as 5m (default: 3s per function).",
              "For C and C++, the default is at least 30s. See --budget for runs of named functions"
                  + " or one class.");
  public static final Option<Boolean> EXISTING =
      toggle("existing", COMMON, PROJECT, SAME_RESULTS)
          .help("Run the project's own tests first; cover only what they miss.");
  public static final Option<String> REQUIRE =
      text("require", "NAME=PERCENT", COMMON, PAIRS, PROJECT, SAME_RESULTS)
          .help(
              "Exit with 1 below this coverage, such as mcdc=100,branch=95.",
              "Infeasible and justified targets do not count. Code that Farkas cannot test also"
                  + " fails a requirement. Without this option, open targets do not change the exit"
                  + " code.");
  public static final Option<Boolean> ACCEPT =
      toggle("accept", COMMON, PROJECT, SAME_RESULTS)
          .help(
              "Accept changed behaviour: rewrite or drop the failing tests.",
              "This also drops the committed tests that no longer apply.");
  public static final Option<Boolean> INSTALL =
      toggle("install", COMMON, PROJECT, SAME_RESULTS)
          .help("Also write tests into the project's own test folder and build.");
  public static final Option<Path> OUT =
      declare("out", "FOLDER", Values::path, COMMON, PATH, PROJECT, SAME_RESULTS, DEFAULT_OUT)
          .help("Output folder (default: farkas-out).");

  public static final Option<Boolean> ALL =
      toggle("all", CODE, COMMAND_LINE, C, SAME_RESULTS)
          .help("Test every function of one file, as if each were given to --function.");
  public static final Option<String> ALSO =
      text("also", "GLOB", CODE, LIST, PROJECT, C, SAME_RESULTS)
          .help("Add tests, examples or vendored files to the scope (repeatable).");
  public static final Option<String> SCOPE =
      text("scope", "SCOPE", CODE, C)
          .help(
              "What the tests of a function must cover: only that function, also its static callees"
                  + " (default), or all callees. The values are function, static and all.",
              "Only callees with source count. For test-comp, the default is all.");
  public static final Option<String> LIBRARY =
      text("library", "auto|on|off", CODE, PROJECT, C, SAME_RESULTS)
          .help(
              "Test a library through its public headers before its single functions (default:"
                  + " auto).",
              "With auto, Farkas does so for code that is built for this machine. If --function,"
                  + " --all, --callees or --strategy is given, auto only keeps the library suites"
                  + " that exist.");
  public static final Option<String> CALLEES =
      text("callees", "MODE", CODE, PROJECT, C, new Default("values"))
          .help(
              "Which functions of other files run instead of stubs: none (stub), the value classes"
                  + " of C++ (values, the default), also constructors, accessors and small helpers"
                  + " (auto), or all (real).");
  public static final Option<Path> WITH =
      declare("with", "FILE", Values::path, CODE, PATHS, FILE, C)
          .help(
              "Link another source file instead of stubs (repeatable).",
              "It gets the same flags, and has no targets.");
  public static final Option<String> POSTCONDITION =
      text("postcondition", "FUNCTION", CODE, C, NOT_CPP)
          .help(
              "Prove a condition on each call's result, or find a violation.",
              "FUNCTION is in the same file, has parameters as for --oracle, and returns 0 for a"
                  + " wrong result.");

  public static final Option<String> BUILD =
      text("build", "COMMAND|none", BUILDING, PROJECT, C, SAME_RESULTS)
          .help(
              "Take files and flags from cmake, meson, autotools or a command.",
              "It runs outside the sandbox, with your rights. With 'none', no build runs.");
  public static final Option<String> PRESET =
      text("preset", "NAME", BUILDING, PROJECT, C, SAME_RESULTS)
          .help("Configure this CMake preset.");
  public static final Option<String> CMAKE_ARG =
      text("cmake-arg", "ARG", BUILDING, LIST, PROJECT, C, SAME_RESULTS)
          .help("Give CMake an argument, such as -DWITH_TLS=OFF (repeatable).");
  public static final Option<String> CLASS_PATH =
      text("class-path", "PATH[:PATH...]", BUILDING, PATHS, PROJECT, JAVA, CLASS_PATH_FLAGS)
          .help("Jars and class folders of the code and its dependencies.");
  public static final Option<Boolean> WRAP =
      toggle("wrap", BUILDING, FILE, C)
          .help("Let signed overflow wrap (-fwrapv), so that it is no fault.");

  public static final Option<String> ACCEPT_ONLY =
      text("accept-only", "PATTERN", COMMITTED, LIST, COMMAND_LINE, SAME_RESULTS)
          .help(
              "Like --accept, but only for the tests or functions that match (repeatable).",
              "A * stands for any text.");
  public static final Option<Boolean> PRUNE =
      toggle("prune", COMMITTED, PROJECT, SAME_RESULTS)
          .help("Remove the generated tests that add nothing.");
  public static final Option<Boolean> POLISH =
      toggle("polish", COMMITTED, COMMAND_LINE, SAME_RESULTS)
          .help("Shrink, strengthen and name the unedited tests again.");
  public static final Option<String> FORGET =
      text("forget", "NAME[=VALUE]", COMMITTED, LIST, COMMAND_LINE, SAME_RESULTS)
          .help(
              "Remove an option that an earlier run has stored in the output folder, such as"
                  + " require (repeatable).",
              "'exclude=GLOB' removes one value, 'flags' the flags after --, and 'all'"
                  + " everything.");
  public static final Option<Boolean> FORCE =
      toggle("force", COMMITTED, PROJECT, SAME_RESULTS)
          .help("Overwrite generated files, and so discard your edits of tests.");

  public static final Option<String> FORMAT =
      text("format", "NAMES", REPORTS, WHOLE_LIST, PROJECT, SAME_RESULTS)
          .help(
              "Reports to write into OUT/report: html (default), lcov, lcov-mcdc, cobertura, sarif,"
                  + " junit, evidence or none.",
              "Separate several with commas. Each includes html. A run of chosen functions or"
                  + " classes has no default, but renews the reports that exist.");
  public static final Option<Boolean> ALL_FINDINGS =
      toggle("all-findings", REPORTS, PROJECT, SAME_RESULTS)
          .help("Also list the less likely faults.");
  public static final Option<Path> REQUIREMENTS =
      declare("requirements", "FILE.csv", Values::path, REPORTS, PATH, PROJECT, SAME_RESULTS)
          .help("Read the ids and texts of requirements, for the reports.");

  public static final Option<String> TEST_COMMAND =
      text("run", "COMMAND|none", OWN_TESTS, WHOLE_LIST, PROJECT, SAME_RESULTS)
          .help(
              "The shell command that builds and runs your tests (repeatable). It runs outside the"
                  + " sandbox.",
              "It has your rights, and works in a copy of the project. The default is the test"
                  + " command of CMake, Meson, Make, Maven or Gradle. Use 'none' with --merge.");
  public static final Option<Long> RUN_TIMEOUT =
      declare(
              "run-timeout",
              "TIME",
              Values::millis,
              OWN_TESTS,
              PROJECT,
              SAME_RESULTS,
              new Default("60m"))
          .help("Time limit for the test command (default: 60m).");
  public static final Option<String> RECORD_CALLS =
      text("record-calls", "on|off", OWN_TESTS, PROJECT, C, new Default("on"))
          .help("Start the search from calls that the tests make (default: on).");
  public static final Option<Path> MERGE =
      declare("merge", "FOLDER", Values::path, OWN_TESTS, PATHS, PROJECT, SAME_RESULTS)
          .help("Add the measurement in another output folder (repeatable).");
  public static final Option<String> REQUIRE_EXISTING =
      text("require-existing", "NAME=PERCENT", OWN_TESTS, PAIRS, PROJECT, SAME_RESULTS)
          .help("Like --require, but only the project's own tests count.");

  /** The options that mean something only with {@link #EXISTING}. */
  public static final List<Option<?>> OF_EXISTING_TESTS =
      List.of(TEST_COMMAND, RUN_TIMEOUT, RECORD_CALLS, MERGE, REQUIRE_EXISTING);

  public static final Option<String> RANGE =
      text("range", "X=LOW..HIGH", INPUTS, BY_NAME, C)
          .help(
              "Limit the number X, such as x=0..100 or 'table[*].id=1..9'.",
              "Both bounds are included.");
  public static final Option<String> LENGTH =
      text("length", "P=N", INPUTS, BY_NAME, C).help("The pointer P points to exactly N elements.");
  public static final Option<String> STRING =
      text("string", "S=N", INPUTS, BY_NAME, C)
          .help(
              "The string S has room for N characters and the NUL.",
              "S is a char pointer or a char array.");
  public static final Option<String> BUFFER =
      text("buffer", "P", INPUTS, LIST, C)
          .help("The char pointer P is a plain buffer, not a string.");
  public static final Option<String> NOT_NULL =
      text("not-null", "P", INPUTS, LIST, C).help("The pointer P is never NULL.");
  public static final Option<String> ALIAS =
      text("alias", "P,Q|P=Q", INPUTS, LIST, C)
          .help(
              "The pointers may alias (P,Q), or are always equal (P=Q).",
              "In the first form, Q may be a file-scope variable.");
  public static final Option<String> GLOBALS =
      text("globals", "input|initial", INPUTS, C, new Default("input"))
          .help("Treat globals as inputs (default), or keep their initial values.");
  public static final Option<String> PRECONDITION =
      text("precondition", "FUNCTION", INPUTS, C, NOT_CPP)
          .help(
              "Use only inputs for which FUNCTION does not return 0.",
              "FUNCTION is in the same file and has the same parameters. Proofs list it as an"
                  + " assumption.");
  public static final Option<String> ASSUME =
      text("assume", "NAME(X)=REASON", INPUTS, BY_NAME, C)
          .help(
              "Let proofs rely on an assumption. Copy NAME(X) from a target that is open as 'dead"
                  + " only if', and add why it holds.");
  public static final Option<String> FIXTURES =
      text("fixtures", "FILE:FUNCTION", INPUTS, LIST, PROJECT, SAME_RESULTS)
          .help("Let tests get an object from a function of yours (repeatable).");
  public static final Option<String> TOLERATE =
      text("tolerate", "KIND:FILE:LINE", INPUTS, LIST, PROJECT, C, SAME_RESULTS)
          .help(
              "Let library tests pass a fault, and count what they cover after it (repeatable).",
              "The summary names the fault that blocks most. The line and the file are optional.");
  public static final Option<String> SETUP =
      text("setup", "FUNCTION", INPUTS, C, NOT_CPP)
          .help(
              "Let every test call FUNCTION first.",
              "File-scope variables then start with their initial values, and only calls change"
                  + " them.");
  public static final Option<Integer> CALLS =
      number("calls", "N", INPUTS, C, NOT_CPP, new Default("1"))
          .help(
              "Let a test call the function up to N times.",
              "This reaches state such as static locals. By default, Farkas repeats a call only for"
                  + " targets that need it. Above 32, tests also repeat a call in a"
                  + " loop.");
  public static final Option<Integer> VOLATILE_READS =
      number("volatile-reads", "N", INPUTS, FILE, C, NOT_CPP, new Default("0"))
          .help(
              "Let the first N volatile reads return new values (default: 0).",
              "This imitates hardware and interrupts. No suite holds such tests;"
                  + " 'farkas check' and 'farkas replay' run them.");
  public static final Option<String> ALLOCATORS =
      text("allocators", "NAME(ROLES)", INPUTS, LIST, FILE, C, NOT_CPP)
          .help(
              "Treat a stub as an allocator, such as 'take(_, size)'.",
              "NAME is a function or function pointer. Each parameter has a role: size, count (as"
                  + " in calloc), old (as in realloc), free, or _ for none. Without roles, the"
                  + " first integer is the size. Append 'zeroed' if the block holds zeros. Proofs"
                  + " ignore this option.");
  public static final Option<Boolean> PRIVATE_ACCESS =
      toggle("private-access", INPUTS, FILE, C, ONLY_CPP)
          .help(
              "Let tests set private members and call private methods.",
              "They do so only where public calls fail, and are marked.");
  public static final Option<String> INSTANTIATE =
      text("instantiate", "INSTANCE", INPUTS, LIST, FILE, C, ONLY_CPP)
          .help("Also test this template instance, such as 'Ring<int, 4>'.");
  public static final Option<String> VARIADIC =
      text("variadic", "TYPES", INPUTS, C, NOT_CPP)
          .help(
              "Types of the arguments for '...', such as 'int,char *'.",
              "They become the inputs variadic_1, variadic_2 and so on.");

  public static final Option<Long> BUDGET =
      declare("budget", "TIME", Values::millis, SEARCH, new Default("30s"))
          .help(
              "Search time for each function or class. By default, a project shares out"
                  + " --total-budget, and named functions and a single class get 30s each.",
              "--all counts as naming every function. In Java, no class gets more than --budget.");
  public static final Option<String> STRENGTHEN =
      text("strengthen", "on|off", SEARCH, new Default("on"))
          .help("Choose values and add tests that catch small bugs (default: on).");
  public static final Option<String> STRICT_CHECKS =
      text("strict-checks", "on|off|all", SEARCH, new Default("on"))
          .help(
              "What tests check beside results, state and the stub calls that have an effect. 'on'"
                  + " (default) adds callbacks, the order of calls, and constants. 'all' adds the"
                  + " number of all stub calls, and constants.",
              "With 'all', tests also count the calls of stubs that only return a value, and calls"
                  + " during set-up. For Java, 'on' and 'off' are the same.");
  public static final Option<String> MINIMISE =
      text("minimise", "MODE", SEARCH, C, new Default("auto"))
          .help(
              "How to shrink the suite: auto (default), exact or greedy.",
              "'exact' searches for the fewest tests, for up to another --budget, and 'auto' for"
                  + " one second. 'greedy' chooses among the tests found.");
  public static final Option<String> SAMPLES =
      text("samples", "FOLDER", SEARCH, PATH)
          .help(
              "Try the files in FOLDER first as buffers, strings and streams.",
              "Tests keep only the bytes that they need.");
  public static final Option<String> SEEDS =
      text("seeds", "FOLDER", SEARCH, PATH, C)
          .help("Take over the tests of another output folder, and add only what is missing.");
  public static final Option<Long> SEED =
      declare("seed", "N", Values::longValue, SEARCH, new Default("1"))
          .help("Seed for random choices (default: 1).");
  public static final Option<Boolean> DETERMINISTIC =
      toggle("deterministic", SEARCH)
          .help(
              "Count work instead of time, so that results are reproducible.",
              "The result is the same on any machine under any load.");

  public static final Option<Integer> JOBS =
      number("jobs", "N", PARALLEL, PROJECT, SAME_RESULTS)
          .help("The number of processors to use (default: all).");
  public static final Option<String> SPARK =
      text("spark", "MASTER", PARALLEL, PROJECT, SAME_RESULTS)
          .help("Run on Apache Spark: local[N] or spark://HOST:PORT.");
  public static final Option<String> SPARK_CONF =
      text("spark-conf", "KEY=VALUE", PARALLEL, BY_NAME, PROJECT, SAME_RESULTS)
          .help("Set a Spark property, such as spark.cores.max=100 (repeatable).");

  public static final Option<String> STRATEGY =
      text("strategy", "NAME", STRATEGY_CHOICE, new Default("portfolio"))
          .help(
              "The search strategy (default: portfolio).",
              "For C and C++, portfolio runs these in time slices: explore (symbolic execution),"
                  + " bounded (bounded model checking), refine (abstraction refinement, C only),"
                  + " and invariants and intervals (proofs only). The others are constraints and,"
                  + " without proofs, levelling, cdg, levelling-cdg, trees and evolve. Java has"
                  + " portfolio, jtexpert and evolve.");
  public static final Option<String> DISABLE =
      text("disable", "PART[,PART...]", STRATEGY_CHOICE, LIST)
          .help(
              "Switch off parts of a strategy.",
              "refine has coarsening (undoes a refinement after its target is decided) and"
                  + " invariants (a prover that joins after a second). For C and C++, evolve has"
                  + " seeding, extra-steps, deep-cooling, pairwise-selection, crossover,"
                  + " mutation-rate and mutation-value. jtexpert has sequences, seeding,"
                  + " seeding-rate, diversification and anonymous.");
  public static final Option<Boolean> COUNT_PATHS =
      toggle("count-paths", STRATEGY_CHOICE, C)
          .help("Explore and count every path, even after all targets are decided.");

  public static final Option<Integer> TOP_PATHS =
      number("top-paths", "K", LEVELLING, C)
          .help(
              "The number of candidate paths for each test (default: 5).",
              "Plain levelling has no such paths.");
  public static final Option<Integer> RETRIES =
      number("retries", "N", LEVELLING, C)
          .help("Stop after N attempts in a row without new coverage (default: 10).");

  public static final Option<String> TREE_SOLVER =
      text("tree-solver", "milp|smt", TREES, C, new Default("milp"))
          .help(
              "Solve by integer linear programming (milp, the default) or with SMT solvers (smt).");
  public static final Option<Integer> TREE_REPEATS =
      number("tree-repeats", "K", TREES, C)
          .help("How often a path may repeat a branch that depends on the inputs (default: 8).");
  public static final Option<String> LOOP_COUNT =
      text("loop-count", "LINE=N", TREES, LIST, C)
          .help(
              "The loop whose condition starts on LINE runs N times, and its iterations do not"
                  + " count as repeats (repeatable).");
  public static final Option<Path> EXPORT_LP =
      declare("export-lp", "DIR", Values::path, TREES, PATH, C)
          .help(
              "Write each integer program to DIR/FUNCTION, in the LP format of CPLEX.",
              "For a folder of sources, it is DIR/FILE/FUNCTION.");

  public static final Option<String> ALGORITHM =
      text("algorithm", "NAME", EVOLVE, C, ONLY_DYNAMOSA)
          .help(
              "The algorithm: annealing, ea, dcs-et, egaf or avm (default: avm and egaf"
                  + " alternate).");
  public static final Option<Integer> EVALUATIONS =
      number("evaluations", "N", EVOLVE, C).help("Give each target one search of N evaluations.");
  public static final Option<String> FITNESS =
      text("fitness", "NAME", EVOLVE)
          .help(
              "The fitness function: al, se, se-scaled, sel, dc, dl, dl-flat, dl-lexicographic, rr"
                  + " or rr-flat.");
  public static final Option<String> HYBRID =
      text("hybrid", "PARTS", EVOLVE)
          .help(
              "What a constraint solver supplies: the population (cpg), the mutations (ceo), both"
                  + " or none.");

  public static final Option<String> ALIASES =
      text("aliases", "late|theory|eager", ENUMERATION, C, NOT_CPP)
          .help(
              "How to handle a symbolic array index.",
              "'late' (default) chooses it as late as possible, 'theory' leaves it to the solver,"
                  + " and 'eager' tries every value at once.");
  public static final Option<String> EXTERNAL_ALIASES =
      text("external-aliases", "forbidden|tried", ENUMERATION, C, NOT_CPP)
          .help(
              "Whether input pointers never alias (forbidden), or all aliasing is explored"
                  + " (tried).",
              "By default they do not, and the result is incomplete if aliasing could matter.");
  public static final Option<String> ORACLE =
      text("oracle", "FUNCTION", ENUMERATION, C, NOT_CPP)
          .help(
              "A function in the file that judges each test with 1 (pass), 0 (fail) or -1"
                  + " (inconclusive).",
              "Name each of its parameters NAME (a parameter after the call), old_NAME (a parameter"
                  + " or variable before the call) or result.");
  public static final Option<String> MEASURE =
      text("measure", "WHAT", ENUMERATION, LIST, C, NOT_CPP)
          .help(
              "Report the path with the most instructions, calls, loop-iterations or conditions"
                  + " (repeatable).");
  public static final Option<Integer> KEPT_TESTS =
      number("kept-tests", "N", ENUMERATION, C, NOT_CPP, new Default("1000"))
          .help(
              "The maximum number of tests for the paths of a function (default: 1000).",
              "paths.jsonl has all tests.");
  public static final Option<Boolean> RESUME =
      toggle("resume", ENUMERATION, COMMAND_LINE, C, NOT_CPP)
          .help("Continue an interrupted enumeration in the same output folder.");

  public static final Option<String> CONFIG =
      text("config", "FILE|none", OTHER, COMMAND_LINE, SAME_RESULTS)
          .help("Read options from FILE (default: the nearest farkas.yaml).");
  public static final Option<Boolean> ALLOW_EFFECTS =
      toggle("allow-effects", OTHER, PROJECT, JAVA, SAME_RESULTS)
          .help("Allow initialisers and loggers to act outside the sandbox.");
  public static final Option<Boolean> ALLOW_UNCONTAINED =
      toggle("allow-uncontained", OTHER, COMMAND_LINE, SAME_RESULTS)
          .help("Run the code even if this system cannot sandbox it fully.");

  /** Set by {@code farkas measure}; users cannot give it. */
  public static final Option<Boolean> ONLY_MEASURE =
      new Option<>("only-measure", "", Boolean::valueOf, List.of(OTHER, SAME_RESULTS), "", "");

  /** Set by {@code farkas check}; users cannot give it. */
  public static final Option<Boolean> ONLY_CHECK =
      new Option<>("only-check", "", Boolean::valueOf, List.of(OTHER, SAME_RESULTS), "", "");

  /** Set by {@code farkas replay}: the module or class whose suite runs, or empty for all. */
  public static final Option<String> ONLY_REPLAY =
      new Option<>("only-replay", "", it -> it, List.of(OTHER, SAME_RESULTS), "", "");

  /** Set by {@code farkas reach}: the lines whose targets are searched, with commas between. */
  public static final Option<String> ONLY_LINES =
      new Option<>("only-lines", "", it -> it, List.of(OTHER, SAME_RESULTS), "", "");

  /** Set by {@code farkas mcp}: an installed Java suite does not run in place of its copy. */
  public static final Option<Boolean> ONLY_OWN_SUITES =
      new Option<>("only-own-suites", "", Boolean::valueOf, List.of(OTHER, SAME_RESULTS), "", "");

  private Options() {}

  public static List<Option<?>> declared() {
    return List.copyOf(DECLARED);
  }

  public static Optional<Option<?>> named(String name) {
    return DECLARED.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  private static Draft<String> text(String name, String label, Trait... traits) {
    return declare(name, label, Function.identity(), traits);
  }

  private static Draft<Integer> number(String name, String label, Trait... traits) {
    return declare(name, label, Values::intValue, traits);
  }

  private static Draft<Boolean> toggle(String name, Trait... traits) {
    return declare(name, "", Boolean::valueOf, traits);
  }

  private static <T> Draft<T> declare(
      String name, String label, Function<String, T> parser, Trait... traits) {
    return new Draft<>(name, label, parser, List.of(traits));
  }

  private record Draft<T>(
      String name, String label, Function<String, T> parser, List<Trait> traits) {
    Option<T> help(String summary) {
      return help(summary, "");
    }

    Option<T> help(String summary, String details) {
      Option<T> option = new Option<>(name, label, parser, traits, summary, details);
      DECLARED.add(option);
      return option;
    }
  }
}
