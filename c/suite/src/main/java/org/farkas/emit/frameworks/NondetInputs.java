package org.farkas.emit.frameworks;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.base.ExtendedFloat;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.model.RunEnd;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.VerifierFunctions;

/** The values that a test's calls of {@code __VERIFIER_nondet_...} yield, in their order. */
final class NondetInputs {
  /** Each takes a line of about 30 bytes. */
  private static final int MAX_INPUTS = 500_000;

  private final EmissionRequest request;
  private final EmissionTest test;
  private final List<Value> values = new ArrayList<>();
  private final Optional<String> obstacle;

  /** By function and number of the call, the object with its planned result. */
  private final Map<List<Object>, Integer> results = new HashMap<>();

  /** A value, with the C type that its call yields; the type is empty if it is not known. */
  record Value(String type, String text) {}

  NondetInputs(EmissionRequest request, EmissionTest test) {
    this.request = request;
    this.test = test;
    for (StubCall call : test.inputs().stubCalls()) {
      call.result().ifPresent(id -> results.putIfAbsent(List.of(call.function(), call.call()), id));
    }
    this.obstacle = otherInputs().or(this::read);
  }

  /** Why such values do not make the run, if that is so. */
  Optional<String> obstacle() {
    return obstacle;
  }

  List<Value> values() {
    return List.copyOf(values);
  }

  private Optional<String> otherInputs() {
    InputVector inputs = test.inputs();
    for (InputObject object : inputs.layout().objects()) {
      if (!(object.origin() instanceof InputObject.InitialVariable) && object.sizeBytes() > 0) {
        return Optional.of(
            "the input '%s' does not come from a call of __VERIFIER_nondet_..."
                .formatted(object.name()));
      }
    }
    if (!inputs.failingAllocations().isEmpty()) {
      return Optional.of("it needs a failing allocation");
    }
    return test.run().stubCalls().entrySet().stream()
        .filter(each -> each.getValue() > 0 && givesInputs(each.getKey()))
        .map(each -> "the result of %s() is an input".formatted(each.getKey()))
        .findFirst();
  }

  /** Whether a stub other than those of the format yields something. */
  private boolean givesInputs(String function) {
    if (VerifierFunctions.isInput(function) || VerifierFunctions.ends(function)) {
      return false;
    }
    boolean writes =
        test.inputs().stubCalls().stream()
            .anyMatch(call -> call.function().equals(function) && !call.outputs().isEmpty());
    return writes || !(resultOf(function) instanceof CType.Void);
  }

  private CType resultOf(String function) {
    return request
        .source()
        .function(function)
        .<CType>map(info -> info.type().result())
        .orElse(CType.Int.INT);
  }

  private Optional<String> read() {
    Map<String, Integer> made = new HashMap<>(test.run().stubCalls());
    made.entrySet().removeIf(it -> !VerifierFunctions.isInput(it.getKey()) || it.getValue() == 0);
    long all = made.values().stream().mapToLong(Integer::toUnsignedLong).sum();
    if (all > MAX_INPUTS) {
      return Optional.of("it reads more than %d inputs".formatted(MAX_INPUTS));
    }
    List<String> order =
        test.calls().stream()
            .map(ObservedCall::function)
            .filter(VerifierFunctions::isInput)
            .collect(Collectors.toCollection(ArrayList::new));
    int observed = order.size();
    order.forEach(function -> made.merge(function, -1, Integer::sum));
    made.values().removeIf(left -> left == 0);
    made.forEach(
        (function, left) -> order.addAll(Collections.nCopies(Math.max(0, left), function)));

    Map<String, Integer> numbers = new HashMap<>();
    Map<String, CType> types = new HashMap<>();
    for (String function : order) {
      CType type = types.computeIfAbsent(function, this::resultOf);
      Optional<String> text = yielded(function, numbers.merge(function, 1, Integer::sum) - 1, type);
      if (text.isEmpty()) {
        return Optional.of("the format cannot represent the result of %s()".formatted(function));
      }
      boolean placed = values.size() < observed || made.size() == 1;
      values.add(new Value(placed ? spelling(type) : "", text.get()));
    }
    return values.size() == all && isOrdered(observed, made.size())
        ? Optional.empty()
        : Optional.of("the order of its %d inputs is not known".formatted(all));
  }

  /**
   * Whether the values after the observed calls are in order. Only the start of a long run is
   * observed, nothing of one that does not end, and nothing of one that differs between compilers.
   *
   * @param functions how many functions yield these values
   */
  private boolean isOrdered(int observed, int functions) {
    boolean tooLong = observed > 0 || test.run().end().kind() == RunEnd.Kind.TIMEOUT;
    return (tooLong && functions == 1)
        || values.stream().skip(observed).allMatch(each -> each.text().equals("0"));
  }

  /** The text of what a call yields; calls behind the planned ones yield zero. */
  private Optional<String> yielded(String function, int number, CType type) {
    return Optional.ofNullable(results.get(List.of(function, number)))
        .map(id -> text(type, test.inputs().values().get(id)))
        .orElse(Optional.of("0"));
  }

  private static String spelling(CType type) {
    return switch (type) {
      case CType.Int integer -> integer.spelling();
      case CType.Enumeration enumeration -> enumeration.spelling();
      case CType.Floating floating -> floating.spelling();
      case CType.Pointer _ -> "void *";
      case CType.Void _, CType.Array _, CType.Record _, CType.Function _, CType.Opaque _ -> "";
    };
  }

  private static Optional<String> text(CType type, ObjectValue value) {
    return switch (type) {
      case CType.Int integer -> Optional.of(number(integer, value));
      case CType.Enumeration enumeration -> Optional.of(number(enumeration.underlying(), value));
      case CType.Floating floating -> floating(floating, value);
      case CType.Pointer _ ->
          value.pointers().values().stream().allMatch(PointerTarget.Null.class::isInstance)
              ? Optional.of("0")
              : Optional.empty();
      case CType.Void _, CType.Array _, CType.Record _, CType.Function _, CType.Opaque _ ->
          Optional.empty();
    };
  }

  private static String number(CType.Int type, ObjectValue value) {
    int width = value.sizeBytes() * Byte.SIZE;
    BigInteger bits = value.number(0, width);
    return (type.signed() && bits.testBit(width - 1)
            ? bits.subtract(BigInteger.ONE.shiftLeft(width))
            : bits)
        .toString();
  }

  /** Each float is a double, and a double's shortest decimal reads back as itself. */
  private static Optional<String> floating(CType.Floating type, ObjectValue value) {
    return switch (type.valueBits()) {
      case 32 -> decimal(Float.intBitsToFloat((int) value.bits(0, 32)));
      case 64 -> decimal(Double.longBitsToDouble(value.bits(0, 64)));
      case ExtendedFloat.BITS -> {
        ExtendedFloat number = ExtendedFloat.ofBits(value.number(0, ExtendedFloat.BITS));
        yield number.finite() ? Optional.of(number.toString()) : decimal(number.approximately());
      }
      default -> Optional.empty();
    };
  }

  private static Optional<String> decimal(double value) {
    if (Double.isNaN(value)) {
      return Optional.of("nan");
    }
    if (Double.isInfinite(value)) {
      return Optional.of(value > 0 ? "inf" : "-inf");
    }
    boolean zero = Double.doubleToRawLongBits(value) == 0;
    return Optional.of(zero ? "0" : Double.toString(value));
  }
}
