package org.farkas.frontend.clang.cpp.stubs;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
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
  private final SequencedMap<String, CType> fields = new LinkedHashMap<>();
  private final StringBuilder members = new StringBuilder();
  private long sizeBytes;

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
    while (fields.containsKey(name)) {
      name += "_" + fields.size();
    }
    fields.put(name, type);
    sizeBytes = Math.ceilDiv(sizeBytes, type.alignBytes()) * type.alignBytes() + type.sizeBytes();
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

  /** Adds a number from 0 to 255. */
  String number(String name) {
    return add(name, CppArgument.SELECTOR, "unsigned char ");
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
    return PlainTypes.structure(structure, fields);
  }
}
