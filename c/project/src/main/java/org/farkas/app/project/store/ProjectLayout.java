package org.farkas.app.project.store;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.ResultFolders;
import org.jspecify.annotations.NullMarked;

/**
 * Where the files of a project run lie; see {@code docs/reference/formats.md}.
 *
 * @param root of the project, absolute and without links
 */
@NullMarked
public record ProjectLayout(Path root, OutputFolder out) {
  public static final String TESTS = "tests";

  /** The folder with the wrappers of each module's linked files. */
  public static final String WRAPPERS = "generated/linked";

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
    return root.getNameCount() == 0 ? text : withoutWrappers(text).replace(root + "/", "");
  }

  public SourceSpan portable(SourceSpan where) {
    return where.file().startsWith("/")
        ? new SourceSpan(relative(Path.of(where.file())).toString(), where.line(), where.column())
        : where;
  }

  /** JSON in which the project's files are named from the root. */
  public String portableJson(String json) {
    String prefix = new String(JsonStringEncoder.getInstance().quoteAsString(root + "/"));
    return root.getNameCount() == 0 ? json : withoutWrappers(json).replace(prefix, "");
  }

  /** Clang names a linked file by the path from its wrapper. */
  private String withoutWrappers(String text) {
    if (!text.contains(WRAPPERS)) {
      return text;
    }
    String folder = root.resolve(relative(resolve(WRAPPERS))).toString();
    return Pattern.compile(Pattern.quote(folder) + "/\\w+/(\\.\\./)+")
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    (Path.of(found.group()).normalize() + "/").replace("//", "/")));
  }

  public void store(String path, String text) {
    out.store(OutputFile.text(path, text, false));
  }
}
