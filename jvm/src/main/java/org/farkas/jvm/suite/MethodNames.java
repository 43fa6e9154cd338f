package org.farkas.jvm.suite;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.criteria.names.Contrast;
import org.farkas.criteria.names.Example;
import org.farkas.criteria.names.TestNames;
import org.farkas.criteria.names.Wording;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;

/** Names tests as Java methods, such as {@code withdrawThrowsArithmeticExceptionForAmount0}. */
@NullMarked
final class MethodNames {
  private final Catalog catalog;
  private final InputFacts facts;
  private final BehaviourNames behaviours;

  MethodNames(Catalog catalog, ParameterNames parameters, NamedConstants constants) {
    this.catalog = catalog;
    this.facts = new InputFacts(catalog, parameters, constants);
    this.behaviours = new BehaviourNames(parameters, constants);
  }

  InputFacts facts() {
    return facts;
  }

  /** A different name for each test. */
  List<String> of(List<TestCase> tests) {
    List<Example> examples = examples(tests);
    Contrast.Runs known =
        (test, input, _) ->
            tests.get(test).changes().getOrDefault(input.key(), Contrast.Change.UNKNOWN);
    return TestNames.of(
            examples,
            Contrast.of(examples, known),
            (test, words) ->
                subject(tests.get(test).last().operation()) + Wording.capitalised(words),
            _ -> false)
        .stream()
        .map(TestNames.Name::identifier)
        .toList();
  }

  List<Example> examples(List<TestCase> tests) {
    Set<String> overloaded =
        tests.stream()
            .map(it -> it.last().operation())
            .distinct()
            .collect(Collectors.groupingBy(this::subject, Collectors.counting()))
            .entrySet()
            .stream()
            .filter(it -> it.getValue() > 1)
            .map(it -> it.getKey())
            .collect(Collectors.toSet());
    return tests.stream()
        .map(
            test ->
                new Example(
                    subject(test.last().operation()) + test.last().parameters(),
                    behaviours.all(test),
                    facts.of(test.run().sequence()).values().stream()
                        .map(InputFacts.Fact::words)
                        .filter(
                            it ->
                                !it.key().startsWith("type ")
                                    || overloaded.contains(subject(test.last().operation())))
                        .toList(),
                    test.run().thrown().isEmpty(),
                    test.run().sequence().weight()))
        .toList();
  }

  private String subject(Operation operation) {
    String name =
        operation.name().equals("<init>")
            ? "constructor"
            : operation.name().replaceAll("[^a-zA-Z0-9]", "");
    return operation.owner() == catalog.top() || !catalog.visibility().allows(operation.owner())
        ? name
        : Variables.after(operation.owner()) + Words.capital(name);
  }
}
