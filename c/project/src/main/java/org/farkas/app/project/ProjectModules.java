package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.buildsystem.BuildDescription;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.callees.LinkPlan;
import org.farkas.app.project.callees.ProjectCode;
import org.farkas.app.project.library.LibraryContext;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.report.Untested;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** The modules of a project, for a command that opens some of them and keeps no suites. */
@NullMarked
public record ProjectModules(CProject project) {
  /** A module with its options. */
  public record Open(ModuleSource source, ClangEngine engine, ModuleOptions options)
      implements AutoCloseable {
    @Override
    public void close() {
      engine.close();
    }
  }

  public Path root() {
    return project.root();
  }

  public List<ModuleSource> inScope() {
    return project.chosen().stream().map(it -> it.request().source()).toList();
  }

  public ProjectCode code() {
    return project.linked.code();
  }

  /** Whether the functions of a file count; its path is absolute. */
  public boolean counts(Path file) {
    return project.isOwnHeader(root().relativize(file));
  }

  public BuildDescription build() {
    return project.inventory.build();
  }

  /** Whether a file is no test or example, and not excluded; its path is absolute. */
  public boolean isProduct(Path file) {
    return project.inventory.isProduct(file);
  }

  /** The configurations in which the build compiles a file to other code. */
  public List<Untested> otherConfigurations(ModuleSource source) {
    return project.inventory.otherConfigurations(source);
  }

  private ModuleRequest request(ModuleSource source) {
    return new ModuleRequest(
        project, source, project.optionsOf.apply(root().resolve(source.file())));
  }

  /** All flags of a file, with paths from the root. */
  public List<String> flags(ModuleSource source) {
    ModuleRequest request = request(source);
    SourceRequest asked = request.options().general().source();
    return Stream.concat(
            ModuleRequest.joined(source.flags(), asked.clangFlags(), source.file(), root())
                .stream(),
            Stream.of("-fwrapv").filter(_ -> asked.wrap()))
        .toList();
  }

  /**
   * Opens a module.
   *
   * @param others linked whole; without any, {@code --callees} chooses
   * @param entries the C++ functions that tests will call
   */
  public Open open(
      ModuleSource source, List<ModuleSource> others, Predicate<FunctionInfo> entries) {
    ModuleRequest request = request(source);
    SourceRequest asked = request.options().general().source();
    ModuleOptions options =
        request
            .options()
            .with(
                asked.withEntries(
                    asked.entries().with(asked.entries().preparations().withAutomatic())))
            .only(entries);
    List<LinkPlan.Part> parts =
        others.stream()
            .filter(it -> !request.namedOthers().contains(it.file()))
            .map(it -> new LinkPlan.Part(it, Optional.empty(), List.of()))
            .toList();
    LinkedFiles.Opened opened =
        parts.isEmpty() || project.linked.callees() == Callees.REAL
            ? project.linked.open(request.program(), options)
            : project.linked.openLinked(
                project.linked.with(
                    parts, request.program(), project.layout.resolve(ProjectLayout.WRAPPERS)),
                options);
    return new Open(
        source,
        opened.engine(),
        options.withSource(opened.program().request(root(), options), opened.engine().source()));
  }

  /** The caller closes it. */
  public LibraryContext libraries(Budget whole) {
    return ProjectLibraries.context(project, project.options, whole);
  }
}
