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
import org.farkas.criteria.Criterion;
import org.farkas.criteria.ProbeCriterion;
import org.farkas.criteria.Scope;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.frameworks.TestComp;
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
      "Generates tests for C and Java code, and proves what no test can reach.",
      "PATH is a compile_commands.json, a folder or a C file: each file gets one suite. With"
          + " --function or --all, each function of one file gets its own.",
      "For Java, PATH is a source file, a jar, a folder or a Maven project; or use --class.",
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
      description = "A function to generate tests for; may be given several times.")
  List<String> functions = new ArrayList<>();

  @Option(names = "--all", description = "Every function that the file defines.")
  boolean all;

  @Option(
      names = "--with",
      paramLabel = "FILE",
      description =
          "Another C file of the program, with the same flags: what it defines runs as it is,"
              + " instead of being an input. May be given several times. Its decisions are no"
              + " targets.")
  List<String> others = List.of();

  @Option(
      names = "--criterion",
      paramLabel = "NAME[,NAME...]",
      description =
          "What to cover: statement, branch, condition, condition-decision, multiple-condition,"
              + " mcdc (masking MC/DC, the default), mcdc-unique-cause, values,"
              + " unconstrained-edges; several in one run parted by commas. Alone: paths, one test"
              + " for every feasible path, or k-paths=K, one for each with at most K iterations of"
              + " each loop. Java: branch (default) or exceptions.")
  Optional<String> criterion = Optional.empty();

  @Option(
      names = "--scope",
      paramLabel = "function|static|all",
      description =
          "Whose decisions are targets: the function's own; also those of static functions of the"
              + " file that it calls (default); or of everything with source that it calls (default"
              + " for test-comp).")
  Optional<String> scope = Optional.empty();

  @Mixin StrategyArguments strategy = new StrategyArguments();

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      defaultValue = "30s",
      converter = Durations.class,
      description =
          "Time to search each function, such as 500ms, 60s, 2m (default: 30s). Reading and"
              + " building the file come before, writing comes behind.")
  long budgetMillis = 30_000;

  @Option(
      names = "--deterministic",
      description =
          "Let --budget limit counted work instead of time: the same command then does the same"
              + " again, on any machine at any load. The work that takes a fast machine a second"
              + " counts as about one.")
  boolean deterministic;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed of the random choices (default: 1).")
  long seed = 1;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      defaultValue = "farkas-out",
      description = "Where results go, in a folder per function (default: farkas-out).")
  String out = "farkas-out";

  @Option(
      names = "--framework",
      paramLabel = "NAME",
      defaultValue = "plain",
      description =
          "What the suites are written for: plain (default: C programs of their own), cmocka,"
              + " check, unity (also for Ceedling), googletest, cpputest, or test-comp (inputs"
              + " alone, as XML; file-scope variables keep their initial values then).")
  String framework = "plain";

  @Mixin FormatArguments reports = new FormatArguments();

  @Mixin ProjectArguments project = new ProjectArguments();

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
          "A file of options for source files and functions (default: farkas.yaml beside the"
              + " source, if there is one). The command line wins over it.")
  String config = "";

  @Option(
      names = "--precondition",
      paramLabel = "FUNCTION",
      description =
          "A function of the file with the same parameters that returns 0 for inputs that are not"
              + " meant. It has no targets and adds no paths; proofs that rest on it name it.")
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
          "Tests that there are already, as an earlier run stored them (its --out folder, a unit's"
              + " folder, or one with inputs.json files). They are kept, and only gaps are filled.")
  String seeds = "";

  @Mixin CallArguments calls = new CallArguments();

  @Option(
      names = "--count-paths",
      description = "Follow every path, even when all targets are decided, and report how many.")
  boolean countPaths;

  @Mixin PathArguments paths = new PathArguments();

  @Option(
      names = "--wrap",
      description = "Signed overflow wraps around (-fwrapv) instead of being a finding.")
  boolean wrap;

  @Option(
      names = "--allow-uncontained",
      description = "Run the code under test even if this system can't contain it fully.")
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
      configuration.ifPresent(each -> session.console().note("with the options of " + each.file()));
      return new ProjectCommand(session, given, configuration, this).call();
    }
    for (String option : ProjectArguments.NAMES) {
      if (given.hasMatchedOption(option)) {
        throw DiagnosticException.user(
            "bad-option",
            option + " is for project runs",
            "name no function, neither here nor in farkas.yaml, and leave --all out");
      }
    }
    Configured configured = new Configured(options(), FunctionSections.NONE);
    if (configuration.isPresent()) {
      session.console().note("with the options of " + configuration.get().file());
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
    if (all && !functions.isEmpty()) {
      throw DiagnosticException.user(
          "bad-option", "--all and --function exclude each other", "take one of them");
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
                .with(postcondition()),
            wrap,
            allowUncontained),
        functions,
        all,
        scope(),
        criterion(),
        strategy.parse(),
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
        format(),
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
          "with --calls it speaks of the pointers that different calls get");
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
          "bad-option", "--seeds needs a criterion with targets, not paths", "leave it out");
    }
    return seeds.isEmpty() ? Optional.empty() : Optional.of(FileArguments.path(seeds));
  }

  private Optional<SuiteFormat> format() {
    Optional<SuiteFormat> found = SuiteFormat.named(framework);
    if (found.isEmpty() && !framework.equals("plain")) {
      String known =
          SuiteFormat.all().stream().map(SuiteFormat::name).collect(Collectors.joining(", "));
      throw DiagnosticException.user(
          "bad-option", "there is no framework '" + framework + "'", "there are plain, " + known);
    }
    return found;
  }

  private Scope scope() {
    String scope = this.scope.orElse(testComp() ? "all" : "static");
    for (Scope each : Scope.values()) {
      if (each.name().toLowerCase(Locale.ROOT).equals(scope)) {
        return each;
      }
    }
    throw DiagnosticException.user(
        "bad-option", "there is no scope '" + scope + "'", "there are function, static, all");
  }
}
