package org.farkas.app.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.ModuleSurvey.Definition;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.report.Untested;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Divides the functions that a module sees into those whose targets count there and the rest. One
 * of a header belongs to the first module that can test it, and so does each instance of a
 * template. So several modules may have the targets of a template.
 */
@NullMarked
final class ModuleFunctions {
  /** The module's own functions, in source order. */
  final List<String> names = new ArrayList<>();

  /** By its key, each function of a header that it could test, and whether it has claimed it. */
  final Map<String, Boolean> ofHeaders = new HashMap<>();

  private final CProject project;
  private final ModuleSource source;
  private final List<String> read;
  private final Map<String, Untested> unclaimed = new HashMap<>();
  private final List<Untested> untested = new ArrayList<>();
  private final List<Definition> claimed = new ArrayList<>();

  private final List<String> defined = new ArrayList<>();
  private final Map<String, Untested> included = new HashMap<>();

  private final Set<String> executed;
  private final List<ModuleSurvey.Instance> instances;

  /** The names of the instances that other modules test. */
  private final Set<String> foreign = new HashSet<>();

  private final Map<String, List<String>> leftInstances = new HashMap<>();

  /**
   * Claims the functions of headers in the project.
   *
   * @param executed the functions that existing tests run, whether or not Farkas could
   */
  ModuleFunctions(
      CProject project, ModuleSource source, ModuleSurvey survey, Set<String> executed) {
    this.executed = executed;
    this.project = project;
    this.source = source;
    this.read = survey.read();
    this.instances = survey.instances();
    for (Definition each : survey.functions()) {
      Path file = file(each);
      // A #line directive may name a file that does not exist.
      if (file.equals(source.file()) || !Files.exists(project.layout.root().resolve(file))) {
        own(each);
        defined.add(ModuleScope.key(file, each.where(), ""));
      } else if (isOwnHeader(file)) {
        ofHeader(each);
      } else if (project.filter.takes(file) && project.isSource(file)) {
        included.put(
            ModuleScope.key(file, each.where(), ""),
            Untested.estimated(
                file.toString(),
                each.where().line(),
                each.shownName(),
                "it exists only where %s includes its file".formatted(source.file())));
      }
    }
    survey.unmarked().forEach(this::unmarked);
    survey.unmarked().stream()
        .filter(ModuleSurvey.Unmarked::wholeFunction)
        .forEach(each -> names.remove(each.owner()));
    Set<String> owned = Set.copyOf(names);
    instances.stream()
        .filter(each -> owned.contains(each.of().template()) && !foreign.contains(each.name()))
        .forEach(each -> names.add(each.name()));
  }

  /** Whether a module may claim a function, so that it needs an entry. */
  static Predicate<FunctionInfo> mayClaim(CProject project, ModuleSource source) {
    return function -> {
      Path file = project.layout.relative(Path.of(function.where().file()));
      // An instance has the place of its template, and the file that makes it tests it.
      return file.equals(source.file())
          || !Files.exists(project.layout.root().resolve(file))
          || function
              .cpp()
              .flatMap(CppFunction::instance)
              .filter(it -> !it.request().isEmpty())
              .isPresent()
          || (isOwnHeader(project, source, file)
              && (function.template().isPresent()
                  || !project.headerOwners.belongsToOther(file, source.file()))
              && !project.headerFunctions.contains(key(file, function, source)));
    };
  }

  private static String key(Path file, FunctionInfo function, ModuleSource source) {
    return function
        .cpp()
        .flatMap(CppFunction::instance)
        .map(
            it ->
                key(
                    ModuleScope.key(file, function.where(), it.templateQualifiedName()),
                    it,
                    source))
        .orElseGet(() -> ModuleScope.key(file, function.where(), function.qualifiedName()));
  }

  /**
   * An unused member has the key of its template, so only the template's first module tests one.
   */
  private static String key(String template, CppFunction.Instance instance, ModuleSource source) {
    String identity = instance.identity();
    if (identity.isEmpty()) {
      return template;
    }
    boolean local = identity.startsWith(CppFunction.Instance.LOCAL);
    return "%s#%s%s".formatted(template, identity, local ? " " + source.file() : "");
  }

  private void unmarked(ModuleSurvey.Unmarked code) {
    Path file = project.layout.relative(Path.of(code.where().file()));
    // Code in a function counts where the function does.
    boolean counts =
        code.inFunction()
            ? names.contains(code.owner())
            : file.equals(source.file()) || isOwnHeader(file);
    if (counts) {
      untested.add(
          Untested.estimated(
              file.toString(), code.where().line(), code.shownOwner(), code.reason()));
    }
  }

  private void own(Definition function) {
    names.add(function.name());
    // With targets, its open ones would show that it is not tested.
    if (!function.reached() && function.targets() == 0) {
      untested.add(untested(function));
    }
  }

  private void ofHeader(Definition function) {
    String key = ModuleScope.key(file(function), function.where(), function.qualifiedName());
    List<ModuleSurvey.Instance> made =
        instances.stream().filter(each -> each.of().template().equals(function.name())).toList();
    if (!made.isEmpty()) {
      ofTemplate(function, key, made);
    } else if (!canTest(function)) {
      unclaimed.put(key, untested(function));
    } else if (ofHeaders.computeIfAbsent(key, project.headerFunctions::add)) {
      own(function);
      claimed.add(function);
    }
  }

  private void ofTemplate(Definition template, String key, List<ModuleSurvey.Instance> made) {
    List<String> fresh = new ArrayList<>();
    for (ModuleSurvey.Instance each : made) {
      String own = key(key, each.of(), source);
      if (project.headerFunctions.contains(own) && !ofHeaders.getOrDefault(own, false)) {
        ofHeaders.putIfAbsent(own, false);
        foreign.add(each.name());
      } else {
        fresh.add(own);
      }
    }
    if (!fresh.isEmpty() && canTest(template)) {
      fresh.forEach(each -> ofHeaders.computeIfAbsent(each, project.headerFunctions::add));
      fresh.clear();
      own(template);
      if (ofHeaders.computeIfAbsent(key, project.headerFunctions::add)) {
        claimed.add(template);
      }
    } else {
      unclaimed.put(key, untested(template));
    }
    if (!made.stream().allMatch(each -> each.of().all())) {
      fresh.add(key + "#unlisted"); // no module claims this key
    }
    if (!fresh.isEmpty()) {
      leftInstances.put(key, fresh);
    }
  }

  /** In C++, a module cannot test all the functions of headers that it sees. */
  private boolean canTest(Definition function) {
    return !Language.of(source.file()).has(Language.Trait.OWNED_HEADERS)
        || (function.helper()
            ? function.reached() || executed.contains(function.name())
            : !project.headerOwners.belongsToOther(file(function), source.file()));
  }

  private String obstacle(Definition function) {
    if (function.helper()) {
      return "no tested function calls it, and "
          + instances.stream()
              .filter(
                  each ->
                      each.of().template().equals(function.name()) && !each.obstacle().isEmpty())
              .map(ModuleSurvey.Instance::obstacle)
              .findFirst()
              .orElse(function.obstacle());
    }
    return function.obstacle().isEmpty()
        ? "it belongs to the source file with its header's name, which has not tested it"
        : function.obstacle();
  }

  private boolean isOwnHeader(Path file) {
    return isOwnHeader(project, source, file);
  }

  private static boolean isOwnHeader(CProject project, ModuleSource source, Path file) {
    return project.isOwnHeader(file) && systemFolders(source).noneMatch(file::startsWith);
  }

  /** The folders that {@code -isystem} names; a cross-compiler's headers are all read alike. */
  static Stream<String> systemFolders(ModuleSource source) {
    return source.joinedFlags("-isystem").stream().map(flag -> flag.substring("-isystem".length()));
  }

  private Path file(Definition function) {
    return project.layout.relative(Path.of(function.where().file()));
  }

  private Untested untested(Definition function) {
    return new Untested(
        file(function).toString(),
        function.where().line(),
        function.shownName(),
        obstacle(function),
        function.targets(),
        function.byCriterion(),
        false,
        false);
  }

  /** What the module leaves untested if it finishes. */
  ModuleScope scope() {
    return scope(untested);
  }

  private ModuleScope scope(List<Untested> left) {
    return new ModuleScope(
        read,
        unclaimed,
        left,
        requests(),
        leftInstances,
        Map.of(source.file().toString(), defined),
        included);
  }

  private Map<String, String> requests() {
    return instances.stream()
        .filter(each -> !each.of().request().isEmpty())
        .collect(
            Collectors.toMap(
                each -> each.of().request(),
                ModuleSurvey.Instance::obstacle,
                (one, other) -> other.isEmpty() ? other : one));
  }

  /** The same if it does not: no other module tests the functions that it has claimed. */
  ModuleScope unfinishedScope() {
    String reason = "it belongs to %s, which has no result".formatted(source.file());
    Stream<Untested> lost =
        claimed.stream()
            .map(
                each ->
                    Untested.estimated(
                        file(each).toString(), each.where().line(), each.shownName(), reason));
    return scope(lost.toList());
  }
}
