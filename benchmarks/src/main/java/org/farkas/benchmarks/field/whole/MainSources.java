package org.farkas.benchmarks.field.whole;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.SourceText;
import org.jspecify.annotations.NullMarked;

/** The main sources of a prepared working copy. Farkas takes no part in counting them. */
@NullMarked
sealed interface MainSources permits NativeSources, JavaSources {
  static MainSources of(CodeBase base, Path project) throws IOException {
    MainSources sources =
        base.language().equals("java")
            ? JavaSources.of(base, project)
            : NativeSources.of(base, project);
    if (sources.branches() == 0) {
      throw new IOException(project + " has no compiled branch in " + base.sources());
    }
    return sources;
  }

  /** Returns the source files with compiled code, relative to the working copy. */
  Collection<String> files();

  long branches() throws IOException;

  default long nonBlankLines(Path project) throws IOException {
    long lines = 0;
    for (String file : files()) {
      lines += SourceText.read(project.resolve(file)).nonBlankLines();
    }
    return lines;
  }
}
