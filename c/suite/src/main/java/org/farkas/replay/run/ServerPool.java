package org.farkas.replay.run;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.farkas.replay.build.NativeProgram;
import org.jspecify.annotations.NullMarked;

/**
 * The fork servers of one file. A server that is given back waits for the next search, because its
 * start takes as long as dozens of runs. Safe for several threads.
 */
@NullMarked
public final class ServerPool implements AutoCloseable {
  /** For all files together, since hundreds may be open. */
  private static final int MAX_IDLE = 4 * Runtime.getRuntime().availableProcessors();

  private record Idle(ServerPool pool, Path executable, ReplayServer server) {}

  /** The oldest comes first. */
  private static final Deque<Idle> IDLE = new ArrayDeque<>();

  private final ReplayOptions options;
  private final Path scratch;
  private volatile boolean closed;

  /** Creates a pool whose servers work below an existing folder. */
  public ServerPool(ReplayOptions options, Path scratch) {
    this.options = options;
    this.scratch = scratch;
  }

  ReplayOptions options() {
    return options;
  }

  ReplayServer take(NativeProgram program) {
    synchronized (IDLE) {
      for (Idle each : IDLE.reversed()) {
        if (each.pool().equals(this)
            && each.executable().equals(program.executable())
            && each.server().isAlive()) {
          IDLE.remove(each);
          return each.server();
        }
      }
    }
    return ReplayServer.start(program, ProgramAddresses.of(program), options, scratch);
  }

  void giveBack(NativeProgram program, ReplayServer server) {
    ReplayServer surplus = server;
    synchronized (IDLE) {
      if (!closed && server.isAlive()) {
        IDLE.add(new Idle(this, program.executable(), server));
        if (IDLE.size() <= MAX_IDLE) {
          return;
        }
        surplus = IDLE.remove().server();
      }
    }
    surplus.close();
  }

  /** Ends the servers that wait. Others end when they are given back. */
  @Override
  public void close() {
    List<Idle> own;
    synchronized (IDLE) {
      closed = true;
      own = IDLE.stream().filter(each -> each.pool().equals(this)).toList();
      IDLE.removeAll(own);
    }
    own.forEach(each -> each.server().close());
  }
}
