package org.farkas.spark;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/**
 * The folder through which Farkas and the driver talk.
 *
 * <p>Farkas writes {@code sources.zip}, {@code tool.zip} unless the master is local, and last
 * {@code job.properties}:
 *
 * <ul>
 *   <li>{@code conf.KEY}: Spark's configuration;
 *   <li>{@code command.N}: the words that start a task, with {@code {tool}} for the unpacked tool;
 *   <li>{@code folder}: a task's working folder within the sources.
 * </ul>
 *
 * <p>Then it sends tasks in rounds. Tasks are numbered in starting order, across all rounds, and
 * the archive of each is {@code task-N.zip}. The file {@code round-N.properties} starts the round
 * whose first task is N. It lists their names as {@code name.0}, {@code name.1} and so on.
 *
 * <p>The driver answers with files in {@code events}: {@code auth-off} if it runs without
 * authentication; {@code ready}; {@code N.begun} for the first task of a {@link Pack}; {@code
 * N.zip} with a result, or {@code N.crashed} with a reason; and {@code error} if it cannot go on.
 */
@NullMarked
final class Job {
  static final String FILE = "job.properties";
  static final String SOURCES = "sources.zip";
  static final String TOOL = "tool.zip";

  private static final String CONF = "conf.";

  private final Path folder;
  private final Properties properties;
  private int received;
  private final EncryptedSources sources = new EncryptedSources();

  Job(Path folder) throws IOException {
    this.folder = folder;
    this.properties = read(folder.resolve(FILE));
  }

  private static Properties read(Path file) throws IOException {
    Properties properties = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      properties.load(in);
    }
    return properties;
  }

  Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    for (String key : properties.stringPropertyNames()) {
      if (key.startsWith(CONF)) {
        settings.put(key.substring(CONF.length()), properties.getProperty(key));
      }
    }
    return settings;
  }

  /** Encrypts the sources for the executors; call it once. */
  Path encryptedSources() throws IOException {
    return sources.encrypt(folder.resolve(SOURCES));
  }

  Optional<Path> tool() {
    return Optional.of(folder.resolve(TOOL)).filter(Files::exists);
  }

  /** A task of Farkas: the work on one file. */
  record Task(int number, String name) {}

  /** The tasks of the next round; none until Farkas has sent it. */
  List<Task> nextRound() throws IOException {
    Path file = folder.resolve("round-" + received + ".properties");
    List<Task> tasks = new ArrayList<>();
    if (Files.exists(file)) {
      list(read(file), "name").forEach(name -> tasks.add(new Task(received++, name)));
    }
    return tasks;
  }

  Pack pack(List<Task> tasks) throws IOException {
    List<byte[]> archives = new ArrayList<>();
    for (Task task : tasks) {
      archives.add(Files.readAllBytes(folder.resolve("task-" + task.number() + ".zip")));
    }
    return new Pack(
        list(properties, "command"), sources, properties.getProperty("folder", ""), archives);
  }

  private static List<String> list(Properties properties, String key) {
    List<String> values = new ArrayList<>();
    while (properties.containsKey(key + "." + values.size())) {
      values.add(properties.getProperty(key + "." + values.size(), ""));
    }
    return values;
  }

  void tell(String event, String text) throws IOException {
    tell(event, text.getBytes(StandardCharsets.UTF_8));
  }

  /** An event appears whole or not at all. */
  synchronized void tell(String event, byte[] content) throws IOException {
    Path part = Files.write(folder.resolve("event.part"), content);
    Files.move(part, folder.resolve("events").resolve(event), StandardCopyOption.ATOMIC_MOVE);
  }
}
