package org.farkas.source.entries;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.entries.Preparation.Argument;
import org.farkas.source.entries.Preparation.Call;
import org.farkas.source.entries.Preparation.Handle;
import org.farkas.source.entries.Preparation.Input;
import org.farkas.source.entries.Preparation.Output;
import org.farkas.source.entries.Preparation.Step;
import org.jspecify.annotations.NullMarked;

/** Derives the calls of a prepared entry from the types of its functions. */
@NullMarked
final class PreparationBuilder {
  /** Further handles of a unit stay ordinary inputs. */
  private static final int MAX_HANDLES = 4;

  /** In an automatic entry, only the last steps choose among all operations, to keep it small. */
  private static final int FULL_STEPS = 2;

  private static final int FILLING_CHOICES = 2;

  private static final CType.Int COUNT =
      new CType.Int("unsigned short", 16, false, CType.IntKind.OTHER, 2);

  private final FunctionInfo unit;
  private final List<Constructor> constructors;
  private final List<FunctionInfo> operations;
  private final HandleTypes types;
  private final List<Input> parameters = new ArrayList<>();
  private final List<Handle> handles = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Argument> unitArguments = new ArrayList<>();

  private final int pointerBytes;
  private final boolean automatic;
  private int stepsLeft;

  private PreparationBuilder(PreparedEntry entry, SourceModel source) {
    this.unit = source.function(entry.unit()).orElseThrow();
    this.constructors =
        functions(entry.constructors(), source).stream()
            .flatMap(each -> Constructor.of(each).stream())
            .toList();
    this.operations = functions(entry.operations(), source);
    this.types = HandleTypes.builtBy(constructors);
    this.pointerBytes = source.pointerBytes();
    this.automatic = entry.automatic();
    this.stepsLeft = entry.steps();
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
    return Optional.of(new PreparationBuilder(entry, source).finish(entry, source));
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
          .ifPresent(
              setup -> addStep(List.of(call(setup, Optional.empty())), false, Optional.empty()));
    }
    List.copyOf(parameters.subList(0, unit.type().parameters().size()))
        .forEach(this::buildArgument);
    for (VariableInfo variable : source.variables()) {
      if (entry.variables().contains(variable.irName())) {
        for (HandleTypes.Member member : types.in(variable.type())) {
          String place = variable.name() + member.path();
          buildHandle(member.type(), Optional.empty(), place, nameOf(place), Set.of());
        }
      }
    }
    addOperations(stepsLeft, operations);
    return new Preparation(entry, parameters, handles, steps, new Call(unit, unitArguments));
  }

  private void addOperations(int count, List<FunctionInfo> choices) {
    for (int i = 0; i < count; i++) {
      List<Call> calls = new ArrayList<>();
      choices.stream()
          .limit(automatic && stepsLeft > FULL_STEPS ? FILLING_CHOICES : choices.size())
          .forEach(each -> calls.addAll(operationCalls(each)));
      addStep(calls, true, Optional.empty());
      stepsLeft -= calls.isEmpty() ? 0 : 1;
    }
  }

  private void buildArgument(Input input) {
    for (HandleTypes.Member member : types.inArgument(unit, input.position())) {
      if (!member.path().isEmpty()) {
        buildHandle(
            member.type(), Optional.of(input), member.path(), nameOf(member.path()), Set.of());
        continue;
      }
      Optional<Handle> handle =
          buildHandle(member.type(), Optional.empty(), "", input.parameter().name(), Set.of());
      if (handle.isPresent()) {
        unitArguments.set(
            input.index(),
            types.of(input.type()).isPresent() ? handle.get() : new Output(handle.get()));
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
    List<Constructor> usable = new ArrayList<>();
    for (Constructor constructor : constructors) {
      if (constructor.type().equals(type)
          && types.takenBy(constructor.function()).stream()
              .allMatch(each -> provide(each, outer))) {
        usable.add(constructor);
      }
    }
    if (usable.isEmpty()) {
      return Optional.empty();
    }
    if (type.complete() && !types.takenBy(usable.getFirst().function()).isEmpty()) {
      // An iterator or a node is made from a container, which should have contents by then.
      addOperations(
          Math.ceilDiv(stepsLeft, 2),
          operations.stream().filter(each -> !each.equals(unit)).toList());
    }
    boolean inPlace = usable.getFirst().form().inPlace();
    Handle handle =
        new Handle(
            handles.size(),
            name,
            type,
            holder,
            place,
            storage(name, type, usable.getFirst()),
            inPlace);
    addStep(
        usable.stream()
            .filter(each -> each.form().inPlace() == inPlace)
            .map(each -> call(each.function(), Optional.of(handle)))
            .toList(),
        false,
        Optional.of(handle));
    handles.add(handle);
    return Optional.of(handle);
  }

  private Optional<Input> storage(String name, CType.Record type, Constructor constructor) {
    if (!type.complete()) {
      return Optional.empty();
    }
    CType pointer = new CType.Pointer(type, false, pointerBytes);
    CType kept =
        constructor.form().inPlace() ? pointer : new CType.Pointer(pointer, false, pointerBytes);
    String unique = Preparation.STORAGE + handles.size() + "_" + name;
    parameters.add(control(parameters.size(), unique, kept));
    return Optional.of(parameters.getLast());
  }

  private boolean provide(CType.Record type, Set<CType.Record> waiting) {
    String name =
        constructors.stream()
            .map(Constructor::function)
            .flatMap(each -> each.parameters().stream())
            .filter(each -> type.complete() && !each.name().isEmpty())
            .filter(each -> types.of(each.declaredType()).equals(Optional.of(type)))
            .map(FunctionInfo.Parameter::name)
            .findFirst()
            .orElse(type.spelling().replaceFirst("^(struct|union) ", "") + "_handle");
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
    List<CType.Record> taken = types.takenBy(operation);
    if (taken.isEmpty()) {
      return List.of(call(operation, Optional.empty()));
    }
    if (taken.stream().anyMatch(type -> firstOf(type).isEmpty())) {
      return List.of();
    }
    Call first = call(operation, Optional.empty());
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

  /**
   * A call with the handles built so far, and new inputs for the rest.
   *
   * @param builds the handle of which the function is a constructor
   */
  private Call call(FunctionInfo function, Optional<Handle> builds) {
    List<CType> parameterTypes = CallSequence.parameterTypes(function);
    int own = Constructor.of(function).map(Constructor::position).orElse(-1);
    List<Argument> arguments = new ArrayList<>();
    for (int i = 0; i < parameterTypes.size(); i++) {
      Optional<Handle> handle = types.of(parameterTypes.get(i)).flatMap(this::firstOf);
      Optional<Handle> written =
          i == own && builds.isPresent()
              ? builds
              : types.replacedThrough(function, i).flatMap(this::firstOf);
      if (written.isPresent()) {
        arguments.add(written.get().inPlace() ? written.get() : new Output(written.get()));
      } else if (handle.isPresent()) {
        arguments.add(handle.get());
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
