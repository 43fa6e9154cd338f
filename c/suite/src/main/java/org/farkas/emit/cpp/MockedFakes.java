package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.source.CppStub;
import org.farkas.source.cpp.CppMock;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Declaration;

/**
 * The fakes of one test that are mocks of gMock. A stub has one plan for all objects, so a fake is
 * replaced only if the test has one object of it.
 */
final class MockedFakes {
  /** By the name of each fake that is replaced, the type of its mock. */
  final Map<String, Text> types = new LinkedHashMap<>();

  final List<Statement> beforeUnit = new ArrayList<>();
  final List<Statement> afterUnit = new ArrayList<>();

  /** The statements that follow the declaration of a mock's object. */
  private final Map<Statement, List<Statement>> following = new HashMap<>();

  /**
   * Replaces the fakes for which gMock can say the same as their stubs.
   *
   * @param mocks by the names of the fakes that may be replaced
   * @param checked the stubs whose calls the test checks
   */
  MockedFakes(CppScenario test, Map<String, CppMock> mocks, Set<CppStub> checked) {
    List<Statement> lines = test.calls.lines;
    for (String fake : test.calls.expressions.doubles) {
      CppMock mock = mocks.get(fake);
      Text type = new Text(fake);
      List<Statement> places =
          lines.stream()
              .filter(
                  it ->
                      it instanceof Declaration own
                          && (own.type().equals(type) || own.rest().pieces().contains(type)))
              .toList();
      if (mock != null
          && places.size() == 1
          && !(test.constructs && places.getFirst().equals(lines.getLast()))
          && test.calls.throwing.stream().noneMatch(it -> it.startsWith(fake))) {
        replace(test, type, mock, (Declaration) places.getFirst(), checked);
      }
    }
  }

  private void replace(
      CppScenario test, Text fake, CppMock mock, Declaration place, Set<CppStub> checked) {
    String type = "NiceMock<%s>".formatted(mock.name());
    boolean owned = !place.type().equals(fake);
    String object = place.name() + (owned ? "_mock" : "");
    List<Statement> early = new ArrayList<>();
    Map<CppStub, List<Statement>> expected = new LinkedHashMap<>();
    boolean verifies = false;
    for (CppStub stub : test.context.stubs()) {
      CppMock.Method method = mock.methods().get(stub.symbol());
      if (method != null) {
        Optional<MockExpectations> own =
            MockExpectations.of(test, stub, method, object, checked.contains(stub));
        if (own.isEmpty()) {
          return;
        }
        early.addAll(own.get().early());
        expected.put(stub, own.get().beforeUnit());
        verifies |= own.get().verifies();
      }
    }
    List<Statement> before =
        inOrder(
            expected,
            test.checkedStubs.order(expected.keySet().stream().filter(checked::contains).toList()));
    if (owned && !(early.isEmpty() && before.isEmpty())) {
      early.addFirst(
          Statement.line(
              "auto &%s = static_cast<%s &>(*%s);".formatted(object, type, place.name())));
    }
    if (verifies) {
      afterUnit.add(
          Statement.line("testing::Mock::VerifyAndClearExpectations(&%s);".formatted(object)));
    }
    types.put(fake.code(), new Text(type));
    following.put(place, early);
    beforeUnit.addAll(before);
  }

  /** One sequence holds the expectations of commands, unless their calls take turns. */
  private static List<Statement> inOrder(
      Map<CppStub, List<Statement>> expected, List<CppStub> order) {
    List<CppStub> commands = order.stream().distinct().toList();
    long runs =
        IntStream.range(0, order.size())
            .filter(i -> i == 0 || !order.get(i).equals(order.get(i - 1)))
            .count();
    List<Statement> lines = new ArrayList<>();
    boolean ordered = !order.isEmpty() && runs == commands.size();
    expected.forEach(
        (stub, own) -> lines.addAll(ordered && commands.contains(stub) ? List.of() : own));
    if (ordered) {
      lines.add(
          MockExpectations.sequence(
              commands.stream()
                  .flatMap(it -> expected.getOrDefault(it, List.of()).stream())
                  .toList()));
    }
    return lines;
  }

  boolean replaces(CppStub stub) {
    return types.containsKey(stub.owner());
  }

  /** A statement with mocks in place of the fakes, and the plans of the mock that it declares. */
  List<Statement> applied(Statement statement) {
    List<Statement> lines = new ArrayList<>(following.getOrDefault(statement, List.of()));
    lines.addFirst(
        statement.map(
            whole ->
                whole.map(
                    it -> it instanceof Text own ? types.getOrDefault(own.code(), own) : it)));
    return lines;
  }
}
