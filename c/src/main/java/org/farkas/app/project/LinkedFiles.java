package org.farkas.app.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.SymbolsTask.Symbols;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.job.UserInterface;
import org.farkas.job.project.Cluster;
import org.jspecify.annotations.NullMarked;

/** For {@code --callees real}: finds the project's files that define what a module uses. */
@NullMarked
final class LinkedFiles {
  private static final String WRAPPERS = "generated/linked/";
  private static final Pattern MATH_DEFINITION =
      Pattern.compile(
          "\\b(?:" + String.join("|", MathRanges.functions()) + ")\\s*\\([^;{}()]*\\)\\s*\\{");

  /** What a module is linked with, and the header folders that those files need besides its own. */
  record Link(List<Path> files, List<String> flags) {}

  private final ProjectLayout layout;
  private final List<ModuleSource> files;
  private final UserInterface user;
  private final Predicate<String> wanted;

  private final Map<Path, Symbols> symbols = new HashMap<>();

  /** In a campaign, what executors have read. */
  private final Map<Path, Supplier<String>> answers = new HashMap<>();

  /** By their paths from the root, the texts of the wrappers that were written. */
  private final Map<String, String> wrappers = new HashMap<>();

  /**
   * The files that a project's modules may be linked with. With stubs, those are only the files
   * that replace a function of {@code math.h}, because the library's ranges do not hold for them.
   */
  static Optional<LinkedFiles> of(
      ProjectLayout layout, List<ModuleSource> files, boolean realCallees, UserInterface user) {
    if (realCallees) {
      return Optional.of(new LinkedFiles(layout, files, _ -> true, user));
    }
    List<ModuleSource> definers =
        files.stream()
            .filter(each -> definesMathematics(layout.root().resolve(each.file())))
            .toList();
    return definers.isEmpty()
        ? Optional.empty()
        : Optional.of(new LinkedFiles(layout, definers, MathRanges.functions()::contains, user));
  }

  private static boolean definesMathematics(Path file) {
    try {
      return MATH_DEFINITION.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find();
    } catch (IOException _) {
      return false; // as a module it reports the error
    }
  }

  private LinkedFiles(
      ProjectLayout layout,
      List<ModuleSource> files,
      Predicate<String> wanted,
      UserInterface user) {
    this.wanted = wanted;

    this.layout = layout;
    this.files = files;
    this.user = user;
  }

  /** All files that could be linked: a change in any of them may change what is. */
  List<ModuleSource> candidates() {
    return files;
  }

  Link of(ModuleSource module) {
    SequencedSet<ModuleSource> linked = new LinkedHashSet<>();
    Set<String> defined = new HashSet<>(symbols(module).defined());
    Deque<String> needed = new ArrayDeque<>(symbols(module).needed());
    while (!needed.isEmpty()) {
      String symbol = needed.remove();
      if (!defined.contains(symbol) && wanted.test(symbol)) {
        // A file that defines something a second time cannot be linked.
        files.stream()
            .filter(
                each ->
                    symbols(each).defined().contains(symbol)
                        && Collections.disjoint(symbols(each).defined(), defined))
            .findFirst()
            .ifPresent(
                definer -> {
                  linked.add(definer);
                  defined.addAll(symbols(definer).defined());
                  needed.addAll(symbols(definer).needed());
                });
      }
    }
    List<String> folders =
        new ArrayList<>(
            linked.stream()
                .flatMap(each -> joined(each.flags(), "-I|-isystem|-iquote").stream())
                .distinct()
                .toList());
    folders.removeAll(joined(module.flags(), "-I|-isystem|-iquote"));
    return new Link(linked.stream().map(each -> withOwnMacros(each, module)).toList(), folders);
  }

  /**
   * All files of a program get the module's flags, so a wrapper restores the macros of another
   * file.
   */
  private Path withOwnMacros(ModuleSource other, ModuleSource module) {
    List<String> own = joined(other.flags(), "-D|-U");
    List<String> ofModule = joined(module.flags(), "-D|-U");
    if (own.equals(ofModule)) {
      return other.file();
    }
    StringBuilder text =
        new StringBuilder("/* A file of the project with its own macros. Written by Farkas. */\n");
    Stream.concat(ofModule.stream(), own.stream())
        .map(flag -> flag.substring(2).replaceFirst("(?s)[=(].*", ""))
        .distinct()
        .forEach(name -> text.append("#undef ").append(name).append('\n'));
    for (String flag : own) {
      String macro = flag.substring(2).replace('\n', ' ');
      text.append(
              flag.startsWith("-U")
                  ? "#undef " + macro
                  : "#define "
                      + (macro.contains("=") ? macro.replaceFirst("=", " ") : macro + " 1"))
          .append('\n');
    }
    String path = WRAPPERS + module.name() + "/" + other.name() + ".c";
    Path source =
        layout.resolve(WRAPPERS + module.name()).relativize(layout.root().resolve(other.file()));
    text.append("#include \"").append(source).append("\"\n");
    layout.store(path, text.toString());
    Path wrapper = layout.relative(layout.resolve(path));
    wrappers.put(wrapper.toString(), text.toString());
    return wrapper;
  }

  /** The texts of those linked files that are wrappers. */
  Map<String, String> wrappersAmong(List<String> linked) {
    return linked.stream()
        .filter(wrappers::containsKey)
        .collect(Collectors.toMap(each -> each, each -> wrappers.getOrDefault(each, "")));
  }

  /** The flags of some names, each joined with its value. */
  static List<String> joined(List<String> flags, String names) {
    List<String> found = new ArrayList<>();
    for (Iterator<String> all = flags.iterator(); all.hasNext(); ) {
      String flag = all.next();
      String whole = ClangFlags.takesValue(flag) && all.hasNext() ? flag + all.next() : flag;
      if (whole.matches("(?s)(" + names + ").+")) {
        found.add(whole);
      }
    }
    return found;
  }

  private Symbols symbols(ModuleSource file) {
    return symbols.computeIfAbsent(file.file(), _ -> read(file));
  }

  private Symbols read(ModuleSource file) {
    try {
      return Optional.ofNullable(answers.get(file.file()))
          .flatMap(answer -> ClusterReading.result(answer, Symbols.class))
          .orElseGet(
              () -> {
                user.status("", "reading the symbols of " + file.file());
                return task(file).read(layout.root());
              });
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().startsWith(Cluster.CODE_PREFIX)) {
        throw e;
      }
      // Its functions stay stubs; as a module it reports the error.
      return new Symbols(Set.of(), List.of());
    }
  }

  private SymbolsTask task(ModuleSource file) {
    return new SymbolsTask(layout.root().toString(), file.file().toString(), file.flags());
  }

  /** Has a cluster read all symbols that linking these modules may need. */
  void readOn(Cluster cluster, List<ModuleSource> modules, Budget whole) {
    Map<Path, Cluster.Query> queries = new LinkedHashMap<>();
    for (ModuleSource each : Stream.concat(modules.stream(), files.stream()).toList()) {
      long bytes = layout.root().resolve(each.file()).toFile().length();
      queries.putIfAbsent(
          each.file(), new Cluster.Query(each.file().toString(), task(each), bytes));
    }
    Iterator<Supplier<String>> results =
        cluster.ask(List.copyOf(queries.values()), whole).iterator();
    queries.keySet().forEach(file -> answers.put(file, results.next()));
  }
}
