package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.source.CppMock;
import org.farkas.source.CppStub;
import org.jspecify.annotations.NullMarked;

/**
 * The fakes of one test that are mocks of gMock. A stub has one plan for all objects, so a fake is
 * replaced only if the test has one object of it.
 */
@NullMarked
final class MockedFakes {
  private final Map<String, Mocked> mocked = new LinkedHashMap<>();

  /**
   * A fake that is replaced.
   *
   * @param declaration the statement that builds its object
   * @param early the statements that follow that one
   */
  private record Mocked(
      String type,
      String declaration,
      List<String> early,
      List<String> before,
      List<String> after) {}

  /**
   * Replaces the fakes for which gMock can say the same as their stubs.
   *
   * @param mocks by the names of the fakes that may be replaced
   * @param checked the stubs whose calls the test checks
   */
  MockedFakes(CppScenario test, Map<String, CppMock> mocks, Set<CppStub> checked) {
    for (String fake : test.calls.doubles()) {
      CppMock mock = mocks.get(fake);
      if (mock != null) {
        replaced(test, fake, mock, checked).ifPresent(each -> mocked.put(fake, each));
      }
    }
  }

  private static Optional<Mocked> replaced(
      CppScenario test, String fake, CppMock mock, Set<CppStub> checked) {
    List<String> lines = test.calls.lines();
    Pattern builds =
        Pattern.compile("%1$s (\\w+)[({].*|.* (\\w+)\\(new %1$s[({].*".formatted(fake));
    List<Matcher> places = lines.stream().map(builds::matcher).filter(Matcher::matches).toList();
    if (places.size() != 1
        || (test.constructs && places.getFirst().group().equals(lines.getLast()))
        || test.calls.throwing().filter(each -> each.startsWith("(void)" + fake)).isPresent()) {
      return Optional.empty();
    }
    Matcher place = places.getFirst();
    String type = "NiceMock<%s>".formatted(mock.name());
    String object = place.group(1) == null ? place.group(2) + "_mock" : place.group(1);
    Mocked result =
        new Mocked(type, place.group(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (CppStub stub : test.context.stubs()) {
      CppMock.Method method = mock.methods().get(stub.symbol());
      if (method != null) {
        Optional<MockExpectations> own =
            MockExpectations.of(test, stub, method, object, checked.contains(stub));
        if (own.isEmpty()) {
          return Optional.empty();
        }
        result.early().addAll(own.get().early());
        result.before().addAll(own.get().beforeUnit());
        if (own.get().verifies() && result.after().isEmpty()) {
          result.after().add("testing::Mock::VerifyAndClearExpectations(&%s);".formatted(object));
        }
      }
    }
    if (place.group(1) == null && !(result.early().isEmpty() && result.before().isEmpty())) {
      result
          .early()
          .addFirst("auto &%s = static_cast<%s &>(*%s);".formatted(object, type, place.group(2)));
    }
    return Optional.of(result);
  }

  /** The names of the fakes that are replaced. */
  Set<String> fakes() {
    return mocked.keySet();
  }

  boolean replaces(CppStub stub) {
    return mocked.containsKey(stub.owner());
  }

  List<String> beforeUnit() {
    return mocked.values().stream().flatMap(each -> each.before().stream()).toList();
  }

  List<String> afterUnit() {
    return mocked.values().stream().flatMap(each -> each.after().stream()).toList();
  }

  /** The statements of the test, with mocks and their plans in place of the fakes. */
  List<String> applied(List<String> statements) {
    List<String> lines = new ArrayList<>();
    for (String statement : statements) {
      String line = statement;
      List<String> following = new ArrayList<>();
      for (Map.Entry<String, Mocked> each : mocked.entrySet()) {
        line = line.replaceAll("\\b%s\\b".formatted(each.getKey()), each.getValue().type());
        if (statement.equals(each.getValue().declaration())) {
          following.addAll(each.getValue().early());
        }
      }
      lines.add(line);
      lines.addAll(following);
    }
    return lines;
  }
}
