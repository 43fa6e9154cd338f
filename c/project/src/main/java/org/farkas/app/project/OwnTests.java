package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.existing.ExistingTests;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.existing.NativeMeter;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.sources.RecordedFlags;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.job.UserInterface;
import org.farkas.job.existing.Measurement;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.ProjectOptions;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * A project after its own tests have been measured.
 *
 * @param sources with the flags of the tests' build, unless the user has a database
 * @param modules the chosen sources, and then the {@link HeaderHosts}
 */
@NullMarked
record OwnTests(
    Measurement measurement,
    RecordedCalls calls,
    ProjectSources sources,
    List<ModuleSource> modules) {

  /** Whether there is something to measure even without a source file. */
  static boolean hasHeaders(ProjectSources found, FileFilter filter) {
    return IncludeGraph.files(found.root()).stream()
        .anyMatch(file -> FileKind.HEADER.has(file) && filter.takes(file));
  }

  static OwnTests measure(
      CProject.Selection selection,
      ProjectInventory inventory,
      ProjectOptions options,
      UserInterface user,
      Budget whole) {
    ProjectSources found = inventory.sources;
    FileFilter filter = inventory.filter;
    Path home = ProjectSources.home(selection.path());
    Path root = found.root();
    IncludeGraph graph = IncludeGraph.below(root);
    Predicate<Path> wanted =
        file ->
            selection.isOneFile()
                ? file.equals(found.files().getFirst().file())
                : filter.takes(file);
    // The functions of a chosen file's headers are targets too, whatever the globs say.
    Set<Path> included =
        graph.includedBy(found.chosen(filter).stream().map(ModuleSource::file).toList());
    Predicate<Path> inScope =
        file -> {
          Path own = root.relativize(home.resolve(file));
          return wanted.test(own) || (included.contains(own) && !filter.excludes(own));
        };
    OutputFolder out = new OutputFolder(options.out(), "", true);
    RecordedFlags flags = new RecordedFlags(home, out);
    HeaderHosts headers =
        new HeaderHosts(home, file -> wanted.test(root.relativize(home.resolve(file))));
    Criterion criterion = Criteria.named(options.criterion()).orElseThrow();
    NativeMeter meter = new NativeMeter(inScope, criterion, flags, headers);
    if (options.existing().orElseThrow().recordsCalls()) {
      meter.recordCalls(options.deterministic());
    }
    Measurement measurement = ExistingTests.measure(home, options, criterion, meter, user, whole);
    ProjectSources sources = inventory.after(flags);
    List<ModuleSource> chosen = sources.chosen(filter);
    List<ModuleSource> hosts = headers.write(sources, chosen, graph, flags::of, Language::of, out);
    return new OwnTests(
        measurement,
        meter.calls(),
        sources,
        Stream.concat(chosen.stream(), hosts.stream()).toList());
  }
}
