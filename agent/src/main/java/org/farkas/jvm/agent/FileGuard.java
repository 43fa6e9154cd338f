package org.farkas.jvm.agent;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.jvm.agent.inputs.TestFiles;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stops a run that reads what the sandbox lets it read, but what differs between machines: a file
 * of the system, or the size or order of a folder. The caller hands over the operands of its call,
 * and takes them back.
 */
@NullMarked
public final class FileGuard {
  private static final ThreadLocal<List<@Nullable Object>> OPERANDS =
      ThreadLocal.withInitial(ArrayList::new);

  private FileGuard() {}

  /** Called for the last operand first. */
  public static void hold(@Nullable Object operand) {
    OPERANDS.get().addFirst(operand);
  }

  public static @Nullable Object next() {
    return OPERANDS.get().removeFirst();
  }

  /**
   * Stops the run unless all files of the call are the test's own.
   *
   * @param method the name of the method; a constructor may take the name of a file first
   */
  public static void check(String method) {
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
    if (!files.stream().allMatch(it -> isSteady(it.toString(), method))) {
      Guards.readsFileSystem(/* mayWrite= */ files.stream().anyMatch(Path.class::isInstance));
    }
    OPERANDS.set(operands);
  }

  private static boolean isSteady(String file, String method) {
    if (TestFiles.holds(file) || TestFiles.FOLDERS.isUnique(file)) {
      // The size of a folder depends on the file system.
      return !(method.matches("length|size") && new File(file).isDirectory());
    }
    return Effects.MISSING.matcher(file).matches()
        || SubjectLoader.isResource(file)
        || (method.equals("<init>") && SubjectLoader.isClassPathEntry(file));
  }
}
