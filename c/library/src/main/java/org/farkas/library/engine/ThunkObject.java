package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.UsageExamples;
import org.farkas.library.text.CppThunks;
import org.farkas.replay.run.SymbolTable;
import org.jspecify.annotations.NullMarked;

/**
 * The public headers of a C++ library with a thunk for each call. It is a part of the library,
 * because it has the marked code of inline functions and templates.
 *
 * @param api has the calls that compile
 * @param text the thunks, without the headers
 * @param lostFunctions those of which no call is left
 */
@NullMarked
public record ThunkObject(
    LibraryObject object, LibraryApi api, String text, List<String> lostFunctions) {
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
    ThunkCompiler compiler = new ThunkCompiler(headers, scratch);
    CppInterface left = declared;
    for (int round = 1; ; round++) {
      LibraryApi api = LibraryApi.of(left, examples);
      CppThunks thunks = new CppThunks(api, left, !headers.flags.contains("-fno-exceptions"));
      String text = thunks.text();
      ObjectCache.Compiled compiled = compiler.compile(text);
      Map<CppInterface.Call, CompilerError> blamed =
          compiled.run().succeeded() ? Map.of() : blamed(thunks, compiler);
      if (blamed.isEmpty()) {
        LibraryProgram.require(compiled.run(), "the calls of its headers do not compile");
        return new ThunkObject(
            new LibraryObject(
                compiler.object,
                headers.marked,
                SymbolTable.linkageOf(compiler.object),
                compiled.millis()),
            api,
            text,
            lost(declared, left));
      }
      blamed.forEach(
          (call, error) ->
              DebugLog.log("a call of %s does not compile: %.300s", call.name(), error.text()));
      left = left.without(suspects(blamed.keySet(), left, round));
    }
  }

  /** If no error names a call, a second compilation shows whose instances have the errors. */
  private static Map<CppInterface.Call, CompilerError> blamed(
      CppThunks thunks, ThunkCompiler compiler) throws IOException {
    Map<CppInterface.Call, CompilerError> named = thunks.blamed(compiler.errors());
    if (!named.isEmpty()) {
      return named;
    }
    compiler.compile(thunks.textWithEnds());
    return thunks.blamed(compiler.errors());
  }

  private static List<String> lost(CppInterface declared, CppInterface left) {
    Set<String> kept =
        left.calls().stream().map(CppInterface.Call::name).collect(Collectors.toSet());
    return declared.calls().stream()
        .filter(it -> it.kind() == CppInterface.Kind.FUNCTION)
        .map(CppInterface.Call::name)
        .filter(it -> !kept.contains(it))
        .distinct()
        .sorted()
        .toList();
  }

  /** The instance of the class that a call uses or constructs; else empty. */
  private static String owner(CppInterface.Call call) {
    if (call.isMethod()) {
      return call.parameters().getFirst().spelling();
    }
    return call.result().passing() == CppInterface.Passing.CONSTRUCTION
        ? call.result().spelling()
        : "";
  }

  /**
   * Many calls may need one faulty instance, and clang reports it only for the first. So later
   * rounds also take out the calls of the same name and class, and then all methods of it.
   */
  private static Set<CppInterface.Call> suspects(
      Set<CppInterface.Call> blamed, CppInterface all, int round) {
    Function<CppInterface.Call, Object> kin =
        it ->
            round < SAME_NAME_ROUND
                ? it
                : round >= SAME_CLASS_ROUND && it.isMethod()
                    ? owner(it)
                    : List.of(it.name(), owner(it));
    Set<Object> kinds = blamed.stream().map(kin).collect(Collectors.toSet());
    return all.calls().stream()
        .filter(it -> kinds.contains(kin.apply(it)))
        .collect(Collectors.toSet());
  }
}
