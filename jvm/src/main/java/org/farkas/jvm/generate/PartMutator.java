package org.farkas.jvm.generate;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.classes.NullCause;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Settables;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds, removes and replaces the answers of fakes and the properties of objects. */
@NullMarked
record PartMutator(Catalog catalog, GuidedChoices choices) {
  /** Mostly the same test; the more of its steps can have parts, the more often one changes. */
  Sequence change(Sequence test) {
    List<Step> steps = test.steps().stream().filter(this::hasChoice).toList();
    if (steps.isEmpty() || !choices.chance(Math.min(0.3, 0.1 * steps.size()))) {
      return test;
    }
    Step step = choices.weighted(steps, each -> each.parts().isEmpty() ? 1 : 3);
    List<Part> injected = catalog.settables().injectedInto(step.type().raw());
    int index = step.parts().isEmpty() ? -1 : choices.random().nextInt(step.parts().size());
    if (index < 0 || injected.contains(step.parts().get(index)) || choices.chance(0.4)) {
      return changed(test, step, PartBuilder::extended);
    }
    Part part = step.parts().get(index);
    AnswerKey key = part.key();
    Step fewer = step.withoutPart(index);
    Sequence without = test.withPruned(fewer);
    return part.kind().isAnswer() && choices.chance(0.8)
        ? changed(
            without,
            fewer,
            (parts, fake) ->
                key == null
                    ? parts.withAnswer(fake, part.method())
                    : parts.withKeyedAnswers(fake, part.method(), List.of(key), 1))
        : without;
  }

  private boolean hasChoice(Step step) {
    return step.isFake() || !propertiesOf(step).isEmpty();
  }

  private List<Part> propertiesOf(Step step) {
    return Settables.takesParts(step.operation()) && !step.isFake()
        ? catalog.settables().propertiesOf(step.type().raw())
        : List.of();
  }

  /** A dependency is missing if the search could not make it at first. */
  private List<Part> settablesOf(Step step) {
    List<Part> all = new ArrayList<>(propertiesOf(step));
    if (step.operation().kind() == Kind.CONSTRUCTOR) {
      all.addAll(catalog.settables().injectedInto(step.type().raw()));
    }
    return all;
  }

  private Sequence changed(Sequence test, Step step, BiFunction<PartBuilder, Step, Step> change) {
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, test.indexOf(step.id()));
    Step other = change.apply(builder.parts(), test.step(step.result()));
    return other.equals(test.step(step.result())) ? test : builder.replacingNext(other);
  }

  /**
   * Answers the calls that had no answer, and sets the property that an exception names as null.
   */
  Sequence repair(Sequence test, Messages.Result run) {
    Sequence repaired = test;
    for (FakeCalls calls : run.fakeCalls()) {
      if (calls.fake() >= test.size()) {
        continue; // its step was invalid
      }
      Step fake = test.steps().get(calls.fake());
      Method method = fake.operation().fakedMethod(calls.method()).orElse(null);
      if (method != null
          && method.getReturnType() != void.class
          && repaired.steps().stream().anyMatch(each -> each.id() == fake.id())) {
        repaired = answered(repaired, repaired.step(fake.result()), method, calls, run.thrown());
      }
    }
    String absent =
        NullCause.in(run.thrown() == null ? "" : run.thrown().message())
            .filter(each -> !each.isVariable())
            .map(each -> Part.property(each.name()))
            .orElse("");
    for (Step object : absent.isEmpty() ? List.<Step>of() : repaired.steps()) {
      for (Part each : settablesOf(object)) {
        if (each.property().equalsIgnoreCase(absent) && !object.parts().contains(each)) {
          choices.need(each.member());
          repaired = changed(repaired, object, (parts, step) -> parts.withProperty(step, each, 1));
        }
      }
    }
    return repaired;
  }

  private Sequence answered(
      Sequence test, Step fake, Method method, FakeCalls calls, Messages.@Nullable Thrown thrown) {
    List<AnswerKey> keys =
        catalog.usage().ignoresResultOf(method) ? List.of() : choices.keysIn(calls);
    if (!fake.keysOf(method).isEmpty()) {
      double share = thrown != null && calls.answeredNull() ? 0.8 : 0.2;
      return changed(
          test, fake, (parts, step) -> parts.withKeyedAnswers(step, method, keys, share));
    }
    boolean answered = fake.answered().contains(method);
    if (!answered && !catalog.usage().calls(fake.type().raw(), method)) {
      choices.need(method);
    }
    if (!keys.isEmpty() && choices.chance(keys.getFirst().isClass() ? 0.7 : answered ? 0.1 : 0.4)) {
      return changed(
          test.withPruned(fake.withoutAnswers(method)),
          fake,
          (parts, step) ->
              parts.withKeyedAnswers(step, method, keys, choices.chance(0.5) ? 1 : 0.3));
    }
    return answered ? test : changed(test, fake, (parts, step) -> parts.withAnswers(step, method));
  }
}
