package org.farkas.job.options;

import static org.farkas.job.options.Option.Effect.SAME_RESULTS;
import static org.farkas.job.options.Option.Form.BY_NAME;
import static org.farkas.job.options.Option.Form.LIST;
import static org.farkas.job.options.Option.Form.PAIRS;
import static org.farkas.job.options.Option.Form.PATH;
import static org.farkas.job.options.Option.Form.PATHS;
import static org.farkas.job.options.Option.Form.WHOLE_LIST;
import static org.farkas.job.options.Option.Group.CODE;
import static org.farkas.job.options.Option.Group.COMMON;
import static org.farkas.job.options.Option.Group.ENUMERATION;
import static org.farkas.job.options.Option.Group.INPUTS;
import static org.farkas.job.options.Option.Group.OTHER;
import static org.farkas.job.options.Option.Group.OWN_TESTS;
import static org.farkas.job.options.Option.Group.RUN;
import static org.farkas.job.options.Option.Group.SEARCH;
import static org.farkas.job.options.Option.Group.TUNING;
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

/** The table of all options of {@code generate}, in the order of the help. */
@NullMarked
public final class Options {
  private static final List<Option<?>> DECLARED = new ArrayList<>();

  private static final Trait DEFAULT_OUT = new Default("farkas-out");
  private static final Trait CLASS_PATH_FLAGS = new Option.Aliases(List.of("--classpath", "-cp"));
  private static final Trait ONLY_JTEXPERT =
      new Option.Refusal("is for Java's --strategy jtexpert", "remove the option");
  private static final Trait ONLY_DYNAMOSA =
      new Option.Refusal(
          "is for C; for Java, --strategy evolve always runs DynaMOSA", "remove --algorithm");

  public static final Option<String> FUNCTION =
      text("function", "NAME", COMMON, LIST, COMMAND_LINE, C, SAME_RESULTS)
          .help("Test only this function, in its own suite (repeatable).");
  public static final Option<Boolean> ALL =
      toggle("all", COMMON, COMMAND_LINE, C, SAME_RESULTS)
          .help("Test every function of one file, each in its own suite.");
  public static final Option<String> CLASS =
      text("class", "NAME", COMMON, COMMAND_LINE, JAVA, SAME_RESULTS)
          .help("Java: the class to test, such as com.acme.Account.");
  public static final Option<String> CLASS_PATH =
      text("class-path", "PATH[:PATH...]", COMMON, PATHS, PROJECT, JAVA, CLASS_PATH_FLAGS)
          .help("Java: jars and class folders of the code and its dependencies.");
  public static final Option<String> CRITERION =
      text("criterion", "NAMES", COMMON)
          .help(
              "What to cover; separate several with commas. C: mcdc (default), mcdc-unique-cause,"
                  + " statement, branch, condition, condition-decision, multiple-condition, values,"
                  + " unconstrained-edges, boundary, mutation, all-defs, all-uses, all-du-paths and"
                  + " other all-... data-flow criteria; or alone: paths, k-paths=K. Java: branch"
                  + " (default), exceptions, mutation.");
  public static final Option<Long> BUDGET =
      declare("budget", "TIME", Values::millis, COMMON, new Default("30s"))
          .help("Search time per function or class, such as 2m (default: 30s).");
  public static final Option<String> FRAMEWORK =
      text("framework", "NAME", COMMON, SAME_RESULTS)
          .help(
              "C: plain (default), cmocka, check, unity (also Ceedling), googletest, cpputest or"
                  + " test-comp. C++: googletest (default if installed) or plain. Java: junit4,"
                  + " junit5 or junit6 (default: the project's).");
  public static final Option<Path> OUT =
      declare("out", "FOLDER", Values::path, COMMON, PATH, PROJECT, SAME_RESULTS, DEFAULT_OUT)
          .help("Output folder (default: farkas-out).");

  public static final Option<Path> WITH =
      declare("with", "FILE", Values::path, CODE, PATHS, FILE, C)
          .help(
              "Link another file of the program, compiled with the same flags (repeatable). Its"
                  + " functions and variables replace stubs and inputs. Its decisions are not"
                  + " targets.");
  public static final Option<String> SCOPE =
      text("scope", "function|static|all", CODE, C)
          .help(
              "Which functions have targets: only the tested function; also the static functions"
                  + " that it calls (default); or all called functions with source (default for"
                  + " test-comp).");
  public static final Option<String> POSTCONDITION =
      text("postcondition", "FUNCTION", CODE, C)
          .help(
              "A function of the file that returns 0 if a call has a wrong result. Farkas finds an"
                  + " input that violates it, or proves that none does. Its parameters are those of"
                  + " --oracle.");
  public static final Option<Boolean> WRAP =
      toggle("wrap", CODE, FILE, C)
          .help("Let signed overflow wrap around (-fwrapv) instead of reporting it as a fault.");
  public static final Option<String> CONFIG =
      text("config", "FILE|none", CODE, COMMAND_LINE, SAME_RESULTS)
          .help(
              "Read options from FILE (default: farkas.yaml next to the source or above it)."
                  + " Options on the command line take precedence.");

  public static final Option<String> INCLUDE =
      text("include", "GLOB", RUN, WHOLE_LIST, PROJECT, SAME_RESULTS)
          .help("Test only the files that match (repeatable).");
  public static final Option<String> EXCLUDE =
      text("exclude", "GLOB", RUN, LIST, PROJECT, SAME_RESULTS)
          .help("Skip the files and headers that match (repeatable).");
  public static final Option<String> CALLEES =
      text("callees", "stub|auto|real", RUN, PROJECT, C, new Default("stub"))
          .help(
              "Which functions of the project's other files run for real: none (stub, the default),"
                  + " constructors, accessors and small helpers (auto), or all (real).");
  public static final Option<Long> TOTAL_BUDGET =
      declare("total-budget", "TIME", Values::millis, RUN, PROJECT)
          .help("Time for the whole run (default for a project: 3s per function).");
  public static final Option<String> REQUIRE =
      text("require", "CRITERION=PERCENT[,...]", RUN, PAIRS, PROJECT, SAME_RESULTS)
          .help(
              "Exit with 1 unless the suites cover this percentage of the feasible targets, such as"
                  + " mcdc=100,branch=95.");
  public static final Option<Boolean> ACCEPT =
      toggle("accept", RUN, PROJECT, SAME_RESULTS)
          .help("Update the expected values of stored tests whose results have changed.");
  public static final Option<Boolean> INSTALL =
      toggle("install", RUN, PROJECT, JAVA, SAME_RESULTS)
          .help(
              "Java: also write the suites into the test folders of the Maven or Gradle project.");
  public static final Option<String> FORMAT =
      text("format", "NAME[,NAME...]", RUN, WHOLE_LIST, PROJECT, SAME_RESULTS)
          .help(
              "Reports to write into OUT/report: html, lcov, lcov-mcdc, cobertura, sarif, junit,"
                  + " evidence. Each includes html. Project runs write html unless this is none.");
  public static final Option<Boolean> ALL_FINDINGS =
      toggle("all-findings", RUN, PROJECT, SAME_RESULTS)
          .help("Also list the less likely faults in the summary, in SARIF and in JUnit XML.");
  public static final Option<String> SPARK =
      text("spark", "MASTER", RUN, PROJECT, SAME_RESULTS)
          .help("Run the modules as tasks of Apache Spark: local[N] or spark://HOST:PORT.");
  public static final Option<String> SPARK_CONF =
      text("spark-conf", "KEY=VALUE", RUN, BY_NAME, PROJECT, SAME_RESULTS)
          .help("Set a property of Spark, such as spark.cores.max=100 (repeatable).");

  public static final Option<Boolean> EXISTING =
      toggle("existing", OWN_TESTS, PROJECT, SAME_RESULTS)
          .help("Measure the project's own tests first, and cover or prove only what they miss.");

  public static final Option<String> TEST_COMMAND =
      text("run", "COMMAND|none", OWN_TESTS, WHOLE_LIST, PROJECT, SAME_RESULTS)
          .help(
              "The shell command that builds and runs the tests (repeatable; default: ctest, meson"
                  + " test, make check or make test, mvn test or gradle test). It runs in a copy of"
                  + " the project, outside the container, with your rights.");

  public static final Option<Long> RUN_TIMEOUT =
      declare(
              "run-timeout",
              "TIME",
              Values::millis,
              OWN_TESTS,
              PROJECT,
              SAME_RESULTS,
              new Default("60m"))
          .help("Time limit for that command (default: 60m).");

  public static final Option<String> RECORD_CALLS =
      text("record-calls", "on|off", OWN_TESTS, PROJECT, C, new Default("on"))
          .help(
              "on (default): with --existing, record some calls that those tests make, and start"
                  + " the searches from them. off: only measure the tests.");

  public static final Option<Path> MERGE =
      declare("merge", "FOLDER", Values::path, OWN_TESTS, PATHS, PROJECT, SAME_RESULTS)
          .help("Add the measurement in the output folder of another run (repeatable).");

  public static final Option<String> REQUIRE_EXISTING =
      text("require-existing", "CRITERION=PERCENT[,...]", OWN_TESTS, PAIRS, PROJECT, SAME_RESULTS)
          .help("Like --require, but only the project's own tests count.");

  /** The options that mean something only with {@link #EXISTING}. */
  public static final List<Option<?>> OF_EXISTING_TESTS =
      List.of(TEST_COMMAND, RUN_TIMEOUT, RECORD_CALLS, MERGE, REQUIRE_EXISTING);

  /** Set by {@code farkas measure}; users cannot give it. */
  public static final Option<Boolean> ONLY_MEASURE =
      new Option<>("only-measure", "", Boolean::valueOf, List.of(OWN_TESTS, SAME_RESULTS), "");

  public static final Option<String> RANGE =
      text("range", "X=LOW..HIGH", INPUTS, BY_NAME, C)
          .help(
              "Limit the scalar X to LOW..HIGH, inclusive (x=0..100, list->next.level=-5..5,"
                  + " table[*].id=1..9, table[2].id=7..7).");
  public static final Option<String> LENGTH =
      text("length", "P=N", INPUTS, BY_NAME, C)
          .help("The pointer P points to exactly N elements (p=8, m->rows[0].data=4).");
  public static final Option<String> STRING =
      text("string", "S=N", INPUTS, BY_NAME, C)
          .help(
              "The string S has room for N characters plus the NUL (s=16, cfg.name=12). S is a"
                  + " pointer to char or an array of char.");
  public static final Option<String> BUFFER =
      text("buffer", "P", INPUTS, LIST, C)
          .help("The char pointer P is a plain buffer, not a string.");
  public static final Option<String> NOT_NULL =
      text("not-null", "P", INPUTS, LIST, C).help("The pointer P is never NULL.");
  public static final Option<String> ALIAS =
      text("alias", "P,Q|P=Q", INPUTS, LIST, C)
          .help(
              "P,Q: the pointers P and Q may alias, and this is tried from the start. Q may also be"
                  + " a file-scope variable. P=Q: the pointers are equal.");
  public static final Option<String> GLOBALS =
      text("globals", "input|initial", INPUTS, C, new Default("input"))
          .help(
              "Treat file-scope variables as inputs, or keep their initial values (default:"
                  + " input).");
  public static final Option<String> PRECONDITION =
      text("precondition", "FUNCTION", INPUTS, C)
          .help(
              "A function in the file that has the same parameters and returns 0 for invalid"
                  + " inputs. It adds no targets or paths. Proofs list it as an assumption.");
  public static final Option<Integer> CALLS =
      number("calls", "N", INPUTS, C, new Default("1"))
          .help(
              "Let a test call the function up to N times, to reach state that is kept between"
                  + " calls, such as static locals. Longer sequences are tried only for targets"
                  + " that shorter ones leave undecided. Above 32, tests also repeat a call in a"
                  + " loop (default: 1).");
  public static final Option<Integer> VOLATILE_READS =
      number("volatile-reads", "N", INPUTS, FILE, C, new Default("0"))
          .help(
              "Let each of the first N volatile reads of a run return a new value, as hardware and"
                  + " interrupts do. Used only for targets that constant values do not reach. Such"
                  + " tests run only with 'farkas replay' (default: 0).");
  public static final Option<String> ALLOCATORS =
      text("allocators", "NAME[(ROLES)]", INPUTS, LIST, FILE, C)
          .help(
              "A stubbed function or function pointer that allocates or frees memory, such as"
                  + " pool_get, 'arena_alloc(_, size)' or 'pool_put(free)' (repeatable).");
  public static final Option<Boolean> PRIVATE_ACCESS =
      toggle("private-access", INPUTS, FILE, C)
          .help(
              "C++: for targets that public calls do not reach, let tests set private members and"
                  + " call private methods. Such tests are marked.");
  public static final Option<String> INSTANTIATE =
      text("instantiate", "TEMPLATE<ARGUMENTS>", INPUTS, LIST, FILE, C)
          .help("C++: also test this instance of a template, such as 'Ring<int, 4>' (repeatable).");
  public static final Option<String> VARIADIC =
      text("variadic", "TYPE[,TYPE...]", INPUTS, C)
          .help(
              "Types of the arguments passed for '...', such as 'int,char *'. They become the"
                  + " inputs variadic_1, variadic_2 and so on.");

  public static final Option<String> STRATEGY =
      text("strategy", "NAME", SEARCH, new Default("portfolio"))
          .help(
              "The search strategy. portfolio (default) runs these in time slices: explore"
                  + " (symbolic execution), bounded (bounded model checking), refine (abstraction"
                  + " refinement), invariants and intervals (proofs only). Others: constraints"
                  + " (also for paths) and, without proofs, levelling, cdg, levelling-cdg, trees"
                  + " and evolve. Java: portfolio (default), jtexpert or evolve. For the names of"
                  + " published systems, see farkas help strategies.");
  public static final Option<String> MINIMISE =
      text("minimise", "auto|exact|greedy", SEARCH, C, new Default("auto"))
          .help(
              "How to minimise the suite. exact: search for tests that cover several targets, then"
                  + " choose the fewest; can take as long as --budget again. greedy: choose quickly"
                  + " among the tests found. auto (default): exact, limited to one second.");
  public static final Option<String> STRENGTHEN =
      text("strengthen", "on|off", SEARCH, new Default("on"))
          .help(
              "on (default): choose values, and add tests, so that the suite fails when the code"
                  + " has a small mistake. off: the smallest suite, with the simplest values.");
  public static final Option<String> ASSERT_CALLS =
      text("assert-calls", "commands|all", SEARCH, new Default("commands"))
          .help(
              "Which stub calls the tests count. commands (default): not those of stubs that only"
                  + " return a value, nor those of a test's set-up. all: every call.");
  public static final Option<String> SEEDS =
      text("seeds", "FOLDER", SEARCH, PATH, C)
          .help(
              "Keep the tests of an earlier run and add tests only for the gaps. FOLDER is its"
                  + " --out folder, the folder of one function, or any folder with inputs.json"
                  + " files.");
  public static final Option<String> SAMPLES =
      text(
              "samples",
              "FOLDER",
              SEARCH,
              PATH,
              C,
              new Option.Refusal(
                  "is for C and C++, not for Java",
                  "use --existing, which reuses the literals of the project's own tests"))
          .help(
              "Try the files in FOLDER first as the contents of buffers, strings and streams."
                  + " Tests keep only the bytes that they need.");
  public static final Option<Long> SEED =
      declare("seed", "N", Values::longValue, SEARCH, new Default("1"))
          .help("Seed for random choices (default: 1).");
  public static final Option<Boolean> DETERMINISTIC =
      toggle("deterministic", SEARCH)
          .help(
              "Measure --budget in counted work instead of time, so that a command gives the same"
                  + " result on any machine under any load. One second of work takes about one"
                  + " second on a fast machine.");
  public static final Option<Integer> JOBS =
      number("jobs", "N", SEARCH, PROJECT, SAME_RESULTS)
          .help(
              "The number of functions or classes to process in parallel (default: 1; all"
                  + " processors in project runs).");
  public static final Option<Integer> WORKERS =
      number("workers", "N", SEARCH, C, SAME_RESULTS)
          .help(
              "The number of parallel searches per function (default: 2 if each job has two"
                  + " processors, otherwise 1).");
  public static final Option<Boolean> COUNT_PATHS =
      toggle("count-paths", SEARCH, C)
          .help(
              "Explore every path, even after all targets are decided, and report the number of"
                  + " paths.");

  public static final Option<String> ALIASES =
      text("aliases", "late|theory|eager", ENUMERATION, C)
          .help(
              "How to handle memory accesses with a symbolic index: as relations whose indexes are"
                  + " chosen late (late, the default), in the SMT solver (theory), or by trying"
                  + " every index at once (eager, which gives several tests per path).");
  public static final Option<String> EXTERNAL_ALIASES =
      text("external-aliases", "forbidden|tried", ENUMERATION, C)
          .help(
              "Whether input pointers never alias (forbidden), or all aliasing is explored (tried)."
                  + " By default they do not alias, and the enumeration is reported as incomplete"
                  + " if aliasing could matter.");
  public static final Option<String> ORACLE =
      text("oracle", "FUNCTION", ENUMERATION, C)
          .help(
              "A function in the file that judges each test: it returns 1 (pass), 0 (fail) or -1"
                  + " (inconclusive). Name each of its parameters NAME (a parameter after the"
                  + " call), old_NAME (a parameter or variable before the call) or result.");
  public static final Option<String> MEASURE =
      text("measure", "instructions|calls|loop-iterations|conditions", ENUMERATION, LIST, C)
          .help("Report the path with the highest count of this measure (repeatable).");
  public static final Option<Integer> KEPT_TESTS =
      number("kept-tests", "N", ENUMERATION, C, new Default("1000"))
          .help(
              "The maximum number of tests in the generated program (default: 1000). paths.jsonl"
                  + " has all tests.");
  public static final Option<Boolean> RESUME =
      toggle("resume", ENUMERATION, COMMAND_LINE, C)
          .help(
              "Continue an interrupted enumeration in the same output folder. No path is lost or"
                  + " repeated.");

  public static final Option<String> COARSENING =
      text("coarsening", "on|off", TUNING, C, new Default("on"))
          .help(
              "Whether --strategy refine undoes a refinement after its target is decided (default:"
                  + " on; off is for comparisons).");
  public static final Option<Integer> TOP_PATHS =
      number("top-paths", "K", TUNING, C)
          .help(
              "With --strategy cdg or levelling-cdg: the number of candidate paths for each test"
                  + " (default: 5).");
  public static final Option<Integer> RETRIES =
      number("retries", "N", TUNING, C)
          .help(
              "With --strategy levelling, cdg or levelling-cdg: stop after N attempts in a row"
                  + " without new coverage (default: 10).");
  public static final Option<String> TREE_SOLVER =
      text("tree-solver", "milp|smt", TUNING, C, new Default("milp"))
          .help(
              "With --strategy trees: solve the execution trees by integer linear programming"
                  + " (milp, the default) or with the SMT solvers (smt).");
  public static final Option<Integer> TREE_REPEATS =
      number("tree-repeats", "K", TUNING, C)
          .help(
              "With --strategy trees: how often a path may repeat a branch that depends on the"
                  + " inputs (default: 8).");
  public static final Option<String> LOOP_COUNT =
      text("loop-count", "LINE=N", TUNING, LIST, C)
          .help(
              "With --strategy trees: the loop whose condition starts on LINE runs N times, and its"
                  + " iterations do not count as repeats (repeatable).");
  public static final Option<Path> EXPORT_LP =
      declare("export-lp", "DIR", Values::path, TUNING, PATH, C)
          .help(
              "With --strategy trees: write each integer program to DIR/FUNCTION, in the LP format"
                  + " of CPLEX.");
  public static final Option<String> WITHOUT =
      text("without", "PART[,PART...]", TUNING, LIST, PROJECT, JAVA, ONLY_JTEXPERT)
          .help(
              "Parts of --strategy jtexpert to switch off, for comparisons: sequences, seeding,"
                  + " seeding-rate, diversification, anonymous.");
  public static final Option<String> ALGORITHM =
      text("algorithm", "NAME", TUNING, C, ONLY_DYNAMOSA)
          .help(
              "With --strategy evolve: annealing, ea, dcs-et, egaf or avm (default: avm and egaf in"
                  + " turn).");
  public static final Option<String> DISABLE =
      text("disable", "PART[,PART...]", TUNING, LIST, C)
          .help(
              "Parts of --strategy evolve to switch off, for comparisons: seeding, extra-steps,"
                  + " pairwise-selection, crossover, mutation-rate, mutation-value.");
  public static final Option<String> FITNESS =
      text("fitness", "NAME", TUNING)
          .help("With --strategy evolve: al, se, sel, dc, dl, dl-lexicographic or rr.");
  public static final Option<String> HYBRID =
      text("hybrid", "cpg|ceo|both|none", TUNING)
          .help(
              "With --strategy evolve: a constraint solver supplies the population (cpg), mutations"
                  + " (ceo) or both.");

  public static final Option<Boolean> FORCE =
      toggle("force", OTHER, PROJECT, SAME_RESULTS)
          .help("Overwrite result files even if they were edited by hand.");
  public static final Option<String> SETUP =
      text("setup", "FUNCTION", OTHER, C)
          .help(
              "Let every test call FUNCTION first. File-scope variables then start with their"
                  + " initial values, and only calls change them.");
  public static final Option<Boolean> ALLOW_UNCONTAINED =
      toggle("allow-uncontained", OTHER, COMMAND_LINE, SAME_RESULTS)
          .help("Run the code under test even if this system cannot sandbox it fully.");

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
    Option<T> help(String text) {
      Option<T> option = new Option<>(name, label, parser, traits, text);
      DECLARED.add(option);
      return option;
    }
  }
}
