package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.callees.LinkWrappers;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.SystemHeaders;
import org.jspecify.annotations.NullMarked;

/**
 * The program of a C or C++ module.
 *
 * @param root of the project on the driver
 * @param file from the root, like {@code others}
 * @param ownFlags of the file, with the user's
 * @param others the files that the user links it with
 * @param link what Farkas adds to these
 * @param storedEntries the prepared entries that its stored tests run
 * @param stubbed the callees that stay stubs; see {@link ModuleHeader} and {@link StubFallback}
 */
@NullMarked
public record ReadTask(
    String root,
    String name,
    String suite,
    String file,
    List<String> ownFlags,
    List<String> others,
    LinkWrappers link,
    List<String> storedEntries,
    List<String> stubbed) {

  /**
   * What the driver needs to make a {@link ModuleTask}.
   *
   * @param files the absolute paths of all files that it reads, with system headers
   * @param size grows with the expected time of its search
   */
  record Result(
      ReadTask program, ModuleSurvey survey, List<String> files, String programHash, long size) {

    /** The last two arguments are those of {@link ModuleSurvey#of}. */
    static Result of(
        LinkedFiles.Opened module,
        ModuleOptions options,
        Path folder,
        UnaryOperator<Path> original) {
      ClangEngine engine = module.engine();
      Program program = engine.program();
      Set<Path> files = new TreeSet<>(program.userFiles());
      files.addAll(SystemHeaders.of(program));
      files.removeIf(each -> each.startsWith(program.instrumentedFile().resolveSibling("")));
      module.stubbed().files().stream().filter(each -> each.startsWith(folder)).forEach(files::add);
      ModuleSurvey survey = ModuleSurvey.of(module, options.general(), folder, original);
      return new Result(
          module.program(),
          survey,
          files.stream().map(original).map(Path::toString).toList(),
          engine.programHash(module.program().flags()),
          survey.functions().size() + (long) engine.source().decisions().size());
    }
  }

  ReadTask with(LinkWrappers other) {
    return new ReadTask(root, name, suite, file, ownFlags, others, other, storedEntries, stubbed);
  }

  ReadTask stubbing(Set<String> more) {
    List<String> all = Stream.concat(stubbed.stream(), more.stream()).distinct().sorted().toList();
    return new ReadTask(root, name, suite, file, ownFlags, others, link, storedEntries, all);
  }

  List<String> flags() {
    return Stream.concat(ownFlags.stream(), link.flags().stream()).toList();
  }

  ModuleSource source() {
    return new ModuleSource(name, suite, Path.of(file), flags());
  }

  List<Path> linked() {
    return Stream.concat(others.stream(), link.files().stream()).map(Path::of).toList();
  }

  /** The request for the program of a project that lies in a folder. */
  SourceRequest request(Path folder, ModuleOptions options) {
    SourceRequest asked = options.general().source();
    return new SourceRequest(
        folder.resolve(file),
        linked().stream().map(folder::resolve).toList(),
        new GeneratedFrom(folder).flags(flags()),
        asked.marks(),
        asked
            .entries()
            .ofModule()
            .with(asked.entries().preparations().keeping(storedEntries))
            .with(asked.entries().cpp().including(link.included())),
        asked.wrap(),
        asked.allowUncontained());
  }
}
