package org.farkas.app.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.base.SourceSpan;

/** A part of a YAML file that knows its place. All scalars are texts, as they are written. */
sealed interface YamlNode {
  /** Where it begins. */
  SourceSpan where();

  /** A scalar. */
  record Scalar(String text, SourceSpan where) implements YamlNode {}

  /** Several nodes in order. */
  record Sequence(List<YamlNode> members, SourceSpan where) implements YamlNode {}

  /** Nodes by their keys, in the order of the file; absent where nothing stands behind a key. */
  record Mapping(
      SequencedMap<String, YamlNode> members,
      SequencedMap<String, SourceSpan> places,
      SourceSpan where)
      implements YamlNode {
    /** Where a key stands. */
    SourceSpan placeOf(String key) {
      return places.getOrDefault(key, where);
    }

    /** The mapping behind a key, if there is one. */
    Optional<Mapping> mapping(String key) {
      return Optional.ofNullable(members.get(key)).map(YamlNode::asMapping);
    }

    /** The text behind a key, if there is one. */
    Optional<String> text(String key) {
      return Optional.ofNullable(members.get(key)).map(YamlNode::asText);
    }

    /** Rejects other keys than these; {@code what} is the subject of the message. */
    void requireKeysAmong(List<String> valid, String what) {
      for (String key : members.keySet()) {
        if (!valid.contains(key)) {
          throw ConfigurationFile.wrong(
              placeOf(key),
              "%s has no '%s'".formatted(what, key),
              "the valid keys are " + String.join(", ", valid));
        }
      }
    }
  }

  /** The text of a scalar. */
  default String asText() {
    if (this instanceof Scalar scalar && !scalar.text().isEmpty()) {
      return scalar.text();
    }
    throw ConfigurationFile.wrong(where(), "a value is missing here", "");
  }

  /** The members of a sequence; a scalar is a sequence of itself, nothing an empty one. */
  default List<YamlNode> asList() {
    return switch (this) {
      case Sequence sequence -> sequence.members();
      case Scalar scalar -> scalar.text().isEmpty() ? List.of() : List.of(this);
      case Mapping _ ->
          throw ConfigurationFile.wrong(
              where(), "a list is expected here", "such as [a, b], or lines that begin with -");
    };
  }

  /** The mapping; nothing is an empty one. */
  default Mapping asMapping() {
    return switch (this) {
      case Mapping mapping -> mapping;
      case Scalar scalar when scalar.text().isEmpty() ->
          new Mapping(new LinkedHashMap<>(), new LinkedHashMap<>(), where());
      case Scalar _, Sequence _ ->
          throw ConfigurationFile.wrong(
              where(),
              "a mapping of names to values is expected here",
              "such as lines NAME: VALUE");
    };
  }
}
