package org.farkas.emit.cpp;

import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Text;
import org.farkas.testcase.StubCall;

/** Turns what a test plans for a stub into actions of gMock. */
record MockActions(CppStub stub, CppPlans plans) {
  /** The action of each call; empty if gMock has none for some call. */
  Optional<List<Expression>> ofCalls() {
    int made = plans.made(stub);
    boolean known = stub.ending().matches("(return )?@;") || returnsText();
    if (made > 0 && !known) {
      return Optional.empty();
    }
    List<Expression> actions =
        new ArrayList<>(Collections.nCopies(made, returning(Optional.empty())));
    List<List<String>> writes = new ArrayList<>(Collections.nCopies(made, List.of()));
    for (StubCall call : plans.planned(stub.symbol())) {
      actions.set(call.call(), returning(call.result().map(id -> plans.result(stub, id))));
      List<String> own = new ArrayList<>();
      call.outputs().forEach((parameter, id) -> write(parameter, id).ifPresent(own::add));
      if (own.size() < call.outputs().size()) {
        return Optional.empty();
      }
      writes.set(call.call(), own);
    }
    plans
        .thrown(stub)
        .forEach((call, it) -> actions.set(call, new Text("testing::Throw(%s)".formatted(it))));
    return Optional.of(
        IntStream.range(0, made).mapToObj(i -> all(writes.get(i), actions.get(i))).toList());
  }

  /** What a mock does without a plan. */
  Expression byDefault() {
    return returning(Optional.empty());
  }

  private boolean returnsText() {
    return stub.resultType().equals("const char *") && stub.ending().endsWith(": \"\";");
  }

  private Expression returning(Optional<Expression> value) {
    String type = stub.resultType();
    String zero =
        switch (type) {
          case "void" -> "";
          case "bool" -> "false";
          default ->
              type.endsWith("*")
                  ? (returnsText() ? "\"\"" : "nullptr")
                  : type.matches("((un)?signed|char|short|int|long|float|double| )+")
                      ? "0"
                      : type + "()";
        };
    return form("Return(%s)", value.filter(it -> !CppPlans.isZero(it)).orElse(new Text(zero)));
  }

  private Optional<String> write(int parameter, int id) {
    CppStub.Passed passed = stub.passed().get(parameter);
    String value = plans.output(stub, id);
    long count = plans.elements(id);
    if (passed.type() instanceof CType.Pointer it && it.pointee() instanceof CType.Void) {
      return Optional.empty();
    }
    return Optional.of(
        count > 1
            ? "testing::SetArrayArgument<%d>(%s, %2$s + %d)"
                .formatted(passed.position(), value, count)
            : "testing::SetArg%s<%d>(%s)"
                .formatted(passed.reference() ? "Referee" : "Pointee", passed.position(), value));
  }

  private static Expression all(List<String> writes, Expression last) {
    List<Expression> all = new ArrayList<>(Expression.texts(writes));
    if (all.isEmpty() || !last.text().equals("Return()")) {
      all.add(last);
    }
    return all.size() == 1 ? all.getFirst() : new Call(new Text("testing::DoAll"), all);
  }
}
