package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.generate.CSubject;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.strategy.StrategyArguments;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.ProbeCriterion;
import org.farkas.criteria.Scope;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.job.ExitStatus;
import org.farkas.job.GenerateJob;
import org.farkas.job.ResultWriter;
import org.farkas.job.Work;
import org.farkas.model.Decision;
import org.farkas.source.CallCounts;
import org.farkas.source.FurtherArguments;
import org.farkas.source.Postcondition;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.ShapeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code farkas generate}. */
@Command(
    name = "generate",
    description = {
      "Generates tests for C and Java code. For C, also proves which targets no test can reach.",
      "C: PATH is a file, a folder or a compile_commands.json. Each file gets one suite.",
      "Java: PATH is a source file, a jar, a folder or a Maven project.",
      "Everything after -- goes to clang: -- -I include -D NDEBUG -std=c11"
    },
    customSynopsis = "farkas generate [OPTION]... PATH [-- CLANG-FLAG...]",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class)
final class GenerateCommand implements Callable<ExitStatus> {
  private final Session session;

  @Spec CommandSpec spec;

  @Mixin FileArguments file = new FileArguments();

  @Mixin JavaArguments java = new JavaArguments();

  @Option(
      names = "--function",
      paramLabel = "NAME",
      description = "Test only this function, in its own suite (repeatable).")
  List<String> functions = new ArrayList<>();

  @Option(names = "--all", description = "Test every function of one file, each in its own suite.")
  boolean all;

  @Option(
      names = "--with",
      paramLabel = "FILE",
      description =
          "Link another C file of the program, compiled with the same flags (repeatable). Its"
              + " functions and variables replace stubs and inputs. Its decisions are not targets.")
  List<String> others = List.of();

  @Option(
      names = "--criterion",
      paramLabel = "NAMES",
      description =
          "What to cover; separate several with commas. C: mcdc (default), mcdc-unique-cause,"
              + " statement, branch, condition, condition-decision, multiple-condition, values,"
              + " unconstrained-edges, boundary, all-defs, all-uses, all-du-paths and other all-..."
              + " data-flow criteria; or alone: paths, k-paths=K. Java: branch (default),"
              + " exceptions.")
  Optional<String> criterion = Optional.empty();

  @Option(
      names = "--scope",
      paramLabel = "function|static|all",
      description =
          "Which functions have targets: only the tested function; also the static functions that"
              + " it calls (default); or all called functions with source (default for test-comp).")
  Optional<String> scope = Optional.empty();

  @Mixin StrategyArguments strategy = new StrategyArguments();

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      defaultValue = "30s",
      converter = Durations.class,
      description = "Search time per function or class, such as 2m (default: 30s).")
  long budgetMillis = 30_000;

  @Option(
      names = "--deterministic",
      description =
          "Measure --budget in counted work instead of time, so that a command gives the same"
              + " result on any machine under any load. One second of work takes about one second"
              + " on a fast machine.")
  boolean deterministic;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed for random choices (default: 1).")
  long seed = 1;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      defaultValue = "farkas-out",
      description = "Output folder (default: farkas-out).")
  String out = "farkas-out";

  @Option(
      names = "--framework",
      paramLabel = "NAME",
      description =
          "C test framework: plain (default, needs none), cmocka, check, unity (also Ceedling),"
              + " googletest, cpputest or test-comp. C++: googletest (default if installed) or"
              + " plain.")
  String framework = "";

  @Mixin FormatArguments reports = new FormatArguments();

  @Mixin ProjectArguments project = new ProjectArguments();

  @Mixin SparkArguments spark = new SparkArguments();

  @Mixin WorkerArguments work = new WorkerArguments();

  @Option(
      names = "--force",
      description = "Overwrite result files even if they were edited by hand.")
  boolean force;

  @Mixin ShapeArguments shapes = new ShapeArguments();

  @Option(
      names = "--config",
      paramLabel = "FILE|none",
      description =
          "Read options from FILE (default: farkas.yaml next to the source, if it exists). Options"
              + " on the command line take precedence.")
  String config = "";

  @Option(
      names = "--precondition",
      paramLabel = "FUNCTION",
      description =
          "A function in the file that has the same parameters and returns 0 for invalid inputs. It"
              + " adds no targets or paths. Proofs list it as an assumption.")
  String precondition = "";

  @Option(
      names = "--postcondition",
      paramLabel = "FUNCTION",
      description =
          "A function of the file that returns 0 if a call has a wrong result. Farkas finds an"
              + " input that violates it, or proves that none does. Its parameters are those of"
              + " --oracle.")
  String postcondition = "";

  @Option(
      names = "--seeds",
      paramLabel = "FOLDER",
      description =
          "Keep the tests of an earlier run and add tests only for the gaps. FOLDER is its --out"
              + " folder, the folder of one function, or any folder with inputs.json files.")
  String seeds = "";

  @Mixin CallArguments calls = new CallArguments();

  @Option(
      names = "--count-paths",
      description =
          "Explore every path, even after all targets are decided, and report the number of paths.")
  boolean countPaths;

  @Mixin PathArguments paths = new PathArguments();

  @Option(
      names = "--wrap",
      description = "Let signed overflow wrap around (-fwrapv) instead of reporting it as a fault.")
  boolean wrap;

  @Option(
      names = "--allow-uncontained",
      description = "Run the code under test even if this system cannot sandbox it fully.")
  boolean allowUncontained;

  GenerateCommand(Session session) {
    this.session = session;
  }

  @Override
  public ExitStatus call() {
    ParseResult given = spec.commandLine().getParseResult();
    if (java.input(file).isPresent()) {
      return new JavaCommand(session, given, this).call();
    }
    boolean named = all || !functions.isEmpty();
    Optional<ConfigurationFile> configuration =
        !named && (Files.isDirectory(file.path()) || ProjectSources.isDatabase(file.path()))
            ? Optional.empty()
            : Configured.find(config, file.path());
    if (!named && configuration.filter(each -> !each.functions(file.path()).isEmpty()).isEmpty()) {
      configuration = Configured.findOfProject(config, file.path());
      configuration.ifPresent(
          each -> session.console().note("using the options in " + each.file()));
      return new ProjectCommand(session, given, configuration, this).call();
    }
    for (String option : ProjectArguments.NAMES) {
      if (given.hasMatchedOption(option)) {
        throw DiagnosticException.user(
            "bad-option",
            option + " is for project runs",
            "remove --function, --all and the function names in farkas.yaml");
      }
    }
    Configured configured = new Configured(options(), FunctionSections.NONE);
    if (configuration.isPresent()) {
      session.console().note("using the options in " + configuration.get().file());
      configured =
          Configured.of(configuration.get(), session, given, session.ownArguments(), file.path());
    }
    return generate(configured.options(), configured.sections());
  }

  private ExitStatus generate(GenerateOptions options, FunctionSections sections) {
    return new GenerateJob(
            options,
            () -> new CSubject(session.engines(), options, sections, session.console()),
            ResultWriter.STANDARD,
            session.console(),
            session.budget())
        .run();
  }

  GenerateOptions options() {
    return options(file.path());
  }

  /** The options for a file of the project, or for the file that the command names. */
  GenerateOptions options(Path tested) {
    if (all && !functions.isEmpty()) {
      throw DiagnosticException.user(
          "bad-option", "--all and --function cannot be used together", "use only one of them");
    }
    work.check(deterministic);
    checkCalls();
    Path folder = FileArguments.path(out);
    return new GenerateOptions(
        new SourceRequest(
            file.path(),
            others.stream().map(FileArguments::path).toList(),
            session.clangFlags(),
            marks(),
            new CallCounts(
                    calls.calls, Map.of(), precondition.isEmpty() ? Set.of() : Set.of(precondition))
                .with(FurtherArguments.general(calls.variadic()))
                .withVolatileReads(calls.volatileReads)
                .with(postcondition())
                .with(
                    calls.preparations(
                        precondition,
                        CriterionArgument.ofPaths(criterion.orElse(""))
                            || countPaths
                            || testComp()))
                .onlyOf(functions),
            wrap,
            allowUncontained),
        functions,
        all,
        scope(),
        criterion(),
        strategy.parse(FileArguments::path),
        shapes(),
        new Work(
            budgetMillis,
            deterministic,
            seed,
            work.jobs,
            work.workers(deterministic),
            strategy.minimisation(budgetMillis)),
        countPaths,
        folder,
        force,
        paths.parse(criterion(), strategy.name),
        formatOf(tested),
        new GenerateOptions.Contract(
            precondition.isEmpty() ? Optional.empty() : Optional.of(precondition),
            seeds(),
            calls.calls,
            calls.variadic()));
  }

  /** Refuses options that do not fit the language of the code. */
  void check() {
    var _ = java.input(file).isPresent() ? JavaCommand.options(this) : options();
  }

  private Criterion criterion() {
    return CriterionArgument.parse(criterion.orElse("mcdc"), postcondition);
  }

  private Optional<Postcondition> postcondition() {
    Optional<String> name = ProbeCriterion.postcondition(criterion());
    if (name.isPresent() && functions.size() != 1) {
      throw DiagnosticException.user(
          "bad-option", "--postcondition belongs to one function", "name it with --function");
    }
    return name.map(each -> shapes().postcondition(functions.getFirst(), each));
  }

  private ShapeOptions shapes() {
    ShapeOptions given = shapes.parse();
    Optional<Aliases.Alias> twice =
        given.aliases().stream().filter(Aliases.Alias::ofOnePlace).findFirst();
    if (twice.isPresent() && calls.calls == 1) {
      throw DiagnosticException.user(
          "bad-option",
          "--alias '%s' names one pointer twice".formatted(twice.get()),
          "that is valid only with --calls, where it relates the pointers of different calls");
    }
    return testComp() ? given.withInitialGlobals() : given;
  }

  /** Says so if tests can't call functions as they should. */
  private void checkCalls() {
    calls.check(functions, CriterionArgument.ofPaths(criterion.orElse("")), countPaths, testComp());
  }

  private boolean testComp() {
    return format().filter(TestComp.class::isInstance).isPresent();
  }

  /** Test-Comp suites say which tests enter {@code reach_error}, whatever the criterion. */
  private Set<Decision.Kind> marks() {
    Set<Decision.Kind> marks = new HashSet<>(criterion().onRequest());
    if (testComp()) {
      marks.add(Decision.Kind.ENTRY);
    }
    return marks;
  }

  private Optional<Path> seeds() {
    if (!seeds.isEmpty() && CriterionArgument.ofPaths(criterion.orElse(""))) {
      throw DiagnosticException.user(
          "bad-option", "--seeds cannot be used with a path criterion", "remove the option");
    }
    return seeds.isEmpty() ? Optional.empty() : Optional.of(FileArguments.path(seeds));
  }

  private Optional<SuiteFormat> format() {
    Optional<SuiteFormat> found = SuiteFormat.named(framework);
    if (found.isEmpty() && !framework.matches("plain|")) {
      String known =
          SuiteFormat.all().stream().map(SuiteFormat::name).collect(Collectors.joining(", "));
      throw DiagnosticException.user(
          "bad-option",
          "there is no framework '" + framework + "'",
          "the choices are plain, " + known);
    }
    return found;
  }

  /** C++ suites are plain only on request. */
  private Optional<SuiteFormat> formatOf(Path file) {
    return framework.equals("plain") && ClangFrontEnd.isCpp(file)
        ? Optional.of(new PlainCpp())
        : format();
  }

  private Scope scope() {
    String scope = this.scope.orElse(testComp() ? "all" : "static");
    for (Scope each : Scope.values()) {
      if (each.name().toLowerCase(Locale.ROOT).equals(scope)) {
        return each;
      }
    }
    throw DiagnosticException.user(
        "bad-option", "there is no scope '" + scope + "'", "the choices are function, static, all");
  }
}
