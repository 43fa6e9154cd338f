package org.farkas.jvm.agent.container;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.jvm.agent.container.Attempt.Kind;
import org.jspecify.annotations.NullMarked;

/**
 * The system calls that name files, and that may go on if the supervisor agrees. Every other call
 * that reaches the supervisor is refused.
 */
@NullMarked
public enum ObservedCall {
  OPEN(2, Kind.LOOK_UP, false, 0),
  OPENAT(257, Kind.LOOK_UP, true, 1),
  STAT(4, Kind.LOOK_UP, false, 0),
  LSTAT(6, Kind.INSPECT, false, 0),
  NEWFSTATAT(262, Kind.LOOK_UP, true, 1),
  STATX(332, Kind.LOOK_UP, true, 1),
  STATFS(137, Kind.LOOK_UP, false, 0),
  ACCESS(21, Kind.LOOK_UP, false, 0),
  FACCESSAT(269, Kind.LOOK_UP, true, 1),
  FACCESSAT2(439, Kind.LOOK_UP, true, 1),
  READLINK(89, Kind.RESOLVE, false, 0),
  READLINKAT(267, Kind.RESOLVE, true, 1),
  MKDIR(83, Kind.CHANGE, false, 0),
  MKDIRAT(258, Kind.CHANGE, true, 1),
  UNLINK(87, Kind.CHANGE, false, 0),
  UNLINKAT(263, Kind.CHANGE, true, 1),
  RMDIR(84, Kind.CHANGE, false, 0),
  RENAME(82, Kind.CHANGE, false, 0, 1),
  RENAMEAT(264, Kind.CHANGE, true, 1, 3);

  /** O_WRONLY, O_RDWR, O_CREAT and O_TRUNC. */
  private static final long WRITE_FLAGS = 0x1 | 0x2 | 0x40 | 0x200;

  private static final long AT_SYMLINK_NOFOLLOW = 0x100;

  /** socket. */
  private static final Set<Integer> OF_NETWORK = Set.of(41);

  /** clone, fork, vfork, execve and execveat. */
  private static final Set<Integer> OF_PROCESSES = Set.of(56, 57, 58, 59, 322);

  /** truncate, creat, and the calls that make links or change modes, owners and times. */
  private static final Set<Integer> OF_FILES =
      Set.of(76, 85, 86, 88, 90, 91, 92, 93, 94, 132, 235, 260, 261, 265, 266, 268, 280, 316, 452);

  private static final Map<Integer, ObservedCall> BY_NUMBER = new HashMap<>();

  static {
    for (ObservedCall each : values()) {
      BY_NUMBER.put(each.number, each);
    }
  }

  final int number;
  private final Kind kind;
  private final boolean hasFolders;
  private final int firstPath;
  private final int lastPath;

  ObservedCall(int number, Kind kind, boolean hasFolders, int path) {
    this(number, kind, hasFolders, path, path);
  }

  ObservedCall(int number, Kind kind, boolean hasFolders, int firstPath, int lastPath) {
    this.number = number;
    this.kind = kind;
    this.hasFolders = hasFolders;
    this.firstPath = firstPath;
    this.lastPath = lastPath;
  }

  /** By number. */
  public static Map<Integer, ObservedCall> all() {
    return BY_NUMBER;
  }

  /** What any other call would do. The kind only chooses the words that the user reads. */
  public static Kind kindOfRefused(int number) {
    if (OF_NETWORK.contains(number)) {
      return Kind.NETWORK;
    }
    if (OF_PROCESSES.contains(number)) {
      return Kind.PROCESS;
    }
    return OF_FILES.contains(number) ? Kind.CHANGE : Kind.OTHER;
  }

  /** The positions of the arguments that are paths. */
  public List<Integer> paths() {
    return firstPath == lastPath ? List.of(firstPath) : List.of(firstPath, lastPath);
  }

  /** Whether each path follows the descriptor of the folder to which it is relative. */
  public boolean hasFolders() {
    return hasFolders;
  }

  public Kind kind(long[] arguments) {
    return switch (this) {
      case OPEN, OPENAT -> (arguments[firstPath + 1] & WRITE_FLAGS) == 0 ? kind : Kind.CHANGE;
      case NEWFSTATAT -> (arguments[3] & AT_SYMLINK_NOFOLLOW) == 0 ? kind : Kind.INSPECT;
      case STATX -> (arguments[2] & AT_SYMLINK_NOFOLLOW) == 0 ? kind : Kind.INSPECT;
      default -> kind;
    };
  }
}
