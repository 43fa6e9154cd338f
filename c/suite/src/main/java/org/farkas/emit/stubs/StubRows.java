package org.farkas.emit.stubs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Initialiser;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.TestTables;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.InputSpellings;
import org.farkas.emit.values.ObjectInitialisers;
import org.farkas.emit.values.Place;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.StubCall;

/** What a test plans for its stubs: one array of rows per stub, one row per call. */
public final class StubRows {
  private final List<String> declarations = new ArrayList<>();
  private final List<String> statements = new ArrayList<>();

  private final InputSpellings spellings;

  private StubRows(InputSpellings spellings) {
    this.spellings = spellings;
  }

  public static StubRows of(
      InputSpellings spellings, Stubs stubs, Addresses addresses, Names names, int indent) {
    InputVector inputs = spellings.inputs();
    StubRows rows = new StubRows(spellings);
    Map<String, List<StubCall>> calls = new LinkedHashMap<>();
    for (StubCall call : inputs.stubCalls()) {
      calls.computeIfAbsent(call.function(), _ -> new ArrayList<>()).add(call);
    }
    calls.forEach(
        (function, list) -> {
          Optional<Stub> stub = stubs.find(function).filter(Stub::planned);
          if (stub.isPresent()) {
            rows.add(stub.get(), list, inputs, addresses, names, indent);
          }
        });
    return rows;
  }

  public List<String> declarations() {
    return List.copyOf(declarations);
  }

  /** To follow the declarations: what initialisers can't say, and handing over the rows. */
  public List<String> statements() {
    return List.copyOf(statements);
  }

  private void add(
      Stub stub,
      List<StubCall> calls,
      InputVector inputs,
      Addresses addresses,
      Names names,
      int indent) {
    String name = names.fresh((stub.weak() ? stub.stem() : stub.name()) + "_rows");
    List<Initialiser.Item> rows = new ArrayList<>();
    IntPredicate declared = _ -> true;
    int earlier = statements.size();
    int last = calls.stream().mapToInt(StubCall::call).max().orElse(-1);
    Map<Integer, StubCall> byNumber = new HashMap<>();
    calls.forEach(call -> byNumber.putIfAbsent(call.call(), call));
    // A zero after other results may be the failure that the test is about.
    while (last > 0
        && isDefault(stub, byNumber.get(last), inputs)
        && isDefault(stub, byNumber.get(last - 1), inputs)) {
      last--;
    }
    for (int i = 0; i <= last; ) {
      StubCall call = byNumber.get(i);
      int end = i + 1;
      while (call != null && repeats(call, byNumber.get(end))) {
        end++;
      }
      rows.add(
          new Initialiser.Item(
              end > i + 1 ? "[%d ... %d]".formatted(i, end - 1) : "",
              call == null
                  ? Initialiser.Zero.AGGREGATE
                  : row(stub, call, inputs, addresses, declared, name + "[" + i + "]")));
      i = end;
    }
    if (statements.size() == earlier && addInline(stub, rows, indent)) {
      return;
    }
    String head = "%s %s[] = ".formatted(stub.rowType(), name);
    Initialiser all = new Initialiser.Braces(rows);
    declarations.add(
        head + TestTables.cell(name, all.layOut(indent + head.length(), indent)) + ";");
    statements.add(OwnNames.mark("farkas_plan(%s, %s);").formatted(stub.stem(), name));
  }

  /** Plans the rows in one statement, if each fits a line. */
  private boolean addInline(Stub stub, List<Initialiser.Item> rows, int indent) {
    if (rows.stream().anyMatch(it -> !it.designator().isEmpty())) {
      return false;
    }
    if (!stub.returnsValue()
        && !stub.weak()
        && rows.stream().allMatch(it -> it.value().equals(Initialiser.Zero.AGGREGATE))) {
      return true;
    }
    if (rows.size() == 1
        && rows.getFirst().value() instanceof Initialiser.Braces(List<Initialiser.Item> items)
        && items.size() == 1
        && items.getFirst().designator().equals(".returns")
        && !items.getFirst().value().flat().contains("{")) {
      return statements.add(
          OwnNames.mark("farkas_returns(%s, %s);")
              .formatted(
                  stub.stem(), TestTables.cell(stub.name(), items.getFirst().value().flat())));
    }
    List<String> texts = rows.stream().map(it -> it.value().flat()).toList();
    String start = OwnNames.mark("farkas_answers(") + stub.stem() + ",";
    String gap =
        indent + start.length() + String.join(", ", texts).length() < CodeText.WIDTH - 2
            ? " "
            : "\n" + " ".repeat(indent + CodeText.INDENT);
    return texts.stream().allMatch(it -> it.length() < CodeText.WIDTH)
        && statements.add(
            start + gap + TestTables.cell(stub.name(), String.join("," + gap, texts)) + ");");
  }

  /** Whether the stub does the same without this row. */
  private static boolean isDefault(Stub stub, StubCall call, InputVector inputs) {
    return call != null
        && !stub.weak()
        && !stub.summary().acts()
        && call.outputs().isEmpty()
        && call.result()
            .map(inputs.values()::get)
            .filter(it -> it.equals(ObjectValue.zero(it.sizeBytes())))
            .isPresent();
  }

  /** Repeated calls share the objects of their stubs' answers. */
  private static boolean repeats(StubCall call, StubCall next) {
    return next != null
        && (call.result().isPresent() || !call.outputs().isEmpty())
        && call.result().equals(next.result())
        && call.outputs().equals(next.outputs());
  }

  private Initialiser row(
      Stub stub,
      StubCall call,
      InputVector inputs,
      Addresses addresses,
      IntPredicate declared,
      String row) {
    List<Initialiser.Item> items = new ArrayList<>();
    if (stub.returnsValue() && call.result().isPresent()) {
      ObjectInitialisers writer =
          new ObjectInitialisers(
              addresses, declared, false, inputs.values().get(call.result().get()));
      items.add(
          new Initialiser.Item(
              ".returns",
              writer.of(
                  new Place(
                      row + ".returns",
                      stub.type().result(),
                      1,
                      false,
                      spellings.of(call.result().get())))));
      statements.addAll(writer.late());
    }
    for (Map.Entry<Integer, Integer> output : call.outputs().tailMap(0).entrySet()) {
      InputObject object = inputs.object(output.getValue());
      Stub.Output type =
          stub.outputs().get(output.getKey()).stream()
              .filter(it -> it.holds(object.elementType()))
              .findFirst()
              .orElseThrow();
      String member = stub.outputMember(output.getKey(), type);
      boolean array = type.array();
      ObjectInitialisers writer =
          new ObjectInitialisers(
              addresses, declared, false, inputs.values().get(output.getValue()));
      items.add(
          new Initialiser.Item(
              "." + stub.writesMember(output.getKey(), type),
              new Initialiser.Text(Long.toString(object.count()))));
      items.add(
          new Initialiser.Item(
              "." + member,
              writer.of(
                  new Place(
                      row + "." + member,
                      object.elementType(),
                      object.count(),
                      array,
                      spellings.of(output.getValue())))));
      statements.addAll(writer.late());
    }
    call.outputs()
        .headMap(0)
        .reversed()
        .forEach(
            (key, id) ->
                items.addAll(
                    SummaryText.items(
                        stub, key, (int) inputs.values().get(id).bits(0, Integer.SIZE))));
    return items.isEmpty() ? Initialiser.Zero.AGGREGATE : new Initialiser.Braces(items);
  }
}
