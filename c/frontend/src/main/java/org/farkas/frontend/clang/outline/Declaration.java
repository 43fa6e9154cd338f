package org.farkas.frontend.clang.outline;

import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * One thing that a file tells its callers. Layout, comments and the names of parameters change none
 * of its members but its place.
 *
 * @param what such as "enumerator" or "default argument 2"
 * @param name with its scopes
 * @param overload tells the functions of one name apart
 * @param owner the name of its class; or empty
 * @param implicit whether code that does not name it may use it
 */
@NullMarked
public record Declaration(
    String what,
    String name,
    String overload,
    String owner,
    String meaning,
    boolean implicit,
    Path file,
    int line) {
  public static final String BODY = "body";
  public static final String MACRO = "macro";
  public static final String FUNCTION = "declaration";

  /** Equal in two versions of one declaration. */
  public List<String> key() {
    return List.of(what, name, overload);
  }

  public String simpleName() {
    return name.replaceFirst(".*::", "");
  }

  /** The same with other paths in its texts and its place. */
  public Declaration relocated(UnaryOperator<String> paths) {
    return new Declaration(
        what,
        name,
        overload,
        owner,
        paths.apply(meaning),
        implicit,
        Path.of(paths.apply(file.toString())),
        line);
  }
}
