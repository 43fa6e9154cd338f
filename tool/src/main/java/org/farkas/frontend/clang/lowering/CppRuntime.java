package org.farkas.frontend.clang.lowering;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The models of the C++ run-time library, as text that is appended to the user's. */
@NullMarked
public final class CppRuntime {
  private static final Pattern EXTRACTION = Pattern.compile("(?m)^FARKAS_EXTRACTION\\((\\w+),");

  private CppRuntime() {}

  /** The models that follow {@code runtime.cpp}. */
  public static String libraryModels() {
    return resource("trees.cpp") + resource("input.cpp");
  }

  /** Lets the native program feed the extraction operators of {@code std::cin}. */
  public static String linkFlag() {
    return EXTRACTION
        .matcher(resource("input.cpp"))
        .results()
        .map(each -> ",--wrap=" + each.group(1))
        .collect(Collectors.joining("", "-Wl", ""));
  }

  private static String resource(String file) {
    try (InputStream in = Objects.requireNonNull(CppRuntime.class.getResourceAsStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
