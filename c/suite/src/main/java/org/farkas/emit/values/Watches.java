package org.farkas.emit.values;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.source.CType;
import org.farkas.source.TypeBytes;
import org.farkas.testcase.LayoutBuilder;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the statements that watch objects for changes, and collects the padding that they skip.
 */
@NullMarked
public final class Watches {
  /** A type with more gaps is compared member by member. */
  private static final int MAX_GAPS = 64;

  private final Names fileNames;

  /** By the initialiser of a table of gaps, its name. */
  private final Map<String, String> tables = new LinkedHashMap<>();

  public Watches(Names fileNames) {
    this.fileNames = fileNames;
  }

  /** The statement that watches an object; empty if it cannot be compared byte by byte. */
  public Optional<String> statement(Place place) {
    CType type = place.element();
    while (type instanceof CType.Array array) {
      type = array.element();
    }
    boolean fitsStack =
        place.element().sizeBytes() * place.count() <= LayoutBuilder.MAX_VARIABLE_BYTES;
    if (FlexibleArrays.in(type) || type.sizeBytes() <= 0 || !fitsStack) {
      return Optional.empty();
    }
    BitSet padding = valueBytes(type);
    padding.flip(0, Math.toIntExact(type.sizeBytes()));
    if (padding.isEmpty()) {
      return Optional.of(OwnNames.mark("farkas_watch(") + Place.bare(place.name()) + ");");
    }
    List<String> gaps = new ArrayList<>();
    for (int at = padding.nextSetBit(0);
        at >= 0;
        at = padding.nextSetBit(padding.nextClearBit(at))) {
      gaps.add(at + ", " + (padding.nextClearBit(at) - at));
    }
    if (gaps.size() > MAX_GAPS) {
      return Optional.empty();
    }
    String typeName =
        Declarators.spell(type).orElse(place.name()).replaceFirst("^(struct|union) ", "");
    String table =
        tables.computeIfAbsent(
            "{%d, %s, 0, 0}".formatted(type.sizeBytes(), String.join(", ", gaps)),
            _ -> fileNames.fresh("padding_of_" + Names.fromPath(typeName)));
    return Optional.of(
        OwnNames.mark("farkas_watch_padded(%s, %s);").formatted(place.name(), table));
  }

  /** The definitions of the tables that a text uses. */
  public List<String> definitions(String text) {
    return tables.entrySet().stream()
        .filter(each -> text.contains(each.getValue() + ");"))
        .map(each -> "static const unsigned %s[] = %s;".formatted(each.getValue(), each.getKey()))
        .toList();
  }

  /** The bytes of a type that are no padding. */
  static BitSet valueBytes(CType type) {
    BitSet bytes = TypeBytes.values(type);
    bytes.or(TypeBytes.pointers(type));
    return bytes;
  }
}
