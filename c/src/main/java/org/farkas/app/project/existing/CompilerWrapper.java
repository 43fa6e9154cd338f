package org.farkas.app.project.existing;

import java.io.File;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.farkas.base.DebugLog;
import org.jspecify.annotations.NullMarked;

/**
 * Puts a small program first on the PATH under the names of this machine's compilers. It asks this
 * server what to run in place of each call.
 */
@NullMarked
final class CompilerWrapper implements AutoCloseable {
  private static final Pattern COMPILER =
      Pattern.compile(
          "(x86_64-[\\w-]*linux-gnu-)?(cc|c\\+\\+|gcc|g\\+\\+|clang(\\+\\+)?)(-[\\d.]+)?");

  private final String path = System.getenv().getOrDefault("PATH", "/bin:/usr/bin");
  private final Map<String, Path> compilers = new HashMap<>();
  private final Map<String, String> environment = new HashMap<>();
  private final Function<CompilerCall, List<String>> rewrite;
  private final ServerSocketChannel server;
  private final Path socket;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /**
   * Starts to serve.
   *
   * @param rewrite gives the command to run, or an empty one; it is called by several threads
   */
  CompilerWrapper(SupportCode support, Path folder, Function<CompilerCall, List<String>> rewrite)
      throws IOException {
    this.rewrite = rewrite;
    // Java chooses a short name; one in the scratch folder could be too long for a socket.
    this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null);
    this.socket = ((UnixDomainSocketAddress) server.getLocalAddress()).getPath();
    try {
      Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rwx------"));
      install(support.wrapper(socket), Files.createDirectories(folder));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    threads.execute(this::accept);
  }

  private void install(Path program, Path folder) throws IOException {
    for (String each : path.split(":", -1)) {
      for (String name : Objects.requireNonNullElse(new File(each).list(), new String[0])) {
        Path file = Path.of(each, name).toAbsolutePath();
        if (COMPILER.matcher(name).matches() && Files.isExecutable(file)) {
          compilers.putIfAbsent(name, file);
        }
      }
    }
    for (String variable : List.of("CC", "CXX")) {
      String value = System.getenv().getOrDefault(variable, "");
      if (value.startsWith("/") && Files.isExecutable(Path.of(value))) {
        String name = value.substring(value.lastIndexOf('/') + 1);
        compilers.put(name, Path.of(value));
        environment.put(variable, folder.resolve(name).toString());
      }
    }
    for (String name : compilers.keySet()) {
      Files.createLink(folder.resolve(name), program);
    }
    environment.put("PATH", folder + ":" + path);
    environment.put("CCACHE_DISABLE", "1");
  }

  /** What the build needs in its environment to use the wrapper. */
  Map<String, String> environment() {
    return environment;
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel client = server.accept();
        threads.execute(() -> answer(client));
      }
    } catch (IOException | RejectedExecutionException _) {
      // the server was closed
    }
  }

  private void answer(SocketChannel client) {
    try (client) {
      String request =
          new String(Channels.newInputStream(client).readAllBytes(), StandardCharsets.UTF_8);
      List<String> texts = List.of(request.split("\0", -1));
      String name = texts.get(1).substring(texts.get(1).lastIndexOf('/') + 1);
      List<String> command =
          rewrite.apply(
              CompilerCall.of(
                  Objects.requireNonNull(compilers.get(name)),
                  Path.of(texts.getFirst()),
                  texts.subList(2, texts.size() - 1)));
      String words = String.join("\0", command.isEmpty() ? List.of("/bin/true") : command);
      Channels.newOutputStream(client)
          .write((path + "\0" + words + "\0").getBytes(StandardCharsets.UTF_8));
    } catch (IOException | RuntimeException e) {
      DebugLog.failure("cannot answer the compiler wrapper", e); // it tells the build
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
    threads.close();
    Files.deleteIfExists(socket);
  }
}
