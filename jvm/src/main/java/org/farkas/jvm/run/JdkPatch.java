package org.farkas.jvm.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.ChildMain;
import org.farkas.jvm.agent.hooks.JdkHook;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Changes of {@code java.base} for a child JVM. None of them adds a branch. */
@NullMarked
enum JdkPatch {
  /** The hash code of an enum constant is its ordinal, so that it is the same in two JVMs. */
  ENUM_HASHES,
  /**
   * The buckets of hash tables are in reverse order. What a test sees in both orders hardly depends
   * on the order of a {@code HashMap} or {@code HashSet}, which is not specified.
   */
  REVERSED_TABLES,
  /** What reads the clock, a default, a random source or the JDK's data calls {@link JdkHook}. */
  AMBIENT_READS;

  private static final String HOOK = Type.getInternalName(JdkHook.class);
  private static final String FORMATS = "java/time/format/DateTimeFormatterBuilder";

  /** The methods of a class whose name and descriptor start with a pattern. */
  private record Hooked(int what, String owner, String methods) {}

  private static final List<Hooked> RESULTS =
      List.of(
          new Hooked(JdkHook.INSTANT, "java/time/Clock", "currentInstant"),
          new Hooked(JdkHook.DEFAULT_LOCALE, "java/util/Locale", "getDefault\\("),
          new Hooked(JdkHook.DEFAULT_ZONE, "java/util/TimeZone", "getDefaultRef"),
          new Hooked(JdkHook.CREATES_UNSEEDED, "java/util/Random", "<init>\\(\\)"),
          new Hooked(JdkHook.SETS_SEED, "java/util/Random", "setSeed"),
          new Hooked(JdkHook.DRAWS_IF_UNSEEDED, "java/util/Random", "next\\("),
          new Hooked(
              JdkHook.DRAWS, "java/util/concurrent/ThreadLocalRandom", "next(Int|Long)\\(\\)"),
          new Hooked(JdkHook.DRAWS, "java/security/SecureRandom", "next\\("),
          new Hooked(JdkHook.RANDOM, "java/security/SecureRandom", "nextBytes|generateSeed"),
          new Hooked(JdkHook.RANDOM, "java/util/SplittableRandom", "<init>\\(\\)"),
          new Hooked(JdkHook.RANDOM, "java/util/random/RandomGeneratorFactory", "create\\(\\)"),
          new Hooked(JdkHook.JDK_DATA, FORMATS, "getLocalizedDateTimePattern"),
          new Hooked(JdkHook.JDK_DATA, FORMATS + "$LocalizedPrinterParser", "formatter\\("),
          new Hooked(JdkHook.JDK_DATA, FORMATS + "$ZoneTextPrinterParser", "getDisplayName"),
          new Hooked(JdkHook.JDK_DATA, FORMATS + "$DayPeriod", "getDayPeriodMap"),
          new Hooked(JdkHook.JDK_DATA, "java/text/DateFormat", "get\\("),
          new Hooked(
              JdkHook.JDK_DATA, "java/text/NumberFormat", "get(Currency|Compact\\w+)Instance"),
          new Hooked(JdkHook.JDK_DATA, "java/util/Locale", "getDisplay[A-Z]\\w+\\(L|getAvailable"),
          new Hooked(JdkHook.JDK_DATA, "java/util/Currency", "get(Symbol|DisplayName|Available)"),
          new Hooked(JdkHook.JDK_DATA, "java/util/TimeZone", "get(DisplayName|AvailableIDs)"),
          new Hooked(JdkHook.JDK_DATA, "java/lang/Runtime", "version\\("),
          new Hooked(JdkHook.PROPERTY, "java/lang/System", "getProperty\\("),
          new Hooked(JdkHook.LOCALE_DATA, "java/text/DecimalFormatSymbols", "initialize\\("),
          new Hooked(JdkHook.LOCALE_DATA, "java/text/DateFormatSymbols", "initializeData"),
          new Hooked(JdkHook.LOCALE_DATA, "java/time/format/DateTimeTextProvider", "findStore"),
          new Hooked(JdkHook.LOCALE_DATA, "java/util/Formatter", "getDecimalFormatSymbols"));

  /** {@code System.currentTimeMillis} is native, so its callers are patched. */
  private static final List<String> READERS_OF_MILLIS =
      List.of(
          "java/time/Clock$SystemClock",
          "java/time/Clock$SystemInstantSource",
          "java/util/Date",
          "java/util/GregorianCalendar",
          "java/text/SimpleDateFormat",
          "sun/util/locale/provider/CalendarProviderImpl");

  private static final List<String> READERS_OF_SALT =
      Stream.of("Set12", "Set12$1", "SetN$SetNIterator", "MapN$MapNIterator")
          .map(each -> "java/util/ImmutableCollections$" + each)
          .toList();

  /** The folder with some patches, which is written when it is first needed. */
  static synchronized Path folder(Path scratch, List<JdkPatch> patches) throws IOException {
    Path folder =
        scratch.resolve("jdk-" + String.join("-", patches.stream().map(Enum::name).toList()));
    if (!Files.exists(folder)) {
      Map<String, ClassNode> classes = new LinkedHashMap<>();
      for (JdkPatch each : patches) {
        each.apply(classes);
      }
      Path partial = Files.createTempDirectory(scratch, "patch");
      for (ClassNode node : classes.values()) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        node.accept(writer);
        Path file = partial.resolve(node.name + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, writer.toByteArray());
      }
      Files.move(partial, folder);
    }
    return folder;
  }

  /** The options that apply a folder. */
  static List<String> options(Path folder, List<JdkPatch> patches) {
    List<String> options = new ArrayList<>(List.of("--patch-module=java.base=" + folder));
    if (patches.contains(AMBIENT_READS)) {
      options.add("--add-exports=java.base/" + JdkHook.class.getPackageName() + "=ALL-UNNAMED");
      options.add("-D" + ChildMain.PATCH_PROPERTY + "=true");
    }
    return options;
  }

  private void apply(Map<String, ClassNode> classes) throws IOException {
    switch (this) {
      case ENUM_HASHES -> change(classes, "java/lang/Enum", "hashCode", JdkPatch::returnOrdinal);
      case REVERSED_TABLES -> {
        change(classes, "java/util/HashMap", "hash\\(", JdkPatch::invertResult);
        change(classes, "java/util/concurrent/ConcurrentHashMap", "spread", JdkPatch::invertResult);
      }
      case AMBIENT_READS -> {
        var _ = read(classes, HOOK);
        for (Hooked each : RESULTS) {
          change(classes, each.owner(), each.methods(), method -> hookResult(method, each.what()));
        }
        for (String each : READERS_OF_MILLIS) {
          change(classes, each, "", method -> hookReads(method, JdkHook.MILLIS));
        }
        for (String each : READERS_OF_SALT) {
          change(classes, each, "", method -> hookReads(method, JdkHook.SALT));
        }
      }
    }
  }

  private static ClassNode read(Map<String, ClassNode> classes, String name) throws IOException {
    ClassNode node = classes.get(name);
    if (node == null) {
      node = new ClassNode();
      try (InputStream in = JdkPatch.class.getResourceAsStream("/" + name + ".class")) {
        new ClassReader(Objects.requireNonNull(in, name)).accept(node, 0);
      }
      classes.put(name, node);
    }
    return node;
  }

  /** A JDK in which a patch finds nothing to change would silently hide reads. */
  private static void change(
      Map<String, ClassNode> classes, String owner, String methods, Consumer<MethodNode> change)
      throws IOException {
    Predicate<String> wanted = Pattern.compile("^(" + methods + ")").asPredicate();
    boolean changed = false;
    for (MethodNode method : read(classes, owner).methods) {
      if (wanted.test(method.name + method.desc)) {
        int size = method.instructions.size();
        change.accept(method);
        changed |= method.instructions.size() > size;
      }
    }
    if (!changed) {
      throw new IllegalStateException("this JDK has nothing to patch in " + owner + " " + methods);
    }
  }

  private static void hookResult(MethodNode method, int what) {
    Type result = Type.getReturnType(method.desc);
    for (AbstractInsnNode each : returns(method)) {
      method.instructions.insertBefore(each, hook(method, result, true, what));
    }
  }

  private static void hookReads(MethodNode method, int what) {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each instanceof MethodInsnNode call && call.name.equals("currentTimeMillis")) {
        method.instructions.insert(each, hook(method, Type.LONG_TYPE, false, what));
      } else if (each instanceof FieldInsnNode field && field.name.matches("SALT32L|REVERSE")) {
        method.instructions.insert(each, hook(method, Type.getType(field.desc), false, what));
      }
    }
  }

  /** Passes the value on the stack through the hook. */
  private static InsnList hook(MethodNode method, Type value, boolean withOperands, int what) {
    MethodNode code = new MethodNode();
    GeneratorAdapter out = new GeneratorAdapter(code, method.access, method.name, method.desc);
    out.valueOf(value);
    if (withOperands && (method.access & Opcodes.ACC_STATIC) == 0) {
      out.loadThis();
    } else {
      out.push((String) null);
    }
    List<Type> arguments = List.of(Type.getArgumentTypes(method.desc));
    int index = arguments.indexOf(Type.getType(Locale.class));
    if (withOperands && what != JdkHook.JDK_DATA && !arguments.isEmpty()) {
      out.loadArg(Math.max(0, index));
      out.valueOf(arguments.get(Math.max(0, index)));
    } else {
      out.push((String) null);
    }
    out.push(what);
    out.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        HOOK,
        "call",
        "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;I)Ljava/lang/Object;",
        false);
    if (value.equals(Type.VOID_TYPE)) {
      out.pop();
    } else {
      out.unbox(value);
    }
    return code.instructions;
  }

  private static void returnOrdinal(MethodNode method) {
    for (AbstractInsnNode each : returns(method)) {
      method.instructions.insertBefore(each, new InsnNode(Opcodes.POP));
      method.instructions.insertBefore(each, new VarInsnNode(Opcodes.ALOAD, 0));
      method.instructions.insertBefore(
          each, new FieldInsnNode(Opcodes.GETFIELD, "java/lang/Enum", "ordinal", "I"));
    }
  }

  private static void invertResult(MethodNode method) {
    for (AbstractInsnNode each : returns(method)) {
      method.instructions.insertBefore(each, new LdcInsnNode(Integer.MAX_VALUE));
      method.instructions.insertBefore(each, new InsnNode(Opcodes.IXOR));
    }
  }

  private static List<AbstractInsnNode> returns(MethodNode method) {
    return Stream.of(method.instructions.toArray())
        .filter(each -> each.getOpcode() >= Opcodes.IRETURN && each.getOpcode() <= Opcodes.RETURN)
        .toList();
  }
}
