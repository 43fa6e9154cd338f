package org.farkas.app.diff.runs;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.app.diff.runs.Behaviour.Fact;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.RecordedRun;
import org.farkas.emit.cpp.values.RecordedRun.Root;
import org.farkas.report.DiffReport.Kind;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.tree.Expression;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.observed.Recorder;
import org.farkas.testcase.scenario.ScenarioText;
import org.jspecify.annotations.NullMarked;

/** What the observers of a C++ test see natively: its result, its exception and its objects. */
@NullMarked
record CppFacts(FunctionInfo function, InputVector inputs, NativeRun run) {
  static CType.Field member(FunctionInfo entry, String name) {
    return ((CType.Record) entry.type().result())
        .fields().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  private CppEntry entry() {
    return function.entry().orElseThrow();
  }

  private long number(String name) {
    CType.Field field = member(function, name);
    return run.returned()
        .map(it -> it.bits(field.offsetBits(), Byte.SIZE * (int) field.type().sizeBytes()))
        .orElse(0L);
  }

  /** The type of the exception that has ended the run. */
  Optional<String> thrown() {
    long index = number(CppEntry.THROWN) - 1;
    return index < 0
        ? Optional.empty()
        : Optional.of(entry().exceptions().stream().skip(index).findFirst().orElse("an exception"));
  }

  /** What two runs agree on; private members only on request. */
  Map<String, Fact> observed(Recorder recorder, boolean hidden) {
    Recorder.Request request =
        new Recorder.Request(inputs, number(CppEntry.STEP), thrown().isEmpty(), List.of());
    Map<String, Fact> facts = facts(recorder.record(request, Recorder.Pass.FIRST, 0), hidden);
    if (!facts.isEmpty()) {
      facts
          .entrySet()
          .retainAll(facts(recorder.record(request, Recorder.Pass.SECOND, 0), hidden).entrySet());
    }
    return facts;
  }

  private Map<String, Fact> facts(List<Recorder.Event> events, boolean hidden) {
    Map<Root, Expression> roots = new LinkedHashMap<>();
    roots.put(new Root("result", 0), new Expression.Name(Behaviour.RESULT));
    roots.put(new Root("message", 0), new Expression.Name(RecordedRun.MESSAGE));
    List<CppArgument> arguments = entry().unit().arguments();
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i) instanceof CppArgument.Instance it) {
        roots.put(
            new Root("object", it.id()),
            new Expression.Name(i == 0 ? "object" : "object" + (i + 1)));
      }
    }
    RecordedRun recorded =
        new RecordedRun(events, new RecordedRun.Names(roots, Optional.empty()), new HashMap<>());
    Map<String, Fact> facts = new LinkedHashMap<>();
    roots.forEach(
        (root, name) ->
            recorded
                .of(name.text())
                .forEach(
                    (path, value) -> {
                      if (recorded.ended()
                          && (hidden || !path.text().contains(CppEntry.DataMember.HIDDEN))) {
                        Kind kind =
                            root.kind().equals("object")
                                ? Kind.MEMORY
                                : root.kind().equals("result") ? Kind.RESULT : Kind.EXCEPTION;
                        facts.put(
                            path.text().replace(CppEntry.DataMember.HIDDEN, ""),
                            new Fact(kind, text(value), false));
                      }
                    }));
    return facts;
  }

  private static String text(CppRecording.Value value) {
    int bits = Byte.SIZE * value.bytes().length;
    ObjectValue bytes = new ObjectValue(value.bytes(), new TreeMap<>());
    return switch (value.kind()) {
      case "string" -> ScenarioText.quoted(new String(value.bytes(), StandardCharsets.ISO_8859_1));
      case "bool" -> String.valueOf(bytes.byteAt(0) != 0);
      case "real" ->
          bits > Double.SIZE
              ? ""
              : new ScalarCell(0, bits, bits, new CType.Floating("", bits, bits / Byte.SIZE, 1), "")
                  .text(bytes);
      case "signed", "char" -> String.valueOf(bytes.bits(0, bits) << -bits >> -bits);
      case "address" -> "";
      default -> bits > Long.SIZE ? "" : bytes.number(0, bits).toString();
    };
  }
}
