package org.farkas.emit.cpp.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.exec.observe.Accesses;
import org.farkas.plan.Check;
import org.farkas.plan.TestPlan;
import org.farkas.source.CppStub;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Statement;
import org.farkas.testcase.Effect;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** The statements of a C++ test for its {@link Effect}s and for the writes to registers. */
@NullMarked
public record CppEffects(TestPlan plan, CppObjects objects, CppValues values) {
  private static final String NAME = "farkas_device";

  /** They precede the test's objects, whose constructors may read too. */
  public List<Statement> reads() {
    List<Statement> lines = new ArrayList<>();
    Effect.in(plan.inputs())
        .filter(it -> it.kind() == Effect.Kind.READ)
        .forEach(
            effect ->
                leaf(effect)
                    .ifPresent(
                        leaf ->
                            lines.add(
                                Statement.line(
                                    NAME + ".reads_give(%s, {%s});",
                                    leaf.place(),
                                    new Expression.Text(
                                        calls(effect)
                                            .map(it -> literal(leaf, it))
                                            .collect(Collectors.joining(", ")))))));
    if (!lines.isEmpty() || !writes().isEmpty()) {
      lines.addFirst(Statement.line("farkas_accesses " + NAME + ";"));
    }
    return lines;
  }

  /** The variables that a stub sets. */
  public List<Statement> of(CppStub stub, String variable) {
    return Effect.in(plan.inputs())
        .filter(it -> it.stub().equals(stub.symbol()))
        .flatMap(
            effect ->
                leaf(effect).stream()
                    .flatMap(
                        leaf ->
                            calls(effect)
                                .<Statement>map(
                                    call ->
                                        Statement.line(
                                            variable
                                                + ".runs("
                                                + call.call()
                                                + ", [] { %s = %s; });",
                                            leaf.place(),
                                            new Expression.Text(literal(leaf, call))))))
        .toList();
  }

  /** They precede the call. */
  public List<Statement> tracing() {
    return writes().stream()
        .map(Accesses.Write::object)
        .distinct()
        .<Statement>map(
            id ->
                Statement.line(
                    NAME + ".trace_writes(%s);", new Expression.Name(objects.variable(id))))
        .toList();
  }

  /** They follow the call. */
  public List<Statement> checks() {
    List<Statement> lines =
        new ArrayList<>(
            reads().isEmpty() ? List.of() : List.of(Statement.line("farkas_end_accesses();")));
    for (Accesses.Write write : writes()) {
      CppValues.Leaf leaf = leaf(write.object(), write.span());
      lines.add(
          new Statement.Check(
              "EXPECT_TRUE",
              List.of(
                  Expression.form(
                      NAME + ".wrote(%s, %s)",
                      leaf.place(),
                      new Expression.Text(
                          values.literal(
                              leaf,
                              ObjectValue.zero(Long.BYTES)
                                  .withBits(0, Long.SIZE, write.value())))))));
    }
    if (!writes().isEmpty()) {
      lines.add(
          new Statement.Check(
              "EXPECT_TRUE", List.of(new Expression.Text(NAME + ".wrote_no_more()"))));
    }
    return lines;
  }

  /** The writes that the test checks in order, in place of their last values. */
  List<Accesses.Write> writes() {
    return plan.checks(Check.Writes.class)
        .flatMap(it -> it.expected().stream())
        .filter(it -> objects.isDeclared(it.object()))
        .toList();
  }

  private Stream<StubCall> calls(Effect effect) {
    return plan.inputs().stubCalls().stream().filter(it -> it.function().equals(effect.name()));
  }

  private String literal(CppValues.Leaf leaf, StubCall call) {
    return values.literal(leaf, plan.inputs().values().get(call.result().orElseThrow()));
  }

  private Optional<CppValues.Leaf> leaf(Effect effect) {
    return effect
        .object(plan.inputs().layout())
        .map(it -> leaf(it.id(), new Accesses.Span(effect.offset(), effect.bytes())));
  }

  /** A number, with the offset 0 that its values have. Bit-fields are named by their word. */
  private CppValues.Leaf leaf(int object, Accesses.Span span) {
    int bits = (int) span.bytes() * Byte.SIZE;
    return objects.leaves(plan.inputs().object(object)).stream()
        .filter(
            it ->
                it.offsetBits() == span.offset() * Byte.SIZE
                    && it.widthBits() == bits
                    && it.type().isNumber()
                    && it.type().sizeBytes() == span.bytes())
        .findFirst()
        .map(it -> new CppValues.Leaf(it.place(), it.type(), 0, bits, it.slot()))
        .orElseGet(
            () ->
                new CppValues.Leaf(
                    Expression.form(
                        "*(volatile __UINT"
                            + bits
                            + "_TYPE__ *)((volatile char *)&%s + "
                            + span.offset()
                            + ")",
                        new Expression.Name(objects.variable(object))),
                    Effect.unsigned((int) span.bytes()),
                    0,
                    bits,
                    ValueSlot.NONE));
  }
}
