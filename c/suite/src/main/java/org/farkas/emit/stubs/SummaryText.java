package org.farkas.emit.stubs;

import static org.farkas.source.stubs.StubSummary.ABSENT;
import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Initialiser;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.exec.stubs.ErrorNames;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/**
 * The parts of an emitted stub that come from its summary: its action, errno and derived pointers.
 */
@NullMarked
public final class SummaryText {
  private SummaryText() {}

  /** The allocation wrappers that a suite's stubs call. */
  public static List<String> wrappers(EmissionRequest request) {
    return request.tests().stream()
        .flatMap(test -> test.inputs().layout().stubs().byName().values().stream())
        .flatMap(summary -> summary.all(Allocates.class))
        .map(SummaryText::wrapper)
        .distinct()
        .sorted()
        .toList();
  }

  private static String wrapper(Allocates fact) {
    return fact.old() != ABSENT
        ? (fact.count() == ABSENT ? "realloc" : "reallocarray")
        : fact.zeroed() || fact.count() != ABSENT ? "calloc" : "malloc";
  }

  /** What a stub that {@linkplain StubSummary#acts acts} does, for its comment. */
  static String described(StubSummary summary) {
    if (summary.has(new FailsAssertion())) {
      return "it reports a failed assertion, so it aborts";
    }
    return summary
        .first(Allocates.class)
        .map(fact -> "it works like " + wrapper(fact) + "(), and fails where a test says so")
        .orElse("it works like free()");
  }

  /** The statement that does it. */
  static String action(Stub stub) {
    List<String> names = stub.parameterNames();
    Optional<Allocates> allocates = stub.summary().first(Allocates.class);
    if (allocates.isPresent()) {
      Allocates fact = allocates.get();
      List<String> arguments = new ArrayList<>();
      if (fact.old() != ABSENT) {
        arguments.add(untyped(stub, fact.old()));
      }
      if (fact.count() != ABSENT || wrapper(fact).equals("calloc")) {
        arguments.add(fact.count() == ABSENT ? "1" : names.get(fact.count()));
      }
      arguments.add(names.get(fact.size()));
      return "return %s(%s);"
          .formatted(OwnNames.mark("farkas_" + wrapper(fact)), String.join(", ", arguments));
    }
    return stub.summary()
        .first(Releases.class)
        .map(fact -> OwnNames.mark("farkas_free(") + untyped(stub, fact.parameter()) + ");")
        .orElse("__builtin_abort();");
  }

  private static String untyped(Stub stub, int parameter) {
    boolean qualified =
        stub.type().parameters().get(parameter) instanceof CType.Pointer pointer
            && !pointer.qualifiers().isEmpty();
    return (qualified ? "(void *)" : "") + stub.parameterNames().get(parameter);
  }

  /** The members of a row for an output with a negative key. */
  static List<String> members(Stub stub, int key) {
    return key == StubCall.ERRNO
        ? List.of("int error;")
        : List.of(
            "int sets_%s;".formatted(name(stub, key)), "int %s_offset;".formatted(name(stub, key)));
  }

  /** Their values in a row. */
  static List<Initialiser.Item> items(Stub stub, int key, int value) {
    if (key == StubCall.ERRNO) {
      return value == 0
          ? List.of()
          : List.of(new Initialiser.Item(".error", new Initialiser.Text(ErrorNames.of(value))));
    }
    return value < 0
        ? List.of()
        : List.of(
            new Initialiser.Item(".sets_" + name(stub, key), new Initialiser.Text("1")),
            new Initialiser.Item(
                "." + name(stub, key) + "_offset", new Initialiser.Text(Integer.toString(value))));
  }

  private static String name(Stub stub, int key) {
    return switch (StubCall.derivedPointer(stub.summary(), key).orElseThrow()) {
      case PointsInto into -> holder(stub, into.pointer());
      case PointsIntoItself own -> holder(stub, own.structure()) + "_" + own.pointer();
    };
  }

  private static String holder(Stub stub, int parameter) {
    return parameter == RESULT ? "result" : stub.parameterNames().get(parameter);
  }

  /** The statements that use the numbers in a call's row. They follow the other outputs. */
  static void use(Stub stub, String call, CodeText out) {
    String returned = "";
    for (int key : stub.numbers().reversed()) {
      if (key == StubCall.ERRNO) {
        out.open("if (%s->error != 0) {".formatted(call))
            .line("errno = %s->error;".formatted(call))
            .close("}");
        continue;
      }
      String sets = "%s->sets_%s".formatted(call, name(stub, key));
      String offset = "%s->%s_offset".formatted(call, name(stub, key));
      switch (StubCall.derivedPointer(stub.summary(), key).orElseThrow()) {
        case PointsInto(int pointer, int buffer) -> {
          String from = (pointer == buffer ? "*" : "") + holder(stub, buffer);
          String moved = "(void *)((const char *)%s + %s)".formatted(from, offset);
          if (pointer == RESULT) {
            returned = "%s ? %s : ".formatted(sets, moved);
          } else {
            out.open("if (%s) {".formatted(sets))
                .line("*%s = %s;".formatted(holder(stub, pointer), moved))
                .close("}");
          }
        }
        case PointsIntoItself(int structure, String pointer, String array) -> {
          String owner = structure == RESULT ? call + "->returns" : holder(stub, structure);
          out.open("if (%s && %s != NULL) {".formatted(sets, owner));
          out.line(
                  "%1$s->%2$s = (void *)(%1$s->%3$s + %4$s);"
                      .formatted(owner, pointer, array, offset))
              .close("}");
        }
      }
    }
    if (stub.returnsValue()) {
      out.line("return " + returned + call + "->returns;");
    }
  }
}
