package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.DebugLog;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.clang.bitcode.BitcodeReach;
import org.farkas.frontend.scan.ScannedFile;
import org.farkas.source.cpp.IncludedSource;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the files of the value classes that a C++ module uses. The stub of an accessor would
 * return what no constructor has stored.
 *
 * <p>The module's text is only scanned. A file that may be chosen is compiled, once in a run. Safe
 * for several threads.
 */
@NullMarked
public final class ValueClasses {
  /** Each compilation of the module reads them. */
  private static final int MAX_FILES = 8;

  private static final long MAX_BYTES = 100_000;

  /** A call of one of these does not suggest a class of the project. */
  private static final Set<String> OF_CONTAINERS =
      Set.of(
          "size", "empty", "begin", "end", "clear", "get", "reset", "data", "at", "find", "insert",
          "erase", "c_str");

  /** Streams in memory, and those that the caller passes. */
  private static final Pattern FORMATTING =
      Pattern.compile("_ZNK?S[iod].*|.*(stringstream|basic_[io]stream).*|v?sn?printf|sscanf|abort");

  private static final Pattern CONSOLE =
      Pattern.compile("_ZSt4cout|f?printf|f?puts|putchar|stdout|stderr");

  /** The machine has models of these, but their results come from outside. */
  private static final Pattern INPUT =
      Pattern.compile("_ZSt3cin|stdin|getchar|f?get[cs]|fread|(.*_)?v?f?scanf|rand");

  private static final Pattern LOGGING =
      Pattern.compile("((?<![a-z])log|Log)(ger|ging|f)?(?![a-z0-9])");

  private final ProjectCode code;
  private final SourceScans scans;

  public ValueClasses(ProjectCode code) {
    this.code = code;
    this.scans = new SourceScans(code.root());
  }

  /**
   * The files for one module.
   *
   * @param ownFiles the module's file, and those that the user links with it
   * @param refused gets the reason why a value class stays a stub
   */
  public synchronized LinkWrappers of(
      ModuleSource module, Set<Path> ownFiles, Consumer<String> refused) {
    if (code.files().size() < 2 || !IncludedSource.canInclude(scans.path(module).toString())) {
      return LinkWrappers.NONE;
    }
    // The user's flags are in no other file's command.
    ModuleSource built =
        code.files().stream()
            .filter(it -> it.file().equals(module.file()))
            .findFirst()
            .orElse(module);
    List<String> typed =
        module.joinedFlags(LinkWrappers.FOLDERS + "|" + LinkWrappers.MACROS + "|-std=");
    typed.removeAll(built.joinedFlags(LinkWrappers.FOLDERS + "|" + LinkWrappers.MACROS + "|-std="));
    UnityBuild unit = new UnityBuild(scans, code.index(), module);
    for (CalleeFile each : new Choice(module, ownFiles, typed).files(refused)) {
      unit.add(each.source)
          .ifPresent(
              name ->
                  refused.accept(
                      "'%s' could change its meaning in %s".formatted(name, each.source.file())));
    }
    return unit.link();
  }

  private final class Choice {
    private final ModuleSource module;
    private final Set<Path> ownFiles;
    private final List<String> typedFlags;
    private final List<Path> read;

    /** The names in the module's file and in the header of its name. */
    private final Set<String> words;

    private final Set<String> members;

    Choice(ModuleSource module, Set<Path> ownFiles, List<String> typedFlags) {
      this.module = module;
      this.ownFiles = ownFiles;
      this.typedFlags = typedFlags;
      this.read = scans.withHeaders(module);
      List<Path> own = read.stream().filter(this::hasNameOfModule).toList();
      this.words = scans.all(own, ScannedFile::words);
      this.members = scans.all(own, ScannedFile::members);
      members.removeAll(OF_CONTAINERS);
    }

    private boolean hasNameOfModule(Path file) {
      return ProjectSources.identifier(file.getFileName())
          .equals(ProjectSources.identifier(module.file().getFileName()));
    }

    Set<CalleeFile> files(Consumer<String> refused) {
      Set<CalleeFile> chosen = new LinkedHashSet<>();
      for (String name : classes()) {
        Set<CalleeFile> all = new LinkedHashSet<>(chosen);
        compiled(code.index().withMember(name, "").stream())
            .filter(file -> seesClass(file, name))
            .forEach(file -> all.addAll(ofClass(name, file)));
        List<String> defined =
            all.stream().flatMap(it -> it.symbols().functions().stream()).toList();
        if (all.size() > MAX_FILES
            || all.stream().mapToLong(it -> bytes(it.source)).sum() > MAX_BYTES) {
          refused.accept("there is too much code with " + name);
        } else if (Set.copyOf(defined).size() < defined.size()) {
          refused.accept("several files define " + name);
        } else {
          chosen = all;
        }
      }
      return chosen;
    }

    /** Those that the module names, and then those whose methods it seems to call. */
    private List<String> classes() {
      return read.stream()
          .flatMap(it -> scans.of(it).valueClasses().stream())
          .distinct()
          .filter(
              name ->
                  words.contains(name)
                      || members.stream()
                          .anyMatch(it -> !code.index().withMember(name, it).isEmpty()))
          .filter(
              name ->
                  code.index().withMember(name, "").stream()
                      .noneMatch(it -> ownFiles.contains(it.file())))
          .sorted(Comparator.comparing(name -> !words.contains(name)))
          .toList();
    }

    /** Another class may have the same name. */
    private boolean seesClass(CalleeFile file, String name) {
      return file.files().stream()
          .anyMatch(it -> read.contains(it) && scans.of(it).valueClasses().contains(name));
    }

    private long bytes(ModuleSource file) {
      return scans.path(file).toFile().length();
    }

    /** Those of some files that the module could include. */
    private Stream<CalleeFile> compiled(Stream<ModuleSource> files) {
      return files
          .filter(
              it ->
                  Language.of(it.file()) == Language.CPP
                      && IncludedSource.canInclude(it.file().toString())
                      && bytes(it) <= MAX_BYTES)
          .filter(
              it ->
                  !ownFiles.contains(it.file())
                      && !read.contains(scans.path(it))
                      && !hasNameOfModule(it.file()))
          .filter(it -> !scans.of(scans.path(it)).called().contains("main"))
          .map(
              it ->
                  new ModuleSource(
                      it.name(),
                      it.file(),
                      Stream.concat(it.validFlags().stream(), typedFlags.stream()).toList()))
          .flatMap(it -> code.compiled(it).stream());
    }

    /** The functions of a file that the module seems to call. */
    private Set<String> used(CalleeFile file) {
      return file.symbols().functions().stream()
          .filter(it -> words.contains(DefinitionIndex.names(it).getLast()))
          .collect(Collectors.toSet());
    }

    /**
     * The files that a class needs. There are none unless its constructors only compute, and so do
     * all its used methods or one used accessor.
     */
    private Set<CalleeFile> ofClass(String name, CalleeFile file) {
      List<String> own =
          file.symbols().functions().stream()
              .filter(it -> DefinitionIndex.names(it).contains(name))
              .toList();
      Set<String> constructors =
          own.stream()
              .filter(it -> DefinitionIndex.names(it).getLast().equals(name))
              .collect(Collectors.toSet());
      Set<String> roots = new TreeSet<>(used(file));
      roots.retainAll(own);
      roots.addAll(constructors);
      Set<CalleeFile> files = new LinkedHashSet<>(closure(file, roots));
      if (files.isEmpty() && !closure(file, constructors).isEmpty()) {
        roots.stream()
            .filter(it -> it.startsWith("_ZNK"))
            .forEach(it -> files.addAll(closure(file, Set.of(it))));
        if (!files.isEmpty()) {
          files.addAll(closure(file, constructors));
        }
      }
      DebugLog.log(
          "%s: the value class %s needs %s",
          module.file(), name, files.stream().map(it -> it.source.file()).toList());
      return files.stream().allMatch(this::isHarmless) ? files : Set.of();
    }

    /** The file's other functions become real too. What they call in further files gets stubs. */
    private boolean isHarmless(CalleeFile file) {
      BitcodeReach reach = file.reach(used(file));
      return !reach.accessesVolatile()
          && reach.needed().stream()
              .filter(CppLinkPlan::isOfLibrary)
              .allMatch(it -> computes(it) || CONSOLE.matcher(it).matches());
    }

    /** The files with all that some functions run; none if that does more than compute and log. */
    private Set<CalleeFile> closure(CalleeFile file, Set<String> roots) {
      Map<CalleeFile, Set<String>> reached = new LinkedHashMap<>();
      return follow(file, roots, reached) ? reached.keySet() : Set.of();
    }

    private boolean follow(
        CalleeFile file, Set<String> roots, Map<CalleeFile, Set<String>> reached) {
      boolean known = reached.containsKey(file);
      if (!reached.computeIfAbsent(file, _ -> new HashSet<>()).addAll(roots) && known) {
        return true;
      }
      BitcodeReach reach = file.reach(roots);
      return reached.size() <= MAX_FILES
          && !reach.accessesVolatile()
          && reach.needed().stream()
              .filter(CppLinkPlan::isOfLibrary)
              .allMatch(ValueClasses::computes)
          && reach.needed().stream()
              .filter(it -> !CppLinkPlan.isOfLibrary(it))
              .allMatch(it -> follow(it, reached));
    }

    private boolean follow(String symbol, Map<CalleeFile, Set<String>> reached) {
      return DefinitionIndex.names(symbol).stream().anyMatch(LOGGING.asPredicate())
          || code.index()
              .candidatesForCpp(symbol)
              .limit(1)
              .anyMatch(it -> ownFiles.contains(it.file()))
          || compiled(code.index().candidatesForCpp(symbol))
              .filter(it -> it.symbols().defines(symbol))
              .limit(1)
              .anyMatch(it -> follow(it, Set.of(symbol), reached));
    }
  }

  private static boolean computes(String library) {
    return !CONSOLE.matcher(library).matches()
        && !INPUT.matcher(library).matches()
        && (CppLinkPlan.isPure(library)
            || MathRanges.functions().contains(library)
            || FORMATTING.matcher(library).matches());
  }
}
