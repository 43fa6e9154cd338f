package org.farkas.job.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * All that another machine needs to run a module.
 *
 * @param work what to do there, in the terms of the module's language
 * @param folder of the output; it travels with the task and comes back changed
 * @param size grows with the expected time
 * @param sent absolute paths of the files and folders that travel to the other machine
 * @param required absolute paths of the files that the other machine must have too
 * @param compilers the commands that must have the same version there
 * @param receive takes the task's result as JSON, once the folder is stored
 */
@NullMarked
public record Parcel(
    Record work,
    String folder,
    long size,
    Set<Path> sent,
    Set<Path> required,
    List<String> compilers,
    Function<String, Project.Done> receive) {}
