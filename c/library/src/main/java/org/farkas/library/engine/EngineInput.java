package org.farkas.library.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.library.api.StructMember;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.SampleData;
import org.farkas.library.views.Form;
import org.farkas.library.views.ViewPart;
import org.farkas.library.views.Views;
import org.farkas.rows.Argument;
import org.farkas.rows.Argument.Mode;
import org.farkas.rows.Place;
import org.farkas.rows.Step;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes the request that {@code input.c} reads. */
@NullMarked
final class EngineInput {
  private final LibraryApi api;
  private final Map<String, Integer> indexes = new HashMap<>();

  private final List<String> samplePaths;

  private EngineInput(LibraryApi api, List<LibrarySearch.Sample> samples) {
    this.api = api;
    this.samplePaths = samples.stream().map(LibrarySearch.Sample::path).toList();
    IntStream.range(0, api.operations().size())
        .forEach(
            i ->
                indexes.putIfAbsent(
                    api.operations().get(i).name() + api.operations().get(i).overload(), i));
  }

  static EngineProtocol.Request of(LibraryApi api, LibrarySearch.Request request) {
    LibrarySearch.Surroundings surroundings = request.surroundings();
    EngineInput input = new EngineInput(api, surroundings.samples());
    return new EngineProtocol.Request(
        settings(request, false),
        request.slots(),
        request.wanted().stream().boxed().toList(),
        request.mutants().length(),
        request.mutants().stream().boxed().toList(),
        api.types().stream().map(input::type).toList(),
        api.operations().stream().map(it -> input.operation(it, request)).toList(),
        request.material().words().stream().map(Argument::hexadecimal).toList(),
        request.material().samples().stream().map(Argument::hexadecimal).toList(),
        surroundings.samples().stream().map(it -> Argument.hexadecimal(it.bytes())).toList(),
        Stream.concat(
                Stream.of(PassableFault.values())
                    .filter(PassableFault::isAlwaysTolerated)
                    .map(it -> new FaultSite(it, "", 0)),
                surroundings.tolerated().stream())
            .map(
                it ->
                    new EngineProtocol.Site(
                        it.fault(),
                        Argument.hexadecimal(LibraryCalls.asBytes(it.file())),
                        it.line()))
            .toList(),
        Stream.concat(
                request.corpus().stream().map(EngineProtocol.Seed::new),
                request.seeds().stream().map(input::seed).filter(it -> !it.steps().isEmpty()))
            .toList(),
        request.corpus().size());
  }

  static EngineProtocol.Settings settings(LibrarySearch.Request request, boolean compares) {
    LibrarySearch.Limits limits = request.limits();
    return new EngineProtocol.Settings(
        limits.seed(),
        limits.workers(),
        limits.counted(),
        limits.searchMillis(),
        limits.patienceMillis(),
        limits.polishMillis(),
        limits.strengthenMillis(),
        limits.allowance().millis(),
        limits.allowance().millisPerTest(),
        limits.byYield().leastMillis(),
        limits.byYield().rivalMillis(),
        request.surroundings().hasFolder(),
        compares);
  }

  static EngineProtocol.Definitions of(LibraryApi api, Views views) {
    return new EngineProtocol.Definitions(
        EngineProtocol.Command.VIEWS,
        views.all().stream()
            .map(it -> new EngineProtocol.View(it.poolType(), parts(it.parts())))
            .toList(),
        IntStream.range(0, api.types().size()).mapToObj(views::ofType).toList(),
        IntStream.range(0, api.operations().size()).mapToObj(views::ofResult).toList());
  }

  private static List<EngineProtocol.Part> parts(List<ViewPart> parts) {
    List<EngineProtocol.Part> all = new ArrayList<>();
    for (ViewPart each : parts) {
      Form form = each.form();
      long offset = each.member().map(CType.Field::offsetBits).orElse(0L) / Byte.SIZE;
      EngineProtocol.Value value =
          new EngineProtocol.Value(
              form.kind(),
              form.size(),
              form.isSigned(),
              form.view(),
              form.byValue(),
              form.release(),
              form.other().map(it -> it.offsetBits() / Byte.SIZE - offset).orElse(0L),
              form.other().map(it -> it.type().sizeBytes()).orElse(0L));
      int labelSize = each.label().isEmpty() ? 0 : each.label().length() + 1;
      all.add(
          new EngineProtocol.Part(
              each.kind(),
              labelSize,
              offset,
              each.count(),
              each.isKey(),
              each.operation(),
              value,
              each.inputs(),
              parts(each.parts())));
    }
    return all;
  }

  private EngineProtocol.Operation operation(ApiOperation it, LibrarySearch.Request request) {
    return new EngineProtocol.Operation(
        it.purpose(),
        it.isTested() && it.isUsualForm() && request.needsTest().test(it.name()),
        request.favoured().test(it.name()),
        it.setsUp(),
        it.isVariadic(),
        it.furtherCount(),
        it.parameters().stream()
            .map(each -> parameter(each, isNeverNull(each) || isReceiver(it, each)))
            .toList(),
        parameter(
            it.result(),
            it.purpose() == ApiOperation.Purpose.ARRAY
                || (it.result().role() == Role.OBJECT && it.result().isByValue())));
  }

  private static boolean isReceiver(ApiOperation operation, ApiParameter parameter) {
    return operation.purpose() == ApiOperation.Purpose.ASSIGN && parameter.member().isEmpty();
  }

  private static boolean isNeverNull(ApiParameter it) {
    return it.declared() instanceof CType.Pointer ? !it.mayBeNull() : it.role() == Role.OBJECT;
  }

  private EngineProtocol.Type type(PoolType type) {
    return new EngineProtocol.Type(
        api.sizeOf(type),
        type.isData(),
        type.isText(),
        type.type() instanceof CType.Floating,
        type.isState(),
        type.cpp().isPresent(),
        type.isShown(),
        type.cpp().filter(CppInterface.Type::polymorphic).isPresent(),
        type.isList(),
        List.copyOf(api.basesOf(type)));
  }

  private EngineProtocol.Parameter parameter(ApiParameter it, boolean byValue) {
    boolean holdsPointers = it.role() == Role.OBJECT && it.pointee() instanceof CType.Pointer;
    boolean isObject = it.role() == Role.OBJECT || it.role() == Role.VARIABLE;
    return new EngineProtocol.Parameter(
        it.role(),
        it.type(),
        it.partner(),
        bits(it),
        it.integer().filter(CType.Int::signed).isPresent(),
        it.isConstant(),
        byValue,
        it.isReference(),
        it.passes(CppInterface.Passing.MOVE),
        it.role() == Role.VARIABLE
            && it.name().matches("(?i)(out_?|p+_?)?err(or)?_?(msg|message|str|out)?"),
        holdsPointers ? 1 : isObject ? 0 : it.elements(),
        it.domain(),
        it.choices().stream().map(choice -> choice.value()).toList(),
        api.listTypeOf(it),
        it.member()
            .map(
                each ->
                    new EngineProtocol.Member(
                        each.field().offsetBits(),
                        each.widthBits(),
                        each.union(),
                        each.alternative()))
            .orElse(new EngineProtocol.Member(0, 0, 0, 0)));
  }

  static int bits(ApiParameter parameter) {
    return parameter
        .member()
        .map(StructMember::field)
        .filter(CType.Field::bitField)
        .map(CType.Field::bitWidth)
        .or(() -> parameter.integer().map(CType.Int::widthBits))
        .orElse(Long.SIZE);
  }

  /** An example does not say which form of a variadic function it calls. */
  private OptionalInt indexOf(Scenario.Operation step) {
    Integer exact = indexes.get(step.name() + step.overload());
    return exact != null
        ? OptionalInt.of(exact)
        : IntStream.range(0, api.operations().size())
            .filter(
                i ->
                    api.operations().get(i).isVariadic()
                        && api.operations().get(i).name().equals(step.name()))
            .filter(i -> api.operations().get(i).parameters().size() >= step.arguments().size())
            .findFirst();
  }

  private EngineProtocol.Seed seed(Scenario seed) {
    Map<String, Place> made = new HashMap<>();
    List<Step> steps = new ArrayList<>();
    for (Scenario.Operation step : seed.operations()) {
      int index = indexOf(step).orElse(-1);
      if (index == -1) {
        continue;
      }
      List<ApiParameter> parameters = api.operations().get(index).parameters();
      int id = steps.size();
      List<Argument> arguments = new ArrayList<>();
      for (int k = 0; k < parameters.size(); k++) {
        ScenarioValue value =
            step.arguments()
                .getOrDefault(
                    parameters.get(k).name(), step.arguments().get(String.valueOf(k + 1)));
        // A structure leaves out its zeros.
        if (value == null && api.operations().get(index).isStructure()) {
          arguments.add(plain(parameters.get(k).mayBeNull() ? Mode.NULL_VALUE : Mode.VALUE, 0, ""));
          continue;
        } else if (value instanceof ScenarioValue.Null
            && api.operations().get(index).purpose() == ApiOperation.Purpose.ARRAY) {
          arguments.add(plain(Mode.NULL_VALUE, 0, ""));
          continue;
        }
        String name =
            value instanceof ScenarioValue.Address it
                ? it.name()
                : value instanceof ScenarioValue.Made it ? it.name() : "";
        Place maker = name.isEmpty() ? null : made.putIfAbsent(name, new Place(id, k));
        ScenarioValue given = name.isEmpty() ? value : seed.objects().get(name);
        arguments.add(
            maker != null
                ? Argument.madeAt(maker)
                : argument(parameters.get(k), given, Mode.VALUE, false));
      }
      made.put(step.result().orElse(""), Place.result(id));
      steps.add(new Step(index, id, step.times(), arguments));
    }
    return new EngineProtocol.Seed(steps);
  }

  /** A value that does not fit its parameter is left to the search. */
  private Argument argument(
      ApiParameter parameter, @Nullable ScenarioValue value, Mode mode, boolean counted) {
    Role role = parameter.role();
    return switch (value) {
      case ScenarioValue.Composed it
          when it.form().equals(LibraryCalls.FILE) && it.parts().size() == 1 && role == Role.DATA ->
          data(Mode.IN_FILE, it.parts().firstEntry().getValue());
      case ScenarioValue.Composed it when SampleData.of(it).isPresent() -> data(Mode.VALUE, it);
      case ScenarioValue.Composed it
          when it.form().equals(LibraryCalls.DESCRIPTOR)
              && role == Role.NUMBER
              && it.parts().get(0L) instanceof ScenarioValue.Composed file
              && file.parts().size() == 1 ->
          data(Mode.IN_FILE, file.parts().firstEntry().getValue());
      case ScenarioValue.Composed it when it.form().equals(LibraryCalls.WRITABLE) ->
          argument(parameter, it.parts().get(0L), mode, counted);
      case ScenarioValue.Composed it
          when it.parts().size() == 1
              && (role == Role.ANY || it.form().equals(LibraryCalls.COUNTED)) ->
          argument(
              parameter,
              it.parts().firstEntry().getValue(),
              role == Role.ANY ? Mode.ITEM : mode,
              it.form().equals(LibraryCalls.COUNTED));
      case ScenarioValue.Scalar it when mode == Mode.ITEM || parameter.integer().isPresent() ->
          new Argument(
              mode,
              counted,
              false,
              Place.NOWHERE,
              fitted(api.valueOf(it.text(), parameter), parameter),
              "",
              false,
              Argument.NO_SAMPLE,
              List.of());
      case ScenarioValue.Scalar it
          when role == Role.REAL && it.text().matches("-?\\d+(\\.\\d+(E-?\\d+)?)?") ->
          plain(Mode.VALUE, Double.doubleToLongBits(Double.parseDouble(it.text())), "");
      case ScenarioValue.Null _ when parameter.mayBeNull() && role != Role.END ->
          plain(Mode.NULL_VALUE, 0, "");
      case ScenarioValue.Members _
          when role == Role.VARIABLE
              || (role == Role.OBJECT
                  && api.cpp().isEmpty()
                  && api.sizeOf(api.types().get(parameter.type())) > 0) ->
          plain(Mode.VALUE, 0, "");
      case ScenarioValue.Callback it
          when parameter.choices().stream().anyMatch(each -> each.name().equals(it.function())) ->
          plain(Mode.VALUE, api.callbacks().indexOf(it.function()), "");
      case ScenarioValue.Text _, ScenarioValue.Bytes _
          when role == Role.DATA || role == Role.ANY || role == Role.STREAM -> {
        int padding =
            value instanceof ScenarioValue.Text
                ? (int) api.sizeOf(api.types().get(parameter.type())) - 1
                : 0;
        yield plain(
            Mode.VALUE,
            LibraryCalls.capacity(
                Objects.requireNonNull(value), api.sizeOf(api.types().get(parameter.type()))),
            LibraryCalls.contents(value).replaceAll("(?s).", "$0" + "\0".repeat(padding)));
      }
      case null, default -> plain(Mode.UNSET, 0, "");
    };
  }

  private static long fitted(long value, ApiParameter parameter) {
    CType.Int type = parameter.integer().orElse(CType.Int.OCTET);
    int unused = Long.SIZE - type.widthBits();
    return type.signed() ? value << unused >> unused : value << unused >>> unused;
  }

  private static Argument plain(Mode mode, long value, String data) {
    return new Argument(
        mode,
        false,
        false,
        Place.NOWHERE,
        value,
        Argument.hexadecimal(data),
        false,
        Argument.NO_SAMPLE,
        List.of());
  }

  /** The project may no longer have the sample. */
  private Argument data(Mode mode, ScenarioValue contents) {
    Optional<SampleData> sample = SampleData.of(contents);
    if (sample.isEmpty()) {
      return plain(mode, 0, LibraryCalls.contents(contents));
    }
    return new Argument(
        mode,
        false,
        false,
        Place.NOWHERE,
        0,
        "",
        false,
        samplePaths.indexOf(sample.get().path()),
        sample.get().edits().stream()
            .filter(_ -> samplePaths.contains(sample.get().path()))
            .map(it -> new Argument.Edit(it.at(), it.removed(), Argument.hexadecimal(it.added())))
            .toList());
  }
}
