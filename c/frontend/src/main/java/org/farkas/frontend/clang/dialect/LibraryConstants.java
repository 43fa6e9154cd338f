package org.farkas.frontend.clang.dialect;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The constants of this machine's C library that may have other values in the target's. */
@NullMarked
final class LibraryConstants {
  private static final String HOST_HEADERS = "/usr/include/";

  /** A line marker, or the definition of a macro without parameters. */
  private static final Pattern LINE =
      Pattern.compile("^(?:# \\d+ \"(?<file>.*)\"|#define (?<name>[A-Z]\\w*) )", Pattern.MULTILINE);

  /** The standard or the data model fixes their macros. The first has the errors up to 34. */
  private static final Pattern FIXED_HEADER =
      Pattern.compile(".*/(?:errno-base|stdint|inttypes|endian)\\.h");

  private static final Pattern FIXED =
      Pattern.compile(
          "NULL|EOF|EXIT_(?:SUCCESS|FAILURE)|SEEK_(?:SET|CUR|END)|STD(?:IN|OUT|ERR)_FILENO|RAND_MAX"
              + "|U?LLONG_M(?:IN|AX)|M_\\w+|HUGE_VALF?|INFINITY|NAN|I");

  /** These differ although the compiler or a fixed header defines them. */
  private static final Pattern NEVER_FIXED =
      Pattern.compile("(?:U?INT_FAST(?:8|16|32)|WCHAR|WINT)_(?:MIN|MAX|WIDTH)|LDBL_\\w+");

  private final Set<String> names = new HashSet<>(Set.of("__BIGGEST_ALIGNMENT__", "max_align_t"));

  /** Reads a program that was preprocessed with its system headers and all definitions. */
  LibraryConstants(String preprocessed) {
    String file = "";
    for (Matcher line = LINE.matcher(preprocessed); line.find(); ) {
      String name = line.group("name");
      if (name == null) {
        file = line.group("file");
        continue;
      }
      boolean ofLibrary = file.startsWith(HOST_HEADERS) && !FIXED_HEADER.matcher(file).matches();
      if (NEVER_FIXED.matcher(name).matches() || (ofLibrary && !FIXED.matcher(name).matches())) {
        names.add(name);
      } else {
        names.remove(name);
      }
    }
  }

  /** Why proofs do not hold, if one of the user's files names such a constant. */
  Optional<String> obstacleIn(String text) {
    TokenEdits tokens = new TokenEdits(text);
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.isCode(i) && names.contains(tokens.at(i)))
        .mapToObj(tokens::at)
        .findFirst()
        .map("%s may have another value on the target"::formatted);
  }
}
