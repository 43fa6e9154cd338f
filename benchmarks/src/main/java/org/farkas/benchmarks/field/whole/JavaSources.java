package org.farkas.benchmarks.field.whole;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.farkas.benchmarks.field.ClassFiles;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.JavaProject;
import org.jspecify.annotations.NullMarked;

/** The prepared classes of Java sources, in which JaCoCo counts the branches. */
@NullMarked
record JavaSources(JavaProject project, Set<String> files, ClassFiles classes)
    implements MainSources {

  static JavaSources of(CodeBase base, Path root) throws IOException {
    JavaProject project = JavaProject.read(root);
    Map<String, ClassFiles> compiled = project.compiledSources(base.sources());
    Map<String, byte[]> bytes = new HashMap<>();
    compiled.values().forEach(each -> bytes.putAll(each.bytes()));
    return new JavaSources(project, compiled.keySet(), new ClassFiles(bytes));
  }

  @Override
  public long branches() throws IOException {
    return classes.branchCount();
  }
}
