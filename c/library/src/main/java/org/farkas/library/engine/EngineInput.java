package org.farkas.library.engine;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.library.text.LibraryTest;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes what {@code model.h} reads. */
@SuppressWarnings("EnumOrdinal") // the enumerations mirror those of the engine
@NullMarked
final class EngineInput {
  /** How an argument is given. */
  enum Mode {
    VALUE,
    NULL,
    MADE,
    ITEM,
    IN_FILE,
    UNSET
  }

  private static final Pattern WORD = Pattern.compile("[A-Z]+(?![a-z])|[A-Z]?[a-z]+");

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final LibraryApi api;
  private final Map<String, Integer> indexes = new HashMap<>();

  private EngineInput(LibraryApi api) {
    this.api = api;
    IntStream.range(0, api.operations().size())
        .forEach(
            i ->
                indexes.putIfAbsent(
                    api.operations().get(i).name() + api.operations().get(i).overload(), i));
  }

  static byte[] of(LibraryApi api, LibrarySearch.Request request) {
    EngineInput input = new EngineInput(api);
    LibrarySearch.Limits limits = request.limits();
    input.numbers(
        limits.seed(),
        limits.workers(),
        flag(limits.counted()),
        limits.searchMillis(),
        limits.patienceMillis(),
        limits.polishMillis(),
        limits.strengthenMillis(),
        limits.allowance().millis(),
        limits.allowance().millisPerTest(),
        flag(request.compares()));
    input.flags(request.wanted(), request.slots());
    input.flags(request.mutants(), request.mutants().length());
    input.list(api.types(), input::type);
    input.list(
        api.operations(),
        it -> {
          input.numbers(
              it.purpose().ordinal(),
              flag(it.isTested() && request.needsTest().test(it.name())),
              flag(it.setsUp()),
              it.parameters().size(),
              topics(it.name()));
          it.parameters()
              .forEach(
                  each ->
                      input.parameter(
                          each,
                          each.declared() instanceof CType.Pointer
                              ? !each.mayBeNull()
                              : each.role() == Role.OBJECT));
          input.parameter(
              it.result(), it.result().role() == Role.OBJECT && it.result().isByValue());
        });
    input.list(request.words(), input::text);
    input.list(request.samples(), input::text);
    input.seeds(request.seeds());
    return input.out.toByteArray();
  }

  /** A bit for each word of a function's name but the first, which is mostly a verb. */
  private static long topics(String function) {
    return WORD.matcher(function.replaceFirst(".*::", ""))
        .results()
        .skip(1)
        .map(it -> it.group().toLowerCase(Locale.ROOT).replaceFirst("s$", ""))
        .mapToLong(it -> 1L << Math.floorMod(it.hashCode(), Long.SIZE - 1))
        .reduce(0, (one, other) -> one | other);
  }

  private static int flag(boolean value) {
    return value ? 1 : 0;
  }

  private void flags(BitSet set, int count) {
    numbers(count);
    IntStream.range(0, count).forEach(i -> out.write(flag(set.get(i))));
  }

  private void numbers(long... all) {
    for (long each : all) {
      out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(each).array());
    }
  }

  private void text(String text) {
    numbers(text.length());
    out.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private <T> void list(Collection<T> all, Consumer<T> writer) {
    numbers(all.size());
    all.forEach(writer);
  }

  private void type(PoolType type) {
    numbers(
        api.sizeOf(type),
        flag(type.isData()),
        flag(type.isText()),
        flag(type.type() instanceof CType.Floating),
        flag(type.isState()),
        flag(type.cpp().isPresent()),
        flag(type.isShown()),
        flag(type.cpp().filter(CppInterface.Type::polymorphic).isPresent()));
    list(
        type.fields(),
        field -> {
          Role role =
              switch (field.type()) {
                case CType.Pointer it when it.pointee().isChar() -> Role.OBJECT;
                case CType.Pointer it -> it.pointee().isByte() ? Role.LENGTH : Role.CELL;
                case CType.Array _ -> Role.DATA;
                case CType.Floating _ -> Role.REAL;
                default -> Role.NUMBER;
              };
          CType number =
              role == Role.CELL ? ((CType.Pointer) field.type()).pointee() : field.type();
          numbers(
              role.ordinal(),
              field.offsetBits() / Byte.SIZE,
              number.sizeBytes(),
              flag(ApiParameter.integer(number).filter(CType.Int::signed).isPresent()));
        });
    list(api.basesOf(type), it -> numbers(it));
  }

  private void parameter(ApiParameter it, boolean byValue) {
    numbers(
        it.role().ordinal(),
        it.type(),
        it.partner(),
        it.integer().map(CType.Int::widthBits).orElse(Long.SIZE),
        flag(it.integer().filter(CType.Int::signed).isPresent()),
        flag(it.isConstant()),
        flag(byValue),
        flag(it.isReference()),
        flag(it.passes(CppInterface.Passing.MOVE)),
        it.role() == Role.OBJECT || it.role() == Role.VARIABLE
            ? flag(it.role() == Role.OBJECT && it.pointee() instanceof CType.Pointer)
            : it.elements(),
        it.domain().ordinal());
    list(it.choices(), choice -> numbers(choice.value()));
  }

  private List<Scenario.Operation> known(Scenario seed) {
    return seed.operations().stream()
        .filter(it -> indexes.containsKey(it.name() + it.overload()))
        .toList();
  }

  private void seeds(List<Scenario> all) {
    List<Scenario> seeds = all.stream().filter(it -> !known(it).isEmpty()).toList();
    List<Integer> starts = new ArrayList<>(List.of(0));
    seeds.forEach(it -> starts.add(starts.getLast() + known(it).size()));
    numbers(starts.removeLast());
    seeds.forEach(this::seed);
    list(starts, it -> numbers(it));
  }

  private void seed(Scenario seed) {
    // By name, the step and the parameter that make an object.
    Map<String, List<Integer>> made = new HashMap<>();
    int position = 0;
    for (Scenario.Operation step : known(seed)) {
      int index = indexes.getOrDefault(step.name() + step.overload(), 0);
      List<ApiParameter> parameters = api.operations().get(index).parameters();
      numbers(index, step.times());
      for (int k = 0; k < parameters.size(); k++) {
        ScenarioValue value =
            step.arguments()
                .getOrDefault(
                    parameters.get(k).name(), step.arguments().get(String.valueOf(k + 1)));
        String name =
            value instanceof ScenarioValue.Address it
                ? it.name()
                : value instanceof ScenarioValue.Made it ? it.name() : "";
        List<Integer> maker = name.isEmpty() ? null : made.putIfAbsent(name, List.of(position, k));
        if (maker != null) {
          numbers(Mode.MADE.ordinal(), 0, maker.getFirst(), maker.getLast(), 0, 0);
        } else {
          argument(
              parameters.get(k),
              name.isEmpty() ? value : seed.objects().get(name),
              Mode.VALUE,
              false);
        }
      }
      made.put(step.result().orElse(""), List.of(position++, ApiOperation.MAX_PARAMETERS));
    }
  }

  /** A value that does not fit its parameter is left to the search. */
  private void argument(
      ApiParameter parameter, @Nullable ScenarioValue value, Mode mode, boolean counted) {
    Role role = parameter.role();
    switch (value) {
      case ScenarioValue.Composed it
          when it.form().equals(LibraryTest.FILE) && it.parts().size() == 1 && role == Role.DATA ->
          plain(Mode.IN_FILE, 0, LibraryTest.contents(it.parts().firstEntry().getValue()));
      case ScenarioValue.Composed it
          when it.parts().size() == 1
              && (role == Role.ANY || it.form().equals(LibraryTest.COUNTED)) ->
          argument(
              parameter,
              it.parts().firstEntry().getValue(),
              role == Role.ANY ? Mode.ITEM : mode,
              it.form().equals(LibraryTest.COUNTED));
      case ScenarioValue.Scalar it when mode == Mode.ITEM || parameter.integer().isPresent() ->
          numbers(
              mode.ordinal(), flag(counted), 0, 0, fitted(api.valueOf(it.text()), parameter), 0);
      case ScenarioValue.Scalar it
          when role == Role.REAL && it.text().matches("-?\\d+(\\.\\d+(E-?\\d+)?)?") ->
          plain(Mode.VALUE, Double.doubleToLongBits(Double.parseDouble(it.text())), "");
      case ScenarioValue.Null _ when parameter.mayBeNull() && role != Role.END ->
          plain(Mode.NULL, 0, "");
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
        plain(
            Mode.VALUE,
            LibraryTest.capacity(
                Objects.requireNonNull(value), api.sizeOf(api.types().get(parameter.type()))),
            LibraryTest.contents(value).replaceAll("(?s).", "$0" + "\0".repeat(padding)));
      }
      case null, default -> plain(Mode.UNSET, 0, "");
    }
  }

  private static long fitted(long value, ApiParameter parameter) {
    CType.Int type = parameter.integer().orElse(CType.Int.OCTET);
    int unused = Long.SIZE - type.widthBits();
    return type.signed() ? value << unused >> unused : value << unused >>> unused;
  }

  private void plain(Mode mode, long value, String data) {
    numbers(mode.ordinal(), 0, 0, 0, value);
    text(data);
  }
}
