package org.farkas.base;

/**
 * A place in a user's source text.
 *
 * @param file the file as the user's compiler names it; empty when unknown
 * @param line 1-based line, 0 when unknown
 * @param column 1-based column in bytes, 0 when unknown
 */
public record SourceSpan(String file, int line, int column) implements Comparable<SourceSpan> {
  /** A place that is not known. */
  public static final SourceSpan UNKNOWN = new SourceSpan("", 0, 0);

  @Override
  public int compareTo(SourceSpan other) {
    int byFile = file.compareTo(other.file);
    if (byFile != 0) {
      return byFile;
    }
    return line != other.line
        ? Integer.compare(line, other.line)
        : Integer.compare(column, other.column);
  }

  /** {@code file:line:column}, leaving out what is unknown. */
  @Override
  public String toString() {
    if (line == 0) {
      return file.isEmpty() ? "unknown place" : file;
    }
    return column == 0 ? file + ":" + line : file + ":" + line + ":" + column;
  }

  /** The place in parentheses, to follow a message; empty if it is unknown. */
  public String remark(String prefix) {
    return equals(UNKNOWN) ? "" : " (" + prefix + this + ")";
  }

  /** The name of the file, without its folder. */
  public String fileName() {
    return file.substring(file.lastIndexOf('/') + 1);
  }

  /** A short form that is the same in every copy of the project: {@code pump.c:12}. */
  public String fileAndLine() {
    return new SourceSpan(fileName(), line, 0).toString();
  }
}
