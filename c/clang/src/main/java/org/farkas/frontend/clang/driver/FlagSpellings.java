package org.farkas.frontend.clang.driver;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Rewrites long and wrapped forms of flags as the short forms, which all later steps know. */
@NullMarked
public final class FlagSpellings {
  private static final Map<String, String> WITH_VALUE =
      Map.ofEntries(
          entry("--include", "-include"),
          entry("--imacros", "-imacros"),
          entry("--define-macro", "-D"),
          entry("--undefine-macro", "-U"),
          entry("--include-directory", "-I"),
          entry("--include-directory-after", "-idirafter"),
          entry("--include-prefix", "-iprefix"),
          entry("--include-with-prefix", "-iwithprefix"),
          entry("--include-with-prefix-after", "-iwithprefix"),
          entry("--include-with-prefix-before", "-iwithprefixbefore"),
          entry("--language", "-x"),
          entry("--output", "-o"),
          entry("--library-directory", "-L"),
          entry("--for-linker", "-Xlinker"),
          entry("--for-assembler", "-Xassembler"));

  private static final Map<String, String> ALONE =
      Map.ofEntries(
          entry("--ansi", "-ansi"),
          entry("--trigraphs", "-trigraphs"),
          entry("--no-standard-includes", "-nostdinc"),
          entry("--no-standard-libraries", "-nostdlib"),
          entry("--compile", "-c"),
          entry("--pipe", "-pipe"),
          entry("--debug", "-g"),
          entry("--optimize", "-O"),
          entry("--all-warnings", "-Wall"),
          entry("--extra-warnings", "-Wextra"),
          entry("--no-warnings", "-w"),
          entry("--signed-char", "-fsigned-char"),
          entry("--unsigned-char", "-funsigned-char"));

  private static final Pattern JOINED = Pattern.compile("(?s)(-include|-imacros)([^-].*)");
  private static final Pattern FORWARDER = Pattern.compile("-X(clang|preprocessor)");
  private static final Pattern FORWARDED = Pattern.compile("-include(-pch)?|-imacros");

  private FlagSpellings() {}

  /** The same flags in their short forms. */
  public static List<String> shortened(List<String> flags) {
    List<String> result = new ArrayList<>();
    for (int i = 0; i < flags.size(); i++) {
      String flag = flags.get(i);
      boolean last = i + 1 == flags.size();
      String[] parts = flag.split("=", 2);
      String shortName = WITH_VALUE.get(parts[0]);
      Matcher joined = JOINED.matcher(flag);
      if (isForwardedInclude(flags, i)) {
        result.addAll(List.of(flags.get(i + 1), flags.get(i + 3)));
        i += 3;
      } else if (shortName != null && (parts.length == 2 || !last)) {
        result.addAll(List.of(shortName, parts.length == 2 ? parts[1] : flags.get(++i)));
      } else if (flag.equals("--std") && !last) {
        result.add("-std=" + flags.get(++i));
      } else if (ClangFlags.takesValue(flag) && !last) {
        result.addAll(List.of(flag, flags.get(++i)));
      } else if (joined.matches()) {
        result.addAll(List.of(joined.group(1), joined.group(2)));
      } else if (flag.startsWith("--optimize=")) {
        result.add("-O" + parts[1]);
      } else {
        result.add(ALONE.getOrDefault(flag, flag));
      }
    }
    return result;
  }

  /** As in {@code -Xclang -include -Xclang FILE}. */
  private static boolean isForwardedInclude(List<String> flags, int at) {
    return at + 3 < flags.size()
        && FORWARDER.matcher(flags.get(at)).matches()
        && FORWARDED.matcher(flags.get(at + 1)).matches()
        && flags.get(at + 2).equals(flags.get(at));
  }
}
