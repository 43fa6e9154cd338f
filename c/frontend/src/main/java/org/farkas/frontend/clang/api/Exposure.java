package org.farkas.frontend.clang.api;

import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The declarations that tests may call. The predicates take real, absolute paths.
 *
 * @param isPublic whether a file is one of the public headers
 * @param isOwn whether it belongs to the project, and not to a copied library
 * @param withInternals whether all own files count as public, with all their namespaces
 */
@NullMarked
public record Exposure(Predicate<Path> isPublic, Predicate<Path> isOwn, boolean withInternals) {
  boolean isOfLibrary(Path file) {
    return isPublic.test(file) || isOwn.test(file);
  }
}
