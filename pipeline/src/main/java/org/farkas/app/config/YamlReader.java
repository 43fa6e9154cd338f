package org.farkas.app.config;

import static org.farkas.app.config.ConfigurationFile.wrong;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.farkas.base.ByteOrderMark;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads a YAML file into {@link YamlNode}s, with aliases and merge keys expanded. */
@NullMarked
final class YamlReader {
  private static final int MAX_DEPTH = 50;
  private static final int MAX_NODES = 1_000_000;

  private final Path file;
  private int nodes;

  private YamlReader(Path file) {
    this.file = file;
  }

  /**
   * Reads a file whose top is a mapping.
   *
   * @throws DiagnosticException if it is none
   */
  static YamlNode.Mapping read(Path file) {
    try {
      String text = YamlText.cleaned(ByteOrderMark.decode(Files.readAllBytes(file)), file);
      return new YamlReader(file).top(text).asMapping();
    } catch (IOException e) {
      throw DiagnosticException.user(
          "file-unreadable", "can't read " + file + ": " + e.getMessage(), "");
    }
  }

  private YamlNode top(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(MAX_NODES);
    try {
      Iterator<Node> documents = new Yaml(options).composeAll(new StringReader(text)).iterator();
      return documents.hasNext()
          ? node(documents.next(), 0)
          : new YamlNode.Scalar("", new SourceSpan(file.toString(), 1, 1));
    } catch (MarkedYAMLException e) {
      throw syntaxError(e, text);
    } catch (YAMLException e) {
      throw wrong(span(null), "invalid YAML: " + e.getMessage(), "");
    }
  }

  /** A key without a colon and an unclosed bracket are noticed only after their own line. */
  private DiagnosticException syntaxError(MarkedYAMLException error, String text) {
    String context = Objects.requireNonNullElse(error.getContext(), "");
    String problem = error.getProblem();
    SourceSpan where =
        span(context.contains("simple key") ? error.getContextMark() : error.getProblemMark());
    List<String> lines = text.stripTrailing().lines().toList();
    return wrong(
        where.line() > lines.size() && !lines.isEmpty()
            ? new SourceSpan(file.toString(), lines.size(), lines.getLast().length() + 1)
            : where,
        "invalid YAML: " + (context.isEmpty() ? "" : context + ": ") + problem,
        (context + problem).contains("alias")
            ? "define the anchor before its alias, or quote a text that starts with *"
            : "");
  }

  private YamlNode node(Node node, int depth) {
    SourceSpan where = span(node.getStartMark());
    if (depth > MAX_DEPTH || ++nodes > MAX_NODES) {
      throw wrong(
          where, "an alias contains itself, or expands to too many values", "remove the alias");
    }
    if (node instanceof MappingNode mapping) {
      return mapping(mapping, depth, where);
    }
    if (node instanceof SequenceNode sequence) {
      List<YamlNode> members = new ArrayList<>();
      for (Node each : sequence.getValue()) {
        YamlNode member = node(each, depth + 1);
        // YAML has no merge key for lists, so [*common, -DX] is how users extend one.
        members.addAll(
            each instanceof SequenceNode && each.getAnchor() != null
                ? member.asList()
                : List.of(member));
      }
      return new YamlNode.Sequence(members, where);
    }
    return new YamlNode.Scalar(
        node.getTag().equals(Tag.NULL) ? "" : ((ScalarNode) node).getValue(), where);
  }

  /** A mapping's own keys override merged ones, and earlier merged ones override later ones. */
  private YamlNode mapping(MappingNode mapping, int depth, SourceSpan where) {
    SequencedMap<String, YamlNode> members = new LinkedHashMap<>();
    SequencedMap<String, SourceSpan> places = new LinkedHashMap<>();
    List<YamlNode> merged = new ArrayList<>();
    for (NodeTuple tuple : mapping.getValue()) {
      SourceSpan place = span(tuple.getKeyNode().getStartMark());
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        throw wrong(place, "a name is expected here", "quote a name that starts with [ or {");
      }
      YamlNode value = node(tuple.getValueNode(), depth + 1);
      if (key.getTag().equals(Tag.MERGE)) {
        merged.addAll(value instanceof YamlNode.Sequence ? value.asList() : List.of(value));
      } else if (members.put(key.getValue(), value) != null) {
        throw wrong(place, "duplicate key '%s'".formatted(key.getValue()), "");
      } else {
        places.put(key.getValue(), place);
      }
    }
    for (YamlNode each : merged) {
      each.asMapping().members().forEach(members::putIfAbsent);
      each.asMapping().places().forEach(places::putIfAbsent);
    }
    return new YamlNode.Mapping(members, places, where);
  }

  private SourceSpan span(@Nullable Mark mark) {
    return mark == null
        ? new SourceSpan(file.toString(), 0, 0)
        : new SourceSpan(file.toString(), mark.getLine() + 1, mark.getColumn() + 1);
  }
}
