package org.farkas.frontend.clang;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.Activity;
import org.farkas.base.DebugLog;
import org.farkas.base.FrontEndPass;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.base.ToolRun;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.farkas.source.marks.UnmarkedCode;
import org.jspecify.annotations.NullMarked;

/** Asks the build's own compiler which functions a file has, so that Farkas overlooks none. */
@NullMarked
public final class EmittedFunctions {
  private static final long TIMEOUT_MILLIS = 300_000;

  /** A line that {@code -fstack-usage} writes. Clang gives no column, and a mangled name. */
  private static final Pattern ENTRY =
      Pattern.compile("(?m)^(.+?):(\\d{1,9}):(?:\\d+:)?([^\\t]+)\\t");

  /** Lambdas and local classes are parts of their functions; the others initialise variables. */
  private static final Pattern NOT_A_UNIT =
      Pattern.compile(
          "<lambda|\\)("
              + " const)?::|^_ZZ|Ul.*E\\d*_|\\$_\\d|__static_init|_GLOBAL__[sID]|__cxx_|__t(cf|ls)_|^_ZT|^cp*\\)");

  /** Implicit, defaulted and inherited members have no body at their line. */
  private static final Pattern DEFINITION =
      Pattern.compile("(?!\\s*(class|struct|union)\\b)[^{;(]*+\\([^{;]*+\\{");

  private EmittedFunctions() {}

  /**
   * Those with a body in the user's files that the program lacks.
   *
   * @param emitted their symbols, if that compiler has compiled the file already; it runs again
   *     only to tell where an unknown one is
   */
  public static List<UnmarkedCode> missingIn(Program program, Optional<Set<String>> emitted) {
    if (emitted.filter(all -> all.stream().allMatch(it -> defines(program, it))).isPresent()) {
      return List.of();
    }
    Set<List<Object>> known =
        program.source().functions().stream()
            .filter(FunctionInfo::defined)
            .map(it -> place(it.where()))
            .collect(Collectors.toCollection(HashSet::new));
    program.unmarked().forEach(it -> known.add(place(it.where())));
    Set<Path> own = Set.copyOf(program.userFiles());
    List<UnmarkedCode> missing = new ArrayList<>();
    for (MatchResult each : ENTRY.matcher(listing(program)).results().toList()) {
      SourceSpan where = new SourceSpan(each.group(1), Integer.parseInt(each.group(2)), 0);
      if (own.contains(file(where))
          && !NOT_A_UNIT.matcher(each.group(3)).find()
          && known.add(place(where))
          && hasBody(where)) {
        missing.add(
            new UnmarkedCode(
                where,
                Demangler.readable(each.group(3)),
                "this kind of function, which the build's compiler emits,"));
      }
    }
    return missing;
  }

  private static boolean defines(Program program, String function) {
    return program.source().function(function).filter(FunctionInfo::defined).isPresent();
  }

  /** Clang stands in for a compiler that is missing, or that needs more of the build's flags. */
  private static String listing(Program program) {
    return program
        .toolchain()
        .compiler()
        .flatMap(
            it ->
                listing(
                    program,
                    it,
                    CompilerReading.preprocessorFlags(
                        ClangFlags.withToolchain(
                            program.source().language(), program.clangFlags())),
                    program.originalFile()))
        .or(
            () ->
                listing(
                    program,
                    program.clangExecutable(),
                    program.instrumentedFlags(),
                    program.instrumentedFile()))
        .orElse("");
  }

  private static Optional<String> listing(
      Program program, Path compiler, List<String> flags, Path file) {
    Language language = program.source().language();
    try (var _ = Activity.COMPILERS.start()) {
      Path scratch =
          Files.createTempDirectory(program.instrumentedFile().resolveSibling(""), "emitted");
      List<String> command = new ArrayList<>(List.of(compiler.toString()));
      command.addAll(flags);
      command.addAll(
          List.of(
              "-w",
              "-O0",
              "-g1",
              "-S",
              "-fstack-usage",
              "-o",
              scratch + "/unit.s",
              "-x",
              language == Language.CPP ? "c++" : "c",
              file.toAbsolutePath().toString()));
      FrontEndPass.LISTING.count(scratch);
      ToolRun run =
          ToolRun.run(
              command,
              Path.of("").toAbsolutePath(),
              Path.of("/dev/null"),
              scratch.resolve("log"),
              TIMEOUT_MILLIS);
      if (!run.succeeded()) {
        DebugLog.log("%s lists no functions: %s", compiler, run.output());
        return Optional.empty();
      }
      Files.deleteIfExists(scratch.resolve("unit.s"));
      return Optional.of(ProjectFiles.text(scratch.resolve("unit.su"), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean hasBody(SourceSpan where) {
    String rest =
        ProjectFiles.text(file(where), StandardCharsets.ISO_8859_1)
            .lines()
            .skip(Math.max(0, where.line() - 1))
            .limit(50)
            .collect(Collectors.joining("\n"));
    return DEFINITION.matcher(CLexer.masked(rest)).lookingAt();
  }

  private static List<Object> place(SourceSpan where) {
    return List.of(file(where), where.line());
  }

  private static Path file(SourceSpan where) {
    return Path.of(where.file()).toAbsolutePath().normalize();
  }
}
