package org.farkas.certificate.json;

import static org.farkas.base.json.JsonMembers.flag;
import static org.farkas.base.json.JsonMembers.list;
import static org.farkas.base.json.JsonMembers.member;
import static org.farkas.base.json.JsonMembers.names;
import static org.farkas.base.json.JsonMembers.number;
import static org.farkas.base.json.JsonMembers.string;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.JsonMembers;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.ExplorationTree;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.model.Decision;
import org.farkas.model.OpenReason;
import org.farkas.model.RunEnd;
import org.farkas.source.AnyState;
import org.farkas.source.CallSequence;
import org.farkas.source.FurtherArguments;
import org.farkas.source.VolatileReads;
import org.farkas.source.cpp.CppOptions;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.ShapeOptions;

/** Reads certificates as {@link CertificateJson} writes them. */
public final class CertificateReader {
  private CertificateReader() {}

  /**
   * Reads what {@link #write} wrote.
   *
   * @throws DiagnosticException category USER, if the text is no certificate
   */
  public static Certificate read(String text) {
    return read(text, CertificateReader::certificate);
  }

  /**
   * Reads the source and the options that the certificate is about.
   *
   * @throws DiagnosticException category USER, if the text is no certificate
   */
  public static CertificateBasis readBasis(String text) {
    return read(text, root -> basis(member(root, "basis")));
  }

  private static <T> T read(String text, Function<JsonNode, T> reader) {
    JsonNode root;
    try {
      root = new ObjectMapper().readTree(text);
    } catch (JsonProcessingException e) {
      throw unreadable(
          e.getLocation() == null
              ? "it is not valid JSON"
              : "it is not valid JSON at line %d".formatted(e.getLocation().getLineNr()));
    }
    try {
      int format = number(root, "format");
      if (format != CertificateJson.FORMAT) {
        throw new JsonMembers.Damaged(
            "its format is %d, this version reads %d".formatted(format, CertificateJson.FORMAT));
      }
      return reader.apply(root);
    } catch (JsonMembers.Damaged e) {
      throw unreadable(e.getMessage());
    } catch (IllegalArgumentException | NullPointerException _) {
      throw unreadable("it contains an invalid value");
    }
  }

  private static DiagnosticException unreadable(String why) {
    return DiagnosticException.user(
        "certificate-unreadable",
        "this is not a Farkas certificate: " + why,
        "generate it again; certificates must not be edited");
  }

  private static CertificateBasis basis(JsonNode node) {
    SortedMap<String, ShapeOptions.Range> ranges = new TreeMap<>();
    JsonNode given = member(node, "ranges");
    for (String path : names(given, "ranges")) {
      List<String> bounds = strings(given, path);
      if (bounds.size() != 2) {
        throw new JsonMembers.Damaged("the range of '" + path + "' must have two bounds");
      }
      bounds.forEach(BigDecimal::new); // no number is no range
      ranges.put(path, new ShapeOptions.Range(bounds.getFirst(), bounds.getLast()));
    }
    if (node.toString().contains("\\u0000")) {
      throw new JsonMembers.Damaged("its 'basis' has a NUL character in a file name or flag");
    }
    return new CertificateBasis(
        string(node, "version"),
        string(node, "programHash"),
        string(node, "file"),
        string(node, "folder"),
        strings(node, "others"),
        strings(node, "flags"),
        flag(node, "wrap"),
        string(node, "criterion"),
        node.has("marked") ? Set.copyOf(list(node, "marked", CertificateReader::mark)) : Set.of(),
        string(node, "scope"),
        new ShapeOptions(
            ranges,
            numbers(node, "lengths"),
            numbers(node, "strings"),
            new TreeSet<>(strings(node, "buffers")),
            new TreeSet<>(strings(node, "notNull")),
            flag(node, "globalsAreInputs"),
            node.has("aliases") ? list(node, "aliases", CertificateReader::alias) : List.of(),
            false),
        Optional.ofNullable(member(node, "precondition").textValue()),
        further(node),
        volatileReads(node),
        flag(node, "foundWithZ3"),
        node.path("probed").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
        cpp(Path.of(string(node, "file")), node.path("cpp")));
  }

  private static CppOptions cpp(Path file, JsonNode node) {
    return CppOptions.stored(
        file,
        node.propertyStream()
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().asText())));
  }

  private static Decision.Kind mark(JsonNode name) {
    return Stream.of(Decision.Kind.values())
        .filter(kind -> kind.onRequest() && kind.name().equalsIgnoreCase(name.asText()))
        .findFirst()
        .orElseThrow(() -> new JsonMembers.Damaged("no criterion marks " + name));
  }

  private static FurtherArguments further(JsonNode node) {
    if (!node.has("variadic")) {
      return FurtherArguments.NONE;
    }
    SortedMap<String, List<String>> own = new TreeMap<>();
    JsonNode lists = member(node, "variadicOf");
    for (String function : names(lists, "variadicOf")) {
      own.put(function, types(lists, function));
    }
    return new FurtherArguments(types(node, "variadic"), own);
  }

  /** Checked: they become part of a C text. */
  private static List<String> types(JsonNode node, String name) {
    List<String> types = strings(node, name);
    return types.isEmpty() ? types : FurtherArguments.parse(String.join(",", types));
  }

  private static Aliases.Alias alias(JsonNode node) {
    return new Aliases.Alias(string(node, "one"), string(node, "other"), flag(node, "equal"));
  }

  private static SortedMap<String, Long> numbers(JsonNode node, String name) {
    JsonNode values = member(node, name);
    SortedMap<String, Long> result = new TreeMap<>();
    for (String path : names(values, name)) {
      result.put(path, JsonMembers.wholeNumber(values.get(path), path).longValue());
    }
    return result;
  }

  private static Certificate certificate(JsonNode root) {
    String function = string(root, "function");
    String run =
        root.path("anyState").asBoolean(false)
            ? AnyState.nameOf(function)
            : CallSequence.nameOf(function, calls(root));
    String id = string(root, "id");
    if (!id.matches("[\\w-]+")) { // it names the folder of exported questions
      throw new JsonMembers.Damaged("its 'id' is not a plain name");
    }
    return new Certificate(
        id,
        string(root, "file"),
        root.path("instrumented").asBoolean(false) ? VolatileReads.nameOf(run) : run,
        list(root, "claims", CertificateReader::claim),
        argument(root),
        list(root, "assumptions", CertificateReader::assumption),
        RecordJson.read(root.path("checked"), Certificate.Checked.class));
  }

  private static int volatileReads(JsonNode basis) {
    int reads = basis.path("volatileReads").asInt(0);
    if (reads < 0 || reads > VolatileReads.MOST_READS) {
      throw new IllegalArgumentException("volatileReads is " + reads);
    }
    return reads;
  }

  private static int calls(JsonNode root) {
    int calls = root.has("calls") ? root.get("calls").intValue() : 1;
    if (calls < 1 || calls > CallSequence.MOST_CALLS) {
      throw new IllegalArgumentException("calls is " + calls);
    }
    return calls;
  }

  static Certificate.Argument argument(JsonNode root) {
    if (root.has("unrolling")) {
      JsonNode unrolling = root.get("unrolling");
      return new Certificate.Unrolling(
          number(unrolling, "iterations"), strings(unrolling, "loopFacts"));
    }
    if (root.has("kInduction")) {
      JsonNode induction = root.get("kInduction");
      return new Certificate.KInduction(
          number(induction, "window"),
          number(induction, "iterations"),
          list(induction, "loops", CertificateReader::havoc),
          strings(induction, "loopFacts"));
    }
    for (Certificate.Method method : Certificate.Method.values()) {
      if (root.has(method.label())) {
        return InvariantJson.read(method, root.get(method.label()));
      }
    }
    if (root.has("intervals")) {
      return IntervalsJson.read(root.get("intervals"));
    }
    JsonNode exhaustion = member(root, "exhaustion");
    return new Certificate.Exhaustion(
        strings(exhaustion, "definitions"),
        new ExplorationTree<>(list(exhaustion, "nodes", CertificateReader::node)));
  }

  private static Certificate.Havoc havoc(JsonNode node) {
    return new Certificate.Havoc(
        string(node, "loop"), place(node), strings(node, "registers"), strings(node, "memory"));
  }

  private static Certificate.Claim claim(JsonNode node) {
    return new Certificate.Claim(
        string(node, "target"), place(node), string(node, "text"), string(node, "outcome"));
  }

  private static Assumption assumption(JsonNode node) {
    Assumption stated =
        new Assumption(
            Assumption.Kind.valueOf(string(node, "kind")),
            string(node, "subject"),
            string(node, "detail"),
            flag(node, "fixedByUser"));
    return stated.in(RecordJson.read(node.path("form"), AssumptionTemplate.Form.class));
  }

  private static ExplorationTree.Node<String> node(JsonNode node) {
    ExplorationTree.State state =
        switch (string(node, "state")) {
          case "forked" -> new ExplorationTree.Forked(place(node));
          case "refuted" -> new ExplorationTree.Refuted(list(node, "core", JsonNode::intValue));
          case "ended" ->
              new ExplorationTree.Ended(RunEnd.Kind.valueOf(string(node, "end")), place(node));
          case "undefined" -> new ExplorationTree.Undefined(string(node, "message"), place(node));
          case "irrelevant" -> new ExplorationTree.Irrelevant(strings(node, "stack"), place(node));
          case "unexplored" ->
              new ExplorationTree.Unexplored(
                  OpenReason.Kind.valueOf(string(node, "reason")),
                  string(node, "message"),
                  place(node));
          default -> throw new JsonMembers.Damaged("a node's 'state' is unknown");
        };
    return new ExplorationTree.Node<>(number(node, "parent"), strings(node, "constraints"), state);
  }

  private static SourceSpan place(JsonNode node) {
    return new SourceSpan(string(node, "at"), number(node, "line"), number(node, "column"));
  }

  static List<String> strings(JsonNode node, String name) {
    return list(node, name, JsonNode::textValue);
  }
}
