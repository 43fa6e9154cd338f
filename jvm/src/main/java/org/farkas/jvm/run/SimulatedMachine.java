package org.farkas.jvm.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.jvm.agent.OtherMachine;
import org.jspecify.annotations.NullMarked;

/**
 * Another computer, for the runs that choose a test's assertions. A value that differs on one of
 * them is not asserted, whichever call has read it.
 */
@NullMarked
enum SimulatedMachine {
  SMALL(1, 1, 320, "kim"),
  LARGE(2, 192, 3_072, "continuous-integration");

  /** The variables that most machines set, even if this one does not. */
  private static final List<String> USUAL_VARIABLES =
      List.of("CI", "HOME", "HOSTNAME", "JAVA_HOME", "LOGNAME", "PATH", "PWD", "SHELL", "USER");

  private final int number;
  private final int processors;
  private final int heapMegabytes;
  private final String user;

  SimulatedMachine(int number, int processors, int heapMegabytes, String user) {
    this.number = number;
    this.processors = processors;
    this.heapMegabytes = heapMegabytes;
    this.user = user;
  }

  /** They replace the usual options of a JVM. */
  List<String> options() {
    return List.of(
        "-XX:ActiveProcessorCount=" + processors,
        "-XX:CICompilerCount=1",
        "-Xms" + 16 * number + "m",
        "-Xmx" + heapMegabytes + "m",
        "-Duser.name=" + user,
        "-Dos.version=" + number + ".0",
        "-D" + OtherMachine.PROPERTY + "=" + number);
  }

  /** Other JVMs have none of the user's variables. This one has their names, with other values. */
  Map<String, String> variables() {
    Map<String, String> variables = new HashMap<>();
    Stream.concat(
            USUAL_VARIABLES.stream(),
            System.getenv().keySet().stream().filter(it -> !TestSettings.isOfJvm(it)))
        .forEach(it -> variables.put(it, Integer.toString(processors)));
    variables.put("LANGUAGE", "de");
    return variables;
  }
}
