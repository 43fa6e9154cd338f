package org.farkas.app.project;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Budget;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.queue.ProjectQueue;
import org.farkas.report.BuildReport;
import org.farkas.report.console.BuildText;
import org.farkas.report.console.Style;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** {@code farkas list FOLDER}: the scope of a run and its time, without parsing or searching. */
@NullMarked
public final class ProjectListing {
  private ProjectListing() {}

  /**
   * Asks the build, and returns the text. Nothing is written.
   *
   * @param results the output folder, whose suites keep their files in scope
   * @param typed gives the user's flags for a file
   */
  public static String of(
      CProject.Selection selection,
      Path results,
      Function<Path, List<String>> typed,
      Style style,
      UserInterface user,
      Budget whole) {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      OutputFolder out = new OutputFolder(scratch.path(), "", true);
      ProjectInventory inventory =
          new ProjectInventory(selection, results, out, typed, false, user, whole);
      Path root = inventory.sources.root();
      List<ModuleSource> modules = inventory.sources.chosen(inventory.filter);
      List<Path> sources = modules.stream().map(ModuleSource::file).toList();
      if (inventory.headerLibrary.isEmpty()) {
        ChosenModules.requireSources(modules, inventory.sources, selection);
      }
      Set<Path> read = new TreeSet<>(IncludeGraph.below(root).includedBy(sources));
      read.addAll(inventory.headerLibrary);
      Map<Path, Integer> functions = new LinkedHashMap<>();
      Stream.concat(sources.stream(), read.stream().filter(it -> !inventory.filter.excludes(it)))
          .forEach(file -> functions.put(file, HeaderText.of(root.resolve(file)).functionCount()));
      functions.entrySet().removeIf(it -> it.getValue() == 0 && !sources.contains(it.getKey()));
      BuildReport build = inventory.report(modules, read);
      StringBuilder text = new StringBuilder(table(functions));
      Stream.concat(
              modules.stream().flatMap(each -> inventory.otherConfigurations(each).stream()),
              inventory.otherSources(read).stream())
          .map(it -> Printable.line("Not tested: " + it.file() + ": " + it.reason()))
          .forEach(line -> text.append(line).append('\n'));
      return text + BuildText.of(build, style);
    }
  }

  private static String table(Map<Path, Integer> functions) {
    int width =
        functions.keySet().stream().mapToInt(it -> it.toString().length()).reduce(5, Math::max);
    String row = "%-" + width + "s %9s";
    StringBuilder out = new StringBuilder(row.formatted("file", "functions") + "\n");
    functions.forEach(
        (file, count) ->
            out.append(row.formatted(Printable.line(file.toString()), count)).append('\n'));
    int total = functions.values().stream().mapToInt(count -> count).sum();
    out.append(row.formatted("total", total)).append("\n\n");
    return out.append("Functions are counted in the text, including code that macros switch off.\n")
        .append(
            "Expected time: up to about %s; --total-budget sets another.\n"
                .formatted(Style.duration(ProjectQueue.defaultMillis(total))))
        .toString();
  }
}
