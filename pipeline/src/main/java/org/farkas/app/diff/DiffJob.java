package org.farkas.app.diff;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.farkas.base.Budget;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.Version;
import org.farkas.job.Work;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.SideBySide;
import org.farkas.report.ci.SarifReport;
import org.farkas.report.console.DiffText;
import org.farkas.report.html.DiffPage;
import org.farkas.report.json.DiffJson;
import org.jspecify.annotations.NullMarked;

/**
 * One run of {@code farkas diff}: a language adds its verdicts, from any thread, and it writes
 * them.
 */
@NullMarked
public final class DiffJob {
  /** The subfolder for tests, certificates and what they need. */
  public static final String EVIDENCE = "differences";

  /** The name in the row of a whole file. */
  public static final String FILE = "(the file)";

  public static final String PAGE = "diff.html";

  private static final long FUNCTION_MILLIS = 5_000;
  private static final long TOTAL_MILLIS = 600_000;

  /** An unchanged caller gets this part of a function's time. */
  private static final int CALLER_SHARE = 5;

  private static final Comparator<Compared> ORDER =
      Comparator.comparing(Compared::verdict).thenComparing(it -> !it.hasNewFault());

  public final Versions versions;
  public final UserInterface user;
  public final Work work;
  public final Budget whole;

  /** The project's folder, from which results name files. */
  public final Path root;

  public final OutputFolder out;

  /** The files that differ, with absolute paths. */
  public final List<Path> changed;

  private final List<String> wanted;
  private final boolean hasTotal;
  private final Map<Place, Compared> functions = new LinkedHashMap<>();
  private final Set<Place> added = new LinkedHashSet<>();
  private final Set<Place> first = new HashSet<>();
  private final Set<Path> read = new HashSet<>();
  private final List<String> errors = new ArrayList<>();
  private ExitStatus status = ExitStatus.DECIDED;

  /** Removes the results of the last run. With {@code wanted} names, only those are reported. */
  public DiffJob(
      Versions versions,
      Path root,
      Path folder,
      List<String> wanted,
      Settings given,
      UserInterface user,
      Budget whole) {
    this.versions = versions;
    this.root = root;
    this.wanted = wanted;
    this.work =
        new Work(
            given.find(Options.BUDGET).orElse(FUNCTION_MILLIS),
            false,
            RunOptions.work(given).seed(),
            RunOptions.jobs(given, Runtime.getRuntime().availableProcessors()),
            1);
    this.hasTotal = given.has(Options.TOTAL_BUDGET);
    this.user = user;
    this.whole = whole.slice(given.find(Options.TOTAL_BUDGET).orElse(TOTAL_MILLIS));
    this.out = new OutputFolder(folder, "", true);
    if (Files.exists(folder.resolve(EVIDENCE))
        && !Files.exists(folder.resolve(DiffJson.FILE_NAME))) {
      throw Values.bad(
          folder.resolve(EVIDENCE) + " is not from farkas diff", "name another folder with --out");
    }
    this.changed =
        versions.files().stream()
            .filter(it -> !it.startsWith(folder.resolve(EVIDENCE)) && versions.differs(it))
            .toList();
    ignoreResults(folder.resolve(".gitignore"));
    write(
        new DiffReport(
            versions.name, List.of(), List.of(), List.of(), List.of("the run has not finished")),
        Map.of());
    out.deleteFolder(EVIDENCE);
  }

  /** The user's own rules stay. Those of a release without a record of its files are completed. */
  private void ignoreResults(Path rules) {
    String results = "/.gitignore\n/diff.*\n/" + EVIDENCE + "/\n";
    try {
      if (!Files.exists(rules, LinkOption.NOFOLLOW_LINKS)
          || ProjectFiles.text(rules, StandardCharsets.UTF_8).equals(results)) {
        OwnedFiles.rewrite(rules, (results + "/.farkas-*\n").getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw out.notWritable(e);
    }
  }

  public void store(String path, String text) {
    out.store(OutputFile.text(path, text, true));
  }

  public boolean wants(String name) {
    return wanted.isEmpty() || isNamed(name);
  }

  public boolean isNamed(String name) {
    return wanted.stream().anyMatch(it -> names(it, name));
  }

  private static boolean names(String given, String name) {
    return name.matches("(.*[.:])?" + Pattern.quote(given) + "([(<].*)?");
  }

  /** The time for one function. */
  public long millis(boolean edited) {
    return Math.min(
        whole.remainingMillis(),
        work.budgetMillis() / (edited || !wanted.isEmpty() ? 1 : CALLER_SHARE));
  }

  /** The time for one edited file, such that a number of further ones still get some. */
  public Budget leavingTimeFor(long files) {
    long left = whole.remainingMillis();
    long reserved = Math.min(left * files / (files + 3), 2 * files * work.budgetMillis());
    return whole.slice(left - reserved);
  }

  /** By default, unchanged callers get as much time as the changes have taken since their start. */
  public Budget forCallers(long startMillis) {
    return hasTotal
        ? whole
        : whole.slice(Math.max(2 * work.budgetMillis(), whole.nowMillis() - startMillis));
  }

  /** A function in a file of either version. */
  public Place place(String name, Path file, int line) {
    return new Place(name, root.relativize(versions.current(file.normalize())).toString(), line);
  }

  /** Several files may compile one function; its worst verdict counts. */
  public synchronized void add(Compared function) {
    if (wants(function.name())) {
      functions.merge(function.place(), function, BinaryOperator.minBy(ORDER));
    }
  }

  /** Adds an open row for a change that nothing compares. */
  public void leaveOpen(String name, Path file, int line, String reason) {
    read(file);
    add(Compared.open(place(name, file, line), reason, Map.of()));
  }

  public synchronized List<Compared> rows() {
    return List.copyOf(functions.values());
  }

  public synchronized boolean hasRow(Predicate<Compared> wanted) {
    return functions.values().stream().anyMatch(wanted);
  }

  /** Puts an edited function before its callers. */
  public synchronized void showFirst(Place function) {
    first.add(function);
  }

  public synchronized boolean isShownFirst(Place function) {
    return first.contains(function);
  }

  public synchronized void added(Place function) {
    added.add(function);
  }

  /** Notes a file of either version whose changes are accounted for. */
  public synchronized void read(Path file) {
    read.add(versions.current(file));
  }

  public synchronized boolean hasRead(Path file) {
    return read.contains(file);
  }

  /** Runs a step. Its failure is reported, and stops no other. */
  public void attempt(String subject, Runnable step) {
    try {
      user.status(subject, "comparing " + subject);
      step.run();
    } catch (RuntimeException e) {
      fail(subject, e);
    } finally {
      user.finished(subject);
    }
  }

  private synchronized void fail(String subject, RuntimeException failure) {
    RuntimeException shown = failure instanceof DiagnosticException it ? shown(it) : failure;
    if (!whole.cancelled()) {
      errors.add(subject + ": " + shown.getMessage());
      status = status.and(user.failed(subject, shown));
      if (shown instanceof DiagnosticException it
          && it.diagnostic().code().equals("missing-header")) {
        user.note("if the file is for another system, leave it out with --exclude");
      }
    }
  }

  /** An error in the old version says so, and names the files of the work tree. */
  public DiagnosticException shown(DiagnosticException failure) {
    Diagnostic it = failure.diagnostic();
    String text = (it.where().equals(SourceSpan.UNKNOWN) ? "" : it.where() + ": ") + it.message();
    return versions.shown(text).equals(text)
        ? failure
        : new DiagnosticException(
            Diagnostic.of(
                it.category(),
                it.code(),
                (text.contains(versions.old(versions.top).toString()) ? "in the old version: " : "")
                    + versions.shown(text),
                versions.shown(it.advice())),
            failure);
  }

  /** Runs independent steps on the threads of {@code --jobs}. */
  public <T> void forAll(Collection<T> items, Function<T, String> subject, Consumer<T> step) {
    try (ExecutorService pool = Executors.newFixedThreadPool(work.jobs())) {
      items.stream()
          .map(
              it ->
                  CompletableFuture.runAsync(
                      () -> attempt(subject.apply(it), () -> step.accept(it)), pool))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  /** Writes all formats. */
  public synchronized DiffReport finish() {
    Map<String, SideBySide> sides = new TreeMap<>();
    List<String> others = new ArrayList<>();
    for (Path file : changed) {
      if (read.contains(file)
          && BuildInputs.isText(file)
          && BuildInputs.isText(versions.old(file))) {
        sides.put(root.relativize(file).toString(), SideBySide.of(versions.old(file), file));
      } else if (errors.isEmpty() && Versions.isSource(file) && file.startsWith(root)) {
        others.add(root.relativize(file).toString());
      }
    }
    if (whole.cancelled()) {
      errors.add("the run was interrupted");
      status = ExitStatus.INTERRUPTED;
    }
    wanted.stream()
        .filter(name -> functions.keySet().stream().noneMatch(it -> names(name, it.name())))
        .forEach(
            name ->
                user.note("warning: the change affects no function named '%s'".formatted(name)));
    Comparator<Place> byPlace =
        Comparator.comparing((Place it) -> !first.contains(it))
            .thenComparing(it -> !sides.containsKey(it.file()))
            .thenComparing(Place::file)
            .thenComparingInt(Place::line);
    DiffReport report =
        new DiffReport(
            versions.name,
            functions.values().stream()
                .sorted(
                    Comparator.comparing((Compared it) -> it.verdict() == DiffReport.Verdict.SAME)
                        .thenComparing(it -> !first.contains(it.place()))
                        .thenComparing(ORDER)
                        .thenComparing(Compared::place, byPlace))
                .toList(),
            added.stream().sorted(byPlace).toList(),
            others,
            errors);
    write(report, sides);
    return report;
  }

  private void write(DiffReport report, Map<String, SideBySide> sides) {
    store(DiffJson.FILE_NAME, DiffJson.of(report));
    store("diff.md", DiffText.markdown(report));
    store("diff.sarif", SarifReport.of(report, Version.text(), root));
    store(PAGE, DiffPage.of(report, sides));
  }

  /** That of the errors so far. */
  public synchronized ExitStatus status() {
    return status;
  }
}
