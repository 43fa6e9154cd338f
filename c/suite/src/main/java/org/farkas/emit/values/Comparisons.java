package org.farkas.emit.values;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.FloatingLiterals;
import org.farkas.emit.syntax.Initialiser;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.TestTables;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.exec.observe.Accesses;
import org.farkas.source.CType;
import org.farkas.source.TypeBytes;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;

/**
 * Checks that an object holds what the snapshot says: member by member, never padding, pointers by
 * what they point to. Writes calls of {@code expect_...}, which each framework defines its way:
 *
 * <ul>
 *   <li>{@code expect_int(actual, expected)}, {@code expect_unsigned}, {@code expect_double},
 *       {@code expect_long_double} (NaN equals NaN, 0.0 differs from -0.0)
 *   <li>{@code expect_pointer(actual, expected)}, {@code expect_not_null(actual)}
 *   <li>{@code expect_chars(array, "text")}: the text, then zeros until the array's end
 *   <li>{@code expect_bytes(address, size, "text")}: as many bytes
 *   <li>{@code expect_ints(array, expected, element size)}, {@code expect_doubles}
 *   <li>{@code expect_array(array, type, {expected})}, for integers in one dimension
 *   <li>{@code expect_near(actual, expected, relative tolerance)}
 *   <li>{@code expect_true(expression)}
 * </ul>
 *
 * <p>A variable {@code farkas_index} says which element is being compared; -1 outside of loops.
 */
public final class Comparisons implements ValueChecks {
  /** Arrays of at least so many scalars are compared as a table. */
  private static final long TABLE_ELEMENTS = 4;

  /** So many equal elements in a row are compared in a loop. */
  private static final long LOOP_ELEMENTS = 6;

  /** The same for bytes without a type, which otherwise stand in a literal. */
  private static final int LOOP_BYTES = 512;

  /** So many bytes stand on one line in hexadecimal. */
  private static final int LINE_BYTES = 16;

  private final Addresses addresses;
  private final Names names;
  private final CodeText out;
  private final ObjectValue value;
  private final SkippedBytes.Mask skipped;
  private final ValueSpelling spelling;
  private final PointeeChecks pointees;

  /**
   * @param names of the scope into which {@code out} writes
   */
  public Comparisons(
      Addresses addresses,
      Names names,
      CodeText out,
      ObjectValue value,
      SkippedBytes.Mask skipped,
      ValueSpelling spelling,
      PointeeChecks pointees) {
    this.addresses = addresses;
    this.names = names;
    this.out = out;
    this.value = value;
    this.skipped = skipped;
    this.spelling = spelling;
    this.pointees = pointees;
  }

  /** Checks of a whole object. */
  public void object(Place place) {
    if (place.array()) {
      array(place.element(), place.count(), 0, new Lvalue(place.name(), 0));
    } else {
      value(place.element(), place.name());
    }
  }

  @Override
  public void value(CType type, String expression) {
    any(type, 0, new Lvalue(expression, 0));
  }

  /** Checks of a part of the value that an expression yields. */
  public void part(CType type, long offset, String expression) {
    any(type, offset, new Lvalue(expression, offset));
  }

  @Override
  public void knownBytes(String array, int from, int to) {
    for (int start = from, end; start < to; start = end + 1) {
      end = start;
      while (end < to && !skipped.touches(end, 1) && !holdsPointer(end)) {
        end++;
      }
      if (end > start) {
        bytes(start == from ? array : array + " + " + (start - from), start, end);
      }
    }
    CType.Pointer untyped = addresses.untyped();
    String check = OwnNames.markAll("expect_pointer(farkas_pointer_at(%s, %d), %s);");
    value
        .pointers()
        .subMap((long) from, Math.max(from, to - untyped.sizeBytes() + 1))
        .forEach(
            (at, target) -> {
              if (isAddress(target) && !skipped.touches(at, untyped.sizeBytes())) {
                addresses
                    .of(target, untyped)
                    .ifPresent(expected -> out.line(check.formatted(array, at - from, expected)));
              }
            });
  }

  /** Checks of a scalar of a watched object, which also mark it as changed. */
  void changed(CType type, long offset, String expression) {
    String checked = OwnNames.mark("farkas_changed(") + expression + ")";
    if (type instanceof CType.Pointer pointer) {
      pointer(pointer, offset, new Lvalue(expression, offset), checked);
    } else {
      part(type, offset, checked);
    }
  }

  void changedBits(CType.Field field, long offset, String owner) {
    integer(
        field.type(),
        offset * Byte.SIZE + field.offsetBits(),
        field.bitWidth(),
        new Lvalue(
            OwnNames.mark("farkas_changed_bits(%s, %s)").formatted(owner, field.name()), offset));
  }

  Stream<CType.Field> namedMembers(CType.Record union) {
    return union.fields().stream().filter(it -> UnionMembers.isNamed(it, addresses.members));
  }

  /** Checks of the elements that a pointer points to, which start at an offset. */
  void pointee(CType element, long count, long offset, String pointer) {
    if (count == 1 && !(element instanceof CType.Array)) {
      any(element, offset, new Lvalue("*" + pointer, offset));
    } else {
      array(element, count, offset, new Lvalue(pointer, offset));
    }
  }

  /** A tolerance as a C constant. */
  static String tolerance(double relative) {
    return "1e" + Math.round(Math.log10(relative));
  }

  private static String cell(Lvalue actual, String expected) {
    return TestTables.cell("expected_" + actual.text().replaceAll(".*[(.>]", ""), expected);
  }

  /** Whether a byte may be a part of an address. */
  private boolean holdsPointer(long offset) {
    return value.pointers().subMap(offset - Long.BYTES + 1, offset + 1).values().stream()
        .anyMatch(Comparisons::isAddress);
  }

  private static boolean isAddress(PointerTarget target) {
    return target != null && !(target instanceof PointerTarget.Null);
  }

  private void any(CType type, long offset, Lvalue actual) {
    switch (type) {
      case CType.Int _, CType.Enumeration _ ->
          integer(type, offset * 8, Math.toIntExact(type.sizeBytes() * 8), actual);
      case CType.Floating floating -> floating(floating, offset, actual);
      case CType.Pointer pointer -> pointer(pointer, offset, actual, actual.text());
      case CType.Array array -> array(array.element(), array.count(), offset, actual);
      case CType.Record record -> {
        if (record.union()) {
          union(record, offset, actual);
        } else {
          record.fields().stream()
              .filter(
                  field -> !(pointees.shown.contains(field) && actual.text().matches("\\*\\w+")))
              .forEach(field -> member(record, field, offset, actual));
        }
      }
      case CType.Opaque opaque ->
          out.line(
              "/* %s is not compared: %s */"
                  .formatted(actual.text(), CharacterText.inComment(opaque.why())));
      case CType.Void _, CType.Function _ -> {}
    }
  }

  private void member(CType.Record record, CType.Field field, long offset, Lvalue actual) {
    long bit = offset * 8 + field.offsetBits();
    Lvalue member = actual.member(field, bit / 8);
    if (FlexibleArrays.is(record, field) && field.type() instanceof CType.Array rest) {
      flexible(rest, bit / 8, member);
    } else if (!field.bitField()) {
      any(field.type(), bit / 8, member);
    } else if (field.bitWidth() > 0) {
      integer(field.type(), bit, field.bitWidth(), member);
    }
  }

  /** An array that has no size for the compiler. */
  private void flexible(CType.Array array, long offset, Lvalue actual) {
    boolean characters = array.element().isChar();
    if (characters && array.count() > 0 && !skipped.touches(offset, array.sizeBytes())) {
      int from = Math.toIntExact(offset);
      bytes(actual.text(), from, Math.toIntExact(from + array.sizeBytes()));
    } else {
      any(array, offset, actual);
    }
  }

  private void integer(CType type, long bit, int width, Lvalue actual) {
    long first = bit / 8;
    if (skipped.touches(first, (bit + width - 1) / 8 - first + 1)
        || isAddress(value.pointers().get(first))) {
      return;
    }
    String expected =
        width > 64
            ? spelling.scalar(type, value, bit, width)
            : cell(actual, spelling.scalar(type, value, bit, width));
    CType.Int representation =
        switch (type) {
          case CType.Int integer -> integer;
          case CType.Enumeration enumeration -> enumeration.underlying();
          default -> throw new IllegalArgumentException("no integer: " + type);
        };
    if (width > 64) {
      out.line(OwnNames.mark("expect_true(%s == %s);").formatted(actual.text(), expected));
    } else if (width == 64 && !representation.signed()) {
      out.line(OwnNames.mark("expect_unsigned(%s, %s);").formatted(actual.text(), expected));
    } else {
      out.line(OwnNames.mark("expect_int(%s, %s);").formatted(actual.text(), expected));
    }
  }

  private void floating(CType.Floating type, long offset, Lvalue actual) {
    if (skipped.touches(offset, (type.valueBits() + 7) / 8)) {
      OptionalDouble tolerance = skipped.tolerance(offset, (type.valueBits() + 7) / 8);
      if (tolerance.isPresent() && FloatingLiterals.supports(type)) {
        String expected = FloatingLiterals.withoutPayload(type, value, offset * 8);
        out.call(
            OwnNames.mark("expect_near"),
            List.of(actual.text(), expected, tolerance(tolerance.getAsDouble())),
            ";");
      }
      return;
    }
    if (!FloatingLiterals.supports(type)) {
      int from = Math.toIntExact(offset);
      bytes(actual.addressOf(offset), from, Math.toIntExact(from + type.sizeBytes()));
      return;
    }
    String check = OwnNames.mark(type.valueBits() == 80 ? "expect_long_double" : "expect_double");
    String expected = FloatingLiterals.withoutPayload(type, value, offset * 8);
    out.line("%s(%s, %s);".formatted(check, actual.text(), cell(actual, expected)));
  }

  private void pointer(CType.Pointer type, long offset, Lvalue actual, String checked) {
    if (skipped.touches(offset, type.sizeBytes())) {
      return;
    }
    PointerTarget target = value.targetAt(offset);
    if (target instanceof PointerTarget.Null
        && value.bits(offset * 8, 8 * (int) type.sizeBytes()) != 0) {
      return; // a number in untyped memory
    }
    Optional<String> expected = addresses.of(target, type);
    if (expected.isPresent()) {
      out.line(OwnNames.mark("expect_pointer(%s, %s);").formatted(checked, expected.get()));
    } else if (!(skipped.pointer(offset).orElse(target) instanceof PointerTarget.Into into
        && pointees.write(type, into, actual.operand(), checked, this::ofPointee, out))) {
      out.line(OwnNames.mark("expect_not_null(%s);").formatted(checked));
    }
  }

  Optional<CType.Field> writtenMember(CType.Record union, long offset, Set<Accesses.Span> spans) {
    return UnionMembers.written(union, value, offset, spans, addresses.members);
  }

  private Comparisons ofPointee(Contents contents, SkippedBytes.Mask mask) {
    return new Comparisons(
        addresses, names, out, contents.value(), mask, ValueSpelling.PLAIN, pointees);
  }

  private void union(CType.Record type, long offset, Lvalue actual) {
    Optional<CType.Field> member =
        addresses.initialisesPartly()
            ? UnionMembers.smallest(type, value, offset, addresses.members)
            : UnionMembers.choose(type, value, offset, addresses.members);
    boolean whole =
        !skipped.touches(offset, type.sizeBytes())
            || member.filter(it -> addresses.members.contains(it.name())).isPresent();
    boolean pointers = !value.pointers().subMap(offset, offset + type.sizeBytes()).isEmpty();
    if (member.isPresent() && (whole || pointers)) {
      member(type, member.get(), offset, actual);
      return;
    }
    BitSet compared = TypeBytes.values(type);
    value
        .pointers()
        .subMap(offset, offset + type.sizeBytes())
        .forEach(
            (at, target) ->
                compared.clear(Math.toIntExact(at - offset), Math.toIntExact(at - offset) + 8));
    int from = Math.toIntExact(offset);
    for (int i = 0; i < type.sizeBytes(); i++) {
      if (skipped.touches(from + i, 1)) {
        compared.clear(i);
      }
    }
    for (int i = compared.nextSetBit(0); i >= 0; ) {
      int end = compared.nextClearBit(i);
      bytes(actual.addressOf(offset + i), from + i, from + end);
      i = compared.nextSetBit(end);
    }
  }

  void bytes(String address, int from, int to) {
    Lvalue all = new Lvalue("((const unsigned char *)(" + address + "))", from);
    int done = from;
    for (int start = from, end = from; start < to; start = end) {
      while (end < to && value.byteAt(end) == value.byteAt(start)) {
        end++;
      }
      if (end - start >= LOOP_BYTES) {
        if (done < start) {
          literalBytes(all.text() + " + " + (done - from), done, start);
        }
        loop(CType.Int.OCTET, start - from, end - from, start, all);
        done = end;
      }
    }
    if (done == from) {
      literalBytes(address, from, to);
    } else if (done < to) {
      literalBytes(all.text() + " + " + (done - from), done, to);
    }
  }

  private void literalBytes(String address, int from, int to) {
    byte[] expected = Arrays.copyOfRange(value.bytes(), from, to);
    boolean text = isText(expected);
    List<String> pieces = text ? CharacterText.strings(expected) : new ArrayList<>();
    for (int at = 0; !text && at < expected.length; at += LINE_BYTES) {
      pieces.add(
          literal(Arrays.copyOfRange(expected, at, Math.min(at + LINE_BYTES, expected.length))));
    }
    out.call(
        OwnNames.mark("expect_bytes"),
        List.of(address, Integer.toString(to - from), joined(pieces, out)),
        ";");
  }

  /** A string literal of bytes: in hexadecimal, unless they are text. */
  static String literal(byte[] bytes) {
    return isText(bytes)
        ? CharacterText.string(bytes)
        : '"' + HexFormat.of().withPrefix("\\x").formatHex(bytes) + '"';
  }

  private static boolean isText(byte[] bytes) {
    return IntStream.range(0, bytes.length).allMatch(i -> CharacterText.readable(bytes[i]));
  }

  /** Adjacent literals as an argument of {@link CodeText#call}, one on each line. */
  public static String joined(List<String> literals, CodeText out) {
    return String.join("\n" + " ".repeat(out.indent() + 2 * CodeText.INDENT), literals);
  }

  private void array(CType element, long count, long offset, Lvalue actual) {
    long size = element.sizeBytes();
    CType leaf = element;
    while (leaf instanceof CType.Array inner) {
      leaf = inner.element();
    }
    boolean whole = count > 0 && size > 0 && !skipped.touches(offset, count * size);
    boolean characters = element.isChar();
    boolean runs = whole && LargeValues.hasFewRuns(value, offset, count * size, size);
    if (whole && characters && !runs) {
      characters(Math.toIntExact(offset), Math.toIntExact(count), actual);
      return;
    }
    if (!whole && size == 1 && element instanceof CType.Int && count >= TABLE_ELEMENTS) {
      knownBytes(actual.text(), Math.toIntExact(offset), Math.toIntExact(offset + count));
      return;
    }
    if (whole
        && !runs
        && count * (size / Math.max(1, leaf.sizeBytes())) >= TABLE_ELEMENTS
        && fitsTable(leaf)) {
      table(element, count, leaf, offset, actual);
      return;
    }
    for (long i = 0; i < count; ) {
      long end = i + 1;
      while (end < count && whole && sameElements(offset + i * size, offset + end * size, size)) {
        end++;
      }
      if (end - i >= LOOP_ELEMENTS) {
        loop(element, i, end, offset + i * size, actual);
      } else {
        for (long k = i; k < end; k++) {
          any(element, offset + k * size, actual.element(k, offset + k * size));
        }
      }
      i = end;
    }
  }

  private boolean sameElements(long one, long other, long size) {
    for (long i = 0; i < size; i++) {
      if (value.byteAt(Math.toIntExact(one + i)) != value.byteAt(Math.toIntExact(other + i))
          || !Objects.equals(value.pointers().get(one + i), value.pointers().get(other + i))
          || !skipped.pointer(one + i).equals(skipped.pointer(other + i))) {
        return false;
      }
    }
    return true;
  }

  /** Equal elements from one index to before another, which start at an offset. */
  private void loop(CType element, long from, long to, long offset, Lvalue actual) {
    Names inside = names.nested();
    String index = inside.fresh("i");
    out.open("{");
    out.line("int " + index + ";").blank();
    out.open("for (%1$s = %2$d; %1$s < %3$d; %1$s++) {".formatted(index, from, to));
    out.line(OwnNames.mark("farkas_index = ") + index + ";");
    new Comparisons(addresses, inside, out, value, skipped, spelling, PointeeChecks.NONE)
        .any(element, offset, new Lvalue(actual.operand() + "[" + index + "]", offset));
    out.close("}");
    out.line(OwnNames.mark("farkas_index = -1;"));
    out.close("}");
  }

  private static boolean fitsTable(CType leaf) {
    return switch (leaf) {
      case CType.Int integer -> integer.widthBits() <= 64 && integer.kind() != CType.IntKind.CHAR;
      case CType.Enumeration _ -> true;
      case CType.Floating floating -> floating.valueBits() == 32 || floating.valueBits() == 64;
      case CType.Void _,
          CType.Pointer _,
          CType.Array _,
          CType.Function _,
          CType.Opaque _,
          CType.Record _ ->
          false;
    };
  }

  private void characters(int offset, int count, Lvalue actual) {
    int length = count;
    while (length > 0 && value.byteAt(offset + length - 1) == 0) {
      length--;
    }
    byte[] text = Arrays.copyOfRange(value.bytes(), offset, offset + length);
    List<String> literals = CharacterText.strings(text);
    if (literals.size() == 1) {
      out.call(OwnNames.mark("expect_chars"), List.of(actual.text(), literals.getFirst()), ";");
      return;
    }
    out.line(OwnNames.mark("expect_chars(") + actual.text() + ",");
    String before = " ".repeat(CodeText.INDENT);
    for (int i = 0; i < literals.size(); i++) {
      out.line(before + literals.get(i) + (i + 1 < literals.size() ? "" : ");"));
    }
  }

  private void table(CType element, long count, CType leaf, long offset, Lvalue actual) {
    String name = names.nested().fresh(Names.fromPath(actual.text()) + "_after");
    CType type = new CType.Array(element, count);
    int from = Math.toIntExact(offset);
    byte[] part =
        Arrays.copyOfRange(
            value.bytes(), from, Math.toIntExact(from + count * element.sizeBytes()));
    ObjectValue expected =
        new ObjectValue(
            leaf instanceof CType.Floating floating
                ? FloatingLiterals.withoutPayloads(floating, part)
                : part,
            new TreeMap<>());
    Place place = new Place(name, element, count, true, spelling.ofPart(leaf, offset * 8));
    Initialiser elements = new ObjectInitialisers(addresses, id -> true, true, expected).of(place);
    if (!(element instanceof CType.Array || element instanceof CType.Floating)) {
      String start =
          OwnNames.mark("expect_array(%s, %s, ")
              .formatted(actual.text(), Declarators.spell(type).orElseThrow());
      // The macro makes a compound literal, which needs braces even around a string.
      Initialiser list =
          elements instanceof Initialiser.Characters
              ? new Initialiser.Braces(List.of(new Initialiser.Item("", elements)))
              : elements;
      out.line(start + list.layOut(out.indent() + start.length(), out.indent()) + ");");
      return;
    }
    out.open("{");
    String head = "static " + Declarators.declare(type, name, true).orElseThrow() + " = ";
    out.line(head + elements.layOut(out.indent() + head.length(), out.indent()) + ";");
    out.blank();
    out.line(
        "%s(%s, %s, sizeof(%s));"
            .formatted(
                OwnNames.mark(leaf instanceof CType.Floating ? "expect_doubles" : "expect_ints"),
                actual.text(),
                name,
                Declarators.spell(leaf).orElseThrow()));
    out.close("}");
  }
}
