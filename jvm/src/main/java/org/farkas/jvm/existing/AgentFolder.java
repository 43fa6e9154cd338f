package org.farkas.jvm.existing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.farkas.jvm.agent.existing.MeterAgent;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.RecordedProbes;
import org.farkas.jvm.decisions.RowProbes;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** The files of the {@link MeterAgent}: its jar, the classes with probes, and its records. */
@NullMarked
public final class AgentFolder {
  private static final String JAR = "farkas-agent.jar";
  private static final String ASM = "org/objectweb/asm/";
  private static final String OWN = MeterAgent.class.getPackageName().replace('.', '/') + "/";
  private static final int MAJOR_VERSION_OFFSET = 7;

  private final Path folder;
  private final List<String> index = new ArrayList<>();

  public AgentFolder(Path folder) throws IOException {
    this.folder = folder;
    Files.createDirectories(folder.resolve(MeterAgent.RECORDS));
  }

  /**
   * Has a class measured, and returns its slot.
   *
   * @return empty if it cannot take probes
   */
  public OptionalInt add(ClassUnit unit, String className) throws IOException {
    RowProbes rows = unit.rowProbes(className);
    int slot = index.size();
    byte[] probed;
    try {
      probed = rows.addTo(new RecordedProbes(unit.bytes(className), slot).bytes());
    } catch (IndexOutOfBoundsException | IllegalStateException _) {
      return OptionalInt.empty();
    }
    Files.write(
        folder.resolve(slot + MeterAgent.ORIGINAL),
        unit.classPath().bytes(className).orElseThrow());
    Files.write(folder.resolve(slot + MeterAgent.PROBED), probed);
    index.add(className.replace('.', '/') + "\t" + rows.count());
    return OptionalInt.of(slot);
  }

  /** Completes the folder, and returns the option that starts the agent in a JVM. */
  public String finish() throws IOException {
    Files.write(folder.resolve(MeterAgent.INDEX), index);
    Manifest manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    main.putValue("Premain-Class", MeterAgent.class.getName());
    main.putValue("Boot-Class-Path", JAR); // so that every class loader finds the recorder
    try (JarOutputStream jar =
        new JarOutputStream(Files.newOutputStream(folder.resolve(JAR)), manifest)) {
      for (Map.Entry<String, byte[]> each : agentClasses().entrySet()) {
        jar.putNextEntry(new ZipEntry(each.getKey() + ".class"));
        jar.write(each.getValue());
      }
    }
    return "-javaagent:" + folder.resolve(JAR) + "=" + folder;
  }

  /** The agent and what it uses of ASM, which is renamed so that it hides no ASM of the project. */
  static Map<String, byte[]> agentClasses() throws IOException {
    List<String> needed = new ArrayList<>(List.of(Type.getInternalName(MeterAgent.class)));
    Remapper renaming =
        new Remapper(Opcodes.ASM9) {
          @Override
          public String map(String name) {
            if ((name.startsWith(OWN) || name.startsWith(ASM)) && !needed.contains(name)) {
              needed.add(name);
            }
            return name.replace(ASM, OWN + "asm/");
          }
        };
    Map<String, byte[]> classes = new TreeMap<>();
    for (int i = 0; i < needed.size(); i++) {
      try (InputStream in = MeterAgent.class.getResourceAsStream("/" + needed.get(i) + ".class")) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(Objects.requireNonNull(in)).accept(new ClassRemapper(writer, renaming), 0);
        byte[] bytes = writer.toByteArray();
        bytes[MAJOR_VERSION_OFFSET] = (byte) Math.min(bytes[MAJOR_VERSION_OFFSET], Opcodes.V1_8);
        classes.put(renaming.map(needed.get(i)), bytes);
      }
    }
    return classes;
  }

  /** What the JVMs have recorded. */
  public TestResults results() throws IOException {
    List<JvmRecord> records = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(folder.resolve(MeterAgent.RECORDS))) {
      for (Path each : files) {
        records.add(new JvmRecord(each));
      }
    }
    return new TestResults(records);
  }
}
