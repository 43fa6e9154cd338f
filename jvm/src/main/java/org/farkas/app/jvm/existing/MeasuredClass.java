package org.farkas.app.jvm.existing;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A top-level class whose coverage is measured.
 *
 * @param source absolute
 * @param unit reads it
 */
@NullMarked
public record MeasuredClass(
    String name, ClassPath classPath, Path source, Supplier<ClassUnit> unit) {
  /** Has the numbers of every other model of the unit, and names its file independently of PATH. */
  public ClassModel model(ClassUnit unit) {
    return new ClassModel(unit, source);
  }
}
