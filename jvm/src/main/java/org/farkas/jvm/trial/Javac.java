package org.farkas.jvm.trial;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.run.WarmTools;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compiles sources with the JDK's compiler, in this process and without annotation processors. */
@NullMarked
public final class Javac {
  private Javac() {}

  /** An error message of the compiler. */
  public record Problem(String path, long line, String message) {}

  /** By binary name the classes, or the errors. */
  public record Output(Map<String, byte[]> classes, List<Problem> problems) {}

  /**
   * Compiles.
   *
   * @param sources by path, their text
   * @param sourceRoots where other sources that they need are found
   */
  public static Output compile(
      Map<String, String> sources, List<Path> classPath, List<Path> sourceRoots, int release) {
    return compile(sources, classPath, sourceRoots, release, WarmTools.NONE);
  }

  /** The same with the jars that an earlier call has opened. */
  static Output compile(
      Map<String, String> sources,
      List<Path> classPath,
      List<Path> sourceRoots,
      int release,
      WarmTools tools) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw DiagnosticException.resources(
          "jdk-missing", "Java subjects need a full JDK, with javac", "set JAVA_HOME to one");
    }
    DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
    Map<String, byte[]> classes = new TreeMap<>();
    List<Object> key = List.of(classPath, sourceRoots, release);
    Optional<StandardJavaFileManager> warm = tools.take(key, StandardJavaFileManager.class);
    StandardJavaFileManager files =
        warm.orElseGet(
            () -> compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8));
    try {
      if (warm.isEmpty()) {
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        files.setLocationFromPaths(StandardLocation.SOURCE_PATH, sourceRoots);
      }
      List<String> options =
          List.of(
              "--release",
              Integer.toString(release),
              "-g",
              "-proc:none",
              "-nowarn",
              "-Xlint:none",
              "-Xmaxerrs",
              "10000");
      List<JavaFileObject> inputs =
          sources.entrySet().stream().map(each -> source(each.getKey(), each.getValue())).toList();
      compiler
          .getTask(Writer.nullWriter(), inMemory(files, classes), messages, options, null, inputs)
          .call();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      tools.keep(key, files);
    }
    return new Output(
        classes,
        messages.getDiagnostics().stream()
            .filter(
                each ->
                    each.getKind() == Diagnostic.Kind.ERROR
                        && !each.getCode().equals("compiler.err.unmappable.char"))
            .map(
                each ->
                    new Problem(
                        each.getSource() == null ? "" : each.getSource().getName(),
                        each.getLineNumber(),
                        each.getMessage(Locale.ROOT).replaceAll("\\s+", " ")))
            .toList());
  }

  private static JavaFileObject source(String path, String text) {
    return new SimpleJavaFileObject(Path.of(path).toUri(), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreErrors) {
        return text;
      }

      @Override
      public String getName() {
        return path;
      }
    };
  }

  /**
   * A {@code module-info.java} among the sources is hidden, so that all compiles on the class path.
   */
  private static JavaFileManager inMemory(JavaFileManager files, Map<String, byte[]> classes) {
    return new ForwardingJavaFileManager<>(files) {
      @Override
      public @Nullable JavaFileObject getJavaFileForInput(
          Location location, String name, JavaFileObject.Kind kind) throws IOException {
        return location == StandardLocation.SOURCE_PATH && name.equals("module-info")
            ? null
            : super.getJavaFileForInput(location, name, kind);
      }

      @Override
      public JavaFileObject getJavaFileForOutput(
          Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        return new SimpleJavaFileObject(Path.of(name).toUri(), kind) {
          @Override
          public OutputStream openOutputStream() {
            return new ByteArrayOutputStream() {
              @Override
              public void close() {
                classes.put(name, toByteArray());
              }
            };
          }
        };
      }
    };
  }
}
