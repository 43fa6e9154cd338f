package org.farkas.job.project;

import java.nio.file.Path;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.report.ModuleReport;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/**
 * The user's reason for leaving targets uncovered, or code untested.
 *
 * <p>Each part that is present narrows what it applies to. A function or a file is always present.
 *
 * @param file the end of a file's path, or a folder from the project's root
 * @param where it stands in the configuration
 */
@NullMarked
public record Justification(
    Optional<String> function,
    Optional<String> file,
    Optional<String> text,
    Optional<String> outcome,
    String reason,
    SourceSpan where) {
  boolean matches(ModuleReport.Gap gap) {
    return gap.kind().needsJustification()
        && names(gap.where().file(), gap.function())
        && text.stream().allMatch(each -> quotes(compact(each), gap))
        && outcome.stream().allMatch(gap.outcome()::equalsIgnoreCase);
  }

  /** The signature of a Java method stands for the exceptional exits of all its branches. */
  private static boolean quotes(String code, ModuleReport.Gap gap) {
    return code.equals(compact(gap.text()))
        || (gap.outcome().equals("raises")
            && !gap.text().equals("throw")
            && code.equals(compact(gap.function())));
  }

  /** The justification of single targets does not excuse a whole function or file. */
  boolean matches(Untested code) {
    return text.isEmpty() && outcome.isEmpty() && names(code.file(), code.function());
  }

  /** A name without parameters stands for all its overloads. */
  private boolean names(String path, String name) {
    return function.stream().allMatch(each -> name.equals(each) || name.startsWith(each + "("))
        && file.stream()
            .map(each -> Path.of(each).normalize())
            .allMatch(each -> Path.of(path).endsWith(each) || Path.of(path).startsWith(each));
  }

  /** The function, else the file. */
  String subject() {
    return function.or(() -> file).orElseThrow();
  }

  private static String compact(String code) {
    return code.replaceAll("\\s+", "");
  }
}
