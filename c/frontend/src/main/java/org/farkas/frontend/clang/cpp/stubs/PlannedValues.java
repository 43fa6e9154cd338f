package org.farkas.frontend.clang.cpp.stubs;

import java.util.ArrayList;
import java.util.List;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * The plain values from which a stub builds objects. Its stub of C returns them as one structure,
 * so they are inputs of a test.
 */
@NullMarked
public final class PlannedValues {
  private static final String VARIABLE = "planned";
  private static final int MOST_VALUES = 32;
  private static final long MOST_BYTES = 512;

  private final String structure;
  private final List<CType.Field> fields = new ArrayList<>();
  private final StringBuilder members = new StringBuilder();
  private long sizeBytes;
  private int alignBytes = 1;

  /** Starts with no value, for the structure of this name. */
  PlannedValues(String structure) {
    this.structure = structure;
  }

  public boolean isEmpty() {
    return fields.isEmpty();
  }

  public int count() {
    return fields.size();
  }

  public boolean hasRoom() {
    return fields.size() < MOST_VALUES && sizeBytes < MOST_BYTES;
  }

  /**
   * Adds a value, and returns the expression that reads it.
   *
   * @param declarable its type as it can stand before a name
   */
  public String add(String wanted, CType type, String declarable) {
    String stem = wanted.replaceAll("_+", "_").replaceAll("^_|_$", "");
    String name = stem.matches("[A-Za-z]\\w*") && !isKeyword(stem) ? stem : "value_" + stem;
    while (fields.stream().map(CType.Field::name).anyMatch(name::equals)) {
      name += "_" + fields.size();
    }
    long offset = aligned(sizeBytes, type.alignBytes());
    fields.add(new CType.Field(name, type, offset * Byte.SIZE, -1));
    sizeBytes = offset + type.sizeBytes();
    alignBytes = Math.max(alignBytes, type.alignBytes());
    members.append(" %s%s;".formatted(declarable, name));
    return VARIABLE + "." + name;
  }

  /** A member such as {@code default_} loses its underscore. */
  private static boolean isKeyword(String name) {
    return name.matches(
        "auto|bool|break|case|char|class|const|continue|default|delete|double|enum|errno|explicit"
            + "|export|float|inline|int|long|namespace|new|operator|private|protected|public"
            + "|register|return|short|signed|static|switch|template|this|union|unsigned|virtual");
  }

  String flag(String name) {
    return add(name, PlainTypes.BOOL, "bool ");
  }

  /** Gets the values before some statements; {@code @} stands for the call of the stub of C. */
  public String before(String statements) {
    boolean used = statements.contains(VARIABLE + ".");
    return (used ? "%s %s = @; ".formatted(structure, VARIABLE) : StubResults.SKIPPED) + statements;
  }

  public String name() {
    return structure;
  }

  String declaration() {
    return "struct %s {%s };\n".formatted(structure, members);
  }

  public CType type() {
    CType.Record record = new CType.Record(structure, false);
    record.complete(aligned(sizeBytes, alignBytes), alignBytes, List.copyOf(fields));
    return record;
  }

  private static long aligned(long offset, int alignment) {
    return Math.ceilDiv(offset, alignment) * alignment;
  }
}
