package org.farkas.certificate.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.ExplorationTree;
import org.farkas.source.EntryKind;
import org.farkas.testcase.ShapeOptions;

/**
 * Writes certificates; see {@code docs/internals/formats/certificate.md}. {@link CertificateReader}
 * reads.
 */
public final class CertificateJson {
  static final int FORMAT = 3;

  private CertificateJson() {}

  /** The file's text. */
  public static String write(Certificate certificate, CertificateBasis basis) {
    return write(certificate, basis, text -> text);
  }

  /** The same with a change to the text before it gets its digest. */
  public static String write(
      Certificate certificate, CertificateBasis basis, UnaryOperator<String> change) {
    return CertificateDigest.sealed(
        change.apply(JsonText.of(json -> unsealed(json, certificate, basis))));
  }

  private static void unsealed(JsonGenerator json, Certificate certificate, CertificateBasis basis)
      throws IOException {
    EntryKind kind = EntryKind.of(certificate.function());
    json.writeStartObject();
    json.writeNumberField("format", FORMAT);
    json.writeStringField("id", certificate.id());
    json.writeStringField("file", certificate.file());
    json.writeStringField("function", kind.unit());
    if (kind.sequence().isPresent()) {
      json.writeNumberField("calls", kind.calls());
    }
    if (kind.isAnyState()) {
      json.writeBooleanField("anyState", true);
    }
    if (kind.readsVolatile()) {
      json.writeBooleanField("instrumented", true);
    }
    basis(json, basis);
    if (certificate.checked().isPresent()) {
      RecordJson.write(json, "checked", certificate.checked().get());
    }
    JsonText.objects(
        json,
        "claims",
        certificate.claims(),
        claim -> {
          json.writeStringField("target", claim.target());
          place(json, claim.where());
          json.writeStringField("text", claim.text());
          json.writeStringField("outcome", claim.outcome());
        });
    JsonText.objects(
        json,
        "assumptions",
        certificate.assumptions(),
        assumption -> {
          json.writeStringField("kind", assumption.kind().name());
          json.writeStringField("subject", assumption.subject());
          json.writeStringField("detail", assumption.detail());
          json.writeBooleanField("fixedByUser", assumption.fixedByUser());
          if (assumption.form().isPresent()) {
            RecordJson.write(json, "form", assumption.form().get());
          }
        });
    argument(json, certificate.argument());
    json.writeEndObject();
  }

  static void argument(JsonGenerator json, Certificate.Argument argument) throws IOException {
    switch (argument) {
      case Certificate.Exhaustion exhaustion -> exhaustion(json, exhaustion);
      case Certificate.Unrolling unrolling -> RecordJson.write(json, "unrolling", unrolling);
      case Certificate.KInduction induction -> induction(json, induction);
      case Certificate.Invariant invariant -> InvariantJson.write(json, invariant);
      case Certificate.Intervals intervals -> IntervalsJson.write(json, intervals);
    }
  }

  private static void basis(JsonGenerator json, CertificateBasis basis) throws IOException {
    json.writeObjectFieldStart("basis");
    json.writeStringField("version", basis.version());
    json.writeStringField("programHash", basis.programHash());
    json.writeStringField("file", basis.file());
    json.writeStringField("folder", basis.folder());
    RecordJson.write(json, "others", basis.others());
    RecordJson.write(json, "flags", basis.flags());
    json.writeBooleanField("wrap", basis.wrap());
    json.writeStringField("criterion", basis.criterion());
    if (!basis.marked().isEmpty()) {
      RecordJson.write(
          json,
          "marked",
          basis.marked().stream()
              .sorted()
              .map(each -> each.name().toLowerCase(Locale.ROOT))
              .toList());
    }
    json.writeStringField("scope", basis.scope());
    json.writeStringField("precondition", basis.precondition().orElse(null));
    ShapeOptions shapes = basis.shapes();
    json.writeObjectFieldStart("ranges");
    for (var range : shapes.ranges().entrySet()) {
      RecordJson.write(
          json, range.getKey(), List.of(range.getValue().low(), range.getValue().high()));
    }
    json.writeEndObject();
    RecordJson.write(json, "lengths", shapes.lengths());
    RecordJson.write(json, "strings", shapes.strings());
    RecordJson.write(json, "buffers", shapes.buffers());
    RecordJson.write(json, "notNull", shapes.notNull());
    json.writeBooleanField("globalsAreInputs", shapes.globalsAreInputs());
    RecordJson.write(json, "aliases", shapes.aliases());
    json.writeBooleanField("foundWithZ3", basis.foundWithZ3());
    if (!basis.further().none()) {
      RecordJson.write(json, "variadic", basis.further().general());
      RecordJson.write(json, "variadicOf", basis.further().own());
    }
    if (!basis.probed().isEmpty()) {
      RecordJson.write(json, "probed", new TreeSet<>(basis.probed()));
    }
    Map<String, String> cpp = basis.cpp().settings(Path.of(basis.file()));
    if (!cpp.isEmpty()) {
      json.writeObjectFieldStart("cpp");
      for (Map.Entry<String, String> each : cpp.entrySet()) {
        json.writeStringField(each.getKey(), each.getValue());
      }
      json.writeEndObject();
    }
    if (basis.volatileReads() > 0) {
      json.writeNumberField("volatileReads", basis.volatileReads());
    }
    json.writeEndObject();
  }

  private static void induction(JsonGenerator json, Certificate.KInduction induction)
      throws IOException {
    json.writeObjectFieldStart("kInduction");
    json.writeNumberField("window", induction.window());
    json.writeNumberField("iterations", induction.iterations());
    JsonText.objects(
        json,
        "loops",
        induction.loops(),
        loop -> {
          json.writeStringField("loop", loop.loop());
          place(json, loop.where());
          RecordJson.write(json, "registers", loop.registers());
          RecordJson.write(json, "memory", loop.memory());
        });
    RecordJson.write(json, "loopFacts", induction.loopFacts());

    json.writeEndObject();
  }

  private static void exhaustion(JsonGenerator json, Certificate.Exhaustion exhaustion)
      throws IOException {
    json.writeObjectFieldStart("exhaustion");
    RecordJson.write(json, "definitions", exhaustion.definitions());

    JsonText.objects(json, "nodes", exhaustion.tree().nodes(), node -> node(json, node));
    json.writeEndObject();
  }

  private static void node(JsonGenerator json, ExplorationTree.Node<String> node)
      throws IOException {
    json.writeNumberField("parent", node.parent());
    RecordJson.write(json, "constraints", node.constraints());
    switch (node.state()) {
      case ExplorationTree.Forked forked -> {
        json.writeStringField("state", "forked");
        place(json, forked.where());
      }
      case ExplorationTree.Refuted refuted -> {
        json.writeStringField("state", "refuted");
        RecordJson.write(json, "core", refuted.core());
      }
      case ExplorationTree.Ended ended -> {
        json.writeStringField("state", "ended");
        json.writeStringField("end", ended.end().name());
        place(json, ended.where());
      }
      case ExplorationTree.Undefined undefined -> {
        json.writeStringField("state", "undefined");
        json.writeStringField("message", undefined.message());
        place(json, undefined.where());
      }
      case ExplorationTree.Irrelevant irrelevant -> {
        json.writeStringField("state", "irrelevant");
        RecordJson.write(json, "stack", irrelevant.stack());
        place(json, irrelevant.where());
      }
      case ExplorationTree.Unexplored unexplored -> {
        json.writeStringField("state", "unexplored");
        json.writeStringField("reason", unexplored.reason().name());
        json.writeStringField("message", unexplored.text());
        place(json, unexplored.where());
      }
    }
  }

  private static void place(JsonGenerator json, SourceSpan where) throws IOException {
    json.writeStringField("at", where.file());
    json.writeNumberField("line", where.line());
    json.writeNumberField("column", where.column());
  }
}
