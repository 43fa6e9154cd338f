package org.farkas.harness;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.harness.script.Operand;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** The expressions for the calls and arguments of one entry. */
@NullMarked
final class CallExpressions {
  private final ScriptFrame frame;

  /** By the id of an instance, the class that its call asks for. */
  private final Map<Integer, String> declared = new HashMap<>();

  /** By that id, the class of the recipe that is being written. */
  private final Map<Integer, String> built = new HashMap<>();

  CallExpressions(ScriptFrame frame, List<Instance> instances) {
    this.frame = frame;
    instances.forEach(each -> declared.put(each.id(), each.type()));
  }

  String text(CppCall call) {
    return call.text(values(call));
  }

  List<String> values(CppCall call) {
    return call.arguments().stream().map(this::expression).toList();
  }

  private String expression(CppArgument argument) {
    return switch (argument) {
      case CppArgument.Value it -> "((" + it.type() + ")" + frame.input(it.parameter()) + ")";
      case CppArgument.Reference it -> at(it.type(), frame.input(it.parameter()));
      case CppArgument.Text it ->
          "((" + it.type() + ")(const char *)" + frame.input(it.parameter()) + ")";
      case CppArgument.Length it ->
          "((" + it.type().replace("std::size_t", "__SIZE_TYPE__") + ")" + count(it) + ")";
      case CppArgument.Listed it -> {
        String first = "(const %s *)%s".formatted(it.element(), frame.input(it.parameter()));
        yield "%s(%s, %s%s)"
            .formatted(it.type(), first, it.text() ? "(__SIZE_TYPE__)" : first + " + ", count(it));
      }
      case CppArgument.Shared(int id) -> at(Objects.requireNonNull(declared.get(id)), address(id));
      case CppArgument.Callback it ->
          "(%1$s == 1 ? static_cast<%2$s>(nullptr) : static_cast<%2$s>(&%3$s))"
              .formatted(
                  it.selector() < 0 ? "0" : frame.input(it.selector()),
                  it.type(),
                  it.stub().owner());
      case CppArgument.Composite it -> choice(it.composed());
      case CppArgument.Self(int id) -> at(Objects.requireNonNull(built.get(id)), self(id));
      case Instance it -> "static_cast<" + it.passing().parameterType() + ">(" + passed(it) + ")";
    };
  }

  /** The number of elements that a selector asks for. */
  private String count(CppArgument array) {
    int capacity = array.alternatives() - 1;
    return array.selector() < 0
        ? Integer.toString(capacity)
        : "(%1$s < %2$d ? %1$s : %2$d)".formatted(frame.input(array.selector()), capacity);
  }

  private String choice(CppArgument.Composed value) {
    IntFunction<String> form = index -> value.text(index, (part, _) -> expression(part));
    return IntStream.range(0, value.forms().size())
        .filter(index -> index != value.usual())
        .mapToObj(
            index ->
                frame.input(value.selector()) + " == " + index + " ? " + form.apply(index) + " : ")
        .collect(Collectors.joining("", "(", form.apply(value.usual()) + ")"));
  }

  private String passed(Instance object) {
    if (!object.passing().owner().isEmpty()) {
      return owner(object);
    }
    String address =
        object.same() < 0
            ? address(object.id())
            : "(%s == %d ? %s : %s)"
                .formatted(
                    frame.input(object.selector()),
                    Instance.SAME,
                    address(object.same()),
                    address(object.id()));
    return object.passing().use() == CppArgument.Use.ADDRESS
        ? typed(object.type(), address)
        : at(object.type(), address);
  }

  /** The address of an instance, as that of the class that its call asks for; or null. */
  String address(int instance) {
    return frame.pointer(slot(instance));
  }

  Operand.Slot slot(int instance) {
    return frame.slot("object " + instance);
  }

  /** The name of the storage for the smart pointer that is passed in place of an instance. */
  static String ownerName(Instance object) {
    return "__farkas_owner" + object.id();
  }

  String owner(Instance object) {
    return at(object.passing().owner(), "(void *)" + frame.storage(ownerName(object)));
  }

  /** Declares the {@link #self} of a recipe. */
  void declareSelf(Instance object, CppArgument.Recipe recipe) {
    built.put(object.id(), recipe.type());
  }

  /** The address of the object that is being prepared, as that of its own class. */
  String self(int instance) {
    return frame.pointer(selfSlot(instance));
  }

  Operand.Slot selfSlot(int instance) {
    return frame.slot("self " + instance);
  }

  /** The object at an address without a type. */
  static String at(String type, String address) {
    return "(*" + typed(type, address) + ")";
  }

  static String typed(String type, String pointer) {
    return "static_cast<__typeof__(" + type + ") *>(" + pointer + ")";
  }
}
