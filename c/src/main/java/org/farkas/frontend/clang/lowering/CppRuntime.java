package org.farkas.frontend.clang.lowering;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.Resources;
import org.jspecify.annotations.NullMarked;

/** The models of the C++ run-time library, as text that is appended to the user's. */
@NullMarked
public final class CppRuntime {
  private static final Pattern EXTRACTION = Pattern.compile("(?m)^FARKAS_EXTRACTION\\((\\w+),");

  private CppRuntime() {}

  /** The models that follow {@code runtime.cpp}. */
  public static String libraryModels() {
    return Resources.text(CppRuntime.class, "trees.cpp")
        + Resources.text(CppRuntime.class, "input.cpp");
  }

  /** The checks before a read of one of C's streams; they follow the models. */
  public static String streamChecks() {
    return Resources.text(CppRuntime.class, "stdin.cpp");
  }

  /** Lets the native program feed the extraction operators of {@code std::cin}. */
  public static String linkFlag() {
    return EXTRACTION
        .matcher(Resources.text(CppRuntime.class, "input.cpp"))
        .results()
        .map(each -> ",--wrap=" + each.group(1))
        .collect(Collectors.joining("", "-Wl", ""));
  }
}
