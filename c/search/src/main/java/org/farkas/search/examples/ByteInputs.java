package org.farkas.search.examples;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.exec.library.LengthNames;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the {@link ByteInput}s of a test. Lengths and end pointers are guessed from the names and
 * the order of parameters, members and variables; a wrong guess only wastes runs.
 */
@NullMarked
final class ByteInputs {
  /** Shorter arrays in structures hold names, keys and addresses. */
  private static final int MIN_ARRAY_BYTES = 16;

  private static final Pattern END =
      Pattern.compile("(?i)(.*(end|last|limit|stop|tail)|e)(_?p(tr)?)?_?");
  private static final Pattern CAPACITY = Pattern.compile("(?i).*(cap|alloc|max|size).*");

  /** An entry numbers the parameters of its calls, and puts the function's name before them. */
  private static final Pattern OF_CALL = Pattern.compile("(?:(.+)__)?(.+)\\$(\\d+)");

  private final InputVector inputs;

  /** The members of each structure, the parameters of each call, and the variables. */
  private final Map<String, List<Member>> groups = new LinkedHashMap<>();

  private final List<ByteInput> streams = new ArrayList<>();
  private final Set<Integer> visited = new HashSet<>();

  private record Member(String name, String path, int object, long offset, CType type) {
    ByteInput.Pointer pointer() {
      return new ByteInput.Pointer(object, offset);
    }

    boolean isNumber() {
      return type instanceof CType.Int number
          && number.kind() != CType.IntKind.BOOL
          && number.widthBits() <= Long.SIZE;
    }

    boolean isLength() {
      return isNumber() && LengthNames.isLength(name);
    }

    boolean isEnd() {
      return type instanceof CType.Pointer && END.matcher(name).matches();
    }
  }

  private ByteInputs(InputVector inputs) {
    this.inputs = inputs;
  }

  /** Streams first, then those nearest to the parameters. */
  static List<ByteInput> of(InputVector inputs) {
    ByteInputs finder = new ByteInputs(inputs);
    finder.walk();
    List<ByteInput> all = new ArrayList<>(finder.streams);
    Set<List<Integer>> known = new HashSet<>();
    finder.groups.forEach(
        (name, group) -> {
          for (int i = 0; i < group.size(); i++) {
            finder
                .input(group, i, name.startsWith("call"))
                .filter(each -> known.add(List.of(each.object(), each.start())))
                .ifPresent(all::add);
          }
        });
    return all;
  }

  private void walk() {
    Set<Integer> unused = PreparedInputs.withoutValue(inputs);
    Deque<Integer> pending = new ArrayDeque<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      if (object.origin() instanceof InputObject.Parameter && !unused.contains(id)) {
        Matcher call = OF_CALL.matcher(object.name());
        boolean numbered = call.matches();
        add(
            numbered ? "call " + call.group(1) + call.group(3) : "call",
            new Member(
                numbered ? call.group(2) : object.name(),
                object.name(),
                id,
                0,
                object.elementType()));
        pending.add(id);
      } else if (object.origin() instanceof InputObject.Global global
          && !global.foreignConstant()) {
        CType type =
            object.count() == 1
                ? object.elementType()
                : new CType.Array(object.elementType(), object.count());
        add("variables", new Member(object.name(), object.name(), id, 0, type));
        pending.add(id);
      } else if (object.origin() instanceof InputObject.StandardInput
          || object.origin() instanceof InputObject.StubResult) {
        pending.add(id);
      }
    }
    visited.addAll(pending);
    while (!pending.isEmpty()) {
      InputObject object = inputs.object(pending.remove());
      if (object.holdsInput()) {
        streams.add(
            new ByteInput(
                object.id(), 0, capacity(object, 0), false, List.of(), List.of(), List.of()));
      } else if (object.origin() instanceof InputObject.Pointee
          && !object.isBlank()
          && object.contents().element() instanceof CType.Record record) {
        addMembers(record, object.name(), object.id(), 0);
      }
      for (PointerTarget target : inputs.values().get(object.id()).pointers().values()) {
        if (target instanceof PointerTarget.Into into && visited.add(into.object())) {
          pending.add(into.object());
        }
      }
    }
  }

  /** A pointer to a cursor or to a number stands for what it points to. */
  private void add(String group, Member member) {
    if (member.type() instanceof CType.Record record) {
      addMembers(record, member.path(), member.object(), member.offset());
      return;
    }
    Optional<Member> indirect =
        target(member)
            .filter(into -> into.offsetBytes() == 0)
            .map(into -> inputs.object(into.object()))
            .filter(each -> !each.holdsInput() && !each.elementType().isByte() && each.count() > 0)
            .map(each -> new Member(member.name(), each.name(), each.id(), 0, each.elementType()))
            .filter(each -> each.isLength() || each.type() instanceof CType.Pointer);
    groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(indirect.orElse(member));
  }

  private void addMembers(CType.Record record, String path, int object, long offset) {
    for (CType.Field field : record.union() ? List.<CType.Field>of() : record.fields()) {
      if (!field.bitField()) {
        add(
            "structure %d %s".formatted(object, path),
            new Member(
                field.name(),
                ScalarCell.memberName(path, field.name()),
                object,
                offset + field.offsetBits() / Byte.SIZE,
                field.type()));
      }
    }
  }

  private Optional<PointerTarget.Into> target(Member member) {
    return member.type() instanceof CType.Pointer
            && inputs.values().get(member.object()).pointers().get(member.offset())
                instanceof PointerTarget.Into into
        ? Optional.of(into)
        : Optional.empty();
  }

  private boolean isBuffer(Member member) {
    return member.type() instanceof CType.Array array
        ? array.element().isByte() && array.count() >= MIN_ARRAY_BYTES
        : target(member)
            .map(into -> inputs.object(into.object()))
            .filter(each -> each.elementType().isByte())
            .isPresent();
  }

  private static OptionalInt capacity(InputObject object, int start) {
    return object.guessedCount()
        ? OptionalInt.empty()
        : OptionalInt.of((int) Math.max(0, object.count() - start - (object.terminated() ? 1 : 0)));
  }

  private Optional<ByteInput> input(List<Member> group, int index, boolean parameters) {
    Member member = group.get(index);
    if (!isBuffer(member) || member.isEnd()) {
      return Optional.empty();
    }
    if (member.type() instanceof CType.Array array) {
      List<ByteInput.Length> lengths = lengths(group, index, parameters);
      int capacity = (int) array.count() - (lengths.isEmpty() ? 1 : 0);
      return Optional.of(
          new ByteInput(
              member.object(),
              (int) member.offset(),
              OptionalInt.of(capacity),
              true,
              lengths,
              List.of(),
              List.of()));
    }
    InputObject buffer = inputs.object(target(member).orElseThrow().object());
    List<Member> cursors =
        groups.values().stream()
            .flatMap(List::stream)
            .filter(each -> target(each).filter(into -> into.object() == buffer.id()).isPresent())
            .toList();
    int start =
        cursors.stream()
            .mapToInt(each -> (int) target(each).orElseThrow().offsetBytes())
            .min()
            .orElseThrow();
    if (start < 0 || start >= buffer.count()) {
      return Optional.empty();
    }
    List<Member> ends =
        Stream.concat(
                cursors.stream(),
                group.stream().skip(index + 1L).limit(1).filter(each -> pointsToBytes(each.type())))
            .filter(Member::isEnd)
            .distinct()
            .toList();
    List<Member> last = ends.isEmpty() && cursors.size() > 1 ? List.of(cursors.getLast()) : ends;
    return Optional.of(
        new ByteInput(
            buffer.id(),
            start,
            capacity(buffer, start),
            !((CType.Pointer) member.type()).pointeeConst(),
            last.isEmpty() ? lengths(group, index, parameters) : List.of(),
            cursors.stream().filter(each -> !last.contains(each)).map(Member::pointer).toList(),
            last.stream().map(Member::pointer).toList()));
  }

  static boolean pointsToBytes(CType type) {
    return type instanceof CType.Pointer pointer
        && (pointer.pointee().isByte() || pointer.pointee() instanceof CType.Void);
  }

  /**
   * The lengths that follow a buffer, or else the one before it. In {@code (src, dst, srcSize,
   * dstSize)}, the second length is that of the second buffer.
   */
  private List<ByteInput.Length> lengths(List<Member> group, int index, boolean parameters) {
    int first = index;
    while (first > 0 && isBuffer(group.get(first - 1))) {
      first--;
    }
    List<Member> after =
        group.subList(index, group.size()).stream()
            .dropWhile(this::isBuffer)
            .takeWhile(each -> !isBuffer(each))
            .toList();
    List<Member> named = after.stream().filter(Member::isLength).toList();
    List<Member> found = new ArrayList<>();
    if (!named.isEmpty()) {
      found.add(named.get(Math.min(index - first, named.size() - 1)));
      if (!parameters && first == index) {
        named.stream()
            .skip(1)
            .limit(2)
            .filter(each -> CAPACITY.matcher(each.name()).matches())
            .forEach(found::add);
      }
    } else if (index > 0
        && group.get(index - 1).isLength()
        && (index < 2 || !isBuffer(group.get(index - 2)))) {
      found.add(group.get(index - 1));
    } else if (parameters
        && !after.isEmpty()
        && after.getFirst().isNumber()
        && after.getFirst().type() instanceof CType.Int number
        && !number.signed()
        && number.widthBits() > Byte.SIZE) {
      found.add(after.getFirst());
    }
    return found.stream().map(ByteInputs::length).toList();
  }

  private static ByteInput.Length length(Member number) {
    int bits = ((CType.Int) number.type()).widthBits();
    return new ByteInput.Length(
        number.object(),
        new ScalarCell(number.offset() * Byte.SIZE, bits, bits, number.type(), number.path()));
  }
}
