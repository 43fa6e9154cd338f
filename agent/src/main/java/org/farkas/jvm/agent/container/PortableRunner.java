package org.farkas.jvm.agent.container;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs compiled tests on the project's JDK. It is the only class of Farkas there, and is marked as
 * Java 8. So it may use no newer API, no string concatenation, no lambda and no nested class.
 */
@NullMarked
public final class PortableRunner extends URLClassLoader {
  /** Starts the output, and each result in it. */
  public static final int MARK = 0xFA12CA5E;

  /** A text of this length may have been cut. */
  public static final int MAX_TEXT_LENGTH = 10_000;

  /** A value in a row of {@code @CsvSource} that needs no quotes. */
  public static final String CELL = "(?![# ])[ -~&&[^,'\"\\\\]]{1,40}(?<! )";

  /** A JVM in which more threads are left takes no other class. */
  public static final int MAX_THREADS = 32;

  /**
   * If this system property is set, all jars but those that it lists stay loaded for later classes.
   */
  public static final String OWN_JARS = "farkas.ownJars";

  private static final Map<String, boolean[]> PROBES = new TreeMap<>();

  /** The loader of the libraries that the next suite may use too. */
  private static @Nullable PortableRunner warm;

  private final String shared;

  /** The loader of a suite and that of its libraries know each other. */
  private @Nullable PortableRunner libraries, suite;

  /**
   * A loader for one suite.
   *
   * @param shared matches the classes that all suites share
   */
  private PortableRunner(URL[] classPath, String shared) {
    super(classPath);
    this.shared = shared;
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> known = findLoadedClass(name);
    if (known != null || name.matches(shared)) {
      return known != null ? known : getParent().loadClass(name);
    }
    try {
      return getParent().getParent().loadClass(name);
    } catch (ClassNotFoundException e) {
      String file = name.replace('.', '/').concat(".class");
      if (suite != null && suite.findResource(file) != null) {
        warm = null; // the JVM remembers this answer
        return suite.loadClass(name);
      }
      return libraries != null && findResource(file) == null
          ? libraries.loadClass(name)
          : findClass(name);
    }
  }

  /** Its parent has the same class path. */
  @Override
  public Enumeration<URL> findResources(String name) {
    return Collections.emptyEnumeration();
  }

  /** In the place of {@code Probes.of}. */
  public static synchronized boolean[] of(String className, int count) {
    boolean[] probes = PROBES.get(className);
    if (probes == null) {
      probes = new boolean[count];
      PROBES.put(className, probes);
    }
    return probes;
  }

  /**
   * Reads suites from its input: the folder of their classes, the number of tests, and the class
   * and the method of each. Each test then waits for one more byte.
   *
   * @param arguments a pattern for the classes of the test libraries
   */
  public static void main(String[] arguments) throws IOException {
    DataInputStream in = new DataInputStream(new FileInputStream(FileDescriptor.in));
    DataOutputStream out = new DataOutputStream(new FileOutputStream(FileDescriptor.out));
    System.setIn(new ByteArrayInputStream(new byte[0]));
    System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.err)));
    Properties properties = (Properties) System.getProperties().clone();
    Locale locale = Locale.getDefault();
    TimeZone zone = TimeZone.getDefault();
    try {
      while (Thread.activeCount() <= MAX_THREADS) {
        try (PortableRunner loader = forSuite(new File(in.readUTF()), arguments[0])) {
          loader.runSuite(in, out);
        }
        PROBES.clear();
        System.setProperties((Properties) properties.clone());
        Locale.setDefault(locale);
        TimeZone.setDefault(zone);
      }
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private static PortableRunner forSuite(File folder, String shared) throws IOException {
    String ownJars = System.getProperty(OWN_JARS);
    List<URL> own = new ArrayList<>(Collections.singleton(folder.toURI().toURL()));
    List<URL> jars = new ArrayList<>();
    for (String each : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      File entry = new File(each);
      (ownJars == null || ownJars.contains(each) || entry.isDirectory() ? own : jars)
          .add(entry.toURI().toURL());
    }
    PortableRunner loader = new PortableRunner(own.toArray(new URL[0]), shared);
    warm = warm == null ? new PortableRunner(jars.toArray(new URL[0]), shared) : warm;
    warm.suite = loader;
    loader.libraries = warm;
    return loader;
  }

  private void runSuite(DataInputStream in, DataOutputStream out) throws IOException {
    String[] names = new String[2 * in.readInt()];
    for (int i = 0; i < names.length; i++) {
      names[i] = in.readUTF();
    }
    Thread.currentThread().setContextClassLoader(this);
    out.writeInt(MARK);
    for (int i = 0; i < names.length; i += 2) {
      in.readByte(); // Farkas has noted what the sandbox refused before this test
      Throwable failure = run(names[i], names[i + 1]);
      out.writeInt(MARK);
      out.writeBoolean(failure != null);
      if (failure != null) {
        writeFailure(out, failure, names[i]);
      }
      writeProbes(out);
    }
  }

  private @Nullable Throwable run(String className, String method) {
    try {
      invoke(Class.forName(className, true, this), method);
      return null;
    } catch (InvocationTargetException e) {
      return e.getCause();
    } catch (ReflectiveOperationException | LinkageError e) {
      return e;
    }
  }

  /**
   * Calls a test, with the methods that JUnit calls before and after it. The first failure counts.
   */
  public static void invoke(Class<?> type, String method) throws ReflectiveOperationException {
    for (Method each : type.getDeclaredMethods()) {
      for (Annotation source : each.getAnnotations()) {
        if (each.getName().equals(method)
            && source.annotationType().getSimpleName().equals("CsvSource")) {
          for (String row : (String[]) source.annotationType().getMethod("value").invoke(source)) {
            invoke(type, each, arguments(each.getParameterTypes(), row.split(", ", -1)));
          }
          return;
        }
      }
    }
    invoke(type, type.getDeclaredMethod(method), new Object[0]);
  }

  private static void invoke(Class<?> type, Method test, Object[] arguments)
      throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    Object instance = constructor.newInstance();
    List<File> folders = makeFolders(instance);
    InvocationTargetException failure = null;
    try {
      call(instance, annotated(instance, "Before(All|Class)"));
      call(instance, annotated(instance, "Before(Each)?"));
      callTest(instance, test, arguments);
    } catch (InvocationTargetException e) {
      failure = e;
    }
    try {
      call(instance, annotated(instance, "After(Each)?"));
      call(instance, annotated(instance, "After(All|Class)"));
    } catch (InvocationTargetException e) {
      throw failure == null ? e : failure;
    } finally {
      for (File each : folders) {
        delete(each);
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private static Object[] arguments(Class<?>[] types, String[] cells) {
    Object[] values = new Object[types.length];
    for (int i = 0; i < types.length; i++) {
      if (types[i] == int.class) {
        values[i] = Integer.decode(cells[i]);
      } else if (types[i] == long.class) {
        values[i] = Long.decode(cells[i]);
      } else {
        values[i] = types[i] == boolean.class ? Boolean.valueOf(cells[i]) : cells[i];
      }
    }
    return values;
  }

  /** Follows {@code @TempDir}, and the {@code TemporaryFolder} of JUnit 4. */
  private static List<File> makeFolders(Object instance) throws ReflectiveOperationException {
    List<File> made = new ArrayList<>();
    for (Field field : instance.getClass().getDeclaredFields()) {
      field.setAccessible(true);
      if (field.getType().getName().equals("org.junit.rules.TemporaryFolder")) {
        field.getType().getMethod("create").invoke(field.get(instance));
        made.add((File) field.getType().getMethod("getRoot").invoke(field.get(instance)));
      } else if (Arrays.toString(field.getAnnotations())
          .contains("org.junit.jupiter.api.io.TempDir")) {
        File folder =
            new File(
                System.getProperty("java.io.tmpdir"),
                "junit-00000".concat(String.valueOf(made.size())));
        if (folder.mkdir()) {
          made.add(folder);
        }
        field.set(instance, field.getType() == File.class ? folder : folder.toPath());
      }
    }
    return made;
  }

  /** Deletes a file, or a folder with its contents. */
  public static boolean delete(File file) {
    File[] entries = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
    for (int i = 0; entries != null && i < entries.length; i++) {
      delete(entries[i]);
    }
    return file.delete();
  }

  /** Follows {@code @Test(expected = ...)} of JUnit 4. */
  private static void callTest(Object instance, Method test, Object[] arguments)
      throws ReflectiveOperationException {
    Class<?> expected = null;
    for (Annotation each : test.getAnnotations()) {
      if (each.annotationType().getName().equals("org.junit.Test")) {
        expected = (Class<?>) each.annotationType().getMethod("expected").invoke(each);
      }
    }
    try {
      test.setAccessible(true);
      test.invoke(instance, arguments);
    } catch (InvocationTargetException e) {
      if (expected != null && expected.isInstance(e.getCause())) {
        return;
      }
      throw e;
    }
    if (expected != null && !expected.getName().equals("org.junit.Test$None")) {
      throw new InvocationTargetException(
          new AssertionError("expected ".concat(expected.getName())));
    }
  }

  private static List<Method> annotated(Object instance, String pattern) {
    List<Method> found = new ArrayList<>();
    for (Method method : instance.getClass().getDeclaredMethods()) {
      for (Annotation each : method.getAnnotations()) {
        if (each.annotationType().getSimpleName().matches(pattern)) {
          found.add(method);
        }
      }
    }
    return found;
  }

  private static void call(Object instance, List<Method> methods)
      throws ReflectiveOperationException {
    for (Method each : methods) {
      each.setAccessible(true);
      each.invoke(instance);
    }
  }

  private static void writeFailure(DataOutputStream out, Throwable failure, String className)
      throws IOException {
    int line = 0;
    for (StackTraceElement each : failure.getStackTrace()) {
      line = line == 0 && each.getClassName().equals(className) ? each.getLineNumber() : line;
    }
    out.writeUTF(failure.getClass().getName());
    out.writeUTF(cut(String.valueOf(failure.getMessage())));
    out.writeInt(line);
    String actual = actualText(failure);
    out.writeBoolean(actual != null);
    out.writeUTF(actual == null ? "" : cut(actual));
  }

  /** The string that a failed {@code assertEquals} of JUnit 4 or Jupiter got. */
  private static @Nullable String actualText(Throwable failure) {
    try {
      Object actual = failure.getClass().getMethod("getActual").invoke(failure);
      if (actual != null && !(actual instanceof String)) {
        actual = actual.getClass().getMethod("getValue").invoke(actual);
      }
      return actual instanceof String ? String.valueOf(actual) : null;
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
  }

  private static synchronized void writeProbes(DataOutputStream out) throws IOException {
    out.writeInt(PROBES.size());
    for (Map.Entry<String, boolean[]> each : PROBES.entrySet()) {
      byte[] hits = new byte[each.getValue().length];
      for (int i = 0; i < hits.length; i++) {
        hits[i] = (byte) (each.getValue()[i] ? 1 : 0);
      }
      Arrays.fill(each.getValue(), false);
      out.writeUTF(each.getKey());
      out.writeInt(hits.length);
      out.write(hits);
    }
  }
}
