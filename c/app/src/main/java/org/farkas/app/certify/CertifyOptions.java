package org.farkas.app.certify;

import java.nio.file.Path;
import java.util.Optional;

/**
 * What the user asks of {@code certify}.
 *
 * @param folder of one unit's results, or of several units' folders
 * @param solver {@code z3}, {@code bitwuzla}, or a program that is given a script's path; empty for
 *     one that did not find the proof
 * @param export folder for the questions on whose answers the proofs rest
 * @param timeoutMillis per certificate
 * @param trustFlags whether clang gets all flags that certificates name, not only harmless ones
 */
public record CertifyOptions(
    Path folder,
    Optional<String> solver,
    Optional<Path> export,
    long timeoutMillis,
    boolean trustFlags) {}
