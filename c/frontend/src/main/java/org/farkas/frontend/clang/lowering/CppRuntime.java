package org.farkas.frontend.clang.lowering;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.jspecify.annotations.NullMarked;

/** The models of the C++ run-time library, as text that is appended to the user's. */
@NullMarked
public final class CppRuntime {
  /** Is part of the symbols that only native programs need. With it, {@code NAME} wraps NAME. */
  public static final String NATIVE = "__farkas_native_";

  /** Starts the symbols of the models. */
  public static final String MODEL = ModuleEditor.RUNTIME;

  private static final Pattern WRAPPED =
      Pattern.compile("(?m)^FARKAS_(?:EXTRACTION|BLOCKING)\\((\\w+),");

  private CppRuntime() {}

  /** The models that follow {@code runtime.cpp}. */
  public static String libraryModels() {
    return Stream.of("trees.cpp", "containers.cpp", "threads.cpp", "output.cpp", "input.cpp")
        .map(name -> Resources.text(CppRuntime.class, name))
        .collect(Collectors.joining());
  }

  /** The checks before a read of one of C's streams; they follow the models. */
  public static String streamChecks() {
    return Resources.text(CppRuntime.class, "stdin.cpp");
  }

  /** Lets the native program feed {@code std::cin}, and notice that it would wait for ever. */
  public static String linkFlag() {
    return WRAPPED
        .matcher(libraryModels())
        .results()
        .map(each -> ",--wrap=" + each.group(1))
        .collect(Collectors.joining("", "-Wl", ""));
  }
}
