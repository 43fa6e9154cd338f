package org.farkas.replay.trial;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/**
 * Why a test program does not build or run.
 *
 * @param lines the compiler's complaints by their lines in the suite's main file, if it names any
 */
@NullMarked
public record TrialFailure(String reason, SortedMap<Integer, String> lines) {
  private static final Pattern COMPLAINT = Pattern.compile(": (?:fatal )?(error|warning): (.*)");
  private static final Pattern OWN_LINE = Pattern.compile("^<stdin>:(\\d+):");

  /** A failure that has no place, such as that of a run. */
  static TrialFailure of(String reason) {
    return new TrialFailure(reason, new TreeMap<>());
  }

  /**
   * Reads a compiler's output. An error in a macro or a template also has the lines that use it:
   * gcc prints these before the error, clang after it.
   */
  static TrialFailure ofBuild(String compiler, String output) {
    String says = Path.of(compiler).getFileName() + " says: ";
    SortedMap<Integer, String> lines = new TreeMap<>();
    List<Integer> users = new ArrayList<>();
    String complaint = "";
    for (String line : output.lines().toList()) {
      Matcher start = COMPLAINT.matcher(line);
      Matcher own = OWN_LINE.matcher(line);
      boolean isOwn = own.find();
      if (start.find()) {
        complaint = isOwn || start.group(1).equals("error") ? says + start.group(2) : "";
        for (int user : users) {
          add(lines, user, complaint);
        }
        users.clear();
        if (isOwn) {
          add(lines, Integer.parseInt(own.group(1)), complaint);
        }
      } else if (isOwn && line.endsWith("required from here")) {
        users.add(Integer.valueOf(own.group(1)));
      } else if (isOwn && line.contains(": note: in ")) {
        add(lines, Integer.parseInt(own.group(1)), complaint);
      }
    }
    return new TrialFailure(
        lines.isEmpty() ? says + NativeBuild.firstErrors(output) : lines.firstEntry().getValue(),
        lines);
  }

  private static void add(Map<Integer, String> lines, int line, String complaint) {
    if (!complaint.isEmpty()) {
      lines.putIfAbsent(line, complaint);
    }
  }
}
