package org.farkas.app.jvm.existing;

import java.nio.file.Path;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A top-level class whose coverage is measured.
 *
 * @param source absolute
 */
@NullMarked
public record MeasuredClass(String name, ClassPath classPath, Path source) {
  /** Has the numbers of every other model of the unit, and names its file independently of PATH. */
  public ClassModel model(ClassUnit unit) {
    return new ClassModel(unit, source);
  }
}
