package org.farkas.app.jvm.kept;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A test that a run adds to a committed class.
 *
 * @param method the name of the {@link org.farkas.app.committed.Signature} that it calls last
 * @param distance how many methods after that one its first new target lies
 * @param replaces the failing test whose inputs it has
 */
@NullMarked
record NewTest(
    String name, String method, int distance, JsonNode scenario, Optional<String> replaces) {}
