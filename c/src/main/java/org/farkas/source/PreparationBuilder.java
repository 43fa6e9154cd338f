package org.farkas.source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.Preparation.Argument;
import org.farkas.source.Preparation.Call;
import org.farkas.source.Preparation.Handle;
import org.farkas.source.Preparation.Input;
import org.farkas.source.Preparation.Output;
import org.farkas.source.Preparation.Step;
import org.jspecify.annotations.NullMarked;

/** Derives the calls of a prepared entry from the types of its functions. */
@NullMarked
final class PreparationBuilder {
  /** Further handles of a unit stay ordinary inputs. */
  private static final int MAX_HANDLES = 4;

  private static final CType.Int COUNT =
      new CType.Int("unsigned short", 16, false, CType.IntKind.OTHER, 2);

  private final FunctionInfo unit;
  private final List<FunctionInfo> constructors;
  private final List<Input> parameters = new ArrayList<>();
  private final List<Handle> handles = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Argument> unitArguments = new ArrayList<>();

  private PreparationBuilder(FunctionInfo unit, List<FunctionInfo> constructors) {
    this.unit = unit;
    this.constructors = constructors;
  }

  static Optional<Preparation> build(PreparedEntry entry, SourceModel source) {
    boolean callable =
        Stream.of(
                List.of(entry.unit(), entry.setup(), entry.precondition()),
                entry.constructors(),
                entry.operations())
            .flatMap(List::stream)
            .filter(name -> !name.isEmpty())
            .allMatch(name -> source.function(name).filter(Preparation::canCall).isPresent());
    if (!callable || entry.unit().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new PreparationBuilder(
                source.function(entry.unit()).orElseThrow(),
                functions(entry.constructors(), source))
            .finish(entry, source));
  }

  private static List<FunctionInfo> functions(List<String> names, SourceModel source) {
    return names.stream().flatMap(name -> source.function(name).stream()).toList();
  }

  private Preparation finish(PreparedEntry entry, SourceModel source) {
    for (int i = 0; i < unit.parameters().size(); i++) {
      unitArguments.add(input(unit, i, CallSequence.nameOf(unit.parameters().get(i), i)));
    }
    if (!entry.setup().equals(entry.unit())) {
      source
          .function(entry.setup())
          .ifPresent(setup -> addStep(List.of(call(setup, List.of())), false, Optional.empty()));
    }
    List.copyOf(parameters.subList(0, unitArguments.size())).forEach(this::buildArgument);
    for (VariableInfo variable : source.variables()) {
      if (entry.variables().contains(variable.irName())) {
        for (HandleTypes.Member member : HandleTypes.in(variable.type())) {
          String place = variable.name() + member.path();
          buildHandle(member.type(), Optional.empty(), place, nameOf(place), Set.of());
        }
      }
    }
    for (int i = 0; i < entry.steps(); i++) {
      List<Call> calls = new ArrayList<>();
      functions(entry.operations(), source).forEach(each -> calls.addAll(operationCalls(each)));
      addStep(calls, true, Optional.empty());
    }
    return new Preparation(entry, parameters, handles, steps, new Call(unit, unitArguments));
  }

  private void buildArgument(Input input) {
    for (HandleTypes.Member member : HandleTypes.inArgument(input.type())) {
      if (!member.path().isEmpty()) {
        buildHandle(
            member.type(), Optional.of(input), member.path(), nameOf(member.path()), Set.of());
        continue;
      }
      Optional<Handle> handle =
          buildHandle(member.type(), Optional.empty(), "", input.parameter().name(), Set.of());
      if (handle.isPresent()) {
        unitArguments.set(input.index(), handle.get());
        parameters.set(
            input.index(), control(input.index(), Preparation.UNUSED + input.index(), COUNT));
      }
    }
  }

  private static String nameOf(String place) {
    return place.substring(place.lastIndexOf('.') + 1) + (place.contains(".") ? "" : "_handle");
  }

  /**
   * Adds the step that builds a handle, after those for the handles that its constructor takes.
   *
   * @param waiting the types whose constructors need this handle
   */
  private Optional<Handle> buildHandle(
      CType.Record type,
      Optional<Input> holder,
      String place,
      String name,
      Set<CType.Record> waiting) {
    if (handles.size() >= MAX_HANDLES || waiting.contains(type)) {
      return Optional.empty();
    }
    Set<CType.Record> outer = new HashSet<>(waiting);
    outer.add(type);
    List<FunctionInfo> usable = new ArrayList<>();
    for (FunctionInfo constructor : constructors) {
      if (HandleTypes.builtBy(constructor).equals(Optional.of(type))
          && HandleTypes.takenBy(constructor).stream().allMatch(each -> provide(each, outer))) {
        usable.add(constructor);
      }
    }
    if (usable.isEmpty()) {
      return Optional.empty();
    }
    Handle handle = new Handle(handles.size(), name, type, holder, place);
    addStep(
        usable.stream().map(each -> call(each, List.of(new Output(handle)))).toList(),
        false,
        Optional.of(handle));
    handles.add(handle);
    return Optional.of(handle);
  }

  private boolean provide(CType.Record type, Set<CType.Record> waiting) {
    String name = type.spelling().replaceFirst("^(struct|union) ", "") + "_handle";
    return firstOf(type).isPresent()
        || buildHandle(type, Optional.empty(), "", name, waiting).isPresent();
  }

  private Optional<Handle> firstOf(CType.Record type) {
    return handles.stream().filter(each -> each.type().equals(type)).findFirst();
  }

  /** One call for each handle that an operation can take first; none if a handle is missing. */
  private List<Call> operationCalls(FunctionInfo operation) {
    if (operation.name().equals(unit.name())) {
      return List.of(earlierUnitCall());
    }
    List<CType.Record> taken = HandleTypes.takenBy(operation);
    if (taken.isEmpty()) {
      return List.of(call(operation, List.of()));
    }
    if (taken.stream().anyMatch(type -> firstOf(type).isEmpty())) {
      return List.of();
    }
    Call first = call(operation, List.of());
    Handle replaced = firstOf(taken.getFirst()).orElseThrow();
    int position = first.arguments().indexOf(replaced);
    List<Call> calls = new ArrayList<>();
    for (Handle handle : handles) {
      if (handle.type().equals(replaced.type())) {
        List<Argument> arguments = new ArrayList<>(first.arguments());
        arguments.set(position, handle);
        calls.add(new Call(operation, arguments));
      }
    }
    return calls;
  }

  /** Its inputs are named as in a {@link CallSequence}, so that the user's options apply. */
  private Call earlierUnitCall() {
    List<Argument> arguments = new ArrayList<>();
    for (Argument argument : unitArguments) {
      arguments.add(
          argument instanceof Input input
                  && handles.stream().noneMatch(each -> each.holder().equals(Optional.of(input)))
              ? input(unit, input.position(), numbered(input.parameter().name()))
              : argument);
    }
    return new Call(unit, arguments);
  }

  /** A call with the handles built so far, at most one output, and new inputs for the rest. */
  private Call call(FunctionInfo function, List<Output> outputs) {
    List<CType> types = CallSequence.parameterTypes(function);
    Deque<Output> pending = new ArrayDeque<>(outputs);
    pending.removeIf(_ -> HandleTypes.mutable(function.type().result()).isPresent());
    List<Argument> arguments = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      Optional<Handle> handle = HandleTypes.of(types.get(i)).flatMap(this::firstOf);
      if (handle.isPresent()) {
        arguments.add(handle.get());
      } else if (!pending.isEmpty() && HandleTypes.output(types.get(i)).isPresent()) {
        arguments.add(pending.remove());
      } else {
        String name = CallSequence.nameOf(function.parameters().get(i), i);
        arguments.add(input(function, i, numbered(function.name() + Preparation.SEPARATOR + name)));
      }
    }
    return new Call(function, arguments);
  }

  private void addStep(List<Call> calls, boolean repeated, Optional<Handle> builds) {
    if (calls.isEmpty()) {
      return;
    }
    List<CType.EnumConstant> choices =
        IntStream.range(0, calls.size())
            .mapToObj(i -> new CType.EnumConstant(calls.get(i).function().name(), i))
            .toList();
    steps.add(
        new Step(
            calls,
            calls.size() > 1
                ? Optional.of(
                    addControl(Preparation.CHOICE, new CType.Enumeration("", COUNT, choices)))
                : Optional.empty(),
            repeated ? Optional.of(addControl(Preparation.TIMES, COUNT)) : Optional.empty(),
            builds));
  }

  private String numbered(String name) {
    return CallSequence.numbered(name, steps.size() + 1);
  }

  private Input addControl(String name, CType type) {
    parameters.add(control(parameters.size(), numbered(name), type));
    return parameters.getLast();
  }

  private Input control(int index, String name, CType type) {
    return new Input(index, new FunctionInfo.Parameter(name, type), unit, -1);
  }

  private Input input(FunctionInfo owner, int position, String name) {
    FunctionInfo.Parameter declared = owner.parameters().get(position);
    parameters.add(
        new Input(
            parameters.size(),
            new FunctionInfo.Parameter(name, declared.declaredType(), declared.variableRows()),
            owner,
            position));
    return parameters.getLast();
  }
}
