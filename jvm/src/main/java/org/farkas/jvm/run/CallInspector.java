package org.farkas.jvm.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.jvm.agent.container.Attempt;
import org.farkas.jvm.agent.container.Attempt.Kind;
import org.farkas.jvm.agent.container.Container;
import org.farkas.jvm.agent.container.JvmFolders;
import org.farkas.jvm.agent.container.ObservedCall;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the system calls that any test may make from those that reach beyond its folder. It goes by
 * the paths alone, so an attempt counts whether or not its file exists here.
 */
@NullMarked
final class CallInspector {
  private static final int AT_FDCWD = -100;

  /** The JVM and the C library look here at any time, also while they hold their locks. */
  private static final List<String> OF_KERNEL = List.of("/proc", "/sys");

  private final JvmFolders folders;
  private final ProcessMemory memory;
  private final Set<String> readable = new HashSet<>();

  /** The folders above the readable and the writable ones. */
  private final Set<String> ancestors = new HashSet<>();

  CallInspector(JvmFolders folders, List<Path> readablePaths, ProcessMemory memory) {
    this.folders = folders;
    this.memory = memory;
    readable.addAll(OF_KERNEL);
    readable.addAll(Container.SYSTEM);
    for (Path each : readablePaths) {
      readable.add(normalised(each.toAbsolutePath().toString()));
      readable.add(ProjectFiles.real(each).toString());
    }
    Stream.concat(readable.stream(), Stream.of(folders.temporary() + "/junit"))
        .flatMap(it -> selfAndAncestors(it).stream())
        .forEach(ancestors::add);
  }

  /** Empty if the call may go on. */
  Optional<Attempt> attemptOf(Notification call) {
    ObservedCall observed = ObservedCall.all().get(call.number());
    if (observed == null) {
      return Optional.of(new Attempt(call.thread(), ObservedCall.kindOfRefused(call.number()), ""));
    }
    Kind kind = observed.kind(call.arguments());
    List<String> paths = new ArrayList<>();
    try {
      for (int position : observed.paths()) {
        paths.add(path(call, position, observed.hasFolders()));
      }
    } catch (IOException | InvalidPathException _) {
      // The JDK passes a null pointer to ask whether the kernel has a call.
      return Optional.of(new Attempt(call.thread(), kind, "")).filter(_ -> !kind.onlyReads());
    }
    // Landlock refuses to move a file to another folder, which the user's machine does not.
    if (paths.stream().map(it -> new File(it).getParent()).distinct().count() > 1) {
      return Optional.of(new Attempt(call.thread(), kind, ""));
    }
    return paths.stream()
        .filter(it -> !isFree(it, kind))
        .min((one, other) -> Boolean.compare(folders.isUnique(one), folders.isUnique(other)))
        .map(it -> new Attempt(call.thread(), kind, it));
  }

  private boolean isFree(String path, Kind kind) {
    return folders.isOfTest(path)
        || (kind == Kind.RESOLVE && ancestors.contains(path))
        || (kind.onlyReads() && selfAndAncestors(path).stream().anyMatch(readable::contains));
  }

  private String path(Notification call, int position, boolean hasFolder) throws IOException {
    String name = memory.string(call.arguments()[position]);
    if (name.startsWith("/")) {
      return normalised(name);
    }
    int folder = hasFolder ? (int) call.arguments()[position - 1] : AT_FDCWD;
    Object base =
        folder == AT_FDCWD
            ? folders.working()
            : Files.readSymbolicLink(Path.of("/proc/" + call.thread() + "/fd/" + folder));
    return normalised(base + "/" + name);
  }

  /** It works on strings, because a {@link Path} cannot hold every name in every locale. */
  private static String normalised(String path) {
    Deque<String> names = new ArrayDeque<>();
    for (String each : path.split("/", -1)) {
      if (each.equals("..")) {
        names.pollLast();
      } else if (!each.isEmpty() && !each.equals(".")) {
        names.add(each);
      }
    }
    return "/" + String.join("/", names);
  }

  private static List<String> selfAndAncestors(String path) {
    List<String> all = new ArrayList<>();
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      all.add(path.substring(0, end));
    }
    return all;
  }
}
