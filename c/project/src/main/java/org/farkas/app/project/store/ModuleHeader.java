package org.farkas.app.project.store;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/**
 * The first line of a module's {@link SuiteRecord}.
 *
 * @param root from the output folder; the names of files start there
 * @param headers the other files whose functions it tests
 * @param build how its suite is built; empty or one
 * @param program a hash of the flags and linked files for which the suite was written
 * @param allCalls whether it was written with {@code --strict-checks all}
 * @param stubbed the functions that {@code --callees auto} must not link, and perhaps {@link
 *     #VALUE_CLASSES}
 */
@NullMarked
@JsonIgnoreProperties(ignoreUnknown = true) // a format may gain members
public record ModuleHeader(
    String root,
    String file,
    List<String> headers,
    List<SuiteBuild> build,
    String program,
    boolean allCalls,
    List<String> stubbed) {
  /** Among the stubbed callees, all members of the C++ classes that would run for real. */
  public static final String VALUE_CLASSES = "value classes";

  /** Empty for the record of a Java class. */
  public static Optional<ModuleHeader> of(SuiteRecord record) {
    return RecordJson.read(record.header(), ModuleHeader.class);
  }

  public static String program(List<String> flags, List<String> linked) {
    return new ContentHash().add(flags).add(linked).toString().substring(0, 8);
  }

  public ObjectNode json() {
    return (ObjectNode) RecordJson.node(this);
  }

  /** The names of the suite's files in the tests folder. */
  public List<String> suiteFiles(Path tests) {
    return build.stream().flatMap(it -> it.ownFiles(tests).stream()).toList();
  }
}
