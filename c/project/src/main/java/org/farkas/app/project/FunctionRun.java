package org.farkas.app.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.project.function.CSubject;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.Interruption;
import org.farkas.job.Suggestions;
import org.farkas.job.UnitFolder;
import org.farkas.job.UserInterface;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.UnitProject;
import org.jspecify.annotations.NullMarked;

/** The filter of a run with {@code --function} or {@code --all}: finds and opens the functions. */
@NullMarked
public final class FunctionRun {
  private final CProject.Selection selection;
  private final ProjectOptions options;
  private final Function<Path, ModuleOptions> optionsOf;
  private final UnitEngine.Factory engines;
  private final UserInterface user;
  private final List<CSubject> opened = new ArrayList<>();
  private final List<UnitFolder> units = new ArrayList<>();

  public FunctionRun(
      CProject.Selection selection,
      ProjectOptions options,
      Function<Path, ModuleOptions> optionsOf,
      UnitEngine.Factory engines,
      UserInterface user) {
    this.selection = selection;
    this.options = options;
    this.optionsOf = optionsOf;
    this.engines = engines;
    this.user = user;
  }

  /**
   * Runs the functions; empty after an interrupt that came before any of them.
   *
   * @throws DiagnosticException if they cannot be found or read
   */
  public Optional<ProjectJob.Outcome> run(Budget whole) {
    Optional<CProject> project = Optional.empty();
    try {
      ModuleOptions given = optionsOf.apply(selection.path());
      if (selection.isOneFile() && !selection.needsHost()) {
        choose(open(engines, given, given.general().source()), given.general().functions());
      } else {
        project = Optional.of(new CProject(selection, options, optionsOf, user, whole));
        chooseIn(project.get(), given.general().functions());
      }
      if (whole.cancelled()) {
        user.note(Interruption.WITHOUT_RESULT);
        return Optional.empty();
      }
      return Optional.of(UnitProject.run(units, options, user, whole));
    } finally {
      opened.forEach(CSubject::close);
      project.ifPresent(CProject::close);
    }
  }

  private CSubject open(UnitEngine.Factory factory, ModuleOptions given, SourceRequest request) {
    user.status("", "reading " + request.file());
    opened.add(new CSubject(factory, given.general().withSource(request), given.sections(), user));
    return opened.getLast();
  }

  private CSubject open(CModule module) {
    ModuleOptions given = module.options();
    return open(module::summarised, given, module.request(given).fromHere());
  }

  /** Without names, all functions of the file are meant. */
  private void choose(CSubject subject, List<String> names) {
    subject.choose(names).forEach(each -> units.add(new UnitFolder(subject, each, user)));
  }

  /** Each function is taken from the first file that defines it. */
  private void chooseIn(CProject project, List<String> names) {
    List<CModule> modules = project.chosen();
    if (modules.size() == 1) {
      choose(open(modules.getFirst()), names);
      return;
    }
    if (names.isEmpty()) {
      throw DiagnosticException.user(
          "bad-option",
          "--all tests one file, but %s has %d".formatted(selection.path(), modules.size()),
          "choose the file with --include, or remove --all for a project run");
    }
    List<String> wanted = new ArrayList<>(names);
    while (!wanted.isEmpty()) {
      CSubject subject = definer(modules, wanted.getFirst());
      List<String> own = wanted.stream().filter(subject::defines).toList();
      user.note("using %s in %s".formatted(Suggestions.listing(own), subject.model().file()));
      choose(subject, own);
      wanted.removeAll(own);
    }
  }

  /** Compiles only the files that mention the name, and those that seem to define it first. */
  private CSubject definer(List<CModule> modules, String name) {
    String word = "\\b" + Pattern.quote(name.replaceFirst("\\(.*", "").replaceFirst(".*::", ""));
    List<CModule> candidates =
        Stream.of("(?m)^(\\S.*)?" + word + "\\s*\\([^;{]*\\{", word + "(?!\\w)")
            .map(Pattern::compile)
            .flatMap(pattern -> modules.stream().filter(each -> each.mentions(pattern)))
            .distinct()
            .toList();
    for (CModule each : candidates) {
      if (open(each).defines(name)) {
        return opened.getLast();
      }
      opened.removeLast().close();
    }
    throw DiagnosticException.user(
        "unknown-function",
        "no chosen file of %s defines '%s'".formatted(selection.path(), name),
        "check the name, and that include and exclude leave its file in");
  }
}
