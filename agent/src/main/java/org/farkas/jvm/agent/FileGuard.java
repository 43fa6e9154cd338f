package org.farkas.jvm.agent;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.farkas.jvm.agent.inputs.TestFiles;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sees the operands of a call that uses files. The caller hands them over, and takes them back. */
@NullMarked
public final class FileGuard {
  private static final ThreadLocal<List<@Nullable Object>> OPERANDS =
      ThreadLocal.withInitial(ArrayList::new);

  /** Stored suites name these files, which exist nowhere. */
  private static final Pattern MISSING =
      Pattern.compile("(.*/)?missing-(file|folder)((?!\\.\\.).)*");

  private FileGuard() {}

  /** Called for the last operand first. */
  public static void hold(@Nullable Object operand) {
    OPERANDS.get().addFirst(operand);
  }

  public static @Nullable Object next() {
    return OPERANDS.get().removeFirst();
  }

  /**
   * Ends the run unless all files of the call are the test's own.
   *
   * @param method the name of the method; a constructor may take the name of a file first
   */
  public static void check(String reason, String method) {
    List<@Nullable Object> operands = OPERANDS.get();
    OPERANDS.remove();
    List<Object> files = new ArrayList<>();
    for (int i = 0; i < operands.size(); i++) {
      Object each = operands.get(i);
      if (each instanceof Path
          || each instanceof File
          || (each instanceof String && method.equals("<init>") && i == 0)) {
        files.add(each);
      }
    }
    boolean reads = reason.equals(StopReasons.FILE_SYSTEM);
    if (files.isEmpty()
        ? !reads || operands.getFirst() != null
        : !files.stream()
            .allMatch(
                it ->
                    TestFiles.holds(it)
                        || (reads
                            && (MISSING.matcher(it.toString()).matches()
                                || SubjectLoader.isResource(it.toString())
                                || (method.equals("<init>")
                                    && SubjectLoader.isClassPathEntry(it.toString())))))) {
      if (reads || !ToleratedEffects.isTestLog(files, method)) {
        Guards.forbidden(reason);
      }
    }
    // The size of a folder depends on the file system.
    if ((method.equals("length") || method.equals("size"))
        && files.stream().anyMatch(it -> new File(it.toString()).isDirectory())) {
      Guards.forbidden(reason);
    }
    OPERANDS.set(operands);
  }
}
