package org.farkas.app.project.store;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.file.Path;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.ResultFolders;
import org.jspecify.annotations.NullMarked;

/**
 * Where the files of a project run lie; see {@code docs/projects.md}.
 *
 * @param root of the project, absolute and without links
 */
@NullMarked
public record ProjectLayout(Path root, OutputFolder out) {
  public static final String TESTS = "tests";

  public static final String MODULES = ResultFolders.MODULES;

  public static String module(String module) {
    return MODULES + "/" + module;
  }

  public static String function(String module, String function) {
    return module(module) + "/" + function;
  }

  /** A path of the output as an absolute one. */
  public Path resolve(String path) {
    return ProjectFiles.real(out.path()).resolve(path);
  }

  /** The path of a project's file from the root. */
  public Path relative(Path file) {
    return root.relativize(file.toAbsolutePath().normalize());
  }

  /** A text in which the project's files are named from the root. */
  public String portable(String text) {
    return root.getNameCount() == 0 ? text : text.replace(root + "/", "");
  }

  public SourceSpan portable(SourceSpan where) {
    return where.file().startsWith("/")
        ? new SourceSpan(relative(Path.of(where.file())).toString(), where.line(), where.column())
        : where;
  }

  /** JSON in which the project's files are named from the root. */
  public String portableJson(String json) {
    String prefix = new String(JsonStringEncoder.getInstance().quoteAsString(root + "/"));
    return root.getNameCount() == 0 ? json : json.replace(prefix, "");
  }

  public void store(String path, String text) {
    out.store(OutputFile.text(path, text, false));
  }
}
