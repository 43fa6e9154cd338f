package org.farkas.app.project.existing;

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
import java.util.List;
import java.util.Map;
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

  private final CompilerNames names;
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
      names = new CompilerNames(support.wrapper(socket), folder, COMPILER.asMatchPredicate());
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    threads.execute(this::accept);
  }

  /** What the build needs in its environment to use the wrapper. */
  Map<String, String> environment() {
    return names.environment;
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
      List<String> command =
          rewrite.apply(names.call(Channels.newInputStream(client).readAllBytes()).orElseThrow());
      String words = String.join("\0", command.isEmpty() ? List.of("/bin/true") : command);
      Channels.newOutputStream(client)
          .write((CompilerNames.PATH + "\0" + words + "\0").getBytes(StandardCharsets.UTF_8));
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
