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
   * The arguments are whether to go on without a protection, the readable paths as a class path,
   * and the command.
   */
  public static void main(String[] arguments) {
    Container.execute(
        List.of(arguments).subList(2, arguments.length),
        List.of(arguments[1].split(File.pathSeparator)),
        System.getProperty("user.dir"),
        Boolean.parseBoolean(arguments[0]));
    Runtime.getRuntime().halt(1);
  }
}
