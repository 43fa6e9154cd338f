package org.farkas.emit.cpp.values;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.plan.CppCheck;
import org.farkas.plan.CppCheck.Kind;
import org.farkas.plan.RecordedObjects;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.testcase.ObjectValue;

/** Turns the values of a recording into checks. */
public record RecordedChecks(
    CppRecording recording, CppEntry.Observers observers, CppValues values, ValueSlot ofResult) {

  private static final Pattern ENUMERATION = Pattern.compile(".*\\[T = (?:const |volatile )*(.*)]");

  /** A variable of the test, with the checks that the machine knows of it. */
  public RecordedObjects.Root root(String name, List<CppCheck> known, RecordedObjects.Role role) {
    Set<String> seen = new HashSet<>();
    Set<String> changed = new HashSet<>();
    for (CppRecording.Value value : recording.values(name)) {
      String topic = CppCheck.topicOf(value.path());
      seen.add(topic);
      if (recording.isChanged(name, value)) {
        changed.add(topic);
      }
    }
    // Each of these would take a line.
    Set<Expression> idle =
        recording.values(name).stream()
            .filter(
                it ->
                    role != RecordedObjects.Role.BUILT
                        && it.path() instanceof Index
                        && it.kind().equals("real")
                        && !recording.isChanged(name, it))
            .map(CppRecording.Value::path)
            .collect(Collectors.toSet());
    List<CppCheck> parts =
        of(name, known).stream()
            .filter(it -> it.kind() != Kind.NEAR || !idle.contains(it.value()))
            .toList();
    return new RecordedObjects.Root(name, role, parts, seen, changed);
  }

  /** The checks of the machine for a value, completed by those of the recording. */
  public List<CppCheck> of(String root, List<CppCheck> known) {
    Map<Expression, CppCheck> all = new LinkedHashMap<>();
    known.forEach(each -> all.put(each.subject(), each));
    List<CppCheck> unreliable = new ArrayList<>();
    for (CppRecording.Value value : recording.values(root)) {
      Optional<CppCheck> check =
          check(value)
              .filter(_ -> recording.isStable(root, value))
              .filter(it -> unreliable.stream().noneMatch(guard -> guard.guards(it)));
      if (check.isEmpty()) {
        unreliable.add(new CppCheck(value.path(), Kind.EQ, ""));
      } else {
        all.merge(check.get().subject(), check.get(), RecordedChecks::stronger);
      }
    }
    // A whole string or array says all about its size and its parts.
    for (CppCheck each : List.copyOf(all.values())) {
      if (each.expected().contains("\"")) {
        all.keySet()
            .removeIf(
                it ->
                    it instanceof Call(Member part, _)
                        && part.object().equals(each.value())
                        && Set.of("size", "substr").contains(part.name()));
      }
    }
    return all.values().stream().filter(CppCheck::isKnown).toList();
  }

  private static CppCheck stronger(CppCheck known, CppCheck recorded) {
    boolean exact = recorded.kind() == Kind.STREQ || recorded.kind() == Kind.ADDRESS;
    return exact && known.kind() == Kind.TRUE ? recorded : known;
  }

  /** The slot of a value that a path names. */
  public ValueSlot slot(Expression path) {
    if (!(path instanceof Call(Member getter, List<Expression> arguments))) {
      Expression whole = path instanceof Index it ? it.array() : path;
      Expression variable = whole instanceof Pointee it ? it.pointer() : whole;
      return variable.equals(new Name(CppObjects.RESULT)) ? ofResult : ValueSlot.NONE;
    }
    String call = new Call(new Name(getter.name()), arguments).text();
    return observers.members().entrySet().stream()
        .filter(each -> each.getValue().stream().anyMatch(it -> it.text().equals(call)))
        .map(each -> ValueSlot.result(each.getKey() + "::" + getter.name()))
        .findFirst()
        .orElse(ValueSlot.NONE);
  }

  private Optional<CppCheck> check(CppRecording.Value value) {
    Expression path = value.path();
    byte[] bytes = value.bytes();
    if (value.kind().equals("string") || value.kind().equals("text")) {
      Kind kind = value.kind().equals("text") ? Kind.STREQ : Kind.EQ;
      return Optional.of(new CppCheck(path, kind, CppValues.string(bytes)));
    }
    if (value.kind().equals("address")) {
      String variable = new String(bytes, StandardCharsets.UTF_8);
      return Optional.of(new CppCheck(path, Kind.ADDRESS, "&" + variable));
    }
    if (bytes.length > Long.BYTES) {
      return Optional.empty();
    }
    ObjectValue object = new ObjectValue(bytes, new TreeMap<>());
    Optional<CppValues.Leaf> leaf =
        type(value.kind(), bytes.length)
            .map(type -> new CppValues.Leaf(path, type, 0, bytes.length * Byte.SIZE, slot(path)));
    return leaf.flatMap(
        it ->
            it.type() instanceof CType.Floating
                ? approximate(it, object)
                : Optional.of(values.expectation(it, object)));
  }

  /** Nothing tells whether the value comes from {@code sinf} or the like, which are inexact. */
  private Optional<CppCheck> approximate(CppValues.Leaf leaf, ObjectValue value) {
    double number = CppValues.number(leaf, value);

    return Double.isNaN(number) ? Optional.empty() : Optional.of(values.approximately(leaf, value));
  }

  private Optional<CType> type(String kind, int size) {
    int width = size * Byte.SIZE;
    String name = size == Long.BYTES ? "long long" : "int";
    return switch (kind) {
      case "bool" -> Optional.of(new CType.Int("bool", width, false, CType.IntKind.BOOL, size));
      case "char" -> Optional.of(new CType.Int("char", width, true, CType.IntKind.CHAR, size));
      case "signed" -> Optional.of(new CType.Int(name, width, true, CType.IntKind.OTHER, size));
      case "unsigned" ->
          Optional.of(new CType.Int("unsigned " + name, width, false, CType.IntKind.OTHER, size));
      case "real" -> Optional.of(new CType.Floating("double", width, size, size));
      default ->
          Optional.of(ENUMERATION.matcher(kind.replace("(anonymous namespace)::", "")))
              .filter(Matcher::matches)
              .map(it -> observers.enumerations().get(it.group(1)));
    };
  }
}
