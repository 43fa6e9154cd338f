package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.farkas.base.text.Include;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.library.engine.LibraryObject;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Joins C++ files into a few translation units, because their common headers take most of a
 * compiler's time. The plain build of a suite still compiles each file alone.
 */
@NullMarked
record FileBatches(LibraryContext context) {
  private static final String PREPROCESSING = "-E";
  private static final String PARSING = "-fsyntax-only";
  private static final int LEAST_FILES = 2;
  private static final int MOST_FILES = 20;

  private static final Pattern DEFINE = Pattern.compile("(?m)^\\h*#\\h*define\\h+(\\w+)");

  private static final Pattern CHANGES_OTHERS =
      Pattern.compile(
          "(?m)^\\h*#\\h*(undef|pragma\\h+(pack|GCC\\h+(optimize|target)))|\\bmain\\s*\\(");

  /** The batches of some files, in any language. Their files may not compile together. */
  List<List<ModuleSource>> of(List<ModuleSource> sources) {
    Map<Object, List<ModuleSource>> alike = new LinkedHashMap<>();
    for (ModuleSource each : sources) {
      boolean joins = Language.of(each.file()) == Language.CPP && !standsAlone(each);
      alike
          .computeIfAbsent(
              joins
                  ? List.of(
                      context.sources().targets().apply(each).name(),
                      LibraryFile.checkedFlags(each, context))
                  : each,
              _ -> new ArrayList<>())
          .add(each);
    }
    return alike.values().stream().flatMap(it -> parts(it).stream()).toList();
  }

  /** With counted work, the result must not depend on the number of processors. */
  private List<List<ModuleSource>> parts(List<ModuleSource> files) {
    int wanted = context.options().deterministic() ? 2 : context.options().cores();
    int count =
        Math.max(
            Math.clamp(files.size() / LEAST_FILES, 1, wanted),
            Math.ceilDiv(files.size(), MOST_FILES));
    return IntStream.range(0, count)
        .mapToObj(i -> files.subList(i * files.size() / count, (i + 1) * files.size() / count))
        .toList();
  }

  /**
   * Smaller batches for one that cannot be read. Each file with an error stands alone. If no file
   * has one, the batch is halved.
   */
  List<List<ModuleSource>> split(List<ModuleSource> batch) throws IOException {
    Set<ModuleSource> blamed = new HashSet<>();
    if (errorsOf(batch, PREPROCESSING).isEmpty()) {
      blamed.addAll(named(batch));
    } else {
      // A missing header ends the compiler, so a batch shows only the first file that needs it.
      for (ModuleSource each : batch) {
        if (!errorsOf(List.of(each), PREPROCESSING).isEmpty()) {
          blamed.add(each);
        }
      }
    }
    if (blamed.isEmpty()) {
      return halves(batch);
    }
    return Stream.concat(
            batch.stream().filter(blamed::contains).map(List::of),
            Stream.of(batch.stream().filter(it -> !blamed.contains(it)).toList()))
        .filter(it -> !it.isEmpty())
        .toList();
  }

  static List<List<ModuleSource>> halves(List<ModuleSource> batch) {
    return List.of(
        batch.subList(0, batch.size() / 2), batch.subList(batch.size() / 2, batch.size()));
  }

  /** The files that the errors of a batch name first. */
  private List<ModuleSource> named(List<ModuleSource> batch) throws IOException {
    Map<String, ModuleSource> byPath = new HashMap<>();
    batch.forEach(it -> byPath.put(context.root().resolve(it.file()).toString(), it));
    List<ModuleSource> named = new ArrayList<>();
    for (CompilerError error : errorsOf(batch, PARSING)) {
      DebugLog.log("some files of a library do not compile together: %.300s", error.text());
      error.places().stream()
          .flatMap(it -> Stream.ofNullable(byPath.get(it.file())))
          .findFirst()
          .ifPresent(named::add);
    }
    return named;
  }

  Optional<CompilerError> firstError(List<ModuleSource> batch) throws IOException {
    List<CompilerError> early = errorsOf(batch, PREPROCESSING);
    return (early.isEmpty() ? errorsOf(batch, PARSING) : early).stream().findFirst();
  }

  private List<CompilerError> errorsOf(List<ModuleSource> batch, String step) throws IOException {
    return LibraryObject.errorsOf(
        file(batch),
        LibraryFile.flags(batch.getFirst(), context).original(),
        step,
        context.newFolder());
  }

  /** Such a file may configure a header, change what follows it, or be a program. */
  private boolean standsAlone(ModuleSource source) {
    String text = text(pathOf(source));
    String code = CLexer.masked(text);
    Matcher macro = DEFINE.matcher(code);
    return CHANGES_OTHERS.matcher(code).find()
        || (macro.find() && Include.in(text).stream().anyMatch(it -> it.start() > macro.start()));
  }

  private Path pathOf(ModuleSource source) {
    return context.root().resolve(source.file());
  }

  private static String text(Path file) {
    return ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
  }

  /** The file that a compiler reads for a batch. */
  Path file(List<ModuleSource> batch) throws IOException {
    List<Path> files = batch.stream().map(this::pathOf).toList();
    return files.size() == 1
        ? files.getFirst()
        : Files.writeString(context.newFolder().resolve("batch.cpp"), includes(files, it -> it));
  }

  /** The lines that include some sources. No macro of one file reaches what follows it. */
  static String includes(List<Path> files, UnaryOperator<Path> spelling) {
    StringBuilder text = new StringBuilder();
    for (Path each : files) {
      List<String> macros =
          DEFINE
              .matcher(CLexer.masked(text(each)))
              .results()
              .map(it -> it.group(1))
              .distinct()
              .toList();
      macros.forEach(it -> text.append("#pragma push_macro(\"%s\")\n".formatted(it)));
      text.append("#include \"%s\"\n".formatted(spelling.apply(each)));
      macros.forEach(it -> text.append("#pragma pop_macro(\"%s\")\n".formatted(it)));
    }
    return text.toString();
  }

  /** Whether a call could reach a private function of another file, which has the same name. */
  static boolean mixesFunctions(MeasuredSource batch) {
    Map<String, MeasuredSource.Definition> first = new HashMap<>();
    return batch.model().functions().stream()
        .anyMatch(
            it -> {
              MeasuredSource.Definition other = first.computeIfAbsent(it.qualifiedName(), _ -> it);
              return (it.internal() || other.internal())
                  && !other.where().file().equals(it.where().file());
            });
  }
}
