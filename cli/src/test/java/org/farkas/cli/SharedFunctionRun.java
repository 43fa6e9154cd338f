package org.farkas.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.function.CSubject;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.base.Budget;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.Delivered;
import org.farkas.job.ExitStatus;
import org.farkas.job.UnitFolder;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.UnitProject;
import org.farkas.report.console.Style;
import org.farkas.testing.CountedWork;
import picocli.CommandLine;

/**
 * One run of {@code generate --all} or {@code --function} over several C or C++ files. Each file is
 * a program of its own, so that no file can change the verdicts of another.
 */
public final class SharedFunctionRun implements AutoCloseable {
  private final List<String> options;
  private final List<String> flags;
  private final UnitEngine.Factory engines;
  private final TerminalConsole console;
  private final List<CSubject> subjects = new ArrayList<>();
  private final List<UnitFolder> units = new ArrayList<>();
  private ProjectOptions project;

  /** Without {@code suites}, it prints and compiles no test program. */
  public SharedFunctionRun(List<String> arguments, boolean suites, StringWriter messages) {
    options = arguments.stream().takeWhile(each -> !each.equals("--")).toList();
    flags = arguments.stream().skip(options.size() + 1L).toList();
    engines = suites ? ClangEngine::open : source -> withoutSuites(ClangEngine.open(source));
    PrintWriter writer = new PrintWriter(messages);
    console = new TerminalConsole(writer, writer, Style.PLAIN, arguments);
  }

  /** Reads a file, and returns the folders that its functions will get in {@code out}. */
  public List<Path> add(Path file, Path out) {
    List<String> line = new ArrayList<>(List.of(file.toString(), "--out=" + out));
    line.addAll(options);
    GenerateCommand command = new GenerateCommand(null);
    new CommandLine(command).parseArgs(line.toArray(String[]::new));
    CodeUnderTest code = CodeUnderTest.of(command.file, OptionSpecs.given(command.options));
    CRunOptions run =
        new CRunOptions(code.configuration(), file, flags, console::note).ofFunctions();
    project = run.configuration().unitOptions(run.criterion());
    ModuleOptions module = run.module(file);
    CSubject subject = new CSubject(engines, module.general(), module.sections(), console);
    subjects.add(subject);
    List<String> functions = subject.choose(module.general().functions());
    functions.forEach(each -> units.add(new UnitFolder(subject, each, console)));
    return functions.stream().map(out::resolve).toList();
  }

  public ExitStatus run() {
    Budget whole = CountedWork.guarded(Budget.ofMillis(CountedWork.HANG_GUARD_MILLIS));
    return UnitProject.run(units, project, console, whole).status();
  }

  private static UnitEngine withoutSuites(UnitEngine engine) {
    return (UnitEngine)
        Proxy.newProxyInstance(
            UnitEngine.class.getClassLoader(),
            new Class<?>[] {UnitEngine.class},
            (_, method, arguments) -> {
              try {
                return switch (method.getName()) {
                  case "draft" -> Optional.empty();
                  case "deliver" -> new Delivered(List.of(), Map.of(), Optional.empty());
                  default -> method.invoke(engine, arguments);
                };
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Override
  public void close() {
    subjects.forEach(CSubject::close);
  }
}
