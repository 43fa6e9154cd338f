package org.farkas.jvm.seeds;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.MethodInsnNode;

/** Evaluates the calls with which tests write boxes, byte arrays and collections. */
@NullMarked
final class JdkValues {
  static final int MAX_ELEMENTS = 120;

  private static final Pattern BOXING =
      Pattern.compile("java/lang/\\w+\\.valueOf\\([ZCBSIJFD]\\)L(?!java/lang/String).*");
  private static final Pattern COLLECTION =
      Pattern.compile(
          "java/util/(\\w*(List|Set|Map|Deque)\\.(of|copyOf|<init>)|Arrays\\.asList"
              + "|Collections\\.(singleton|empty|unmodifiable)\\w*)");

  private JdkValues() {}

  /** Empty if it is no such call. The receiver comes first among the values. */
  static Optional<Cell> evaluate(MethodInsnNode call, List<? extends Cell> values) {
    String name = call.owner + "." + call.name;
    if (COLLECTION.matcher(name).matches()) {
      return Optional.of(collection(call, values));
    }
    if (values.isEmpty()) {
      return Optional.empty();
    }
    Cell first = values.getFirst();
    List<Datum> items = first.items;
    if (items != null
        && call.owner.startsWith("java/util/")
        && call.desc.matches("\\((Ljava/lang/Object;)+\\).*")
        && call.name.matches("add|put")) {
      values.stream().skip(1).forEach(each -> items.add(each.now()));
      return Optional.of(new Cell(1, Datum.unknown()));
    }
    if (first.datum instanceof Datum.Constant(Number number)
        && BOXING.matcher(name + call.desc).matches()) {
      return Optional.of(new Cell(1, new Datum.Constant(boxed(number, call.desc.charAt(1)))));
    }
    if (first.datum instanceof Datum.Constant(String text)
        && text.length() <= MAX_ELEMENTS
        && name.matches("java/lang/String\\.(getBytes|toCharArray)")) {
      return Optional.of(Cell.holding(text.chars().<Datum>mapToObj(Datum.Constant::new).toList()));
    }
    return Optional.empty();
  }

  private static Cell collection(MethodInsnNode call, List<? extends Cell> values) {
    boolean creates = call.name.equals("<init>");
    boolean copies = call.desc.matches("\\((\\[|Ljava/util/).*");
    List<Datum> items =
        copies
            ? Objects.requireNonNullElse(values.getLast().items, List.of())
            : creates ? List.of() : values.stream().map(Cell::now).toList();
    Cell result = creates ? values.getFirst() : new Cell(1, Datum.unknown());
    result.items = new ArrayList<>(items);
    return result;
  }

  private static Object boxed(Number number, char type) {
    return switch (type) {
      case 'Z' -> number.intValue() != 0;
      case 'C' -> (char) number.intValue();
      case 'B' -> number.byteValue();
      case 'S' -> number.shortValue();
      default -> number;
    };
  }
}
