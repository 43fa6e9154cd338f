package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.delivery.InputsFile;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.PathsCriterion;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.model.AssumptionTemplate;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The options of the command that wrote a {@link FunctionFolder}, as far as its files show them.
 * Values are by the name of their option, and paths start at the output folder.
 */
@NullMarked
final class FunctionOptions {
  /** Those that hold for a whole source file in a project run. */
  final Map<String, List<String>> ofFile = new TreeMap<>();

  final Map<String, List<String>> ofFunction = new TreeMap<>();

  FunctionOptions(FunctionFolder old, Path out) {
    addOfFile(old, out);
    JsonNode result = old.result();
    add(
        ofFunction,
        Options.SCOPE,
        Stream.of(old.setting(InputsFile.SCOPE)).filter(it -> !it.equals("static")));
    add(ofFunction, Options.VARIADIC, Stream.of(old.setting(InputsFile.VARIADIC)));
    add(ofFunction, Options.PRECONDITION, Stream.of(result.path("precondition").asText("")));
    add(ofFunction, Options.CALLS, Stream.of(result.path("calls").asText("")));
    List<JsonNode> certificates = old.certificates().stream().map(RecordJson::tree).toList();
    add(
        ofFunction,
        Options.ASSUME,
        certificates.stream()
            .flatMap(it -> it.path("assumptions").valueStream())
            .map(it -> it.path("form"))
            .filter(it -> it.path("template").asText().equals(AssumptionTemplate.ACCEPTED.name()))
            .map(it -> it.at("/arguments/0").asText() + "=" + it.at("/arguments/2").asText())
            .distinct());
    certificates.stream()
        .map(it -> it.path("basis"))
        .filter(JsonNode::isObject)
        .findFirst()
        .ifPresent(this::addShapes);
  }

  /** Leaves these options to {@code farkas.yaml}, where the user can change them. */
  void removeThoseOf(Settings file) {
    for (Setting each : file.entries()) {
      ofFile.remove(each.option().name());
      ofFunction.remove(each.option().name());
    }
  }

  private void addOfFile(FunctionFolder old, Path out) {
    // An enumeration of paths is asked for in each run, and is no criterion that check counts.
    add(
        ofFile,
        Options.CRITERION,
        Stream.of(old.setting(InputsFile.CRITERION))
            .filter(
                it ->
                    Criteria.named(it)
                        .filter(each -> !(each instanceof PathsCriterion))
                        .isPresent()));
    String usual = Language.of(old.source()) == Language.CPP ? "googletest" : "plain";
    add(
        ofFile,
        Options.FRAMEWORK,
        new FunctionSuite(old)
            .build().stream().map(SuiteBuild::framework).filter(it -> !it.equals(usual)));
    add(ofFile, Options.WITH, old.others().stream().map(it -> out.relativize(it).toString()));
    add(ofFile, Options.WRAP, Stream.of(old.setting(InputsFile.WRAP)).filter("true"::equals));
    add(
        ofFile,
        Options.VOLATILE_READS,
        Stream.of(
            old.result().path("volatileReads").asText(old.setting(InputsFile.VOLATILE_READS))));
    add(
        ofFile,
        Options.PRIVATE_ACCESS,
        Stream.of(old.setting("privateAccess")).filter("true"::equals));
    add(ofFile, Options.INSTANTIATE, old.setting("instantiate").lines());
  }

  /** Only certificates record them. A test holds its own inputs, and needs none. */
  private void addShapes(JsonNode basis) {
    add(
        ofFunction,
        Options.RANGE,
        byName(basis.path("ranges"), it -> it.path(0).asText() + ".." + it.path(1).asText()));
    add(ofFunction, Options.LENGTH, byName(basis.path("lengths"), JsonNode::asText));
    add(ofFunction, Options.STRING, byName(basis.path("strings"), JsonNode::asText));
    add(ofFunction, Options.BUFFER, basis.path("buffers").valueStream().map(JsonNode::asText));
    add(ofFunction, Options.NOT_NULL, basis.path("notNull").valueStream().map(JsonNode::asText));
    add(
        ofFunction,
        Options.ALIAS,
        basis
            .path("aliases")
            .valueStream()
            .map(
                it ->
                    it.path("one").asText()
                        + (it.path("equal").asBoolean() ? "=" : ",")
                        + it.path("other").asText()));
    add(
        ofFunction,
        Options.GLOBALS,
        Stream.of("initial").filter(_ -> !basis.path("globalsAreInputs").asBoolean(true)));
  }

  private static Stream<String> byName(JsonNode object, Function<JsonNode, String> value) {
    return object.propertyStream().map(it -> it.getKey() + "=" + value.apply(it.getValue()));
  }

  private static void add(Map<String, List<String>> all, Option<?> option, Stream<String> values) {
    List<String> texts = values.filter(it -> !it.isEmpty()).toList();
    if (!texts.isEmpty()) {
      all.put(option.name(), texts);
    }
  }
}
