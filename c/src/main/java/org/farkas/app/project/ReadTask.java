package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.SystemHeaders;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * The program of a C or C++ module, and reading it as a task of a campaign.
 *
 * @param root of the project on the driver
 * @param file from the root, like {@code others}
 * @param flags all of them
 * @param others the files that it is linked with
 * @param wrappers the texts of those among them that Farkas wrote
 */
@NullMarked
public record ReadTask(
    String root,
    String name,
    String file,
    List<String> flags,
    List<String> others,
    Map<String, String> wrappers) {

  /**
   * What the driver needs to make a {@link ModuleTask}.
   *
   * @param files the absolute paths of all files of the program, with system headers
   * @param size grows with the expected time of its search
   */
  record Result(ModuleSurvey survey, List<String> files, String programHash, long size) {}

  ModuleSource source() {
    return new ModuleSource(name, Path.of(file), flags);
  }

  List<Path> linked() {
    return others.stream().map(Path::of).toList();
  }

  /** The request for the program of a project that lies in a folder. */
  SourceRequest request(Path folder, ModuleOptions options) {
    SourceRequest asked = options.general().source();
    return new SourceRequest(
        folder.resolve(file),
        others.stream().map(folder::resolve).toList(),
        new GeneratedFrom(folder, true).flags(flags, Path.of(file)),
        asked.marks(),
        asked.entries().ofModule(),
        asked.wrap(),
        asked.allowUncontained());
  }

  /** Opens the program on an executor. The wrappers were written after the sources were sent. */
  ClangEngine open(TaskPlace place, ModuleOptions options) {
    Path folder = place.of(root);
    wrappers.forEach(
        (path, text) ->
            new OutputFolder(folder, "", true).store(OutputFile.text(path, text, false)));
    return ClangEngine.open(request(folder, options));
  }

  /** Reads the module on an executor. */
  public Record run(TaskPlace place, Function<Path, ModuleOptions> optionsOf) {
    ModuleOptions options = optionsOf.apply(place.of(root).resolve(file));
    try (ClangEngine engine = open(place, options)) {
      return result(engine, options, place.of(root), place::onDriver);
    }
  }

  /** The last two arguments are those of {@link ModuleSurvey#of}. */
  Result result(
      ClangEngine engine, ModuleOptions options, Path folder, UnaryOperator<Path> original) {
    Program program = engine.program();
    Set<Path> files = new TreeSet<>(program.userFiles());
    files.addAll(SystemHeaders.of(program));
    files.removeIf(each -> each.startsWith(program.instrumentedFile().resolveSibling("")));
    ModuleSurvey survey = ModuleSurvey.of(program, options.general(), folder, original);
    return new Result(
        survey,
        files.stream().map(original).map(Path::toString).toList(),
        engine.programHash(flags),
        survey.functions().size() + (long) engine.source().decisions().size());
  }
}
