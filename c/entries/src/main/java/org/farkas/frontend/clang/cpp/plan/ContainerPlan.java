package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isCopyConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isMoveConstructor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Composed;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Listed;
import org.farkas.source.CppArgument.Recipe;
import org.jspecify.annotations.NullMarked;

/** Plans the containers of the standard library that have a size of their own, and iterators. */
@NullMarked
record ContainerPlan(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
  private static final int ELEMENTS = 4;
  private static final int KEYS = 3;
  private static final int NESTED = 2;
  private static final String SEQUENCE =
      "std::(vector|deque|list|forward_list|initializer_list|basic_string|valarray)";
  private static final String SET = "std::(unordered_)?(multi)?set";
  private static final String ITERATOR =
      "__gnu_cxx::__normal_iterator|std::(__detail::)?_(Rb_tree|List|Deque|Node)_(const_)?iterator";

  /** Whether it is such a container, or an iterator into one. */
  static boolean handles(CXType type) {
    return CppTypes.template(type).matches(String.join("|", SEQUENCE, SET, CppTypes.MAP, ITERATOR));
  }

  /** Empty if its elements are not supported, or cannot be copied from a list. */
  Optional<CppArgument> of(CXType type, String name, Place place) {
    String template = CppTypes.template(type);
    if (template.matches(ITERATOR)) {
      String beyond = "an iterator that is not at the start of a separate container";
      return container(type, name, place, 1)
          .map(
              it ->
                  arguments.composed(
                      CppNames.unqualified(type),
                      place.prefix() + name,
                      List.of(it),
                      List.of(end(type, "begin")),
                      beyond));
    }
    return filled(CppNames.unqualified(type), CppTypes.item(type), name, place, 0);
  }

  /** The begin and the end of one container, if both parameters are its iterators. */
  Optional<List<CppArgument>> range(CXType first, CXType last, String name, Place place) {
    CXType iterator = CppTypes.referred(first);
    String type = CppNames.unqualified(iterator);
    if (!CppTypes.template(iterator).matches(ITERATOR)
        || !type.equals(CppNames.unqualified(CppTypes.referred(last)))) {
      return Optional.empty();
    }
    return container(iterator, name, place, 0)
        .map(
            it ->
                List.of(
                    passed(
                        first, name, Composed.of(type, end(iterator, "begin"), List.of(it)), place),
                    passed(
                        last,
                        name + "_end",
                        Composed.of(
                            type, end(iterator, "end"), List.of(new CppArgument.Shared(it.id()))),
                        place)));
  }

  private CppArgument passed(CXType parameter, String name, CppArgument value, Place place) {
    return parameter.kind() == CXType_LValueReference
        ? arguments.objects().variable(parameter, name, value, place)
        : value;
  }

  private static String end(CXType iterator, String which) {
    boolean constant =
        CppNames.unqualified(iterator).matches("[\\w:]+(const_iterator<|<const ).*")
            || CppNames.unqualified(iterator).matches("std::_Deque_iterator<.*, const .* &, .*");
    return "$0.%s%s()".formatted(constant ? "c" : "", which);
  }

  /** A variable for the container that an iterator belongs to. */
  private Optional<Instance> container(CXType iterator, String name, Place place, int least) {
    String own = name + "_container";
    Place inner = place.keeping();
    String template = CppTypes.template(iterator);
    if (template.startsWith("__gnu_cxx")) {
      CXType whole = CppTypes.argument(iterator, 1);
      String type = CppTypes.text(whole).orElse(CppNames.unqualified(whole));
      return (CppTypes.template(whole).equals("std::vector")
              ? filled(type, CppTypes.item(whole), own, inner, least)
              : arguments.temporary(whole, own, inner))
          .map(value -> variable(type, own, value));
    }
    CXType element = CppTypes.argument(iterator, 0);
    boolean keyed = template.matches(".*(Rb_tree|Node).*");
    boolean map = keyed && CppNames.of(element).startsWith("std::pair<const ");
    List<CXType> item =
        map
            ? List.of(CppTypes.argument(element, 0), CppTypes.argument(element, 1))
            : List.of(element);
    String kind =
        keyed
            ? (template.contains("Node") ? "unordered_" : "") + (map ? "map" : "set")
            : template.contains("List") ? "list" : "deque";
    String type =
        item.stream()
            .map(CppNames::unqualified)
            .collect(Collectors.joining(", ", "std::" + kind + "<", ">"));
    return filled(type, item, own, inner, least).map(value -> variable(type, own, value));
  }

  private Instance variable(String type, String name, CppArgument value) {
    Recipe recipe = arguments.objects().holding(type, value);
    return ObjectPlan.inVariable(signature.id(), name, type, -1, recipe, "", List.of());
  }

  private Optional<CppArgument> filled(
      String type, List<CXType> item, String name, Place place, int least) {
    if (!item.stream().allMatch(this::isCopyable)) {
      return Optional.empty();
    }
    String template = type.substring(0, type.indexOf('<'));
    int most = count(template, item, place);
    List<CXType> types = Collections.nCopies(most, item).stream().flatMap(List::stream).toList();
    Optional<List<CppArgument>> elements =
        arguments.parts(types, name, place.depth() > 0 ? place.withoutCalls() : place);
    if (elements.isEmpty()) {
      return Optional.empty();
    }
    List<CppArgument> parts = new ArrayList<>(elements.get());
    List<String> forms = new ArrayList<>();
    for (int size = least; size <= most; size++) {
      forms.add(type + "{" + list(size, item.size()) + "}");
    }
    int usual = forms.size() - 1;
    int selector = signature.selector(place.prefix() + name + "_size");
    Optional<CType> number = file.types().number(item.getFirst());
    if (template.equals("std::vector") && number.isPresent() && least == 0 && place.depth() <= 1) {
      most = BufferPlan.capacity(number.get());
      forms.add("$" + parts.size());
      parts.add(longer(type, item.getFirst(), place.prefix() + name, most));
    }
    String beyond = "a %s input with more than %d elements".formatted(template, most);
    return Optional.of(new Composed(selector, type, parts, forms, usual, beyond));
  }

  /** The solver chooses the length of this form, so it need not try each one. */
  private Listed longer(String type, CXType element, String name, int capacity) {
    return new Listed(
        signature.array(name + "_elements", file.types().pointerTo(element), capacity),
        signature.selector(name + "_length"),
        capacity,
        type,
        CppNames.unqualified(element),
        false);
  }

  private int count(String template, List<CXType> item, Place place) {
    if (item.stream().allMatch(each -> file.types().read(each).isPresent())) {
      return template.matches(SEQUENCE) ? ELEMENTS : KEYS;
    }
    // Polygons need three or four points.
    boolean objects =
        template.matches(SEQUENCE)
            && file.classes().isUsers(item.getFirst())
            && file.classes().own(item.getFirst(), CXCursor_FieldDecl).stream()
                .allMatch(each -> file.types().read(each.type()).isPresent());
    return objects && place.depth() <= 1 && signature.hasRoom() ? ELEMENTS : NESTED;
  }

  private static String list(int size, int width) {
    return width == 1
        ? Composed.placeholders(0, size)
        : IntStream.range(0, size)
            .mapToObj(i -> "{" + Composed.placeholders(i * width, width) + "}")
            .collect(Collectors.joining(", "));
  }

  /** Judges by the type's name and by its own declarations. */
  private boolean isCopyable(CXType type) {
    if (CppNames.of(type).matches(".*std::(unique_ptr|atomic|thread|future|promise)\\b.*")) {
      return type.kind() == CXType_Pointer || CppTypes.template(type).equals("std::shared_ptr");
    }
    if (!file.classes().isUsers(type)) {
      return true;
    }
    List<AstNode> constructors = file.classes().own(type, CXCursor_Constructor);
    Optional<AstNode> copy =
        constructors.stream()
            .filter(it -> clang_CXXConstructor_isCopyConstructor(it.cursor()) != 0)
            .findFirst();
    if (copy.isPresent()) {
      return CppClasses.isAvailable(copy.get()) && CppNames.isPublic(copy.get().cursor());
    }
    return constructors.stream()
            .noneMatch(it -> clang_CXXConstructor_isMoveConstructor(it.cursor()) != 0)
        && file.classes().own(type, CXCursor_FieldDecl).stream()
            .map(it -> it.canonicalType())
            .allMatch(this::isCopyable);
  }
}
