package org.farkas.frontend.clang.link;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;

/**
 * Says the types of another file in words that mean something in the file under test, which may
 * include none of its headers: numbers by C's keywords, structures as the file's own if it has
 * them, else as copies under new tags. Layouts stay as they are.
 */
final class TypeImport {
  private static final Pattern KEYWORDS =
      Pattern.compile("((signed|unsigned|char|short|int|long|float|double|_Complex)( |$))+");

  private final int pointerBytes;
  private final Set<CType.Record> own = new LinkedHashSet<>();
  private final Map<CType.Record, CType.Record> copies = new LinkedHashMap<>();
  private final Map<String, CType.Record> declared = new LinkedHashMap<>();

  TypeImport(SourceModel unit) {
    this.pointerBytes = unit.pointerBytes();
    unit.functions().forEach(each -> collect(each.type()));
    unit.pointees().guesses().all().forEach(this::collect);
    unit.variables().stream()
        .filter(each -> each.enclosingFunction().isEmpty() && !each.hidden())
        .forEach(each -> collect(each.type()));
  }

  private void collect(CType type) {
    switch (type) {
      case CType.Pointer pointer -> collect(pointer.pointee());
      case CType.Array array -> collect(array.element());
      case CType.Function function -> {
        collect(function.result());
        function.parameters().forEach(this::collect);
      }
      case CType.Record record -> {
        if (own.add(record)) {
          record.fields().forEach(field -> collect(field.type()));
        }
      }
      case CType.Void _, CType.Int _, CType.Enumeration _, CType.Floating _, CType.Opaque _ -> {}
    }
  }

  /** The records with tags that the file under test does not have. */
  List<CType.Record> records() {
    return List.copyOf(declared.values());
  }

  CType of(CType type) {
    return switch (type) {
      case CType.Void _ -> type;
      case CType.Int integer ->
          new CType.Int(
              spelling(integer),
              integer.widthBits(),
              integer.signed(),
              integer.kind(),
              integer.alignBytes());
      case CType.Enumeration enumeration -> of(enumeration.underlying());
      case CType.Floating floating ->
          new CType.Floating(
              floating.valueBits() == 128 ? "__float128" : AbiTypes.spell(floating).orElseThrow(),
              floating.valueBits(),
              floating.sizeBytes(),
              floating.alignBytes());
      case CType.Pointer pointer -> pointer.to(of(pointer.pointee()), pointer.elements());
      case CType.Array array -> new CType.Array(of(array.element()), array.count());
      case CType.Function function -> function(function);
      case CType.Record record ->
          known(record)
              .orElseGet(() -> copy(record, tagged(record.spelling(), record.union()), ""));
      case CType.Opaque opaque ->
          new CType.Opaque(spelling(opaque), opaque.sizeBytes(), opaque.alignBytes(), opaque.why());
    };
  }

  CType.Function function(CType.Function type) {
    return new CType.Function(
        of(type.result()),
        type.parameters().stream().map(this::of).toList(),
        type.variadic(),
        type.prototyped());
  }

  /** As the C library has {@code size_t} and its like, whose functions suites declare again. */
  private String spelling(CType.Int integer) {
    if (KEYWORDS.matcher(integer.spelling()).matches()) {
      return integer.spelling();
    }
    String plain = AbiTypes.spell(integer).orElseThrow().replaceFirst("^signed (?!char)", "");
    return pointerBytes == Long.BYTES ? plain.replace("long long", "long") : plain;
  }

  private String spelling(CType.Opaque opaque) {
    if (opaque.isStream()) {
      return declared
          .computeIfAbsent("_IO_FILE", tag -> new CType.Record("struct " + tag, false))
          .spelling();
    }
    if (KEYWORDS.matcher(opaque.spelling()).matches()) {
      return opaque.spelling();
    }
    CType.Record room = tagged(opaque.spelling(), false);
    CType bytes = new CType.Array(CType.Int.OCTET, opaque.sizeBytes());
    room.complete(
        opaque.sizeBytes(), opaque.alignBytes(), List.of(new CType.Field("bytes", bytes, 0, -1)));
    return room.spelling();
  }

  /** One type must stay one, or objects of it would not be thought to share memory. */
  private Optional<CType.Record> known(CType.Record record) {
    return own.stream()
        .filter(each -> same(each, record))
        .findFirst()
        .or(
            () ->
                copies.keySet().stream()
                    .filter(each -> same(each, record))
                    .findFirst()
                    .map(copies::get));
  }

  /** Compatible types of two files (C11 6.2.7p1), as far as names and layouts tell. */
  private static boolean same(CType.Record one, CType.Record other) {
    return one == other
        || !one.spelling().isEmpty()
            && tag(one).equals(tag(other))
            && one.sizeBytes() == other.sizeBytes()
            && layout(one).equals(layout(other));
  }

  /** Names that typedefs give play no part. */
  private static String tag(CType.Record record) {
    return record.spelling().contains(" ")
        ? record.spelling()
        : record.union() ? "union" : "struct";
  }

  private static List<?> layout(CType.Record record) {
    return record.fields().stream()
        .map(
            field ->
                List.of(
                    field.name(),
                    field.offsetBits(),
                    field.bitWidth(),
                    field.type() instanceof CType.Record inner
                        ? layout(inner)
                        : AbiTypes.spell(field.type())))
        .toList();
  }

  private CType.Record tagged(String spelling, boolean union) {
    String stem = "farkas_type_" + spelling.replaceAll("^(struct|union) |\\W", "");
    String tag = stem;
    for (int i = 2; declared.containsKey(tag); i++) {
      tag = stem + "_" + i;
    }
    return declared.computeIfAbsent(
        tag, free -> new CType.Record((union ? "union " : "struct ") + free, union));
  }

  /**
   * @param suffix of the members' names
   */
  private CType.Record copy(CType.Record record, CType.Record into, String suffix) {
    copies.put(record, into);
    if (record.complete()) {
      into.complete(
          record.sizeBytes(),
          record.alignBytes(),
          record.fields().stream().map(field -> copy(field, suffix)).toList());
    }
    return into;
  }

  private CType.Field copy(CType.Field field, String suffix) {
    boolean anonymous = field.name().isEmpty();
    CType type;
    if (anonymous && field.type() instanceof CType.Record inner) {
      type = copy(inner, new CType.Record("", inner.union()), suffix);
    } else if (field.name().startsWith("_")
        && field.type() instanceof CType.Record inner
        && inner.spelling().isEmpty()) {
      // What lies within a reserved member has macros of its names in system headers: sa_handler.
      type = copy(inner, tagged("", inner.union()), "_");
    } else {
      type = of(field.type());
    }
    return new CType.Field(
        anonymous ? "" : field.name() + suffix, type, field.offsetBits(), field.bitWidth());
  }
}
