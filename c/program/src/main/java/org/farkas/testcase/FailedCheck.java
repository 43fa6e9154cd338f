package org.farkas.testcase;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * A check of UBSan that has failed in a native run.
 *
 * @param code from the lowest bit up: the kind, the line, and a hash of the file's name
 */
@NullMarked
public record FailedCheck(int code) {
  private static final int KINDS = 1 << 4;
  private static final int LINES = 1 << 18;
  private static final int FILES = 1 << 9;
  private static final int INVALID_VALUE = 5;

  /** In the order of the numbers in {@code child.h}. */
  private static final List<String> TEXTS =
      List.of(
          "a shift is out of range",
          "an index is outside its array",
          "it uses a null or misaligned pointer",
          "pointer arithmetic overflows, or starts at a null pointer",
          "the length of an array is not positive",
          "a bool or enumeration has an invalid value",
          "a library function gets a null pointer",
          "an integer operation overflows",
          "a built-in function gets an invalid argument",
          "it frees a part of an input");

  /** The code of a check without its kind. */
  public static int place(String file, int line) {
    return (hash(file) * LINES + line % LINES) * KINDS;
  }

  private static int hash(String file) {
    return Math.floorMod(file.substring(file.lastIndexOf('/') + 1).hashCode(), FILES);
  }

  public String text() {
    return TEXTS.get(Math.floorMod(code % KINDS, TEXTS.size()));
  }

  /** Otherwise it comes from the way in which a test makes its inputs. */
  public boolean isOfCode(InputVector inputs) {
    return !text().equals(TEXTS.getLast())
        && !(code % KINDS == INVALID_VALUE && hasUnnamedValue(inputs));
  }

  private static boolean hasUnnamedValue(InputVector inputs) {
    return inputs.layout().objects().stream()
        .anyMatch(
            object ->
                ScalarCell.of(object).stream()
                    .anyMatch(
                        cell ->
                            cell.type() instanceof CType.Enumeration type
                                && type.constants().stream()
                                    .noneMatch(
                                        it ->
                                            it.value()
                                                == cell.get(inputs.values().get(object.id())))));
  }

  public boolean concernsNull() {
    return Set.of(2, 3, 6).contains(code % KINDS);
  }

  /** Empty if it is not in the user's files. */
  public Optional<SourceSpan> where(SourceModel source) {
    int line = code / KINDS % LINES;
    return source.functions().stream()
        .filter(it -> it.defined() && !it.fromSystemHeader())
        .map(it -> it.where().file())
        .distinct()
        .filter(it -> line > 0 && hash(it) == code / KINDS / LINES)
        .findFirst()
        .map(it -> new SourceSpan(it, line, 0));
  }
}
