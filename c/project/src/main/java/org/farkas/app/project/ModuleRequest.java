package org.farkas.app.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.project.callees.LinkWrappers;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.store.StoredEntries;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.NotModelled;
import org.farkas.source.EntryKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** How to read a module: the flags and files of the project, together with those of the user. */
@NullMarked
record ModuleRequest(CProject project, ModuleSource source, ModuleOptions options) {
  private static final Pattern MACRO = Pattern.compile("^-[DU](\\w+)");
  private static final Pattern HEADER_FOLDER = Pattern.compile("(?s)-(I|isystem|iquote).*");

  /** Reads it with the files that it is linked with. Empty if it has no functions. */
  Optional<LinkedFiles.Opened> open() {
    return withFunctions(() -> project.linked.open(program(), options));
  }

  /** Reads it without the project's other files. */
  boolean hasFunctions() {
    Optional<ClangEngine> engine =
        withFunctions(() -> ClangEngine.open(program().request(project.layout.root(), options)));
    engine.ifPresent(ClangEngine::close);
    return engine.isPresent();
  }

  /** Empty for a file without functions, such as a table or code that a macro turns off. */
  private <T> Optional<T> withFunctions(Supplier<T> opener) {
    try {
      return Optional.of(opener.get());
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().equals("no-functions") && project.chosen().size() > 1) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The module with the user's flags. */
  ModuleSource withFlags() {
    List<String> flags =
        joined(
            source.flags(),
            options.general().source().clangFlags(),
            source.file(),
            project.layout.root());
    if (project.hasOtherConfigurations(source)) {
      flags = NotModelled.withOtherConfiguration(flags);
    }
    return new ModuleSource(source.name(), source.suite(), source.file(), flags);
  }

  /**
   * The flags of a build and of the user, so that the user's win: those that name header folders
   * come first, and the others last.
   *
   * @param typed the user's, with paths from the working folder
   */
  static List<String> joined(List<String> built, List<String> typed, Path file, Path root) {
    List<String> own =
        ProjectSources.portable(
            typed.stream().filter(Language.of(file)::takesFlag).toList(),
            ProjectFiles.real(Path.of("")),
            root);
    boolean competes = built.stream().anyMatch(HEADER_FOLDER.asMatchPredicate());
    List<String> first = new ArrayList<>();
    List<String> last = new ArrayList<>();
    for (Iterator<String> rest = own.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      List<String> side = competes && HEADER_FOLDER.matcher(flag).matches() ? first : last;
      side.add(flag);
      if (ClangFlags.takesValue(flag) && rest.hasNext()) {
        side.add(rest.next());
      }
    }
    // A compiler warns of a macro that is defined twice.
    Set<String> chosen = last.stream().flatMap(ModuleRequest::macro).collect(Collectors.toSet());
    List<String> kept = built.stream().filter(it -> macro(it).noneMatch(chosen::contains)).toList();
    return Stream.of(first, kept, last).flatMap(List::stream).toList();
  }

  private static Stream<String> macro(String flag) {
    return MACRO.matcher(flag).results().map(each -> each.group(1));
  }

  /** The files that the user links it with, from the root. */
  List<Path> namedOthers() {
    return options.general().source().others().stream()
        .map(each -> project.layout.relative(ProjectFiles.real(each)))
        .toList();
  }

  /** The module with all its flags, and the files that the user links it with. */
  ReadTask program() {
    List<String> others =
        namedOthers().stream()
            .filter(
                each ->
                    Language.of(source.file()) == Language.CPP || Language.of(each) == Language.C)
            .filter(each -> !each.equals(source.file()))
            .distinct()
            .map(Path::toString)
            .toList();
    Path folder = project.layout.resolve(ProjectLayout.module(source.name()));
    Optional<CommittedModule> committed = project.committed(source);
    return new ReadTask(
        project.layout.root().toString(),
        source.name(),
        source.suite(),
        source.file().toString(),
        withFlags().flags(),
        others,
        LinkWrappers.NONE,
        committed
            .map(it -> entries(it.record().all(SuiteRecord.Fact.ENTRY), folder))
            .orElseGet(() -> StoredEntries.in(folder)),
        committed.map(it -> it.header().stubbed()).orElseGet(() -> StubFallback.stored(folder)));
  }

  /** The cache may be from another branch, so it counts only for functions without such tests. */
  private static List<String> entries(Set<String> committed, Path folder) {
    Set<String> units =
        committed.stream().map(it -> EntryKind.of(it).unit()).collect(Collectors.toSet());
    return Stream.concat(
            committed.stream(),
            StoredEntries.in(folder).stream()
                .filter(it -> !units.contains(EntryKind.of(it).unit())))
        .toList();
  }
}
