package org.farkas.jvm.agent.container;

import java.io.File;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The main class of a JVM that enters the {@link Container} and then becomes another JVM. An older
 * JDK cannot make the system calls that confine it.
 */
@NullMarked
public final class ContainedCommand {
  private ContainedCommand() {}

  /**
   * The arguments are the name of the supervisor's socket, the readable paths as a class path,
   * whether to go on without a protection, and the command.
   */
  public static void main(String[] arguments) {
    Container.execute(
        List.of(arguments).subList(3, arguments.length),
        List.of(arguments[1].split(File.pathSeparator)),
        arguments[0],
        Boolean.parseBoolean(arguments[2]));
    Runtime.getRuntime().halt(1);
  }
}
