package org.farkas.library.api;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** The run of a C++ program as a call. It has the parameters that it has in C. */
@NullMarked
public final class ProgramCall {
  public static final CppInterface.Call MAIN =
      new CppInterface.Call(
          "main",
          CppInterface.Kind.PROGRAM,
          new CallForm.Function("main"),
          Stream.concat(
                  IntStream.rangeClosed(1, ApiOperation.MAX_ELEMENTS).mapToObj(i -> "word" + i),
                  Stream.of(ApiOperation.INPUT))
              .map(
                  it ->
                      plain(
                          it, new CType.Pointer(CType.Int.CHAR, true, Long.BYTES), "const char *"))
              .toList(),
          plain("", CType.Int.INT, "int"),
          false,
          false);

  private ProgramCall() {}

  private static Value plain(String name, CType type, String spelling) {
    return new Value(name, type, CppInterface.Passing.PLAIN, spelling, false);
  }
}
