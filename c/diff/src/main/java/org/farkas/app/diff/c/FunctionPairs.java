package org.farkas.app.diff.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.runs.ChangedTypes;
import org.farkas.app.diff.runs.DifferenceSearch.Unit;
import org.farkas.app.project.ProjectModules.Open;
import org.farkas.app.project.store.Fingerprint;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.source.CType;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceFacts;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** Matches the functions of two versions of a module, and chooses those that may have changed. */
@NullMarked
final class FunctionPairs {
  /**
   * A function that both versions have.
   *
   * @param symbols of its code in either version
   * @param rewritten whether its own text has changed
   * @param edited whether its own text or code has changed
   * @param callable whether tests can call both with the same arguments
   * @param obstacle why it can have no proof
   * @param unspecified whether that is one of the {@link ProofObstacles}, which its callers cannot
   *     hide
   */
  record Pair(
      FunctionInfo before,
      FunctionInfo after,
      Place place,
      List<String> symbols,
      boolean rewritten,
      boolean edited,
      boolean callable,
      Optional<String> obstacle,
      boolean unspecified) {}

  final List<Pair> pairs = new ArrayList<>();

  private final ModuleDiff module;
  private final DiffJob job;
  private final ProofObstacles obstacles;
  private final Map<String, String> texts = new HashMap<>();
  private final Map<String, SourceFacts> oldFacts;
  private final Map<String, SourceFacts> newFacts;

  /** Also reports the added and the removed functions. A version without functions is empty. */
  FunctionPairs(ModuleDiff module, Optional<Open> before, Optional<Open> after) {
    this.module = module;
    this.job = module.project.job;
    this.obstacles = new ProofObstacles(module);
    this.oldFacts = module.was().facts(module.outline(module.project.before, module.old));
    this.newFacts = module.now().facts(module.outline(module.project.after, module.file));
    List<FunctionInfo> olds = functions(before);
    List<FunctionInfo> news = functions(after);
    Set<String> affected = module.affected();
    for (Function<FunctionInfo, String> key :
        List.<Function<FunctionInfo, String>>of(
            it -> it.cpp().map(CppFunction::signature).orElse(it.name()),
            FunctionInfo::qualifiedName)) {
      for (FunctionInfo now : List.copyOf(news)) {
        olds.stream()
            .filter(it -> key.apply(it).equals(key.apply(now)))
            .findFirst()
            .ifPresent(
                old -> {
                  olds.remove(old);
                  news.remove(now);
                  add(
                      new Unit(before.orElseThrow(), old),
                      new Unit(after.orElseThrow(), now),
                      affected);
                });
      }
    }
    ProjectDiff project = module.project;
    if (module.old.equals(module.file)) {
      olds.stream()
          .filter(it -> isPublic(it) && isOnlyIn(it, module.was(), project.before, project.after))
          .forEach(it -> job.add(Compared.removed(place(before.orElseThrow(), it))));
      news.stream()
          .filter(it -> isOnlyIn(it, module.now(), project.after, project.before))
          .forEach(it -> job.added(place(after.orElseThrow(), it)));
    }
  }

  private Path file(FunctionInfo function) {
    return job.versions.current(Path.of(function.where().file()).normalize());
  }

  private boolean isInHeader(FunctionInfo function) {
    return FileKind.HEADER.has(file(function));
  }

  /** Whether code outside its source file can call it by name. */
  boolean isPublic(FunctionInfo function) {
    if (function.cpp().isPresent() && function.helper()) {
      return function.cpp().get().symbol().isEmpty() && isInHeader(function);
    }
    return !function.fileLocal() || isInHeader(function);
  }

  /**
   * A module may also lose a function because it no longer includes its header, or needs its
   * instance.
   */
  private boolean isOnlyIn(
      FunctionInfo function, FileCode code, ProjectVersion own, ProjectVersion other) {
    Path file = file(function);
    boolean elsewhere =
        isInHeader(function)
            && Stream.of(file, job.versions.old(file)).allMatch(Files::exists)
            && !Stream.of(module.was(), module.now())
                .allMatch(
                    it ->
                        it.bitcode().files().stream()
                            .map(job.versions::current)
                            .anyMatch(file::equals));
    return function.template().isEmpty()
        && function.host().isEmpty()
        && !elsewhere
        && code.symbols(function).stream()
            .noneMatch(
                it -> ProjectDiff.hasMoved(own, other, it.replace(code.input().prefix(), "")));
  }

  private List<FunctionInfo> functions(Optional<Open> open) {
    return open.stream()
        .flatMap(it -> it.engine().source().functions().stream())
        .filter(it -> it.defined() && !it.fromSystemHeader())
        .filter(
            it ->
                List.of(module.old, module.file).contains(file(it))
                    || module.project.after.project.counts(file(it))
                    || !Files.exists(Path.of(it.where().file())))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private Place place(Open open, FunctionInfo function) {
    return job.place(
        open.engine().source().shownName(function.name()),
        file(function).isAbsolute() ? file(function) : module.file,
        function.where().line());
  }

  private void add(Unit before, Unit after, Set<String> affected) {
    FunctionInfo old = before.function();
    FunctionInfo now = after.function();
    Place place = place(after.module(), now);
    if (isPublic(old) && !isPublic(now)) {
      job.add(Compared.removed(place));
      return;
    }
    List<String> symbols =
        Stream.concat(module.now().symbols(now).stream(), module.was().symbols(old).stream())
            .distinct()
            .toList();
    module.project.paired.addAll(symbols);
    ChangedTypes types = new ChangedTypes();
    boolean callable = types.add(old, now);
    // The enumerations of headers get their rows from DeclarationChanges.
    types
        .moves()
        .forEach(
            (type, move) -> {
              if (job.changed.stream().noneMatch(FileKind.HEADER::has)) {
                module.project.renumbered.add(now.name());
                job.leaveOpen(
                    type,
                    module.file,
                    0,
                    move + "; stored numbers and other programs are not compared");
              }
            });
    boolean resigned =
        now.cpp().isPresent() ? types.reinterprets() : !signs(old).equals(signs(now));
    boolean rewritten =
        (!file(old).equals(file(now)) || job.changed.contains(file(now)))
            && !tokens(old).equals(tokens(now));
    boolean edited =
        rewritten
            || resigned
            || symbols.stream().anyMatch(this::hasOtherFacts)
            || symbols.stream().anyMatch(module.changes.edited()::contains);
    boolean changed =
        edited
            || symbols.stream().anyMatch(affected::contains)
            || (callable && symbols.isEmpty() && !fingerprint(before).equals(fingerprint(after)));
    if (changed && (!isInHeader(now) || module.claim(place, symbols))) {
      Optional<String> obstacle =
          Stream.of(before, after)
              .flatMap(it -> obstacle(it).stream())
              .findFirst()
              .or(() -> obstacles.of(symbols, rewritten))
              .or(() -> Optional.of("its types have changed").filter(_ -> types.reinterprets()))
              .or(
                  () ->
                      Optional.of("proofs do not support templates")
                          .filter(
                              _ ->
                                  symbols.isEmpty()
                                      || now.template().isPresent()
                                      || isTemplate(after)));
      pairs.add(
          new Pair(
              old,
              now,
              place,
              symbols,
              rewritten,
              edited,
              callable,
              obstacle,
              obstacles.of(symbols, rewritten).isPresent()));
    }
  }

  /**
   * An edit elsewhere, such as a new {@code restrict} in a structure, may leave the IR as it is.
   */
  private boolean hasOtherFacts(String symbol) {
    return !oldFacts
        .getOrDefault(symbol, SourceFacts.NONE)
        .keys()
        .equals(newFacts.getOrDefault(symbol, SourceFacts.NONE).keys());
  }

  private static boolean isTemplate(Unit unit) {
    return unit.function().helper()
        && unit.function().cpp().filter(it -> it.symbol().isEmpty()).isPresent();
  }

  /** The compiled code does not show these. */
  private static List<Boolean> signs(FunctionInfo function) {
    return Stream.concat(Stream.of(function.type().result()), function.type().parameters().stream())
        .map(it -> it instanceof CType.Int number && !number.signed())
        .toList();
  }

  private static Optional<String> obstacle(Unit unit) {
    ClangEngine engine = unit.module().engine();
    return engine
        .source()
        .proofObstacle(
            Stream.concat(
                    Stream.of(unit.function().name()),
                    engine.callees(unit.function().name()).stream())
                .collect(Collectors.toSet()));
  }

  /** For an instance that only its test makes. */
  private static String fingerprint(Unit unit) {
    return Fingerprint.of(unit.module().engine().program(), List.of(unit.code()), List.of()).code();
  }

  /** From the line of its name to the end of its body. */
  private List<String> tokens(FunctionInfo function) {
    String text =
        texts.computeIfAbsent(
            function.where().file(),
            it -> ProjectFiles.text(Path.of(it), StandardCharsets.ISO_8859_1));
    int at = 0;
    for (int line = 1; line < function.where().line(); line++) {
      at = text.indexOf('\n', at) + 1;
    }
    List<String> tokens = new ArrayList<>();
    for (int depth = 0; at < text.length() && depth >= 0; ) {
      int start = at;
      at = CLexer.endOfBlank(text, start);
      if (at == start) {
        at = CLexer.endOfToken(text, start);
        String token = text.substring(start, at);
        if (depth == 0
            && !tokens.isEmpty()
            && "};".contains(tokens.getLast())
            && !",{".contains(token)) {
          break;
        }
        tokens.add(token);
        depth += "({".contains(token) ? 1 : ")}".contains(token) ? -1 : 0;
      }
    }
    return tokens;
  }
}
