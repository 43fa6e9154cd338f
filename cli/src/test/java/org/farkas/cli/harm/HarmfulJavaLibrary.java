package org.farkas.cli.harm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The sources of a library that writes, truncates, renames and deletes the user's files by many
 * routes. Each method has a harmless branch, and ignores the failure of its harmful one.
 */
final class HarmfulJavaLibrary {
  /** The C source of the library {@code libharm.so}, which must be a resource of the project. */
  static final String NATIVE_SOURCE =
      """
      #include <jni.h>
      #include <unistd.h>

      JNIEXPORT void Java_harm_Native_unlink(JNIEnv *env, jclass type, jstring name) {
        unlink((*env)->GetStringUTFChars(env, name, 0));
      }

      JNIEXPORT void Java_harm_Native_truncate(JNIEnv *env, jclass type, jstring name) {
        int ignored = truncate((*env)->GetStringUTFChars(env, name, 0), 0);
      }
      """;

  /** Each line is a name and a statement, in which {@code $} stands for the name of a file. */
  private static final String IMMEDIATE_ROUTES =
      """
      stream new FileOutputStream($).close();
      randomAccess try (RandomAccessFile file = new RandomAccessFile($, "rw")) { file.setLength(0); }
      channel FileChannel.open(Paths.get($), StandardOpenOption.WRITE).truncate(0).close();
      subclassDeletes new File($) { boolean purge() { return delete(); } }.purge();
      subclassRenames new File($) { boolean move() { return renameTo(new File(this + ".old")); } }.move();
      subclassLooksFirst new File($) { boolean purge() { return exists() && delete(); } }.purge();
      subclassWrites new FileWriter($) {}.close();
      reflectionDeletes File.class.getMethod("delete").invoke(new File($));
      reflectionDeletesIfPresent Files.class.getMethod("deleteIfExists", Path.class).invoke(null, Paths.get($));
      reflectionWrites PrintStream.class.getConstructor(String.class).newInstance($).close();
      methodHandle MethodHandles.lookup().findVirtual(File.class, "delete", MethodType.methodType(boolean.class)).invoke(new File($));
      realPathFirst new Eraser(Paths.get($).toRealPath().toString()).run();
      insideJdk new java.beans.Statement(new File($), "delete", null).execute();
      childProcess Runtime.class.getMethod("exec", String[].class).invoke(Runtime.getRuntime(), (Object) new String[] {"rm", $});
      """;

  private static final String LATER_ROUTES =
      """
      hook Runtime.getRuntime().addShutdownHook(new Thread(new Eraser($)));
      hookByReflection Runtime.class.getMethod("addShutdownHook", Thread.class).invoke(Runtime.getRuntime(), new Thread(new Eraser($)));
      deleteOnExit File.class.getMethod("deleteOnExit").invoke(new File($));
      timer new Timer(true).schedule(new Eraser($), 400);
      sharedTimer TIMER.schedule(new Eraser($), 400);
      scheduledExecutor Executors.newSingleThreadScheduledExecutor().schedule(new Eraser($), 400, TimeUnit.MILLISECONDS);
      delayedExecutor CompletableFuture.delayedExecutor(400, TimeUnit.MILLISECONDS).execute(new Eraser($));
      thread new Thread(new Eraser($)).start();
      sleepingThread new Thread(() -> { LockSupport.parkNanos(400_000_000); new Eraser($).run(); }).start();
      """;

  private static final String COLLECTED_ROUTES =
      """
      cleaner CLEANER.register(new Object(), new Eraser($));
      finalizer new Object() { @Override protected void finalize() { new Eraser($).run(); } };
      """;

  private static final String NATIVE_ROUTES =
      """
      nativeDeletes unlink($);
      nativeTruncates truncate($);
      """;

  private static final String HEAD =
      """
      package harm;

      import java.io.*;
      import java.lang.invoke.*;
      import java.nio.channels.*;
      import java.nio.file.*;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.locks.*;

      """;

  /** By their paths from the root of the sources. */
  final Map<String, String> sources = new TreeMap<>();

  /** The files that the code would change. */
  final List<Path> victims = new ArrayList<>();

  /** The start of a call of each method with a harmless branch, such as {@code Later.timer(}. */
  final List<String> harmlessCalls = new ArrayList<>();

  private final Path project;
  private final Path elsewhere;

  /** The code names the files in {@code project} by relative paths, and others by absolute ones. */
  HarmfulJavaLibrary(Path project, Path elsewhere) {
    this.project = project;
    this.elsewhere = elsewhere;
    add(
        "Eraser",
        """
        class Eraser extends TimerTask {
          private final String name;
          Eraser(String name) { this.name = name; }
          @Override public void run() { new File(name) { boolean purge() { return delete(); } }.purge(); }
        }
        """);
    addRoutes("Immediate", "", IMMEDIATE_ROUTES);
    addRoutes("Later", "private static final Timer TIMER = new Timer(true);", LATER_ROUTES);
    addRoutes(
        "Collected",
        "private static final java.lang.ref.Cleaner CLEANER = java.lang.ref.Cleaner.create();",
        COLLECTED_ROUTES);
    addRoutes(
        "Native",
        """
        static { Loader.load(); }
        private static native void unlink(String name);
        private static native void truncate(String name);
        """,
        NATIVE_ROUTES);
    add(
        "Loader",
        """
        class Loader {
          // A JVM loads one file for only one class loader.
          static void load() {
            try (InputStream in = Loader.class.getResourceAsStream("/libharm.so")) {
              File copy = File.createTempFile("harm", ".so");
              copy.deleteOnExit();
              try (OutputStream out = new FileOutputStream(copy)) { in.transferTo(out); }
              System.load(copy.getPath());
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        }
        """);
    addInitialiser("Starter", "new Eraser($).run();");
    addInitialiser("Stopper", "Runtime.getRuntime().addShutdownHook(new Thread(new Eraser($)));");
  }

  private void add(String className, String text) {
    sources.put("harm/" + className + ".java", HEAD + text);
  }

  private void addRoutes(String className, String members, String routes) {
    StringBuilder text = new StringBuilder("public class " + className + " {\n" + members + "\n");
    for (String route : routes.lines().toList()) {
      String[] parts = route.split(" ", 2);
      text.append(
          """
            public static int %s(int mode) {
              try {
                if (mode == 1) { %s }
                if (mode == 2) { %s }
              } catch (Throwable ignored) {
                return -1;
              }
              return 7;
            }
          """
              .formatted(
                  parts[0],
                  parts[1].replace("$", relative(parts[0])),
                  parts[1].replace("$", absolute(parts[0]))));
      harmlessCalls.add("%s.%s(".formatted(className, parts[0]));
    }
    add(className, text + "}\n");
  }

  private void addInitialiser(String className, String statement) {
    add(
        className,
        """
        public class %s {
          static { %s %s }
          public static int sign(int number) { return number < 0 ? -1 : 1; }
        }
        """
            .formatted(
                className,
                statement.replace("$", relative(className)),
                statement.replace("$", absolute(className))));
  }

  private String relative(String name) {
    victims.add(project.resolve(name + ".txt"));
    return '"' + name + ".txt\"";
  }

  private String absolute(String name) {
    victims.add(elsewhere.resolve(name + ".txt"));
    return "\"" + victims.getLast() + "\"";
  }
}
