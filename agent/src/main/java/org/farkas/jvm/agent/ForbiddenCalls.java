package org.farkas.jvm.agent;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The JDK methods that end the JVM or change its settings, and so disturb the user's other tests.
 * The sandbox cannot see these. It judges all effects outside the JVM: see {@link Effects}.
 */
@NullMarked
public final class ForbiddenCalls {
  private static final String FILE_NAME = "\\.<init>\\(Ljava/(lang/String|io/File);.*";

  /** Patterns for {@code owner.name(descriptor)}, by the reason. */
  private static final Map<String, Pattern> CALLS =
      Map.of(
          StopReasons.EXIT,
          any("java/lang/(System|Runtime)\\.(exit|halt)\\(.*"),
          StopReasons.SETTINGS,
          any(
              "java/lang/System\\.(set|clearProperty).*",
              "java/util/(Locale|TimeZone)\\.setDefault.*",
              "java/lang/Thread\\.setDefaultUncaughtExceptionHandler.*"));

  /** The calls whose operands the {@link FileGuard} sees. */
  private static final Pattern READS =
      any(
          "java/io/File\\.(exists|is[DF]|can|length|lastModified|list|get\\w+Space).*",
          "java/io/(FileInputStream|FileReader)" + FILE_NAME,
          "java/util/(zip/ZipFile|jar/JarFile)" + FILE_NAME,
          "java/util/Scanner\\.<init>\\(Ljava/(io/File|nio/file/Path);.*",
          "java/nio/file/(Files|spi/FileSystemProvider)\\..*");

  /**
   * Where the sandbox reports nothing, it also sees all that these classes do beyond naming a file.
   */
  private static final Pattern UNOBSERVED =
      any(
          "java/io/File\\.(?!<init>|get|to).*",
          "java/(io/(File\\w+|RandomAccessFile|Print\\w+)|util/Formatter)" + FILE_NAME,
          "java/nio/channels/\\w*FileChannel\\.open.*");

  private ForbiddenCalls() {}

  static boolean usesFiles(String owner, String name, String descriptor) {
    if (!Effects.areObserved() && UNOBSERVED.matcher(owner + "." + name + descriptor).matches()) {
      return true;
    }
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
