package org.farkas.cli;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.Diagnostic;
import org.farkas.base.ProjectFiles;
import org.farkas.job.CrashReport;
import org.farkas.job.ExitStatus;
import org.farkas.job.Suggestions;
import org.farkas.job.UserInterface;
import org.farkas.report.Report;
import org.farkas.report.console.ProgressDisplay;
import org.farkas.report.console.Style;
import org.farkas.report.console.Summary;
import org.farkas.schedule.Progress;

/** Writes to the terminal: results and progress to standard output, problems to standard error. */
public final class TerminalConsole implements UserInterface {
  private final PrintWriter out;
  private final PrintWriter err;
  private final Style style;
  private final List<String> arguments;
  private final ProgressDisplay display;
  private final Set<String> noted = new HashSet<>();
  private final Set<Optional<StackTraceElement>> bugs = new HashSet<>();

  /** By the text of an error, the units that it has stopped. */
  private final Map<String, SequencedSet<String>> errors = new LinkedHashMap<>();

  /** By the text of a temporary copy's path, that of the folder that the user knows. */
  private Map<String, String> originals = new ConcurrentHashMap<>();

  /** The folder whose files are shown with relative paths. */
  private Optional<Path> relative = Optional.empty();

  private Consumer<String> statuses = _ -> {};
  private Optional<Diagnostic> firstError = Optional.empty();
  private boolean anySummary;
  private boolean nested;
  private boolean allFindings;
  private Optional<String> exitCause = Optional.empty();

  public TerminalConsole(PrintWriter out, PrintWriter err, Style style, List<String> arguments) {
    this.out = out;
    this.err = err;
    this.style = style;
    this.arguments = List.copyOf(arguments);
    this.display = new ProgressDisplay(out, style);
  }

  /** A console for a step within another command: it prints only problems. */
  TerminalConsole withoutOutput() {
    TerminalConsole quiet =
        new TerminalConsole(new PrintWriter(Writer.nullWriter()), err, Style.PLAIN, arguments);
    quiet.nested = true;
    quiet.originals = originals;
    return quiet;
  }

  /** A console that prints nothing, and tells a listener what the job is doing. */
  static TerminalConsole silent(Consumer<String> statuses) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    TerminalConsole silent = new TerminalConsole(nowhere, nowhere, Style.PLAIN, List.of());
    silent.statuses = statuses;
    return silent;
  }

  /** The first error that it has been told of. */
  synchronized Optional<Diagnostic> firstError() {
    return firstError;
  }

  /** Lets messages name a folder in place of its temporary copy, which lies beside it. */
  void rename(Path copy, Path original) {
    originals.put(copy.toString(), original.toString());
    originals.put(
        String.valueOf(copy.getFileName()),
        String.valueOf(ProjectFiles.real(original).getFileName()));
  }

  /**
   * Lets messages name the files below a folder from the working folder. The front end reads them
   * by their absolute paths.
   */
  synchronized void showRelative(Path root) {
    Path here = ProjectFiles.real(Path.of(""));
    relative =
        Optional.of(root.startsWith(here) && here.getNameCount() > 0 ? here : root)
            .filter(it -> it.getNameCount() > 0);
  }

  private String asTyped(String text) {
    if (relative.isEmpty()) {
      return text;
    }
    String typed = ProjectFiles.real(Path.of("")).relativize(relative.get()).toString();
    return text.replaceAll(
        "(?<![\\w./])" + Pattern.quote(relative.get() + "/"),
        Matcher.quoteReplacement(typed.isEmpty() ? "" : typed + "/"));
  }

  private String shown(String text) {
    String result = text;
    for (String copy : originals.keySet().stream().sorted().toList()) {
      result = result.replace(copy, originals.get(copy));
    }
    return result;
  }

  void listAllFindings(boolean all) {
    allFindings = all;
  }

  Style style() {
    return style;
  }

  @Override
  public Progress progress(String unit, Budget budget) {
    return display.of(unit, budget);
  }

  @Override
  public void status(String unit, String text) {
    statuses.accept(text);
    display.show(unit, text);
  }

  @Override
  public void finished(String unit) {
    display.finished(unit);
  }

  @Override
  public synchronized void unitDone(Report report, List<Path> written) {
    display.finished(report.header().function());
    if (anySummary) {
      out.println();
    }
    anySummary = true;
    out.print(asTyped(Summary.of(report, style, allFindings)));
    if (!written.isEmpty()) {
      out.println();
      written.forEach(file -> out.println("  " + file));
    }
    out.flush();
  }

  @Override
  public ExitStatus failed(String unit, Throwable failure) {
    Diagnostic diagnostic = CrashReport.of(failure, arguments);
    display.finished(unit);
    if (isNew(unit, diagnostic)) {
      problem(unit.isEmpty() ? "" : unit + ": ", "error", diagnostic);
    }
    return ExitStatus.of(diagnostic.category());
  }

  private synchronized boolean isNew(String unit, Diagnostic error) {
    firstError = firstError.or(() -> Optional.of(error));
    Set<String> units =
        errors.computeIfAbsent(
            error.code() + error.where() + error.message(), _ -> new LinkedHashSet<>());
    return units.add(unit) && units.size() == 1;
  }

  /** One bug gets one warning, however many searches and units meet it. */
  @Override
  public synchronized void stepFailed(String unit, String step, Throwable failure) {
    if (bugs.add(Stream.of(failure.getStackTrace()).findFirst())) {
      problem(unit + ": ", "warning", CrashReport.ofStep(step, failure, arguments));
    }
  }

  private synchronized void problem(String prefix, String severity, Diagnostic diagnostic) {
    display.clear();
    err.println(asTyped(shown("farkas: " + prefix + diagnostic.printed(severity))));
    err.flush();
  }

  @Override
  public synchronized void note(String text) {
    if (!noted.add(text)) {
      return;
    }
    display.clear();
    err.println("farkas: note: " + asTyped(shown(text)));
    err.flush();
  }

  @Override
  public synchronized void exitCause(String text) {
    exitCause = Optional.of(text);
  }

  @Override
  public synchronized void ended(ExitStatus status) {
    errors.values().stream()
        .filter(it -> it.size() > 1)
        .forEach(
            it ->
                note(
                    "the error of %s also stopped %s"
                        .formatted(
                            it.getFirst(), Suggestions.listing(it.stream().skip(1).toList()))));
    exitCause.filter(_ -> status == ExitStatus.OPEN && !nested).ifPresent(this::note);
  }

  synchronized void print(String text) {
    display.clear();
    out.print(shown(text));
    out.flush();
  }
}
