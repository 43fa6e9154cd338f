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
 * @param lines present for a comment: those of {@code file} that it applies to
 * @param entry present for a comment at the start of a block
 * @param reviewed the hash of the code that the reason was checked against
 * @param where it stands in the configuration or the source
 */
@NullMarked
public record Justification(
    Optional<String> function,
    Optional<String> file,
    Optional<Lines> lines,
    Optional<BlockEntry> entry,
    Optional<String> text,
    Optional<String> outcome,
    String reason,
    Optional<String> reviewed,
    SourceSpan where) {
  /** A range of lines, inclusive. */
  public record Lines(int first, int last) {
    boolean contains(int line) {
      return first <= line && line <= last;
    }
  }

  boolean matches(ModuleReport.Gap gap) {
    return gap.kind().needsJustification()
        && (appliesAt(gap.where().file(), gap.where().line(), gap.function()) || leadsHere(gap))
        && text.stream().allMatch(each -> quotes(compact(each), gap))
        && outcome.stream().allMatch(gap.outcome()::equalsIgnoreCase);
  }

  private boolean leadsHere(ModuleReport.Gap gap) {
    return gap.where().file().equals(where.file())
        && entry.filter(each -> each.matches(gap)).isPresent();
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
    return text.isEmpty()
        && outcome.isEmpty()
        && appliesAt(code.file(), code.line(), code.function());
  }

  private boolean appliesAt(String path, int line, String name) {
    return lines
        .map(each -> each.contains(line) && path.equals(where.file()))
        .orElseGet(() -> names(path, name));
  }

  /** A name without parameters stands for all its overloads. */
  boolean names(String path, String name) {
    return function.stream().allMatch(each -> name.equals(each) || name.startsWith(each + "("))
        && file.stream()
            .map(each -> Path.of(each).normalize())
            .allMatch(each -> Path.of(path).endsWith(each) || Path.of(path).startsWith(each));
  }

  /** The lines of a comment; else the function, or the file. */
  String subject() {
    return lines
        .map(
            each ->
                each.first() == each.last()
                    ? "line " + each.first()
                    : "lines %d to %d".formatted(each.first(), each.last()))
        .or(() -> function)
        .or(() -> file)
        .orElseThrow();
  }

  static String compact(String code) {
    return code.replaceAll("\\s+", "");
  }
}
