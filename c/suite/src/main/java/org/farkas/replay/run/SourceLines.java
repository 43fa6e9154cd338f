package org.farkas.replay.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.farkas.base.SourceSpan;
import org.farkas.base.ToolRun;
import org.farkas.model.Decision;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.NativeProgram;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the user's line for the return addresses of a stack, with {@code addr2line}. Thread-safe.
 */
@NullMarked
final class SourceLines {
  private static final Pattern LINE =
      Pattern.compile("(.*):(\\d{1,9})(?: \\(discriminator \\d+\\))?");

  /** By executable, while its program is in use. */
  private static final Map<Path, SourceLines> KNOWN =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final String executable;

  /** The user's files as the source model names them, by their normalised paths. */
  private final Map<Path, String> files = new HashMap<>();

  private final Map<Long, SourceSpan> places = new HashMap<>();

  private SourceLines(NativeProgram program) {
    this.executable = program.executable().toString();
    Stream.concat(
            program.source().functions().stream()
                .filter(FunctionInfo::defined)
                .map(FunctionInfo::where),
            program.source().decisions().stream().map(Decision::where))
        .map(SourceSpan::file)
        .distinct()
        .forEach(file -> files.put(Path.of(file).toAbsolutePath().normalize(), file));
  }

  static SourceLines of(NativeProgram program) {
    return KNOWN.computeIfAbsent(program.executable(), _ -> new SourceLines(program));
  }

  /** The place of the first address that lies in one of the user's files. */
  synchronized Optional<SourceSpan> innermost(List<Long> addresses) {
    List<Long> unknown = addresses.stream().filter(each -> !places.containsKey(each)).toList();
    if (!unknown.isEmpty()) {
      List<String> lines = lookUp(unknown);
      for (int i = 0; i < unknown.size(); i++) {
        places.put(unknown.get(i), i < lines.size() ? place(lines.get(i)) : SourceSpan.UNKNOWN);
      }
    }
    return addresses.stream()
        .map(each -> places.getOrDefault(each, SourceSpan.UNKNOWN))
        .filter(each -> each.line() > 0)
        .findFirst();
  }

  private List<String> lookUp(List<Long> addresses) {
    Optional<Path> tool = Executables.find("addr2line");
    if (tool.isEmpty()) {
      return List.of();
    }
    List<String> command = new ArrayList<>(List.of(tool.get().toString(), "-e", executable));
    addresses.forEach(each -> command.add(Long.toHexString(each)));
    ToolRun run = ToolRun.run(command, Path.of(executable + ".lines"), NativeBuild.TIMEOUT_MILLIS);
    return run.output().lines().filter(line -> !line.contains("addr2line: ")).toList();
  }

  private SourceSpan place(String line) {
    Matcher matcher = LINE.matcher(line);
    String file =
        matcher.matches()
            ? files.get(Path.of(matcher.group(1)).toAbsolutePath().normalize())
            : null;
    return file == null
        ? SourceSpan.UNKNOWN
        : new SourceSpan(file, Integer.parseInt(matcher.group(2)), 0);
  }
}
