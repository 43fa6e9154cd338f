package org.farkas.app.campaign;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What a task's child process is told. Paths are absolute and those of the driver.
 *
 * @param name of the source file
 * @param kind the simple name of the record in {@code work}
 * @param arguments the options of {@code generate}, without those that name files
 * @param configuration the {@code farkas.yaml}; empty if there is none
 * @param folder the part of {@code out} that the task owns; empty if it writes nothing
 * @param files by path, the contents of the files that the mirror lacks
 * @param headers by path, the hash of each file that the executor must have
 * @param compilers by command, its version; empty where the driver has none
 */
@NullMarked
public record TaskOrder(
    String name,
    String kind,
    String work,
    List<String> arguments,
    String configuration,
    String out,
    String folder,
    long weight,
    long totalWeight,
    Map<String, byte[]> files,
    Map<String, String> headers,
    Map<String, String> compilers) {}
