package org.farkas.emit.values;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.TestTables;
import org.farkas.source.CType;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Checks, for one test, what pointers point to if the test has no name for it: string literals,
 * static locals, and blocks that the source has allocated.
 */
@NullMarked
public final class PointeeChecks {
  /** Follows no pointer. */
  public static final PointeeChecks NONE = new PointeeChecks(Map.of(), "", Set.of());

  /** A test follows no further pointer to a structure once it has checked so many members. */
  private static final int MAX_MEMBERS = 40;

  /** Nor does it follow a longer chain of pointers, such as that of a list. */
  private static final int MAX_DEPTH = 4;

  private static final int MAX_BYTES = 200;
  private static final int MAX_ELEMENTS = 16;

  private final Map<Integer, Contents> objects;
  private final String sourcePath;

  /** The members that the test checks through getters. */
  final Set<CType.Field> shown;

  private final Map<PointerTarget, String> followed = new HashMap<>();
  private long members;

  /**
   * Prepares the checks.
   *
   * @param objects by id, the observed contents after the run
   */
  public PointeeChecks(Map<Integer, Contents> objects, String sourcePath, Set<CType.Field> shown) {
    this.shown = shown;
    this.objects = objects;
    this.sourcePath = sourcePath;
  }

  /** Whether a string may hold {@code __FILE__}, which depends on where the suite is built. */
  public static boolean namesSource(byte[] text, String sourcePath) {
    return new String(text, StandardCharsets.UTF_8)
        .contains(sourcePath.substring(sourcePath.lastIndexOf('/') + 1));
  }

  /**
   * Writes the checks of a pointer; false if nothing is known of what it points to.
   *
   * @param pointer its expression
   * @param checked the same for the first check, which may also mark it as changed
   * @param comparisons makes those of the contents
   */
  boolean write(
      CType.Pointer type,
      PointerTarget.Into target,
      String pointer,
      String checked,
      BiFunction<Contents, SkippedBytes.Mask, Comparisons> comparisons,
      CodeText out) {
    Contents contents = objects.get(target.object());
    long offset = target.offsetBytes();
    if (contents == null || offset < 0 || offset >= contents.value().sizeBytes()) {
      return false;
    }
    if (followed.containsKey(target)) {
      out.line(OwnNames.mark("expect_pointer(%s, %s);").formatted(checked, followed.get(target)));
      return true;
    }
    if (type.pointee() instanceof CType.Record record
        && !shown.isEmpty()
        && shown.containsAll(record.fields())
        && checked.matches("\\w+")) {
      return true;
    }
    int from = (int) offset;
    CType element = type.pointee();
    boolean text = element.isChar();
    Optional<Integer> length = contents.stringLength(from);
    int known = Math.min(contents.knownBytes(from), MAX_BYTES);
    byte[] bytes = Arrays.copyOfRange(contents.value().bytes(), from, from + known);
    if (text && length.filter(each -> each < known).isPresent()) {
      if (namesSource(bytes, sourcePath)) {
        return false;
      }
      String expected =
          Comparisons.joined(CharacterText.strings(Arrays.copyOf(bytes, length.get())), out);
      out.call(
          OwnNames.mark("expect_text"),
          List.of(checked, TestTables.cell("expected_text", expected)),
          ";");
      return true;
    }
    long size = element.sizeBytes();
    long room = contents.value().sizeBytes() - offset;
    if (size <= 1 && !(element instanceof CType.Record)) {
      if (known == 0 || !contents.value().pointers().isEmpty() || namesSource(bytes, sourcePath)) {
        return false;
      }
      require(target, pointer, checked, out);
      comparisons
          .apply(contents, SkippedBytes.Mask.of(contents))
          .bytes(pointer, from, from + known);
      return true;
    }
    if (size == 0
        || size > room
        || members > MAX_MEMBERS
        || scalars(element) > 2 * MAX_MEMBERS
        || pointer.split("->", -1).length > MAX_DEPTH) {
      return false;
    }
    boolean flexible = element instanceof CType.Record record && record.flexible();
    long count =
        flexible || room % size != 0
            ? 1
            : Math.clamp(MAX_ELEMENTS / Math.max(1, scalars(element)), 1, room / size);
    members += count * scalars(element);
    require(target, pointer, checked, out);
    comparisons
        .apply(contents, SkippedBytes.Mask.of(contents))
        .pointee(
            flexible
                ? ((CType.Record) element).within(Math.min(room, size + MAX_ELEMENTS))
                : element,
            count,
            offset,
            pointer);
    return true;
  }

  private void require(PointerTarget target, String pointer, String checked, CodeText out) {
    followed.put(target, pointer);
    out.line(OwnNames.mark("expect_object(") + checked + ");");
  }

  /** About how many lines the checks of a type take. */
  private static long scalars(CType type) {
    return switch (type) {
      case CType.Record record -> record.fields().stream().mapToLong(f -> scalars(f.type())).sum();
      case CType.Array array when !(array.element() instanceof CType.Int) ->
          Math.max(0, array.count()) * scalars(array.element());
      default -> 1;
    };
  }
}
