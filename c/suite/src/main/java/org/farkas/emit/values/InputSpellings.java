package org.farkas.emit.values;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.source.CType;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.entries.Preparation;
import org.farkas.source.language.Language;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** How the source spells the values of one test: its inputs, results and stub arguments. */
@NullMarked
public record InputSpellings(SourceModel source, NamedConstants constants, InputVector inputs) {
  /** Of an input object, before and after the call. */
  public ValueSpelling of(int id) {
    InputObject object = inputs.object(id);
    return new ValueSpelling(constants, slotOf(object), object.contents().element(), errors(false));
  }

  /** Of what a function returns. */
  public ValueSpelling ofResult(FunctionInfo function) {
    return new ValueSpelling(
        constants, ValueSlot.result(function.spelling()), function.type().result(), errors(true));
  }

  /** Of what the source passes to the function of an IR name. */
  public ValueSpelling ofArgument(String function, int index, CType type) {
    return new ValueSpelling(
        constants, ValueSlot.argument(spelled(function), index), type, errors(true));
  }

  /** The values that the stubs of a test give {@code errno}. */
  public static Set<Long> stubErrors(InputVector inputs) {
    return inputs.stubCalls().stream()
        .flatMap(call -> Stream.ofNullable(call.outputs().get(StubCall.ERRNO)))
        .map(id -> inputs.values().get(id).bits(0, Integer.SIZE))
        .collect(Collectors.toSet());
  }

  /** An input may equal an error by accident, but hardly its negative. */
  private Set<Long> errors(boolean alsoPositive) {
    return source.language() == Language.CPP
        ? Set.of()
        : stubErrors(inputs).stream()
            .flatMap(error -> alsoPositive ? Stream.of(error, -error) : Stream.of(-error))
            .collect(Collectors.toSet());
  }

  private ValueSlot slotOf(InputObject object) {
    return switch (object.origin()) {
      case InputObject.Parameter(int index) -> parameter(index).orElse(ValueSlot.NONE);
      case InputObject.Pointee(int id, long offset) ->
          inputs.object(id).slots().stream()
              .filter(pointer -> pointer.offsetBytes() == offset)
              .findFirst()
              .map(pointer -> of(id).ofPart(pointer.type(), offset * Byte.SIZE).slot())
              .orElse(ValueSlot.NONE);
      case InputObject.Global _, InputObject.InitialVariable _ ->
          source.variables().stream()
              .filter(each -> object.variable().equals(Optional.of(each.irName())))
              .findFirst()
              .map(each -> ValueSlot.variable(each.name()))
              .orElse(ValueSlot.NONE);
      case InputObject.StubResult result -> ValueSlot.result(spelled(result.function()));
      case InputObject.StubOutput output ->
          output.parameter() < 0
              ? ValueSlot.NONE
              : ValueSlot.argument(spelled(output.function()), output.parameter());
      case InputObject.Fixed _, InputObject.StandardInput _, InputObject.EnvironmentVariable _ ->
          ValueSlot.NONE;
    };
  }

  /** The parameters of a C++ entry are not those of its unit. */
  private Optional<ValueSlot> parameter(int index) {
    String entry = inputs.layout().function();
    Optional<Preparation> preparation = Preparation.named(entry, source);
    if (preparation.isPresent()) {
      return preparation.get().parameters().stream()
          .filter(input -> input.index() == index)
          .findFirst()
          .map(input -> ValueSlot.parameter(input.owner().spelling(), input.position()));
    }
    return source
        .function(EntryKind.of(entry).unit())
        .filter(unit -> unit.cpp().isEmpty() && !unit.parameters().isEmpty())
        .map(unit -> ValueSlot.parameter(unit.spelling(), index % unit.parameters().size()));
  }

  private String spelled(String irName) {
    return source.function(irName).map(FunctionInfo::spelling).orElse(irName);
  }
}
