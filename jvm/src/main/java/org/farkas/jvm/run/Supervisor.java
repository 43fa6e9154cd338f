package org.farkas.jvm.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.farkas.base.DebugLog;
import org.farkas.jvm.agent.container.Attempt;
import org.farkas.jvm.agent.container.Attempt.Kind;
import org.farkas.jvm.agent.container.JvmFolders;
import org.farkas.jvm.agent.container.Kernel;
import org.farkas.jvm.agent.container.ObservedCall;
import org.farkas.jvm.agent.container.SupervisorLink;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sees each system call of a child JVM that names a file or is refused, before the kernel makes it.
 * It runs in Farkas's process, because the JVM also opens files while its Java threads must stand
 * still.
 *
 * <p>Only the child knows who has made an {@link Attempt}, so a thread of the child is asked for
 * the verdict. The project's JDK has no such thread. It may do what a child was allowed to do.
 */
@NullMarked
final class Supervisor {
  private static final int EPERM = 1, EACCES = 13;

  /**
   * After this time without a verdict, the child is taken to wait for the thread that it judges.
   */
  private static final int PATIENCE_MILLIS = 3_000;

  /** What the children have permitted to initialisers and loggers: see {@link #key}. */
  private static final Set<String> PERMITTED = ConcurrentHashMap.newKeySet();

  private final String name = "farkas-" + UUID.randomUUID();
  private final JvmFolders folders;
  private final List<Path> readable;
  private final boolean asksChild;

  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private final AtomicReference<@Nullable Attempt> refused = new AtomicReference<>();

  /** The child's request for an attempt, while there is none. */
  private @Nullable Notification idleJudge;

  /** Whether the child has got the first of the waiting attempts. */
  private boolean asked;

  private boolean sees;

  private record Waiting(Notification call, Attempt attempt) {}

  Supervisor(JvmFolders folders, List<Path> readable, boolean asksChild) {
    this.folders = folders;
    this.readable = readable;
    this.asksChild = asksChild;
  }

  /** The arguments with which the child finds this supervisor and its readable paths. */
  List<String> arguments(List<Path> unknownToChild) {
    return List.of(name, Launcher.joined(unknownToChild.stream()));
  }

  /** Starts the child, and serves it until it ends. */
  Process start(ProcessBuilder command) throws IOException {
    SupervisorLink link = new SupervisorLink(name);
    boolean bound = link.bind();
    Process process;
    try {
      process = WarmTools.start(command);
    } catch (IOException e) {
      Kernel.close(link.socket());
      throw e;
    }
    ProcessMemory memory = new ProcessMemory(process.pid());
    sees = bound && memory.isAccessible();
    Thread.ofPlatform().daemon().name("jvm-supervisor").start(() -> serve(process, link, memory));
    return process;
  }

  /** False if the system does not let it read the paths of the child's calls. */
  boolean sees() {
    return sees;
  }

  /** On the project's JDK, the first attempt that has been refused since the last call. */
  Optional<Attempt> takeRefused() {
    return Optional.ofNullable(refused.getAndSet(null));
  }

  private void serve(Process process, SupervisorLink link, ProcessMemory memory) {
    int descriptor = -1;
    try (memory) {
      CallInspector inspector = new CallInspector(folders, readable, memory);
      Notification.Listener socket = new Notification.Listener(link.socket());
      while (descriptor < 0 && process.isAlive()) {
        descriptor = socket.poll(PATIENCE_MILLIS) ? link.receive() : -1;
      }
      memory.close(); // it was opened before the process became a JVM
      Notification.Listener listener = new Notification.Listener(descriptor);
      while (!listener.hasEnded() && process.isAlive()) {
        if (listener.poll(PATIENCE_MILLIS)) {
          listener.receive().ifPresent(it -> handle(it, inspector, listener));
          askChild(listener, memory);
        } else {
          // They stay in the queue, so that the child still learns of them.
          waiting.forEach(it -> conclude(it, false, listener));
        }
      }
    } catch (IOException | RuntimeException e) {
      DebugLog.failure("cannot supervise JVM " + process.pid(), e);
      process.destroyForcibly();
    } finally {
      Kernel.close(link.socket());
      Kernel.close(descriptor);
    }
  }

  private void handle(Notification call, CallInspector inspector, Notification.Listener listener) {
    if (call.number() == SupervisorLink.FLOCK && (int) call.arguments()[0] == SupervisorLink.ASKS) {
      idleJudge = call;
      if (asked) {
        asked = false;
        conclude(waiting.remove(), call.arguments()[2] == 1, listener);
      }
      return;
    }
    Optional<Attempt> attempt = inspector.attemptOf(call);
    if (attempt.isEmpty() || (!sees && ObservedCall.all().containsKey(call.number()))) {
      listener.pass(call);
    } else if (asksChild && sees) {
      waiting.add(new Waiting(call, attempt.get()));
    } else {
      boolean permitted = isPermittedWithoutAsking(attempt.get());
      if (!permitted) {
        refused.compareAndSet(null, attempt.get());
      }
      reply(call, attempt.get(), permitted, listener);
    }
  }

  private void askChild(Notification.Listener listener, ProcessMemory memory) throws IOException {
    if (idleJudge != null && !asked && !waiting.isEmpty()) {
      byte[] bytes = waiting.element().attempt().encoded();
      memory.write(idleJudge.arguments()[1], bytes);
      listener.answer(idleJudge, bytes.length);
      idleJudge = null;
      asked = true;
    }
  }

  private void conclude(Waiting judged, boolean permitted, Notification.Listener listener) {
    Attempt attempt = judged.attempt();
    if (permitted && !attempt.kind().onlyReads()) {
      PERMITTED.add(key(attempt));
    }
    reply(judged.call(), attempt, permitted, listener);
  }

  /** Each JDK makes its own look-ups, tests for sockets, and has its own cache of fonts. */
  private boolean isPermittedWithoutAsking(Attempt attempt) {
    return (attempt.kind() != Kind.CHANGE && attempt.kind() != Kind.PROCESS)
        || folders.isUnique(attempt.path())
        || JvmFolders.isIn(folders.home() + "/.java", attempt.path())
        || PERMITTED.contains(key(attempt));
  }

  /** The same for the attempts of two JVMs on one file, even if its name has a date. */
  private String key(Attempt attempt) {
    return attempt.kind()
        + attempt
            .path()
            .replace(folders.working(), ".")
            .replace(folders.home(), "~")
            .replace(folders.temporary(), "tmp")
            .replaceAll("\\d", "");
  }

  /** Not even an initialiser may change a file outside the folders of its JVM. */
  private void reply(
      Notification call, Attempt attempt, boolean permitted, Notification.Listener listener) {
    if (!ObservedCall.all().containsKey(call.number())) {
      listener.refuse(call, EPERM);
    } else if (attempt.kind().onlyReads() || (permitted && folders.contains(attempt.path()))) {
      listener.pass(call);
    } else {
      listener.refuse(call, EACCES);
    }
  }
}
