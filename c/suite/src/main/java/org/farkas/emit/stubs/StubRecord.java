package org.farkas.emit.stubs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.source.CType;
import org.farkas.source.language.Language;

/**
 * What an emitted stub records of its first calls: the arguments, and some of what they point to.
 * {@link CallChecks} compares it.
 */
final class StubRecord {
  /** So many calls are recorded; more are only counted. */
  static final int CALLS = AssertedCalls.checkedCalls(Language.C);

  private static final int MAX_STRUCTURE_BYTES = 128;

  private final Stub stub;
  private final List<Integer> recorded = new ArrayList<>();

  StubRecord(Stub stub) {
    this.stub = stub;
    for (int i = 0; i < stub.parameterNames().size(); i++) {
      if (member(i).isPresent()) {
        recorded.add(i);
      }
    }
  }

  /** Whether a parameter is recorded. */
  boolean holds(int parameter) {
    return recorded.contains(parameter);
  }

  private Optional<String> member(int parameter) {
    String name = stub.parameterNames().get(parameter);
    CType type = stub.type().parameters().get(parameter);
    return switch (type) {
      case CType.Int _, CType.Enumeration _, CType.Floating _ -> Declarators.declare(type, name);
      case CType.Pointer _ -> Optional.of("const void *" + name);
      case CType.Record record ->
          Declarators.declare(type, name)
              .filter(_ -> record.sizeBytes() > 0 && record.sizeBytes() <= MAX_STRUCTURE_BYTES)
              .filter(_ -> !record.flexible() && !record.union());
      case CType.Void _, CType.Array _, CType.Function _, CType.Opaque _ -> Optional.empty();
    };
  }

  /** The array that holds the arguments. */
  void declare(CodeText out) {
    if (recorded.isEmpty()) {
      return;
    }
    List<String> members = new ArrayList<>();
    for (int parameter : recorded) {
      members.add(member(parameter).orElseThrow() + ";");
      KeptPointee kept = stub.pointees().get(parameter);
      if (kept != null) {
        String name = pointeeMember(parameter);
        members.add(
            kept.kind() == KeptPointee.Kind.VALUE
                ? Declarators.declare(pointee(parameter), name).orElseThrow() + ";"
                : "char %s[%d];".formatted(name, kept.sizeBytes()));
      }
    }
    if (stub.variableInts() > 0) {
      members.add("int %s[%d];".formatted(variableMember(), stub.variableInts()));
    }
    String end = "} %s[%d];".formatted(stub.arguments(), CALLS);
    String flat = "static struct { " + String.join(" ", members) + " " + end;
    if (flat.length() <= CodeText.WIDTH) {
      out.line(flat);
    } else {
      out.open("static struct {").lines(members).close(end);
    }
  }

  /** Statements of the stub's body, before the call is counted. */
  void record(CodeText out) {
    if (recorded.isEmpty()) {
      return;
    }
    String call = "%s[%s].".formatted(stub.arguments(), stub.calls());
    out.open("if (%s < %d) {".formatted(stub.calls(), CALLS));
    for (int parameter : recorded) {
      String name = stub.parameterNames().get(parameter);
      switch (stub.type().parameters().get(parameter)) {
        case CType.Pointer _ -> out.line(call + name + " = (const void *)" + name + ";");
        case CType.Record _ -> keep("bytes", out, call + name, "&" + name, "sizeof " + name);
        default -> out.line(call + name + " = " + name + ";");
      }
      KeptPointee kept = stub.pointees().get(parameter);
      if (kept != null) {
        String to = call + pointeeMember(parameter);
        switch (kept.kind()) {
          case TEXT -> keep("text", out, to, "sizeof " + to, "(const char *)" + name);
          case COUNTED_BYTES ->
              keep("bytes", out, to, name, stub.parameterNames().get(parameter + 1));
          case BYTES, VALUE -> keep("bytes", out, to, name, Integer.toString(kept.sizeBytes()));
        }
      }
    }
    if (stub.variableInts() > 0) {
      String list = OwnNames.mark("farkas_more");
      out.open("{").line("__builtin_va_list " + list + ";").blank();
      out.line("__builtin_va_start(%s, %s);".formatted(list, stub.parameterNames().getLast()));
      for (int i = 0; i < stub.variableInts(); i++) {
        out.line(
            "%s%s[%d] = __builtin_va_arg(%s, int);".formatted(call, variableMember(), i, list));
      }
      out.line("__builtin_va_end(" + list + ");").close("}");
    }
    out.close("}");
  }

  /** The array of the first variable arguments. */
  String variableMember() {
    String name = "more";
    while (stub.parameterNames().contains(name)) {
      name += "_";
    }
    return name;
  }

  private static void keep(String what, CodeText out, String... arguments) {
    out.call(OwnNames.mark("farkas_keep_" + what), List.of(arguments), ";");
  }

  CType pointee(int parameter) {
    CType type = ((CType.Pointer) stub.type().parameters().get(parameter)).pointee();
    KeptPointee kept = stub.pointees().get(parameter);
    return kept.kind() == KeptPointee.Kind.VALUE && kept.sizeBytes() > type.sizeBytes()
        ? new CType.Array(type, kept.sizeBytes() / type.sizeBytes())
        : type;
  }

  /** The member that holds what a parameter points to. */
  String pointeeMember(int parameter) {
    String name =
        stub.parameterNames().get(parameter)
            + switch (stub.pointees().get(parameter).kind()) {
              case TEXT -> "_text";
              case COUNTED_BYTES, BYTES -> "_bytes";
              case VALUE -> "_value";
            };
    while (stub.parameterNames().contains(name)) {
      name += "_";
    }
    return name;
  }
}
