package org.farkas.library.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.DebugLog;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.text.CppThunks;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.run.SymbolTable;
import org.jspecify.annotations.NullMarked;

/**
 * The public headers of a C++ library with a thunk for each call. It is a part of the library,
 * because it has the marked code of inline functions and templates.
 *
 * @param api has the calls that compile
 * @param text the thunks, without the headers
 * @param lostClasses those whose methods are all left out
 */
@NullMarked
public record ThunkObject(
    LibraryObject object, LibraryApi api, String text, Set<String> lostClasses) {
  /** Clang reports a faulty instance of a template only for the first call that needs it. */
  private static final int MAX_ROUNDS = 8;

  private static final int SAME_NAME_ROUND = 3;
  private static final int SAME_CLASS_ROUND = 5;

  /** The text before the thunks, with one byte in each char. */
  public record Headers(String text, List<String> flags, Optional<LibraryObject.Marked> marked) {
    public static Headers marked(MeasuredSource source, LibraryObject.Marked marked) {
      return new Headers(marked.text(source), LibraryObject.flagsOf(source), Optional.of(marked));
    }
  }

  /** Leaves out the calls that do not compile. */
  public static ThunkObject compile(
      CppInterface declared, UsageExamples examples, Headers headers, Path scratch)
      throws IOException {
    Path file = scratch.resolve("thunks.cpp");
    Path object = scratch.resolve("thunks.o");
    CppInterface left = declared;
    Set<String> lostClasses = new TreeSet<>();
    for (int round = 1; ; round++) {
      LibraryApi api = LibraryApi.of(left, examples);
      CppThunks thunks = new CppThunks(api, left, !headers.flags.contains("-fno-exceptions"));
      String text = thunks.text();
      Files.writeString(file, headers.text + text, StandardCharsets.ISO_8859_1);
      ObjectCache.Compiled compiled =
          LibraryObject.expanded(
              file,
              headers.flags,
              LibraryObject.ofCpp(scratch),
              object,
              NativeBuild.CPP_TIMEOUT_MILLIS);
      ToolRun run = compiled.run();
      Set<CppInterface.Call> blamed = run.succeeded() ? Set.of() : thunks.blamed(run.output());
      if (blamed.isEmpty() || round == MAX_ROUNDS) {
        LibraryProgram.require(run, "the calls of its headers do not compile");
        return new ThunkObject(
            new LibraryObject(
                object, headers.marked, SymbolTable.linkageOf(object), compiled.millis()),
            api,
            text,
            lostClasses);
      }
      DebugLog.log(
          "%d calls do not compile: %s",
          blamed.size(),
          run.output().lines().filter(it -> it.contains("error: ")).limit(12).toList());
      if (round >= SAME_CLASS_ROUND) {
        blamed.stream()
            .filter(CppInterface.Call::isMethod)
            .map(ThunkObject::owner)
            .forEach(lostClasses::add);
      }
      left = left.without(suspects(blamed, left, round));
    }
  }

  private static String owner(CppInterface.Call method) {
    return method.parameters().getFirst().spelling();
  }

  /**
   * Many calls may need one faulty instance, and each round blames only one. So later rounds also
   * take out the calls of the same name, and then those on the same class.
   */
  private static Set<CppInterface.Call> suspects(
      Set<CppInterface.Call> blamed, CppInterface all, int round) {
    Function<CppInterface.Call, Object> kin =
        it ->
            round < SAME_NAME_ROUND
                ? it
                : round >= SAME_CLASS_ROUND && it.isMethod() ? owner(it) : it.name();
    Set<Object> kinds = blamed.stream().map(kin).collect(Collectors.toSet());
    return all.calls().stream()
        .filter(it -> kinds.contains(kin.apply(it)))
        .collect(Collectors.toSet());
  }
}
