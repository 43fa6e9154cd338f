package org.farkas.jvm.agent;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The JDK methods whose effects outlast a test. A test that calls one is never delivered, because
 * the user runs the suite without a container.
 */
@NullMarked
public final class ForbiddenCalls {
  private static final String FILE_NAME = "\\.<init>\\(Ljava/(lang/String|io/File);.*";

  /** Patterns for {@code owner.name(descriptor)}, by the reason. */
  private static final Map<String, Pattern> CALLS =
      Map.of(
          StopReasons.EXIT,
          any("java/lang/(System|Runtime)\\.(exit|halt)\\(.*"),
          StopReasons.PROCESS,
          any(
              "java/lang/Runtime\\.exec\\(.*", "java/lang/ProcessBuilder\\.start.*",
              "java/lang/ProcessHandle\\.destroy.*", "java/awt/Desktop\\..*"),
          StopReasons.FILE,
          any(
              "java/io/(FileOutputStream|FileWriter|RandomAccessFile|PrintWriter|PrintStream)"
                  + FILE_NAME,
              "java/util/Formatter" + FILE_NAME,
              "java/io/File\\.(delete|mkdir|renameTo|create|set).*",
              "java/nio/file/Files\\.(write|create|delete|move|copy|set|new(BufferedWriter|OutputStream|ByteChannel)).*",
              "java/nio/file/FileSystems\\.newFileSystem.*",
              "java/nio/file/spi/FileSystemProvider\\.(new|create|delete|move|copy|set).*",
              "java/nio/channels/(Asynchronous)?FileChannel\\.open.*",
              "java/util/logging/FileHandler\\.<init>.*",
              "java/util/prefs/.*",
              "javax/imageio/ImageIO\\.write\\(.*Ljava/io/File;.*",
              "javax/imageio/stream/FileImageOutputStream\\.<init>.*",
              "javax/xml/transform/stream/StreamResult" + FILE_NAME),
          StopReasons.NETWORK,
          any(
              "java/net/\\w*Socket\\.(<init>\\([^)]|connect|bind).*",
              "java/net/(Datagram|Multicast)Socket\\.<init>.*",
              "java/net/InetAddress\\.get(ByName|AllByName|LocalHost|HostName|CanonicalHostName).*",
              "java/net/InetSocketAddress\\.<init>\\(Ljava/lang/String;.*",
              "java/net/NetworkInterface\\..*",
              "java/net/http/HttpClient\\.(send|new).*",
              "(java/net/Http|javax/net/ssl/Https)URLConnection\\.(connect|get(Input|Output|Response)).*",
              "javax/net/.*SocketFactory\\.create.*",
              "java/nio/channels/\\w*(Socket|Datagram)Channel\\.open.*",
              "java/sql/DriverManager\\.getConnection.*",
              "javax/management/remote/(JMXConnector(Server)?Factory|rmi/\\w+)\\..*",
              "javax/naming/(\\w+/)?Initial\\w*Context\\.(doL|l)ookup.*",
              "java/rmi/.*\\.(lookup|bind|createRegistry).*"),
          StopReasons.SETTINGS,
          any(
              "java/lang/System\\.(set|clearProperty).*",
              "java/util/(Locale|TimeZone)\\.setDefault.*",
              "java/lang/Thread\\.setDefaultUncaughtExceptionHandler.*"));

  /**
   * Calls that read the file or folder in their first operand. Outside the container they would
   * find the user's files, and the code might go on to delete them.
   */
  private static final Pattern READS =
      any(
          "java/io/File\\.(exists|is[DF]|can|length|lastModified|list|get\\w+Space).*",
          "java/io/(FileInputStream|FileReader)" + FILE_NAME,
          "java/util/(zip/ZipFile|jar/JarFile)" + FILE_NAME,
          "java/util/Scanner\\.<init>\\(Ljava/(io/File|nio/file/Path);.*",
          "java/nio/file/(Files|spi/FileSystemProvider)\\..*");

  private ForbiddenCalls() {}

  static boolean readsFiles(String owner, String name, String descriptor) {
    return (owner.contains("File") || owner.equals("java/util/Scanner"))
        && READS.matcher(owner + "." + name + descriptor).matches();
  }

  private static Pattern any(String... patterns) {
    return Pattern.compile(String.join("|", patterns));
  }

  private static final Map<String, Optional<String>> REASONS = new ConcurrentHashMap<>();

  /** Why a test must not make this call, if it must not. */
  public static Optional<String> reason(String owner, String name, String descriptor) {
    if (!owner.startsWith("java")) {
      return Optional.empty();
    }
    return REASONS.computeIfAbsent(
        owner + "." + name + descriptor,
        call ->
            CALLS.entrySet().stream()
                .filter(each -> each.getValue().matcher(call).matches())
                .map(Map.Entry::getKey)
                .findFirst());
  }
}
