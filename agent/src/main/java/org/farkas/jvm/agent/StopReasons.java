package org.farkas.jvm.agent;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What a stopped run did. Each completes the sentence "The code ...". */
@NullMarked
public final class StopReasons {
  public static final String INITIALISER = "needs a class that cannot be initialised";
  public static final String ENDLESS = "runs too long";
  public static final String MEMORY = "allocates a huge array";
  public static final String HEAP = "fills the heap";
  public static final String STACK = "catches an overflow of the stack";
  public static final String WAITS = "sleeps or waits";
  public static final String THREAD = "leaves a thread running";
  public static final String EXIT = "ends the JVM";
  public static final String FILE = "writes a file";
  public static final String FILE_SYSTEM = "reads the file system";
  public static final String NETWORK = "uses the network";
  public static final String INPUT = "reads standard input";
  public static final String PROCESS = "starts a process";
  public static final String SETTINGS = "changes a setting of the JVM";

  public static final String SYSTEM_CALL = "makes a system call that the sandbox refuses";

  /** What the sandbox keeps from happening here, and nothing does in the user's build. */
  public static final Set<String> OUTSIDE =
      Set.of(FILE, FILE_SYSTEM, NETWORK, PROCESS, SYSTEM_CALL);

  /** The name of its class and its effect follow. */
  public static final String AVOIDED = "needs the static initialiser of ";

  /** The name of the setter follows. */
  public static final String SLOW_SETTER = "runs too long in ";

  private StopReasons() {}
}
