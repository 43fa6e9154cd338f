package org.farkas.library.views;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiOperation.Purpose;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Domain;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.views.ViewPart.Input;
import org.farkas.library.views.ViewPart.Source;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** The calls that may show something of the objects of one type, each in several forms. */
@NullMarked
public final class Getters {
  private static final int MAX_FLAGS = 10;

  /** Without a count, a view asks for so many indexes, or so many opaque pointers. */
  private static final int INDEXES = 4;

  private static final int ITEMS = 8;

  private static final Pattern INDEX =
      Pattern.compile("(?i)[ikn]|\\d+|.*(idx|index)|pos|position|nth|at");
  private static final Pattern COUNT =
      Pattern.compile("(?i).*(size|count|len|length|num.*|elem.*|s)");

  private final LibraryApi api;
  private final MemberViews members;
  private final Views views;
  private final Learnt learnt;
  private final int type;

  /** For each getter that takes only its object, or an index or a key too, its forms. */
  final List<List<ViewPart>> plain = new ArrayList<>();

  final List<List<ViewPart>> indexed = new ArrayList<>();
  final List<List<ViewPart>> keyed = new ArrayList<>();

  /**
   * What a search has found out about the operations, by their indexes.
   *
   * @param pure those that change nothing
   * @param destructors those that release their only argument
   * @param mayCall whether a view may call the function with a name
   */
  public record Learnt(Set<Integer> pure, List<Integer> destructors, Predicate<String> mayCall) {}

  Getters(LibraryApi api, MemberViews members, Learnt learnt, int type) {
    this.api = api;
    this.members = members;
    this.views = members.views;
    this.learnt = learnt;
    this.type = type;
    List<Integer> all =
        IntStream.range(0, api.operations().size()).filter(this::mayObserve).boxed().toList();
    String own = api.declare(api.types().get(type).type(), "").toLowerCase(Locale.ROOT);
    UnaryOperator<String> common =
        labels(all.stream().map(it -> api.operations().get(it).name()).toList());
    UnaryOperator<String> labels =
        name -> {
          String label = common.apply(name);
          String start = label.substring(0, label.indexOf('_') + 1);
          return start.length() > 3
                  && own.contains(start.toLowerCase(Locale.ROOT))
                  && !label.matches(".*_(at|in|)")
              ? label.substring(start.length())
              : label;
        };
    List<List<ViewPart>> withIndex = new ArrayList<>();
    for (int each : all) {
      List<ViewPart> forms = formsOf(each, labels.apply(api.operations().get(each).name()));
      if (!forms.isEmpty()) {
        ViewPart first = forms.getFirst();
        boolean loops = first.takes(Source.INDEX) || first.takes(Source.INDEXED_ITEM);
        (loops ? withIndex : first.takes(Source.KEY) ? keyed : plain).add(forms);
      }
    }
    withIndex.stream().map(this::loopsOf).filter(it -> !it.isEmpty()).forEach(indexed::add);
  }

  private int subjectOf(ApiOperation operation) {
    List<Integer> bases = api.basesOf(api.types().get(type));
    return IntStream.range(0, operation.parameters().size())
        .filter(i -> operation.part(i).role() == Role.OBJECT)
        .filter(i -> operation.part(i).type() == type || bases.contains(operation.part(i).type()))
        .findFirst()
        .orElse(-1);
  }

  private boolean mayObserve(int index) {
    ApiOperation operation = api.operations().get(index);
    int subject = subjectOf(operation);
    if (subject < 0
        || !learnt.mayCall.test(operation.name())
        || operation.setsUp()
        || operation.isVariadic()
        || (operation.purpose() != Purpose.CALL && operation.purpose() != Purpose.VIEW)
        || MemberViews.BOOKKEEPING.matcher(lastWords(operation.name())).matches()) {
      return false;
    }
    return operation
        .cpp()
        .map(
            it ->
                operation.part(subject).isConstant()
                    && it.result().passing() != CppInterface.Passing.CONSTRUCTION
                    && !it.allocates()
                    && !it.simpleName()
                        .matches("c?r?begin|data|c_str|clone|operator(?!<<|\\[| bool).*")
                    && (it.form() instanceof CallForm.Range
                        ? it.simpleName().matches("c?end")
                        : !it.simpleName().matches("c?r?end")))
        .orElse(learnt.pure.contains(index) && !operation.part(subject).isByValue());
  }

  /** The name of a class or a prefix says nothing about a getter. */
  private static String lastWords(String name) {
    return name.replaceFirst("^.*::|^.*_(?=[^_]+_[^_]+$)", "")
        .replaceFirst("^(hash_?|memory_)(?=.)", "");
  }

  /** A label is the name of a getter without what all of them start with. */
  private static UnaryOperator<String> labels(List<String> names) {
    return name -> {
      String rest = name.replaceFirst("^.*::(?=\\w+$|operator)", "");
      for (int end = name.indexOf('_');
          end > 0 && !name.contains("::");
          end = name.indexOf('_', end + 1)) {
        String prefix = name.substring(0, end + 1);
        if (2 * names.stream().filter(it -> it.startsWith(prefix)).count() > names.size()
            && end + 1 < name.length()) {
          rest = name.substring(end + 1);
        }
      }
      return rest.replaceFirst("^(.*_)?[gG]et_?(?=[A-Za-z])", "")
          .replace("operator<<", "text")
          .replace("operator[]", "at")
          .replace("operator ", "")
          .replaceFirst("^c?end$", "length");
    };
  }

  private List<ViewPart> formsOf(int index, String label) {
    ApiOperation operation = api.operations().get(index);
    List<List<Input>> lists = List.of(List.of());
    for (int i = 0; i < operation.parameters().size(); i++) {
      List<Input> choices = inputsOf(operation, i);
      lists =
          lists.stream()
              .flatMap(
                  list ->
                      choices.stream()
                          .map(it -> Stream.concat(list.stream(), Stream.of(it)).toList()))
              .limit(MAX_FLAGS)
              .toList();
    }
    List<ViewPart> all = new ArrayList<>();
    for (List<Input> inputs : lists) {
      int[] outputs = positions(inputs, Set.of(Source.OUTPUT, Source.FRESH));
      if (outputs.length <= 1
          && positions(inputs, Set.of(Source.INDEX, Source.INDEXED_ITEM, Source.KEY)).length <= 1) {
        (outputs.length == 0
                ? resultForms(index)
                : outputForms(operation.part(outputs[0]), inputs.get(outputs[0])))
            .forEach(it -> all.add(ViewPart.ofGetter(label, index, it, inputs)));
      }
    }
    return all;
  }

  private static int[] positions(List<Input> inputs, Set<Source> kinds) {
    return IntStream.range(0, inputs.size())
        .filter(i -> kinds.contains(inputs.get(i).kind()))
        .toArray();
  }

  /** None if a view cannot give such an argument. */
  private List<Input> inputsOf(ApiOperation operation, int position) {
    ApiParameter parameter = operation.part(position);
    Function<Source, List<Input>> only = it -> List.of(new Input(it, 0));
    if (position == subjectOf(operation)) {
      return only.apply(Source.SUBJECT);
    }
    boolean isOutput = !parameter.isConstant() && !parameter.isByValue() && api.cpp().isEmpty();
    return switch (parameter.role()) {
      case NUMBER ->
          parameter.domain() == Domain.OPEN && !parameter.name().matches("(?i).*(flags|options)")
              ? only.apply(Source.INDEX)
              : Stream.concat(
                      Stream.of(0L).filter(_ -> parameter.domain() != Domain.CLOSED),
                      parameter.choices().stream()
                          .map(CType.EnumConstant::value)
                          .limit(parameter.domain() == Domain.CLOSED ? 1 : MAX_FLAGS))
                  .map(it -> new Input(Source.CONSTANT, it))
                  .toList();
      case LENGTH ->
          operation.part(parameter.partner()).isConstant()
              ? List.of()
              : List.of(new Input(Source.CONSTANT, ViewPart.OUTPUT_BYTES));
      case ANY -> api.cpp().isEmpty() ? only.apply(Source.INDEXED_ITEM) : List.of();
      case DATA ->
          isOutput && parameter.pointee().voidAsBytes().isByte() && parameter.partner() >= 0
              ? only.apply(Source.OUTPUT)
              : parameter.isConstant() && parameter.pointee().isChar()
                  ? only.apply(Source.KEY)
                  : List.of();
      case CELL, VARIABLE ->
          api.cpp().isEmpty() && parameter.partner() < 0 ? only.apply(Source.OUTPUT) : List.of();
      case OBJECT ->
          isOutput
                  && !api.types().get(parameter.type()).isState()
                  && api.sizeOf(api.types().get(parameter.type())) > 0
              ? only.apply(Source.OUTPUT)
              : freshStream(parameter);
      case NOTHING, REAL, END, CALLBACK, STREAM -> List.of();
    };
  }

  private List<Input> freshStream(ApiParameter parameter) {
    return IntStream.range(0, api.operations().size())
        .filter(_ -> parameter.cpp().filter(it -> it.spelling().equals("std::ostream")).isPresent())
        .filter(i -> api.operations().get(i).name().equals("std::ostringstream"))
        .limit(1)
        .mapToObj(i -> new Input(Source.FRESH, i))
        .toList();
  }

  private List<Form> resultForms(int index) {
    ApiOperation operation = api.operations().get(index);
    ApiParameter result = operation.result();
    Form form = views.resultOf(index).asResult();
    if (result.role() == Role.NOTHING
        || (result.type() == type && result.isByValue() && api.cpp().isPresent())) {
      return List.of();
    } else if (views.ofResult(index) != Form.NONE && members.mayOwn(form.view())) {
      // Without evidence, freeing is the safer guess: a fault only mutes a view, and a leak loses
      // the row.
      return Stream.concat(releases(Form.NONE).boxed(), Stream.of(Form.NONE))
          .map(it -> Form.ofObject(form.type(), members.ofResult(operation, it), true))
          .toList();
    }
    return withReleases(form, result);
  }

  private List<Form> outputForms(ApiParameter output, Input input) {
    if (input.kind() == Source.FRESH) {
      return List.of(views.resultOf((int) input.value()));
    }
    return switch (output.role()) {
      case DATA ->
          List.of(
              Form.of(
                  Form.Kind.CHARS,
                  new CType.Array(output.pointee().voidAsBytes(), ViewPart.OUTPUT_BYTES)));
      case OBJECT -> List.of(Form.inline(output.pointee(), views.ofType(output.type())));
      default -> withReleases(views.formOf(output, output.pointee()), output);
    };
  }

  /** A caller may own a pointer. A copy of the object itself would show nothing new. */
  private List<Form> withReleases(Form form, ApiParameter value) {
    boolean mayOwn =
        (form.kind() == Form.Kind.TEXT || form.kind() == Form.Kind.OBJECT)
            && !form.byValue()
            && !value.isConstant()
            && value.type() != type
            && api.cpp().isEmpty();
    return Stream.concat(
            Stream.of(form), releases(value.type()).filter(_ -> mayOwn).mapToObj(form::releasedBy))
        .toList();
  }

  /** The library's own destructors for a type come before {@code free}. */
  private IntStream releases(int target) {
    return learnt.destructors.stream()
        .filter(it -> api.operations().get(it).purpose() == Purpose.CALL)
        .filter(it -> api.operations().get(it).part(0).role() != Role.VARIABLE)
        .filter(
            it ->
                api.operations().get(it).part(0).type() == target
                    || api.operations().get(it).part(0).role() == Role.ANY)
        .collect(
            Collectors.collectingAndThen(
                Collectors.toList(),
                own -> IntStream.concat(own.stream().mapToInt(it -> it), free())));
  }

  private IntStream free() {
    return IntStream.range(0, api.operations().size())
        .filter(i -> api.operations().get(i).purpose() == Purpose.FREE)
        .filter(i -> api.operations().get(i).part(0).role() == Role.ANY);
  }

  private Stream<ViewPart> counts() {
    return Stream.concat(
            plain.stream().map(List::getFirst), views.get(views.ofType(type)).parts().stream())
        .filter(it -> it.isSingle() && !it.takes(Source.OUTPUT))
        .filter(it -> it.form().type() instanceof CType.Int number && !number.isBool())
        .filter(it -> COUNT.matcher(it.label()).matches());
  }

  /** The loops that may give a getter its indexes. The surer ones come first. */
  private List<ViewPart> loopsOf(List<ViewPart> forms) {
    ViewPart first = forms.getFirst();
    if (first.takes(Source.INDEXED_ITEM)) {
      return List.of(ViewPart.around(ViewPart.Kind.SPARSE, ITEMS, List.of(first)));
    }
    String name =
        api.operations()
            .get(first.operation())
            .part(positions(first.inputs(), Set.of(Source.INDEX))[0])
            .name();
    boolean isIndex = INDEX.matcher(name).matches();
    List<ViewPart> all = new ArrayList<>();
    counts()
        .filter(
            it ->
                isIndex
                    || it.label().toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT)))
        .forEach(
            count ->
                forms.forEach(
                    it -> all.add(ViewPart.around(ViewPart.Kind.COUNTED, 0, List.of(count, it)))));
    if (isIndex
        && first.form().type() instanceof CType.Pointer
        && !first.form().byValue()
        && !first.takes(Source.OUTPUT)) {
      all.add(ViewPart.around(ViewPart.Kind.UNTIL_NULL, 0, List.of(first)));
    }
    if (isIndex && api.cpp().isEmpty()) {
      forms.forEach(it -> all.add(ViewPart.around(ViewPart.Kind.SPARSE, INDEXES, List.of(it))));
    }
    return all;
  }

  /** The parts of a type of the C++ standard library, which need no trial. */
  List<ViewPart> ofStandardType() {
    Map<String, ViewPart> byName = new LinkedHashMap<>();
    plain.stream()
        .map(List::getFirst)
        .filter(it -> !it.takes(Source.FRESH))
        .forEach(
            it ->
                byName.put(
                    byName.containsKey(it.label()) ? it.label() + byName.size() : it.label(), it));
    if (!indexed.isEmpty()) {
      List<ViewPart> loop = new ArrayList<>(indexed.getFirst().getFirst().parts().subList(0, 1));
      indexed.forEach(it -> loop.add(it.getFirst().parts().getLast()));
      return List.of(ViewPart.around(ViewPart.Kind.COUNTED, 0, loop));
    }
    ViewPart test = byName.remove("has_value");
    if (test == null) {
      return List.copyOf(byName.values());
    }
    return byName.values().stream()
        .map(
            it ->
                it.label().equals("error")
                    ? ViewPart.around(ViewPart.Kind.EQUALS, 0, List.of(test, it.labelled("")))
                    : ViewPart.around(ViewPart.Kind.IF, 0, List.of(test, it.labelled(""))))
        .collect(
            Collectors.collectingAndThen(
                Collectors.toList(),
                it -> Stream.concat(Stream.of(test.labelled("ok")), it.stream()).toList()));
  }
}
